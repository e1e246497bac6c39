// tbx watch: checks the cluster at intervals, and reports what is wrong.
#include <fmt/format.h>

#include <chrono>
#include <filesystem>
#include <memory>
#include <optional>

#include "cli/commands/commands.h"
#include "cli/commands/watch/background_watch.h"
#include "cli/commands/watch/live_page.h"
#include "cli/commands/watch/messenger.h"
#include "cli/commands/watch/metrics_sender.h"
#include "cli/commands/watch/watch_pages.h"
#include "cli/commands/watch/watcher.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "cli/wiring/watch_clock.h"
#include "providers/support/http/text_server.h"
#include "specs/base/text_layout.h"

namespace tbx {

namespace {

/// Shows the result of each check to the browser and to Prometheus.
class Onlookers {
 public:
  /// `arguments` must outlive this object.
  explicit Onlookers(const WatchArguments& arguments) : arguments_(arguments), page_(arguments) {
    if (arguments.sends_metrics) sender_.emplace();
  }

  Status open() {
    if (arguments_.port == 0) return {};
    Result<std::unique_ptr<TextServer>> server = TextServer::listen(arguments_.port);
    if (!server) return tl::unexpected(server.error());
    server_ = *std::move(server);
    server_->show("/", [this] { return ServedText{"text/html; charset=utf-8", page_.page()}; });
    return {};
  }

  /// Returns why the metrics can't be sent. Empty if they are sent, or if the error was reported before.
  std::string show(const WatchedCluster& cluster) {
    if (!server_ && !sender_) return {};
    const std::filesystem::path folder =
        std::filesystem::absolute(cluster_folder(arguments_.spec, arguments_.sim, cluster.wanted.name));
    std::string metrics = watched_metrics(cluster);
    if (server_) {
      page_.show(watched_page(cluster, folder));
      server_->show("/metrics", {"text/plain; version=0.0.4; charset=utf-8", metrics});
    }
    if (!sender_) return {};
    sender_->show(cluster.wanted, folder, std::move(metrics));
    return sender_->take_trouble();
  }

 private:
  const WatchArguments& arguments_;
  LivePage page_;
  std::unique_ptr<TextServer> server_;  ///< destroyed before the page that it serves
  std::optional<MetricsSender> sender_;
};

}  // namespace

ExitCode run_command(const WatchArguments& arguments, Streams& streams) {
  if (arguments.what == WatchArguments::install) return install_watch(arguments, streams);
  if (arguments.what == WatchArguments::uninstall) return uninstall_watch(arguments, streams);
  Onlookers onlookers(arguments);
  if (const Status opened = onlookers.open(); !opened) {
    say_error(streams, opened.error());
    return ExitCode::failed;
  }
  if (arguments.port != 0) say(streams, fmt::format("The cluster's page: http://localhost:{}/", arguments.port));
  Messenger messenger(arguments.spec, arguments.sim, streams);
  const Show show = [&](WatchedCluster cluster) {
    cluster.figures.messages_delivered = messenger.delivered();
    cluster.figures.messages_failed = messenger.failed();
    if (const std::string trouble = onlookers.show(cluster); !trouble.empty()) {
      say_warning(streams, "the metrics are not sent: " + trouble);
    }
  };
  Watcher watcher(
      arguments, streams, [&](const Message& message) { return messenger.bring(message); }, show);
  ExitCode ended = watcher.step();
  if (arguments.is_once || ended != ExitCode::done) return ended;
  const auto minutes = static_cast<std::size_t>(arguments.every_minutes);
  say(streams,
      fmt::format("Checking every {}. To stop, press Ctrl-C.", minutes == 1 ? "minute" : counted(minutes, "minute")));
  while (ended != ExitCode::interrupted) {
    if (const Status waited = wait_for_next_look(arguments.sim, std::chrono::minutes(minutes)); !waited) {
      say_error(streams, waited.error());
      return ExitCode::failed;
    }
    ended = watcher.step();  // a failure may be temporary: the network is down, or the file is being edited
  }
  return ended;
}

}  // namespace tbx
