// Checks the proxy settings. Windows, the tools and the nodes each have their own.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include "engine/views/doctor/finding_parts.h"

namespace tbx {
namespace {

/// Picks the HTTPS proxy from Windows' setting: "host:8080" stays as it is, and "http=a:80;https=b:81" gives "b:81".
std::string proxy_for_https(std::string_view list) {
  if (list.find('=') == std::string_view::npos) return std::string(list.substr(0, list.find(';')));
  constexpr std::string_view key = "https=";
  const std::size_t place = list.find(key);
  if (place == std::string_view::npos) return {};
  const std::string_view rest = list.substr(place + key.size());
  return std::string(rest.substr(0, rest.find(';')));
}

std::string with_protocol(const std::string& proxy) {
  return proxy.empty() || proxy.find("://") != std::string::npos ? proxy : "http://" + proxy;
}

std::string proxy_of_windows(const HostHealth& host) {
  return host.proxy ? with_protocol(proxy_for_https(host.proxy->server)) : std::string();
}

Found tools_without_proxy(const Examination& seen) {
  if (!seen.local.proxy.empty() || seen.local.tools.empty() || !seen.host.proxy) return {};
  const std::string proxy = proxy_of_windows(seen.host);
  if (proxy.empty() && seen.host.proxy->script.empty()) return {};
  const std::string value = proxy.empty()
                                ? "([Net.WebRequest]::DefaultWebProxy.GetProxy('https://github.com').AbsoluteUri)"
                                : shell_quoted(proxy);
  return Finding{
      .id = "proxy-of-tools",
      .level = FindingLevel::warning,
      .what = fmt::format("Windows uses {}, but the environment variable HTTPS_PROXY is not set.",
                          proxy.empty() ? "an automatic proxy script (PAC)" : "the proxy " + proxy),
      .why =
          "helm and talosctl ignore the proxy settings of Windows. Without HTTPS_PROXY, downloads of charts may fail.",
      .command = fmt::format("$env:HTTPS_PROXY = {}; setx HTTPS_PROXY $env:HTTPS_PROXY", value)};
}

bool names_proxy(const NodeSpec& node) {
  return std::ranges::any_of(node.patches, [](const std::string& patch) {
    return patch.find("https_proxy") != std::string::npos || patch.find("HTTPS_PROXY") != std::string::npos;
  });
}

bool is_of_this_machine(const std::string& proxy) {
  return proxy.find("://127.") != std::string::npos || proxy.find("://localhost") != std::string::npos;
}

Found nodes_without_proxy(const Examination& seen) {
  const std::string proxy = seen.local.proxy.empty() ? proxy_of_windows(seen.host) : with_protocol(seen.local.proxy);
  if (seen.spec == nullptr || proxy.empty() || std::ranges::all_of(seen.spec->nodes, names_proxy)) return {};
  const bool is_local = is_of_this_machine(proxy);
  return Finding{
      .id = "proxy-of-nodes",
      .level = FindingLevel::warning,
      .what = fmt::format("This computer uses the proxy {}, but the cluster file sets none for the nodes.", proxy),
      .why = is_local ? "The nodes pull container images themselves, which may fail without a proxy. Choose a proxy "
                        "that the nodes can reach: this one is reachable only from your computer."
                      : "The nodes pull container images themselves, which may fail without a proxy.",
      .command = edit_command(seen),
      .lines = fmt::format("patches: [{{machine: {{env: {{https_proxy: \"{}\"}}}}}}]",
                           is_local ? "http://PROXY:PORT" : proxy)};
}

}  // namespace

std::span<const Check> proxy_checks() {
  static constexpr std::array checks{tools_without_proxy, nodes_without_proxy};
  return checks;
}

}  // namespace tbx
