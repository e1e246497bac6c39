#include "specs/addons/accepted_fields.h"

namespace tbx {

void leave_out_ended(std::string_view today, ClusterSpec& spec) {
  // Dates have a fixed width, so comparing their texts compares the days.
  std::erase_if(spec.accepted, [&](const AcceptedField& each) { return !each.until.empty() && each.until < today; });
}

}  // namespace tbx
