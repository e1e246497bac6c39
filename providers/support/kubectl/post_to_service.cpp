#include "providers/support/kubectl/post_to_service.h"

#include <fmt/format.h>

#include "providers/store/api_server.h"
#include "providers/store/credentials.h"
#include "providers/support/kubectl/kubectl.h"

namespace tbx {

Status post_to_service(Tools& tools, const std::filesystem::path& credentials, const ServicePath& to, std::string body,
                       std::stop_token stop) {
  const std::string address = address_in(CredentialReader(credentials).observe().kubeconfig_server);
  if (address.empty()) return failure(ErrorKind::unreachable, "there is no kubeconfig yet");
  const Kubectl kubectl(tools, credentials);
  ToolCall call = kubectl.look(address, {"create",
                                         fmt::format("--raw=/api/v1/namespaces/{}/services/{}:{}/proxy{}",
                                                     to.namespace_name, to.service, to.port, to.path),
                                         "--filename=-"});
  call.input = std::move(body);
  const auto printed = kubectl.ask(call, std::move(stop));
  if (printed) return {};
  if (printed.error().trouble == KubernetesTrouble::not_found) {
    return failure(
        ErrorKind::rejected,
        fmt::format("the service {}/{} does not serve {}. If you have edited the cluster's file, run tbx apply",
                    to.namespace_name, to.service, to.path));
  }
  return tl::unexpected(printed.error().error);
}

}  // namespace tbx
