// A small web server for this computer alone: it shows texts, and takes nothing.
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

/// Listens on 127.0.0.1 while it exists. Only those who ask for `localhost` or `127.0.0.1` get an answer: else any web
/// page could read it under a name of its own that leads here (DNS rebinding).
class TextServer {
 public:
  /// `port`: 0 takes a free one. Error: another program listens there.
  static Result<std::unique_ptr<TextServer>> listen(int port);
  /// At once, whoever is being answered.
  ~TextServer();
  TextServer(const TextServer&) = delete;
  TextServer& operator=(const TextServer&) = delete;

  int port() const;
  /// What GET `path` gets from now on. For any thread.
  void show(const std::string& path, ServedText text);
  /// The same, made anew for each who asks. `make` is called by the server's thread alone, and never once it is gone.
  void show(const std::string& path, std::function<ServedText()> make);

 private:
  struct Inside;
  explicit TextServer(std::unique_ptr<Inside> inside);
  std::unique_ptr<Inside> inside_;
};

}  // namespace tbx
