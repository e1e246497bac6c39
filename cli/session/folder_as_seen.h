// Plans call the folder of a cluster's files `_out/<cluster>`, whoever reads them. People are told where that is from
// here.
#pragma once

#include <filesystem>
#include <string>

#include "engine/plan/plan.h"
#include "engine/run/converge.h"
#include "engine/views/explain/explain.h"

namespace tbx {

/// With the slashes of the system.
std::string shown_path(std::filesystem::path path);

/// A text with the real place of each file that it calls `_out/<cluster>/…`, fit to be pasted into a shell.
std::string with_folder_as_seen(const std::string& text, const std::string& cluster,
                                const std::filesystem::path& folder);

/// The same for all reasons in it.
void name_folder_as_seen(Plan& plan, const std::filesystem::path& folder);
void name_folder_as_seen(ConvergeResult& result, const std::filesystem::path& folder);
void name_folder_as_seen(Explanation& explanation, const std::string& cluster, const std::filesystem::path& folder);

}  // namespace tbx
