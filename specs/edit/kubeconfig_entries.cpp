#include "specs/edit/kubeconfig_entries.h"

#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "specs/base/json_place.h"
#include "specs/edit/kubeconfig_text.h"
#include "specs/text/encoding.h"

namespace tbx {
namespace {

using nlohmann::json;

constexpr std::string_view clusters = kubeconfig_clusters;
constexpr std::string_view users = kubeconfig_users;
constexpr std::string_view contexts = kubeconfig_contexts;

constexpr const char* authority_key = "certificate-authority-data";
constexpr const char* certificate_key = "client-certificate-data";
constexpr const char* private_key = "client-key-data";

/// Which entries with the cluster's name the file has, and which of them belong to the cluster. The user entry belongs
/// to it if it has the cluster's certificate, or if a context connects it with the cluster.
struct Present {
  explicit Present(const KubeconfigText& text, const KubeconfigEntries& entries) {
    const json& cluster = text.entry(clusters, entries.name);
    const json& user = text.entry(users, entries.name);
    const json& context = text.entry(contexts, entries.name);
    has_cluster = text.find(clusters, entries.name).has_value();
    has_user = text.find(users, entries.name).has_value();
    has_context = text.find(contexts, entries.name).has_value();
    is_cluster_ours = has_cluster && at(cluster, {authority_key}) == entries.authority;
    is_context_ours = at(context, {"cluster"}) == entries.name && at(context, {"user"}) == entries.name &&
                      (is_cluster_ours || !has_cluster);
    is_user_ours =
        has_user && (at(user, {certificate_key}) == entries.certificate || (is_cluster_ours && is_context_ours));
    has_certificate = at(user, {certificate_key}).is_string() && at(user, {private_key}).is_string();
  }

  bool has_cluster = false;
  bool has_user = false;
  bool has_context = false;
  bool is_cluster_ours = false;
  bool is_user_ours = false;
  bool is_context_ours = false;
  bool has_certificate = false;  ///< false if the user logs in another way
};

bool set_in(KubeconfigText& text, std::string_view list, const std::string& name, const char* key,
            const std::string& value) {
  const std::string section(list.substr(0, list.size() - 1));
  return text.set({std::string(list), std::to_string(*text.find(list, name)), section, key}, value);
}

bool set_user(KubeconfigText& text, const KubeconfigEntries& entries) {
  return set_in(text, users, entries.name, certificate_key, entries.certificate) &&
         set_in(text, users, entries.name, private_key, entries.key);
}

bool merge(KubeconfigText& text, const KubeconfigEntries& entries, const Present& present) {
  const std::string& name = entries.name;
  const json cluster{{authority_key, entries.authority}, {"server", entries.server}};
  const json user{{certificate_key, entries.certificate}, {private_key, entries.key}};
  return (present.has_cluster ? set_in(text, clusters, name, "server", entries.server)
                              : text.append(clusters, name, cluster)) &&
         (present.has_context || text.append(contexts, name, {{"cluster", name}, {"user", name}})) &&
         (present.has_user ? set_user(text, entries) : text.append(users, name, user)) &&
         text.set({"current-context"}, name);
}

bool refresh(KubeconfigText& text, const KubeconfigEntries& entries, const Present& present) {
  if (!present.is_cluster_ours || !present.is_context_ours) return true;
  return set_in(text, clusters, entries.name, "server", entries.server) &&
         (!present.is_user_ours || !present.has_certificate || set_user(text, entries));
}

/// Whether another context uses this cluster or user.
bool is_needed(const KubeconfigText& text, const char* what, const std::string& name) {
  return std::ranges::any_of(at(text.value(), {contexts}), [&](const json& each) {
    return at(each, {"context", what}) == name;
  });
}

bool remove(KubeconfigText& text, const KubeconfigEntries& entries, const Present& present) {
  const std::string& name = entries.name;
  if (present.is_context_ours) {
    const bool is_current = at(text.value(), {"current-context"}) == name;
    if (!text.remove(contexts, *text.find(contexts, name))) return false;
    if (is_current && !text.set({"current-context"}, "")) return false;
  }
  const bool has_user = present.is_user_ours && !is_needed(text, "user", name);
  if (has_user && !text.remove(users, *text.find(users, name))) return false;
  const bool has_cluster = present.is_cluster_ours && !is_needed(text, "cluster", name);
  return !has_cluster || text.remove(clusters, *text.find(clusters, name));
}

/// The kind of an entry that has this name but is not the cluster's, such as "cluster". Empty if there is none.
std::string_view foreign_entry(const Present& present) {
  if (present.has_cluster && !present.is_cluster_ours) return "cluster";
  if (present.has_context && !present.is_context_ours) return "context";
  return present.has_user && !present.is_user_ours ? "user" : "";
}

/// The list that has two entries with this name, which kubectl refuses. Empty if no list does.
std::string_view list_with_twins(const KubeconfigText& text, const std::string& name) {
  for (const std::string_view list : {clusters, contexts, users}) {
    const auto has_name = [&](const json& item) { return at(item, {"name"}) == name; };
    if (std::ranges::count_if(at(text.value(), {list}), has_name) > 1) return list;
  }
  return "";
}

}  // namespace

tl::expected<KubeconfigEntries, std::string> entries_of_one_cluster(std::string_view bytes, std::string name) {
  const auto text = decode_text(bytes).and_then(KubeconfigText::open);
  if (!text) return tl::unexpected(text.error());
  const auto only = [&](std::string_view list, const char* section, const char* key) {
    const json& items = at(text->value(), {list});
    const json value = items.size() == 1 ? at(items.front(), {section, key}) : json();
    return value.is_string() ? value.get<std::string>() : std::string();
  };
  KubeconfigEntries entries{.name = std::move(name),
                            .server = only(clusters, "cluster", "server"),
                            .authority = only(clusters, "cluster", authority_key),
                            .certificate = only(users, "user", certificate_key),
                            .key = only(users, "user", private_key)};
  for (const std::string* part : {&entries.server, &entries.authority, &entries.certificate, &entries.key}) {
    if (part->empty())
      return tl::unexpected<std::string>(
          "the cluster's kubeconfig must have exactly one cluster and one user, with their certificates and key. "
          "Delete it (`tbx kubeconfig` prints its path), and `tbx apply` writes a new one");
  }
  return entries;
}

tl::expected<std::string, std::string> edit_kubeconfig(std::string_view bytes, const KubeconfigEntries& entries,
                                                       KubeconfigEdit edit) {
  const std::string& name = entries.name;
  auto text = decode_text(bytes).and_then(KubeconfigText::open);
  if (!text) return tl::unexpected(text.error());
  if (const std::string_view list = list_with_twins(*text, name); !list.empty()) {
    return tl::unexpected(fmt::format("it has two {} named {}", list, name));
  }
  const Present present(*text, entries);
  const std::string_view foreign = foreign_entry(present);
  if (edit == KubeconfigEdit::merge && !foreign.empty()) {
    return tl::unexpected(fmt::format(
        "your kubeconfig already has a different {0} named {1}. To delete that one: kubectl config delete-{0} {1}",
        foreign, name));
  }
  const bool is_any_there = present.has_cluster || present.has_user || present.has_context;
  if (edit != KubeconfigEdit::merge && !is_any_there) return std::string(bytes);
  const bool is_done = edit == KubeconfigEdit::merge     ? merge(*text, entries, present)
                       : edit == KubeconfigEdit::refresh ? refresh(*text, entries, present)
                                                         : remove(*text, entries, present);
  if (!is_done)
    return tl::unexpected<std::string>(
        "because of the file's layout, tbx can't change this cluster's entries without changing others. Edit the file "
        "yourself");
  return encode_text(text->text(), bytes);
}

}  // namespace tbx
