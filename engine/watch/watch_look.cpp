#include "engine/watch/watch_look.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>

#include "engine/views/drift/drift_groups.h"

namespace tbx {
namespace {

constexpr std::size_t most_fields = 3;        // fields shown for one thing in a message
constexpr std::size_t longest_trouble = 300;  // columns
constexpr std::size_t longest_value = 40;     // columns

/// Collects the troubles of a check, one for each thing.
class Troubles {
 public:
  Trouble& of(const std::string& thing, Gravity gravity, System system) {
    const auto [place, is_new] = places_.try_emplace(thing, all_.size());
    if (is_new) all_.push_back({.thing = thing, .text = {}, .gravity = gravity, .systems = {}, .is_address = true});
    Trouble& trouble = all_[place->second];
    trouble.gravity = std::max(trouble.gravity, gravity);
    const auto at = std::ranges::lower_bound(trouble.systems, system);
    if (at == trouble.systems.end() || *at != system) trouble.systems.insert(at, system);
    return trouble;
  }
  std::vector<Trouble> take() { return std::move(all_); }
  bool has(const std::string& thing) const { return places_.contains(thing); }

 private:
  std::map<std::string, std::size_t> places_;
  std::vector<Trouble> all_;
};

void append_sentence(Trouble& trouble, const std::string& sentence) {
  static const TextStyle plain;
  trouble.text = shortened(trouble.text.empty() ? sentence : trouble.text + "; " + sentence, longest_trouble, plain);
}

/// Adds the drift as troubles. Edits of the file since the last apply are not troubles.
void add_drift(Troubles& troubles, const Plan& plan, const Drift& drift) {
  std::map<std::string, OpTraits> traits;
  for (const Action& action : plan.actions) traits.emplace(id_of(action), traits_of(action.op));
  std::map<std::string, std::size_t> counts;
  for (const DriftedField& field : drift.fields) {
    if (field.is_waiting) continue;
    const OpTraits& op = traits.at(field.action);
    const bool is_missing = op.verb == Verb::create && op.about != About::cluster;
    const std::string thing = thing_of(field);
    Trouble& trouble = troubles.of(thing, is_missing ? Gravity::missing : Gravity::differs, op.system);
    trouble.is_address = trouble.is_address && field.kind == ChangeKind::address;
    if (++counts[thing] > most_fields) continue;
    const std::string difference = difference_text(field, {}, longest_value);
    append_sentence(trouble, field.field.empty() ? difference : fmt::format("{} {}", field.field, difference));
  }
  for (const Refused& refused : drift.refused) {
    if (std::ranges::find(drift.refused_edits, refused) != drift.refused_edits.end()) continue;
    Trouble& trouble = troubles.of(target_of(refused.op), Gravity::refused, traits_of(refused.op).system);
    trouble.is_address = false;
    append_sentence(trouble, refused.reason);
  }
}

/// Adds unhealthy things as troubles. While a node is not ready, only nodes are judged, because addons and routes
/// depend on the nodes that they run on.
void add_health(WatchLook& look, Troubles& troubles, const Overview& overview) {
  for (const ThingOverview& thing : overview.things) {
    if (!thing.is_wanted) continue;
    const bool is_node = thing.kind == ThingKind::node;
    const bool may_suffer = !is_node && !look.are_nodes_ready;
    if (thing.state == Readiness::unknown || (may_suffer && !troubles.has(thing.name))) {
      look.unseen.push_back(thing.name);
    }
    if (thing.state != Readiness::not_ready || may_suffer || thing.kind == ThingKind::route) continue;
    const bool differs = troubles.has(thing.name);
    Trouble& trouble = troubles.of(thing.name, Gravity::not_ready, is_node ? System::kubernetes : System::helm);
    trouble.is_address = false;
    if (differs) continue;
    trouble.is_mended_by_apply = false;
    append_sentence(trouble, thing.reason.empty() ? "is not ready" : thing.reason);
  }
}

bool is_node_not_ready(const ThingOverview& thing) {
  return thing.kind == ThingKind::node && thing.is_wanted && thing.state == Readiness::not_ready;
}

/// Whether another known trouble explains why a system does not answer. Without the host, tbx knows no addresses. A
/// node that is off can't answer, and a control plane that is off takes down the Kubernetes API, which Helm needs.
bool is_explained(System system, const Overview& overview, const Observed& found) {
  if (system == System::hyperv) return false;
  if (found.host.presence == Presence::unknown) return true;
  if (system == System::access) return false;
  if (system == System::helm && found.kubernetes.presence == Presence::unknown) return true;
  return std::ranges::any_of(overview.things, [&](const ThingOverview& thing) {
    return is_node_not_ready(thing) && (system == System::talos || thing.is_control_plane);
  });
}

}  // namespace

std::string thing_of(const DriftedField& field) {
  return field.kind == ChangeKind::address ? "addresses" : field.target;
}

WatchLook watch_look(const LookedAt& at) {
  const Overview& overview = at.overview;
  WatchLook look{.cluster = overview.cluster};
  look.is_asleep = overview.life == Life::asleep;
  look.is_absent = overview.life == Life::absent && at.found.credentials.secrets != Presence::present;
  look.are_nodes_ready = std::ranges::all_of(overview.things, [](const ThingOverview& thing) {
    return thing.kind != ThingKind::node || !thing.is_wanted || thing.state == Readiness::ready;
  });
  Troubles troubles;
  add_drift(troubles, at.plan, at.drift);
  add_health(look, troubles, overview);
  for (const ThingOverview& thing : overview.things) {
    if (thing.kind == ThingKind::addon && !at.saw_live_objects) look.unseen.push_back(thing.name);
  }
  look.troubles = troubles.take();
  for (const Unknown& unknown : at.drift.unknown) {
    look.silent.push_back({unknown.system, unknown.reason, is_explained(unknown.system, overview, at.found)});
  }
  return look;
}

}  // namespace tbx
