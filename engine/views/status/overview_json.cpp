#include "engine/views/status/overview_json.h"

#include "specs/base/json_writer.h"

namespace tbx {

std::string overview_to_json(const Overview& overview) {
  return R"({"format_version":1,)" + to_json_text(overview).substr(1) + '\n';
}

}  // namespace tbx
