// tbx doctor: what can stop an apply or make it fail, each with the command that fixes it.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <sstream>

#include "cli/commands/commands.h"
#include "cli/commands/doctor/bug_report.h"
#include "cli/commands/doctor/examine.h"
#include "cli/session/load_spec.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/plan/plan.h"
#include "engine/views/doctor/render_findings.h"
#include "providers/support/files/output_file.h"
#include "providers/support/process/clock.h"
#include "providers/support/tools/call_log.h"
#include "specs/base/described.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

/// Observes the cluster, if a file was named. Only a report needs that state, and observing is the slowest check.
std::optional<Observed> look_for_report(const DoctorArguments& arguments, const Streams& streams) {
  if (arguments.spec.empty()) return {};
  const std::optional<Session> session = open_session(arguments.spec, arguments.sim, "doctor", streams);
  if (!session) return {};
  return look_at(*session, session->outside->providers(), streams);
}

/// Logs the calls of this run for the report. The destructor deletes the log.
class OwnLog {
 public:
  /// Writes no log if the user already asked for one.
  explicit OwnLog(DoctorArguments& arguments) {
    const std::filesystem::path folder = path_from_text(arguments.report).parent_path();
    std::error_code ignored;
    const bool has_place = folder.empty() || std::filesystem::is_directory(folder, ignored);
    if (arguments.report.empty() || !call_log_file(arguments.sim).empty() || !has_place) return;
    arguments.sim.log = arguments.report + ".calls";
    file_ = path_from_text(arguments.sim.log);
  }
  ~OwnLog() {
    if (file_.empty()) return;
    static_cast<void>(log_calls_to({}));
    std::error_code ignored;
    std::filesystem::remove(file_, ignored);
  }
  OwnLog(const OwnLog&) = delete;
  OwnLog& operator=(const OwnLog&) = delete;

  const std::filesystem::path& file() const { return file_; }

 private:
  std::filesystem::path file_;
};

struct Seen {
  const Examined& examined;
  const Diagnosis& diagnosis;
  const ClusterSpec* spec;
  const std::filesystem::path& own_log;
};

bool write_report(const DoctorArguments& arguments, const Seen& seen, const Streams& streams) {
  const std::optional<Observed> found = look_for_report(arguments, streams);
  const std::string log = seen.own_log.empty() ? call_log_file(arguments.sim) : std::string();
  const auto members = members_of({.examined = seen.examined,
                                   .diagnosis = seen.diagnosis,
                                   .spec = seen.spec,
                                   .found = found ? &*found : nullptr,
                                   .call_log = path_from_text(log),
                                   .own_log = seen.own_log});
  const auto place = place_for_output(arguments.report, arguments.spec);
  if (!place) return false;
  if (const Status written = write_archive(*place, members, seconds_now()); !written) {
    say_error(streams, written.error());
    return false;
  }
  say(streams, fmt::format("Wrote {0}. Secrets are removed, and names of people and computers are replaced. Read the "
                           "file before you attach it to a bug report:\n"
                           "  tar -xOf {0}",
                           arguments.report));
  return true;
}

/// Whether the host answered. If it did not, an empty list of findings means nothing.
bool was_seen(const HostHealth& host) { return host.windows && host.hyperv; }

/// One finding for each reason, even if a rule refuses several steps for it.
Finding finding_of(const Refused& refused, const std::string& spec_file) {
  return {
      .id = "rule-" + refused.rule,
      .what = as_sentence(refused.reason),
      .why = fmt::format("Until this problem is fixed, the safety rule {} refuses a step of the apply.", refused.rule),
      .command = fmt::format("tbx explain {} {}", spec_file, refused.rule)};
}

/// Adds the steps that safety rules would refuse, which a check of the host alone can't show. Nodes that don't answer
/// cost one second.
void ask_the_plan(const DoctorArguments& arguments, Diagnosis& diagnosis, const Streams& streams) {
  std::ostringstream told_already;
  const Streams silent{.in = streams.in, .out = streams.out, .err = told_already};
  const std::optional<Session> session = open_session(arguments.spec, arguments.sim, "doctor", silent);
  if (!session) return;
  Scope scope;
  scope.live_objects = false;  // no rule asks what became of a release's objects
  const Observed found = look_at(*session, session->outside->providers(), streams, scope);
  const Plan plan = make_plan(session->mask(session->spec), found);
  for (const Refused& refused : plan.refused) {
    Finding finding = finding_of(refused, arguments.spec);
    const auto is_known = [&](const Finding& each) { return each.what == finding.what; };
    if (std::ranges::none_of(diagnosis.findings, is_known)) diagnosis.findings.push_back(std::move(finding));
  }
  for (const Unknown& unknown : plan.unknown) {
    diagnosis.unchecked.push_back({enum_name(unknown.system), unknown.reason});
  }
}

}  // namespace

ExitCode run_command(const DoctorArguments& given, Streams& streams) {
  DoctorArguments arguments = given;
  const OwnLog own_log(arguments);
  std::optional<ClusterSpec> spec;
  if (!arguments.spec.empty()) {
    spec = load_spec(arguments.spec, streams);
    if (!spec) return ExitCode::failed;
  }
  if (!arguments.report.empty()) {
    const auto place = place_for_output(arguments.report, arguments.spec);
    if (!place) {
      say_error(streams, place.error());
      return ExitCode::failed;
    }
  }
  const ClusterSpec* wanted = spec ? &*spec : nullptr;
  const Result<Examined> examined = examine(arguments.sim, arguments.spec, wanted);
  if (!examined) {
    say_error(streams, examined.error());
    return ExitCode::failed;
  }
  Diagnosis diagnosis{findings_of({examined->host, examined->local, wanted}), examined->host.unchecked,
                      examined->local.tools};
  const bool may_begin = !is_any_needed(diagnosis) && was_seen(examined->host);
  if (wanted != nullptr && may_begin) ask_the_plan(arguments, diagnosis, streams);
  streams.out << (arguments.format == "json" ? diagnosis_to_json(diagnosis)
                                             : diagnosis_to_text(diagnosis, style_of(streams, streams.out_terminal)));
  const bool is_written =
      arguments.report.empty() || write_report(arguments, {*examined, diagnosis, wanted, own_log.file()}, streams);
  return strongest({is_any_needed(diagnosis) || !is_written ? ExitCode::failed : ExitCode::done,
                    was_seen(examined->host) ? ExitCode::done : ExitCode::unobservable});
}

}  // namespace tbx
