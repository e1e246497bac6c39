// Brings messages to all receivers of a cluster, each of them once.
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

  /// `folder`: _out/<cluster>. Its list of receivers is read for each message, so `tbx notify` has an effect at once.
  Courier(std::filesystem::path folder, const Carriers& carriers);
  /// `send`: in place of deliver().
  Courier(std::filesystem::path folder, Send send) : folder_(std::move(folder)), send_(std::move(send)) {}

  /// Done when every receiver has the message, or refused it for good; `refused` gets those errors, to be shown. An
  /// error: somebody may take it later. Then it is to be brought again, and only those get it who lack it, also after a
  /// restart.
  Status bring(const Message& message, std::vector<Error>& refused, const std::stop_token& stop = {});

  /// Attempts since this was made.
  std::int64_t delivered() const { return delivered_; }
  std::int64_t failed() const { return failed_; }

 private:
  std::filesystem::path folder_;
  Send send_;
  std::int64_t delivered_ = 0;
  std::int64_t failed_ = 0;
};

}  // namespace tbx
