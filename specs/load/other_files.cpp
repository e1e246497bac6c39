#include "specs/load/other_files.h"

#include <algorithm>

namespace tbx {
namespace {

/// The beginning of a JSON document, in whatever encoding.
class Head {
 public:
  explicit Head(std::string_view bytes) : text_(bytes.substr(0, enough)) {
    std::erase(text_, '\0');  // UTF-16
    const std::size_t first = text_.find_first_not_of("\xEF\xBB\xBF\xFE\xFF \t\r\n");
    if (first == std::string::npos || text_[first] != '{') text_.clear();
  }
  bool has(std::string_view key) const { return text_.find(key) != std::string::npos; }
  bool is_of_tbx() const { return has("\"format_version\"") && !has("\"apiVersion\""); }
  bool is_drift() const { return is_of_tbx() && has("\"drifted\""); }
  bool is_plan() const { return is_of_tbx() && !is_drift() && (has("\"complete\"") || has("\"actions\"")); }

 private:
  static constexpr std::size_t enough = 4096;
  std::string text_;
};

}  // namespace

bool is_plan_of_tbx(std::string_view bytes) { return Head(bytes).is_plan(); }

std::string other_file_of_tbx(std::string_view bytes) {
  const Head head(bytes);
  if (head.has("\"tbxWorld\""))
    return "this is a simulated world, not a cluster file: pass the cluster file, and this file with --sim";
  if (head.is_drift()) return "this file is a report of tbx drift: give this command the cluster file";
  if (head.is_plan()) {
    return "this file is a saved plan, which only tbx plan and tbx apply can use: give this command the cluster file";
  }
  return head.is_of_tbx() && head.has("\"observed\"")
             ? "this is the output of tbx observe, not a cluster file: pass the cluster file, and this file with --from"
             : "";
}

}  // namespace tbx
