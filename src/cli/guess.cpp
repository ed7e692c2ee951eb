#include "cli/guess.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <string_view>

#include "base/open_input.hpp"
#include "base/text.hpp"
#include "cli/core/help.hpp"
#include "cli/proposals.hpp"
#include "detect/names.hpp"
#include "explain/explain.hpp"
#include "explain/lists.hpp"
#include "flatline/detect/registry.hpp"
#include "loading/input_file.hpp"
#include "loading/shipped.hpp"
#include "product_study/product.hpp"
#include "results/begun.hpp"
#include "systems/system.hpp"

namespace flatline::cli {
namespace {

/// Words that people take for commands, and what they mean by them.
struct Synonym {
  std::string_view word, meant;
};
constexpr std::array kSynonyms{
    Synonym{"products", "list systems"},
    Synonym{"simulate", "run"},
    Synonym{"diff", "compare"},
    Synonym{"why", "explain causes"},
    Synonym{"recommend", "tune"},
    Synonym{"suggest", "tune"},
    Synonym{"optimize", "tune"},
    Synonym{"optimise", "tune"},
    Synonym{"ping", "record"},
    Synonym{"new", "init"},
    Synonym{"create", "init"},
    Synonym{"setup", "init"},
    Synonym{"template", "init"},
    Synonym{"example", "init"},
    Synonym{"generate", "init"},
    Synonym{"scaffold", "init"},
    Synonym{"grid", "sweep"},
    Synonym{"sim", "run"},
    Synonym{"lint", "validate"},
    Synonym{"ls", "list"},
    Synonym{"examples", "list scenarios"},
    Synonym{"analyze", "inspect"},
    Synonym{"analyse", "inspect"},
    Synonym{"describe", "explain"},
    Synonym{"docs", "help"},
};

/// Words for "show me the curves": of results, of a scenario, or of a trace.
constexpr std::array<std::string_view, 9> kDrawingWords{
    "plot", "chart", "graph", "draw", "curves", "show", "view", "visualize", "visualise"};

/// What `explain` takes first.
constexpr std::array<std::string_view, 11> kTopics{"system",    "detector", "detectors", "protocol",
                                                   "protocols", "measures", "scenario",  "load",
                                                   "lease",     "causes",   "alarm"};

bool is_topic(const std::string& word) {
  return word.starts_with("-") || std::find(kTopics.begin(), kTopics.end(), word) != kTopics.end();
}

bool lists(const std::string& topic, const std::string& name) {
  for (const study::Topic& known : study::topics()) {
    if (known.name != topic) continue;
    const auto& rows = known.list().rows.rows;
    return std::any_of(rows.begin(), rows.end(),
                       [&](const auto& row) { return results::cell_text(row[0]) == name; });
  }
  return false;
}

/// `first`, whose words have blanks between them, and what follows.
Arguments after_command(std::string_view first, const Arguments& rest) {
  Arguments out;
  for (std::size_t at = 0; at < first.size();) {
    const std::size_t end = std::min(first.find(' ', at), first.size());
    out.emplace_back(first.substr(at, end - at));
    at = end + 1;
  }
  out.insert(out.end(), rest.begin(), rest.end());
  return out;
}

Arguments drawing(const Arguments& rest) {
  const std::string file = rest.empty() ? "" : loading::found_file(rest.front());
  const bool is_file = is_plain_file(file);
  const bool is_product = !rest.empty() && study::is_system(rest.front());
  if (is_product || (is_file && loading::is_scenario(file)))
    return after_command("sweep --summary", rest);
  return after_command(is_file ? "figure" : "report", rest);
}

bool is_results_folder(const std::string& path) {
  std::error_code error;
  return std::filesystem::exists(path + "/manifest.json", error) || results::unfinished(path);
}

/// The products that have a setting of that name.
std::vector<std::string> products_with(const std::string& setting) {
  std::vector<std::string> out;
  for (const std::string& name : systems::System::names()) {
    if (study::system_named(name).has(setting)) out.push_back(name);
  }
  return out;
}

/// The first products whose pages speak of it, in whatever form: "eviction", "Evictions".
std::vector<std::string> products_telling_of(const std::string& word) {
  constexpr std::size_t kShortest = 4, kMost = 5;
  std::vector<std::string> out;
  if (word.size() < kShortest) return out;
  const auto same = [](unsigned char a, unsigned char b) {
    return std::tolower(a) == std::tolower(b);
  };
  const auto tells = [&](const std::vector<std::string>& sentences) {
    return std::any_of(sentences.begin(), sentences.end(), [&](const std::string& sentence) {
      return std::search(sentence.begin(), sentence.end(), word.begin(), word.end(), same) !=
             sentence.end();
    });
  };
  for (const std::string& name : systems::System::names()) {
    const systems::System system = study::system_named(name);
    std::vector<std::string> steps;
    for (const systems::Stage& stage : system.chain()) steps.push_back(stage.meaning);
    const bool is_told = tells(steps) || tells(system.simulated()) ||
                         tells(system.not_simulated()) || tells(system.corrections());
    if (is_told && out.size() < kMost) out.push_back(name);
  }
  return out;
}

[[noreturn]] void nothing_to_explain(const std::string& word) {
  std::string text = "nothing to explain under \"" + word + "\"; expected one of";
  for (const std::string& product : products_with(word))
    text += on_a_line({"explain", "system", product}) + "   (" + word + " is a setting of it)";
  for (const std::string& detector : detect::detectors_like(word))
    text += on_a_line({"explain", "detector", detector});
  for (const std::string& key : {word, word + "s"}) {
    if (study::is_scenario_key(key)) text += on_a_line({"explain", "scenario", key});
  }
  if (!systems::System::names_like(word).empty()) {
    text += systems::System::ways_on(word, "explain system");
  } else if (const std::string nearest = nearest_name(word, systems::System::names());
             !nearest.empty()) {
    text += on_a_line({"explain", "system", nearest});
  }
  const std::vector<std::string> topics(kTopics.begin(), kTopics.end());
  const bool is_mistyped = !nearest_name(word, topics).empty();
  if (text.ends_with("one of") && !is_mistyped) {
    for (const std::string& product : products_telling_of(word))
      text += on_a_line({"explain", "system", product}) + "   (explains " + word + ")";
  }
  if (text.ends_with("one of")) {
    text +=
        "\n  flatline explain system NAME       (names: flatline list systems)\n  flatline explain "
        "detector NAME     (names: flatline list detectors)\n  flatline explain protocol NAME     "
        "(names: flatline list protocols)\n  flatline explain causes SCENARIO   (the causes of its "
        "false alarms)\n  flatline explain measures | scenario | load | lease --ttl TIME";
    if (!is_mistyped) text += systems::System::ways_on(word);
  }
  fail(kUsage, text);
}

}  // namespace

Arguments with_topic(const Arguments& arguments) {
  if (arguments.empty() || is_topic(arguments.front())) return arguments;
  const std::string& word = arguments.front();
  if (study::is_system(word)) return after_command("system", arguments);
  if (detect::find_detector(word) != nullptr) return after_command("detector", arguments);
  if (lists("protocols", word)) return after_command("protocol", arguments);
  if (loading::is_scenario(loading::found_file(word))) return after_command("causes", arguments);
  if (study::is_scenario_key(word) && products_with(word).empty())
    return after_command("scenario", arguments);
  nothing_to_explain(word);
}

Arguments with_command(const Arguments& arguments) {
  const std::string& word = arguments.front();
  if (find_command(word) != nullptr) return arguments;
  const Arguments rest(arguments.begin() + 1, arguments.end());
  for (const Synonym& known : kSynonyms) {
    if (word == known.word) return after_command(known.meant, rest);
  }
  if (std::find(kDrawingWords.begin(), kDrawingWords.end(), word) != kDrawingWords.end())
    return drawing(rest);
  const auto& topics = study::topics();
  if (std::any_of(topics.begin(), topics.end(), [&](const auto& t) { return t.name == word; }))
    return after_command("list", arguments);
  if (!word.starts_with("-") && is_topic(word)) return after_command("explain", arguments);
  const std::string file = loading::found_file(word);
  const bool is_product = study::is_system(word);
  const bool is_file = is_plain_file(file);
  if (is_product || is_file || is_results_folder(file)) {
    // "kubernetes tune": the other way round.
    if (!rest.empty() && find_command(rest.front()) != nullptr) {
      Arguments turned = arguments;
      std::swap(turned[0], turned[1]);
      return turned;
    }
    fail(kUsage, proposals_for(word, rest));
  }
  if (!systems::System::names_like(word).empty())
    fail(kUsage,
         "no command \"" + word + "\"; to ask about a product:" + systems::System::ways_on(word));
  std::vector<std::string> names = systems::System::names();
  for (const Command* known : all_commands()) names.emplace_back(known->name);
  const std::string nearest = nearest_name(word, names);
  if (nearest.empty() && word.find_first_of("./=") == std::string::npos && !word.starts_with("-"))
    fail(kUsage,
         "no command \"" + word + "\"; try:\n  flatline help" + systems::System::ways_on(word));
  fail(kUsage, "no command \"" + word + "\"" +
                   (nearest.empty() ? "" : "; did you mean \"" + nearest + "\"?") +
                   "\ntry: flatline help");
}

}  // namespace flatline::cli
