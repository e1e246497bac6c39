// The table of verbs, and how their arguments are read.
#include "providers/sim/verbs/world_verbs.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "providers/sim/verbs/disturbances.h"
#include "providers/sim/world/rules.h"
#include "providers/sim/world/world_document.h"
#include "specs/base/text_layout.h"
#include "specs/did_you_mean.h"
#include "specs/quantity.h"

namespace tbx::sim {

namespace {

using Words = std::span<const std::string>;
using Act = Result<std::string> (*)(LiveWorld& live, Words arguments);

struct Row {
  WorldVerb verb;
  std::size_t fewest = 0;
  std::size_t most = 0;
  Act act = nullptr;
};

Result<std::string> put_off(LiveWorld& live, Words arguments);
Result<std::string> let_time_pass(LiveWorld& live, Words arguments);

const std::vector<std::string> formats = {"text", "json"};

constexpr std::size_t any_number = 1000;

const std::array rows{
    Row{{"show", "[--format json]", "show the simulated world; as JSON, only its VMs and disks", "show"},
        0,
        2,
        nullptr},
    Row{{"power-off", "NODE", "turn a machine off, as a power cut would", "power-off talos-hypv-worker-01"},
        1,
        1,
        cut_power},
    Row{{"power-on", "NODE", "start a machine", "power-on talos-hypv-worker-01"}, 1, 1, give_power},
    Row{{"delete-machine", "NODE", "delete a VM; its disk stays", "delete-machine talos-hypv-worker-01"},
        1,
        1,
        take_machine},
    Row{{"delete-disk", "NODE", "delete a node's disk; its VM stays, powered off", "delete-disk talos-hypv-cp-01"},
        1,
        1,
        take_disk},
    Row{{"leave-disk", "NODE [--foreign]",
         "put an old disk where the node's disk will be; --foreign: a disk that tbx did not make",
         "leave-disk talos-hypv-worker-02"},
        1,
        2,
        leave_disk},
    Row{{"foreign-machine", "NAME", "create a VM that does not belong to tbx", "foreign-machine build-server"},
        1,
        1,
        make_foreign_machine},
    Row{{"script-made", "CLUSTER [control-planes=N] [workers=N] [--cilium] [--traefik|--node-port]",
         "create a running cluster that tbx did not make, for tbx adopt; N is a count, or the VMs' names",
         "script-made talos-hypv workers=old-one,k8s-worker-2"},
        1,
        5,
        make_cluster_by_scripts},
    Row{{"clean-up", "CLUSTER", "simulate the cleanup commands that tbx adopt prints", "clean-up talos-hypv"},
        1,
        1,
        clean_up},
    Row{{"set", "NODE SETTING=VALUE …",
         "change a VM by hand; other settings: secure-boot=on, dynamic-memory=on, checkpoints=on",
         "set talos-hypv-worker-01 cpus=4 memory=8Gi secure-boot=on"},
        2,
        6,
        set_machine},
    Row{{"host", "[cpus=N] [memory=SIZE]", "limit the host's processors and memory", "host cpus=8 memory=32Gi"},
        1,
        2,
        limit_host},
    Row{{"ignore-disk-images", "", "make new VMs fail to boot from Talos' disk image", "ignore-disk-images"},
        0,
        0,
        ignore_disk_images},
    Row{{"time-servers", "on|off", "on: time servers answer; off: none does, as without internet", "time-servers off"},
        1,
        1,
        switch_time_servers},
    Row{{"administrator", "on|off", "give tbx administrator rights, or take them away", "administrator off"},
        1,
        1,
        switch_administrator},
    Row{{"disconnect", "NODE", "disconnect a VM's network card from its switch", "disconnect talos-hypv-worker-01"},
        1,
        1,
        disconnect},
    Row{{"checkpoint", "NODE [--remove]", "make a checkpoint of a VM, as a backup does",
         "checkpoint talos-hypv-worker-01"},
        1,
        2,
        make_checkpoint},
    Row{{"rename-machine", "NODE NAME", "power a VM off and give it another name",
         "rename-machine talos-hypv-worker-01 old-worker"},
        2,
        2,
        rename_machine},
    Row{{"remake-machine", "NODE", "replace a VM by a new one with the same disk, but another ID and UUID",
         "remake-machine talos-hypv-worker-01"},
        1,
        1,
        remake_machine},
    Row{{"readdress", "[SUBNET]", "restart the host: its switch gets another subnet, and all VMs get new addresses",
         "readdress"},
        0,
        1,
        readdress},
    Row{{"delete-node", "NODE", "delete a Node object of Kubernetes", "delete-node talos-hypv-worker-01"},
        1,
        1,
        take_node},
    Row{{"uninstall", "RELEASE", "uninstall a Helm release", "uninstall traefik"}, 1, 1, uninstall},
    Row{{"edit-release", "RELEASE [PATH=VALUE]",
         "change a value of a Helm release by hand; without PATH=VALUE, change one of its live objects",
         "edit-release traefik deployment.replicas=3"},
        1,
        2,
        edit_release},
    Row{{"autoscale", "RELEASE REPLICAS", "set the replicas, as an autoscaler does", "autoscale traefik 4"},
        2,
        2,
        autoscale},
    Row{{"edit-hosts", "", "change the first line that tbx wrote into the hosts file", "edit-hosts"}, 0, 0, edit_hosts},
    Row{{"raise-alarm", "NODE", "make the etcd member on a node run out of space", "raise-alarm talos-hypv-cp-01"},
        1,
        1,
        raise_alarm},
    Row{{"clear-alarms", "", "free up space on all etcd members", "clear-alarms"}, 0, 0, clear_alarms},
    Row{{"hide", "SYSTEM [NODE]", "make a system stop answering, or Talos on one node", "hide hyperv"}, 1, 2, hide},
    Row{{"unhide", "SYSTEM [NODE]", "make a hidden system answer again", "unhide hyperv"}, 1, 2, unhide},
    Row{{"fail-next", "OP", "make the next action of this kind fail", "fail-next create-machine"}, 1, 1, fail_next},
    Row{{"at", "SECONDS VERB …",
         "run another verb of tbx world after that many simulated seconds, even in the middle of an apply",
         "at 40 power-off talos-hypv-worker-01"},
        2,
        any_number,
        put_off},
    Row{{"wait", "TIME", "let simulated time pass: 30s, 5m or 1h30m", "wait 5m"}, 1, 1, let_time_pass},
};

std::vector<std::string> verb_names() {
  std::vector<std::string> names;
  std::ranges::transform(rows, std::back_inserter(names), [](const Row& row) { return std::string(row.verb.name); });
  return names;
}

std::string usage(const WorldVerb& verb) {
  return fmt::format("tbx world FILE {}{}{}", verb.name, verb.arguments.empty() ? "" : " ", verb.arguments);
}

/// The verb's row, if the number of its arguments is right.
Result<const Row*> find_row(Words words) {
  if (words.empty()) {
    return failure(ErrorKind::rejected, "say what to do with the simulated world, such as: tbx world FILE show",
                   world_verbs_help());
  }
  auto row = std::ranges::find(rows, words.front(), [](const Row& each) { return each.verb.name; });
  if (row == rows.end()) {
    std::vector<std::string> names = verb_names();
    return failure(ErrorKind::rejected,
                   fmt::format("there is no verb \"{}\"{}", words.front(), did_you_mean(words.front(), names)),
                   world_verbs_help());
  }
  std::size_t count = words.size() - 1;
  if (count < row->fewest || count > row->most) {
    return failure(
        ErrorKind::rejected,
        fmt::format("{} {}: {}", words.front(), count < row->fewest ? "needs more arguments" : "takes fewer arguments",
                    usage(row->verb)));
  }
  return &*row;
}

Result<std::string> put_off(LiveWorld& live, Words arguments) {
  char* end = nullptr;
  double seconds = std::strtod(arguments[0].c_str(), &end);
  if (end == arguments[0].c_str() || *end != '\0' || !(seconds >= 0) || seconds > 1e9) {
    return failure(ErrorKind::rejected, fmt::format("\"{}\" is not a number of seconds", arguments[0]));
  }
  Words later = arguments.subspan(1);
  auto row = find_row(later);
  if (!row) {
    return tl::unexpected(row.error());
  }
  if ((*row)->act == nullptr || (*row)->act == put_off || (*row)->act == let_time_pass) {
    return failure(ErrorKind::rejected, fmt::format("{} can't be scheduled", later.front()));
  }
  auto& scheduled = change_disturbances(live).scheduled;
  double at = live.now() + seconds;
  auto place = std::ranges::upper_bound(scheduled, at, {}, &Scheduled::at_seconds);
  scheduled.insert(place, Scheduled{at, {later.begin(), later.end()}});
  wake_at(live, at);
  return fmt::format("{} will happen in {:g} s of simulated time", later.front(), seconds);
}

/// Otherwise time passes only while tbx changes something.
Result<std::string> let_time_pass(LiveWorld& live, Words arguments) {
  const auto seconds = parse_duration_seconds(arguments[0]);
  if (!seconds) return failure(ErrorKind::rejected, seconds.error());
  advance(live, live.now() + *seconds, run_scheduled_verb);
  return fmt::format("{} of simulated time have passed", duration_text(*seconds));
}

}  // namespace

std::span<const WorldVerb> world_verbs() {
  static const std::vector<WorldVerb> verbs = [] {
    std::vector<WorldVerb> made;
    std::ranges::transform(rows, std::back_inserter(made), &Row::verb);
    return made;
  }();
  return verbs;
}

std::vector<TextRow> world_verb_rows() {
  std::vector<TextRow> text;
  for (const WorldVerb& verb : world_verbs()) {
    const std::string words = fmt::format("{}{}{}", verb.name, verb.arguments.empty() ? "" : " ", verb.arguments);
    text.push_back({words, std::string(verb.help)});
    text.push_back({"", fmt::format("e.g. {}", verb.example)});
  }
  return text;
}

std::string world_verbs_help() {
  constexpr int usual_width = 80;
  return two_columns(world_verb_rows(), usual_width);
}

namespace {

Result<std::string> show(const World& world, Words arguments) {
  if (arguments.empty()) {
    return show_world(world);
  }
  if (arguments.size() != 2 || arguments[0] != "--format") {
    return failure(
        ErrorKind::rejected,
        fmt::format("\"{}\" is not an option of show, which only takes --format text or --format json", arguments[0]));
  }
  if (arguments[1] == "json") {
    return world_document(world);
  }
  return arguments[1] == "text"
             ? Result<std::string>(show_world(world))
             : failure(ErrorKind::rejected, fmt::format("\"{}\" is not a format: use text or json{}", arguments[1],
                                                        did_you_mean(arguments[1], formats)));
}

}  // namespace

Result<std::string> disturb(LiveWorld& live, std::span<const std::string> words) {
  auto row = find_row(words);
  if (!row) {
    return tl::unexpected(row.error());
  }
  if ((*row)->act == nullptr) {
    return show(live.world, words.subspan(1));
  }
  return (*row)->act(live, words.subspan(1));
}

void run_scheduled_verb(LiveWorld& live, const std::vector<std::string>& words) { (void)disturb(live, words); }

Result<std::string> run_world_verb(WorldFile& file, std::span<const std::string> words) {
  auto row = find_row(words);
  if (!row) {
    return tl::unexpected(row.error());
  }
  if ((*row)->act == nullptr) {
    if (auto taken = file.refresh(); !taken) {
      return tl::unexpected(taken.error());
    }
    return show(file.world(), words.subspan(1));
  }
  Result<std::string> said;
  Status written = file.commit([&](LiveWorld& live) {
    touch(live, EntityKind::clock, "");
    said = disturb(live, words);
  });
  return written ? said : tl::unexpected(written.error());
}

}  // namespace tbx::sim
