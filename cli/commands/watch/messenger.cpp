#include "cli/commands/watch/messenger.h"

#include <ostream>

#include "cli/session/cluster_folder.h"
#include "cli/terminal/messages.h"
#include "engine/watch/message_lines.h"
#include "providers/messages/courier.h"

namespace tbx {

Status Messenger::bring(const Message& message) {
  if (printed_ != message.id) {
    streams_.out << message_lines(message) << std::flush;
    if (!streams_.out) return failure(ErrorKind::rejected, "stdout can't be written");
    printed_ = message.id;
  }
  Courier courier(cluster_folder(spec_file_, sim_, message.cluster), {tools_, powershell_});
  std::vector<Error> refused;
  Status brought = courier.bring(message, refused);
  delivered_ += courier.delivered();
  failed_ += courier.failed();
  for (const Error& error : refused) say_error(streams_, error);
  return brought;
}

}  // namespace tbx
