#include "providers/support/images/image_store.h"

#include <fstream>
#include <iterator>
#include <vector>

#include <fmt/format.h>

#include "providers/support/files/draft.h"
#include "providers/support/images/file_sum.h"
#include "specs/base/sha256.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// This deadline is long enough for the largest image of an addon on a slow connection.
constexpr double seconds_for_an_image = 3600;
constexpr std::size_t digits = 16;

std::int64_t bytes_below(const fs::path& folder) {
  std::int64_t bytes = 0;
  std::error_code error;
  for (fs::recursive_directory_iterator entry(folder, error), end; !error && entry != end; entry.increment(error)) {
    std::error_code vanished;
    const auto size = entry->is_regular_file(vanished) ? entry->file_size(vanished) : 0;
    if (!vanished) bytes += static_cast<std::int64_t>(size);
  }
  return bytes;
}

/// The manifest of a tag is in a file named after the tag, beside files about its signature.
std::string digest_in(const fs::path& folder, const std::string& image) {
  if (const std::size_t at = image.find('@'); at != std::string::npos) return image.substr(at + 1);
  const fs::path tag = image.substr(image.rfind(':') + 1);
  std::error_code error;
  for (fs::recursive_directory_iterator entry(folder / "manifests", error), end; !error && entry != end;
       entry.increment(error)) {
    if (entry->path().parent_path().filename() != "reference" || entry->path().filename() != tag) continue;
    std::ifstream manifest(entry->path(), std::ios::binary);
    const std::string text{std::istreambuf_iterator<char>(manifest), {}};
    return "sha256:" + sha256_hex(text);
  }
  return {};
}

/// Blobs and layers are named after their checksums: "sha256-…" or "sha256:…".
bool is_whole(const fs::path& file) {
  constexpr std::size_t digits_of_sum = 64;
  const std::string name = text_from_path(file.filename());
  return name.size() > digits_of_sum && sum_of_file(file) == name.substr(name.size() - digits_of_sum);
}

/// talosctl accepts an empty or incomplete layer as complete.
void remove_damaged_layers(const fs::path& layers) {
  std::vector<fs::path> damaged;
  std::error_code error;
  for (fs::directory_iterator entry(layers, error), end; !error && entry != end; entry.increment(error)) {
    if (!is_whole(entry->path())) damaged.push_back(entry->path());
  }
  for (const fs::path& layer : damaged) fs::remove(layer, error);
}

bool has_whole_blobs(const fs::path& image) {
  std::error_code error;
  bool is_any = false;
  for (fs::directory_iterator entry(image / "blob", error), end; !error && entry != end; entry.increment(error)) {
    if (!is_whole(entry->path())) return false;
    is_any = true;
  }
  return is_any && !error;
}

/// A folder that is removed with this object, since a killed talosctl leaves half an image behind. Its name is short:
/// Windows takes paths of 260 letters at most, and talosctl creates deep folders in it.
class Workshop {
 public:
  Workshop(const fs::path& store, const std::string& image) : folder_(draft_beside(store / image.substr(0, 6), kind)) {
    remove_left_drafts(store, kind);
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
    fs::create_directories(folder_, ignored);
  }
  ~Workshop() {
    std::error_code ignored;
    fs::remove_all(folder_, ignored);
  }
  Workshop(const Workshop&) = delete;
  Workshop& operator=(const Workshop&) = delete;

  const fs::path& folder() const { return folder_; }
  fs::path image() const { return folder_ / "image"; }

 private:
  static constexpr std::string_view kind = "-";
  fs::path folder_;
};

}  // namespace

Result<StoredImage> ImageStore::fetch(const std::string& image, const std::stop_token& stop) const {
  const std::string name = sha256_hex(fmt::format("{} {}", image, arch_)).substr(0, digits);
  const fs::path folder = folder_ / name;
  std::error_code error;
  if (!fs::exists(folder, error)) {
    if (Status brought = bring(image, name, stop); !brought) return tl::unexpected(brought.error());
  }
  return StoredImage{image, digest_in(folder, image), bytes_below(folder / "blob"), folder};
}

Status ImageStore::bring(const std::string& image, const std::string& name, const std::stop_token& stop) const {
  constexpr int most_attempts = 4;
  const fs::path folder = folder_ / name;
  const fs::path layers = fs::path(folder) += ".layers";
  std::error_code error;
  fs::create_directories(layers, error);
  if (error) return cannot_write(layers, error);
  for (int attempt = 1; attempt <= most_attempts; ++attempt) {
    remove_damaged_layers(layers);
    const Workshop workshop(folder_, name);
    const Result<CommandOutput> fetched = tools_.run(call_for(image, workshop.folder(), layers), stop);
    if (!fetched) return tl::unexpected(fetched.error());
    const bool is_there = fetched->exit_code == 0 && has_whole_blobs(workshop.image());
    if (is_there) fs::rename(workshop.image(), folder, error);
    // Another tbx may have fetched the same image in the meantime.
    std::error_code ignored;
    if (fs::exists(folder, ignored)) {
      fs::remove_all(layers, ignored);
      return {};
    }
    // A virus scanner may still have a file open. The layers are here already, so another attempt takes a moment.
    if (is_there && attempt == most_attempts) return cannot_write(folder, error);
    if (fetched->exit_code != 0) {
      return failure(ErrorKind::rejected, fmt::format("talosctl can't fetch {}", image), fetched->err);
    }
  }
  return failure(
      ErrorKind::unreachable,
      fmt::format("{} arrived damaged several times: its registry or a proxy interrupts the download", image),
      "The image layers that were fully downloaded are kept: run the same command again to continue.");
}

ToolCall ImageStore::call_for(const std::string& image, const fs::path& workshop, const fs::path& layers) const {
  // talosctl collects an image in the folder for temporary files and then renames it, which works only on the same
  // drive. Source: Talos 1.12, pkg/imager/cache/cache.go.
  const std::string temporary = text_from_path(workshop);
  return {.tool = "talosctl",
          .arguments = {"image", "cache-create", "--images=" + image, "--platform=linux/" + arch_, "--layout=flat",
                        "--image-layer-cache-path=" + text_from_path(layers),
                        "--image-cache-path=" + text_from_path(workshop / "image")},
          .environment = {{"TMPDIR", temporary}, {"TMP", temporary}, {"TEMP", temporary}},
          .deadline_seconds = seconds_for_an_image};
}

std::int64_t ImageStore::bytes() const { return bytes_below(folder_); }

}  // namespace tbx
