// Plans always write a cluster's folder as `_out/<cluster>`. These functions replace that with the folder's real path,
// relative to the working folder.
#pragma once

#include <filesystem>
#include <string>

#include "engine/plan/plan.h"
#include "engine/run/converge.h"
#include "engine/views/explain/explain.h"

namespace tbx {

/// Returns the path with the separators of this operating system.
std::string shown_path(std::filesystem::path path);

/// Replaces each `_out/<cluster>/…` in the text with the real path, quoted so that it can be pasted into a shell.
std::string with_folder_as_seen(const std::string& text, const std::string& cluster,
                                const std::filesystem::path& folder);

/// These apply with_folder_as_seen() to each reason of a plan or result, and to each line of an explanation.
void name_folder_as_seen(Plan& plan, const std::filesystem::path& folder);
void name_folder_as_seen(ConvergeResult& result, const std::filesystem::path& folder);
void name_folder_as_seen(Explanation& explanation, const std::string& cluster, const std::filesystem::path& folder);

}  // namespace tbx
