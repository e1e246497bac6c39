#include "engine/watch/remote_write.h"

#include <bit>
#include <charconv>
#include <map>

#include "specs/base/assertion.h"

namespace tbx {
namespace {

using Labels = std::map<std::string_view, std::string_view>;  // Prometheus requires sorted labels

void append_varint(std::string& out, std::uint64_t number) {
  constexpr std::uint64_t more = 0x80;
  for (; number >= more; number >>= 7U) out += static_cast<char>((number & 0x7FU) | more);
  out += static_cast<char>(number);
}

void append_little_endian(std::string& out, std::uint64_t number, int bytes) {
  for (int i = 0; i < bytes; ++i) out += static_cast<char>((number >> (8U * static_cast<unsigned>(i))) & 0xFFU);
}

/// Appends a protobuf field that holds a text or a nested message.
void append_field(std::string& out, char field, std::string_view content) {
  constexpr unsigned char length_delimited = 2;
  out += static_cast<char>((static_cast<unsigned>(field) << 3U) | length_delimited);
  append_varint(out, content.size());
  out += content;
}

std::string series(const Labels& labels, double value, std::int64_t now_milliseconds) {
  std::string out;
  for (const auto& [name, text] : labels) {
    std::string label;
    append_field(label, 1, name);
    append_field(label, 2, text);
    append_field(out, 1, label);
  }
  std::string sample = "\x09";  // field 1, of 64 bits: the value
  append_little_endian(sample, std::bit_cast<std::uint64_t>(value), sizeof value);
  sample += '\x10';  // field 2, a varint: the time
  append_varint(sample, static_cast<std::uint64_t>(now_milliseconds));
  append_field(out, 2, sample);
  return out;
}

/// Returns the text before `mark`, and moves `rest` past the mark.
std::string_view take_until(std::string_view& rest, std::string_view mark) {
  const std::size_t end = rest.find(mark);
  TBX_ASSERT(end != std::string_view::npos, "a metric is not written as metrics_text() does it");
  const std::string_view taken = rest.substr(0, end);
  rest.remove_prefix(end + mark.size());
  return taken;
}

/// Encodes one sample line, such as `tbx_things{cluster="lab",kind="node"} 3`, as a time series.
std::string series_of_line(std::string_view line, std::int64_t now_milliseconds) {
  Labels labels{{"__name__", take_until(line, "{")}};
  while (!line.starts_with('}')) {
    if (line.starts_with(',')) line.remove_prefix(1);
    const std::string_view name = take_until(line, "=\"");
    labels[name] = take_until(line, "\"");
  }
  line.remove_prefix(2);
  double value = 0;
  std::from_chars(line.data(), line.data() + line.size(), value);
  return series(labels, value, now_milliseconds);
}

/// Wraps the bytes in Snappy's format without compressing them: they are only a few KB.
std::string in_snappy(std::string_view text) {
  constexpr char literal_with_four_bytes_of_length = '\xFC';
  std::string out;
  append_varint(out, text.size());
  if (text.empty()) return out;
  out += literal_with_four_bytes_of_length;
  append_little_endian(out, text.size() - 1, 4);
  return out += text;
}

}  // namespace

std::string remote_write_body(std::string_view metrics, std::int64_t now_milliseconds) {
  std::string request;
  while (!metrics.empty()) {
    const std::string_view line = take_until(metrics, "\n");
    if (!line.starts_with('#')) append_field(request, 1, series_of_line(line, now_milliseconds));
  }
  return in_snappy(request);
}

}  // namespace tbx
