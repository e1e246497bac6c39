#include "providers/messages/courier.h"

#include <algorithm>

#include "providers/support/files/private_file.h"
#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/sha256.h"

namespace tbx {

namespace {

/// Lists, by message ID, the receivers that need the message no more. A message leaves the list when none needs it.
struct Deliveries {
  int version = 1;
  std::map<std::string, std::vector<std::string>> settled;
};
BOOST_DESCRIBE_STRUCT(Deliveries, (), (version, settled))

std::filesystem::path deliveries_in(const std::filesystem::path& folder) { return folder / "deliveries.json"; }

/// If the file is missing or damaged, the list is empty, and a receiver may get a message twice.
Deliveries read_deliveries(const std::filesystem::path& folder) {
  Deliveries read;
  try {
    if (const auto text = read_private_file(deliveries_in(folder))) from_json_value(parse_quickly(*text, {}), read);
  } catch (const ShapeError&) {
    return {};
  } catch (const nlohmann::json::parse_error&) {
    return {};
  }
  return read;
}

void write_deliveries(const std::filesystem::path& folder, const Deliveries& deliveries) {
  if (!deliveries.settled.empty()) {
    static_cast<void>(write_private_file(deliveries_in(folder), to_json_text(deliveries) + "\n"));
    return;
  }
  std::error_code ignored;
  std::filesystem::remove(deliveries_in(folder), ignored);
}

std::string sign_of(const Receiver& receiver) {
  return sha256_hex(std::string(enum_name(receiver.kind)) + receiver.address);
}

}  // namespace

Courier::Courier(std::filesystem::path folder, const Carriers& carriers)
    : Courier(std::move(folder),
              [carriers](const Message& message, const std::vector<Receiver>& receivers, const std::stop_token& stop) {
                return deliver(message, receivers, carriers, stop);
              }) {}

Status Courier::bring(const Message& message, std::vector<Error>& refused, const std::stop_token& stop) {
  auto receivers = read_receivers(folder_);
  if (!receivers) return tl::unexpected(receivers.error());
  Deliveries deliveries = read_deliveries(folder_);
  std::vector<std::string>& settled = deliveries.settled[message.id];
  std::erase_if(*receivers, [&](const Receiver& each) { return std::ranges::count(settled, sign_of(each)) > 0; });
  const std::vector<Status> results = send_(message, *receivers, stop);
  Status outcome;
  for (std::size_t i = 0; i < results.size(); ++i) {
    ++(results[i] ? delivered_ : failed_);
    // Only success or a rejection is final. After another error, such as Ctrl-C or a lost answer, tbx tries again.
    const bool is_over = results[i] || results[i].error().kind == ErrorKind::rejected;
    if (is_over) settled.push_back(sign_of((*receivers)[i]));
    if (!is_over && outcome) outcome = results[i];
    if (is_over && !results[i]) refused.push_back(results[i].error());
  }
  if (outcome) deliveries.settled.erase(message.id);
  write_deliveries(folder_, deliveries);
  return outcome;
}

}  // namespace tbx
