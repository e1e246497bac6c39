// Explains the mistake behind a YAML syntax error.
#pragma once

#include <string>

#include "specs/text/yaml_tree.h"

namespace tbx {

/// `at` is where yaml-cpp stopped, and `rule` is its message. The cause may be further up.
YamlSyntaxError explain_syntax_error(const Source& source, Position at, const std::string& rule);

}  // namespace tbx
