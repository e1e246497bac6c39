// The lab's tools are Linux programs, so on Windows the tests run commands only in the simulated world.
#include "tests/support/lab/lab.h"

namespace tbx::test {

struct LabProcess::Inside {};
LabProcess::~LabProcess() = default;

bool Lab::is_asked_for() { return false; }
Lab::Lab() = default;
Lab::~Lab() = default;
// NOLINTNEXTLINE(performance-unnecessary-value-param): lab.h sets the signature
CommandResult Lab::run(std::vector<std::string>, int, const std::string&, Stage) { return {}; }

}  // namespace tbx::test
