// Applies the settings that `check` found in the files, and those of --set, to their products.

#include "check/configuration.hpp"

#include <algorithm>
#include <format>
#include <set>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "config/switches.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "systems/beyond_simulation.hpp"

namespace flatline::study {
namespace {

using systems::System;

// Each different block is a simulation of its own.
constexpr std::size_t kMostSetups = 200;
constexpr std::size_t kMostBlocks = 5000;

// Moves each problem to the line of the setting that the product's message names.
Problems at_their_lines(const config::Block& block, Problems problems) {
  for (Problem& problem : problems) {
    problem.file = block.file;
    problem.line = block.line;
    for (const config::Given& given : block.settings) {
      if (problem.message.find(" " + given.name + " ") == std::string::npos) continue;
      problem.file = given.file;
      problem.line = given.line;
    }
  }
  return problems;
}

class SetupMaker {
 public:
  SetupMaker(const Reading& reading, const std::vector<std::string>& set, bool goes_on,
             Configuration& out)
      : reading_(reading), goes_on_(goes_on), out_(out) {
    out.besides.clear();
    for (const std::string& text : set) {
      auto pair = loading::key_value(text, "--set");
      if (reading.system.has(pair.first)) {
        set_.push_back(std::move(pair));
      } else {
        out.besides.push_back(text);
      }
    }
  }

  Setup setup_of(config::Block block) {
    doubt_neighbours(block);
    mark_off(block);
    std::erase_if(block.settings, [&](const config::Given& given) { return is_set(given.name); });
    config::Pairs values;
    if (reading_.found.has_sign || reading_.way.each) values = reading_.way.defaults;
    for (const config::Given& trait : block.traits) {
      const std::size_t cut = trait.value.find('=');
      if (trait.name == config::kImplied)
        values.emplace_back(trait.value.substr(0, cut), trait.value.substr(cut + 1));
    }
    std::vector<config::Given> unknown;
    for (const config::Given& given : block.settings) {
      if (given.is_variable) {
        // The answer names the first one.
        const bool leads =
            given.is_off || (given.name == reading_.system.dial().name && given.value.empty() &&
                             std::ranges::none_of(unknown, &config::Given::is_off));
        unknown.insert(leads ? unknown.begin() : unknown.end(), given);
        continue;
      }
      const Result<std::string> value = reading_.system.value_in(reading_.way, given);
      if (!value.ok()) return refused(std::move(block), value.problems());
      if (reading_.way.units == config::Units::ignored && value.value() != given.value)
        note_unit(given, value.value());
      values.emplace_back(given.name, value.value());
    }
    const Result<System> of_file = reading_.system.with(values);
    values.insert(values.end(), set_.begin(), set_.end());
    const Result<System> of_all = reading_.system.with(values);
    if (of_all.ok()) {
      std::erase_if(unknown,
                    [&](const auto& given) { return !of_all.value().decides(given.name); });
      return {std::move(block), of_all.value(), std::move(unknown)};
    }
    // The product may refuse a value only because a default stands in for a variable.
    if (!unknown.empty()) return {std::move(block), reading_.system, std::move(unknown)};
    if (!of_file.ok()) return refused(block, at_their_lines(block, of_all.problems()));
    fail(kUsage, "--set: " + of_all.problems().front().text());
  }

 private:
  [[nodiscard]] bool is_set(const std::string& name) const {
    return std::any_of(set_.begin(), set_.end(),
                       [&](const auto& pair) { return pair.first == name; });
  }

  // An include makes only the main setting unknown. Once --set gives that, it may hide the others.
  void doubt_neighbours(config::Block& block) const {
    const auto hiding = std::ranges::find_if(block.settings, [&](const config::Given& given) {
      return is_set(given.name) && given.may_hide_others;
    });
    if (hiding == block.settings.end() || reading_.way.by_line) return;
    config::Given doubt = *hiding;
    for (const systems::Parameter& other : reading_.system.parameters()) {
      doubt.name = other.name;
      if (other.is_setting && block.find(other.name) == nullptr) block.settings.push_back(doubt);
    }
  }

  // A file that has lost its last setting has no way of its own, so the product's first one counts.
  void mark_off(config::Block& block) const {
    const config::Way way = reading_.system.ways().front();
    const auto includes = [&](const config::Text& text) {
      return std::ranges::any_of(way.includes,
                                 [&](const auto& key) { return !text.find(key).empty(); });
    };
    for (const auto& [name, value] : way.off) {
      const config::Given* const given = block.find(name);
      if (given == nullptr ? !value.empty() : given->value != value || !given->why_unknown.empty())
        continue;
      const auto alias = std::ranges::find(way.names, name, &config::Pairs::value_type::first);
      config::Given off =
          given != nullptr ? *given : config::Given{name, "", block.file, block.line};
      off.is_variable = true;
      off.is_off =
          given != nullptr || !reading_.texts || std::ranges::none_of(*reading_.texts, includes);
      off.why_unknown =
          !off.is_off ? "may stand in an included file"
                      : std::format("is {}, so a dead {} may never be noticed",
                                    given != nullptr
                                        ? value
                                        : "off without " +
                                              (alias != way.names.end() ? alias->second : "a line"),
                                    reading_.system.watched());
      block.set(off);
    }
  }

  [[nodiscard]] Setup refused(config::Block block, const Problems& problems) const {
    if (!goes_on_ && !std::ranges::all_of(problems, systems::is_beyond_simulation))
      fail(kInvalid, problems);
    const Problem& first = problems.front();
    const config::Given doubt{
        "<<", first.message + (first.expected.empty() ? "" : "; expected " + first.expected),
        first.file, first.line, true};
    block.set(doubt);
    return {std::move(block), reading_.system, {doubt}};
  }

  void note_unit(const config::Given& given, const std::string& value) {
    out_.notes.push_back(reading_.system.name() + " knows no units: it reads " + given.name + " " +
                         given.value + " as " + value + ".");
  }

  const Reading& reading_;
  bool goes_on_;
  Configuration& out_;
  config::Pairs set_;
};

bool are_alike(const config::Block& a, const config::Block& b) {
  const auto is_same = [](const config::Given& one, const config::Given& other) {
    return one.name == other.name && one.value == other.value;
  };
  return a.name == b.name && a.settings.size() == b.settings.size() &&
         std::ranges::equal(a.traits, b.traits, is_same) &&
         std::ranges::equal(a.unread, b.unread, &config::UnreadKey::is_like) &&
         std::all_of(a.settings.begin(), a.settings.end(), [&](const config::Given& given) {
           const config::Given* const other = b.find(given.name);
           return other != nullptr && other->value == given.value &&
                  other->is_variable == given.is_variable && other->refusal == given.refusal;
         });
}

// Merges equal blocks, such as those of the many servers of one backend.
std::vector<config::Block> different(const std::vector<config::Block>& blocks) {
  std::vector<config::Block> out;
  for (const config::Block& block : blocks) {
    if (std::none_of(out.begin(), out.end(),
                     [&](const config::Block& one) { return are_alike(one, block); }))
      out.push_back(block);
    if (out.size() > kMostBlocks)
      fail(kInvalid,
           block.file + ": too many blocks; expected at most " + std::to_string(kMostBlocks));
  }
  return out;
}

// A connection that sets nothing takes the value of each server that is read along with it.
std::vector<config::Block> blocks_of(const Reading& reading, const std::vector<Reading>& all) {
  std::vector<config::Block> out;
  for (const config::Block& block : reading.found.blocks) {
    const std::size_t before = out.size();
    const bool is_silent = reading.way.by_line && block.settings.empty() && !block.name.empty();
    for (const Reading& other : all) {
      if (!is_silent || other.way.guessed != config::Guessed::along ||
          other.beside != reading.beside)
        continue;
      for (const config::Block& server : other.found.blocks) {
        if (const config::Given* dial = server.find(reading.system.dial().name))
          out.emplace_back(block).set(*dial);
      }
    }
    if (out.size() == before) out.push_back(block);
  }
  return different(out);
}

// Identifies a connection by its lines, whichever other files were read with them.
std::set<std::string> lines_of(const config::Block& block, const Reading& reading) {
  std::set<std::string> out;
  for (const config::Given& given : block.settings)
    out.insert(given.file + ":" + std::to_string(given.line) + " " + given.name + " " +
               given.value);
  // A connection that sets nothing is identified by its position.
  if (out.empty() || (reading.way.guessed != config::Guessed::along && !block.name.empty()))
    out.insert(block.file + ":" + std::to_string(block.line));
  return out;
}

// Names a connection by the client's file. Otherwise all clients would cite the server's line.
void name_by_client(Setup& setup) {
  config::Block& block = setup.block;
  const config::Given* const dial = block.find(setup.system.dial().name);
  if (!setup.is_connection || dial == nullptr || !block.name.empty()) return;
  for (const config::Given& given : block.settings) {
    if (given.file == dial->file) continue;
    block.name = config::without_folders(given.file);
    block.file = given.file;
    block.line = given.line;
  }
}

void note_includes(const std::vector<config::Text>& texts, std::vector<std::string>& notes) {
  for (const config::Text& text : texts) {
    for (const char* keyword : {"include", "!include", "!includedir"}) {
      for (const config::Text::Match& match : text.find(keyword)) {
        const config::Word& word = text.words()[match.word];
        if (!word.begins || word.assigns) continue;
        notes.push_back(text.file() + ":" + std::to_string(word.line) +
                        " includes another file. If that has settings, give it to flatline too.");
        break;
      }
    }
  }
}

// A misspelt setting keeps its default, which the author of the file does not expect.
void note_typos(const std::vector<config::Text>& texts, const Reading& reading,
                std::vector<std::string>& notes) {
  constexpr std::size_t kShortest = 8,
                        kLong = 16;  // Short names are a letter away from many words.
  const std::vector<config::Block>& blocks = reading.found.blocks;
  const std::vector<config::Wanted> all = reading.system.wanted();
  for (const config::Wanted& wanted : all) {
    const auto has_it = [&](const config::Block& one) { return one.find(wanted.name) != nullptr; };
    const std::string name = lower_case(wanted.name.substr(wanted.name.rfind('.') + 1));
    if (name.size() < kShortest || std::any_of(blocks.begin(), blocks.end(), has_it)) continue;
    const std::size_t most = name.size() < kLong ? 1 : 2;
    const auto is_typo = [&](const config::Word& word) {
      const std::string_view own = std::string_view(word.name).substr(word.name.rfind('.') + 1);
      return own != name && own.size() <= name.size() + most && name.size() <= own.size() + most &&
             edit_distance(own, name) <= most &&
             std::ranges::none_of(
                 all, [&](const config::Wanted& one) { return lower_case(one.name) == word.name; });
    };
    for (const config::Text& text : texts) {
      const auto typo = std::find_if(text.words().begin(), text.words().end(), is_typo);
      if (typo != text.words().end())
        notes.push_back(text.file() + ":" + std::to_string(typo->line) + " has " + typo->text +
                        ", which is not read. Did you mean " + wanted.name + "?");
    }
  }
}

// Only the kinds of failure that the block can notice count.
void add_cases(Setup& setup) {
  setup.cases = setup.system.cases();
  for (const config::Given& trait : setup.block.traits) {
    const auto only = std::ranges::find(setup.cases, trait.value, &systems::Case::name);
    if (trait.name != config::kOnlyCase || only == setup.cases.end()) continue;
    setup.system = only->system;
    setup.cases.clear();
  }
}

// A template often hides one setting with a narrow range, such as the priority of a router.
void add_extremes(Setup& setup) {
  constexpr std::int64_t kNarrow = 255;
  if (setup.unknown.size() != 1 || setup.unknown[0].name == setup.system.dial().name) return;
  std::vector<Setup> extremes;
  for (const std::string& end : setup.system.ends(setup.unknown[0].name)) {
    const Result<System> system = setup.system.with(setup.unknown[0].name, end);
    if (const auto count = parse_count(end);
        !system.ok() || (count.ok() ? count.value() > kNarrow : is_digit(end.front())))
      return;
    Setup& one = extremes.emplace_back(setup);
    one.system = system.value();
    one.unknown.clear();
    add_cases(one);
  }
  setup.extremes = std::move(extremes);
}

}  // namespace

Configuration configuration_of(const DetectedProduct& detected, const std::vector<std::string>& set,
                               bool goes_on) {
  Configuration out{detected.product, detected.readings, {}, {}, {}};
  std::set<std::string> scenarios;
  std::set<std::set<std::string>> connections;
  for (std::size_t r = 0; r < out.readings.size(); ++r) {
    const Reading& reading = out.readings[r];
    SetupMaker maker(reading, set, goes_on, out);
    for (const config::Block& block : blocks_of(reading, out.readings)) {
      // A client's file is read together with each file of a server, or of another client.
      if (reading.way.by_line && !connections.insert(lines_of(block, reading)).second) continue;
      Setup& setup = out.setups.emplace_back(maker.setup_of(block));
      setup.reading = r;
      setup.is_connection = reading.way.by_line;
      const config::Given* const dial = block.find(setup.system.dial().name);
      setup.place = reading.place_of(dial != nullptr ? dial->file : block.file);
      add_extremes(setup);
      add_cases(setup);
      scenarios.insert(setup.system.scenario());
      if (scenarios.size() > kMostSetups)
        fail(kInvalid, block.file + ": too many blocks with different settings; expected at most " +
                           std::to_string(kMostSetups));
    }
    // The survey tells what is switched off, for all products together.
    for (const std::string& note : reading.found.notes) {
      if (!config::tells_of_switch(note)) out.notes.push_back(note);
    }
    if (!reading.texts) continue;
    note_includes(*reading.texts, out.notes);
    note_typos(*reading.texts, reading, out.notes);
  }
  for (Setup& setup : out.setups) {
    if (out.setups.size() > 1) name_by_client(setup);
  }
  std::set<std::string> seen;
  std::erase_if(out.notes, [&](const std::string& note) { return !seen.insert(note).second; });
  return out;
}

std::string unread_text(const config::UnreadKey& key) {
  return std::format("{} ({}:{}) {}.", key.key, key.file, key.line, key.why);
}

std::vector<std::string> remarks_on(const Setup& setup) {
  std::vector<std::string> out = setup.system.remarks();
  out.append_range(setup.system.gaps_of_setting());
  for (const config::Given& trait : setup.block.traits) {
    if (trait.name == config::kRemark) out.push_back(trait.value);
  }
  std::set<std::string> reasons;
  for (const config::UnreadKey& key : setup.block.unread) {
    if (reasons.insert(key.why).second) out.push_back(unread_text(key));
  }
  for (const config::Given& given : setup.block.settings) {
    if (given.is_variable && setup.unknown.empty())
      out.push_back(given.name + " is not known (" + given.file + ":" + std::to_string(given.line) +
                    "), but the verdict is the same for any value.");
  }
  return out;
}

}  // namespace flatline::study
