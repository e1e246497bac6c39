// A program of the lab that runs beside a test.
#pragma once

#include <filesystem>
#include <memory>
#include <string>
#include <vector>

namespace tbx::test {

/// Returns TBX_LAB_BIN, the folder of the lab's programs (scripts/lab_tools.sh). It is empty if the lab is not used.
std::filesystem::path lab_programs();

/// A running program, which ends with this object or with the test's process.
class BackgroundProgram {
 public:
  /// Returns once the program has printed "ready", and throws if it does not. Its output goes to the file `log`.
  BackgroundProgram(const std::string& program, const std::vector<std::string>& arguments, std::filesystem::path log);
  ~BackgroundProgram();
  BackgroundProgram(const BackgroundProgram&) = delete;
  BackgroundProgram& operator=(const BackgroundProgram&) = delete;

  std::string printed() const;

 private:
  struct Inside;
  std::filesystem::path log_;
  std::unique_ptr<Inside> inside_;
};

}  // namespace tbx::test
