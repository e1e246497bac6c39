// What lies outside of this machine, for tests that fetch something.
#pragma once

#include <cstdint>
#include <string>

#include "tests/support/environment_variable.h"
#include "tests/support/lab/background_program.h"

namespace tbx::test {

/// Stands in for the public registries, chart repositories and releases while this object lives. The proxy variables
/// lead all tools to tests/lab/programs/outside. It publishes the lab's charts and tools, images of a few bytes, and
/// the file `disk`, if one is named, as Talos' disk image.
class Outside {
 public:
  /// `images` may name a registry whose images replace the generated ones.
  explicit Outside(const std::string& disk = "", const std::string& images = "");

  /// Returns one line for each request, such as "GET https://helm.cilium.io/index.yaml".
  std::string requests() const;

 private:
  BackgroundProgram program_;
  EnvironmentVariable proxy_;
  EnvironmentVariable trusted_;
  EnvironmentVariable trusted_by_curl_;
};

/// Returns how often a process in this network tried to reach an outside address, name lookups included: the kernel
/// counts packets without a route. The network must have only the loopback device.
std::int64_t attempts_to_go_out();

}  // namespace tbx::test
