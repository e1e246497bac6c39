// The keys that a Talos machine config may hold in each release. The table config_types.txt is parsed on first use.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// An inclusive range of minor releases of Talos 1.
struct MinorReleases {
  int first = 0;
  int last = 0;
  bool has(int minor) const { return minor >= first && minor <= last; }
  bool operator==(const MinorReleases&) const = default;
};

struct TalosType;

/// A key of a mapping. A key whose type differs between releases has one field for each type.
struct TalosField {
  std::string_view name;
  std::string_view word;  ///< the key's type, in the words that config_types.txt explains
  MinorReleases releases;
  const TalosType* part = nullptr;  ///< the mapping type of the value or its items; null for scalars
};

/// A document, or a mapping within one.
struct TalosType {
  std::string_view name;  ///< for a document, this is its kind
  MinorReleases releases;
  bool is_document = false;
  bool is_for_control_planes = false;  ///< Talos refuses the document on workers
  std::vector<TalosField> fields;      ///< sorted by name, then by release
};

/// The releases that the table describes.
MinorReleases described_talos_releases();

/// The main document of a machine config: it has no kind, and holds `machine` and `cluster`.
const TalosType& main_talos_document();

/// Returns null if no described release has such a document.
const TalosType* find_talos_document(std::string_view kind);
std::vector<std::string> talos_document_kinds();

/// Strips the * from a field's word. The * marks fields in which zero differs from absent.
inline std::string_view without_star(std::string_view word) { return word.substr(word.starts_with('*') ? 1 : 0); }
bool is_talos_number(std::string_view word);

/// All fields with this name; empty if the type has no such key.
std::span<const TalosField> find_talos_fields(const TalosType& type, std::string_view name);

}  // namespace tbx
