// tbx notify: who gets the messages of tbx watch.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <istream>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/load_spec.h"
#include "cli/session/session.h"
#include "cli/terminal/interrupt.h"
#include "cli/terminal/messages.h"
#include "providers/messages/deliver.h"
#include "providers/support/powershell/local_powershell.h"
#include "providers/support/process/clock.h"
#include "providers/support/tools/local_tools.h"
#include "specs/base/described.h"
#include "specs/did_you_mean.h"
#include "specs/text/problem.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

struct Place {
  std::string cluster;
  fs::path folder;
  std::vector<Receiver> receivers;
};

std::string command_for(const NotifyArguments& arguments, const std::string& option) {
  return fmt::format("tbx notify {} {}{}", arguments.spec, option, sim_words(arguments.sim));
}

ExitCode fail(const Streams& streams, const Error& error) {
  say_error(streams, error);
  return ExitCode::failed;
}

void say_how_to_add(const Place& place, const NotifyArguments& arguments, const Streams& streams) {
  say(streams, fmt::format("Nobody gets messages about {} yet. To add somebody, run {}", place.cluster,
                           command_for(arguments, "--add")));
}

ExitCode list(const Place& place, const NotifyArguments& arguments, Streams& streams) {
  const std::vector<std::string> names = names_of(place.receivers);
  std::size_t width = 0;
  for (const std::string& name : names) width = std::max(width, name.size());
  for (std::size_t i = 0; i < names.size(); ++i) {
    streams.out << padded(names[i], width) << "  " << enum_name(place.receivers[i].kind) << '\n';
  }
  if (names.empty()) say_how_to_add(place, arguments, streams);
  return ExitCode::done;
}

/// Asks for the address with hidden input. Without a terminal, reads the first line of stdin.
std::string read_address(const Streams& streams) {
  if (can_ask(streams)) {
    const HideInput hidden;
    std::string address =
        ask(streams, "Webhook address for the messages (not shown while you type or paste):").value_or("");
    streams.err << '\n';
    return address;
  }
  std::string address;
  std::getline(streams.in, address);
  const std::size_t end = address.find_last_not_of(" \t\r");
  return address.substr(0, end == std::string::npos ? 0 : end + 1);
}

ExitCode add(Place place, const NotifyArguments& arguments, Streams& streams) {
  const auto kind = enum_value<ReceiverKind>(arguments.kind);
  const auto made = make_receiver(kind == ReceiverKind::toast ? "" : read_address(streams), kind);
  if (!made) return fail(streams, made.error());
  const auto is_same = [&](const Receiver& each) { return each.kind == made->kind && each.address == made->address; };
  if (std::ranges::any_of(place.receivers, is_same)) {
    say(streams, fmt::format("{} already gets messages about {}.", host_of(*made), place.cluster));
    return ExitCode::done;
  }
  place.receivers.push_back(*made);
  prepare_cluster_folder(place.folder, arguments.spec);
  if (const Status written = write_receivers(place.folder, place.receivers); !written) {
    return fail(streams, written.error());
  }
  if (made->address.starts_with("http://")) {
    say_warning(streams,
                fmt::format("messages to {} are not encrypted in transit: use https:// if the server supports it",
                            host_of(*made)));
  }
  if (!made->secret.empty()) {
    say(streams, "Your server can use this secret to verify that a message is from tbx (standardwebhooks.com):");
    streams.out << made->secret << '\n' << std::flush;
  }
  say(streams, fmt::format("{} ({}) gets messages about {} from now on. To try it, run {}", host_of(*made),
                           enum_name(made->kind), place.cluster, command_for(arguments, "--test")));
  return ExitCode::done;
}

ExitCode remove(Place place, const NotifyArguments& arguments, Streams& streams) {
  const std::vector<std::string> names = names_of(place.receivers);
  const auto found = std::ranges::find(names, arguments.receiver);
  if (found == names.end()) {
    say_error(streams, fmt::format("there is no receiver {}{}", in_quotes(arguments.receiver),
                                   names.empty() ? "" : fmt::format(": the list has {}", fmt::join(names, ", "))));
    return ExitCode::failed;
  }
  place.receivers.erase(place.receivers.begin() + (found - names.begin()));
  if (const Status written = write_receivers(place.folder, place.receivers); !written) {
    return fail(streams, written.error());
  }
  say(streams, fmt::format("{} gets no more messages about {}.", arguments.receiver, place.cluster));
  return ExitCode::done;
}

ExitCode test(const Place& place, const NotifyArguments& arguments, Streams& streams) {
  if (const Status ready = open_call_log(arguments.sim); !ready) return fail(streams, ready.error());
  if (place.receivers.empty()) {
    say_how_to_add(place, arguments, streams);
    return ExitCode::failed;
  }
  const std::int64_t now = seconds_now();
  const Message message{
      .id = fmt::format("{}-trial-{}", place.cluster, now),
      .kind = MessageKind::trial,
      .urgency = Urgency::good,
      .time_seconds = now,
      .cluster = place.cluster,
      .title = fmt::format("{}: this is a test. Messages of tbx watch will arrive here", place.cluster)};
  LocalTools tools;
  LocalPowerShell powershell;
  const std::vector<Status> results = deliver(message, place.receivers, {tools, powershell});
  const std::vector<std::string> names = names_of(place.receivers);
  ExitCode code = ExitCode::done;
  for (std::size_t i = 0; i < names.size(); ++i) {
    if (results[i]) {
      say(streams, fmt::format("{} took the message.", names[i]));
    } else {
      code = fail(streams, results[i].error());
    }
  }
  return code;
}

}  // namespace

ExitCode run_command(const NotifyArguments& arguments, Streams& streams) {
  const std::optional<ClusterSpec> spec = load_spec(arguments.spec, streams, NeededSecrets::none);
  if (!spec) return ExitCode::failed;
  const auto folder = open_cluster_folder(arguments.spec, arguments.sim, spec->name, streams);
  if (!folder) return fail(streams, folder.error());
  auto receivers = read_receivers(*folder);
  if (!receivers) return fail(streams, receivers.error());
  Place place{.cluster = spec->name, .folder = *folder, .receivers = *std::move(receivers)};
  switch (arguments.what) {
    case NotifyArguments::list:
      return list(place, arguments, streams);
    case NotifyArguments::add:
      return add(std::move(place), arguments, streams);
    case NotifyArguments::remove:
      return remove(std::move(place), arguments, streams);
    case NotifyArguments::test:
      return test(place, arguments, streams);
  }
  return ExitCode::failed;
}

}  // namespace tbx
