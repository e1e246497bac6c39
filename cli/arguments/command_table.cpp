// The commands of the groups Start and Inspect, as data, and the whole table.
#include "cli/arguments/command_table.h"

#include <algorithm>
#include <iterator>

#include "cli/arguments/command_parts.h"
#include "specs/embedded.h"

namespace tbx {
namespace {

std::vector<std::string_view> schema_names() {
  std::vector<std::string_view> names;
  for (const EmbeddedFile& schema : embedded_schemas()) names.push_back(schema.name);
  return names;
}

CommandInfo init_command() {
  return {
      .name = "init",
      .group = start_group,
      .purpose =
          "Write a cluster.yaml to start from, and next to it a schema that lets editors complete and check the file.",
      .positionals = {{.name = "NAME", .kind = ValueKind::text, .is_required = false, .help = "the cluster's name"}},
      .options = {{"--example", "", "NAME", ValueKind::text, "start from this example [sandbox]"}},
      .examples = {{"tbx init", "the sandbox: two nodes and four dashboards"},
                   {"tbx init homelab --example single", "one node, which also runs workloads"}},
      .exits = {{ExitCode::done, "both files were written"},
                {ExitCode::failed, "one of the files exists already, or the name is not a valid cluster name"}}};
}

CommandInfo validate_command() {
  return {.name = "validate",
          .group = start_group,
          .purpose =
              "Check a cluster file. This needs neither Hyper-V nor a running cluster. Reports all problems at once, "
              "with their line numbers.",
          .positionals = {{.name = "SPEC",
                           .is_required = false,
                           .is_repeated = true,
                           .is_of_folder = true,
                           .help = "one or more cluster YAML files [the one in this folder]"}},
          .options = {},
          .examples = {{"tbx validate cluster.yaml", ""}, {"tbx validate clusters/*/cluster.yaml", "several"}},
          .exits = {{ExitCode::done, "all files are valid"}, {ExitCode::failed, "a file is invalid or can't be read"}}};
}

CommandInfo schema_command() {
  return {.name = "schema",
          .group = start_group,
          .purpose = "Print the JSON Schema of the cluster file, or of one of the documents that tbx writes.",
          .positionals = {{.name = "NAME",
                           .kind = ValueKind::choice,
                           .is_required = false,
                           .help = "which document [cluster]",
                           .choices = schema_names()}},
          .options = {},
          .examples = {{"tbx schema > cluster.schema.json", "for an editor"},
                       {"tbx schema plan", "for the output of tbx plan --format json"}},
          .exits = {exit_done, exit_failed}};
}

CommandInfo plan_command() {
  return {
      .name = "plan",
      .group = look_group,
      .purpose =
          "Show what tbx apply would do to make the cluster match its file, or show a saved plan again. Changes "
          "nothing.",
      .positionals = {{.name = "SPEC|PLANFILE",
                       .is_required = false,
                       .is_of_folder = true,
                       .help = "the cluster's YAML file [the one in this folder], or a plan that --output saved"}},
      .options = with_sim(
          {format_option("text, json, markdown, dot or html [text]", {"text", "json", "markdown", "dot", "html"}),
           {"--output", "-o", "PLANFILE", ValueKind::file,
            "also save the plan in PLANFILE, for a review and for tbx apply PLANFILE"},
           {"--detailed-exitcode", "", "", ValueKind::text, "exit with 2 when there are changes"},
           {"--from", "", "SNAPSHOT", ValueKind::file,
            "plan from a snapshot that tbx observe saved, not from the present state"},
           at_most_option}),
      .examples = {{"tbx plan cluster.yaml", "what an apply would do"},
                   {"tbx plan cluster.yaml -o plan.json", "saves the plan for review; then run tbx apply plan.json"},
                   {"tbx plan cluster.yaml --detailed-exitcode", "for a pipeline"},
                   {"tbx plan cluster.yaml --format dot | dot -Tsvg -o plan.svg", "as a picture"},
                   {"tbx plan cluster.yaml --format html > plan.html", "as a page for the browser"},
                   {"tbx plan cluster.yaml --from snapshot.json", "from a saved snapshot"},
                   {"tbx plan cluster.yaml --at-most restart",
                    "exits with 3 if a step has a higher impact than a restart"},
                   {"tbx plan plan.json", "shows a saved plan again"},
                   {"tbx plan cluster.yaml --sim world.json", "as a rehearsal, in a simulated world"}},
      .exits = {{ExitCode::done, "the plan was made; with --detailed-exitcode: it has no changes"},
                exit_failed,
                {ExitCode::changes, "with --detailed-exitcode: the plan has changes"},
                {ExitCode::refused, "a safety rule or --at-most refused a step"},
                exit_unobservable}};
}

CommandInfo explain_command() {
  return {.name = "explain",
          .group = look_group,
          .purpose =
              "Explain a part of the plan or of the file. For an action: why it is planned, which observed state and "
              "which safety rules it depends on, what it waits for, what it does, and what happens if it fails. For a "
              "safety rule: what it is for, and what it refuses now. For a key of the file: its value, its meaning, "
              "and the actions that follow from it.",
          .positionals = {spec_argument,
                          {.name = "ACTION-OR-PATH",
                           .kind = ValueKind::text,
                           .help = "an action's ID (or its first letters), the name of a safety rule, or a path such "
                                   "as controlPlane.memory"}},
          .options = with_sim({{"--from", "", "SNAPSHOT", ValueKind::file,
                                "explain from a snapshot that tbx observe saved, not from the present state"}}),
          .examples = {{"tbx explain cluster.yaml leave-etcd/ha-cp-03", "an action"},
                       {"tbx explain cluster.yaml bootstrap",
                        "the beginning of an ID is enough, if only one action has it"},
                       {"tbx explain cluster.yaml etcd-quorum",
                        "explains a safety rule; plans show rule names in brackets"},
                       {"tbx explain cluster.yaml controlPlane.memory", "a key of the file"}},
          .exits = {{ExitCode::done, "explained"},
                    {ExitCode::failed, "the input is wrong, or there is no such action, safety rule or key"},
                    {ExitCode::unobservable,
                     "explained only in part, because Hyper-V, Talos or Kubernetes could not be checked"}}};
}

CommandInfo drift_command() {
  return {.name = "drift",
          .group = look_group,
          .purpose = "Compare the cluster with its file, field by field.",
          .positionals = {spec_argument},
          .options = with_sim({format_option("text, json, markdown, junit or html [text]",
                                             {"text", "json", "markdown", "junit", "html"}),
                               {"--from", "", "SNAPSHOT", ValueKind::file,
                                "compare a snapshot that tbx observe saved, not the present state"},
                               {"--ignore-edits", "", "", ValueKind::text,
                                "compare with the last applied version of the file, and ignore later edits"}}),
          .examples = {{"tbx drift cluster.yaml", ""},
                       {"tbx drift cluster.yaml --ignore-edits",
                        "shows changes made in the cluster, not edits to the file"},
                       {"tbx drift cluster.yaml --format json", "for a pipeline"},
                       {"tbx drift cluster.yaml --format junit > drift.xml", "for a CI server"}},
          .exits = {{ExitCode::done, "no field differs"},
                    exit_failed,
                    {ExitCode::changes, "some fields differ"},
                    exit_refused,
                    exit_unobservable}};
}

CommandInfo status_command() {
  return {.name = "status",
          .group = look_group,
          .purpose =
              "Show the status of the cluster, in three lines if all is well. If something is wrong, or with "
              "--details, tbx status lists machines, etcd, nodes, addons and dashboards.",
          .positionals = {spec_argument},
          .options = with_sim(
              {{"--details", "", "", ValueKind::text, "list everything, even if all is well"},
               {"--watch", "-w", "", ValueKind::text, "refresh the output until you press Ctrl-C; needs a terminal"},
               format_option("text, json or html [text]", {"text", "json", "html"})}),
          .examples = {{"tbx status cluster.yaml", ""},
                       {"tbx status cluster.yaml --watch", "refreshes the status, for example while a node starts"},
                       {"tbx status cluster.yaml --format html > status.html", "as a page for the browser"}},
          .exits = {exit_done, exit_failed, exit_unobservable}};
}

CommandInfo observe_command() {
  return {
      .name = "observe",
      .group = look_group,
      .purpose = "Print the present state of the cluster and its host as JSON, without secrets.",
      .positionals = {spec_argument},
      .options = with_sim({{"--output", "-o", "SNAPSHOT", ValueKind::file, "write to this file instead of stdout"}}),
      .examples = {{"tbx observe cluster.yaml | jq .observed.etcd", "only what concerns etcd"},
                   {"tbx observe cluster.yaml -o snapshot.json", "for tbx plan --from snapshot.json"}},
      .exits = {exit_done, exit_failed, exit_unobservable}};
}

}  // namespace

const std::vector<CommandInfo>& all_commands() {
  static const std::vector<CommandInfo> commands = [] {
    std::vector<CommandInfo> all{init_command(),    doctor_command(), validate_command(),
                                 schema_command(),  plan_command(),   drift_command(),
                                 explain_command(), status_command(), observe_command()};
    for (std::vector<CommandInfo> others : {everyday_commands(), changing_commands(), tool_commands()}) {
      std::ranges::move(others, std::back_inserter(all));
    }
    return all;
  }();
  return commands;
}

const CommandInfo* find_command(std::string_view name) {
  const std::vector<CommandInfo>& commands = all_commands();
  const auto found =
      std::find_if(commands.begin(), commands.end(), [&](const CommandInfo& command) { return command.name == name; });
  return found == commands.end() ? nullptr : &*found;
}

}  // namespace tbx
