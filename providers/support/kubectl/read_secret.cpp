#include "providers/support/kubectl/read_secret.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "providers/store/api_server.h"
#include "providers/store/credentials.h"
#include "providers/support/kubectl/kubectl.h"
#include "specs/base/base64.h"
#include "specs/base/json_place.h"

namespace tbx {

namespace {

/// The deadline is short, because the user is waiting and the password may also be in the cluster file.
constexpr double deadline_seconds = 8;

}  // namespace

Result<std::map<std::string, std::string>> read_secret(Tools& tools, const std::filesystem::path& credentials,
                                                       const std::string& namespace_name, const std::string& name) {
  const std::string address = address_in(CredentialReader(credentials).observe().kubeconfig_server);
  if (address.empty()) return failure(ErrorKind::unreachable, "there is no kubeconfig yet");
  const Kubectl kubectl(tools, credentials);
  ToolCall call = kubectl.look(address, {"get", "secret", name, "--namespace=" + namespace_name, "--output=json"});
  call.deadline_seconds = deadline_seconds;
  const auto printed = kubectl.ask(call);
  if (!printed) return tl::unexpected(printed.error().error);
  const nlohmann::json secret = nlohmann::json::parse(*printed, nullptr, false);
  std::map<std::string, std::string> values;
  for (const auto& [key, value] : at(secret, {"data"}).items()) {
    if (value.is_string()) values[key] = from_base64(value.get<std::string>()).value_or("");
  }
  return values;
}

}  // namespace tbx
