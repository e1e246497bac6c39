// What lies outside of this machine, for tests that fetch something.
#pragma once

#include <cstdint>
#include <string>

#include "tests/support/environment_variable.h"
#include "tests/support/lab/background_program.h"

namespace tbx::test {

/// The public registries, chart repositories and releases, by their names, as long as this lives:
/// tests/lab/programs/outside, to which the proxy variables lead all tools. What they publish are the lab's charts and
/// tools, and images of a few bytes; as Talos' disk image the file `disk`, where one is named.
class Outside {
 public:
  /// `images`: a registry whose images take the place of those of a few bytes.
  explicit Outside(const std::string& disk = "", const std::string& images = "");

  /// A line each: "GET https://helm.cilium.io/index.yaml".
  std::string requests() const;

 private:
  BackgroundProgram program_;
  EnvironmentVariable proxy_;
  EnvironmentVariable trusted_;
  EnvironmentVariable trusted_by_curl_;
};

/// How often anybody who has only this network wanted to reach an address outside of it, be it for a name alone: the
/// kernel counts what it finds no route for. Pre: nothing but the loopback device is there.
std::int64_t attempts_to_go_out();

}  // namespace tbx::test
