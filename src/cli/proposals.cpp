// Proposes commands to a user who typed a product, a file or a folder in place of a command.
#include "cli/proposals.hpp"

#include <algorithm>
#include <filesystem>
#include <vector>

#include "check/check.hpp"
#include "cli/core/help.hpp"
#include "loading/input_file.hpp"
#include "loading/shipped.hpp"
#include "product_study/product.hpp"
#include "recordings/observed.hpp"

namespace flatline::cli {
namespace {

struct Proposed {
  std::string what;                 // "a scenario"
  std::vector<Arguments> commands;  // The file's name goes after each first word.
};

constexpr std::int64_t kEnoughToFit = 1000;

// What a log or a recording is good for.
Proposed proposed_for_record(const std::string& file) {
  const study::Observed observed({{file, {}, "auto"}}, {});
  switch (observed.kind()) {
    case trace::Kind::alarms:
      return {"a log of alarms", {{"inspect"}, {"tune"}}};
    case trace::Kind::round_trips:
      return {"a matrix or list of round trips, perhaps in ms", {{"fit", "--unit", "ms"}}};
    case trace::Kind::pauses:
      return {"a log of pauses", {{"inspect"}}};
    case trace::Kind::heartbeats:
      break;
  }
  // The list of senders is empty if the heartbeats do not fit into memory.
  const auto& senders = observed.found().heartbeats.front().senders;
  if (senders.empty() || senders.front()->arrivals.size() >= kEnoughToFit)
    return {"a file of heartbeats", {{"inspect"}, {"fit"}, {"tune"}}};
  return {"a short file of heartbeats", {{"inspect"}}};
}

Proposed proposed_for_file(const std::string& name) {
  const std::string file = loading::found_file(name);
  std::error_code error;
  if (std::filesystem::is_directory(file, error)) {
    const bool is_done = std::filesystem::exists(file + "/manifest.json", error);
    return {"a results folder", {{is_done ? "report" : "status"}}};
  }
  if (loading::is_scenario(file)) return {"a scenario", {{"sweep"}, {"run"}, {"tune"}}};
  if (const std::vector<std::string> products = study::products_configured({name, file});
      !products.empty() && !study::is_evidence({name, file})) {
    if (products.size() > 1) return {"a configuration", {{"check", "--at-most", "1/month"}}};
    return {"a configuration", {{"check", "--system", products.front(), "--at-most", "1/month"}}};
  }
  try {
    return proposed_for_record(file);
  } catch (const Failure&) {
    return {"a file, but flatline does not recognise what it holds", {}};
  }
}

// Whether the command knows every option among the words.
bool takes_all(const std::string& command, const Arguments& words) {
  const CommandHelp help = help_of(*find_command(command));
  return std::all_of(words.begin(), words.end(), [&](const std::string& word) {
    const auto is_named = [&](const OptionHelp& option) {
      return word.substr(0, word.find('=')) == "--" + option.name || word == "-" + option.letter;
    };
    return !word.starts_with('-') ||
           std::any_of(help.options.begin(), help.options.end(), is_named);
  });
}

}  // namespace

std::string proposals_for(const std::string& name, const Arguments& options) {
  const bool is_product = study::is_system(name);
  const Proposed proposed = is_product || kInBrowser ? Proposed{"a product", {{"tune"}, {"run"}}}
                                                     : proposed_for_file(name);
  std::string text = "\"" + name + "\" is " + proposed.what;
  if (proposed.commands.empty())
    return text + "; expected a scenario, a product's configuration, a log or a recording";
  text += "; say what to do with it:";
  for (Arguments words : proposed.commands) {
    words.insert(words.begin() + 1, name);
    const bool has_options = !options.empty() && options.front().starts_with('-');
    if (has_options && takes_all(words.front(), options))
      words.insert(words.end(), options.begin(), options.end());
    text += on_a_line(words);
  }
  return is_product ? text + on_a_line({"explain", "system", name}) : text;
}

}  // namespace flatline::cli
