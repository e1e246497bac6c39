// A cluster of which tbx simulates nothing: its own scripts on a stand-in host, real tools, and the lab in the
// machines.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tests/support/command_line.h"
#include "tests/support/fakes/stand_in_host.h"

namespace tbx::test {

/// Runs the built program, as users do. The host's Default Switch lies on the loopback device, so that what the host
/// finds by its neighbours answers there.
class WholeStack : public CommandTest {
 protected:
  /// Skips the test where the engine or the tools are missing. Nothing is made yet.
  void SetUp() override;
  /// The last step of SetUp: makes a host with boot images, and runs the lab in its machines.
  virtual void begin_on_a_host();
  /// Makes a fresh host, without the lab in its machines.
  void begin_on_a_bare_host(const std::string& name);

  const StandInHost& host() const { return *host_; }
  /// Writes `text` as cluster.yaml, with the host's folders and with the lab's charts in place of the public ones.
  static void use(const std::string& text);
  /// Writes `text` as cluster.yaml, with the host's folders. The public charts stay, so something has to serve them.
  static void use_published(const std::string& text);
  static CommandResult tbx(int code, const std::string& line);
  /// Lets the lab's machines answer in a subnet of a switch of a cluster's own.
  static void serve_on_loopback(const std::string& subnet);
  /// Applies once, and expects an empty plan.
  static void converge();
  /// Opens a URL as a browser would, by the hosts file. Returns "HTTP 200", or an empty text for an unknown name.
  static std::string opened(const std::string& host, const std::string& path = "/");
  /// Expects that each dashboard answers, and that the plan stays empty. Opening one teaches the host that a node's
  /// network card also has the ingress' address.
  static void open_dashboards(const std::string& domain, const std::vector<std::string>& names);

 private:
  std::optional<StandInHost> host_;
};

}  // namespace tbx::test
