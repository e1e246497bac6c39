// Delivers the messages of `tbx watch` to stdout and to every receiver that `tbx notify` added.
#pragma once

#include "cli/arguments/sim_arguments.h"
#include "cli/terminal/terminal.h"
#include "engine/watch/message.h"
#include "providers/support/powershell/local_powershell.h"
#include "providers/support/tools/local_tools.h"

namespace tbx {

class Messenger {
 public:
  /// `spec_file` decides where the receivers are stored. All three arguments must outlive the messenger.
  Messenger(const std::string& spec_file, const SimArguments& sim, const Streams& streams)
      : spec_file_(spec_file), sim_(sim), streams_(streams) {}

  /// Delivers the message. After an error, the caller must try again with the same message ID.
  Status bring(const Message& message);

  std::int64_t delivered() const { return delivered_; }
  std::int64_t failed() const { return failed_; }

 private:
  const std::string& spec_file_;
  const SimArguments& sim_;
  const Streams& streams_;
  LocalTools tools_;
  LocalPowerShell powershell_;
  std::string printed_;  ///< ID of the last message on stdout
  std::int64_t delivered_ = 0;
  std::int64_t failed_ = 0;
};

}  // namespace tbx
