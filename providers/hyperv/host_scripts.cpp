#include "providers/hyperv/host_scripts.h"

#include <map>
#include <mutex>

#include "specs/base/assertion.h"
#include "specs/embedded.h"

namespace tbx {

const std::string& host_script(std::string_view name) {
  static std::mutex mutex;
  static std::map<std::string, std::string, std::less<>> texts;
  std::lock_guard lock(mutex);
  auto place = texts.find(name);
  if (place == texts.end()) {
    const std::string_view own = embedded_script(name);
    TBX_ASSERT(!own.empty(), "this tbx lacks one of its PowerShell scripts");
    place = texts.emplace(std::string(name), std::string(embedded_script("common")) + "\n" + std::string(own)).first;
  }
  return place->second;
}

}  // namespace tbx
