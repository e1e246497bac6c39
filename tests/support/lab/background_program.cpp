#include "tests/support/lab/background_program.h"

#define BOOST_PROCESS_V2_SEPARATE_COMPILATION
#include <boost/asio.hpp>
#include <boost/process/v2.hpp>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <thread>

#ifdef __linux__
#include <sys/prctl.h>
#endif

#include "tests/support/texts/text_of.h"

namespace tbx::test {

namespace {

namespace fs = std::filesystem;

constexpr auto time_to_start = std::chrono::seconds(30);

/// Ends the program when the test is killed.
struct EndsWithTheTest {
  template <class Launcher>
  boost::system::error_code on_exec_setup(Launcher&, const boost::filesystem::path&, const char* const*(&)) const {
#ifdef __linux__
    ::prctl(PR_SET_PDEATHSIG, SIGTERM);
#endif
    return {};
  }
};

}  // namespace

struct BackgroundProgram::Inside {
  Inside(const fs::path& program, const std::vector<std::string>& arguments, const fs::path& log_file)
      : log(std::fopen(log_file.c_str(), "w")),
        process(context, boost::filesystem::path(program.string()), arguments,
                boost::process::v2::process_stdio{nullptr, log, log}, EndsWithTheTest{}) {}

  boost::asio::io_context context;
  std::FILE* log;
  boost::process::v2::process process;
};

fs::path lab_programs() {
  const char* folder = std::getenv("TBX_LAB_BIN");
  return folder == nullptr ? "" : folder;
}

BackgroundProgram::BackgroundProgram(const std::string& program, const std::vector<std::string>& arguments,
                                     fs::path log)
    : log_(std::move(log)), inside_(std::make_unique<Inside>(lab_programs() / program, arguments, log_)) {
  const auto deadline = std::chrono::steady_clock::now() + time_to_start;
  while (printed().find("ready") == std::string::npos) {
    if (std::chrono::steady_clock::now() > deadline || !inside_->process.running()) {
      throw std::runtime_error(program + " does not start: " + printed());
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

BackgroundProgram::~BackgroundProgram() {
  boost::system::error_code ignored;
  inside_->process.request_exit(ignored);
  inside_->process.wait(ignored);
  std::fclose(inside_->log);
}

std::string BackgroundProgram::printed() const { return text_of(log_); }

}  // namespace tbx::test
