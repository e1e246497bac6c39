#include "providers/hyperv/mark_text.h"

#include <nlohmann/json.hpp>

#include "specs/base/described.h"
#include "specs/base/json_place.h"

namespace tbx {

using nlohmann::json;

std::string mark_text(const Mark& mark) {
  json text{{"cluster", mark.cluster},
            {"cluster_id", mark.cluster_id},
            {"node", mark.node},
            {"mac", mark.mac},
            {"bios_guid", mark.bios_guid},
            {"node_address", mark.node_address},
            {"node_subnet", mark.node_subnet},
            {"bootstrap", enum_name(mark.bootstrap)}};
  if (!mark.image.empty()) text["image"] = mark.image;
  if (mark.is_protected) text["is_protected"] = true;
  if (!mark.made_from.empty()) text["made_from"] = mark.made_from;
  if (mark.is_asleep) text["is_asleep"] = true;
  if (mark.role != RoleMark::none) text["role"] = enum_name(mark.role);
  if (!mark.pool.empty()) text["pool"] = mark.pool;
  if (!mark.own_mac.empty()) text["own_mac"] = mark.own_mac;
  if (!mark.host_name.empty()) text["host_name"] = mark.host_name;
  if (!mark.adopted_disk.empty()) text["adopted_disk"] = mark.adopted_disk;
  // A path may hold bytes that are no UTF-8. In ASCII it gets through Hyper-V and PowerShell, whatever stands in it.
  return text.dump(-1, ' ', true, json::error_handler_t::replace);
}

MarkText read_mark(std::string_view text) {
  const json found = json::parse(text, nullptr, false);
  MarkText read;
  if (!found.is_object() || text_at(found, {"cluster"}).empty() || text_at(found, {"node"}).empty()) return read;
  Mark& mark = read.mark;
  mark.cluster = text_at(found, {"cluster"});
  mark.cluster_id = text_at(found, {"cluster_id"});
  mark.node = text_at(found, {"node"});
  mark.mac = text_at(found, {"mac"});
  mark.bios_guid = text_at(found, {"bios_guid"});
  mark.node_address = text_at(found, {"node_address"});
  mark.node_subnet = text_at(found, {"node_subnet"});
  mark.bootstrap = enum_value<BootstrapMark>(text_at(found, {"bootstrap"})).value_or(BootstrapMark::none);
  mark.image = text_at(found, {"image"});
  mark.is_protected = at(found, {"is_protected"}) == true;
  mark.made_from = text_at(found, {"made_from"});
  mark.is_asleep = at(found, {"is_asleep"}) == true;
  mark.role = enum_value<RoleMark>(text_at(found, {"role"})).value_or(RoleMark::none);
  mark.pool = text_at(found, {"pool"});
  mark.own_mac = text_at(found, {"own_mac"});
  mark.host_name = text_at(found, {"host_name"});
  mark.adopted_disk = text_at(found, {"adopted_disk"});
  read.was_booted = at(found, {"was_booted"}) == true;
  return read;
}

}  // namespace tbx
