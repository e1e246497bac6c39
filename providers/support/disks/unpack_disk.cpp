// The only file that uses zstd.
#include "providers/support/disks/unpack_disk.h"

#include <fstream>
#include <memory>
#include <string>

#include <fmt/format.h>
#include <zstd.h>

#include "providers/support/disks/vhdx_writer.h"
#include "specs/load/load.h"

namespace tbx {

Status unpack_disk(const std::filesystem::path& packed, const std::filesystem::path& vhdx,
                   const std::stop_token& stop) {
  std::ifstream from(packed, std::ios::binary);
  if (!from) return failure(ErrorKind::rejected, fmt::format("{} can't be read", text_from_path(packed)));
  const std::unique_ptr<ZSTD_DCtx, decltype(&ZSTD_freeDCtx)> context(ZSTD_createDCtx(), ZSTD_freeDCtx);
  VhdxWriter disk(vhdx);
  std::string in(ZSTD_DStreamInSize(), '\0');
  std::string out(1U << 20U, '\0');
  std::size_t state = 1;  // zstd's last result: 0 at the end of a frame, else a size hint or an error
  while (from.read(in.data(), static_cast<std::streamsize>(in.size())), from.gcount() > 0) {
    ZSTD_inBuffer input{in.data(), static_cast<std::size_t>(from.gcount()), 0};
    bool is_full = false;
    while (input.pos < input.size || (is_full && state != 0)) {
      ZSTD_outBuffer output{out.data(), out.size(), 0};
      state = ZSTD_decompressStream(context.get(), &output, &input);
      if (ZSTD_isError(state) != 0U) {
        return failure(ErrorKind::malformed_answer,
                       fmt::format("{} can't be unpacked: {}", text_from_path(packed), ZSTD_getErrorName(state)));
      }
      disk.append({out.data(), output.pos});
      is_full = output.pos == output.size;
    }
    if (stop.stop_requested()) return failure(ErrorKind::cancelled, "interrupted while unpacking the disk image");
  }
  if (state != 0) {
    return failure(ErrorKind::malformed_answer,
                   fmt::format("{} is incomplete: its end is missing", text_from_path(packed)));
  }
  return disk.finish();
}

}  // namespace tbx
