#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <cctype>

#include "specs/addons/catalogue.h"
#include "specs/addons/merge_values.h"
#include "specs/base/characters.h"
#include "specs/did_you_mean.h"
#include "specs/ip.h"
#include "specs/load/load_steps.h"
#include "specs/names.h"
#include "specs/secrets/unknown_secret.h"

namespace tbx {
namespace {

using nlohmann::json;

const AddonSpec* find_addon(const Loading& loading, const std::string& name) {
  const auto& addons = loading.spec.addons;
  const auto found = std::ranges::find(addons, name, &AddonSpec::name);
  return found == addons.end() ? nullptr : &*found;
}

bool is_host(std::string_view text) { return is_dns_name(text) && text.find('.') != std::string_view::npos; }

/// The first character that a host name can't have. Empty: there is none.
std::string first_stranger(std::string_view host) {
  for (std::size_t at = 0; at < host.size();) {
    const std::size_t bytes = character_at(host, at).bytes;
    const bool is_letter = std::isalnum(static_cast<unsigned char>(host[at])) != 0;
    if (!is_letter && host[at] != '-' && host[at] != '.') return std::string(host.substr(at, bytes));
    at += bytes;
  }
  return "";
}

/// A hint on what to write instead of an invalid host name.
std::string right_host(const std::string& host) {
  if (const std::size_t scheme = host.find("://"); scheme != std::string::npos) {
    const std::string name = host.substr(scheme + 3, host.find_first_of("/:", scheme + 3) - scheme - 3);
    return "write only the name: " + name;
  }
  if (host.find('*') != std::string::npos) return "wildcards are not supported: list each name";
  if (host.find('/') != std::string::npos)
    return "a route can't have a path, so write only the host name: " + host.substr(0, host.find('/'));
  if (host.find(':') != std::string::npos) {
    return "a route always uses port 80, so write only the host name: " + host.substr(0, host.find(':'));
  }
  std::string better = host;
  std::ranges::transform(better, better.begin(), [](char c) { return c >= 'A' && c <= 'Z' ? char(c + 32) : c; });
  if (is_host(better)) return "write it in lower case: " + better;
  std::ranges::replace(better, '_', '-');
  if (is_host(better)) return "use hyphens instead of underscores: " + better;
  if (better.ends_with('.') && is_host(better.substr(0, better.size() - 1))) return "leave out the dot at the end";
  if (is_dns_name(better)) return fmt::format("the name needs a domain, like {}.talos.local", better);
  const std::string stranger = first_stranger(host);
  if (!stranger.empty()) {
    return fmt::format("{} is not allowed, only letters from a to z, digits, hyphens and dots", in_quotes(stranger));
  }
  return "each part between dots needs 1 to 63 letters, digits or hyphens, beginning and ending with a letter or "
         "digit, like grafana.talos.local";
}

/// Whether browsers open all names of this top-level domain only with https. They have these domains built in (the HSTS
/// preload list).
bool wants_https(std::string_view host) {
  constexpr std::array<std::string_view, 14> domains{"app", "boo", "dad",   "day",  "dev", "esq",  "foo",
                                                     "mov", "new", "nexus", "page", "phd", "prof", "zip"};
  return std::ranges::find(domains, host.substr(host.rfind('.') + 1)) != domains.end();
}

void check_host(Loading& loading, const Field& route, const std::string& host) {
  if (!is_host(host)) {
    complain_at_key(loading, route.path,
                    fmt::format("{} is not a valid host name: {}", in_quotes(host), right_host(host)));
    return;
  }
  std::string warning;
  if (parse_ipv4_address(host)) {
    warning = in_quotes(host) +
              " is an IP address, which browsers do not look up in the hosts file: give the route a name, like "
              "grafana.talos.local";
  } else if (wants_https(host)) {
    const std::size_t domain = host.rfind('.');
    warning = fmt::format(
        "browsers force https for names that end in {}, but routes use http: choose another domain, like {}.local",
        host.substr(domain), host.substr(0, domain));
  }
  if (warning.empty()) return;
  const Position at = key_position(loading.document, route.path);
  loading.problems.push_back(
      make_problem(*loading.document.source, at, route.path, std::move(warning), Problem::warning));
}

void fill_in_dashboard(RouteSpec& route, const CatalogueEntry& entry, const CatalogueDashboard& dashboard,
                       const AddonSpec& addon) {
  const bool moved = dashboard.service_namespace == entry.addon.namespace_name;
  const json values = json::parse(addon.values);
  route.dashboard = dashboard.name;
  route.service_namespace = moved ? addon.namespace_name : dashboard.service_namespace;
  route.service = fill_in_names(dashboard.service, entry.names, addon.name, values);
  route.port = dashboard.port;
  route.path = dashboard.path;
  route.addon = addon.name;
  route.password_hint = dashboard.password_hint;
  route.served_by_ingress_itself = dashboard.served_by_ingress_itself;
  const json& secret = value_at(values, dashboard.password_secret_from);
  if (!dashboard.password_secret_from.empty() && secret.is_string() && secret != "") {
    route.password_hint = fmt::format("in the Secret {}/{}", addon.namespace_name, secret.get<std::string>());
  }
  const json& user = value_at(values, dashboard.user_from);
  const bool is_known = user.is_string() && user != unknown_secret;
  if (!dashboard.user_from.empty() && is_known) route.user = user.get<std::string>();
}

void load_dashboard(Loading& loading, const Field& field, const std::string& name, RouteSpec& route) {
  const auto owner = find_dashboard(name);
  if (!owner) {
    std::string hint = did_you_mean(name, dashboard_names());
    if (hint.empty())
      hint = fmt::format(": use one of {}, or a mapping with service and port", fmt::join(dashboard_names(), ", "));
    complain(loading, field.path, fmt::format("unknown dashboard {}{}", in_quotes(name), hint));
    return;
  }
  const AddonSpec* addon = find_addon(loading, owner->entry->addon.name);
  if (addon == nullptr) {
    complain(loading, field.path,
             fmt::format("route {} needs the addon {}: add it to addons", route.host, owner->entry->addon.name));
    return;
  }
  const json values = json::parse(addon->values);
  for (const std::string& path : owner->dashboard->unless_false) {
    if (value_at(values, path) != false) continue;
    complain(loading, field.path,
             fmt::format("route {} points to a dashboard that is switched off: {} is false in the values of {}",
                         route.host, path, addon->name));
    return;
  }
  fill_in_dashboard(route, *owner->entry, *owner->dashboard, *addon);
}

void load_service(Loading& loading, const Field& field, RouteSpec& route) {
  const Field service = member(field, "service");
  const auto port = whole_number_of(member(field, "port"));
  if (port && *port >= 1 && *port <= 65535) route.port = static_cast<int>(*port);
  const auto text = text_of(service);
  if (!text) return;
  const std::size_t slash = text->find('/');
  route.service_namespace = text->substr(0, slash);
  route.service = slash == std::string::npos ? "" : text->substr(slash + 1);
  if (!is_dns_label(route.service_namespace) || !is_dns_label(route.service)) {
    complain(loading, service.path, in_quotes(*text) + " is not a valid service: write it as namespace/name");
  }
}

}  // namespace

void load_routes(Loading& loading, const Field& spec) {
  const Field routes = member(spec, "routes");
  if (routes && !routes.value->is_object()) return;
  for (const Field& field : children(routes)) {
    RouteSpec route;
    route.host = key_of(field);
    check_host(loading, field, route.host);
    if (const auto name = text_of(field)) {
      load_dashboard(loading, field, *name, route);
    } else {
      load_service(loading, field, route);
    }
    loading.spec.routes.push_back(std::move(route));
  }
  std::ranges::sort(loading.spec.routes, {}, &RouteSpec::host);
  const bool has_ingress = std::ranges::any_of(loading.spec.addons, &AddonSpec::is_ingress);
  if (!loading.spec.routes.empty() && !has_ingress) {
    complain_at_key(loading, routes.path, "routes need an ingress: add traefik to addons");
  }
}

}  // namespace tbx
