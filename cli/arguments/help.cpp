// Lays out help pages.
#include "cli/arguments/help.h"

#include <fmt/format.h>

#include <algorithm>

#include "specs/base/text_layout.h"

namespace tbx {

std::string_view summary_of(const CommandInfo& command) {
  const std::string_view purpose = command.purpose;
  for (std::size_t end = purpose.find_first_of(".:,"); end != std::string_view::npos;
       end = purpose.find_first_of(".:,", end + 1)) {
    if (end + 1 == purpose.size() || purpose[end + 1] == ' ') return purpose.substr(0, end);
  }
  return purpose;
}

namespace {

void append_section(std::string& page, std::string_view title, const std::vector<TextRow>& rows, int width) {
  if (!rows.empty()) page += fmt::format("\n{}:\n{}", title, two_columns(rows, width));
}

std::string usage_of(const CommandInfo& command) {
  std::string usage = fmt::format("tbx {}", command.name);
  for (const PositionalInfo& positional : command.positionals) {
    const std::string name =
        fmt::format("{}{}", positional.name, positional.takes_rest || positional.is_repeated ? " …" : "");
    usage += positional.is_required ? fmt::format(" {}", name) : fmt::format(" [{}]", name);
  }
  if (!command.options.empty()) usage += " [options]";
  return usage;
}

std::vector<TextRow> rows_of(const std::vector<PositionalInfo>& positionals) {
  std::vector<TextRow> rows;
  for (const PositionalInfo& each : positionals) rows.push_back({std::string(each.name), std::string(each.help)});
  return rows;
}

std::vector<TextRow> rows_of(const std::vector<OptionInfo>& options) {
  std::vector<TextRow> rows;
  for (const OptionInfo& each : options) {
    std::string left =
        each.short_name.empty() ? std::string(each.name) : fmt::format("{}, {}", each.short_name, each.name);
    if (!each.value.empty()) left += fmt::format(" {}", each.value);
    rows.push_back({left, std::string(each.help)});
  }
  rows.push_back({"-h, --help", "show this page"});
  return rows;
}

std::vector<TextRow> rows_of(const std::vector<ExampleInfo>& examples) {
  std::vector<TextRow> rows;
  for (const ExampleInfo& each : examples) rows.push_back({std::string(each.command), std::string(each.what)});
  return rows;
}

std::vector<TextRow> rows_of(const std::vector<ExitInfo>& exits) {
  std::vector<TextRow> rows;
  for (const ExitInfo& each : exits) {
    rows.push_back({fmt::format("{:>3}", static_cast<int>(each.code)), std::string(each.when)});
  }
  return rows;
}

}  // namespace

std::string overview_page(int width) {
  const TextStyle style{.width = width};
  std::string page;
  append_wrapped(page, "", "tbx makes a Talos Linux Kubernetes cluster on Hyper-V match one YAML file.", style);
  page += "\nUsage: tbx COMMAND [arguments]\n";
  const std::vector<CommandInfo>& commands = all_commands();
  for (auto command = commands.begin(); command != commands.end();) {
    const std::string_view group = command->group;
    std::vector<TextRow> rows;
    for (; command != commands.end() && command->group == group; ++command) {
      rows.push_back({std::string(command->name), std::string(summary_of(*command))});
    }
    append_section(page, group, rows, width);
  }
  append_section(page, "A cluster on this computer",
                 {{"tbx init lab", "writes cluster.yaml"},
                  {"tbx doctor cluster.yaml", "says what is missing, and the command that fixes it"},
                  {"tbx apply cluster.yaml", "shows the plan, asks, and makes the cluster"}},
                 width);
  append_section(
      page, "To rehearse it first, in a simulated world",
      {{"tbx apply cluster.yaml --sim world.json", ""},
       {"tbx world world.json power-off lab-worker-01", "power off a simulated VM; the next apply starts it"}},
      width);
  page += '\n';
  append_wrapped(page, "", "More about one command: tbx COMMAND --help. Version of tbx: tbx --version.", style);
  return page;
}

std::string help_page(const CommandInfo& command, const std::vector<TextRow>& verbs, int width) {
  std::string page;
  append_wrapped(page, "", command.purpose, {.width = width});
  page += '\n';
  append_wrapped(page, "Usage: ", usage_of(command), {.width = width});
  append_section(page, "Arguments", rows_of(command.positionals), width);
  append_section(page, "Options", rows_of(command.options), width);
  append_section(page, "Verbs", verbs, width);
  append_section(page, "Examples", rows_of(command.examples), width);
  append_section(page, "Exit codes", rows_of(command.exits), width);
  return page;
}

}  // namespace tbx
