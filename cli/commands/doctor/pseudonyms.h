// Replaces the names of people, computers, clusters and companies in texts that strangers will read.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// The same name gets the same pseudonym in all texts, such as user-1. Besides the names given to add(), the class
/// recognizes these by their form: home folders, mail addresses, domains except those of public projects, public
/// addresses, MAC addresses, and Windows user IDs. It also removes secrets, as redact() does.
class Pseudonyms {
 public:
  /// `kind` begins the pseudonym: "user", "cluster". Ignores names with fewer than three letters, and common names such
  /// as "admin" or "default".
  void add(std::string_view kind, std::string_view name);

  std::string operator()(std::string_view text);

 private:
  struct Known {
    std::string name;  ///< lower case
    std::string pseudonym;
  };

  std::string next_of(std::string_view kind);
  const std::string& of_form(std::string_view kind, std::string_view name);
  const Known* known_at(std::string_view text, std::size_t at) const;
  std::string without_known(std::string_view text) const;
  std::string without_forms(std::string_view text);
  /// Returns the word's pseudonym. Empty if the word does not look like a name.
  std::string for_word(std::string_view word);

  std::map<char, std::vector<Known>> known_;  ///< grouped by first letter, longest name first
  std::map<std::string, std::string, std::less<>> by_form_;
  std::map<std::string, int, std::less<>> counts_;
};

}  // namespace tbx
