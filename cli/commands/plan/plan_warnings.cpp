#include "cli/commands/plan/plan_warnings.h"

#include <algorithm>

#include <fmt/format.h>

#include "cli/commands/doctor/examine.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/facts/known_health.h"
#include "engine/facts/open_versions.h"
#include "engine/views/doctor/findings.h"
#include "specs/versions/releases.h"

namespace tbx {
namespace {

/// Whether a safety rule already refuses the apply for the reason of this finding.
bool is_told_by_a_rule(const Plan& plan, const std::string& finding_id) {
  const std::string_view rule = finding_id == "switch" ? "switch-missing" : "host-size";
  const bool is_about_the_host = finding_id != "hosts-file" && !finding_id.starts_with("folder");
  return is_about_the_host && std::ranges::find(plan.refused, rule, &Refused::rule) != plan.refused.end();
}

}  // namespace

void say_host_warnings(const Plan& plan, const PlannedFrom& from, const Streams& streams) {
  const HostHealth host = health_of(from.found.host);
  const LocalHealth local = look_around(from.sim, from.spec_file);
  std::vector<Finding> findings = findings_of({host, local, &from.spec});
  std::erase_if(findings, [&](const Finding& finding) { return is_told_by_a_rule(plan, finding.id); });
  for (const Finding& finding : findings) say_warning(streams, finding.what);
  if (findings.empty()) return;
  say(streams, fmt::format("How to fix it: tbx doctor {}{}", from.spec_file, sim_words(from.sim)));
}

void say_trouble_with_talos(const PlannedFrom& from, const Streams& streams) {
  const ClusterSpec running = with_running_versions(from.spec, from.found);
  if (running.talos_version_from != VersionFrom::cluster) return;
  const std::string trouble = known_trouble_with_talos(running.talos_version);
  if (!trouble.empty()) say_warning(streams, trouble);
}

}  // namespace tbx
