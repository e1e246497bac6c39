// Warns about Helm values in a shape that Helm accepts silently but the chart ignores.
#pragma once

#include "specs/load/addon_wish.h"

namespace tbx {

/// Helm values as the user wrote them, and their place in the document.
struct WrittenValues {
  const Document& document;
  const nlohmann::json& value;  ///< an object
  std::string path;             ///< the path of `value` within the document
};

/// Warns about three mistakes and shows the right form: keys with dots that are meant as paths, values below the
/// chart's own name, and a Kubernetes object around the values. File names such as `grafana.ini` are real keys.
void check_value_shapes(Loading& loading, const AddonWish& wish, const WrittenValues& written);

}  // namespace tbx
