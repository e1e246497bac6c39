// The command table's rows for the commands that help to use a cluster, and change nothing in it.
#include "cli/arguments/command_parts.h"

namespace tbx {
namespace {

const OptionInfo sim_option{.name = "--sim",
                            .value = "FILE",
                            .kind = ValueKind::file,
                            .help = "use the simulated cluster in FILE, which tbx apply --sim FILE made"};

CommandInfo list_command() {
  return {
      .name = "list",
      .group = look_group,
      .purpose =
          "List the clusters that tbx made on this host: whether they are running or stopped (\"asleep\" after tbx "
          "stop), their memory and disks, the versions of the last apply, and the file that each cluster was made "
          "from.",
      .positionals = {},
      .options = with_sim({format_option("text or json [text]", {"text", "json"})}),
      .examples = {{"tbx list", ""},
                   {"(tbx list --format json | ConvertFrom-Json).clusters.name", "their names, in PowerShell"}},
      .exits = {exit_done, exit_failed, {ExitCode::unobservable, "the host did not answer, so nothing is printed"}}};
}

CommandInfo kubeconfig_command() {
  return {
      .name = "kubeconfig",
      .group = look_group,
      .purpose =
          "Print the path of the cluster's kubeconfig, and on stderr the command to use it in this shell. --merge adds "
          "the cluster to your own kubeconfig, which is the first file in KUBECONFIG, or else ~/.kube/config. tbx "
          "apply then keeps the entries up to date, and tbx destroy removes them.",
      .positionals = {spec_argument},
      .options = {{.name = "--merge",
                   .help =
                       "add the cluster to your own kubeconfig, as the current context, and print that file's path"},
                  {.name = "--remove", .help = "remove the cluster from your own kubeconfig"},
                  sim_option},
      .examples = {{"export KUBECONFIG=$(tbx kubeconfig cluster.yaml)", "for this shell"},
                   {"$env:KUBECONFIG = tbx kubeconfig cluster.yaml", "for this PowerShell"},
                   {"tbx kubeconfig cluster.yaml --merge", "then: kubectl get nodes"}},
      .exits = {
          exit_done,
          {ExitCode::failed,
           "the input is wrong, the cluster has no kubeconfig yet, or your own kubeconfig can't be edited safely"}}};
}

CommandInfo open_command() {
  return {.name = "open",
          .group = look_group,
          .purpose =
              "Open a dashboard in the browser, and print its address. On a terminal, tbx open also shows the user "
              "name and the password. If the cluster has several dashboards and you name none, tbx open lists them.",
          .positionals =
              {spec_argument,
               {.name = "ROUTE",
                .kind = ValueKind::text,
                .is_required = false,
                .help = "a dashboard, such as grafana, or the host name of a route; not needed if there is only one"}},
          .options = {sim_option},
          .examples = {{"tbx open cluster.yaml", "opens the only dashboard, or lists all of them"},
                       {"tbx open cluster.yaml grafana", ""}},
          .exits = {exit_done, {ExitCode::failed, "the input is wrong, or there is no such route"}}};
}

CommandInfo notify_command() {
  return {.name = "notify",
          .group = look_group,
          .purpose =
              "Choose who gets the messages of tbx watch: a channel in Slack, Teams or Discord, a phone by ntfy, a "
              "server of your own, or this computer. Without an option, tbx notify lists them. Anyone who knows a "
              "channel's webhook address can post to the channel, so tbx reads the address from stdin, saves it where "
              "only you can read it, and shows only the server's name.",
          .positionals = {spec_argument},
          .options = {{.name = "--add", .help = "add a receiver: tbx asks for its address, or reads it from stdin"},
                      {.name = "--kind",
                       .value = "KIND",
                       .kind = ValueKind::choice,
                       .help = "the kind of receiver, if tbx can't tell from the address; toast is a Windows "
                               "notification, and needs no address",
                       .choices = {"slack", "teams", "discord", "ntfy", "webhook", "toast"}},
                      {.name = "--remove",
                       .value = "RECEIVER",
                       .help = "remove the receiver with this name; tbx notify lists the names"},
                      {.name = "--test", .help = "send a test message to all receivers"},
                      sim_option},
          .examples = {{"tbx notify cluster.yaml --add", "asks for the receiver's URL, and hides it as you type"},
                       {"tbx notify cluster.yaml --add --kind toast", "notifications on this computer"},
                       {"tbx notify cluster.yaml --test", "tries them"},
                       {"tbx notify cluster.yaml --remove hooks.slack.com", ""}},
          .exits = {exit_done, {ExitCode::failed, "the input is wrong, or a test message did not arrive"}}};
}

}  // namespace

std::vector<CommandInfo> everyday_commands() {
  return {list_command(), kubeconfig_command(), open_command(), notify_command()};
}

}  // namespace tbx
