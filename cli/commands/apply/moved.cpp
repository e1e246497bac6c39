#include "cli/commands/apply/moved.h"

#include <fmt/format.h>

#include <algorithm>

#include "engine/facts/machine_paths.h"
#include "engine/saved/lasting_facts.h"
#include "engine/saved/spec_differences.h"
#include "specs/base/described_json.h"

namespace tbx {
namespace {

constexpr std::size_t most_shown = 10;
constexpr std::size_t longest_value = 400;

/// A thing that appeared or is gone has no value to show.
std::string values_text(const Change& change) {
  const auto value = [](const Value& value) {
    return is_unset(value) ? std::string("not there") : shortened(printable(json_of(value)), longest_value, {});
  };
  const Value there = Existence::present;
  if (change.from == there && is_unset(change.to)) return "existed when the plan was made, and is gone now";
  if (is_unset(change.from) && change.to == there) return "did not exist when the plan was made, and exists now";
  return fmt::format("was {}, is {}", value(change.from), value(change.to));
}

std::vector<Moved> with_values(const std::vector<Change>& changes) {
  std::vector<Moved> moved;
  for (const Change& change : changes) moved.push_back({change.field, values_text(change), change.kind});
  return moved;
}

std::string secret_text(const std::string& field, const std::vector<SecretReference>& secrets) {
  const auto written = std::ranges::find(secrets, field, &SecretReference::field);
  if (written == secrets.end() || written->file.empty()) return "is a secret, and was changed";
  return fmt::format("is a secret, and was changed (in {}, at {})", written->file, written->pointer);
}

/// Whether only one of the two fingerprints was made with the key from the cluster's secrets.
bool differs_by_key_alone(const Change& change) {
  return is_fingerprint(change.from) && is_fingerprint(change.to) &&
         is_new_fingerprint(change.from) != is_new_fingerprint(change.to);
}

Moved moved_key(const std::string& secrets_file, bool is_there_now) {
  return {secrets_file, is_there_now ? "did not exist when the plan was made, and exists now"
                                     : "no longer exists, so tbx can't tell whether the passwords in the cluster file "
                                       "have changed since the plan was made"};
}

template <class T>
void add_if_moved(const std::string& what, const T& before, const T& after, std::vector<Moved>& moved) {
  if (before == after) return;
  moved.push_back({what, values_text({what, value_of_json(to_json_value(before).dump()),
                                      value_of_json(to_json_value(after).dump())})});
}

}  // namespace

std::vector<Moved> moved_in_spec(const SavedPlan& saved, const SpecSources& sources, const ClusterSpec& wanted,
                                 const std::string& secrets_file) {
  std::vector<Moved> moved;
  bool is_key_told = false;
  const std::string file = sources.spec_file.substr(sources.spec_file.rfind('/') + 1);
  for (const Change& change : differences(saved.spec, without_machine_paths(wanted))) {
    const bool is_secret = is_fingerprint(change.from) && is_fingerprint(change.to);
    if (!differs_by_key_alone(change)) {
      moved.push_back({fmt::format("{}: {}", file, change.field),
                       is_secret ? secret_text(change.field, sources.secrets) : values_text(change)});
    } else if (!is_key_told) {
      is_key_told = true;
      moved.push_back(moved_key(secrets_file, is_new_fingerprint(change.from)));
    }
  }
  if (!moved.empty()) return moved;
  add_if_moved(file + ": files beside it", saved.sources.files, sources.files, moved);
  add_if_moved(file + ": where its secrets come from", saved.sources.secrets, sources.secrets, moved);
  return moved;
}

std::vector<Moved> moved_in_things(const SavedPlan& saved, const ClusterSpec& wanted, const Observed& found) {
  return with_values(moved_things(wanted, saved.observed, found));
}

std::vector<Moved> moved_in_facts(const SavedPlan& saved, const ClusterSpec& wanted, const Observed& found) {
  return with_values(moved_facts(wanted, saved.observed, found));
}

std::string moved_text(const std::vector<Moved>& moved, const TextStyle& style) {
  std::string text;
  for (std::size_t i = 0; i < std::min(moved.size(), most_shown); ++i) {
    append_wrapped(text, "  ", printable(moved[i].what), style, Ink::bold);
    append_wrapped(text, "    ", moved[i].how, style);
  }
  if (moved.size() > most_shown) text += fmt::format("  and {} more\n", moved.size() - most_shown);
  return text;
}

}  // namespace tbx
