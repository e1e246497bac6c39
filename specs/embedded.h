// The files built into the binary: schemas, addon catalogue, known releases, examples, scripts.
#pragma once

#include <span>
#include <string_view>

namespace tbx {

/// A file of the source tree as it was when tbx was built.
struct EmbeddedFile {
  std::string_view
      name;  ///< what tells it from its like: "cluster" for schemas/cluster.schema.json, "sandbox" for its example
  std::string_view text;
};

/// All JSON Schemas of schemas/, sorted by name.
std::span<const EmbeddedFile> embedded_schemas();
/// All known addons of specs/catalogue/, sorted by name.
std::span<const EmbeddedFile> embedded_catalogue();
/// specs/releases.yaml and specs/talos/config_types.txt.
std::span<const EmbeddedFile> embedded_lists();
/// The cluster.yaml of each folder of examples/, sorted by name.
std::span<const EmbeddedFile> embedded_examples();
/// What is run in Windows PowerShell, of providers/hyperv/scripts/, sorted by name.
std::span<const EmbeddedFile> embedded_scripts();

/// The style sheet and the script of engine/views/page/.
std::span<const EmbeddedFile> embedded_page_parts();

/// The schema "cluster", "plan", "observed" or "events"; empty for an unknown name.
std::string_view embedded_schema(std::string_view name);
/// specs/releases.yaml.
std::string_view embedded_releases();
/// specs/talos/config_types.txt.
std::string_view embedded_talos_types();
/// An example by the name of its folder; empty for an unknown name.
std::string_view embedded_example(std::string_view name);
/// A script by its file name without .ps1; empty for an unknown name.
std::string_view embedded_script(std::string_view name);
/// "page.css" or "page.js"; empty for an unknown name.
std::string_view embedded_page_part(std::string_view name);

}  // namespace tbx
