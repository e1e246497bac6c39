// Boost.JSON instead of nlohmann's: a world of 1,000 nodes is some MB, and every command reads it.
#include "providers/sim/world/world_json.h"

#include <array>
#include <boost/json.hpp>

#include <fmt/format.h>

#include "providers/sim/world/world_parts.h"
#include "specs/base/described_json.h"

namespace tbx::sim {

namespace {

namespace json = boost::json;

constexpr JsonForm world_form{.omits_defaults = true, .quotes_fractions = true};

struct KindName {
  EntityKind kind;
  std::string_view name;
  bool of_cluster = false;
};

constexpr std::array kind_names{
    KindName{EntityKind::clock, "clock"},
    KindName{EntityKind::host, "host"},
    KindName{EntityKind::machine, "machine"},
    KindName{EntityKind::disk, "disk"},
    KindName{EntityKind::cluster, "cluster", true},
    KindName{EntityKind::member, "member", true},
    KindName{EntityKind::node, "node", true},
    KindName{EntityKind::kube_namespace, "namespace", true},
    KindName{EntityKind::route, "route", true},
    KindName{EntityKind::release, "release", true},
    KindName{EntityKind::hosts_file, "hosts-file"},
    KindName{EntityKind::disturbances, "disturbances"},
    KindName{EntityKind::lock, "lock"},
};

std::string entity_text(const EntityKey& entity) {
  const KindName& kind = kind_names[static_cast<std::size_t>(entity.kind)];
  std::string text(kind.name);
  if (kind.of_cluster) text += "/" + entity.cluster;
  if (!entity.key.empty()) text += "/" + entity.key;
  return text;
}

EntityKey parse_entity(std::string_view text) {
  std::string_view name = text.substr(0, text.find('/'));
  for (const KindName& kind : kind_names) {
    if (kind.name != name) continue;
    text.remove_prefix(std::min(text.size(), name.size() + 1));
    EntityKey entity{kind.kind, "", ""};
    if (kind.of_cluster) {
      entity.cluster = text.substr(0, text.find('/'));
      text.remove_prefix(std::min(text.size(), entity.cluster.size() + 1));
    }
    entity.key = text;
    return entity;
  }
  throw ShapeError("", fmt::format("it has a part \"{}\" that this version of tbx does not know", name));
}

void write_entity(const World& world, const EntityKey& entity, std::string& out) {
  if (entity.kind == EntityKind::cluster && !world.clusters.contains(entity.cluster)) {
    out += "null";
    return;
  }
  auto write_one = [&](const auto& part) { append_json<world_form>(out, part); };
  auto write_of = [&](const auto& parts) {
    auto place = parts.find(entity.key);
    if (place == parts.end()) {
      out += "null";
    } else {
      append_json<world_form>(out, place->second);
    }
  };
  visit_part(entity, write_one, write_of, world);
}

void read_entity(const json::value& from, const EntityKey& entity, World& world) {
  if (entity.kind == EntityKind::cluster && from.is_null()) {
    world.clusters.erase(entity.cluster);
    return;
  }
  if (from.is_null() && !entity.cluster.empty() && !world.clusters.contains(entity.cluster)) {
    return;  // what belonged to a cluster went with it
  }
  auto replace = [&](auto& part) {
    part = {};
    from_json_value<world_form>(from, part);
  };
  auto replace_of = [&](auto& parts) {
    if (from.is_null()) {
      parts.erase(entity.key);
    } else {
      replace(parts[entity.key]);
    }
  };
  visit_part(entity, replace, replace_of, world);
}

/// `part`: of the world, where the path begins; empty: at the whole of it.
tl::unexpected<Error> damaged(const ShapeError& problem, std::string_view part = {}) {
  return failure(ErrorKind::malformed_answer,
                 fmt::format("is damaged: {}{}{}{}", part, problem.path,
                             part.empty() && problem.path.empty() ? "" : ": ", problem.what()));
}

}  // namespace

std::string snapshot_text(const World& world) {
  std::string out = fmt::format("{{\"tbxWorld\":{},\"world\":", world_format);
  out.reserve(256 + world.machines.size() * 4096);
  append_json<world_form>(out, world);
  out += '}';
  return out;
}

std::string changes_text(const World& world, const std::set<EntityKey>& touched) {
  std::string out = "{";
  for (const EntityKey& entity : touched) {
    if (out.size() > 1) out += ',';
    append_json_string(out, entity_text(entity));
    out += ':';
    write_entity(world, entity, out);
  }
  out += '}';
  return out;
}

Result<World> parse_snapshot(std::string_view line) {
  json::monotonic_resource memory(line.size() * 2 + 4096);
  json::error_code error;
  json::value document = json::parse(line, error, &memory);
  const json::value* format = !error && document.is_object() ? document.get_object().if_contains("tbxWorld") : nullptr;
  if (format == nullptr) {
    return failure(ErrorKind::malformed_answer, "is not a world file of tbx");
  }
  if (!format->is_int64() || format->get_int64() != world_format) {
    return failure(ErrorKind::malformed_answer,
                   fmt::format("is a world of format {}, and this version of tbx reads format {}: use the tbx that "
                               "made it, or begin a new one",
                               json::serialize(*format), world_format));
  }
  try {
    World world;
    const json::value* body = document.get_object().if_contains("world");
    from_json_value<world_form>(body == nullptr ? json::value(nullptr) : *body, world);
    return world;
  } catch (const ShapeError& problem) {
    return damaged(problem);
  }
}

Status apply_changes(std::string_view line, World& world) {
  json::error_code error;
  json::value document = json::parse(line, error);
  if (error || !document.is_object()) {
    return failure(ErrorKind::malformed_answer, "is damaged: a line is not a JSON object");
  }
  std::string_view part;
  try {
    for (const auto& member : document.get_object()) {
      part = member.key();
      read_entity(member.value(), parse_entity(part), world);
    }
  } catch (const ShapeError& problem) {
    return damaged(problem, part);
  }
  return {};
}

}  // namespace tbx::sim
