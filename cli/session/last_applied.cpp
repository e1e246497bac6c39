#include "cli/session/last_applied.h"

#include <fmt/format.h>

#include "cli/session/folder_as_seen.h"
#include "cli/terminal/messages.h"
#include "engine/saved/applied_spec.h"
#include "providers/store/credentials.h"
#include "providers/support/files/private_file.h"
#include "specs/addons/accepted_fields.h"

namespace tbx {

void keep_as_applied(const Session& session, const Streams& streams) {
  const std::filesystem::path file = credential_paths(session.folder).applied;
  const std::string text = applied_spec_to_json(session.mask(session.spec));
  if (const auto before = read_private_file(file); before && *before == text) return;
  if (const Status written = write_private_file(file, text); !written) {
    say_warning(streams, fmt::format("tbx could not save a copy of the applied file, so it can't separate changes in "
                                     "the cluster from your later edits: {}",
                                     written.error().message));
  }
}

std::optional<ClusterSpec> last_applied(const Session& session, const Streams& streams) {
  const std::filesystem::path file = credential_paths(session.folder).applied;
  const auto text = read_private_file(file);
  if (!text) return {};
  auto spec = applied_spec_from_json(*text, shown_path(file));
  if (spec && spec->name == session.spec.name) {
    leave_out_ended(today(), *spec);  // an expired `accept` entry counts as drift, not as an edit
    return std::move(*spec);
  }
  if (!spec) say_warning(streams, spec.error().message + ". The next apply writes it again");
  return {};
}

}  // namespace tbx
