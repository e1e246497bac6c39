#include "providers/hyperv/hyperv_failure.h"

#include <array>
#include <string>
#include <string_view>

#include <fmt/format.h>

namespace tbx {

namespace {

struct OwnWord {
  std::string_view prefix;  ///< of what a script of ours throws
  ErrorKind kind;
  std::string_view rule = {};  ///< that refuses
};

constexpr std::array own_words{
    OwnWord{"TBX_NOT_OURS ", ErrorKind::refused, "not-ours"},
    OwnWord{"TBX_ELSEWHERE ", ErrorKind::refused, "disk-elsewhere"},
    OwnWord{"TBX_TAKEN ", ErrorKind::refused, "address-taken"},
    OwnWord{"TBX_HAS_DATA ", ErrorKind::refused, "identity"},
    OwnWord{"TBX_BUSY ", ErrorKind::busy},
    OwnWord{"TBX_ABSENT ", ErrorKind::rejected},
    OwnWord{"TBX_NO_IMAGE ", ErrorKind::rejected},
    OwnWord{"TBX_CRITICAL ", ErrorKind::rejected},
    // A checkpoint of a long backup, or one that the user wants: waiting some seconds does not help.
    OwnWord{"TBX_CHECKPOINT ", ErrorKind::rejected},
};

struct Meaning {
  std::string_view sign;  ///< the error's ID, or all of it before a comma, or the code of its message
  ErrorKind kind;
  std::string_view told;
};

constexpr std::string_view no_memory =
    "the host does not have enough free memory for the VM: close programs, stop other VMs, or give the nodes less "
    "memory";
constexpr std::string_view no_rights =
    "this user may not use Hyper-V: run tbx as administrator, or join the group Hyper-V Administrators "
    "(S-1-5-32-578) and log on again";
constexpr std::string_view no_module =
    "PowerShell's module Hyper-V is missing, or a policy forbids it (Import-Module Hyper-V tells which). To install "
    "it, run Enable-WindowsOptionalFeature -Online -FeatureName Microsoft-Hyper-V-Management-PowerShell";

constexpr std::string_view no_access =
    "access is denied: run tbx as administrator, and give the Windows account SYSTEM read access to the folder of the "
    "disks and images";

/// The first match counts. Sources: the fact sheets of minikube, multipass, vagrant and packer on these codes.
constexpr std::array meanings{
    Meaning{"OutOfMemory", ErrorKind::rejected, no_memory},
    Meaning{"0x8007000E", ErrorKind::rejected, no_memory},
    Meaning{"0x800705AA", ErrorKind::rejected, no_memory},
    Meaning{"0x80070020", ErrorKind::busy, "another program, such as a virus scanner or a backup, has locked a file"},
    Meaning{"0x80070497", ErrorKind::busy, "another program, such as a virus scanner or a backup, is reading a file"},
    Meaning{"0x800700AA", ErrorKind::busy, "the disk is mounted on the host: unmount it with Dismount-VHD"},
    Meaning{"0x80070050", ErrorKind::rejected, "a file with this name already exists: move it away"},
    Meaning{"0x80070070", ErrorKind::rejected, "the drive is full: make room, or set hyperv.path to another drive"},
    Meaning{"0xC03A001A", ErrorKind::rejected,
            "the folder is compressed or encrypted, and Hyper-V can't open virtual disks there: set hyperv.path to "
            "another folder"},
    Meaning{
        "0x80070299", ErrorKind::rejected,
        "the drive's file system (exFAT?) can't hold such a virtual disk: set hyperv.path to an NTFS or ReFS drive"},
    Meaning{"0x800700CE", ErrorKind::rejected,
            "the path is too long for Windows: set hyperv.path to a folder with a shorter path"},
    Meaning{"0x80070005", ErrorKind::rejected, no_access},
    // Start-VM reports this without a code: source minikube#6346, #12555.
    Meaning{"AccessDenied", ErrorKind::rejected, no_access},
    // Source: Microsoft's KB2779204.
    Meaning{"0x80070569", ErrorKind::rejected,
            "a group policy denies the VMs the right \"Log on as a service\": add NT VIRTUAL MACHINE\\Virtual Machines "
            "to that policy. Until then, gpupdate /force and Restart-Service vmms may help"},
    Meaning{"Unspecified,Microsoft.HyperV.PowerShell.Commands.GetVM", ErrorKind::rejected, no_rights},
    Meaning{"Unspecified,Microsoft.HyperV.PowerShell.Commands.GetVMSwitch", ErrorKind::rejected, no_rights},
    // The error when Get-VMSwitch lists all switches and finds none: source minikube#12645.
    Meaning{"ObjectNotFound,Microsoft.HyperV.PowerShell.Commands.GetVMSwitch", ErrorKind::rejected,
            "Hyper-V's management service does not respond correctly: run Restart-Service vmms, or run tbx as "
            "administrator"},
    Meaning{"InvalidState", ErrorKind::busy, "Hyper-V can't do this in the VM's present state"},
    // The error when the scripts call a command with the module's name in front: source PowerShell,
    // CommandDiscovery.cs.
    Meaning{"CouldNotAutoLoadModule", ErrorKind::rejected, no_module},
    Meaning{"CommandNotFoundException", ErrorKind::rejected, no_module},
    Meaning{"ScriptContainedMaliciousContent", ErrorKind::rejected,
            "a virus scanner stopped a script of tbx: see the scanner's history (Windows Security, Protection "
            "history), and allow tbx there"},
};

bool fits(const Meaning& meaning, const PowerShellFailure& failure) {
  const bool begins_so = failure.id.starts_with(meaning.sign);
  return failure.code == meaning.sign ||
         (begins_so && (failure.id.size() == meaning.sign.size() || failure.id[meaning.sign.size()] == ','));
}

}  // namespace

Error hyperv_error(const PowerShellError& failed) {
  if (!failed.failure) return failed.error;
  const PowerShellFailure& failure = *failed.failure;
  Error error = failed.error;
  for (const OwnWord& word : own_words) {
    if (failure.message.starts_with(word.prefix)) {
      return {word.kind, failure.message.substr(word.prefix.size()), std::string(word.rule)};
    }
  }
  error.message = "Hyper-V refused: " + failure.message;
  error.detail = fmt::format("{} ({}), line {} of the script", failure.id, failure.category, failure.line);
  for (const Meaning& meaning : meanings) {
    if (!fits(meaning, failure)) continue;
    error.kind = meaning.kind;
    error.message = std::string(meaning.told);
    error.detail = failure.message + "\n" + error.detail;
    break;
  }
  return error;
}

}  // namespace tbx
