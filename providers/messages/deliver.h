// Sends the messages of `tbx watch`.
#pragma once

#include <stop_token>
#include <vector>

#include "engine/watch/message.h"
#include "providers/messages/receiver.h"
#include "providers/support/powershell/powershell.h"
#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

/// The programs that send messages.
struct Carriers {
  Tools& tools;            ///< runs curl
  PowerShell& powershell;  ///< shows toasts
};

/// Sends the message to one receiver after the other, taking at most 20 s each. Returns the results in the same order.
/// Retrying does not help after the error `rejected`; after any other error, the message may be sent again with the
/// same ID. An error shows only the host of an address.
std::vector<Status> deliver(const Message& message, const std::vector<Receiver>& receivers, const Carriers& carriers,
                            const std::stop_token& stop = {});

}  // namespace tbx
