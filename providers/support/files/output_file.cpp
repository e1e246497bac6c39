// Writes beside the file first, then renames.
#include "providers/support/files/output_file.h"

#include <fmt/format.h>

#include <cerrno>
#include <cstring>
#include <fstream>

#include "providers/support/files/draft.h"
#include "specs/load/load.h"

namespace tbx {

std::optional<std::string> write_file(const std::filesystem::path& path, std::string_view text) {
  const auto problem = [&](std::string_view why) {
    return fmt::format("{} can't be written: {}", text_from_path(path), why);
  };
  std::error_code ignored;
  if (std::filesystem::exists(path, ignored) && !std::filesystem::is_regular_file(path, ignored)) {
    // A device or a pipe, such as /dev/stdout, is written as it is.
    std::ofstream stream(path, std::ios::binary);
    stream.write(text.data(), static_cast<std::streamsize>(text.size()));
    return stream.flush() ? std::nullopt : std::optional(problem(std::strerror(errno)));
  }
  const bool is_there = std::filesystem::exists(path, ignored);
  std::error_code error;
  const std::filesystem::path target = is_there ? std::filesystem::canonical(path, error) : path;
  if (error) return problem(error.message());
  const std::filesystem::path draft = draft_beside(target);
  std::ofstream stream(draft, std::ios::binary | std::ios::trunc);
  stream.write(text.data(), static_cast<std::streamsize>(text.size()));
  stream.close();
  if (!stream) error = std::error_code(errno, std::generic_category());
  if (is_there && !error)
    std::filesystem::permissions(draft, std::filesystem::status(target, ignored).permissions(), error);
  if (!error) std::filesystem::rename(draft, target, error);
  if (!error) return {};
  std::filesystem::remove(draft, ignored);
  return problem(error.message());
}

bool is_same_file(const std::string& name, const std::string& spec_file) {
  std::error_code ignored;
  return std::filesystem::equivalent(path_from_text(name), path_from_text(spec_file), ignored);
}

Result<std::filesystem::path> place_for_output(const std::string& name, const std::string& spec_file) {
  if (is_same_file(name, spec_file)) {
    return failure(
        ErrorKind::rejected,
        fmt::format("the output would overwrite the cluster file {}: choose another name for the output", name));
  }
  std::error_code error;
  const std::filesystem::path path = path_from_text(name);
  if (std::filesystem::exists(path, error) && !std::filesystem::is_regular_file(path, error)) {
    return failure(ErrorKind::rejected, fmt::format("{} is not a regular file: use another name", name));
  }
  const std::filesystem::path place = std::filesystem::weakly_canonical(std::filesystem::absolute(path, error), error);
  if (error) return cannot_write(path, error);
  return place;
}

}  // namespace tbx
