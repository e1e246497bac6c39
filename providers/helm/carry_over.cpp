#include "providers/helm/carry_over.h"

#include <algorithm>

#include <fmt/format.h>

#include "providers/helm/tool/carried_numbers.h"
#include "providers/helm/tool/rendered_objects.h"
#include "providers/support/process/own_program.h"
#include "specs/load/load.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

using nlohmann::json;

constexpr std::string_view plugin_name = "tbx-carry";

/// The plugin gets its paths through variables: paths may have spaces, and Helm splits the command at spaces before it
/// expands variables.
constexpr const char* plugin =
    R"({"apiVersion": "v1", "type": "postrenderer/v1", "name": "tbx-carry", "version": "1.0.0", "runtime": "subprocess",
 "runtimeConfig": {"platformCommand": [{"command": "${TBX_PROGRAM}", "args": ["--carry-numbers", "${TBX_CARRIED}"]}]}}
)";

/// Reads the live version of a rendered object from the API. Returns null if the object is gone.
Result<json> live_object(const ReleaseWork& work, const json& rendered) {
  const ObjectName name = object_name(rendered);
  const json reference{{"apiVersion", rendered.value("apiVersion", "")},
                       {"kind", name.kind},
                       {"metadata", {{"name", name.name}, {"namespace", name.namespace_name}}}};
  const json list{{"apiVersion", "v1"}, {"kind", "List"}, {"items", {reference}}};
  ToolCall call = work.tools.kubectl.look(work.address, {"get", "--filename=-", "--ignore-not-found", "--output=json"});
  call.input = list.dump();
  const auto output = work.tools.kubectl.run(call, work.tools.stop);
  if (!output) return tl::unexpected(output.error());
  // If the object's CRD is gone, the object is gone too, and the upgrade may bring both back.
  const bool has_kind = output->err.find("no matches for kind") == std::string::npos;
  if (output->exit_code != 0 && has_kind) {
    return tl::unexpected(classify_kubernetes_failure(output->err, "kubectl get").error);
  }
  json object = json::parse(output->out, nullptr, false);
  const bool is_list = object.is_object() && object.contains("items") && object["items"].is_array();
  if (is_list) return object["items"].empty() ? json() : json(object["items"].front());
  return object.is_object() ? object : json();
}

}  // namespace

Result<std::vector<CarriedNumber>> numbers_to_carry(const ReleaseWork& work, const ReleaseRecord& record) {
  std::vector<CarriedNumber> numbers;
  std::vector<AcceptedField> accepted = work.tools.context.spec.accepted;
  std::erase_if(accepted, [&](const AcceptedField& each) { return each.thing != record.name; });
  if (accepted.empty()) return numbers;
  const auto rendered = rendered_objects(record);
  if (!rendered) return tl::unexpected(rendered.error());
  for (const AcceptedField& each : accepted) {
    const auto place = std::ranges::find_if(
        *rendered, [&](const json& object) { return each.field.starts_with(display_name(object_name(object)) + " "); });
    if (place == rendered->end()) continue;
    const Result<json> live = live_object(work, *place);
    if (!live) return tl::unexpected(live.error());
    const auto number = number_at(*live, each.field);
    const auto size = number ? thousandths_in_json(number->dump()) : std::nullopt;
    if (size && *size >= each.lowest && *size <= each.highest) numbers.push_back({each.field, *number});
  }
  return numbers;
}

Result<PostRenderer> post_renderer(const ReleaseWork& work, const ReleaseRecord& record, HelmVersion version,
                                   const PrivateWorkFolder& folder) {
  const auto numbers = numbers_to_carry(work, record);
  if (!numbers) return tl::unexpected(numbers.error());
  if (numbers->empty()) return PostRenderer{};
  const auto file = folder.write("carried.json", carried_to_json(*numbers, record.namespace_name));
  if (!file) return tl::unexpected(file.error());
  const std::string program = text_from_path(own_program());
  if (version.major < 4) {
    return PostRenderer{{"--post-renderer=" + program, fmt::format("--post-renderer-args={}", carry_word),
                         "--post-renderer-args=" + text_from_path(*file)},
                        {}};
  }
  const auto written = folder.write(fmt::format("plugins/{}/plugin.yaml", plugin_name), plugin);
  if (!written) return tl::unexpected(written.error());
  return PostRenderer{{fmt::format("--post-renderer={}", plugin_name)},
                      {{"HELM_PLUGINS", text_from_path(folder.path() / "plugins")},
                       {"TBX_PROGRAM", program},
                       {"TBX_CARRIED", text_from_path(*file)}}};
}

}  // namespace tbx
