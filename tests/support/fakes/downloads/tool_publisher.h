// A local server that stands in for the release pages of talosctl, kubectl and helm, and misbehaves on request.
#pragma once

#include <atomic>
#include <map>
#include <string>
#include <vector>

#include "specs/versions/versions.h"
#include "tests/support/fakes/http_server.h"

namespace tbx::test {

/// Returns a script of 1000 bytes that prints its version as the real tool does.
std::string program_text(const std::string& tool, const std::string& version);

/// Serves `files` like a mirror, by their URLs without https://. Change `files` only before the first request.
class ToolPublisher {
 public:
  ToolPublisher();

  /// Adds the tool for this machine's platform, and its checksum.
  void publish(const std::string& tool, const std::string& version);
  /// Returns the value for TBX_TOOLS_MIRROR.
  std::string address() const;
  /// Returns the requested paths, such as "github.com/…/talosctl-linux-amd64". A range request adds " from 1000".
  std::vector<std::string> asked() const;

  std::map<std::string, std::string> files;
  std::atomic<std::size_t> breaks_off_after = 0;  ///< cuts each answer after this many bytes; 0 never cuts
  std::atomic<bool> hangs = false;                ///< makes a cut answer hang instead of closing
  std::atomic<bool> knows_ranges = true;
  mutable std::atomic<int> refuses_the_rest = 0;  ///< how many range requests get "503 busy"

 private:
  HttpReply answer(const std::string& head) const;

  HttpServer server_;
};

}  // namespace tbx::test
