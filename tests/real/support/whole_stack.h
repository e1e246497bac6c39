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
  /// What SetUp ends with: a host that has its boot images, and the lab in its machines.
  virtual void begin_on_a_host();
  /// A host that was never used before, without the lab in its machines.
  void begin_on_a_bare_host(const std::string& name);

  const StandInHost& host() const { return *host_; }
  /// `text` as cluster.yaml, with the host's folders named and the lab's charts in place of the public ones.
  static void use(const std::string& text);
  /// The same with the public charts, which have to come from somewhere.
  static void use_published(const std::string& text);
  static CommandResult tbx(int code, const std::string& line);
  /// Lets the lab's machines answer in a subnet of a switch of a cluster's own.
  static void serve_on_loopback(const std::string& subnet);
  /// One apply, and nothing is left.
  static void converge();
  /// What a browser would be answered on this machine: by the name in the hosts file, "HTTP 200". Empty: no such name.
  static std::string opened(const std::string& host, const std::string& path = "/");
  /// Each is answered as in a browser. The host has met the ingress' address then, at the card of one of the nodes.
  static void open_dashboards(const std::string& domain, const std::vector<std::string>& names);

 private:
  std::optional<StandInHost> host_;
};

}  // namespace tbx::test
