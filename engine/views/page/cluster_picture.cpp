#include "engine/views/page/cluster_picture.h"

#include <algorithm>
#include <string_view>
#include <vector>

#include <fmt/format.h>

#include "engine/views/page/differences.h"
#include "engine/views/page/html.h"
#include "specs/base/text_layout.h"
#include "specs/quantity.h"

namespace tbx {
namespace {

/// The sign that a thing is drawn with, and the word that a screen reader says for it.
struct Look {
  Sign sign;
  std::string_view word;
};

struct Layer {
  std::string title;
  std::string note;
  std::vector<const ThingOverview*> things;
};

/// A layer with more things than this shows boxes only for those that need attention.
constexpr std::size_t most_boxes = 24;
constexpr std::size_t most_ill = 12;

class Picture {
 public:
  Picture(const Overview& overview, const Drift& drift)
      : overview_(overview),
        differences_(differences_by_target(drift, false)),
        edits_(differences_by_target(drift, true)) {}

  std::string render() const {
    std::string out = R"(<div class="stack">)";
    for (const Layer& layer : layers()) out += render_layer(layer);
    return out + render_ground() + "</div>\n";
  }

 private:
  std::vector<Layer> layers() const {
    std::vector<Layer> nodes;
    Layer addons{
        "Platform", overview_.kubernetes_version.empty() ? "" : "Kubernetes " + overview_.kubernetes_version, {}};
    Layer routes{"Open it", "", {}};
    for (const ThingOverview& thing : overview_.things) {
      if (thing.kind == ThingKind::route) routes.things.push_back(&thing);
      if (thing.kind == ThingKind::addon) addons.things.push_back(&thing);
      if (thing.kind != ThingKind::node) continue;
      const std::string title = group_title(thing);
      if (nodes.empty() || nodes.back().title != title) nodes.push_back({title, note_of_nodes(thing), {}});
      nodes.back().things.push_back(&thing);
    }
    std::vector<Layer> all{std::move(routes), std::move(addons)};
    all.insert(all.end(), nodes.rbegin(), nodes.rend());  // the control planes are the lowest layer
    std::erase_if(all, [](const Layer& layer) { return layer.things.empty(); });
    return all;
  }

  std::string note_of_nodes(const ThingOverview& node) const {
    const bool has_etcd = node.is_wanted && node.is_control_plane && overview_.life == Life::running;
    return has_etcd ? "etcd: " + overview_.etcd.text : "";
  }

  Look look_of(const ThingOverview& thing) const {
    if (overview_.life == Life::absent) return {Sign::absent, "will be made"};
    if (overview_.life == Life::asleep) return {Sign::asleep, "stopped"};
    if (!thing.is_there && thing.kind != ThingKind::route) return {Sign::absent, "does not exist"};
    if (thing.state == Readiness::not_ready) return {Sign::down, "not ready"};
    if (thing.state == Readiness::unknown) return {Sign::unknown, "not known"};
    if (differences_.contains(thing.name)) return {Sign::differs, "differs from the file"};
    if (edits_.contains(thing.name)) return {Sign::edited, "changed in the file"};
    if (!thing.is_wanted) return {Sign::differs, "not in the file"};
    return {Sign::ok, "ready"};
  }

  std::string render_layer(const Layer& layer) const {
    std::string items;
    if (layer.things.size() > most_boxes) {
      items = render_crowd(layer.things);
    } else {
      for (const ThingOverview* thing : layer.things) items += render_box(*thing, look_of(*thing));
    }
    const std::string note = layer.note.empty() ? "" : fmt::format("<small>{}</small>", html_text(layer.note));
    return fmt::format("<div class=\"layer\"><h2>{}{}</h2><ul class=\"{}\">{}</ul></div>\n", html_text(layer.title),
                       note, layer.things.front()->kind == ThingKind::node ? "nodes" : "chips", items);
  }

  /// Draws a large layer: a dot for each thing, and boxes for a few that need attention, the worst first.
  std::string render_crowd(const std::vector<const ThingOverview*>& things) const {
    std::string boxes;
    std::string dots;
    std::size_t shown = 0;
    for (const Sign sign : {Sign::down, Sign::unknown, Sign::differs, Sign::edited}) {
      for (const ThingOverview* thing : things) {
        const Look look = look_of(*thing);
        if (look.sign != sign || shown == most_ill) continue;
        boxes += render_box(*thing, look);
        ++shown;
      }
    }
    for (const ThingOverview* thing : things) dots += fmt::format("<i class={}></i>", class_of(look_of(*thing).sign));
    return fmt::format(R"(<li class="crowd">{} in all<span class="dots" aria-hidden="true">{}</span></li>{})",
                       things.size(), dots, boxes);
  }

  std::string render_box(const ThingOverview& thing, const Look& look) const {
    const std::string name = html_text(without_cluster(overview_.cluster, thing.name));
    const bool is_link = overview_.life == Life::running && thing.address.starts_with("http");
    std::string inside = is_link
                             ? fmt::format(R"(<a href="{}" rel="noreferrer">{}</a>)", html_text(thing.address), name)
                             : fmt::format("<b>{}</b>", name);
    if (const std::string facts = facts_of(thing); !facts.empty()) inside += fmt::format(" <small>{}</small>", facts);
    for (const std::string& trouble : troubles_of(thing, look)) {
      inside += fmt::format("<strong>{}</strong>", html_text(trouble));
    }
    return fmt::format(R"(<li class="box {}" title="{}">{}<div>{}</div></li>)", class_of(look.sign),
                       html_text(thing.name), html_mark(look.sign, look.word), inside);
  }

  static std::string facts_of(const ThingOverview& thing) {
    if (thing.kind == ThingKind::addon) return html_text(thing.version);
    if (thing.kind == ThingKind::route || thing.cpus == 0) return "";
    return fmt::format("{} &#183; {}", counted(static_cast<std::size_t>(thing.cpus), "CPU"),
                       memory_text(thing.memory_bytes / mebibyte));
  }

  std::vector<std::string> troubles_of(const ThingOverview& thing, const Look& look) const {
    constexpr std::size_t most = 3;
    std::vector<std::string> all;
    if (look.sign == Sign::down || look.sign == Sign::unknown) all.push_back(thing.reason);
    if (look.sign == Sign::absent && overview_.life == Life::running) all.emplace_back("does not exist");
    const DifferencesByTarget& shown = differences_.contains(thing.name) ? differences_ : edits_;
    const auto found = shown.find(thing.name);
    if (found == shown.end() || look.sign == Sign::absent || look.sign == Sign::asleep) return all;
    for (const DriftedField* field : found->second) {
      const bool is_told = field->kind == ChangeKind::power;  // the node's reason already says "off"
      if (!is_told && all.size() < most) all.push_back(short_difference(*field));
    }
    return all;
  }

  /// Draws how much of the host's memory the cluster uses, or will use.
  std::string render_ground() const {
    std::int64_t used = 0;
    for (const ThingOverview& thing : overview_.things) {
      const bool counts = overview_.life == Life::absent ? thing.is_wanted : thing.is_running;
      used += counts ? thing.memory_bytes : 0;
    }
    const std::int64_t total = overview_.host_memory_bytes;
    std::string text = memory_text(used / mebibyte);
    if (total > 0) {
      constexpr double hundred = 100;
      const double part = std::min(hundred, hundred * static_cast<double>(used) / static_cast<double>(total));
      text = fmt::format(R"(<span class="gauge" aria-hidden="true"><i style="width:{:.1f}%"></i></span>{} of {})", part,
                         text, memory_text(total / mebibyte));
    }
    return fmt::format("<div class=\"layer ground\"><h2>Host<small>Hyper-V</small></h2><p>{} of memory{}</p></div>",
                       text, overview_.life == Life::absent ? ", once it runs" : "");
  }

  const Overview& overview_;
  DifferencesByTarget differences_;
  DifferencesByTarget edits_;  ///< the edits of the file since the last apply
};

}  // namespace

std::string cluster_picture(const Overview& overview, const Drift& drift) { return Picture(overview, drift).render(); }

std::string without_cluster(std::string_view cluster, std::string_view name) {
  const bool has_prefix = name.size() > cluster.size() + 1 && name.starts_with(cluster) && name[cluster.size()] == '-';
  return std::string(has_prefix ? name.substr(cluster.size() + 1) : name);
}

}  // namespace tbx
