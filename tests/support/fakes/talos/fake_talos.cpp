#include "tests/support/fakes/talos/fake_talos.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <iterator>

#include <fmt/format.h>

#include "providers/talos/node_reach.h"
#include "tests/support/fakes/talos/fake_talos_files.h"
#include "tests/support/worlds/recorded.h"

namespace tbx::test {

namespace {

/// What talosctl puts before the error of a call.
std::string error_prefix(const std::string& line) {
  static const std::vector<std::pair<std::string, std::string>> prefixes = {
      {"version", "error getting version: "},
      {"apply-config", "error applying new configuration: "},
      {"bootstrap", "error executing bootstrap: "},
      {"etcd members", "error getting members: "},
      {"etcd status", "error getting status: "},
      {"etcd snapshot", "error reading file: "},
      {"kubeconfig", "error copying: "},
      {"ls ", "error fetching logs: "},
      {"read ", "error reading file: "},
      {"shutdown", "error executing shutdown: "},
      {"upgrade", "error performing upgrade: "}};
  auto place = std::ranges::find_if(prefixes, [&](const auto& each) { return line.starts_with(each.first); });
  return place == prefixes.end() ? "" : place->second;
}

std::vector<std::string> header_of(const std::string& line) {
  if (line == "etcd members") return {"NODE", "ID", "HOSTNAME", "PEER URLS", "CLIENT URLS", "LEARNER"};
  if (line == "etcd status") {
    return {"NODE",    "MEMBER",   "DB SIZE", "IN USE", "LEADER", "RAFT INDEX", "RAFT TERM", "RAFT APPLIED INDEX",
            "LEARNER", "PROTOCOL", "STORAGE", "ERRORS"};
  }
  if (line == "upgrade") return {"NODE", "ACK", "STARTED"};
  return {"NODE", "MEMBER", "ALARM"};
}

/// One-to-one calls tell no node beside the error.
bool names_nodes(const std::string& line) {
  return !line.starts_with("get ") && !line.starts_with("read ") && line != "apply-config" &&
         !line.starts_with("kubeconfig") && !line.starts_with("etcd snapshot");
}

std::string list_of(const std::vector<std::string>& errors) {
  std::string text = fmt::format("{} error{} occurred:\n", errors.size(), errors.size() == 1 ? "" : "s");
  for (const std::string& error : errors) {
    text += "\t* " + error + "\n";
  }
  return text + "\n";
}

/// From 1.14 on. One-to-one calls tell no node beside the error.
std::string lines_of_errors(const std::string& line, const std::vector<std::pair<std::string, std::string>>& errors) {
  std::string text;
  for (const auto& [node, error] : errors) {
    text += line.starts_with("get ") ? node + ": error getting server version: " + error + "\n"
            : line == "apply-config" ? node + ": error applying configuration: " + error + "\n"
            : line.starts_with("etcd ") || line.starts_with("ls ") ? "error from node " + node + ": " + error + "\n"
                                                                   : error_prefix(line) + error + "\n";
  }
  return text;
}

const std::string* starting_with(const std::string& line, const std::set<std::string>& starts) {
  auto place = std::ranges::find_if(starts, [&](const std::string& start) { return line.starts_with(start); });
  return place == starts.end() ? nullptr : &*place;
}

int minor_of(const std::string& version) { return std::stoi(version.substr(version.find('.') + 1)); }

}  // namespace

bool FakeTalos::asks_each_node() const { return minor_of(version) >= 14; }

std::string fake_table(const std::vector<std::string>& header, const std::vector<std::vector<std::string>>& rows) {
  std::vector<std::vector<std::string>> lines = rows;
  lines.insert(lines.begin(), header);
  std::string text;
  for (const std::vector<std::string>& line : lines) {
    for (std::size_t column = 0; column + 1 < line.size(); ++column) {
      std::size_t width = 0;
      for (const std::vector<std::string>& each : lines) width = std::max(width, each[column].size());
      text += fmt::format("{:<{}}", line[column], width + 3);
    }
    text += line.back() + "\n";
  }
  return text;
}

FakeTalosNode& FakeTalos::add(const std::string& name, const std::string& uuid, const std::string& node_address,
                              bool is_control_plane) {
  auto made = std::make_unique<FakeTalosNode>();
  made->port = std::make_unique<OpenPort>(talos_port);
  made->name = name;
  made->uuid = uuid;
  made->address = made->port->address();
  made->node_address = node_address;
  made->is_control_plane = is_control_plane;
  return *(nodes_[name] = std::move(made));
}

FakeTalosNode* FakeTalos::node_at(const std::string& address) {
  for (const auto& [name, each] : nodes_) {
    if (each->address == address || each->node_address == address) return each.get();
  }
  return nullptr;
}

Result<CommandOutput> FakeTalos::run(const ToolCall& call, std::stop_token stop) {
  if (stop.stop_requested()) {
    return failure(ErrorKind::cancelled, command_line(call) + " was cancelled before it started");
  }
  before_call(call);
  std::lock_guard lock(mutex_);
  if (!is_there) return failure(ErrorKind::rejected, "talosctl is not there");
  calls.push_back(call);
  const bool changes = call.effect == ToolEffect::changes;
  if (stop.stop_requested()) {
    return failure(changes ? ErrorKind::outcome_unknown : ErrorKind::cancelled, command_line(call) + " was stopped");
  }
  FakeTalosCall parsed = fake_talos_call(call, minor_of(version));
  auto output = answer(call, parsed);
  if (const std::string* start = starting_with(parsed.line, cut_off); start != nullptr) {
    cut_off.erase(*start);
    return failure(changes ? ErrorKind::outcome_unknown : ErrorKind::timed_out,
                   fmt::format("{} took longer than {:g} s", command_line(call), call.deadline_seconds));
  }
  return output;
}

Result<CommandOutput> FakeTalos::answer(const ToolCall& call, const FakeTalosCall& parsed) {
  if (!parsed.usage_error.empty()) return CommandOutput{1, "", parsed.usage_error + "\n\nUsage:\n  talosctl\n"};
  for (const auto& [start, output] : failures) {
    if (parsed.line.starts_with(start)) return output;
  }
  if (parsed.line == "validate") files_read.push_back(fake_file_text(parsed.flag("-c")));
  if (parsed.is_offline) return answer_offline(parsed, version, certificates);
  for (const std::string& name : parsed.nodes) {
    FakeTalosNode* asked = node_at(name);
    if (asked != nullptr && asked->hangs && asked->port) {
      return failure(call.effect == ToolEffect::changes ? ErrorKind::outcome_unknown : ErrorKind::timed_out,
                     fmt::format("{} took longer than {:g} s", command_line(call), call.deadline_seconds));
    }
  }
  if (std::string error = why_not_connected(parsed); !error.empty()) {
    return CommandOutput{1, "",
                         asks_each_node() ? lines_of_errors(parsed.line, {{parsed.nodes.at(0), error}})
                                          : error_prefix(parsed.line) + error + "\n"};
  }
  return parsed.line.starts_with("ls ") ? list_etcd_data(parsed) : ask_nodes(parsed);
}

std::string FakeTalos::why_not_connected(const FakeTalosCall& call) {
  const std::string talosconfig = call.flag("--talosconfig");
  if (!call.is_insecure && !std::filesystem::exists(talosconfig)) {
    std::ofstream(talosconfig) << "context: \"\"\ncontexts: {}\n";
    return "error constructing client: failed to create client connection: failed to resolve configuration context: "
           "talos config file is empty";
  }
  auto recorded_text = [](const std::string& file) {
    std::string text = talosctl_output(file);
    return text.substr(0, text.find_last_not_of('\n') + 1);
  };
  const FakeTalosNode* dialled = node_at(call.endpoint);
  if (dialled == nullptr || !dialled->port) {
    return fmt::format(
        "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: "
        "dial tcp {}:50000: connect: connection refused\"",
        call.endpoint);
  }
  const bool is_configured = !dialled->config.empty();
  if (call.is_insecure) return is_configured ? recorded_text("emulator/configured-insecure.err") : "";
  if (dialled->is_ahead) {
    return "rpc error: code = Unavailable desc = connection error: desc = \"transport: authentication handshake "
           "failed: "
           "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time "
           "2026-12-23T09:00:00Z is before 2026-12-23T11:00:00Z\"";
  }
  return !is_configured || dialled->is_foreign ? recorded_text("emulator/maintenance-talosconfig-rejected.err") : "";
}

std::string FakeTalos::why_not_forwarded(const FakeTalosCall& call, const std::string& name) {
  FakeTalosNode* endpoint = node_at(call.endpoint);
  FakeTalosNode* asked = node_at(name);
  if (asked == endpoint) return "";
  if (!endpoint->is_control_plane) return "rpc error: code = PermissionDenied desc = no request forwarding";
  if (asked != nullptr && asked->port && !asked->config.empty() && !asked->is_foreign && !asked->is_cut_off) return "";
  return fmt::format(
      "rpc error: code = Unavailable desc = connection error: desc = \"transport: Error while dialing: "
      "dial tcp {}:50000: connect: no route to host\"",
      name);
}

/// What talosctl 1.14 does with several nodes: `get` asks all for their version first, and tells nothing when one does
/// not answer; the other calls print the rows of those that do.
CommandOutput FakeTalos::ask_each_node(const FakeTalosCall& call) {
  Reply all;
  std::vector<std::pair<std::string, std::string>> errors;
  const bool is_get = call.line.starts_with("get ");
  for (const std::string& name : call.nodes) {
    Reply own{"", {}, why_not_forwarded(call, name)};
    if (own.error.empty()) own = reply(*node_at(name), name, call);
    if (!own.error.empty()) errors.emplace_back(name, own.error);
    all.text += own.text;
    // The answers come as they come, not in the order of -n.
    all.rows.insert(all.rows.begin(), own.rows.begin(), own.rows.end());
  }
  if (!all.rows.empty()) all.text = fake_table(header_of(call.line), all.rows);
  const std::string warning = is_get
                                  ? fmt::format("WARNING: {}: server version 1.12.4 is older than client version {}\n",
                                                call.nodes.at(0), version.substr(1))
                                  : "";
  if (errors.empty()) return {0, all.text, warning};
  return {1, is_get ? "" : all.text, warning + lines_of_errors(call.line, errors)};
}

CommandOutput FakeTalos::ask_nodes(const FakeTalosCall& call) {
  if (asks_each_node()) return ask_each_node(call);
  Reply all;
  std::vector<std::string> errors;
  const bool is_get = call.line.starts_with("get ");
  // A worker speaks only for itself.
  const bool names_them = names_nodes(call.line) && (call.is_insecure || node_at(call.endpoint)->is_control_plane);
  for (const std::string& name : call.nodes) {
    Reply own{"", {}, why_not_forwarded(call, name)};
    // Of the first node `get` learns what there is to ask for.
    if (is_get && !own.error.empty() && errors.empty() && all.text.empty()) return {1, "", own.error + "\n"};
    if (own.error.empty()) own = reply(*node_at(name), name, call);
    if (!own.error.empty()) errors.push_back((names_them ? name + ": " : "") + own.error);
    all.text += own.text;
    std::ranges::move(own.rows, std::back_inserter(all.rows));
  }
  if (!all.rows.empty()) all.text = fake_table(header_of(call.line), all.rows);
  if (errors.empty()) return {0, all.text, ""};
  if (errors.size() == call.nodes.size()) {
    return {1, "", error_prefix(call.line) + (names_them || is_get ? list_of(errors) : errors.front()) + "\n"};
  }
  return {is_get ? 1 : 0, all.text, (is_get ? "" : "WARNING: ") + list_of(errors) + "\n"};
}

/// Up to 1.13 the one call that prints its header although it fails; from 1.14 on one node's names come alone.
CommandOutput FakeTalos::list_etcd_data(const FakeTalosCall& call) {
  const std::string& name = call.nodes.at(0);
  if (asks_each_node()) {
    std::string error = why_not_forwarded(call, name);
    if (error.empty() && node_at(name)->has_etcd_data) return {0, ".\nsnap\nwal\n", ""};
    if (error.empty()) error = "rpc error: code = Unknown desc = lstat /var/lib/etcd/member: no such file or directory";
    return {1, "", lines_of_errors(call.line, {{name, error}})};
  }
  if (std::string error = why_not_forwarded(call, name); !error.empty()) {
    return {1, "NODE   NAME\n", error_prefix(call.line) + error + "\n"};
  }
  return node_at(name)->has_etcd_data
             ? CommandOutput{0, fake_table({"NODE", "NAME"}, {{name, "."}, {name, "snap"}, {name, "wal"}}), ""}
             : talosctl_call("emulator/ls-etcd-absent", 1);
}

}  // namespace tbx::test
