#include "cli/arguments/watch_arguments.h"

#include <fmt/format.h>

#include <charconv>

#include "cli/arguments/arguments_of.h"
#include "cli/arguments/command_parts.h"
#include "specs/base/described.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

constexpr int longest_interval = 24 * 60;
constexpr int highest_port = 65535;

/// Parses two digits as a number below `limit`.
std::optional<int> two_digits(std::string_view text, int limit) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = text.size() == 2 && error == std::errc() && end == text.data() + text.size();
  return is_number && number >= 0 && number < limit ? std::optional(number) : std::nullopt;
}

/// Parses a time such as "06:30" into minutes after midnight.
std::optional<int> minute_of(std::string_view text) {
  constexpr std::size_t length = 5;
  if (text.size() != length || text[2] != ':') return {};
  const auto hour = two_digits(text.substr(0, 2), 24);
  const auto minute = two_digits(text.substr(3), 60);
  return hour && minute ? std::optional(*hour * 60 + *minute) : std::nullopt;
}

std::optional<Hours> hours_of(std::string_view text) {
  const std::size_t dash = std::min(text.find('-'), text.size());
  const auto from = minute_of(text.substr(0, dash));
  if (!from || dash == text.size()) return {};
  const auto until = minute_of(text.substr(dash + 1));
  if (!until || *from == *until) return {};
  return Hours{*from, *until};
}

/// Parses a number from 1 to `most`. Empty for any other text.
std::optional<int> number_of(std::string_view text, int most) {
  int number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_number = error == std::errc() && end == text.data() + text.size();
  return is_number && number >= 1 && number <= most ? std::optional(number) : std::nullopt;
}

}  // namespace

tl::expected<WatchArguments, std::string> parse_watch(const ParsedWords& words, SimArguments sim) {
  WatchArguments watch{.spec = words.positional(0),
                       .sim = std::move(sim),
                       .branch = words.value("--branch"),
                       .variables = names_in(words.value("--env")),
                       .is_once = words.has("--once"),
                       .pushes = words.has("--push"),
                       .sends_metrics = words.has("--send-metrics")};
  if (words.has("--env") && watch.branch.empty()) {
    return tl::unexpected<std::string>(
        "--env lists the environment variables that a file from --branch may read. A local file may read all of them, "
        "so leave out --env");
  }
  if (words.has("--may")) watch.limits.may = enum_value<Impact>(words.value("--may"));
  if (words.has("--between")) {
    if (!watch.limits.may) return tl::unexpected<std::string>("--between works only together with --may");
    watch.limits.between = hours_of(words.value("--between"));
    if (!watch.limits.between) {
      return tl::unexpected(
          fmt::format("--between takes two times, such as 22:00-06:00, not {}", in_quotes(words.value("--between"))));
    }
  }
  if (words.has("--every")) {
    const std::string text = words.value("--every");
    const std::optional<int> minutes = number_of(text, longest_interval);
    if (!minutes) {
      return tl::unexpected(
          fmt::format("--every takes a number of minutes from 1 to {}, not {}", longest_interval, in_quotes(text)));
    }
    watch.every_minutes = *minutes;
  }
  if (watch.is_once && watch.sends_metrics) {
    return tl::unexpected<std::string>("--send-metrics does not work with --once, which exits after one check");
  }
  if (watch.sends_metrics && !watch.sim.file.empty()) {
    return tl::unexpected<std::string>(
        "--send-metrics does not work with --sim: a simulated cluster has no Prometheus");
  }
  if (words.has("--port")) {
    const std::optional<int> port = number_of(words.value("--port"), highest_port);
    if (!port) {
      return tl::unexpected(
          fmt::format("--port takes a number from 1 to {}, not {}", highest_port, in_quotes(words.value("--port"))));
    }
    if (watch.is_once)
      return tl::unexpected<std::string>("--port does not work with --once, which exits after one check");
    watch.port = *port;
  }
  if (words.has("--once") + words.has("--install") + words.has("--uninstall") > 1) {
    return tl::unexpected<std::string>("--once, --install and --uninstall can't be combined");
  }
  watch.what = words.has("--install")     ? WatchArguments::install
               : words.has("--uninstall") ? WatchArguments::uninstall
                                          : WatchArguments::watch;
  return watch;
}

CommandInfo watch_command() {
  return {
      .name = "watch",
      .group = change_group,
      .purpose =
          "Check the cluster every few minutes, and report each problem once when it appears and once when it is over. "
          "Without --may, tbx watch changes nothing. With --may, it also applies new versions of the file, and repairs "
          "what differs from it. It never deletes data: such changes wait for you.",
      .positionals = {spec_argument},
      .options = with_sim(
          {{.name = "--branch",
            .value = "NAME",
            .help = "follow the file on this branch of the Git remote, not the file in this folder"},
           {.name = "--may",
            .value = "IMPACT",
            .kind = ValueKind::choice,
            .help = "what tbx may change without asking: in-place (changes that restart no node) or restart (those "
                    "that do, too)",
            .choices = {"in-place", "restart"}},
           {.name = "--between", .value = "TIMES", .help = "apply only at this time of day, such as 22:00-06:00"},
           {.name = "--env",
            .value = "NAME",
            .help = "with --branch: let the file use this environment variable; several: NAME,NAME"},
           {.name = "--push",
            .help = "push the cluster's state to the branch tbx/<cluster>, for tbx plan --from in pull requests"},
           {.name = "--port",
            .value = "PORT",
            .kind = ValueKind::number,
            .help = "show the cluster's page at http://localhost:PORT/, and metrics for Prometheus at /metrics"},
           {.name = "--send-metrics", .help = "send the metrics to the Prometheus of the cluster each minute"},
           {.name = "--every",
            .value = "MINUTES",
            .kind = ValueKind::number,
            .help = "minutes between two checks of the cluster [5]"},
           {.name = "--once",
            .help = "check once, then exit, for cron and other schedulers; --every tells tbx how often they run it"},
           {.name = "--install", .help = "start tbx watch at every login, with the options given in this command"},
           {.name = "--uninstall", .help = "stop the watch that --install set up, and remove it"}}),
      .examples = {{"tbx watch cluster.yaml", "says what is wrong; changes nothing"},
                   {"tbx watch cluster.yaml --branch main --may in-place", "applies what was merged"},
                   {"tbx watch cluster.yaml --branch main --may restart --between 22:00-06:00", "at night"},
                   {"tbx watch cluster.yaml --port 9880", "also shows the cluster's status in the browser"},
                   {"tbx watch cluster.yaml --branch main --push --install",
                    "keeps watching in the background, and starts again at every login"},
                   {"tbx watch cluster.yaml --once --every 15",
                    "for a scheduler that runs this command every 15 minutes"}},
      .exits = {
          {ExitCode::done, "with --once: the check ran, even if it found problems"}, exit_failed, exit_interrupted}};
}

}  // namespace tbx
