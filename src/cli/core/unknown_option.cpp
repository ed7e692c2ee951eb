#include "cli/core/unknown_option.hpp"

#include <algorithm>
#include <filesystem>

#include "base/text.hpp"
#include "cli/core/add_ons.hpp"
#include "cli/core/help.hpp"
#include "cli/core/pictures.hpp"

namespace flatline::cli {
namespace {

struct Written {
  std::string name;   // without its dashes
  std::string value;  // empty: none was given
};

Written taken_apart(const std::string& written, const Arguments& arguments) {
  const std::size_t equals = std::min(written.find('='), written.size());
  Written out{written.substr(0, equals), written.substr(std::min(equals + 1, written.size()))};
  const auto at = std::find(arguments.begin(), arguments.end(), written);
  const bool has_next = at != arguments.end() && at + 1 != arguments.end();
  if (out.value.empty() && has_next && !(at + 1)->starts_with("-")) out.value = *(at + 1);
  out.name.erase(0, out.name.find_first_not_of('-'));
  return out;
}

// What is no option may be a setting of what the command is about.
std::string as_setting(const Written& meant, const Arguments& arguments) {
  for (const std::string& input : arguments) {
    if (input.starts_with("-") || input == meant.value) continue;
    const std::string key = add_on::set_by(input, meant.name);
    if (key.empty()) continue;
    return "; " + input + " takes it as --set " + key + "=" +
           (meant.value.empty() ? "VALUE" : meant.value);
  }
  return "";
}

// Other commands that have the option.
std::string elsewhere(const std::string& name) {
  std::string out;
  for (const Command* command : all_commands()) {
    const CommandHelp help = help_of(*command);
    const bool has_it = std::any_of(help.options.begin(), help.options.end(),
                                    [&](const OptionHelp& option) { return option.name == name; });
    if (has_it)
      out += (out.empty() ? "; it belongs to flatline " : ", ") + std::string(command->name);
  }
  return out;
}

}  // namespace

std::string unknown_option(const std::string& written, const Arguments& arguments,
                           const boost::program_options::options_description& options) {
  const Written meant = taken_apart(written, arguments);
  const std::string out = "unknown option " + written.substr(0, written.find('='));
  if (meant.name.empty()) return out;
  if (options.find_nothrow("set", false) != nullptr) {
    const std::string setting = as_setting(meant, arguments);
    if (!setting.empty()) return out + setting;
  }
  const std::string hint = picture_hint(meant.name == "format" ? meant.value : meant.name);
  if (!hint.empty()) return out + hint;
  if (meant.name == "version") return out + "; flatline version tells that of the program";
  const std::string others = elsewhere(meant.name);
  if (!others.empty()) return out + others;
  std::vector<std::string> names;
  for (const auto& option : options.options()) names.push_back("--" + option->long_name());
  const std::string nearest = nearest_name("--" + meant.name, names);
  return out + (nearest.empty() ? "" : "; did you mean " + nearest + "?");
}

void require_no_own_service(const Command& command, const std::string& written,
                            const Arguments& arguments,
                            const boost::program_options::options_description& options) {
  const std::string_view name = command.name;
  if (name != "tune" && name != "run" && name != "sweep") return;
  if (!add_on::is_setting_of_own_service(taken_apart(written, arguments).name)) return;
  Arguments right{command.name, kOwnService};
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    const std::string& word = arguments[i];
    if (!word.starts_with('-') || word == "-") return;  // It names a product or a file.
    const Written one = taken_apart(word, {arguments.begin() + std::ptrdiff_t(i), arguments.end()});
    const auto* known = options.find_nothrow(word.starts_with("--") ? one.name : word, false);
    const bool has_next = !one.value.empty() && word.find('=') == std::string::npos &&
                          (known == nullptr || known->semantic()->max_tokens() > 0);
    i += has_next ? 1 : 0;
    if (known == nullptr && add_on::is_setting_of_own_service(one.name)) {
      right.insert(right.end(),
                   {"--set", one.name + "=" + (one.value.empty() ? "VALUE" : one.value)});
      continue;
    }
    right.push_back(word);
    if (has_next) right.push_back(one.value);
  }
  fail(kUsage, "unknown option " + written.substr(0, written.find('=')) +
                   "; a service of your own is the product heartbeat:" + on_a_line(right));
}

void require_no_bare_setting(const Command& command, const Arguments& arguments,
                             const boost::program_options::options_description& options) {
  if (options.find_nothrow("set", false) == nullptr) return;
  Arguments right{command.name};
  std::string first;
  bool is_value = false;
  for (const std::string& word : arguments) {
    const std::size_t equals = word.find('=');
    std::error_code error;
    if (!is_value && !word.starts_with('-') && equals != std::string::npos &&
        word.find('/') > equals && !std::filesystem::exists(word, error)) {
      const bool is_list =
          word.find(',') != std::string::npos && options.find_nothrow("axis", false) != nullptr;
      right.emplace_back(is_list ? "--axis" : "--set");
      if (first.empty()) first = word;
    }
    right.push_back(word);
    const bool is_option = !is_value && word.starts_with('-') && word != "-" && word != "--";
    const auto* option =
        is_option ? options.find_nothrow(word.starts_with("--") ? word.substr(2) : word, false)
                  : nullptr;
    is_value = option != nullptr && option->semantic()->max_tokens() > 0;
  }
  if (!first.empty())
    fail(kUsage, first + " is no file; a setting needs its option:" + on_a_line(right));
}

}  // namespace flatline::cli
