// tbx fetch: downloads in advance what new nodes need.
#include <fmt/format.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <ostream>

#include "cli/commands/commands.h"
#include "cli/session/change.h"
#include "cli/terminal/download_progress.h"
#include "cli/terminal/messages.h"
#include "cli/wiring/fetch_tools.h"
#include "providers/support/files/draft.h"
#include "providers/support/files/output_file.h"
#include "providers/support/tools/own_tools.h"
#include "specs/load/load.h"

namespace tbx {
namespace {

constexpr double megabyte = 1e6;

/// Shortens a digest, as `docker pull` prints it, to fit into a line.
std::string short_digest(const std::string& digest) { return digest.substr(0, std::string("sha256:").size() + 12); }

std::string images_text(const std::vector<StoredImage>& images) {
  std::string text;
  double bytes = 0;
  for (const StoredImage& image : images) {
    const double megabytes = static_cast<double>(image.bytes) / megabyte;
    bytes += megabytes;
    text += fmt::format("{:>6.0f} MB  {}  {}\n", megabytes, short_digest(image.digest), image.name);
  }
  return images.empty() ? text : fmt::format("{}{:>6.0f} MB in {} container images\n\n", text, bytes, images.size());
}

/// Names of the files on the host: the image that new nodes boot, and the ISO with their container images.
std::vector<std::string> images_of_host(const Session& session, Observed found) {
  found.host.images.clear();
  std::vector<std::string> images;
  for (const Action& action : make_fetch_plan(session.mask(session.spec), found).actions) {
    const auto* medium = std::get_if<FetchImages>(&action.op);
    images.push_back(medium == nullptr ? target_of(action.op) : medium->image_cache);
  }
  return images;
}

Status unpack(const Session& session, const std::string& bundle, const Streams& streams) {
  say(streams, fmt::format("Unpacking {} ...", bundle));
  DownloadProgress progress(streams, {});
  const auto place_of = [&](const std::string& name) {
    auto place = session.outside->place_of_carried(name);
    if (place) progress.turn_to(draft_beside(*place));
    return place;
  };
  const auto files = unpack_bundle(path_from_text(bundle), place_of, progress.stop());
  if (!files) return tl::unexpected(files.error());
  for (const auto& [name, place] : *files) {
    Status installed = session.outside->install_carried(name, place, progress.stop());
    if (!installed) return installed;
  }
  return {};
}

Status pack(const Session& session, const std::vector<std::string>& images, const std::filesystem::path& bundle,
            const Streams& streams) {
  // The tools in the PATH may be links, scripts or parts of another product, so only tbx's own copies are packed.
  for (const NeededTool& tool : needed_tools(session.spec)) {
    const bool is_there = session.outside->is_simulated() || !fitting_own_tool(tool.name, tool.fitting).empty();
    if (Status fetched = is_there ? Status() : fetch_best_release(tool, streams); !fetched) return fetched;
  }
  const DownloadProgress progress(streams, draft_beside(bundle));
  const auto files = session.outside->files_to_carry(images, progress.stop());
  if (!files) return tl::unexpected(files.error());
  return write_bundle(*files, bundle, progress.stop());
}

ExitCode fail(const Error& error, const Streams& streams) {
  say_error(streams, error);
  return error.kind == ErrorKind::cancelled ? ExitCode::interrupted : ExitCode::failed;
}

/// Checks that the bundle can be written, before the long work begins. The path is empty if the user wants no bundle.
Result<std::filesystem::path> place_of_bundle(const FetchArguments& arguments, const Session& session) {
  if (arguments.bundle.empty()) return std::filesystem::path();
  if (session.outside->is_simulated()) {
    return failure(ErrorKind::rejected, "a simulated host has no files to pack: leave out --bundle");
  }
  auto place = place_for_output(arguments.bundle, arguments.spec);
  if (!place) return place;
  const bool is_writable = static_cast<bool>(std::ofstream(draft_beside(*place)));
  const std::error_code why(errno, std::generic_category());
  std::error_code ignored;
  std::filesystem::remove(draft_beside(*place), ignored);
  return is_writable ? place : cannot_write(*place, why);
}

}  // namespace

ExitCode run_command(const FetchArguments& arguments, Streams& streams) {
  std::optional<Session> session = open_session(arguments.spec, arguments.sim, "fetch", streams);
  if (!session) return ExitCode::failed;
  if (!arguments.bundle.empty()) session->command_line += " --bundle " + arguments.bundle;
  const auto bundle = place_of_bundle(arguments, *session);
  if (!bundle) return fail(bundle.error(), streams);
  if (const Status taken = arguments.from.empty() ? Status() : unpack(*session, arguments.from, streams); !taken) {
    return fail(taken.error(), streams);
  }
  const std::vector<Provider*> providers = session->outside->only({System::hyperv, System::talos, System::kubernetes});
  Scope scope;
  scope.live_objects = false;
  Observed found = look_at(*session, providers, streams, scope);
  Plan plan = make_fetch_plan(session->mask(session->spec), found);
  const bool was_there = plan.converged();
  const auto result = change(
      *session, {.planner = make_fetch_plan, .providers = providers, .first = {std::move(plan), std::move(found)}},
      streams);
  if (!result) return ExitCode::failed;
  if (result->exit_code != ExitCode::done) return result->exit_code;
  const std::vector<std::string> images = images_of_host(*session, result->found);
  if (std::ranges::none_of(images, is_image_cache)) {
    const bool has_disk = std::ranges::any_of(images, is_disk_image);
    say(streams, fmt::format("New nodes {}fetch their container images themselves.",
                             has_disk ? "with Talos before 1.12 " : "start from the ISO, and "));
  }
  streams.out << images_text(session->outside->fetched_images())
              << fmt::format("Everything that new nodes of {} need {} on this computer. tbx apply {} uses it.\n",
                             session->spec.name, was_there ? "was already" : "is now", arguments.spec)
              << std::flush;
  if (arguments.bundle.empty()) return ExitCode::done;
  if (const Status packed = pack(*session, images, *bundle, streams); !packed) return fail(packed.error(), streams);
  if (std::ranges::none_of(images, is_image_cache)) {
    say_warning(streams, "the bundle contains no container images, so the nodes still need a network to download them");
  }
  streams.out << fmt::format("On the other computer, run: tbx fetch {} --from {}\n", arguments.spec, arguments.bundle);
  return ExitCode::done;
}

}  // namespace tbx
