// tbx observe: what is there, as a document.
#include <fmt/format.h>

#include <ostream>

#include "cli/commands/commands.h"
#include "cli/commands/observe/snapshot_file.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/run/look.h"
#include "providers/support/files/output_file.h"
#include "specs/load/load.h"

namespace tbx {

ExitCode run_command(const ObserveArguments& arguments, Streams& streams) {
  if (!arguments.output.empty() && is_same_file(arguments.output, arguments.spec)) {
    say_error(streams, fmt::format("the output would overwrite the cluster file {}: choose another name for the output",
                                   arguments.output));
    return ExitCode::failed;
  }
  const std::optional<Session> session =
      open_session(arguments.spec, arguments.sim, "observe", streams, NeededSecrets::none);
  if (!session) return ExitCode::failed;
  const Observed found = look_at(*session, session->outside->providers(), streams);
  const std::string document = snapshot_document(session->spec.name, found);
  if (arguments.output.empty()) {
    streams.out << document;
  } else if (const auto problem = write_file(path_from_text(arguments.output), document)) {
    say_error(streams, *problem);
    return ExitCode::failed;
  }
  Plan plan = make_plan(session->mask(session->spec), found);
  name_folder_as_seen(plan, session->folder);
  for (const Unknown& unknown : plan.unknown) {
    say_warning(streams, fmt::format("{} could not be checked: {}", display_name(unknown.system), unknown.reason));
  }
  return plan.complete() ? ExitCode::done : ExitCode::unobservable;
}

}  // namespace tbx
