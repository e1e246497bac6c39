#include "cli/commands/doctor/pseudonyms.h"

#include <algorithm>
#include <array>
#include <cctype>

#include <fmt/format.h>

#include "providers/support/tools/redact.h"
#include "specs/ip.h"

namespace tbx {

namespace {

/// Common names and tbx's own words. They identify nobody, and hiding them would make the report less useful.
constexpr std::array<std::string_view, 30> nobodys_names{
    "admin",         "administrator", "root",  "user",           "users",       "default",     "public",
    "guest",         "system",        "host",  "talos",          "tbx",         "kubernetes",  "cluster",
    "control-plane", "worker",        "node",  "localhost",      "docker",      "hyper-v",     "workgroup",
    "windows",       "ethernet",      "wi-fi", "default switch", "kube-system", "kube-public", "kube-node-lease",
    "traefik",       "monitoring"};

/// Domains of public projects and vendors, which appear in everybody's logs.
constexpr std::array<std::string_view, 32> public_domains{"github.com",      "githubusercontent.com",
                                                          "github.io",       "ghcr.io",
                                                          "talos.dev",       "siderolabs.com",
                                                          "k8s.io",          "kubernetes.io",
                                                          "docker.io",       "docker.com",
                                                          "quay.io",         "gcr.io",
                                                          "pkg.dev",         "helm.sh",
                                                          "cilium.io",       "traefik.io",
                                                          "metallb.io",      "metallb.universe.tf",
                                                          "prometheus.io",   "grafana.com",
                                                          "coreos.com",      "microsoft.com",
                                                          "windows.com",     "golang.org",
                                                          "cluster.local",   "x-k8s.io",
                                                          "yaml.org",        "w3.org",
                                                          "json-schema.org", "mshome.net",
                                                          "isovalent.com",   "prometheus-community"};

/// Endings that mark a name as a domain, and not as a file or a key of a document.
constexpr std::array<std::string_view, 30> domain_ends{
    "com",      "net",  "org",  "info",    "biz",     "dev",       "app",         "cloud", "local",   "lan",
    "internal", "corp", "home", "intern",  "intra",   "intranet",  "localdomain", "test",  "example", "arpa",
    "online",   "site", "tech", "company", "systems", "solutions", "group",       "gmbh",  "edu",     "gov"};

/// Two-letter endings that count as file extensions, and not as country domains.
constexpr std::array<std::string_view, 12> file_ends{"md", "sh", "go", "js", "py", "cc",
                                                     "gz", "so", "io", "ps", "rc", "db"};

bool is_name_letter(char letter) { return std::isalnum(static_cast<unsigned char>(letter)) != 0; }

std::string lower_name(std::string_view text) {
  std::string small(text);
  std::ranges::transform(small, small.begin(),
                         [](unsigned char letter) { return static_cast<char>(std::tolower(letter)); });
  return small;
}

bool is_one_of(const auto& list, std::string_view word) { return std::ranges::find(list, word) != list.end(); }

bool is_public_domain(std::string_view domain) {
  return std::ranges::any_of(public_domains, [&](std::string_view each) {
    return domain == each || (domain.ends_with(each) && domain[domain.size() - each.size() - 1] == '.');
  });
}

bool is_domain(std::string_view word) {
  const std::size_t dot = word.rfind('.');
  if (dot == std::string_view::npos || dot == 0 || word.find("..") != std::string_view::npos) return false;
  const std::string_view end = word.substr(dot + 1);
  const bool is_country = end.size() == 2 && std::ranges::all_of(end, [](char c) { return c >= 'a' && c <= 'z'; });
  return (is_country && !is_one_of(file_ends, end)) || is_one_of(domain_ends, end);
}

/// Whether this is a public internet address, which could identify its owner.
bool is_public_address(Ipv4Address address) {
  static const std::array<Ipv4Network, 10> others = [] {
    std::array<Ipv4Network, 10> networks;
    constexpr std::array texts{"0.0.0.0/8",     "10.0.0.0/8",     "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16",
                               "172.16.0.0/12", "192.168.0.0/16", "192.0.2.0/24",  "224.0.0.0/4", "240.0.0.0/4"};
    std::ranges::transform(texts, networks.begin(), [](const char* text) { return *parse_ipv4_network(text); });
    return networks;
  }();
  return std::ranges::none_of(others, [&](const Ipv4Network& network) { return contains(network, address); });
}

/// Whether the word is a MAC address or a public IPv6 address.
bool is_hardware_or_ipv6(std::string_view word) {
  const auto is_pair = [&](std::size_t i) {
    return i % 3 == 2 ? word[i] == ':' || word[i] == '-' : std::isxdigit(word[i]) != 0;
  };
  bool is_mac = word.size() == 17;
  for (std::size_t i = 0; is_mac && i < word.size(); ++i) is_mac = is_pair(i);
  const bool is_ipv6 =
      std::ranges::count(word, ':') >= 3 && (word.front() == '2' || word.front() == '3') && word.find(':') == 4 &&
      std::ranges::all_of(word, [](unsigned char letter) { return letter == ':' || std::isxdigit(letter) != 0; });
  return is_mac || is_ipv6;
}

/// Returns the user name at `at`, if it follows C:\Users\ or /home/. Any number of slashes counts, because JSON doubles
/// backslashes.
std::string_view home_of(std::string_view text, std::size_t at) {
  for (const std::string_view parent : {"Users", "users", "home"}) {
    if (at < parent.size() + 1 || !text.substr(0, at).ends_with(text[at - 1])) continue;
    std::size_t end = at;
    while (end > 0 && (text[end - 1] == '/' || text[end - 1] == '\\')) --end;
    if (end == at || !text.substr(0, end).ends_with(parent)) continue;
    return text.substr(at, text.find_first_of("/\\\"'`\r\n:;,<>|", at) - at);
  }
  return {};
}

/// Removes certificates and keys, whether they span several lines or stand in one line with \n escapes.
std::string without_pem(std::string text) {
  constexpr std::string_view begin = "-----BEGIN ", end = "-----END ", dashes = "-----";
  for (std::size_t at = text.find(begin); at != std::string::npos; at = text.find(begin, at)) {
    std::size_t last = text.find(end, at);
    if (last != std::string::npos) last = text.find(dashes, last + end.size());
    text.replace(at, last == std::string::npos ? last : last + dashes.size() - at, "(secret)");
  }
  return text;
}

/// Redacts line by line: redact() expects one tool's output, and would cut off everything after a usage message.
std::string redacted_lines(std::string_view text) {
  std::string clean;
  while (!text.empty()) {
    const std::size_t end = text.find('\n');
    clean += redact(text.substr(0, end));
    if (end != std::string_view::npos) clean += '\n';
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return clean;
}

}  // namespace

std::string Pseudonyms::next_of(std::string_view kind) {
  return fmt::format("{}-{}", kind, ++counts_.try_emplace(std::string(kind), 0).first->second);
}

void Pseudonyms::add(std::string_view kind, std::string_view name) {
  constexpr std::size_t shortest = 3;
  const std::string small = lower_name(name);
  if (small.size() < shortest || is_one_of(nobodys_names, small)) return;
  std::vector<Known>& alike = known_[small.front()];
  if (std::ranges::find(alike, small, &Known::name) != alike.end()) return;
  alike.push_back({small, next_of(kind)});
  std::ranges::stable_sort(alike, std::ranges::greater{}, [](const Known& known) { return known.name.size(); });
}

const Pseudonyms::Known* Pseudonyms::known_at(std::string_view text, std::size_t at) const {
  const auto place = known_.find(static_cast<char>(std::tolower(static_cast<unsigned char>(text[at]))));
  if (place == known_.end()) return nullptr;
  // A short name occurs inside many words, so it counts only as a whole word.
  constexpr std::size_t surely_a_name = 5;
  for (const Known& known : place->second) {
    if (text.size() - at < known.name.size() || lower_name(text.substr(at, known.name.size())) != known.name) continue;
    const std::size_t end = at + known.name.size();
    const bool stands_alone =
        (at == 0 || !is_name_letter(text[at - 1])) && (end == text.size() || !is_name_letter(text[end]));
    if (stands_alone || known.name.size() >= surely_a_name) return &known;
  }
  return nullptr;
}

std::string Pseudonyms::without_known(std::string_view text) const {
  std::string clean;
  for (std::size_t at = 0; at < text.size();) {
    if (const Known* known = known_at(text, at)) {
      clean += known->pseudonym;
      at += known->name.size();
    } else {
      clean += text[at++];
    }
  }
  return clean;
}

const std::string& Pseudonyms::of_form(std::string_view kind, std::string_view name) {
  const std::string small = lower_name(name);
  auto place = by_form_.find(small);
  if (place == by_form_.end()) place = by_form_.emplace(small, next_of(kind)).first;
  return place->second;
}

std::string Pseudonyms::for_word(std::string_view word) {
  const std::string small = lower_name(word);
  if (small.starts_with("s-1-5-21-")) return of_form("sid", word);
  if (const std::size_t sign = word.find('@'); sign != std::string_view::npos && is_domain(small.substr(sign + 1))) {
    return of_form("mail", word);
  }
  if (const auto address = parse_ipv4_address(word)) return is_public_address(*address) ? of_form("address", word) : "";
  if (is_hardware_or_ipv6(word)) return of_form("address", word);
  return is_domain(small) && !is_public_domain(small) ? of_form("domain", word) : "";
}

std::string Pseudonyms::without_forms(std::string_view text) {
  const auto is_part = [](char letter) {
    return is_name_letter(letter) || std::string_view(".-_@:%+").find(letter) != std::string_view::npos;
  };
  std::string clean;
  for (std::size_t at = 0; at < text.size();) {
    if (!is_part(text[at]) && !(static_cast<unsigned char>(text[at]) >= 0x80)) {
      clean += text[at++];
      continue;
    }
    if (const std::string_view home = home_of(text, at); !home.empty() && !is_one_of(nobodys_names, lower_name(home))) {
      clean += of_form("user", home);
      at += home.size();
      continue;
    }
    std::size_t end = at + 1;
    while (end < text.size() && is_part(text[end])) ++end;
    std::string_view word = text.substr(at, end - at);
    at = end;
    while (word.size() > 1 && (word.front() == '@' || word.front() == '.')) {
      clean += word.front();
      word.remove_prefix(1);
    }
    // A port, or the end of a sentence, is no part of a name.
    std::string_view rest;
    if (const std::size_t colon = word.rfind(':'); std::ranges::count(word, ':') == 1) {
      rest = word.substr(colon);
      word = word.substr(0, colon);
    }
    while (!word.empty() && (word.back() == '.' || word.back() == ':')) {
      rest = std::string_view(word.data() + word.size() - 1, rest.size() + 1);
      word.remove_suffix(1);
    }
    const std::string other = word.empty() ? std::string() : for_word(word);
    clean += other.empty() ? std::string(word) : other;
    clean += rest;
  }
  return clean;
}

std::string Pseudonyms::operator()(std::string_view text) {
  return without_forms(without_known(redacted_lines(without_pem(std::string(text)))));
}

}  // namespace tbx
