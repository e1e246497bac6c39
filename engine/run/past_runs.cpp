#include "engine/run/past_runs.h"

#include <utility>

#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/recent.h"

namespace tbx {
namespace {

struct History {
  int format_version = 1;
  std::vector<PastRun> runs = {};  ///< newest first
};
BOOST_DESCRIBE_STRUCT(History, (), (format_version, runs))

}  // namespace

void add_run(std::vector<PastRun>& newest_first, PastRun run) {
  keep_recent(newest_first, std::move(run), &PastRun::time_seconds);
}

std::string past_runs_to_json(const std::vector<PastRun>& newest_first) {
  return nlohmann::json::parse(to_json_text(History{.runs = newest_first})).dump(1) + "\n";
}

std::vector<PastRun> past_runs_from_json(std::string_view text) {
  try {
    History history;
    from_json_value(parse_quickly(text, {}), history);
    return std::move(history.runs);
  } catch (const nlohmann::json::parse_error&) {
    return {};
  } catch (const ShapeError&) {
    return {};
  }
}

}  // namespace tbx
