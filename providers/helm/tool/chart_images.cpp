#include "providers/helm/tool/chart_images.h"

#include <algorithm>
#include <utility>

#include "providers/helm/tool/chart_at_hand.h"
#include "providers/helm/tool/rendered_objects.h"
#include "providers/support/files/private_work_folder.h"
#include "specs/base/json_as_yaml.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

using nlohmann::json;

constexpr int seconds_to_render = 60;

/// Only a tag or digest tells an image from any other text: "quay.io/prometheus/prometheus:v3.5.0",
/// "busybox@sha256:12…".
bool is_image(std::string_view text) {
  const std::size_t slash = text.rfind('/');
  const std::size_t name = slash == std::string_view::npos ? 0 : slash + 1;
  const std::size_t colon = text.find_first_of(":@", name);
  return colon != std::string_view::npos && colon > name && text.find("://") == std::string_view::npos &&
         text.find_first_of(" ,{}$\n") == std::string_view::npos;
}

bool has_registry(std::string_view image) {
  const std::size_t slash = image.find('/');
  return slash != std::string_view::npos && image.substr(0, slash).find('.') != std::string_view::npos;
}

/// Matches names such as "--helper-image", "ROOK_CSI_CEPH_IMAGE" and "workloadImage".
bool is_name_of_an_image(std::string_view name) {
  return name.ends_with("image") || name.ends_with("Image") || name.ends_with("IMAGE");
}

/// The Prometheus operator adds Thanos only to these objects, although its chart always names the image.
bool needs_thanos(const json& object) {
  return object.value("kind", "") == "ThanosRuler" || (object.contains("spec") && object["spec"].contains("thanos"));
}

std::string_view text_in(const json& value) {
  return value.is_string() ? std::string_view(value.get_ref<const std::string&>()) : std::string_view();
}

class Gathering {
 public:
  explicit Gathering(bool has_thanos) : has_thanos_(has_thanos) {}

  void take(const json& object) {
    is_everywhere_ = object.value("kind", "") == "DaemonSet";
    look(object);
  }
  std::vector<ChartImage> images() && { return std::move(images_); }

 private:
  void look(const json& value) {
    if (value.is_string()) {
      look_at_flag(text_in(value));
      look_into_text(text_in(value));
    } else if (value.is_array()) {
      std::string_view before;
      for (const json& each : value) {
        if (before.starts_with("--")) look_at_setting(before, text_in(each));
        look(each);
        before = text_in(each);
      }
    } else if (value.is_object()) {
      look_at_fields(value);
    }
  }

  void look_at_fields(const json& object) {
    for (const auto& [key, each] : object.items()) {
      if (key == "image" && each.is_string() && !is_in_text_) {
        add(each.get<std::string>());
      } else {
        look_at_setting(key, text_in(each));
        look(each);
      }
    }
    // An object with a name and a value is an environment variable.
    if (object.contains("name") && object.contains("value")) {
      look_at_setting(text_in(object["name"]), text_in(object["value"]));
    }
  }

  /// Finds the image in a flag such as "--prometheus-config-reloader=quay.io/…:v0.85.0".
  void look_at_flag(std::string_view text) {
    const std::size_t equals = text.find('=');
    if (!text.starts_with("--") || equals == std::string_view::npos) return;
    const std::string_view name = text.substr(0, equals);
    const std::string_view value = text.substr(equals + 1);
    if (name == "--thanos-default-base-image" && !has_thanos_) return;
    has_registry(value) && is_image(value) ? add(std::string(value)) : look_at_setting(name, value);
  }

  void look_at_setting(std::string_view name, std::string_view value) {
    if (is_name_of_an_image(name) && is_image(value)) add(std::string(value));
  }

  /// A ConfigMap may hold templates of pods that a program creates later.
  void look_into_text(std::string_view text) {
    if (text.find("image") == std::string_view::npos) return;
    const auto documents = parse_manifest(text);
    if (!documents) return;
    const bool was_in_text = std::exchange(is_in_text_, true);
    for (const json& each : *documents) look(each);
    is_in_text_ = was_in_text;
  }

  void add(std::string name) {
    const auto known = std::ranges::find(images_, name, &ChartImage::name);
    if (known != images_.end()) {
      known->is_everywhere |= is_everywhere_;
    } else if (!name.empty()) {
      images_.push_back({std::move(name), is_everywhere_});
    }
  }

  std::vector<ChartImage> images_;
  const bool has_thanos_;
  bool is_everywhere_ = false;
  bool is_in_text_ = false;  ///< true inside an embedded text, where the key `image` may mean a picture
};

}  // namespace

std::vector<ChartImage> images_in(std::span<const json> objects) {
  Gathering gathering(std::ranges::any_of(objects, needs_thanos));
  for (const json& object : objects) gathering.take(object);
  return std::move(gathering).images();
}

Result<std::vector<ChartImage>> images_of(const AddonSpec& addon, const std::string& kubernetes_version,
                                          const Helm& helm, const std::filesystem::path& credentials,
                                          const std::stop_token& stop) {
  const auto folder = PrivateWorkFolder::make(std::filesystem::absolute(credentials));
  const auto values =
      folder ? folder->write("values.yaml", json_as_yaml(addon.values)) : tl::unexpected(folder.error());
  if (!values) return tl::unexpected(values.error());
  const auto chart = chart_at_hand(addon, std::nullopt, helm, credentials, folder->path(), stop);
  if (!chart) return tl::unexpected(chart.error());
  const auto manifest = helm.ask(
      helm.pull({"template", addon.name, chart->path, "--namespace=" + addon.namespace_name,
                 "--values=" + text_from_path(*values), "--kube-version=" + kubernetes_version, "--skip-tests"},
                seconds_to_render),
      "rendering the chart of " + addon.name, SecretTexts(addon.values), stop);
  if (!manifest) return tl::unexpected(manifest.error());
  return parse_manifest(*manifest).map([](const std::vector<json>& objects) { return images_in(objects); });
}

}  // namespace tbx
