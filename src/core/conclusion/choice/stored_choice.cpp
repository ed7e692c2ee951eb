#include "conclusion/choice/stored_choice.hpp"

#include <nlohmann/json.hpp>

#include "results/folder_notes.hpp"
#include "results/own_files.hpp"
#include "results/store.hpp"

namespace flatline::conclusion {

std::optional<std::size_t> stored_choice(const std::string& folder) {
  const std::string path = folder + "/" + results::kConclusionFile;
  const auto text = results::read_file(path);
  if (!text || results::origin_of(path) != results::Origin::own) return std::nullopt;
  const auto stored = nlohmann::json::parse(text.value(), nullptr, false);
  const nlohmann::json::json_pointer cell("/choice/cell");
  if (!stored.contains(cell) || !stored[cell].is_number_unsigned()) return std::nullopt;
  return stored[cell].get<std::size_t>();
}

}  // namespace flatline::conclusion
