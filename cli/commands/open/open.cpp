// tbx open: opens a dashboard in the browser, and shows its login.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/load_spec.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "cli/terminal/progress.h"
#include "cli/wiring/needed_tools.h"
#include "cli/wiring/wire.h"
#include "engine/facts/ownership.h"
#include "engine/run/look.h"
#include "engine/views/status/status.h"
#include "providers/access/hosts_file.h"
#include "providers/access/open_browser.h"
#include "providers/store/credentials.h"
#include "providers/support/http/http_probe.h"
#include "providers/support/kubectl/read_secret.h"
#include "providers/support/tools/local_tools.h"
#include "specs/addons/dashboard_login.h"
#include "specs/addons/ingress_way.h"
#include "specs/base/text_layout.h"
#include "specs/did_you_mean.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

/// The name that the user types to open a route: "grafana" for that known dashboard, and for grafana.lab.local.
std::string short_name(const RouteSpec& route) {
  return route.dashboard.empty() ? route.host.substr(0, route.host.find('.')) : route.dashboard;
}

/// Finds a route by its host or its short name. Null after an error message.
const RouteSpec* find_route(const ClusterSpec& spec, const std::string& name, const Streams& streams) {
  const auto by_host = std::ranges::find(spec.routes, name, &RouteSpec::host);
  if (by_host != spec.routes.end()) return &*by_host;
  std::vector<const RouteSpec*> found;
  std::vector<std::string> names;
  for (const RouteSpec& route : spec.routes) {
    names.push_back(short_name(route));
    if (names.back() == name) found.push_back(&route);
  }
  if (found.size() == 1) return found.front();
  if (found.empty()) {
    say_error(streams, fmt::format("{} has no route {}{}. Its routes are {}", spec.name, in_quotes(name),
                                   did_you_mean(name, names), fmt::join(names, ", ")));
  } else {
    say_error(streams, fmt::format("there are several routes {}: use the host name, such as {}", in_quotes(name),
                                   found.front()->host));
  }
  return nullptr;
}

void list_routes(const ClusterSpec& spec, Streams& streams) {
  std::size_t width = 0;
  for (const RouteSpec& route : spec.routes) width = std::max(width, short_name(route).size());
  for (const RouteSpec& route : spec.routes) {
    streams.out << padded(short_name(route), width) << "  " << web_address(ingress_way(spec), route) << '\n';
  }
}

/// Prefers the login that the cluster has now, because the file may have been edited since.
DashboardLogin current_login(DashboardLogin login, const ClusterSpec& spec, const std::filesystem::path& folder) {
  LocalTools tools(fitting_releases(spec));
  const auto secret = read_secret(tools, folder, login.secret_namespace, login.secret);
  if (!secret) return login;
  const auto take = [&](const std::string& key, std::string& value) {
    if (const auto found = secret->find(key); found != secret->end()) value = found->second;
  };
  take(login.user_key, login.user);
  take(login.password_key, login.password);
  return login;
}

std::string login_text(const DashboardLogin& login) {
  const std::string user = login.user.empty() ? "" : fmt::format("User: {}\n", printable(login.user));
  if (!login.password.empty()) return fmt::format("{}Password: {}", user, printable(login.password));
  return fmt::format("{}The password is in the Secret {}/{}", user, login.secret_namespace, login.secret);
}

/// Says why the dashboard does not answer, since the browser would only show an empty page. Empty if it answers.
std::string why_no_answer(const ClusterSpec& spec, const RouteSpec& route, const std::filesystem::path& folder) {
  constexpr double seconds = 3;
  const std::string cluster_id = CredentialReader(folder).observe().cluster_id;
  const auto hosts = read_hosts_file(hosts_file_path(), {spec.name, cluster_id});
  if (!hosts) return "";
  const auto line = std::ranges::find(hosts->ours, route.host, &HostsEntry::host);
  if (line == hosts->ours.end()) return "its name is not in the hosts file";
  const HttpAnswer answer =
      probe_http({{line->address, ingress_way(spec).port, route.host, route.path}}, seconds).front();
  return answer.answers ? "" : fmt::format("{}: {}", line->address, answer.detail);
}

/// Says that the cluster was stopped, and how to start it. Empty if it was not stopped, or the host can't be checked.
std::string why_asleep(const ClusterSpec& spec, const OpenArguments& arguments, const std::filesystem::path& folder,
                       const Streams& streams) {
  const Result<std::unique_ptr<Outside>> outside = wire(arguments.sim, spec, folder, "tbx open");
  if (!outside) return "";
  const Patience patience(streams, fmt::format("Checking whether {} is stopped ...", spec.name));
  const Observed found = look((*outside)->only({System::hyperv}), spec);
  const Ownership ours(spec, found);
  return is_asleep(ours) ? asleep_text(ours, arguments.spec + sim_words(arguments.sim)) : "";
}

/// `silence` says why the dashboard does not answer, and is empty if it answers.
void show(const ClusterSpec& spec, const RouteSpec& route, const OpenArguments& arguments,
          const std::filesystem::path& folder, const std::string& silence, Streams& streams) {
  const std::string address = web_address(ingress_way(spec), route);
  const bool is_real = arguments.sim.file.empty();
  streams.out << address << '\n' << std::flush;
  // The login goes only to a terminal, never into a pipe or a log.
  if (const auto login = login_of(spec, route); login && streams.err_terminal.is_terminal) {
    say(streams, login_text(is_real ? current_login(*login, spec, folder) : *login));
  }
  if (!is_real) {
    say(streams, "This cluster is simulated, so there is no page to open.");
    return;
  }
  if (!silence.empty()) {
    say_warning(streams, fmt::format("{} does not answer: {}. If its address has changed, tbx apply {} updates it",
                                     route.host, silence, arguments.spec));
  }
  if (const Status opened = open_in_browser(address); !opened) {
    say(streams, fmt::format("Can't open a browser: {}.", opened.error().message));
  }
}

}  // namespace

ExitCode run_command(const OpenArguments& arguments, Streams& streams) {
  const std::optional<ClusterSpec> spec = load_spec(arguments.spec, streams, NeededSecrets::none);
  if (!spec) return ExitCode::failed;
  if (spec->routes.empty()) {
    say_error(streams, fmt::format("{} has no dashboards: add some under routes in {}", spec->name, arguments.spec));
    return ExitCode::failed;
  }
  if (arguments.route.empty() && spec->routes.size() > 1) {
    list_routes(*spec, streams);
    say(streams, fmt::format("To open one: tbx open {} {}{}", arguments.spec, short_name(spec->routes.front()),
                             sim_words(arguments.sim)));
    return ExitCode::done;
  }
  const RouteSpec* route =
      arguments.route.empty() ? &spec->routes.front() : find_route(*spec, arguments.route, streams);
  if (route == nullptr) return ExitCode::failed;
  const auto folder = open_cluster_folder(arguments.spec, arguments.sim, spec->name, streams);
  const Status ready = folder ? open_call_log(arguments.sim) : Status(tl::unexpected(folder.error()));
  if (!ready) {
    say_error(streams, ready.error());
    return ExitCode::failed;
  }
  const bool is_real = arguments.sim.file.empty();
  const std::string silence = is_real ? why_no_answer(*spec, *route, *folder) : "";
  const std::string sleep = is_real && silence.empty() ? "" : why_asleep(*spec, arguments, *folder, streams);
  if (!sleep.empty()) {
    say_error(streams, sleep);
    return ExitCode::failed;
  }
  show(*spec, *route, arguments, *folder, silence, streams);
  return ExitCode::done;
}

}  // namespace tbx
