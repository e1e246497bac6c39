#include "providers/helm/tool/helm_failure.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <functional>
#include <nlohmann/json.hpp>

#include <fmt/format.h>

#include "providers/support/kubectl/kubernetes_failure.h"
#include "providers/support/tools/redact.h"
#include "specs/base/base64.h"
#include "specs/secrets/mask.h"

namespace tbx {

namespace {

using nlohmann::json;

struct Meaning {
  std::string_view text;  ///< somewhere in stderr
  HelmTrouble trouble;
  ErrorKind kind;
  std::string_view what_to_do = {};
};

constexpr std::string_view another_helm =
    "another helm command is working on this release, or was killed while it did; tbx waits until that command can no "
    "longer be running, then unlocks the release";
constexpr std::string_view look_at_chart = "check chart, repo and version of the addon";
constexpr std::string_view look_at_network = "check chart and repo of the addon, and this computer's network";
constexpr std::string_view somebody_elses =
    "the object already exists and does not belong to this release: delete the object, or remove the addon from the "
    "file";

/// The first match counts. helm uses the same words for errors of a chart's source and of the API server.
constexpr std::array meanings = {
    Meaning{"another operation (install/upgrade/rollback) is in progress", HelmTrouble::locked, ErrorKind::busy,
            another_helm},
    Meaning{"release: not found", HelmTrouble::not_found, ErrorKind::rejected},
    Meaning{"release: already exists", HelmTrouble::locked, ErrorKind::busy, another_helm},
    Meaning{"cannot be imported into the current release", HelmTrouble::not_ours, ErrorKind::rejected, somebody_elses},
    Meaning{"the specifications of the schema", HelmTrouble::invalid_values, ErrorKind::rejected,
            "fix the addon's Helm values in the cluster file"},
    Meaning{"chart requires kubeVersion", HelmTrouble::not_possible, ErrorKind::rejected},
    Meaning{"404 Not Found", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{"is not a valid chart repository or cannot be reached", HelmTrouble::chart_unreachable,
            ErrorKind::unreachable, look_at_network},
    Meaning{"failed to perform \"", HelmTrouble::chart_unreachable, ErrorKind::unreachable, look_at_network},
    Meaning{"failed to do request", HelmTrouble::chart_unreachable, ErrorKind::unreachable, look_at_network},
    Meaning{"failed to fetch ", HelmTrouble::chart_unreachable, ErrorKind::unreachable, look_at_network},
    Meaning{" not found in ", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{"unable to locate any tags", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{": not found", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{"Error: path \"", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{"Chart.yaml file is missing", HelmTrouble::chart_not_found, ErrorKind::rejected, look_at_chart},
    Meaning{"missing in charts/ directory", HelmTrouble::chart_not_found, ErrorKind::rejected,
            "run `helm dependency build` in the chart's folder"},
    Meaning{"no matches for kind", HelmTrouble::chart_fails, ErrorKind::rejected,
            "the custom resource definition for this kind of object is missing: apply it, or first install the chart "
            "that contains it"},
    Meaning{"failed to delete release", HelmTrouble::not_possible, ErrorKind::rejected,
            "a custom resource definition of the chart may be missing: apply the output of `helm show crds CHART` with "
            "kubectl, then run tbx apply again"},
    Meaning{"field is immutable", HelmTrouble::not_possible, ErrorKind::rejected,
            "delete that object, and apply again"},
    Meaning{"updates to statefulset spec for fields other than", HelmTrouble::not_possible, ErrorKind::rejected,
            "delete that object (--cascade=orphan keeps its pods), and apply again"},
    Meaning{"Too long: must have at most", HelmTrouble::not_possible, ErrorKind::rejected,
            "Helm's record of the release is too large: make the values smaller"},
    Meaning{"has no deployed releases", HelmTrouble::not_possible, ErrorKind::rejected},
    Meaning{"execution error at", HelmTrouble::chart_fails, ErrorKind::rejected,
            "fix the addon's Helm values in the cluster file"},
    Meaning{"template: ", HelmTrouble::chart_fails, ErrorKind::rejected,
            "fix the addon's Helm values in the cluster file"},
    Meaning{"YAML parse error", HelmTrouble::chart_fails, ErrorKind::rejected,
            "fix the addon's Helm values in the cluster file"},
    Meaning{"timed out waiting for the condition", HelmTrouble::not_finished, ErrorKind::outcome_unknown},
    Meaning{"context deadline exceeded", HelmTrouble::not_finished, ErrorKind::outcome_unknown},
    Meaning{"context canceled", HelmTrouble::not_finished, ErrorKind::outcome_unknown},
};

bool is_beside(std::string_view line) {
  return line.empty() || is_log_line(line) || line.starts_with("level=") || line.starts_with("WARNING: ") ||
         line.starts_with("Warning: ") ||
         (line.starts_with("Release \"") && line.find("does not exist. Installing it now") != std::string_view::npos);
}

/// The important lines, joined into one: schema errors come as a list with a line for each.
std::string sentence_of(std::string_view text) {
  constexpr std::size_t longest = 1000;
  std::string sentence;
  while (!text.empty()) {
    const std::size_t end = std::min(text.find('\n'), text.size());
    std::string_view line = text.substr(0, end);
    text.remove_prefix(std::min(end + 1, text.size()));
    while (!line.empty() && (line.back() == '\r' || line.back() == ' ')) line.remove_suffix(1);
    if (is_beside(line)) continue;
    if (line.starts_with("Error: ")) line.remove_prefix(std::string_view("Error: ").size());
    line.remove_prefix(std::min(line.find_first_not_of("\t "), line.size()));
    const bool is_bullet = line.starts_with("- ") || line.starts_with("* ");
    const bool goes_on = sentence.empty() || sentence.back() == ':';
    sentence += sentence.empty() ? "" : goes_on ? " " : "; ";
    sentence += is_bullet ? line.substr(2) : line;
  }
  if (sentence.size() > longest) {
    std::size_t end = longest;
    while (end > 0 && (static_cast<unsigned char>(sentence[end]) & 0xC0U) == 0x80U) --end;  // within a character
    sentence = sentence.substr(0, end) + " …";
  }
  return sentence.empty() ? "it failed without an error message" : sentence;
}

/// helm reports this only for its first request, before it has changed anything.
bool did_nothing(std::string_view text) { return text.find("cluster unreachable") != std::string_view::npos; }

HelmFailure of_kubernetes(std::string_view text, std::string_view what) {
  KubernetesFailure failure =
      classify_kubernetes_failure(text, what, did_nothing(text) ? CallKind::looks : CallKind::changes);
  failure.sentence = sentence_of(failure.error.detail);
  Error error = told_as(failure, what);
  const bool may_be_half_done = error.kind == ErrorKind::unreachable && !did_nothing(text);
  error.kind = may_be_half_done ? ErrorKind::outcome_unknown : error.kind;
  return {HelmTrouble::of_kubernetes, std::move(error)};
}

/// Both trees have the same shape, since masking only changes leaves.
void collect_secrets(const json& values, const json& masked, std::vector<std::string>& texts) {
  if (values.is_structured() && masked.type() == values.type()) {
    auto other = masked.begin();
    for (auto each = values.begin(); each != values.end(); ++each, ++other) collect_secrets(*each, *other, texts);
  } else if (values != masked) {
    texts.push_back(values.is_string() ? values.get<std::string>() : values.dump());
  }
}

/// How Go and YAML may print a secret: quoted, in base64 as in a Secret, or line by line.
std::vector<std::string> ways_to_print(const std::string& secret) {
  const std::string quoted = json(secret).dump();
  std::vector<std::string> ways{secret, quoted.substr(1, quoted.size() - 2), to_base64(secret)};
  for (std::size_t start = 0; secret.find('\n') != std::string::npos && start < secret.size();) {
    const std::size_t end = std::min(secret.find('\n', start), secret.size());
    constexpr std::size_t shortest_line = 8;
    if (end - start >= shortest_line) ways.push_back(secret.substr(start, end - start));
    start = end + 1;
  }
  return ways;
}

bool is_word(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0; }

bool stands_alone(const std::string& text, std::size_t at, std::size_t size) {
  return (at == 0 || !is_word(text[at - 1])) && (at + size == text.size() || !is_word(text[at + size]));
}

}  // namespace

SecretTexts::SecretTexts(const std::string& values) {
  const json clear = json::parse(values, nullptr, false);
  const json masked = json::parse(mask_secrets(values, nullptr), nullptr, false);
  std::vector<std::string> secrets;
  collect_secrets(clear, masked, secrets);
  for (const std::string& secret : secrets) {
    for (std::string& way : ways_to_print(secret)) {
      if (!way.empty()) texts_.push_back(std::move(way));
    }
  }
  std::ranges::sort(texts_, std::greater{}, [](const std::string& text) { return std::pair(text.size(), text); });
  texts_.erase(std::ranges::unique(texts_).begin(), texts_.end());
}

std::string SecretTexts::hide(std::string text) const {
  constexpr std::string_view hidden = "(secret)";
  constexpr std::size_t shortest_anywhere = 4;
  for (const std::string& secret : texts_) {
    for (std::size_t at = text.find(secret); at != std::string::npos;) {
      const bool is_it = secret.size() >= shortest_anywhere || stands_alone(text, at, secret.size());
      if (is_it) text.replace(at, secret.size(), hidden);
      at = text.find(secret, at + (is_it ? hidden.size() : 1));
    }
  }
  return text;
}

HelmFailure classify_helm_failure(std::string_view stderr_text, std::string_view what, const SecretTexts& secrets) {
  const std::string text = redact(secrets.hide(std::string(stderr_text)));
  const auto meaning =
      std::ranges::find_if(meanings, [&](const Meaning& each) { return text.find(each.text) != std::string::npos; });
  if (did_nothing(text) || meaning == meanings.end()) {
    return of_kubernetes(text, what);
  }
  std::string message =
      fmt::format("{}: {}{}{}", what, sentence_of(text), meaning->what_to_do.empty() ? "" : "; ", meaning->what_to_do);
  return {meaning->trouble, Error{meaning->kind, std::move(message), text}};
}

}  // namespace tbx
