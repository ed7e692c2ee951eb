#include "cli/candidates.hpp"

#include <algorithm>
#include <sstream>

#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"
#include "explain/lists.hpp"
#include "flatline/detect/registry.hpp"
#include "flatline/scenario/document.hpp"
#include "loading/input_file.hpp"
#include "loading/shipped.hpp"
#include "product_study/load.hpp"
#include "product_study/product.hpp"
#include "results/store.hpp"
#include "scenario/manual.hpp"

namespace flatline::cli {

namespace {

void add_names_of(const scenario::Document& document, bool for_axis, Candidates& out) {
  for (const std::string& name : document.names()) {
    out.words.push_back({name + "=", ""});
    if (name == "delay" && !for_axis)
      out.words.push_back({std::string(loading::kRoundTrip) + "=", "round trip between nodes"});
  }
}

// What --set and --axis can name, of every product, detector and scenario on the command line.
void add_settings(const Arguments& typed, bool for_axis, Candidates& out) {
  for (const std::string& word : typed) {
    if (study::is_system(word)) {
      const systems::System system = study::system_named(word);
      for (const systems::Parameter& one : system.parameters())
        out.words.push_back({one.name + "=", one.meaning});
      const auto document = scenario::Document::parse(system.scenario(), word);
      if (document.ok()) add_names_of(document.value(), for_axis, out);
    } else if (const detect::DetectorInfo* detector = detect::find_detector(word)) {
      for (const detect::ParameterInfo& one : detector->parameters)
        out.words.push_back({one.name + "=", one.help});
    } else if (const std::string path = loading::found_file(word); loading::is_scenario(path)) {
      const auto text = results::read_text(path);
      if (!text.ok()) continue;
      const auto document = scenario::Document::parse(text.value(), path);
      if (document.ok()) add_names_of(document.value(), for_axis, out);
    }
  }
}

// The names of a list, as `flatline list TOPIC` has them.
void add_list(const std::string& topic, Candidates& out) {
  for (const study::Topic& known : study::topics()) {
    if (known.name != topic) continue;
    for (const std::vector<results::Cell>& row : known.list().rows.rows)
      out.words.push_back({results::cell_text(row[0]), results::cell_text(row[1])});
  }
}

// "TIME" and not "fast"
bool is_placeholder(const std::string& word) {
  return word.find_first_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") != std::string::npos;
}

// What may stand where help says `what`: "TIME", "FILE", or one of several words.
void add_values(const std::string& what, const Arguments& typed, Candidates& out) {
  for (const std::string& word : split_words(what)) {
    if (!is_placeholder(word)) {
      out.words.push_back({word, ""});
    } else if (word.starts_with("KEY=") || word.starts_with("PARAMETER=")) {
      add_settings(typed, word.ends_with("VALUES"), out);
    } else if (word == "SYSTEM") {
      add_list("systems", out);
    } else if (word == "DETECTOR") {
      add_list("detectors", out);
    } else if (word == "PROTOCOL") {
      add_list("protocols", out);
    } else if (word == "OBJECT") {
      for (const scenario::ManualSection& section : scenario::manual())
        out.words.push_back({section.name, section.title});
    } else if (word == "COMMAND") {
      for (const Command* command : all_commands())
        out.words.push_back({command->name, command->summary});
    } else if (word == "FOLDER") {
      out.also = "folders";
    } else if (word == "FILE" || word == "TRACE") {
      out.also = "files";
    } else if (word == "SCENARIO" || word == "A" || word == "B") {
      if (!loading::shipped_scenarios().empty()) add_list("scenarios", out);
      out.also = "files";
    }
  }
}

// "[SCENARIO|SYSTEM...]" without what only people read.
std::string bare(std::string word) {
  word.erase(std::remove_if(word.begin(), word.end(),
                            [](char c) { return c == '[' || c == ']' || c == '.'; }),
             word.end());
  return word;
}

// What the usage of the command has after the words in `before`: "explain system SYSTEM | load".
void add_next(const Command& command, const Arguments& before, const Arguments& typed,
              Candidates& out) {
  std::istringstream usage(command.usage);
  std::string word;
  usage >> word;  // the command itself
  bool fits = true;
  std::size_t place = 0;
  while (usage >> word) {
    if (word == "|") {
      fits = true;
      place = 0;
      continue;
    }
    if (!fits || word.starts_with("-") || word == "[options]") {
      fits = false;
      continue;
    }
    const bool repeats = word.find("...") != std::string::npos;
    const std::string what = bare(word);
    if (place == before.size() || repeats) {
      add_values(what, typed, out);
      fits = false;
    } else {
      const std::vector<std::string> words = split_words(what);
      fits = is_placeholder(what) ||
             std::find(words.begin(), words.end(), before[place]) != words.end();
      ++place;
    }
  }
}

const OptionHelp* find_option(const CommandHelp& help, const std::string& word) {
  for (const OptionHelp& option : help.options) {
    if (word == "--" + option.name || (!option.letter.empty() && word == "-" + option.letter))
      return &option;
  }
  return nullptr;
}

CommandHelp help_for(const Command& command, const Arguments& typed) {
  std::string topic;
  for (const Topic& one : add_on::topics_with_options()) {
    if (std::string(command.name) == "explain" && typed.size() > 2 && typed[1] == one.name)
      topic = one.name;
  }
  CommandHelp help = help_of(command, topic);
  help.options.push_back({"color", "", "auto|always|never", "auto", "whether errors are coloured"});
  return help;
}

// Those that begin as the word that is being typed; `before` is what of it stays.
void keep_fitting(const std::string& word, const std::string& before, Candidates& out) {
  for (Candidate& one : out.words) one.word = before + one.word;
  std::erase_if(out.words, [&](const Candidate& one) { return !one.word.starts_with(word); });
  std::vector<std::string> seen;
  std::erase_if(out.words, [&](const Candidate& one) {
    if (std::find(seen.begin(), seen.end(), one.word) != seen.end()) return true;
    seen.push_back(one.word);
    return false;
  });
}

}  // namespace

Candidates candidates_for(const Arguments& typed) {
  Candidates out;
  const std::string word = typed.empty() ? "" : typed.back();
  const Command* command = typed.size() < 2 ? nullptr : find_command(typed.front());
  if (command == nullptr) {
    if (typed.size() < 2) add_values("COMMAND", typed, out);
    keep_fitting(word, "", out);
    return out;
  }
  const CommandHelp help = help_for(*command, typed);
  Arguments before;                  // words that are no options
  const OptionHelp* open = nullptr;  // the option whose value comes next
  for (std::size_t i = 1; i + 1 < typed.size(); ++i) {
    const OptionHelp* option = open == nullptr ? find_option(help, typed[i]) : nullptr;
    if (open == nullptr && !typed[i].starts_with("-")) before.push_back(typed[i]);
    open = option != nullptr && !option->value.empty() ? option : nullptr;
  }
  std::string stays;
  const std::size_t equals = word.find('=');
  if (open != nullptr) {
    add_values(open->value, typed, out);
  } else if (word.starts_with("--") && equals != std::string::npos) {
    stays = word.substr(0, equals + 1);
    if (const OptionHelp* option = find_option(help, word.substr(0, equals)))
      add_values(option->value, typed, out);
  } else if (word.starts_with("-")) {
    for (const OptionHelp& option : help.options)
      out.words.push_back({"--" + option.name, meaning_of(option)});
  } else {
    add_next(*command, before, typed, out);
  }
  keep_fitting(word, stays, out);
  return out;
}

}  // namespace flatline::cli
