// The row of tbx doctor in the command table.
#include "cli/arguments/command_parts.h"

namespace tbx {

CommandInfo doctor_command() {
  return {.name = "doctor",
          .group = start_group,
          .purpose =
              "Check this computer before an apply: Hyper-V, rights, memory, disk, network, tools. Shows each problem "
              "with the command that fixes it. Changes nothing.",
          .positionals = {{.name = "SPEC",
                           .is_required = false,
                           .help = "the cluster's YAML file; with it, tbx also checks whether this cluster fits here"}},
          .options = with_sim(
              {format_option("text or json [text]", {"text", "json"}),
               {.name = "--report",
                .value = "ARCHIVE",
                .kind = ValueKind::file,
                .help = "write a .tar.gz for a bug report: the problems found, versions, logs and the state of the "
                        "cluster. Secrets are removed, and names of people and computers are replaced"}}),
          .examples = {{"tbx doctor", "before the first cluster"},
                       {"tbx doctor cluster.yaml", "also checks whether this cluster fits on the host"},
                       {"tbx doctor cluster.yaml --format json | ConvertFrom-Json", "for a script"},
                       {"tbx doctor cluster.yaml --report tbx-report.tar.gz", "to attach to a bug report"}},
          .exits = {
              {ExitCode::done, "tbx found no problem that stops an apply"},
              {ExitCode::failed, "tbx found a problem that stops an apply, or the input or the command line is wrong"},
              {ExitCode::unobservable, "the host did not answer, so it could not be checked"}}};
}

}  // namespace tbx
