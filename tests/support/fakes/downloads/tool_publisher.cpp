#include "tests/support/fakes/downloads/tool_publisher.h"

#include <fmt/format.h>

#include "providers/support/downloads/tool_source.h"
#include "specs/base/sha256.h"
#include "tests/support/fakes/downloads/packed_by_tar.h"

namespace tbx::test {

namespace {

constexpr std::string_view secure = "https://";

struct Request {
  std::string path;  ///< without the leading slash
  std::size_t from = 0;
};

Request request_of(const std::string& head) {
  const std::size_t path = head.find('/') + 1;
  const std::size_t range = head.find("Range: bytes=");
  return {head.substr(path, head.find(' ', path) - path),
          range == std::string::npos ? 0 : std::stoul(head.substr(range + 13))};
}

}  // namespace

std::string program_text(const std::string& tool, const std::string& version) {
  const std::string said = tool == "talosctl"  ? "Client:\nTalos " + version
                           : tool == "kubectl" ? "Client Version: " + version + "\nKustomize Version: v5.7.1"
                                               : version + "+g05fa379";
  std::string text = fmt::format("#!/bin/sh\necho '{}'\n", said);
  text.resize(1000, '#');
  return text;
}

ToolPublisher::ToolPublisher() : server_([this](const std::string& head) { return answer(head); }) {}

void ToolPublisher::publish(const std::string& tool, const std::string& version) {
  const ToolSource source = source_of(tool, parse_version(version).value(), this_platform());
  const std::string program = program_text(tool, version);
  const std::string file = source.in_archive.empty() ? program : packed_by_tar(source.in_archive, program);
  files[source.url.substr(secure.size())] = file;
  files[source.checksums_url.substr(secure.size())] = fmt::format("{}  {}\n", sha256_hex(file), source.file);
}

std::string ToolPublisher::address() const { return fmt::format("http://127.0.0.1:{}", server_.port()); }

std::vector<std::string> ToolPublisher::asked() const {
  std::vector<std::string> asked;
  for (const std::string& head : server_.heads()) {
    const Request request = request_of(head);
    asked.push_back(request.path + (request.from > 0 ? fmt::format(" from {}", request.from) : ""));
  }
  return asked;
}

HttpReply ToolPublisher::answer(const std::string& head) const {
  const Request request = request_of(head);
  const auto file = files.find(request.path);
  if (file == files.end()) return http_status(404);
  if (request.from > 0 && refuses_the_rest > 0 && refuses_the_rest-- > 0) return http_status(503);
  const std::string& whole = file->second;
  const std::size_t from = knows_ranges ? request.from : 0;
  if (from > 0 && from >= whole.size()) return http_status(416);
  std::string body = whole.substr(from);
  const std::string range =
      from > 0 ? fmt::format("Content-Range: bytes {}-{}/{}\r\n", from, whole.size() - 1, whole.size()) : "";
  const std::string head_of_answer = fmt::format("HTTP/1.1 {}\r\n{}Content-Length: {}\r\nConnection: close\r\n\r\n",
                                                 from > 0 ? "206 Partial Content" : "200 OK", range, body.size());
  const bool is_cut = breaks_off_after > 0 && body.size() > breaks_off_after;
  if (is_cut) body = body.substr(0, breaks_off_after);
  return {head_of_answer + body, is_cut && hangs ? Then::hang : Then::close};
}

}  // namespace tbx::test
