#include "providers/support/tools/tool_version.h"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include "providers/support/tools/local_tools.h"
#include "providers/support/tools/redact.h"
#include "specs/versions/versions.h"

namespace tbx {

ToolHealth ask_version(const std::string& tool, const std::vector<std::string>& arguments) {
  constexpr double seconds_for_a_word = 8;
  ToolHealth health{.name = tool, .version = {}, .problem = {}};
  const auto output = LocalTools().run(
      {.tool = tool, .arguments = arguments, .environment = without_proxies(), .deadline_seconds = seconds_for_a_word});
  if (!output) {
    health.problem = output.error().message;
  } else if (output->exit_code != 0) {
    health.problem = fmt::format("{} failed when asked for its version: {}", tool, last_words(redact(output->err)));
  } else {
    health.version = version_in(output->out);
  }
  return health;
}

std::string version_in(std::string_view printed) {
  const auto is_part = [](unsigned char letter) { return std::isalnum(letter) != 0 || letter == '.' || letter == '-'; };
  while (!printed.empty()) {
    const auto begin = std::ranges::find_if(printed, is_part);
    const auto end = std::find_if_not(begin, printed.end(), is_part);
    const std::string word(begin, end);
    // A tool that was built from source may print only "v4.1".
    for (const std::string& text : {word, word + ".0"}) {
      if (const auto version = parse_version(text); version && word.starts_with('v')) return format_version(*version);
    }
    printed = std::string_view(end, printed.end());
  }
  return {};
}

}  // namespace tbx
