#include "cli/core/command.hpp"

#include <algorithm>
#include <csignal>
#include <iostream>

#include "base/shell.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "cli/core/activity.hpp"
#include "cli/core/help.hpp"
#include "cli/core/pictures.hpp"
#include "cli/core/unknown_option.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

std::string known_word(const std::string& word, const char* option, const std::string& words) {
  const std::vector<std::string> known = split_words(words);
  if (std::find(known.begin(), known.end(), word) != known.end()) return word;
  if (std::ranges::contains(known, lower_case(word))) return lower_case(word);
  std::string all;
  for (std::size_t i = 0; i < known.size(); ++i)
    all += (i == 0 ? "" : i + 1 < known.size() ? ", " : " or ") + known[i];
  const std::string hint = std::string_view(option) == "format" ? picture_hint(word) : "";
  const std::string nearest = hint.empty() ? nearest_name(word, known) : "";
  fail(kUsage, "--" + std::string(option) + " " + (word.empty() ? "\"\"" : word) + " is not " +
                   all + (nearest.empty() ? hint : "; did you mean " + nearest + "?"));
}

// Such a command is silent while it waits, or tells of its progress itself.
bool waits_for_others(const Command& command) {
  const std::string_view name = command.name;
  return name == "record" || name == "watch" || name == "submit" || name == "completion";
}

}  // namespace

bool parse(const Command& command, const Arguments& arguments, po::options_description& visible,
           const std::vector<std::string>& positional, po::variables_map& values) {
  visible.add_options()("help,h", command.short_help.options == nullptr
                                      ? "show this help"
                                      : "show the main options; with --all, show this help");
  po::options_description all;
  all.add(visible);
  po::options_description hidden;
  po::positional_options_description places;
  for (const std::string& name : positional) {
    if (const std::size_t dots = name.find("..."); dots != std::string::npos) {
      const std::string many = name.substr(0, dots);
      hidden.add_options()(many.c_str(), po::value<std::vector<std::string>>());
      places.add(many.c_str(), -1);
    } else {
      hidden.add_options()(name.c_str(), po::value<std::string>());
      places.add(name.c_str(), 1);
    }
  }
  const auto is_help = [](const std::string& word) { return word == "--help" || word == "-h"; };
  if (std::any_of(arguments.begin(), arguments.end(), is_help) &&
      visible.find_nothrow("all", false) == nullptr)
    hidden.add_options()("all", "");
  all.add(hidden);
  const std::string hint = "\ntry: flatline help " + std::string(command.name);
  try {
    po::store(
        po::command_line_parser(arguments)
            .options(all)
            .positional(places)
            .style(po::command_line_style::default_style & ~po::command_line_style::allow_guessing)
            .run(),
        values);
    po::notify(values);
  } catch (const po::unknown_option& error) {
    require_no_own_service(command, error.get_option_name(), arguments, visible);
    fail(kUsage, unknown_option(error.get_option_name(), arguments, visible) + hint);
  } catch (const po::too_many_positional_options_error&) {
    require_no_bare_setting(command, arguments, visible);
    if (const auto per = std::ranges::find(arguments, "per");
        per != arguments.begin() && arguments.end() - per > 1)
      fail(kUsage, "too many arguments; expected quotes around a value of several words: \"" +
                       per[-1] + " per " + per[1] + "\"");
    fail(kUsage, "too many arguments; usage: flatline " + std::string(command.usage) + hint);
  } catch (const po::error& error) {
    fail(kUsage, error.what() + hint);
  }
  if (values.contains("help")) {
    give_help(command, visible, values.contains("all"));
    return false;
  }
  require_no_bare_setting(command, arguments, visible);
  begin_activity(command.name, values.contains("quiet") || waits_for_others(command));
  return true;
}

po::typed_value<std::string>* takes(const std::string& what) {
  return po::value<std::string>()->value_name(what);
}

po::typed_value<std::vector<std::string>>* takes_many(const std::string& what) {
  return po::value<std::vector<std::string>>()->composing()->value_name(what);
}

std::vector<std::string> split_words(const std::string& words) {
  std::vector<std::string> out;
  for (std::size_t at = 0; at <= words.size();) {
    const std::size_t end = std::min(words.find('|', at), words.size());
    out.push_back(words.substr(at, end - at));
    at = end + 1;
  }
  return out;
}

std::string required(const po::variables_map& values, const std::string& name,
                     const Command& command) {
  if (!values.contains(name)) {
    const std::string examples = command.examples;
    fail(kUsage, "a " + name + " is missing; usage: flatline " + std::string(command.usage) +
                     "\nfor example:\n" + examples.substr(0, examples.find('\n')) +
                     (name == "scenario" ? "\nto write a scenario: flatline init" : ""));
  }
  return values[name].as<std::string>();
}

std::string option_or(const po::variables_map& values, const char* name,
                      const std::string& otherwise) {
  return values.contains(name) ? values[name].as<std::string>() : otherwise;
}

std::optional<std::string> first_given(const po::variables_map& values,
                                       std::initializer_list<const char*> options) {
  for (const char* option : options) {
    if (values.contains(option)) return "--" + std::string(option);
  }
  return std::nullopt;
}

std::int64_t count_of(const po::variables_map& values, const char* option, std::int64_t least) {
  const auto text = values[option].as<std::string>();
  const auto count = parse_typed_count(text);
  if (!count.ok() || count.value() < least)
    fail(kUsage, std::string("--") + option + " " + text + " is not a whole number from " +
                     std::to_string(least) + " on");
  return count.value();
}

Duration watched_time_of(const po::variables_map& values) {
  const auto text = values["in"].as<std::string>();
  const Result<Duration> time = parse_duration(text);
  if (!time.ok()) fail(kUsage, "--in " + text + ": " + text_of(time.problems()));
  if (time.value().ns == 0) fail(kUsage, "--in 0s: nobody watched; expected a time above 0s");
  return time.value();
}

std::vector<std::string> texts_of(const po::variables_map& values, const char* name) {
  return values.contains(name) ? values[name].as<std::vector<std::string>>()
                               : std::vector<std::string>{};
}

std::string word_of(const po::variables_map& values, const char* name, const std::string& known) {
  return known_word(option_or(values, name), name, known);
}

std::vector<std::string> words_of(const po::variables_map& values, const char* name,
                                  const std::string& known) {
  std::vector<std::string> words;
  for (const std::string& text : texts_of(values, name)) {
    for (std::size_t at = 0; at <= text.size();) {
      const std::size_t end = std::min(text.find(',', at), text.size());
      words.push_back(known_word(text.substr(at, end - at), name, known));
      at = end + 1;
    }
  }
  return words;
}

std::string on_a_line(const Arguments& words) {
  std::string out = "\n  flatline";
  for (const std::string& word : words) out += " " + for_shell(word);
  return out;
}

std::atomic<bool>& interrupted() {
  static std::atomic<bool> flag{false};
  return flag;
}

namespace {

std::atomic<bool>& terminated() {
  static std::atomic<bool> flag{false};
  return flag;
}

}  // namespace

bool was_terminated() {
  return terminated().load(std::memory_order_relaxed);
}

void catch_signals() {
  static_assert(std::atomic<bool>::is_always_lock_free);
  const auto handler = [](int signal) {
    // The second signal ends the program at once.
    if (signal == SIGTERM) terminated().store(true, std::memory_order_relaxed);
    interrupted().store(true, std::memory_order_relaxed);
    std::signal(signal, SIG_DFL);
  };
  interrupted();
  terminated();
  std::signal(SIGINT, handler);
  std::signal(SIGTERM, handler);
}

}  // namespace flatline::cli
