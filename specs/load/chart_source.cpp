#include "specs/load/chart_source.h"

#include <fmt/format.h>

#include "specs/addons/chart_reference.h"
#include "specs/load/load.h"
#include "specs/secrets/mask.h"

namespace tbx {

Result<std::string> chart_source(const AddonSpec& addon, const std::filesystem::path& credentials) {
  if (is_secret_value(addon.repo)) {
    return failure(
        ErrorKind::rejected,
        fmt::format("the repository address of {} contains a password, which other users of this computer could read "
                    "in helm's command line: use an oci:// chart and `helm registry login`, or a chart in a folder",
                    addon.name));
  }
  if (!is_local_chart(addon)) {
    return addon.chart;
  }
  const std::filesystem::path spec_folder = std::filesystem::absolute(credentials) / ".." / "..";
  return text_from_path((spec_folder / path_from_text(addon.chart)).lexically_normal());
}

}  // namespace tbx
