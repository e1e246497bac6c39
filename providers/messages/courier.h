// Delivers each message once to every receiver of a cluster.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <string>
#include <utility>
#include <vector>

#include "engine/watch/message.h"
#include "providers/messages/deliver.h"
#include "specs/base/error.h"

namespace tbx {

class Courier {
 public:
  using Send = std::function<std::vector<Status>(const Message&, const std::vector<Receiver>&, const std::stop_token&)>;

  /// `folder` is _out/<cluster>. The receivers are read anew for each message, so `tbx notify` takes effect at once.
  Courier(std::filesystem::path folder, const Carriers& carriers);
  /// This courier calls `send` instead of deliver().
  Courier(std::filesystem::path folder, Send send) : folder_(std::move(folder)), send_(std::move(send)) {}

  /// Succeeds when every receiver has the message or has refused it for good. The refusals go into `refused`, for the
  /// caller to show. An error means that a receiver may accept the message later: call again, and only the receivers
  /// that lack the message get it, even after a restart.
  Status bring(const Message& message, std::vector<Error>& refused, const std::stop_token& stop = {});

  /// These count the delivery attempts of this object.
  std::int64_t delivered() const { return delivered_; }
  std::int64_t failed() const { return failed_; }

 private:
  std::filesystem::path folder_;
  Send send_;
  std::int64_t delivered_ = 0;
  std::int64_t failed_ = 0;
};

}  // namespace tbx
