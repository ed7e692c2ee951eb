// The phrases that the answers of `tune` and `check` share.

#include "flatline/tune/advice_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>

#include "flatline/base/layout.hpp"
#include "flatline/base/shell.hpp"
#include "flatline/base/text.hpp"
#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "flatline/study/chain.hpp"
#include "flatline/study/dial.hpp"
#include "flatline/study/product.hpp"
#include "flatline/study/verdict_words.hpp"
#include "report/text/grid_words.hpp"
#include "results/consequence.hpp"
#include "tune/output/reasons.hpp"
#include "tune/output/shown_figures.hpp"
#include "tune/settings/trial_setting.hpp"

namespace flatline::study {
namespace {

// The tightest time limit that `seconds` meets, or NaN.
double limit_above(const Advice& advice, double seconds) {
  double limit = report::kAbsent;
  for (const scenario::Target& target : advice.targets) {
    if (!target.is_rate() && seconds <= target.most) limit = std::fmin(limit, target.most);
  }
  return limit;
}

}  // namespace

std::string count_text(double alarms) {
  constexpr double kMany = 10;
  if (is_hardly_any(alarms)) return "none";
  return alarms >= kMany ? report::readable_count(std::round(alarms)) : rounded(alarms);
}

std::string name_of(const Candidate& candidate, const Candidate* other) {
  std::vector<std::string> parts;
  std::string detector;
  for (const NamedValue& value : values_apart(candidate, other)) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(text_of_value(value, value.full));
    }
  }
  return detector + (detector.empty() || parts.empty() ? "" : " with ") + joined(parts, " and ");
}

std::vector<NamedValue> values_apart(const Candidate& candidate, const Candidate* other) {
  std::vector<NamedValue> out = candidate.values;
  if (other != nullptr)
    std::erase_if(
        out, [&](const NamedValue& one) { return std::ranges::count(other->values, one) > 0; });
  return out.empty() ? candidate.values : out;
}

std::string order_of(const Advice& advice) {
  const Candidate& one = advice.choice();
  const Candidate* base = advice.base ? &advice.candidates[*advice.base] : nullptr;
  const bool keeps = advice.keeps();
  std::vector<NamedValue> values = keeps ? one.values : values_apart(one, base);
  if (!keeps) values.insert(values.end(), one.following.begin(), one.following.end());
  std::string detector;
  std::vector<std::string> parts;
  for (const NamedValue& value : values) {
    if (value.name.empty()) {
      detector = value.full;
    } else {
      parts.push_back(fmt::format("{} {} {}", value.name, keeps ? "at" : "to", value.full));
    }
  }
  if (parts.empty()) return fmt::format("Keep {} as it is", detector);
  const std::string all = joined(parts, " and ");
  if (!detector.empty())
    return keeps ? fmt::format("Keep {}, with {}", detector, all)
                 : fmt::format("Use {}, and set {}", detector, all);
  std::string label = one.default_of;
  if (!label.empty() && values.size() > 1)
    label.insert(std::min(label.find(' '), label.size()), "s");
  return fmt::format("{} {}{}", keeps ? "Keep" : "Set", all, label.empty() ? "" : ", the " + label);
}

std::string time_text(const Advice& advice, const std::optional<double>& seconds) {
  return seconds ? report::format_detection_time(*seconds, limit_above(advice, *seconds)) : "never";
}

std::string lost_time_text(double seconds) {
  const report::TimeUnit unit = report::time_unit(seconds);
  return fmt::format("{} {}", rounded(seconds / unit.seconds), unit.name);
}

std::string facts_of(const Advice& advice, const Candidate& candidate) {
  const report::Estimate p99 = for_report(candidate.detection_p99);
  const std::string time = advice.sweep_headline.empty()
                               ? time_text(advice, p99.mean)
                               : report::format_detection_time(p99, limit_above(advice, p99.mean));
  const results::Consequence& done = results::consequence_of(advice.protocol, advice.state);
  std::string detects = p99.has_mean()           ? done.within("99 % of crashes", time)
                        : done.result != nullptr ? "never fails over"
                                                 : "detects no simulated crash";
  if (candidate.defect == Defect::no_trust) return no_trust_text(advice);
  if (is_always_suspecting(candidate))
    return "suspects healthy nodes all the time, so no detection time can be given";
  if (!candidate.survives_s) return detects;
  if (*candidate.survives_s <= 0) return detects + " and survives no pause";
  const std::optional<double> outage = candidate.survives_outage_s;
  return fmt::format("{} and survives a pause of {}{}", detects,
                     survives_text(candidate.survives_s),
                     outage ? ", or an outage of its store of " + survives_text(outage) : "");
}

std::string shipped_text(const systems::System& system) {
  const std::vector<detect::Value> values = system.shipped()->values;
  // A product that writes a time as a bare number of milliseconds has its range written so too.
  const NamedValue own = named_value(system, system.dial().name);
  const bool is_bare =
      own.full != own.brief && parse_number(own.brief).value() > 2 * size_of(system.dial_value());
  const auto text = [&](const detect::Value& value) {
    const auto* time = std::get_if<Duration>(&value);
    return is_bare ? system.written(value) : time != nullptr ? set_time(*time) : said(value);
  };
  return values.size() == 1 ? text(values.front())
                            : text(values.front()) + " to " + text(values.back());
}

std::string own_figures(const systems::System& system) {
  constexpr std::size_t kLongestCommand = layout::kUsualWidth - 2;
  const OwnRecord own = own_record(system);
  std::string command =
      fmt::format("{} | flatline tune - --system {}",
                  own.command.substr(0, own.command.rfind(" > ")), for_shell(system.argument()));
  if (own.command.empty() || command.size() > kLongestCommand)
    command = fmt::format("flatline tune {} --system {}", own.file, for_shell(system.argument()));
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
  std::vector<std::string> cure = cure_of(system);
  for (std::string& sentence : cure) sentence.erase(0, sentence.find_first_not_of(' '));
  add("Causes and costs of false alarms", cure);
  if (const auto shipped = system.shipped())
    add("What makers ship",
        {fmt::format("{}: {}. {}", system.dial().name, shipped_text(system), shipped->note),
         fmt::format("Sources: {}.", fmt::join(shipped->sources, ". "))});
  if (!advice.keeps()) add("Rollout", {system.rollout()});
  const OwnRecord own = own_record(system);
  if (!advice.record && !own.command.empty())
    add("Your own figures", {fmt::format("Run {}, and then flatline tune {} --system {}.",
                                         own.command, own.file, for_shell(system.argument()))});
  add("Not simulated", {fmt::format("{}", fmt::join(system.not_simulated(), " "))});
  add("Sources", {fmt::format("{}.", fmt::join(system.sources(), ". "))});
  if (!advice.is_explained && !advice.is_on_page) return;
  const std::size_t tables = page.tables.size();
  add_chain(system, chain_of(system), page);
  if (page.tables.size() > tables) page.tables.back().is_aside = true;
}

bool fit_screen(report::ChartPage& page, const std::vector<std::string>& spare,
                const std::vector<std::string>& remarks) {
  // One line is left for the hint at --why, and one for the prompt.
  constexpr std::ptrdiff_t kLines = 22, kMostRemarks = 3;
  std::ptrdiff_t remarked = 0;
  for (const std::string& remark : remarks)
    remarked += std::ranges::count(report::wrapped(remark, 0), '\n');
  std::vector<std::string> all = page.summary;
  all.insert(all.end(), page.closing.begin(), page.closing.end());
  const auto fits = [&] {
    return std::ranges::count(report::plain_text(page), '\n') + std::min(remarked, kMostRemarks) <=
           kLines;
  };
  report::TextSection moved{"More on this answer", {}, false};
  for (const std::string& sentence : spare) {
    if (fits()) break;
    if (std::erase(page.summary, sentence) + std::erase(page.closing, sentence) > 0)
      moved.paragraphs.push_back(sentence);
  }
  std::ranges::stable_sort(moved.paragraphs, {}, [&](const std::string& one) {
    return std::ranges::find(all, one) - all.begin();
  });
  if (!moved.paragraphs.empty()) page.sections.insert(page.sections.begin(), std::move(moved));
  return fits();
}

}  // namespace flatline::study
