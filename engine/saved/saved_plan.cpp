#include "engine/saved/saved_plan.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/facts/machine_paths.h"
#include "engine/plan/plan_json.h"
#include "engine/saved/stored_spec.h"
#include "specs/base/described_json.h"
#include "specs/base/json_file.h"
#include "specs/base/sha256.h"
#include "specs/spec_json.h"
#include "specs/versions/version.h"

namespace tbx {
namespace {

using nlohmann::json;

constexpr int plan_format = 1;
constexpr const char* no_plan = "this is not a plan that `tbx plan -o` saved";

auto malformed(std::string_view file, std::string_view message) {
  return failure(ErrorKind::malformed_answer, fmt::format("{}: {}", file, message));
}

/// A checksum of everything in the file but the checksum itself; white space does not count.
std::string checksum_of(json document) {
  document["saved"].erase("checksum");
  return "sha256:" + sha256_hex(document.dump());
}

nlohmann::ordered_json saved_part(const SavedPlan& saved) {
  nlohmann::ordered_json part;
  part["checksum"] = "";
  part["tbx_version"] = saved.tbx_version;
  if (saved.planner > 1) part["planner"] = saved.planner;
  if (!saved.taken_at.empty()) part["taken_at"] = saved.taken_at;
  part["spec_file"] = saved.sources.spec_file;
  part["relative_to"] = enum_name(saved.sources.relative_to);
  part["files"] = saved.sources.files;
  part["secrets"] = to_json_value(saved.sources.secrets);
  part["spec"] = stored_spec(saved.spec);
  part["observed"] = to_json_value(saved.observed);
  return part;
}

std::string with_part(std::string plan, const nlohmann::ordered_json& part) {
  plan.erase(plan.rfind('}'));
  return plan + ",\n \"saved\": " + part.dump(1, ' ', false, json::error_handler_t::replace) + "}\n";
}

/// Checks the version before the keys, which may be right for another version.
Result<void> check_head(const json& document, std::string_view file) {
  if (!document.is_object() || !document.contains("actions")) return malformed(file, no_plan);
  if (document.value("format_version", json()) != plan_format) {
    return malformed(
        file, fmt::format("/format_version: this tbx can only apply plans of format {}; make a new plan", plan_format));
  }
  if (!document.contains("saved") || !document["saved"].is_object()) {
    return malformed(
        file,
        "this is the output of `tbx plan --format json`, which can't be applied; save a plan with `tbx plan -o FILE`");
  }
  if (document["saved"].value("checksum", json()) != checksum_of(document)) {
    return malformed(file, "the checksum is wrong: the file was edited or damaged; make a new plan");
  }
  return {};
}

template <class T>
void take(const boost::json::object& part, const char* key, T& value) {
  try {
    from_json_value(part.at(key), value);
  } catch (const ShapeError& error) {
    throw ShapeError(fmt::format("/saved/{}{}", key, error.path), error.what());
  }
}

SavedPlan read_parts(const json& document, std::string_view text) {
  const boost::json::value whole = parse_quickly(text, {});
  const boost::json::object& part = whole.at("saved").as_object();
  SavedPlan saved;
  take(part, "tbx_version", saved.tbx_version);
  take(part, "spec_file", saved.sources.spec_file);
  take(part, "relative_to", saved.sources.relative_to);
  take(part, "files", saved.sources.files);
  take(part, "secrets", saved.sources.secrets);
  take(part, "observed", saved.observed);
  saved.planner = document.at("saved").value("planner", 1);
  saved.taken_at = document.at("saved").value("taken_at", "");
  auto spec = read_stored_spec(document.at("saved").at("spec"));
  if (!spec) throw ShapeError("/saved/spec", spec.error());
  saved.spec = std::move(*spec);
  saved.digests = {.spec_digest = document.at("spec_digest").get<std::string>(),
                   .observed_digest = document.at("observed_digest").get<std::string>()};
  return saved;
}

/// Without the estimates, which may differ in another tbx, and without the checksum, which was checked before.
json without_estimates(json document) {
  for (const char* key : {"estimate_s", "lower_bound_s", "limits"}) document.erase(key);
  for (json& action : document.at("actions")) action.erase("estimate_s");
  document.at("saved").erase("checksum");
  return document;
}

/// The actions that users notice, in any order.
std::vector<std::string> disturbances_in(const json& document) {
  std::vector<std::string> disturbances;
  for (const json& action : document.at("actions")) {
    const json& impact = action.at("impact");
    if (impact != enum_name(Impact::none) && impact != enum_name(Impact::in_place)) {
      disturbances.push_back(json{action.at("id"), impact, action.at("changes")}.dump());
    }
  }
  std::ranges::sort(disturbances);
  return disturbances;
}

/// The file must be exactly what this program would write for the same spec and facts.
Result<void> check_content(const SavedPlan& saved, const json& written, std::string_view file) {
  const json document = without_estimates(written);
  const json remade = without_estimates(json::parse(saved_plan_to_json(saved)));
  const bool is_of_earlier_planner = saved.planner < planner_generation;
  if (remade == document || (is_of_earlier_planner && disturbances_in(remade) == disturbances_in(document))) return {};
  const std::string place = json::diff(document, remade).at(0).value("path", "");
  if (saved.tbx_version != version()) {
    return malformed(
        file, fmt::format("tbx {} made this plan, and tbx {} would plan something else ({} differs); make a new plan",
                          saved.tbx_version, version(), place));
  }
  return malformed(file, fmt::format("{} does not match the rest of this file: the file was edited, or another build "
                                     "of tbx made it; make a new plan",
                                     place));
}

}  // namespace

SavedPlan saved_plan_of(const ClusterSpec& wanted, const Observed& found, SpecSources sources, std::string taken_at) {
  return {.tbx_version = std::string(version()),
          .planner = planner_generation,
          .taken_at = std::move(taken_at),
          .sources = std::move(sources),
          .digests = {.spec_digest = spec_digest(wanted), .observed_digest = observed_digest(found)},
          .spec = without_machine_paths(wanted),
          .observed = without_machine_paths(found)};
}

Plan plan_of(const SavedPlan& saved) { return make_plan(saved.spec, saved.observed); }

std::string saved_plan_to_json(const SavedPlan& saved) {
  const std::string plan = plan_to_json(plan_of(saved), saved.digests);
  nlohmann::ordered_json part = saved_part(saved);
  part["checksum"] = checksum_of(json::parse(with_part(plan, part)));
  return with_part(plan, part);
}

Result<SavedPlan> saved_plan_from_json(std::string_view text, std::string_view file) {
  try {
    const json document = json::parse(text);
    if (const auto checked = check_head(document, file); !checked) return tl::unexpected(checked.error());
    if (const std::string key = repeated_key(text); !key.empty()) {
      return malformed(file, fmt::format("the key \"{}\" appears twice: the file was edited; make a new plan", key));
    }
    SavedPlan saved = read_parts(document, text);
    if (const auto checked = check_content(saved, document, file); !checked) return tl::unexpected(checked.error());
    return saved;
  } catch (const json::parse_error& error) {
    return tl::unexpected(syntax_error(file, text, error));
  } catch (const ShapeError& error) {
    return malformed(file, fmt::format("{}: {}", error.path, error.what()));
  } catch (const json::exception& error) {
    return malformed(file, fmt::format("{}: {}", no_plan, error.what()));
  }
}

}  // namespace tbx
