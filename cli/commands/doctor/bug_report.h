// The archive that people attach to a bug report: what tbx knows about the trouble, without names.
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
  const ClusterSpec* spec = nullptr;  ///< null: no file was named
  const Observed* found = nullptr;    ///< null: nothing was looked at
  std::filesystem::path call_log;     ///< empty: the newest beside the cluster file, if any
  std::filesystem::path own_log;      ///< calls of this tbx doctor; empty: they are in the other log
};

/// Findings, versions, what the host told, the log of calls, the last journal, and what was found of the cluster.
/// People, computers, clusters and companies have other names in it, the same in all files.
std::vector<ArchiveMember> members_of(const BugReport& report);

}  // namespace tbx
