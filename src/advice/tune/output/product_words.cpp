// What an answer says about the product itself: what its makers ship, how to record a cluster of
// it, and the details of --why.

#include <format>

#include "base/layout.hpp"
#include "base/shell.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "product_study/chain.hpp"
#include "product_study/product.hpp"
#include "report/text/verdict_words.hpp"
#include "sweep/dial.hpp"
#include "tune/output/advice_words.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {

std::string shipped_text(const systems::System& system) {
  const std::vector<detect::Value> values = system.shipped()->values;
  // A product that writes a time as a bare number of milliseconds has its range written so too.
  const NamedValue own = named_value(system, system.dial().name);
  const bool is_bare = own.full != own.brief &&
                       parse_number(own.brief).value() > 2 * sweep::size_of(system.dial_value());
  const auto text = [&](const detect::Value& value) {
    const auto* time = std::get_if<Duration>(&value);
    return is_bare           ? system.written(value)
           : time != nullptr ? set_time(*time)
                             : report::said(value);
  };
  return values.size() == 1 ? text(values.front())
                            : text(values.front()) + " to " + text(values.back());
}

std::string own_figures(const systems::System& system) {
  constexpr std::size_t kLongestCommand = layout::kUsualWidth - 2;
  const OwnRecord own = own_record(system);
  std::string command =
      std::format("{} | flatline tune - --system {}",
                  own.command.substr(0, own.command.rfind(" > ")), for_shell(system.argument()));
  if (own.command.empty() || command.size() > kLongestCommand)
    command = std::format("flatline tune {} --system {}", own.file, for_shell(system.argument()));
  if (command.size() > kLongestCommand)
    command = "flatline tune LOG --system " + for_shell(system.argument());
  if (own.file.ends_with(".csv"))
    return "For your own figures, log time and sender of each heartbeat:  " + command;
  return "For your own figures:  " + command;
}

void explain_product(const Advice& advice, report::ChartPage& page) {
  const systems::System& system = *advice.system();
  const auto add = [&](const char* heading, std::vector<std::string> paragraphs) {
    std::erase(paragraphs, "");
    if (!paragraphs.empty()) page.sections.push_back({heading, std::move(paragraphs), false});
  };
  add("Causes and costs of false alarms", cure_of(system));
  if (const auto shipped = system.shipped())
    add("What makers ship",
        {std::format("{}: {}. {}", system.dial().name, shipped_text(system), shipped->note),
         std::format("Sources: {}.", joined_by(shipped->sources, ". "))});
  if (!advice.keeps()) add("Rollout", {system.rollout()});
  const OwnRecord own = own_record(system);
  if (!advice.record && !own.command.empty())
    add("Your own figures", {std::format("Run {}, and then flatline tune {} --system {}.",
                                         own.command, own.file, for_shell(system.argument()))});
  add("Not simulated", {joined_by(system.not_simulated(), " ")});
  add("Sources", {std::format("{}.", joined_by(system.sources(), ". "))});
  if (!advice.is_explained && !advice.is_on_page) return;
  const std::size_t tables = page.tables.size();
  add_chain(system, chain_of(system), page);
  if (page.tables.size() > tables) page.tables.back().is_aside = true;
}

}  // namespace flatline::study
