// Other names for people, computers, clusters and companies, for texts that strangers read.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// The same name gets the same pseudonym in all texts, such as user-1. Beside the names that it was told it knows by
/// their form: home folders, mail addresses, domains but for those of public projects, public addresses, MAC addresses,
/// and Windows' IDs of users. Secrets are taken out as by redact().
class Pseudonyms {
 public:
  /// `kind`: "user", "cluster". Pass over are empty names, those of a letter or two, and those that are nobody's:
  /// "admin", "default".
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
  /// Empty: it is no name.
  std::string for_word(std::string_view word);

  std::map<char, std::vector<Known>> known_;  ///< by the first letter, the longest first
  std::map<std::string, std::string, std::less<>> by_form_;
  std::map<std::string, int, std::less<>> counts_;
};

}  // namespace tbx
