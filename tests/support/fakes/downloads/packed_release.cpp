#include "tests/support/fakes/downloads/packed_release.h"

#include <fmt/format.h>

#include "providers/support/files/write_archive.h"
#include "specs/base/base64.h"

namespace tbx::test {

nlohmann::json release_secret(const PackedRelease& release) {
  const nlohmann::json record{{"name", release.name},
                              {"namespace", release.namespace_name},
                              {"version", release.revision},
                              {"info", {{"status", release.status}, {"last_deployed", release.last_deployed}}},
                              {"chart", {{"metadata", {{"name", release.chart}, {"version", release.version}}}}},
                              {"config", release.values},
                              {"manifest", release.manifest}};
  nlohmann::json labels{{"owner", "helm"},
                        {"name", release.name},
                        {"status", release.status},
                        {"version", std::to_string(release.revision)}};
  if (!release.cluster_id.empty()) {
    labels["tbx/cluster"] = release.cluster_id;
  }
  if (!release.chart_digest.empty()) {
    labels["tbx/chart"] = release.chart_digest;
  }
  return {{"apiVersion", "v1"},
          {"kind", "Secret"},
          {"metadata",
           {{"name", fmt::format("sh.helm.release.v1.{}.v{}", release.name, release.revision)},
            {"namespace", release.namespace_name},
            {"labels", labels}}},
          {"data", {{"release", to_base64(to_base64(gzip(record.dump())))}}}};
}

std::string list_text(const nlohmann::json& items) {
  return nlohmann::json{{"apiVersion", "v1"}, {"kind", "List"}, {"items", items}}.dump();
}

}  // namespace tbx::test
