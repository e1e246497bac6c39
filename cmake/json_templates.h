// The parser and the writer of nlohmann::json. Each source that uses them would compile its own copy, and the linker
// would keep one. In the precompiled header, this file says that json_templates.cpp compiles them for all sources.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

#ifndef TBX_TEMPLATE
#define TBX_TEMPLATE extern template
#endif

// These names are internal to the library, so another release of it may lack them.
#if NLOHMANN_JSON_VERSION_MAJOR == 3 && NLOHMANN_JSON_VERSION_MINOR == 11
namespace tbx::json_templates {
using StringInput = nlohmann::detail::iterator_input_adapter<std::string::const_iterator>;
using PointerInput = nlohmann::detail::iterator_input_adapter<const char*>;
}  // namespace tbx::json_templates

TBX_TEMPLATE class nlohmann::detail::serializer<nlohmann::json>;
TBX_TEMPLATE class nlohmann::detail::json_sax_dom_parser<nlohmann::json>;
TBX_TEMPLATE class nlohmann::detail::json_sax_dom_callback_parser<nlohmann::json>;
TBX_TEMPLATE class nlohmann::detail::lexer<nlohmann::json, tbx::json_templates::StringInput>;
TBX_TEMPLATE class nlohmann::detail::lexer<nlohmann::json, tbx::json_templates::PointerInput>;
TBX_TEMPLATE class nlohmann::detail::parser<nlohmann::json, tbx::json_templates::StringInput>;
TBX_TEMPLATE class nlohmann::detail::parser<nlohmann::json, tbx::json_templates::PointerInput>;
#endif
