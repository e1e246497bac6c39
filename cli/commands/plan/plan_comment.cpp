#include "cli/commands/plan/plan_comment.h"

#include <fmt/format.h>

#include "engine/views/plan/render_markdown.h"

namespace tbx {

std::string comment_marker(const std::string& cluster) { return fmt::format("<!-- tbx plan {} -->\n", cluster); }

std::string plan_comment(const Plan& plan, double estimate_seconds, const std::string& age) {
  const std::string first = comment_marker(plan.cluster);
  const std::string last =
      age.empty() ? "" : fmt::format("\nThis plan was made from a snapshot of the cluster that was taken {}.\n", age);
  return first + plan_to_markdown(plan, estimate_seconds, longest_markdown - first.size() - last.size()) + last;
}

}  // namespace tbx
