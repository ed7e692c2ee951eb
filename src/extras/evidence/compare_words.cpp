#include "evidence/compare_words.hpp"

#include <algorithm>
#include <cmath>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "report/text/verdict_words.hpp"
#include "results/rows.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kFew = 8;  // settings that get a sentence each

std::string alarms(std::int64_t count) {
  return readable_count(static_cast<double>(count)) +
         (count == 1 ? " false alarm" : " false alarms");
}

// As many digits as tell the factor from 1: "3", "1.2", "1.02".
std::string factor(double value) {
  const int digits = value < 1.1 ? 3 : value < 2 ? 2 : 1;
  return format_number(value, value >= 10 ? 2 : digits);
}

std::string how_often(const SideRow& row) {
  return times_said(results::figure_of(row.monthly, kOnceAMonth));
}

std::string no_difference(const Contrast& contrast, double level) {
  const std::int64_t all = contrast.a->false_alarms + contrast.b->false_alarms;
  if (all == 0) {
    return "neither made a false alarm: A makes " + how_often(*contrast.a) + " on each node, B " +
           how_often(*contrast.b);
  }
  if (contrast.alarms.too_short) {
    return "no difference that could be told from chance: the faults last so long that more than "
           "these runs is needed";
  }
  const double least = contrast.alarms.noticeable(level);
  const std::string these = all == 1 ? "this one false alarm" : "these " + alarms(all);
  if (!std::isfinite(least))
    return these + (all == 1 ? " is" : " are") + " too few for a comparison";
  return "no difference that " + these + " could show; only one above a factor of " +
         factor(least) + " would be seen";
}

std::string counted(std::size_t count, std::size_t all) {
  return count == all ? "all " + std::to_string(all)
                      : std::to_string(count) + " of " + std::to_string(all);
}

template <typename Holds>
std::size_t how_many(const Comparison& comparison, const Holds& holds) {
  return static_cast<std::size_t>(
      std::count_if(comparison.pairs.begin(), comparison.pairs.end(),
                    [&](const SettingPair& pair) { return holds(pair.judged); }));
}

// Of several settings: in how many B is worse, and in how many it is better.
std::string overview(const Comparison& comparison) {
  const std::size_t all = comparison.pairs.size();
  const auto told = [&](std::size_t more, std::size_t less, const std::string& verb,
                        const std::string& worse, const std::string& better) {
    if (more + less == 0) return std::string();
    std::string out = "B " + verb + " ";
    if (more > 0) out += worse + " in " + counted(more, all);
    if (less > 0) out += (more > 0 ? ", " : "") + better + " in " + counted(less, all);
    return out + " settings. ";
  };
  std::string out = told(how_many(comparison, [](const Contrast& c) { return c.is_worse(); }),
                         how_many(comparison, [](const Contrast& c) { return c.is_better(); }),
                         "makes", "more false alarms", "fewer false alarms") +
                    told(how_many(comparison, [](const Contrast& c) { return c.is_slower(); }),
                         how_many(comparison, [](const Contrast& c) { return c.is_faster(); }),
                         "detects crashes", "later", "sooner");
  if (out.empty())
    return "No difference beyond chance in any of " + std::to_string(all) + " settings.";
  out.pop_back();
  return out;
}

std::string described(const Side& side) {
  const bool is_named = side.title.empty() || side.title == side.name;
  const std::string title = is_named ? "" : " (" + side.title + ")";
  const double watched = side.settings.empty() ? 0 : side.settings.front().acted_on().watched_s;
  return side.name + title +
         (std::isnan(watched) ? "" : ", " + long_time(watched) + " over all nodes") +
         ", seed " + std::to_string(side.seed);
}

// Whether both went through the same troubles.
std::string worlds_said(const Side& a, const Side& b) {
  if (judged_one_recording(a, b))
    return "Both judged the same recording. What differs there may differ less on another.";
  if (!a.trace.empty() || !b.trace.empty())
    return "They judged different faults and loss; on one recording, smaller differences show.";
  if (!met_the_same(a, b)) {
    return "They went through different stalls, losses and crashes; with the same seed and equal "
           "lengths, smaller differences show.";
  }
  if (a.is_stored || b.is_stored) return "";
  return "Both went through the same stalls, losses and crashes, as far as their scenarios agree.";
}

std::string alone(const std::string& side, const std::string& other,
                  const std::vector<const SideSetting*>& settings, std::string SideSetting::*name) {
  if (settings.empty()) return "";
  std::string out = "Only " + side + " has ";
  for (std::size_t i = 0; i < std::min(settings.size(), kFew); ++i)
    out += (i == 0 ? "" : settings[i]->*name == settings[i]->label ? ", " : "; ") + settings[i]->*name;
  if (settings.size() > kFew) out += " and " + std::to_string(settings.size() - kFew) + " more";
  return out + "; nothing in " + other + " to compare with.";
}

}  // namespace

std::string in_short(const qos::Estimate& e) {
  if (!e.mean || *e.mean == 0) {
    if (e.hi) return "under " + report::rounded(*e.hi);
    return e.lo && *e.lo > 0 ? "over " + report::rounded(*e.lo) : "-";
  }
  if (!e.lo || !e.hi) return report::rounded(*e.mean);
  // Ends that round to the middle need another digit.
  const auto text = [&](double value) {
    return *e.hi < 1.1 * *e.lo ? format_number(value, 3) : report::rounded(value);
  };
  return text(*e.mean) + " (" + text(*e.lo) + " to " + text(*e.hi) + ")";
}

std::string alarms_said(const Contrast& contrast, double level) {
  const qos::Estimate& ratio = contrast.alarms.ratio;
  if (const bool is_b = is_stuck(*contrast.b, *contrast.a);
      is_b || is_stuck(*contrast.a, *contrast.b)) {
    const double wrong = 1 - (is_b ? contrast.b : contrast.a)->accuracy.mean.value_or(0);
    return std::string(is_b ? "B" : "A") + " suspects healthy nodes " +
           format_number(100 * wrong, 3) +
           " % of the time, so its count of false alarms says nothing";
  }
  if (contrast.is_by_estimates) {
    return contrast.is_worse()    ? "B makes more false alarms"
           : contrast.is_better() ? "B makes fewer false alarms"
                                  : "the estimates show no difference";
  }
  if (!contrast.is_worse() && !contrast.is_better()) return no_difference(contrast, level);
  if (contrast.a->false_alarms == 0) {
    return "B made " + alarms(contrast.b->false_alarms) + " where A made none: at least " +
           report::rounded(*ratio.lo) + " times as many";
  }
  if (contrast.b->false_alarms == 0) {
    return "B made no false alarm where A made " + std::to_string(contrast.a->false_alarms) +
           ": at most " + report::rounded(*ratio.hi) + " times as many";
  }
  const std::string text = in_short(ratio);
  const std::size_t blank = text.find(' ');
  return "B makes " + text.substr(0, blank) + " times as many false alarms" + text.substr(blank);
}

std::string delay_said(const Contrast& contrast) {
  const qos::Estimate& later = contrast.later;
  if (!later.mean) return "it is not known for both how soon a crash is detected";
  if (std::isinf(*later.mean)) {
    return std::string(*later.mean > 0 ? "B" : "A") + " never detects some crashes";
  }
  // 0.9999 s is a second.
  const std::string time =
      readable_time(parse_number(format_number(std::abs(*later.mean), 3)).value());
  if (contrast.is_slower()) return "B detects a crash " + time + " later";
  if (contrast.is_faster()) return "B detects a crash " + time + " sooner";
  return "both detect a crash after " +
         readable_time(contrast.a->detection_mean.mean.value_or(kAbsent));
}

std::pair<std::string, std::string> differing(const SideSetting& a, const SideSetting& b) {
  const auto beside = [](const SideSetting& one, const SideSetting& other) {
    std::string out;
    for (const auto& value : one.values) {
      if (std::find(other.values.begin(), other.values.end(), value) != other.values.end())
        continue;
      out += (out.empty() ? "" : ", ") + value.first + " " + value.second;
    }
    return out;
  };
  std::pair<std::string, std::string> out{beside(a, b), beside(b, a)};
  if (a.kind == b.kind) return out;
  // They have hardly a parameter in common: the first says most, and JSON has all.
  const auto first = [](const SideSetting& one) {
    std::string text = one.kind == one.label ? "" : one.kind;
    if (one.values.empty()) return text;
    return text + (text.empty() ? "" : ", ") + one.values.front().first + " " +
           one.values.front().second;
  };
  return {first(a), first(b)};
}

std::vector<std::string> sentences_of(const Side& a, const Side& b, const Comparison& comparison,
                                      std::string SideSetting::*name) {
  std::vector<std::string> out;
  const std::vector<SettingPair>& pairs = comparison.pairs;
  if (pairs.size() == 1) {
    out.push_back(report::capital(alarms_said(pairs.front().judged, comparison.level)) + ". " +
                  report::capital(delay_said(pairs.front().judged)) + ".");
  } else {
    out.push_back(overview(comparison));
    for (std::size_t i = 0; i < pairs.size() && pairs.size() <= kFew; ++i) {
      out.push_back("  " + pairs[i].a->*name + ": " +
                    alarms_said(pairs[i].judged, comparison.level) + "; " +
                    delay_said(pairs[i].judged) + ".");
    }
  }
  out.push_back("A is " + described(a) + ". B is " + described(b) + ".");
  const std::string worlds = worlds_said(a, b);
  if (!worlds.empty()) out.push_back(worlds);
  if (comparison.level > qos::kLevel &&
      how_many(comparison, [](const Contrast& c) { return c.is_by_estimates; }) == 0) {
    out.push_back(
        "With " + std::to_string(pairs.size()) + " settings compared, each interval is a " +
        format_number(comparison.level * 100, 3) +
        " % one: chance alone makes B look worse in any of them in at most 5 % of cases.");
  }
  for (const std::string& text :
       {alone("A", "B", comparison.a_alone, name), alone("B", "A", comparison.b_alone, name)}) {
    if (!text.empty()) out.push_back(text);
  }
  return out;
}

}  // namespace flatline::study
