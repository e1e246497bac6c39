// A converged cluster of three control planes and two workers, whose file is edited or whose world is disturbed.
#pragma once

#include <initializer_list>
#include <string>

#include "tests/support/command_line.h"
#include "tests/support/texts/journal.h"

namespace tbx::test {

/// "kind/node" for each kind and each node.
Ids each_of(std::initializer_list<const char*> kinds, std::initializer_list<const char*> nodes);

/// Returns the union of the sets.
Ids together(std::initializer_list<Ids> parts);

class LivingCluster : public CommandTest {
 public:
  static const char* const three_and_two;

 protected:
  /// Applies `spec` as cluster.yaml.
  explicit LivingCluster(const std::string& spec = three_and_two);

  static void edit(const std::string& from, const std::string& to);
  static std::string world(const std::string& verb);
  /// Returns the plan as JSON. Expects that the plan has changes, and that nothing is refused or unknown.
  static nlohmann::json planned();
  /// Applies once and returns the journal. Expects that a second plan is empty and nothing has drifted.
  static Journal applied(const std::string& options = "");
  /// Plans, applies, and returns the planned IDs; `journal` receives the apply's journal. Expects that the first round
  /// did what was planned, that only one control plane was away at a time, and that nothing is left. Later rounds may
  /// only wait for pods that had to move, or in the lab write the address that the load balancer has given meanwhile.
  static Ids planned_and_applied(Journal* journal = nullptr);
  /// Expects that this rule refuses the plan, and the apply too, which starts nothing else. Returns what tbx printed.
  static std::string refused_by(const std::string& rule, const Ids& done_all_the_same = {});
};

}  // namespace tbx::test
