// Sends what `tbx watch` has to say.
#pragma once

#include <stop_token>
#include <vector>

#include "engine/watch/message.h"
#include "providers/messages/receiver.h"
#include "providers/support/powershell/powershell.h"
#include "providers/support/tools/tools.h"
#include "specs/base/error.h"

namespace tbx {

/// What messages travel by.
struct Carriers {
  Tools& tools;            ///< has curl
  PowerShell& powershell;  ///< asked for toasts only
};

/// To one after the other, at most 20 s each. How it went, in their order. `rejected` lasts until somebody changes
/// something; after any other error the same message may be sent again, with the same ID. No error holds more of an
/// address than its host.
std::vector<Status> deliver(const Message& message, const std::vector<Receiver>& receivers, const Carriers& carriers,
                            const std::stop_token& stop = {});

}  // namespace tbx
