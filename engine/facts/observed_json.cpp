#include "engine/facts/observed_json.h"

#include <fmt/format.h>

#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/json_text.h"

namespace tbx {
namespace {

using nlohmann::json;

constexpr int snapshot_format = 1;

struct Envelope {
  int format_version = 0;
  std::string cluster;
  std::string taken_at;
  std::string tbx_version;
  Observed observed;
};
BOOST_DESCRIBE_STRUCT(Envelope, (), (format_version, cluster, taken_at, tbx_version, observed))

auto malformed(std::string message) { return failure(ErrorKind::malformed_answer, std::move(message)); }

/// Checks the version before the keys, which may be right for another version.
Result<void> check_version(const boost::json::value& document, std::string_view file) {
  const boost::json::object* object = document.if_object();
  if (object != nullptr && object->contains("actions")) {
    return malformed(
        fmt::format("{}: this is a saved plan, not a snapshot. To make a snapshot: `tbx observe -o FILE`", file));
  }
  if (object == nullptr || !object->contains("observed")) {
    return malformed(fmt::format("{}: this is not a snapshot of `tbx observe`: the key \"observed\" is missing", file));
  }
  const boost::json::value* version = object->if_contains("format_version");
  if (version == nullptr || *version != boost::json::value(snapshot_format)) {
    return malformed(
        fmt::format("{}: /format_version: this version of tbx can only read snapshots of format {}: make a new one "
                    "with tbx observe",
                    file, snapshot_format));
  }
  return {};
}

}  // namespace

void LiveDrift::after_reading() {
  if (field.starts_with(absent_definition))
    missing = Missing::definition;
  else if (live == json_text("absent") && wanted == json_text("present"))
    missing = Missing::object;
}

std::string snapshot_to_json(const Snapshot& snapshot) {
  nlohmann::ordered_json document;
  document["format_version"] = snapshot_format;
  document["cluster"] = snapshot.cluster;
  if (!snapshot.taken_at.empty()) document["taken_at"] = snapshot.taken_at;
  if (!snapshot.tbx_version.empty()) document["tbx_version"] = snapshot.tbx_version;
  document["observed"] = to_json_value(snapshot.observed);
  return document.dump(2, ' ', false, json::error_handler_t::replace) + "\n";
}

Result<Snapshot> snapshot_from_json(std::string_view text, std::string_view file) {
  try {
    boost::json::monotonic_resource memory(text.size() * 2 + 4096);
    const boost::json::value document = parse_quickly(text, &memory);
    if (const auto checked = check_version(document, file); !checked) return tl::unexpected(checked.error());
    Envelope envelope;
    from_json_value(document, envelope);
    return Snapshot{std::move(envelope.cluster), std::move(envelope.observed), std::move(envelope.taken_at),
                    std::move(envelope.tbx_version)};
  } catch (const json::parse_error& error) {
    return tl::unexpected(syntax_error(file, text, error));
  } catch (const ShapeError& error) {
    return malformed(fmt::format("{}: {}: {}", file, error.path.empty() ? "/" : error.path, error.what()));
  }
}

}  // namespace tbx
