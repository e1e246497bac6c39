// How words become the one line that a program of Windows is started with.
#pragma once

#include <string>
#include <string_view>

namespace tbx {

/// A word so that the program gets it unchanged, whatever it holds. Windows has no rule of its own: programs read their
/// line as CommandLineToArgvW does.
std::string windows_word(std::string_view word);

}  // namespace tbx
