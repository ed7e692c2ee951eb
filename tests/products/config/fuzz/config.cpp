// Fuzzes the configuration readers of every supported product with arbitrary bytes.

#include <algorithm>
#include <array>

#include "config/finder.hpp"
#include "support/fuzz.hpp"
#include "systems/system.hpp"

namespace config = flatline::config;
namespace fuzz = flatline::fuzz;
namespace systems = flatline::systems;
using fuzz::expect;
using fuzz::expect_words;

namespace {

std::vector<systems::System> all_products() {
  std::vector<systems::System> out;
  for (const std::string& name : systems::System::names())
    out.push_back(systems::System::find(name).value());
  return out;
}

void check_block(const systems::System& product, const config::Way& way, const config::Block& block,
                 std::ptrdiff_t lines) {
  for (const config::Given& given : block.settings) {
    expect(given.line >= 1 && given.line <= lines, "a setting stands in a line of its file");
    if (given.is_variable) continue;
    const auto value = product.value_in(way, given);
    if (!value.ok()) expect_words(value.problems());
  }
}

void check_text(const config::Text& text, std::ptrdiff_t lines) {
  for (std::size_t i = 0; i < text.words().size(); ++i) {
    const config::Word& word = text.words()[i];
    expect(word.line >= 1 && word.line <= lines, "a word stands in a line of its file");
    expect(word.scope < text.scopes().size(), "a word has a block");
    const config::Scope& scope = text.scopes()[word.scope];
    expect(scope.first <= i && i < scope.end, "a word lies in its block");
    expect(word.arm < text.arms().size() && text.lies_in(word.arm, 0), "a word has an arm");
  }
  for (std::size_t i = 1; i < text.scopes().size(); ++i)
    expect(text.scopes()[i].parent < i, "a block stands behind the one around it");
  for (const config::Embedded& one : text.embedded())
    expect(one.line >= 1 && one.line <= lines, "an embedded text begins in a line of its file");
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  static const std::vector<systems::System> kProducts = all_products();
  const std::string_view content = fuzz::text_of(data, size);
  // The name of a file decides some rules.
  constexpr std::array<const char*, 4> kNames{"config", "config.yaml", "config.go", "config.cfg"};
  const auto text = config::Text::read(content, kNames[size % kNames.size()]);
  if (!text.ok()) {
    expect_words(text.problems());
    return 0;
  }
  const std::vector<config::Text> files{text.value()};
  const std::ptrdiff_t lines = std::count(content.begin(), content.end(), '\n') + 1;
  check_text(text.value(), lines);
  for (const systems::System& product : kProducts) {
    for (const config::Way& way : product.ways()) {
      if (!way.as.empty()) continue;
      const config::Found found = config::find_settings(files, way, product.wanted());
      for (const config::Block& block : found.blocks) check_block(product, way, block, lines);
    }
  }
  return 0;
}
