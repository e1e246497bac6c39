// Encodes metrics for Prometheus' remote write protocol.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tbx {

/// Returns the request body for Prometheus' `/api/v1/write`: a protobuf WriteRequest of remote write 1.0, in Snappy's
/// block format. `metrics` is the output of metrics_text(). Every sample gets the time `now_milliseconds`, counted from
/// 1970.
std::string remote_write_body(std::string_view metrics, std::int64_t now_milliseconds);

}  // namespace tbx
