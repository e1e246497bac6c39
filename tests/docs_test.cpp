// The pages of docs/ say what the program does. TBX_ACCEPT=1 writes the parts anew that follow from its tables.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "specs/addons/catalogue.h"
#include "tests/support/places.h"
#include "tests/support/texts/doc_sections.h"
#include "tests/support/texts/matches.h"
#include "tests/support/texts/table.h"
#include "tests/support/texts/text_of.h"

namespace tbx::test {
namespace {

namespace fs = std::filesystem;

/// The page has to end with this heading and this text.
void expect_last_section(const std::string& page, const std::string& heading, const std::string& text) {
  const fs::path path = fs::path(source_root()) / "docs" / page;
  const std::string now = text_of(path);
  const std::size_t place = now.find("## " + heading + "\n\n");
  ASSERT_NE(place, std::string::npos) << page << " has no heading " << heading;
  const std::size_t begin = place + heading.size() + 5;
  const std::string wanted = text.substr(0, text.find_last_not_of('\n') + 2);
  if (std::getenv("TBX_ACCEPT") != nullptr) {
    std::ofstream(path, std::ios::binary) << now.substr(0, begin) << wanted;
    GTEST_SKIP() << page << " was written anew";
  }
  EXPECT_EQ(now.substr(begin), wanted) << "run with TBX_ACCEPT=1, and read what changed";
}

TEST(Docs, HaveEveryCommandAsItsHelpShowsIt) {
  expect_last_section("commands.md", "Every command", commands_section());
}

TEST(Docs, HaveEveryKeyOfTheClusterFile) { expect_last_section("cluster-file.md", "Every key", keys_section()); }

void expect_in_line(const std::string& begin, const std::vector<std::string>& names) {
  const std::string page = text_of(fs::path(source_root()) / "docs" / "cluster-file.md");
  const std::size_t place = page.find(begin);
  const std::string line = page.substr(place, page.find('\n', place) - place);
  for (const std::string& name : names) EXPECT_NE(line.find("`" + name + "`"), std::string::npos) << name;
}

TEST(Docs, NameEveryKnownAddonAndDashboard) {
  expect_in_line("**Known addons:**", catalogue_names());
  expect_in_line("**Known dashboards:**", dashboard_names());
}

TEST(Docs, ShowTheSizesThatAControlPlaneHasByDefault) {
  const std::string page = text_of(fs::path(source_root()) / "docs" / "cluster-file.md");
  const NodeSpec node;
  EXPECT_NE(page.find(fmt::format("cpus: {}, memory: {}Gi, disk: {}Gi}}   # these are the defaults", node.cpu_count,
                                  node.memory_mib / 1024, node.disk_gib)),
            std::string::npos);
}

TEST(Docs, ListAsNotTriedYetWhatTheScriptTries) {
  const fs::path root = source_root();
  const std::string page = text_of(root / "docs" / "windows.md");
  const auto points = matches_in(text_of(root / "scripts" / "try_on_windows.ps1"), "@\\{ name = '([^']+)'");
  EXPECT_GT(points.size(), 9U);
  EXPECT_EQ(matches_in(page.substr(page.find("### Not tried yet")), "\n\\| ([^|]+) \\|"), points);
}

/// As GitHub makes the anchor of a heading.
std::string anchor_of(const std::string& heading) {
  std::string anchor;
  for (const char letter : heading) {
    const auto byte = static_cast<unsigned char>(letter);
    if (letter == ' ') {
      anchor += '-';
    } else if (std::isalnum(byte) != 0 || letter == '-' || letter == '_' || byte >= 0x80) {
      anchor += static_cast<char>(byte < 0x80 ? std::tolower(byte) : byte);
    }
  }
  return anchor;
}

std::set<std::string> anchors_of(const std::string& page) {
  std::set<std::string> anchors;
  const std::regex heading("(?:^|\n)#+ ([^\n]+)");
  for (std::sregex_iterator each(page.begin(), page.end(), heading); each != std::sregex_iterator(); ++each) {
    anchors.insert(anchor_of((*each)[1].str()));
  }
  return anchors;
}

std::vector<fs::path> pages() {
  const fs::path root = source_root();
  std::vector<fs::path> all{root / "README.md", root / "CONTRIBUTING.md"};
  for (const auto& entry : fs::directory_iterator(root / "docs")) all.push_back(entry.path());
  return all;
}

/// The program's sources as one text, in which a string that goes on in the next line is whole again.
std::string joined_sources() {
  std::string all;
  for (const char* folder : {"specs", "engine", "providers", "cli"}) {
    for (const auto& entry : fs::recursive_directory_iterator(fs::path(source_root()) / folder)) {
      if (!entry.is_regular_file() || entry.path().extension() == ".md") continue;
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file >> std::ws, line);) {
        const bool goes_on = all.ends_with('"') && line.starts_with('"');
        if (goes_on) all.pop_back();
        all += goes_on ? line.substr(1) : "\n" + line;
      }
    }
  }
  return all;
}

// A reworded message has to be reworded in these tables, too: people search the first for what they see, and the
// stories of the second take too long to run each time.
TEST(Docs, QuoteOnlyMessagesThatTheProgramHas) {
  const fs::path root = source_root();
  std::vector<std::string> quotes;
  for (const auto& row : rows_of_table(root / "docs/troubleshooting.md")) {
    const bool is_of_talos = row.front().starts_with("`NOTE: ");
    for (const std::string& quote : matches_in(row.front(), "`([^`]*)`")) {
      if (!is_of_talos) quotes.push_back(quote);
    }
  }
  for (const auto& row : rows_of_table(root / "tests/host/scenarios/host_failures.md")) {
    const bool has_a_story = !row.at(1).empty();
    if (has_a_story) quotes.push_back(row.at(5));
  }
  ASSERT_GT(quotes.size(), 50U);
  const std::string sources = joined_sources();
  for (const std::string& quote : quotes) {
    // Names and numbers are filled in, so only runs of plain words are compared.
    for (const std::string& words : matches_in(quote, R"((?:^| )([a-z']+(?: [a-z']+){2,})(?![\w-]))")) {
      EXPECT_NE(sources.find(words), std::string::npos) << "no message says: " << quote;
    }
  }
}

TEST(Docs, LinkOnlyToWhatIsThere) {
  const std::regex link("\\]\\(([^)#:]*)(?:#([^)]*))?\\)");
  for (const fs::path& page : pages()) {
    const std::string text = text_of(page);
    for (std::sregex_iterator each(text.begin(), text.end(), link); each != std::sregex_iterator(); ++each) {
      const std::string to = (*each)[1].str();
      const fs::path target = to.empty() ? page : page.parent_path() / to;
      EXPECT_TRUE(fs::exists(target)) << page << " links to " << to;
      const std::string anchor = (*each)[2].str();
      EXPECT_TRUE(anchor.empty() || anchors_of(text_of(target)).contains(anchor))
          << page << " links to " << each->str();
    }
  }
}

}  // namespace
}  // namespace tbx::test
