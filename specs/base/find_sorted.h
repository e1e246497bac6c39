// Looking things up in a list that is sorted by what they are called.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace tbx {

/// The first of this name; null when there is none. Pre: `values` is sorted by `name_of`.
template <class T>
const T* find_sorted(const std::vector<T>& values, std::string T::*name_of, std::string_view name) {
  auto place =
      std::ranges::lower_bound(values, name, {}, [&](const T& value) -> std::string_view { return value.*name_of; });
  return place != values.end() && (*place).*name_of == name ? &*place : nullptr;
}

}  // namespace tbx
