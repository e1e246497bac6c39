// Edits the entries of one cluster in a kubeconfig that also has others.
#pragma once

#include <string>
#include <string_view>
#include <tl/expected.hpp>

namespace tbx {

/// The lists clusters, users and contexts each get an entry with this name. The last three members are base64.
struct KubeconfigEntries {
  std::string name;
  std::string server;     ///< such as https://10.0.0.2:6443
  std::string authority;  ///< the CA certificate; it is unique, so it identifies the cluster's entry
  std::string certificate;
  std::string key;
  bool operator==(const KubeconfigEntries&) const = default;
};

/// Reads a kubeconfig with a single cluster, and gives its entries this name. The error says what is wrong with it.
tl::expected<KubeconfigEntries, std::string> entries_of_one_cluster(std::string_view bytes, std::string name);

enum class KubeconfigEdit {
  merge,    ///< adds or updates the entries, and makes their context the current one
  refresh,  ///< updates the entries if they are there
  remove,   ///< removes the entries, except those that another context uses
};

/// Returns the file's new bytes, in its encoding. Only these entries and the current context change; every other byte
/// stays. Empty `bytes` make a new file. The error says why the file can't be edited, and is worded to follow the
/// file's name and a colon.
tl::expected<std::string, std::string> edit_kubeconfig(std::string_view bytes, const KubeconfigEntries& entries,
                                                       KubeconfigEdit edit);

}  // namespace tbx
