#include "specs/load/outside_values.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "specs/secrets/unknown_secret.h"
#include "specs/text/encoding.h"
#include "specs/text/line_ends.h"
#include "specs/text/placeholders.h"

namespace tbx {
namespace {

using nlohmann::json;

bool is_ciphertext(const json& value) {
  return value.is_string() && value.get_ref<const std::string&>().starts_with("ENC[AES256_GCM,");
}

/// SOPS adds a key `sops` to each file that it encrypts, with a checksum (`mac`) over the whole.
bool is_encrypted(const Document& document) {
  return document.value.is_object() && document.value.contains("sops") && document.value["sops"].is_object() &&
         document.value["sops"].contains("mac");
}

/// The program that encrypted the whole text. Empty: it is not encrypted.
std::string_view encrypted_with(std::string_view text) {
  struct Beginning {
    std::string_view text;
    std::string_view program;
  };
  constexpr std::array beginnings{Beginning{"ENC[AES256_GCM,", "SOPS"}, Beginning{"$ANSIBLE_VAULT;", "Ansible Vault"},
                                  Beginning{"-----BEGIN AGE ENCRYPTED FILE-----", "age"},
                                  Beginning{"age-encryption.org/", "age"},
                                  Beginning{"-----BEGIN PGP MESSAGE-----", "GnuPG"}};
  for (const Beginning& beginning : beginnings) {
    if (text.starts_with(beginning.text)) return beginning.program;
  }
  const bool is_file_of_sops = text.find("ENC[AES256_GCM,") != text.npos &&
                               (text.find("\nsops:") != text.npos || text.find("\"sops\":") != text.npos);
  return is_file_of_sops ? "SOPS" : "";
}

/// Whether the caller can work without the values that such a tag reads.
bool may_be_missing(const std::string& tag, const OutsideContext& context) {
  return context.options.read_variable(tag) == unknown_secret;
}

class Fetching {
 public:
  Fetching(Document& document, const OutsideContext& context, std::vector<Problem>& problems)
      : document_(document), context_(context), problems_(problems) {}

  void fetch_named() {
    for (const auto& [path, outside] : document_.from_outside) {
      const json::json_pointer pointer(path);
      // It was replaced by a later value with the same key.
      if (!document_.value.contains(pointer)) continue;
      const auto text = outside.tag == "!env" ? variable(outside.name) : content(outside.name);
      const bool is_needed = !may_be_missing(outside.tag, context_);
      if (!text && is_needed) {
        complain(path, text.error());
        continue;
      }
      if (!text) warn(path, fmt::format("{}, so tbx can't check whether the cluster has this value", text.error()));
      document_.value[pointer] = text.value_or(std::string(unknown_secret));
      document_.secrets.insert(path);
    }
  }

  /// `clear`: the value at the same place in the decrypted file; null if there is none.
  void decrypt(json& value, const json* clear, const std::string& path) {
    if (value.is_structured()) {
      for (const auto& member : value.items()) {
        decrypt(member.value(), below(clear, member.key()), child_path(path, member.key()));
      }
    } else if (is_ciphertext(value)) {
      if (clear == nullptr || is_ciphertext(*clear)) return complain(path, std::string(no_decryption));
      value = *clear;
      document_.secrets.insert(path);
    } else if (value.is_string() && context_.reader_at(path) != YamlReader::tbx) {
      warn_of_placeholder(value.get_ref<const std::string&>(), path);
    }
  }

  /// For a file that can't be decrypted, when the caller can work without its values.
  void forget_ciphertexts(json& value, const std::string& path) {
    if (value.is_structured()) {
      for (const auto& member : value.items()) forget_ciphertexts(member.value(), child_path(path, member.key()));
    } else if (is_ciphertext(value)) {
      value = std::string(unknown_secret);
      document_.secrets.insert(path);
    }
  }

  void complain(const std::string& path, std::string message, Problem::Severity severity = Problem::error) {
    const Position at = value_position(document_, path);
    problems_.push_back(make_problem(*document_.source, at, path, std::move(message), severity));
  }
  void warn(const std::string& path, std::string message) { complain(path, std::move(message), Problem::warning); }

 private:
  static constexpr std::string_view no_decryption =
      "this value is encrypted with SOPS, but can't be decrypted, because it was copied without the \"sops:\" section "
      "of its file. Leave the value in the file that SOPS wrote, and refer to that file here";

  static const json* below(const json* value, const std::string& key) {
    if (value == nullptr || !value->is_structured()) return nullptr;
    if (value->is_array()) {
      const std::size_t index = std::stoul(key);
      return index < value->size() ? &(*value)[index] : nullptr;
    }
    return value->contains(key) ? &(*value)[key] : nullptr;
  }

  void warn_of_placeholder(const std::string& text, const std::string& path) {
    if (document_.from_outside.contains(path)) return;
    const std::string_view last = std::string_view(path).substr(path.rfind('/') + 1);
    const bool is_item = last.find_first_not_of("0123456789") == std::string_view::npos;
    if (const auto found = placeholder_in(text, is_item)) {
      warn(path, fmt::format("{} is not expanded: to use the environment variable, write the whole value as !env {}",
                             found->text, found->name));
    }
  }

  tl::expected<std::string, std::string> variable(const std::string& name) const {
    const auto value = context_.options.read_variable(name);
    if (!value) return tl::unexpected(fmt::format("the environment variable {} is not set", in_quotes(name)));
    if (value->empty()) return tl::unexpected(fmt::format("the environment variable {} is empty", in_quotes(name)));
    return utf8_of(*value, "the environment variable " + in_quotes(name));
  }

  /// The content of the file without the last line break, which nearly every editor and `echo` add.
  tl::expected<std::string, std::string> content(const std::string& name) const {
    const auto path = path_from_text(document_.source->file).parent_path() / path_from_text(name);
    const std::string shown = in_quotes(text_from_path(path.lexically_normal()));
    const auto bytes = context_.location.read_file(path);
    if (!bytes) return tl::unexpected(fmt::format("{} can't be read: {}", shown, bytes.error()));
    if (bytes->size() > largest_text) return tl::unexpected(shown + " is larger than 1 MiB, the most that tbx reads");
    auto text = utf8_of(*bytes, shown);
    if (!text) return text;
    if (text->ends_with('\n')) text->pop_back();
    if (text->ends_with('\r')) text->pop_back();
    if (text->empty()) return tl::unexpected(shown + " is empty");
    return text;
  }

  static tl::expected<std::string, std::string> utf8_of(std::string_view bytes, const std::string& what) {
    auto text = decode_text(bytes);
    // The error of decode_text() quotes a byte, which may belong to a secret.
    if (!text) return tl::unexpected(what + " is not UTF-8 text");
    const std::string_view program = encrypted_with(*text);
    if (!program.empty())
      return tl::unexpected(fmt::format("{} is encrypted with {}: decrypt it first", what, program));
    return with_plain_line_ends(*std::move(text));
  }

  Document& document_;
  const OutsideContext& context_;
  std::vector<Problem>& problems_;
};

/// The decrypted file, which exists only in memory.
tl::expected<std::vector<Document>, std::string> decrypted(const Source& source, const OutsideContext& context) {
  if (!context.options.decrypt)
    return tl::unexpected<std::string>("this file is encrypted, and this command does not decrypt files");
  const auto text = context.options.decrypt(path_from_text(source.file));
  if (!text) return tl::unexpected(text.error());
  ReadDocuments read = read_yaml(make_source(source.file, *text), DocumentCount::many, context.reader_at);
  if (has_errors(read.problems)) return tl::unexpected<std::string>("sops printed no valid YAML");
  return std::move(read.documents);
}

}  // namespace

void fetch_outside_values(std::vector<Document>& documents, const OutsideContext& context,
                          std::vector<Problem>& problems) {
  std::vector<Document> clear;
  bool is_readable = true;
  const bool may_stay_closed = may_be_missing("sops", context);
  if (const auto first = std::ranges::find_if(documents, is_encrypted); first != documents.end()) {
    auto texts = decrypted(*first->source, context);
    is_readable = texts.has_value();
    if (texts) {
      clear = std::move(*texts);
    } else {
      Fetching(*first, context, problems)
          .complain("/sops", "this file is encrypted with SOPS, and can't be decrypted: " + texts.error(),
                    may_stay_closed ? Problem::warning : Problem::error);
    }
  }
  for (std::size_t i = 0; i < documents.size(); ++i) {
    Document& document = documents[i];
    const bool was_encrypted = is_encrypted(document);
    if (was_encrypted) document.value.erase("sops");
    Fetching fetching(document, context, problems);
    if (!is_readable && may_stay_closed && was_encrypted) fetching.forget_ciphertexts(document.value, "");
    if (is_readable) fetching.decrypt(document.value, i < clear.size() ? &clear[i].value : nullptr, "");
    fetching.fetch_named();
  }
}

}  // namespace tbx
