// The groups, options and exit codes that several rows of the command table share.
#pragma once

#include <string_view>
#include <vector>

#include "cli/arguments/command_table.h"

namespace tbx {

inline constexpr std::string_view start_group = "Start";
inline constexpr std::string_view look_group = "Inspect";
inline constexpr std::string_view change_group = "Change";
inline constexpr std::string_view tool_group = "Tools";

inline const PositionalInfo spec_argument{.name = "SPEC",
                                          .is_required = false,
                                          .is_of_folder = true,
                                          .help = "the cluster's YAML file [the one in this folder]"};

inline const ExitInfo exit_done{ExitCode::done, "done, or nothing to do"};
inline const ExitInfo exit_failed{ExitCode::failed, "the input or the command line is wrong"};
inline const ExitInfo exit_action_failed{
    ExitCode::failed,
    "the input is wrong, an action failed, another tbx is working on the cluster, or you answered no"};
inline const ExitInfo exit_refused{ExitCode::refused, "a safety rule refused a step"};
inline const ExitInfo exit_unobservable{ExitCode::unobservable, "a system that tbx needs could not be checked"};
inline const ExitInfo exit_not_converged{
    ExitCode::not_converged,
    "steps are left to do: the last attempt changed nothing, or the limit of attempts was reached"};
inline const ExitInfo exit_interrupted{ExitCode::interrupted, "interrupted"};

inline const OptionInfo yes_option{
    .name = "--yes", .short_name = "-y", .help = "do not ask for confirmation; required without a terminal"};
inline const OptionInfo events_option{.name = "--events",
                                      .value = "FILE",
                                      .kind = ValueKind::file,
                                      .help = "append each event to FILE, one JSON object a line"};

inline const OptionInfo at_most_option{
    .name = "--at-most",
    .value = "IMPACT",
    .kind = ValueKind::choice,
    .help = "refuse the plan if a step has a higher impact than this: none, in-place, restart or disruptive [no limit]",
    .choices = {"none", "in-place", "restart", "disruptive"}};

/// Adds --sim and its related options, which every command that inspects a cluster takes.
std::vector<OptionInfo> with_sim(std::vector<OptionInfo> options);

OptionInfo format_option(std::string_view help, std::vector<std::string_view> formats);

/// Rows of the table, in the order in which help lists them.
std::vector<CommandInfo> everyday_commands();
std::vector<CommandInfo> changing_commands();
std::vector<CommandInfo> tool_commands();

/// Help lists this command in the group Start.
CommandInfo doctor_command();

/// Help lists this command in the group Change.
CommandInfo watch_command();

}  // namespace tbx
