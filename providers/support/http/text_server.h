// A small read-only web server that serves texts to this computer only.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "specs/base/error.h"

namespace tbx {

struct ServedText {
  std::string type;  ///< "text/html; charset=utf-8"
  std::string text;
};

/// The server listens on 127.0.0.1 while it exists. It answers only requests for `localhost` or `127.0.0.1`: otherwise
/// any web page could read the texts by pointing its own domain here (DNS rebinding).
class TextServer {
 public:
  /// Port 0 picks a free port. Fails if another program listens on the port.
  static Result<std::unique_ptr<TextServer>> listen(int port);
  /// Stops the server at once, even in the middle of an answer.
  ~TextServer();
  TextServer(const TextServer&) = delete;
  TextServer& operator=(const TextServer&) = delete;

  int port() const;
  /// Sets the answer to GET `path` from now on. Any thread may call this.
  void show(const std::string& path, ServedText text);
  /// Calls `make` for each request instead. Only the server's thread calls `make`, and never after the server is
  /// destroyed.
  void show(const std::string& path, std::function<ServedText()> make);

 private:
  struct Inside;
  explicit TextServer(std::unique_ptr<Inside> inside);
  std::unique_ptr<Inside> inside_;
};

}  // namespace tbx
