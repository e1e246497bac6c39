// The command table's rows for the commands that change a cluster or its file.
#include "cli/arguments/command_parts.h"

namespace tbx {
namespace {

CommandInfo apply_command() {
  return {
      .name = "apply",
      .group = change_group,
      .purpose =
          "Make the cluster match its file: plan, ask, execute, and check again, until nothing is left to do. A saved "
          "plan is applied only if its file is unchanged and tbx would still do the same steps.",
      .positionals = {{.name = "SPEC|PLANFILE",
                       .is_required = false,
                       .is_of_folder = true,
                       .help = "the cluster's YAML file [the one in this folder], or a plan that tbx plan -o saved"}},
      .options = with_sim(
          {yes_option,
           {.name = "--max-rounds",
            .value = "N",
            .kind = ValueKind::number,
            .help = "plan and execute at most N times, then give up"},
           {.name = "--parallel", .value = "N", .kind = ValueKind::number, .help = "run at most N actions at once"},
           {.name = "--replace",
            .value = "NODE",
            .help = "replace this node, even if it is healthy; several: NODE,NODE"},
           at_most_option,
           {.name = "--report",
            .value = "FILE",
            .kind = ValueKind::file,
            .help = "write a page for the browser to FILE, with the result and the state of the cluster"},
           events_option}),
      .examples = {{"tbx apply cluster.yaml", "shows the plan, then asks"},
                   {"tbx apply plan.json --yes", "applies exactly the plan that was reviewed"},
                   {"tbx apply cluster.yaml --yes --events events.jsonl", "for a pipeline"},
                   {"tbx apply cluster.yaml --yes --at-most in-place", "restarts nothing, and interrupts nothing"},
                   {"tbx apply cluster.yaml --replace lab-worker-02", "replaces one node"},
                   {"tbx apply cluster.yaml --sim world.json", "as a rehearsal, in a simulated world"},
                   {"tbx apply cluster.yaml --sim world.json --pace 60", "one simulated minute takes a second"}},
      .exits = {exit_done,
                exit_action_failed,
                {ExitCode::refused,
                 "a safety rule or --at-most refuses a step, tbx would now plan different steps than the saved plan "
                 "has, or tbx stop has stopped the cluster"},
                {ExitCode::unobservable, "Hyper-V, Talos or Kubernetes still can't be checked"},
                exit_not_converged,
                exit_interrupted}};
}

CommandInfo stop_command() {
  return {.name = "stop",
          .group = change_group,
          .purpose =
              "Shut down all VMs of the cluster, to free their memory. All data stays. To start the VMs again, run tbx "
              "start. Until then, tbx apply changes nothing, and tbx plan and tbx drift report no differences.",
          .positionals = {spec_argument},
          .options = with_sim({yes_option, events_option}),
          .examples = {{"tbx stop cluster.yaml", "shows which VMs will be stopped, then asks"},
                       {"tbx stop cluster.yaml --yes", "for a scheduled task"}},
          .exits = {{ExitCode::done, "all VMs of the cluster are off"},
                    exit_action_failed,
                    {ExitCode::refused, "a node is in the middle of a change, which has to finish first"},
                    exit_unobservable,
                    exit_not_converged,
                    exit_interrupted}};
}

CommandInfo start_command() {
  return {.name = "start",
          .group = change_group,
          .purpose =
              "Start the cluster after tbx stop, and wait until etcd, Kubernetes, the nodes and the routes are ready. "
              "tbx start does not apply changes of the cluster file: for that, run tbx apply afterwards.",
          .positionals = {spec_argument},
          .options = with_sim(
              {{.name = "--yes", .short_name = "-y", .help = "do not ask before recreating a VM that was deleted"},
               events_option}),
          .examples = {{"tbx start cluster.yaml", "also works after a restart of Windows"},
                       {"tbx start cluster.yaml --sim world.json", "in a rehearsal"}},
          .exits = {{ExitCode::done, "the cluster runs"},
                    exit_action_failed,
                    exit_refused,
                    exit_unobservable,
                    exit_not_converged,
                    exit_interrupted}};
}

CommandInfo destroy_command() {
  return {.name = "destroy",
          .group = change_group,
          .purpose =
              "Delete everything that tbx made for this cluster: machines, disks, credentials, and its lines in the "
              "hosts file.",
          .positionals = {spec_argument},
          .options = with_sim({yes_option, events_option}),
          .examples = {{"tbx destroy cluster.yaml", "lists what it will delete, then asks for the cluster's name"},
                       {"tbx destroy cluster.yaml --sim world.json", "deletes a simulated cluster"}},
          .exits = {{ExitCode::done, "nothing of the cluster is left"},
                    exit_action_failed,
                    {ExitCode::refused, "a node is protected, or another safety rule refused a step"},
                    exit_unobservable,
                    exit_not_converged,
                    exit_interrupted}};
}

CommandInfo scale_command() {
  return {
      .name = "scale",
      .group = change_group,
      .purpose = "Change the number of nodes of a pool in the file. Comments and layout of the file stay as they are.",
      .positionals =
          {spec_argument,
           {.name = "POOL=N",
            .kind = ValueKind::text,
            .is_repeated = true,
            .help = "the pool (controlPlane, worker, or a pool's name from the file) and its new number of nodes"}},
      .options = with_sim({}),
      .examples = {{"tbx scale cluster.yaml worker=3", "edits the file; then run tbx apply"},
                   {"tbx scale cluster.yaml controlPlane=3 web=4",
                    "edits two pools; if one edit fails, neither is made"}},
      .exits = {{ExitCode::done, "the file was edited, or already has these node counts"},
                {ExitCode::failed, "the input is wrong, the pool does not exist, or the file can't be edited safely"},
                {ExitCode::refused, "a node is protected, or no control plane would be left"}}};
}

CommandInfo remove_command() {
  return {
      .name = "remove",
      .group = change_group,
      .purpose = "Remove one node from the file, so that the next apply deletes it. The other nodes keep their names.",
      .positionals = {spec_argument,
                      {.name = "NODE", .kind = ValueKind::text, .help = "the node's name, as Kubernetes shows it"}},
      .options = with_sim({yes_option}),
      .examples = {{"tbx remove cluster.yaml talos-hypv-worker-02", "shows the edit, then asks"},
                   {"tbx remove cluster.yaml talos-hypv-worker-02 --yes", ""}},
      .exits = {{ExitCode::done, "the file was edited"},
                {ExitCode::failed,
                 "the input is wrong, the node does not exist, you answered no, or the file can't be edited safely"},
                {ExitCode::refused, "the node is protected, or is the last control plane"}}};
}

CommandInfo adopt_command() {
  return {
      .name = "adopt",
      .group = change_group,
      .purpose =
          "Take over a Talos cluster on this host that tbx did not make, for example one that PowerShell scripts made. "
          "tbx first shows each cluster that it finds, with a cluster file for it, what tbx would change, "
          "and what keeps tbx from managing it. Then it asks. tbx marks the VMs, and makes the changes that "
          "disturb no node. The file, the cluster's secrets and a backup are saved in a new folder with the cluster's "
          "name.",
      .positionals = {},
      .options = with_sim(
          {{.name = "--talosconfig",
            .value = "FILE",
            .kind = ValueKind::file,
            .help = "the talosconfig that gives access to the cluster; a simulated one needs none [TALOSCONFIG, "
                    "_out/talosconfig, talosconfig or ~/.talos/config]"},
           {.name = "--undo",
            .value = "SPEC",
            .kind = ValueKind::file,
            .help = "stop managing the cluster of this file, and restore the notes that its VMs had before tbx adopt"},
           {.name = "--yes",
            .short_name = "-y",
            .help = "do not ask for confirmation. Without a terminal to ask in, tbx changes nothing unless you add "
                    "--yes"}}),
      .examples = {{"tbx adopt", "run it in the folder that has the cluster's talosconfig"},
                   {"tbx adopt --talosconfig clusters/lab/talosconfig", ""},
                   {"tbx adopt --undo lab/cluster.yaml", ""}},
      .exits = {
          {ExitCode::done, "the cluster was taken over, the takeover was undone, or tbx only listed what it found"},
          {ExitCode::failed,
           "there is no talosconfig or no talosctl, something could not be saved, or you answered no"},
          {ExitCode::refused, "tbx can't take over the cluster, or can't undo the takeover"},
          exit_unobservable,
          exit_interrupted}};
}

}  // namespace

std::vector<CommandInfo> changing_commands() {
  return {apply_command(), stop_command(),   start_command(), destroy_command(),
          scale_command(), remove_command(), adopt_command(), watch_command()};
}

}  // namespace tbx
