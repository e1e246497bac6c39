#include "cli/file_of_folder.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <type_traits>
#include <vector>

#include "cli/session/session.h"
#include "cli/terminal/messages.h"
#include "specs/load/load.h"
#include "specs/text/document.h"
#include "specs/text/encoding.h"

namespace tbx {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view usual_name = "cluster.yaml";

/// A file with mistakes counts too, so that the command can report them.
bool is_cluster_file(const fs::path& path) {
  const auto text = read_file_from_disk(path).and_then([](const std::string& bytes) { return decode_text(bytes); });
  if (!text || text->find("tbx/") == std::string::npos) return false;
  const ReadDocuments read = read_yaml(make_source("", *text), DocumentCount::many);
  if (read.documents.empty()) return text->find("apiVersion: tbx/") != std::string::npos;
  const nlohmann::json& root = read.documents.front().value;
  if (!root.is_object()) return false;
  const auto version = root.find("apiVersion");
  const auto kind = root.find("kind");
  return version != root.end() && version->is_string() && version->get<std::string>().starts_with("tbx/") &&
         kind != root.end() && *kind == "Cluster";
}

std::vector<std::string> cluster_files_here() {
  std::error_code error;
  if (fs::is_regular_file(usual_name, error)) return {std::string(usual_name)};
  std::vector<std::string> names;
  for (fs::directory_iterator entry(".", error), end; !error && entry != end; entry.increment(error)) {
    const fs::path name = entry->path().filename();
    const bool is_yaml = name.extension() == ".yaml" || name.extension() == ".yml";
    std::error_code ignored;
    if (is_yaml && entry->is_regular_file(ignored) && is_cluster_file(name)) names.push_back(text_from_path(name));
  }
  std::ranges::sort(names);
  return names;
}

/// Returns the folder's only cluster file. Prints an error and returns nothing if there is none, or more than one.
std::optional<std::string> file_of_folder(const Streams& streams) {
  const std::vector<std::string> names = cluster_files_here();
  if (names.size() == 1) return names.front();
  say_error(streams, names.empty() ? "this folder has no cluster file: name one, or create cluster.yaml with tbx init"
                                   : fmt::format("this folder has {} cluster files: {}. Name the one that you mean",
                                                 names.size(), fmt::join(names, ", ")));
  return {};
}

/// Returns false, after a hint, if the user seems to have typed the cluster's name for the file's: `tbx status lab`.
bool is_there(const std::string& name, const Streams& streams) {
  std::error_code ignored;
  if (name.find_first_of("./\\") != std::string::npos || fs::exists(path_from_text(name), ignored)) return true;
  const std::vector<std::string> names = cluster_files_here();
  if (names.empty()) return true;  // loading the file will report the error
  say_error(streams, fmt::format("there is no file {}: did you mean {}?", name, fmt::join(names, " or ")));
  return false;
}

/// Without a file, doctor checks only the host, so that it can be asked before there is a cluster.
void say_what_doctor_leaves_out(const DoctorArguments& arguments, const Streams& streams) {
  const std::vector<std::string> names = arguments.spec.empty() ? cluster_files_here() : std::vector<std::string>();
  if (names.size() != 1) return;
  say(streams, fmt::format("Checking this computer only. To check the cluster as well: tbx doctor {}{}", names.front(),
                           sim_words(arguments.sim)));
}

template <class T>
constexpr bool changes_something = requires(T arguments) { arguments.question; } || std::is_same_v<T, ScaleArguments>;

template <class T>
bool take_file(T& arguments, const Streams& streams) {
  const std::optional<std::string> file = file_of_folder(streams);
  if (!file) return false;
  arguments.spec = *file;
  if constexpr (std::is_same_v<T, DestroyArguments>) {
    // In a script with an empty variable, this command may have meant another file.
    if (arguments.question == Question::answered_yes) {
      say_error(streams, fmt::format("to delete a cluster with --yes, name its file: tbx destroy {} --yes{}", *file,
                                     sim_words(arguments.sim)));
      return false;
    }
  }
  if constexpr (std::is_same_v<T, ApplyArguments>) arguments.is_spec_named = false;
  if constexpr (changes_something<T>) say(streams, fmt::format("Using {}.", *file));
  return true;
}

}  // namespace

bool take_file_of_folder(Arguments& arguments, const Streams& streams) {
  return std::visit(
      [&](auto& each) {
        using Each = std::decay_t<decltype(each)>;
        if constexpr (std::is_same_v<Each, ValidateArguments>) {
          if (!each.specs.empty()) return true;
          const std::optional<std::string> file = file_of_folder(streams);
          if (file) each.specs = {*file};
          return file.has_value();
        } else if constexpr (std::is_same_v<Each, DoctorArguments>) {
          say_what_doctor_leaves_out(each, streams);
          return true;
        } else if constexpr (requires { each.spec; }) {
          return each.spec.empty() ? take_file(each, streams) : is_there(each.spec, streams);
        } else {
          return true;
        }
      },
      arguments);
}

}  // namespace tbx
