// The command table's rows for the group Tools.
#include "cli/arguments/command_parts.h"

namespace tbx {
namespace {

CommandInfo tools_command() {
  return {
      .name = "tools",
      .group = tool_group,
      .purpose =
          "Show which tools the cluster needs and which are installed: talosctl, kubectl and helm. With --install, "
          "tbx downloads the matching official releases into its own folder, and runs them from there.",
      .positionals = {spec_argument},
      .options = with_sim(
          {{.name = "--install",
            .help =
                "download each tool that is missing or has the wrong version; without --install, tbx downloads none"},
           format_option("text or json [text]", {"text", "json"})}),
      .examples = {{"tbx tools cluster.yaml", "what is needed, and what is installed"},
                   {"tbx tools cluster.yaml --install", "downloads what is missing"}},
      .exits = {
          {ExitCode::done, "all three tools are installed, in versions that fit the cluster"},
          {ExitCode::failed, "a tool is missing or has the wrong version, the input is wrong, or a download failed"},
          exit_interrupted}};
}

CommandInfo fetch_command() {
  return {
      .name = "fetch",
      .group = tool_group,
      .purpose =
          "Download in advance what new nodes need: the boot image, the charts, and all container images, which go "
          "onto one ISO that the new VMs mount. tbx apply then uses these files. With --bundle and --from you can "
          "carry them to a computer without a network.",
      .positionals = {spec_argument},
      .options = with_sim(
          {{.name = "--bundle",
            .value = "FILE",
            .kind = ValueKind::file,
            .help = "also pack everything into this file, including talosctl, kubectl and helm"},
           {.name = "--from",
            .value = "FILE",
            .kind = ValueKind::file,
            .help =
                "unpack a file that --bundle wrote; it contains programs, so take it only from somebody you trust"}}),
      .examples = {{"tbx fetch cluster.yaml", "before the first apply, while you are still editing the file"},
                   {"tbx fetch cluster.yaml --bundle lab.cpio", "on a computer with a network"},
                   {"tbx fetch cluster.yaml --from lab.cpio", "on the computer without a network"}},
      .exits = {{ExitCode::done, "everything that new nodes need is downloaded"},
                {ExitCode::failed, "the input is wrong, or a download failed; the next run resumes a failed download"},
                exit_unobservable,
                exit_interrupted}};
}

CommandInfo simulate_command() {
  return {
      .name = "simulate",
      .group = tool_group,
      .purpose =
          "Apply the file many times to simulated clusters, with random faults, and report the results. Each run "
          "applies the file up to 4 times with faults, then once without. The run has converged when an apply ends "
          "with nothing left to do. After every step tbx checks that no safety rule was broken.",
      .positionals = {spec_argument},
      .options = {{.name = "--runs", .value = "N", .kind = ValueKind::number, .help = "how many runs [100]"},
                  {.name = "--seed",
                   .value = "N",
                   .kind = ValueKind::number,
                   .help = "random seed of the first run; each next run adds 1 [1]"},
                  {.name = "--faults",
                   .value = "RATE",
                   .kind = ValueKind::number,
                   .help = "probability, from 0 to 1, of each kind of fault: an action fails, an answer is lost, a "
                           "check of the cluster fails, a machine loses its power [0]"},
                  {.name = "--kill", .help = "also kill tbx at random moments, and start it again"},
                  {.name = "--sim",
                   .value = "FILE",
                   .kind = ValueKind::file,
                   .help = "start each run from the simulated world in FILE, without changing FILE [an empty host]"}},
      .examples = {{"tbx simulate cluster.yaml --faults 0.1 --kill", "before the first apply"},
                   {"tbx simulate cluster.yaml --sim world.json --faults 0.05",
                    "before you apply a change to the file"},
                   {"tbx simulate cluster.yaml --seed 17 --runs 1 --faults 0.1", "repeats one run exactly"}},
      .exits = {{ExitCode::done, "every run converged"},
                {ExitCode::failed,
                 "the input or the command line is wrong; or tbx violated one of its own safety rules (a bug: please "
                 "report it)"},
                {ExitCode::not_converged, "a run did not converge"},
                exit_interrupted}};
}

CommandInfo world_command() {
  return {
      .name = "world",
      .group = tool_group,
      .purpose = "Show a simulated world (host and cluster) or break something in it, to see how tbx repairs it.",
      .positionals = {{.name = "FILE",
                       .help = "the file of a simulated world, as in --sim FILE; every verb but show can create it"},
                      {.name = "VERB",
                       .kind = ValueKind::text,
                       .is_required = false,
                       .takes_rest = true,
                       .help = "what to do in the simulated world, with arguments"}},
      .options = {},
      .examples = {{"tbx world world.json show", "shows the simulated host and its cluster"},
                   {"tbx world world.json power-off talos-hypv-worker-01",
                    "powers off a simulated VM; then run tbx apply, which repairs that"},
                   {"tbx world world.json at 40 delete-machine talos-hypv-worker-01",
                    "deletes a simulated VM 40 seconds after the next apply begins"}},
      .exits = {exit_done,
                {ExitCode::failed,
                 "the command line is wrong, FILE is not a simulated world, or that world has no such node"}}};
}

CommandInfo completion_command() {
  return {.name = "completion",
          .group = tool_group,
          .purpose = "Print the script that makes a shell complete commands, options and file names.",
          .positionals = {{.name = "SHELL",
                           .kind = ValueKind::choice,
                           .help = "bash, zsh, fish or powershell",
                           .choices = {"bash", "zsh", "fish", "powershell"}}},
          .options = {},
          .examples = {{"source <(tbx completion bash)", "in ~/.bashrc"},
                       {"tbx completion fish > ~/.config/fish/completions/tbx.fish", ""},
                       {"tbx completion powershell | Out-String | Invoke-Expression", "in $PROFILE"}},
          .exits = {exit_done, exit_failed}};
}

}  // namespace

std::vector<CommandInfo> tool_commands() {
  return {tools_command(), fetch_command(), simulate_command(), world_command(), completion_command()};
}

}  // namespace tbx
