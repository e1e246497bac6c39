// Makes a node pull container images before its kubelet asks for them.
#include <fmt/format.h>

#include "providers/talos/perform.h"

namespace tbx {

namespace {

constexpr double seconds_for_an_image = 600;

}  // namespace

Status perform(const TalosWork& work, const PullImages& op) {
  const auto reach = machine_reach(work, op.target);
  if (!reach || !work.images) {
    return {};
  }
  work.context.waiting_for("the charts are being rendered, to find the images that they need");
  const std::vector<std::string> images = work.images(op, work.context, work.stop);
  for (std::size_t i = 0; i < images.size() && !work.stop.stop_requested(); ++i) {
    work.context.waiting_for(fmt::format("{} ({} of {})", images[i], i + 1, images.size()));
    // Pulling an image twice does no harm, and after an error the kubelet tries again.
    const auto pulled = change(work, *reach, {"image", "pull", images[i]}, seconds_for_an_image);
    if (!pulled && pulled.error().trouble == TalosTrouble::lost) {
      break;
    }
  }
  return work.stop.stop_requested() ? failure(ErrorKind::cancelled, "interrupted while pulling container images")
                                    : Status();
}

}  // namespace tbx
