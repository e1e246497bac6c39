// Boot images and disks.
#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "providers/hyperv/perform.h"
#include "providers/support/disks/vhdx_places.h"
#include "providers/support/files/draft.h"
#include "providers/support/process/poll.h"
#include "specs/base/json_place.h"
#include "specs/load/load.h"
#include "specs/quantity.h"

namespace tbx {

namespace {

namespace fs = std::filesystem;
using nlohmann::json;

/// Each request downloads for this long. The next one continues where it stopped.
constexpr double seconds_of_a_request = 15;
/// For a server that can't continue in the middle of a file, one request downloads all of it.
constexpr double seconds_to_the_end = 1500;
constexpr double seconds_to_download = seconds_to_the_end + 100;
/// A disk image has some hundred MB, and other programs write to the same drive.
constexpr double seconds_to_copy = 100;
/// The script waits while a virus scanner holds the file.
constexpr double seconds_to_delete = 90;

struct ImageSource {
  std::string file;  ///< in the host's cache; an ISO goes by its name without the ending
  std::string url;
  std::string sums_url;      ///< what sha256sum prints, of this image and maybe others
  bool must_verify = false;  ///< an image that it does not name is not taken
};

/// `image`: "v1.12.4-amd64", "v1.12.4-amd64.vhdx" or "v1.12.4-amd64-0a1b2c3d". Without a schematic the image comes from
/// the Talos release, which publishes checksums. With one it comes from the Image Factory, which has checksums only for
/// some customers (402 Payment Required). Source: siderolabs/image-factory, docs/api.md, "Checksums"; the assets of
/// siderolabs/talos' releases.
ImageSource image_source(const ClusterSpec& spec, const std::string& image) {
  const std::size_t dash = image.find('-');
  const std::string version = image.substr(0, dash);
  const std::string arch = image.substr(dash + 1, image.find_first_of("-.", dash + 1) - dash - 1);
  if (spec.schematic.empty()) {
    const std::string release = "https://github.com/siderolabs/talos/releases/download/" + version;
    const bool is_disk = is_disk_image(image);
    return {is_disk ? fmt::format("{}-{}.raw.zst", version, arch) : image,
            fmt::format("{}/metal-{}.{}", release, arch, is_disk ? "raw.zst" : "iso"), release + "/sha256sum.txt",
            true};
  }
  const std::string url =
      fmt::format("https://factory.talos.dev/image/{}/{}/metal-{}.iso", spec.schematic, version, arch);
  return {image, url, url + ".sha256", false};
}

std::string progress(std::int64_t bytes, std::int64_t total) {
  return total > 0 ? fmt::format("{} of {} MB", bytes / mebibyte, total / mebibyte)
                   : fmt::format("{} MB", bytes / mebibyte);
}

/// Returns the path of the image on the host.
Result<std::string> fetch_image(const HostWork& work, const std::string& image) {
  const ImageSource source = image_source(work.context.spec, image);
  if (!source.must_verify) work.context.waiting_for("the Image Factory may have to build this image first");
  // Each request continues with the part that is there, whatever happened to the request before.
  while (true) {
    auto answer = work.ask("image-fetch",
                           {{"image", source.file},
                            {"url", source.url},
                            {"sumsUrl", source.sums_url},
                            {"mustVerify", source.must_verify},
                            {"seconds", seconds_of_a_request},
                            {"secondsToTheEnd", seconds_to_the_end}},
                           ToolEffect::looks, seconds_to_download);
    if (!answer) return tl::unexpected(answer.error());
    if (at(*answer, {"done"}) == true) return text_at(*answer, {"path"});
    work.context.waiting_for(progress(number_at(*answer, {"bytes"}), number_at(*answer, {"total"})));
    if (work.stop.stop_requested()) return failure(ErrorKind::cancelled, "interrupted while downloading the image");
  }
}

/// `packed_path`: where the host has v1.12.4-amd64.raw.zst. The unpacked image takes its place.
Status unpack(const HostWork& work, const std::string& packed_path, const std::string& image) {
  if (!work.makers.unpack_disk)
    return failure(ErrorKind::rejected, "this tbx can't unpack disk images: set talos.boot to iso");
  work.context.waiting_for("the image is being unpacked");
  const auto packed = work.files.get(packed_path, work.stop);
  if (!packed) return tl::unexpected(packed.error());
  const std::string disk_path = host_path_beside(packed_path, image);
  const fs::path disk = work.files.local_file(disk_path);
  remove_left_drafts(disk.parent_path());
  Status unpacked = work.makers.unpack_disk(*packed, draft_beside(disk), work.stop);
  if (unpacked) unpacked = keep_draft_unless_there(disk);
  std::error_code ignored;
  fs::remove(draft_beside(disk), ignored);
  // The apply of another cluster may have unpacked the same image and removed the packed file.
  if (!unpacked && !fs::exists(disk, ignored)) return unpacked;
  return work.files.put(disk_path, work.stop).map([&] { work.files.remove(packed_path); });
}

/// Removes media for former versions of the cluster file, whose names differ only in the last part. A medium that is in
/// the drive of a VM stays.
void remove_older(const HostWork& work, const std::string& medium_path) {
  const std::vector<Machine>& machines = work.context.found.host.machines;
  const auto is_in_use = [&](const std::string& name) {
    return std::ranges::find(machines, name.substr(0, name.rfind('.')), &Machine::image_cache) != machines.end();
  };
  const std::string own_name = text_from_path(work.files.local_file(medium_path).filename());
  const std::string beginning = own_name.substr(0, own_name.rfind('-') + 1);
  for (const std::string& name : work.files.names_beside(medium_path)) {
    const bool is_older = name.starts_with(beginning) && name.size() == own_name.size() && name != own_name;
    if (is_older && !is_in_use(name)) work.files.remove(host_path_beside(medium_path, name));
  }
}

}  // namespace

Status perform(const HostWork& work, const DownloadImage& op) {
  const bool is_there = std::ranges::binary_search(work.context.found.host.images, op.target);
  if (is_there) return {};
  const auto fetched = fetch_image(work, op.target);
  if (!fetched) return tl::unexpected(fetched.error());
  return is_disk_image(op.target) ? unpack(work, *fetched, op.target) : Status();
}

Status perform(const HostWork& work, const FetchImages& op) {
  if (std::ranges::binary_search(work.context.found.host.images, op.image_cache)) return {};
  if (!work.makers.fetch_images)
    return failure(ErrorKind::rejected,
                   "this build of tbx can't download container images in advance: use a release of tbx");
  const auto place = work.ask("image-place", {{"image", op.image_cache}}, ToolEffect::looks);
  if (!place) return tl::unexpected(place.error());
  const std::string medium_path = text_at(*place, {"path"});
  const fs::path medium = work.files.local_file(medium_path);
  remove_left_drafts(medium.parent_path());
  Status fetched = work.makers.fetch_images(op, work.context, draft_beside(medium), work.stop);
  if (fetched) fetched = keep_draft_unless_there(medium);
  if (fetched) fetched = work.files.put(medium_path, work.stop);
  if (fetched) remove_older(work, medium_path);
  std::error_code ignored;
  if (!fetched) fs::remove(draft_beside(medium), ignored);
  return fetched;
}

Status perform(const HostWork& work, const CreateDisk& op) {
  return work.change("disk-create", op.target,
                     {{"sizeBytes", op.size_gib * gibibyte},
                      {"mark", work.new_mark_text(*op.mark)},
                      {"image", op.mark->image},
                      {"sizePlace", vhdx_size_place},
                      {"idPlace", vhdx_id_place}},
                     seconds_to_copy);
}

Status perform(const HostWork& work, const GrowDisk& op) {
  return work.change("disk-grow", op.target, {{"path", op.path}, {"sizeBytes", op.size_gib * gibibyte}});
}

Status perform(const HostWork& work, const DeleteDisk& op) {
  return work.change("disk-delete", op.target, {{"path", op.path}}, seconds_to_delete);
}

}  // namespace tbx
