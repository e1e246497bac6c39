// Builds the archive that people attach to a bug report. It holds tbx's diagnostics, with all names replaced.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "cli/commands/doctor/examine.h"
#include "engine/facts/observed.h"
#include "engine/views/doctor/render_findings.h"
#include "providers/support/files/write_archive.h"

namespace tbx {

struct BugReport {
  const Examined& examined;
  const Diagnosis& diagnosis;
  const ClusterSpec* spec = nullptr;  ///< null if the user named no cluster file
  const Observed* found = nullptr;    ///< null if the cluster was not observed
  std::filesystem::path call_log;     ///< if empty, tbx takes the newest log beside the cluster file
  std::filesystem::path own_log;      ///< the log of this doctor run's calls; empty if they are in `call_log`
};

/// Returns the archive's files: findings, versions, the host's answers, the log of calls, the last journal and the
/// cluster's state. People, computers, clusters and companies get pseudonyms, which are the same in all files.
std::vector<ArchiveMember> members_of(const BugReport& report);

}  // namespace tbx
