// tbx kubeconfig: the path of the cluster's kubeconfig, and its entries in the user's own one.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/cluster_folder.h"
#include "cli/session/folder_as_seen.h"
#include "cli/session/load_spec.h"
#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "engine/facts/shell_words.h"
#include "providers/access/users_kubeconfig.h"
#include "providers/store/credentials.h"

#ifdef _WIN32
#include <windows.h>
#endif

namespace tbx {
namespace {

namespace fs = std::filesystem;

/// PowerShell 5.1 and cmd decode captured output with an old code page, which breaks C:\Users\Jörg. Most such folders
/// also have a short name in ASCII.
fs::path fit_to_be_captured(const fs::path& path) {
#ifdef _WIN32
  const bool is_ascii = std::ranges::all_of(path.native(), [](wchar_t letter) { return letter < 0x80; });
  std::wstring name(is_ascii ? 0 : GetShortPathNameW(path.c_str(), nullptr, 0), L'\0');
  if (!name.empty()) name.resize(GetShortPathNameW(path.c_str(), name.data(), static_cast<DWORD>(name.size())));
  if (!name.empty()) return name;
#endif
  return path;
}

void print_path(const fs::path& path, Streams& streams) {
  streams.out << shown_path(streams.out_terminal.is_terminal ? path : fit_to_be_captured(path)) << '\n' << std::flush;
}

#ifndef _WIN32
/// Quotes any text for sh.
std::string sh_quoted(const std::string& text) {
  std::string quoted = "'";
  for (const char letter : text) quoted += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
  return quoted + "'";
}
#endif

std::string ways_to_use(const fs::path& own) {
  const std::string path = shown_path(own);
#ifdef _WIN32
  return fmt::format("To use it in this PowerShell:\n  $env:KUBECONFIG = {}\nIn cmd:\n  set \"KUBECONFIG={}\"",
                     shell_quoted(path), path);
#else
  return fmt::format("To use it in this shell:\n  export KUBECONFIG={}", sh_quoted(path));
#endif
}

/// A rehearsal uses a file of its own, next to the files of its clusters.
fs::path file_of_user(const SimArguments& sim, const fs::path& folder) {
  if (sim.file.empty()) return users_kubeconfig(folder);
  return fs::absolute(folder).parent_path() / ".kube" / "config";
}

/// Also shows how to use the cluster's own kubeconfig instead.
ExitCode refuse(const Error& error, const fs::path& own, const Streams& streams) {
  say_error(streams, error);
  say(streams, "Nothing was changed. You can use the cluster's own kubeconfig instead. " + ways_to_use(own));
  return ExitCode::failed;
}

ExitCode merge(const KubeconfigEntries& entries, const fs::path& folder, const fs::path& file, const fs::path& own,
               Streams& streams) {
  // Remember the file first: entries that tbx does not know about would never be updated.
  const auto merged = remember_merged_into(folder, file).and_then([&] {
    return edit_users_kubeconfig(file, entries, KubeconfigEdit::merge);
  });
  if (!merged) return refuse(merged.error(), own, streams);
  print_path(file, streams);
  say(streams, fmt::format("kubectl now uses {}. To change to another cluster:\n  kubectl config use-context NAME",
                           entries.name));
  return ExitCode::done;
}

ExitCode remove(const KubeconfigEntries& entries, const fs::path& folder, const fs::path& file, const fs::path& own,
                Streams& streams) {
  std::vector<fs::path> files = merged_into(folder);
  if (std::ranges::count(files, file) == 0) files.push_back(file);
  bool is_any_changed = false;
  for (const fs::path& each : files) {
    const auto removed = edit_users_kubeconfig(each, entries, KubeconfigEdit::remove);
    if (!removed) return refuse(removed.error(), own, streams);
    if (*removed) say(streams, fmt::format("Removed {} from {}.", entries.name, shown_path(each)));
    is_any_changed = is_any_changed || *removed;
  }
  std::error_code ignored;
  fs::remove(credential_paths(folder).merged_into, ignored);
  if (!is_any_changed) say(streams, fmt::format("{} has no entry of {}.", shown_path(file), entries.name));
  return ExitCode::done;
}

}  // namespace

ExitCode run_command(const KubeconfigArguments& arguments, Streams& streams) {
  const std::optional<ClusterSpec> spec = load_spec(arguments.spec, streams, NeededSecrets::none);
  if (!spec) return ExitCode::failed;
  const auto folder = open_cluster_folder(arguments.spec, arguments.sim, spec->name, streams);
  const auto entries = folder.and_then([&](const fs::path& place) { return own_entries(place, spec->name); });
  if (!entries) {
    const bool is_missing = folder && entries.error().kind == ErrorKind::unreachable;
    say_error(streams, is_missing ? fmt::format("{} has no kubeconfig yet: run tbx apply {}{}", spec->name,
                                                arguments.spec, sim_words(arguments.sim))
                                  : entries.error().message);
    return ExitCode::failed;
  }
  const fs::path own = fs::absolute(credential_paths(*folder).kubeconfig).lexically_normal();
  if (arguments.what == KubeconfigArguments::show) {
    print_path(own, streams);
    say(streams, ways_to_use(own));
    return ExitCode::done;
  }
  const fs::path file = file_of_user(arguments.sim, *folder);
  if (file.empty()) {
    say_error(streams, "can't find your home folder: set KUBECONFIG to the path of your kubeconfig");
    return ExitCode::failed;
  }
  return arguments.what == KubeconfigArguments::merge ? merge(*entries, *folder, file, own, streams)
                                                      : remove(*entries, *folder, file, own, streams);
}

}  // namespace tbx
