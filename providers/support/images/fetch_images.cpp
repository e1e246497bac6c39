#include "providers/support/images/fetch_images.h"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <iterator>
#include <mutex>
#include <set>
#include <thread>

#include <fmt/format.h>

#include "providers/support/images/archive_writer.h"
#include "providers/support/process/parallel.h"
#include "specs/load/load.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;

/// Images download in parallel, because a single download often waits for its registry between two layers.
constexpr std::size_t images_at_once = 3;
/// Talos looks at each volume whose label begins with TALOS_. Source: Talos 1.12,
/// internal/app/machined/pkg/controllers/cri/image_cache_config.go.
constexpr const char* label = "TALOS_IMAGES";
constexpr std::int64_t megabyte = 1'000'000;

Result<std::vector<std::string>> names_of_all(const ImageSources& sources, const FetchImages& wish,
                                              const ClusterSpec& spec, const std::stop_token& stop) {
  auto names = images_of_kubernetes(sources.tools, sources.talosctl, spec, wish.kubernetes_version, stop);
  if (!names) return names;
  auto of_charts = sources.images_of_charts(spec, wish.kubernetes_version, stop);
  if (!of_charts) return of_charts;
  std::ranges::move(*of_charts, std::back_inserter(*names));
  std::ranges::sort(*names);
  names->erase(std::unique(names->begin(), names->end()), names->end());
  return names;
}

/// Reports the progress, and gives up when nothing arrives any more: talosctl itself would try for half an hour.
class Watch {
 public:
  Watch(const ImageStore& store, std::size_t count, const ApplyContext& context, const std::stop_token& stop)
      : store_(store),
        count_(count),
        context_(context),
        on_stop_(stop, [this] { give_up_.request_stop(); }),
        ticker_([this](const std::stop_token& end) { tick(end); }) {}

  std::stop_token stop() const { return give_up_.get_token(); }
  bool has_given_up() const { return has_given_up_; }
  void one_is_there() { ++there_; }
  void one_failed() { give_up_.request_stop(); }

 private:
  void tick(const std::stop_token& end) {
    constexpr auto between_looks = std::chrono::seconds(2);
    constexpr auto patience = std::chrono::minutes(2);
    const std::int64_t before = store_.bytes();
    std::int64_t last = before;
    auto came_at = std::chrono::steady_clock::now();
    std::unique_lock lock(mutex_);
    while (!wake_.wait_for(lock, end, between_looks, [&] { return end.stop_requested(); })) {
      const std::int64_t now = store_.bytes();
      if (now != last) came_at = std::chrono::steady_clock::now();
      last = now;
      context_.waiting_for(fmt::format("{} of {} images, {} MB", there_.load(), count_,
                                       std::max<std::int64_t>(now - before, 0) / megabyte));
      if (std::chrono::steady_clock::now() < came_at + patience) continue;
      has_given_up_ = true;
      give_up_.request_stop();
    }
  }

  const ImageStore& store_;
  const std::size_t count_;
  const ApplyContext& context_;
  std::stop_source give_up_;
  std::atomic<bool> has_given_up_ = false;
  std::atomic<std::size_t> there_ = 0;
  std::mutex mutex_;
  std::condition_variable_any wake_;
  std::stop_callback<std::function<void()>> on_stop_;
  std::jthread ticker_;
};

/// The first error stops the other downloads, which then only report that they were cancelled.
Error worst_of(const std::vector<Result<StoredImage>>& images, const std::vector<std::string>& names,
               const Watch& watch) {
  const auto is_cause = [](const Result<StoredImage>& image) {
    return !image && image.error().kind != ErrorKind::cancelled;
  };
  const auto is_there = [](const Result<StoredImage>& image) { return image.has_value(); };
  const auto cause = std::ranges::find_if(images, is_cause);
  if (cause != images.end()) return cause->error();
  if (!watch.has_given_up()) return {ErrorKind::cancelled, "interrupted while downloading container images", ""};
  const auto missing = static_cast<std::size_t>(std::ranges::find_if_not(images, is_there) - images.begin());
  return {ErrorKind::unreachable,
          fmt::format("the download of {} made no progress for two minutes: check that the image exists and that its "
                      "registry can be reached",
                      names[missing]),
          "What was downloaded is kept: run the same command again to continue."};
}

/// Deletes a stored image with a wrong checksum. The image arrived complete, so the drive has damaged it.
tl::unexpected<Error> damaged(const StoredImage& image) {
  std::error_code ignored;
  fs::remove_all(image.folder, ignored);
  return failure(
      ErrorKind::malformed_answer,
      fmt::format(
          "the stored copy of {} was damaged, so tbx has deleted it: run the same command again to download the image",
          image.name));
}

tl::unexpected<Error> cannot_read(const fs::path& folder, const std::error_code& why) {
  return failure(ErrorKind::rejected, fmt::format("{} can't be read: {}", text_from_path(folder), why.message()));
}

/// Writes each layer once, even if several images have it.
Status write_medium(const std::vector<StoredImage>& images, const fs::path& iso, const std::stop_token& stop) {
  ArchiveWriter medium(iso, ArchiveWriter::Format::iso9660, label);
  std::set<std::string> written;
  for (const StoredImage& image : images) {
    std::error_code error;
    for (fs::recursive_directory_iterator entry(image.folder, error), end; !error && entry != end;
         entry.increment(error)) {
      const std::string name = "imagecache/" + entry->path().lexically_relative(image.folder).generic_string();
      std::error_code vanished;
      if (!entry->is_regular_file(vanished) || !written.insert(name).second) continue;
      const auto sum = medium.add_file(name, entry->path(), stop);
      if (!sum) return tl::unexpected(sum.error());
      if (entry->path().parent_path().filename() == "blob" && !name.ends_with(*sum)) return damaged(image);
    }
    if (error) return cannot_read(image.folder, error);
  }
  return medium.finish();
}

}  // namespace

Result<std::vector<StoredImage>> fetch_images(const ImageSources& sources, const FetchImages& wish,
                                              const ApplyContext& context, const fs::path& iso,
                                              const std::stop_token& stop) {
  if (sources.store.empty()) {
    return failure(ErrorKind::rejected,
                   "tbx has no folder to store images in: set the environment variable LOCALAPPDATA (on Linux HOME) to "
                   "the full path of a folder");
  }
  context.waiting_for("the charts are being rendered, to find the images that they need");
  const auto names = names_of_all(sources, wish, context.spec, stop);
  if (!names) return tl::unexpected(names.error());
  const ImageStore store(sources.tools, sources.store, wish.arch);
  std::vector<Result<StoredImage>> fetched(names->size());
  {
    Watch watch(store, names->size(), context, stop);
    in_parallel(names->size(), images_at_once, [&](std::size_t i) {
      fetched[i] = store.fetch((*names)[i], watch.stop());
      fetched[i] ? watch.one_is_there() : watch.one_failed();
    });
    if (!std::ranges::all_of(fetched, &Result<StoredImage>::has_value))
      return tl::unexpected(worst_of(fetched, *names, watch));
  }
  std::vector<StoredImage> images;
  for (Result<StoredImage>& image : fetched) images.push_back(*std::move(image));
  context.waiting_for("the images are being written to an ISO file");
  const Status is_written = write_medium(images, iso, stop);
  return is_written ? Result<std::vector<StoredImage>>(std::move(images)) : tl::unexpected(is_written.error());
}

}  // namespace tbx
