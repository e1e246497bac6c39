#include "providers/talos/parse/parse_table.h"

#include <fmt/format.h>

#include <algorithm>

#include "specs/base/plain_text.h"

namespace tbx {

namespace {

struct Column {
  std::string_view name;
  std::size_t start = 0;
};

/// Column names are at least two spaces apart; a single space is part of a name ("PEER URLS").
std::vector<Column> columns_of(std::string_view header) {
  std::vector<Column> columns;
  std::size_t start = header.find_first_not_of(' ');
  while (start != std::string_view::npos) {
    std::size_t gap = header.find("  ", start);
    columns.push_back({header.substr(start, gap == std::string_view::npos ? gap : gap - start), start});
    start = gap == std::string_view::npos ? gap : header.find_first_not_of(' ', gap);
  }
  return columns;
}

/// A cell that reaches into the next column means that the row does not belong to this header.
bool fits(std::string_view line, const std::vector<Column>& columns) {
  return std::ranges::all_of(columns, [&](const Column& column) {
    return column.start == 0 || column.start > line.size() || line[column.start - 1] == ' ';
  });
}

std::string cell_of(std::string_view line, const std::vector<Column>& columns, std::size_t index) {
  std::size_t start = std::min(columns[index].start, line.size());
  std::size_t end = index + 1 < columns.size() ? std::min(columns[index + 1].start, line.size()) : line.size();
  return std::string(trimmed(line.substr(start, end - start), " "));
}

}  // namespace

Result<TableRows> parse_table(std::string_view output, const std::vector<std::string_view>& wanted) {
  std::vector<std::string_view> lines = split_lines(output);
  for (std::string_view& line : lines) {
    if (line.ends_with('\r')) line.remove_suffix(1);
  }
  std::vector<Column> columns = lines.empty() ? std::vector<Column>{} : columns_of(lines.front());
  std::vector<std::size_t> places;
  for (std::string_view name : wanted) {
    auto place = std::ranges::find(columns, name, &Column::name);
    if (place == columns.end()) {
      return failure(ErrorKind::malformed_answer,
                     fmt::format("tbx can't read talosctl's answer: a table lacks the column {}", name));
    }
    places.push_back(static_cast<std::size_t>(place - columns.begin()));
  }
  TableRows rows;
  for (std::size_t i = 1; i < lines.size(); ++i) {
    if (trimmed(lines[i], " ").empty()) continue;
    if (!fits(lines[i], columns)) {
      return failure(ErrorKind::malformed_answer,
                     "tbx can't read talosctl's answer: the rows of a table don't match its header");
    }
    std::vector<std::string> row;
    std::ranges::transform(places, std::back_inserter(row),
                           [&](std::size_t p) { return cell_of(lines[i], columns, p); });
    rows.push_back(std::move(row));
  }
  return rows;
}

}  // namespace tbx
