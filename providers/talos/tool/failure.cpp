#include "providers/talos/tool/failure.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "providers/support/tools/redact.h"
#include "specs/base/plain_text.h"
#include "specs/ip.h"

namespace tbx {

namespace {

struct Meaning {
  std::string_view text;  ///< somewhere in stderr
  TalosTrouble trouble;
  ErrorKind kind;
};

/// The first match counts: specific errors come before general ones.
constexpr std::array<Meaning, 41> meanings = {{
    {"tls: certificate required", TalosTrouble::certificate_required, ErrorKind::rejected},
    {"tls: bad certificate", TalosTrouble::certificate_required, ErrorKind::rejected},
    {"x509: certificate signed by unknown authority", TalosTrouble::unknown_authority, ErrorKind::rejected},
    {"x509: certificate has expired or is not yet valid", TalosTrouble::certificate_expired, ErrorKind::rejected},
    {"tls: expired certificate", TalosTrouble::certificate_expired, ErrorKind::rejected},
    // DHCP gave the node another address, and Talos has not made a certificate for it yet.
    {"x509: certificate is valid for ", TalosTrouble::not_yet, ErrorKind::unreachable},
    {"x509: ", TalosTrouble::unknown_authority, ErrorKind::rejected},
    {"first record does not look like a TLS handshake", TalosTrouble::not_talos, ErrorKind::malformed_answer},
    {"dial tcp 127.0.0.1:2379: ", TalosTrouble::not_yet, ErrorKind::unreachable},  // Talos answers, its etcd does not
    {"connect: connection refused", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"no route to host", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"network is unreachable", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"i/o timeout", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"authentication handshake failed: context deadline exceeded", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"produced zero addresses", TalosTrouble::unreachable, ErrorKind::unreachable},
    {"authentication handshake failed", TalosTrouble::handshake_broken, ErrorKind::unreachable},
    {"error reading server preface", TalosTrouble::handshake_broken, ErrorKind::unreachable},
    {"write: broken pipe", TalosTrouble::handshake_broken, ErrorKind::unreachable},
    {"unexpected HTTP status code", TalosTrouble::not_talos, ErrorKind::malformed_answer},
    {"bootstrap is not available yet", TalosTrouble::not_yet, ErrorKind::busy},
    {"time is not in sync yet", TalosTrouble::not_yet, ErrorKind::busy},
    {"already in progress", TalosTrouble::not_yet, ErrorKind::busy},
    {"already applied and node is rebooting", TalosTrouble::not_yet, ErrorKind::busy},
    {"failed to acquire upgrade mutex", TalosTrouble::not_yet, ErrorKind::busy},
    {"code = AlreadyExists", TalosTrouble::already_exists, ErrorKind::rejected},
    {"code = NotFound", TalosTrouble::not_found, ErrorKind::rejected},
    {"code = PermissionDenied", TalosTrouble::not_authorized, ErrorKind::rejected},
    {"code = Unauthenticated", TalosTrouble::not_authorized, ErrorKind::rejected},
    {"code = Unimplemented", TalosTrouble::not_implemented, ErrorKind::rejected},
    {"code = FailedPrecondition", TalosTrouble::not_possible, ErrorKind::rejected},
    {"code = InvalidArgument", TalosTrouble::not_possible, ErrorKind::rejected},
    {"code = ResourceExhausted", TalosTrouble::not_yet, ErrorKind::busy},
    {"code = Aborted", TalosTrouble::not_yet, ErrorKind::busy},
    {"code = DeadlineExceeded", TalosTrouble::lost, ErrorKind::outcome_unknown},
    {"code = Canceled", TalosTrouble::lost, ErrorKind::outcome_unknown},
    {"code = Unavailable", TalosTrouble::lost, ErrorKind::outcome_unknown},
    {"Signal received, aborting", TalosTrouble::lost, ErrorKind::outcome_unknown},
    {"context deadline exceeded", TalosTrouble::lost, ErrorKind::outcome_unknown},
    {"unknown flag", TalosTrouble::usage, ErrorKind::rejected},
    {"unknown command", TalosTrouble::usage, ErrorKind::rejected},
    {"unknown shorthand flag", TalosTrouble::usage, ErrorKind::rejected},
}};

/// A newer talosctl warns about older nodes with each call. That is not an error.
std::string without_version_warnings(std::string text) {
  constexpr std::string_view warning = "WARNING: ";
  std::size_t at = text.find(warning);
  while (at != std::string::npos) {
    const std::size_t end = std::min(text.find('\n', at), text.size() - 1) + 1;
    const bool begins_line = at == 0 || text[at - 1] == '\n';
    if (begins_line && text.substr(at, end - at).find(" than client version ") != std::string::npos) {
      text.erase(at, end - at);
    } else {
      at = end;
    }
    at = text.find(warning, at);
  }
  return text;
}

/// An error of one node; `node` is empty if it is not named.
struct Item {
  std::string node;
  std::string_view text;
};

/// Removes "10.0.0.2: " in front of "rpc error: " and returns the node.
std::string take_node(std::string_view& item) {
  constexpr std::string_view error = ": rpc error: ";
  std::size_t colon = item.find(error);
  if (colon == std::string_view::npos || item.substr(0, colon).find(' ') != std::string_view::npos) {
    return "";
  }
  std::string node(item.substr(0, colon));
  item.remove_prefix(colon + 2);
  return node;
}

/// The items of a list of errors, without items that only begin a list of their own.
std::vector<Item> bullets_of(std::string_view text) {
  constexpr std::string_view bullet = "\n\t* ";
  std::vector<Item> items;
  for (std::size_t at = text.find(bullet); at != std::string_view::npos; at = text.find(bullet)) {
    text.remove_prefix(at + bullet.size());
    std::string_view item = trimmed(text.substr(0, text.find(bullet)));
    std::string node = take_node(item);
    if (!item.ends_with("occurred:")) items.push_back({std::move(node), item});
  }
  return items;
}

/// Reads "error from node 10.0.0.2: rpc error: ..." or "10.0.0.2: error getting server version: rpc error: ...", where
/// the node stands before the error. Empty if no node is named.
Item item_in_line(std::string_view line) {
  const std::size_t error = std::min(line.find("rpc error: "), line.size());
  std::size_t at = 0;
  while (at < error) {
    const std::string_view word = line.substr(at, line.find(' ', at) - at);
    at += word.size() + 1;
    if (word.ends_with(':') && parse_ipv4_address(word.substr(0, word.size() - 1))) {
      return {std::string(word.substr(0, word.size() - 1)),
              line.substr(error < line.size() ? error : std::min(at, error))};
    }
  }
  return {};
}

/// Up to 1.13 talosctl prints one list for all nodes that failed, from 1.14 on a line for each node.
std::vector<Item> items_of(std::string_view text) {
  std::vector<Item> items = bullets_of(text);
  const bool is_list = !items.empty();
  while (!is_list && !text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (Item item = item_in_line(trimmed(line)); !item.node.empty()) items.push_back(std::move(item));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
  }
  return items;
}

/// `get` names the failed node only by the address that it could not reach.
std::string dialled_node(std::string_view item) {
  constexpr std::string_view start = "dial tcp ";
  std::size_t at = item.find(start);
  std::size_t end = at == std::string_view::npos ? at : item.find(":50000", at);
  return end == std::string_view::npos ? "" : std::string(item.substr(at + start.size(), end - at - start.size()));
}

/// The text after the last "desc = ", without the quotes that gRPC puts around a transport error.
std::string_view description_of(std::string_view item) {
  constexpr std::string_view start = "desc = ";
  std::size_t at = item.rfind(start);
  if (at == std::string_view::npos) {
    return item;
  }
  item.remove_prefix(at + start.size());
  constexpr std::string_view transport = "transport: ";
  if (item.starts_with('"') && item.ends_with('"') && item.size() > 1) {
    item = item.substr(1, item.size() - 2);
  }
  return item.starts_with(transport) ? item.substr(transport.size()) : item;
}

/// One line for people: the error of each node, or else the first line.
std::string sentence_of(std::string_view text) {
  const std::vector<Item> items = items_of(text);
  if (items.empty()) {
    std::string_view whole = trimmed(text);
    return std::string(description_of(trimmed(whole.substr(0, whole.find("\n")))));
  }
  std::string sentence;
  for (const Item& item : items) {
    sentence += sentence.empty() ? "" : "; ";
    sentence += fmt::format("{}{}{}", item.node, item.node.empty() ? "" : ": ", description_of(item.text));
  }
  return sentence;
}

/// "1 error occurred:\n lstat …: no such file or directory" has its item on a line of its own, without a bullet.
std::string_view without_list_head(std::string_view text) {
  constexpr std::string_view head = "1 error occurred:\n ";
  std::size_t at = text.find(head);
  return at == std::string_view::npos ? text : text.substr(at + head.size());
}

TalosFailure classify_one(std::string_view redacted, std::string_view what) {
  auto meaning = std::ranges::find_if(
      meanings, [&](const Meaning& each) { return redacted.find(each.text) != std::string_view::npos; });
  TalosTrouble trouble = meaning == meanings.end() ? TalosTrouble::other : meaning->trouble;
  ErrorKind kind = meaning == meanings.end() ? ErrorKind::rejected : meaning->kind;
  std::string sentence = sentence_of(without_list_head(redacted));
  if (sentence.empty()) {
    sentence = "it failed without an error message";
  }
  return {trouble, "", Error{kind, fmt::format("{}: {}", what, sentence), std::string(trimmed(redacted))}};
}

}  // namespace

TalosFailure classify_failure(std::string_view stderr_text, std::string_view what) {
  const std::string redacted = without_version_warnings(redact(stderr_text));
  TalosFailure failure = classify_one(redacted, what);
  if (const std::vector<Item> items = items_of(redacted); items.size() == 1) {
    failure.node = items.front().node;
  }
  return failure;
}

std::vector<TalosFailure> partial_failures(std::string_view stderr_text, std::string_view what) {
  const std::string redacted = without_version_warnings(redact(stderr_text));
  std::vector<TalosFailure> failures;
  for (const Item& item : items_of(redacted)) {
    failures.push_back(classify_one(item.text, what));
    failures.back().node = item.node.empty() ? dialled_node(item.text) : item.node;
  }
  return failures;
}

}  // namespace tbx
