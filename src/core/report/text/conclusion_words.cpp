// Words the answer of a sweep: the headline, the rule that chose, and the figures of the choice.

#include "report/text/conclusion_words.hpp"

#include <algorithm>
#include <cmath>
#include <functional>

#include "base/words.hpp"
#include "conclusion/choice/choosing.hpp"
#include "conclusion/choice/current.hpp"
#include "conclusion/choice/shortlist.hpp"
#include "conclusion/grid/grid_roles.hpp"
#include "conclusion/other_states.hpp"
#include "report/text/alarm_words.hpp"
#include "report/text/change_words.hpp"
#include "report/text/comparison_words.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/cost_words.hpp"
#include "report/text/doubt_words.hpp"
#include "report/text/fleet_words.hpp"
#include "report/text/no_choice_words.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/run_words.hpp"
#include "report/text/scope_words.hpp"
#include "report/text/text.hpp"

namespace flatline::report {
namespace {

class ConclusionWriter {
 public:
  explicit ConclusionWriter(const Conclusion& c)
      : c_(c), grid_(c.grid), choice_(c.choice), rows_(c.alternatives.shortlist) {}

  // `has_rows`: the words follow a table of all rows, which has the figures.
  ConclusionWords words(bool has_rows) {
    has_rows_ = has_rows;
    if (c_.chosen() && !never_fails_over(c_)) {
      add_headline(*c_.chosen());
      add_answer(*c_.chosen(), has_rows);
      if (choice_.is_by_costs) {
        add_lost_time(c_, true, out_);
      } else {
        out_.answer.add(why_costs_cannot_choose(c_));
        out_.cautions.add(has_rows ? "" : comparison_sentence(c_));
        add_room(c_, rows_, out_);
      }
      out_.step = step_sentence(c_);
    } else {
      explain_lack_of_choice(c_, out_);
    }
    const bool shows_limits = shows_all_limits(c_) && !has_rows;
    if (!c_.asked.limits.empty())
      (shows_limits || (has_rows && is_proved(c_)) ? out_.details : out_.answer).add(asked_words());
    add_notes(c_, out_);
    out_.facts = facts_of(c_);
    if (!has_rows) fit_screen(c_, out_);
    return std::move(out_);
  }

  std::string opening() {
    add_headline(*c_.chosen());
    const std::string setting = introduction(*c_.chosen());
    return out_.headline + (setting.empty() ? "." : ". " + setting);
  }

 private:
  [[nodiscard]] const std::string& lost_majority() const { return c_.caveats.lost_majority; }
  [[nodiscard]] std::string one_a_month() const {
    return "one " + alarm_word(grid_) + (is_of_leader(grid_) ? " a month" : " per node per month");
  }

  [[nodiscard]] std::string basis() const {
    return grid_.facts.rarest > 0 ? "record" : c_.input.source.replayed ? "trace" : "run";
  }

  void add_headline(const MeasuredSetting& best) {
    out_.headline = headline(best);
    const std::string too_short = " " + basis() + " is too short to choose";
    if (keeps_current(c_) && !is_beyond_record(grid_, c_.asked, choice_)) {
      out_.headline = "Keep your current setting: " + name(best) + why_kept();
    } else if (is_beyond_record(grid_, c_.asked, choice_)) {
      out_.headline = headline_beyond_record(best);
    } else if (const auto& value = c_.unlisted(); value && !is_proved(choice_)) {
      out_.headline =
          std::string("No listed setting ") +
          (choice_.ground == Ground::nearest || choice_.ground == Ground::tripped
               ? "meets"
               : "is proved to meet") +
          (c_.asked.limits.empty() ? " the limit of " + one_a_month() : " your limits") + ", but " +
          value->named->name + " does";
    } else if (is_too_short(c_)) {
      out_.headline = c_.asked.limits.empty() ? "The" + too_short + " a setting"
                                              : out_.headline + ": the" + too_short;
    }
    if (lists_settings()) out_.headline = run_headline(c_).value_or(out_.headline);
    if (grid_.facts.misses_gray_failures && !is_single())
      out_.headline = "No setting detects gray failures. For crashes: " + out_.headline;
    if (!lost_majority().empty())
      out_.headline = "No failover happens after some crashes. " + out_.headline;
  }

  [[nodiscard]] std::string why_kept() const {
    if (choice_.is_by_costs)
      return std::string(" loses about as little time as any") +
             (c_.is_searched() ? "" : " listed");
    return (c_.asked.limits.empty() ? " makes at most " + one_a_month() : " meets your limits") +
           under(grid_, "every");
  }

  // Only a limit on the time can be met, so nothing else may read as approval.
  [[nodiscard]] std::string headline_beyond_record(const MeasuredSetting& best) const {
    if (is_proved(choice_))
      return c_.unlisted() ? "Recommended: " + c_.unlisted()->named->name : recommendation(best);
    if (c_.asked.limits.empty()) return "The record is too short to choose a setting";
    // A limit that the record can tell allows some false alarms within its length.
    const bool may_fail = quiet_limit(grid_, c_.asked) >= grid_.facts.rarest;
    return (outlasts_record(c_) && choice_.ground != Ground::nearest) ||
                   (best.seems_quiet && best.is_fast_enough && may_fail) ||
                   (best.seems_quiet && choice_.ground != Ground::nearest &&
                    !fails_on_record(grid_, best))
               ? "No setting is proved to meet your limits: the record is too short"
               : "No setting is likely to meet your limits";
  }

  [[nodiscard]] std::string name(const MeasuredSetting& point) const {
    return name_in_sentence(grid_, point);
  }
  [[nodiscard]] bool has_conditions() const { return !c_.by_condition.empty(); }
  [[nodiscard]] bool is_single() const { return choice_.settings == 1 && !c_.keeps_unlisted; }
  // A run shows its settings side by side, and recommends none.
  [[nodiscard]] bool lists_settings() const { return grid_.facts.is_run && !is_single(); }

  // "Recommended: a heartbeat every 250 ms, with a timeout of 5 s"
  [[nodiscard]] std::string recommendation(const MeasuredSetting& point) const {
    if (const std::string change = change_words(c_); !change.empty())
      return "Recommended: " + change;
    return "Recommended: " + (pulling_of(grid_, point) != nullptr
                                  ? ping_recommendation(grid_, point)
                                  : described(point));
  }

  [[nodiscard]] std::string described(const MeasuredSetting& point) const {
    const GridDetector& detector = grid_.detectors[point.detector];
    std::string every;
    std::vector<std::string> knobs;
    bool is_timeout_first = false;
    for (const std::size_t p : detector.named) {
      const GridValue& value = grid_.value_of(point, p);
      if (value.said.empty()) continue;
      if (part_of(grid_, p) == Tunes::interval) {
        every = knob_phrase(grid_, p, value);
      } else {
        if (knobs.empty()) is_timeout_first = grid_.table.parameters[p].name == "timeout";
        knobs.push_back(knob_phrase(grid_, p, value));
      }
    }
    // An interval that would follow the wait has an axis with its one value.
    if (const auto held = interval_of(grid_, point);
        held && every.empty() && grid_.facts.columns[*held].key != "interval")
      knobs.push_back(grid_.facts.columns[*held].key + " " +
                      exact_value(grid_, *held, grid_.value_of(point, *held)));
    const std::string with = joined(knobs, " and ");
    if (detector.name == "fixed_timeout" && is_timeout_first)
      return every.empty() ? with : every + ", with " + with;
    return (every.empty() ? "" : every + ", and ") + detector_said(detector) +
           (with.empty() ? "" : " with " + with);
  }

  [[nodiscard]] std::string headline(const MeasuredSetting& best) const {
    const std::string always = under(grid_, "every");
    switch (choice_.ground) {
      case Ground::met:
        return is_single() ? "The setting meets your limits" + always : recommendation(best);
      case Ground::least_loss:
        if (!is_single()) return recommendation(best);
        break;
      case Ground::open:
        return (is_single() ? "The setting is not proved" : "No setting is proved") +
               std::string(" to meet your limits") + always;
      case Ground::unproven:
        return "The record is too short to promise your limits";
      case Ground::tripped:
        return (is_single() ? "The setting misses" : "No setting meets") +
               std::string(" your limits, because of ") + format_trips(grid_, best);
      case Ground::nearest:
        return is_single() ? "The setting misses your limits" + under(grid_, "some")
                           : "No setting meets your limits" + always;
      default:
        break;
    }
    if (is_single() && best.time.has_mean() && std::isfinite(best.time.mean))
      return capitalised(scope_lead(grid_, best.time) + "the setting " + format_time(best));
    if (!best.time.has_mean()) return "The run cannot tell the detection time";
    if (is_single()) return "The setting never detects some crashes";
    if (choice_.ground == Ground::surely_quiet) return recommendation(best);
    if (choice_.ground == Ground::too_noisy)
      return "No setting made fewer than one " + alarm_word(grid_) + " a day" + always;
    if (choice_.ground == Ground::quietest) return "The best of these is " + name(best);
    return seemingly_quiet(best);
  }

  [[nodiscard]] std::string seemingly_quiet(const MeasuredSetting& best) const {
    if (choice_.safe) return "Probably quiet enough: " + name(best);
    return std::string(choice_.faster ? "A fast setting" : "Fastest") +
           (best.rate.has_mean() ? " with few " + alarm_word(grid_) + "s"
                                 : " without a " + alarm_word(grid_)) +
           (best.outlasts || best.tripped == 0 ? "" : ", apart from " + format_trips(grid_, best)) +
           ": " + name(best);
  }

  [[nodiscard]] std::string format_time(const MeasuredSetting& point) const {
    return time_words(grid_, format_detection_time(point.time, time_limit(grid_, c_.asked)));
  }

  [[nodiscard]] std::string format_alarms(const MeasuredSetting& point) const {
    if (!point.rate.has_mean() && !point.rate.has_hi())
      return "The run cannot tell its rate of " + alarm_word(grid_) + "s.";
    const std::string fate = grid_.facts.disconnects() ? "disconnected "
                             : grid_.names_states && point.rate.state() == "suspected"
                                 ? "suspected "
                                 : "called dead ";
    const results::Consequence& done = consequence_in(grid_, grid_.state);
    const std::string who = &done != &results::kMereDetection ? std::string(done.mistake) + " "
                            : grid_.is_of_cluster ? "some healthy node of the cluster is " + fate
                            : point.is_of_pair    ? "one monitor calls a given healthy node dead "
                                                  : "a healthy node is " + fate;
    // An interval is rounded outwards, but like a time never beyond a limit that it meets.
    constexpr double kRounding = 0.98;
    Estimate rate = point.rate.numbers();
    if (const double most = rate_limit(grid_, c_.asked);
        rate.hi <= most && rate.mean < kRounding * most)
      rate.hi = std::min(rate.hi, kRounding * most);
    const std::string claim =
        scope_lead(grid_, point.rate) +
        (grid_.is_of_cluster && is_fleet(c_) ? format_fleet_rate(grid_, point)
                                             : who + rate_phrase(grid_.period, rate)) +
        ".";
    if (point.rate.has_mean() || point.is_estimated) return capitalised(claim);
    return (point.tripped == 0 ? "No" : "Apart from " + format_trips(grid_, point) + ", no") + " " +
           alarm_word(grid_) + " was seen. " +
           (grid_.facts.rarest > 0 ? "The record is so short that it" : "That") +
           " shows only that " + claim;
  }

  // Names the setting that the figures describe. Empty if the headline has named that setting.
  [[nodiscard]] std::string introduction(const MeasuredSetting& best) const {
    const Ground ground = choice_.ground;
    if (c_.keeps_unlisted) return "";
    if (is_single()) return "Setting: " + name(best) + ".";
    if (ground == Ground::tripped)
      return "Apart from " + format_trips(grid_, best) + ", the best is " + name(best) + ".";
    if (lists_settings()) return "The rest is about " + name(best) + ".";
    if (is_beyond_record(grid_, c_.asked, choice_)) {
      if (is_proved(choice_)) return "";
      return "The nearest is " + (c_.unlisted() ? c_.unlisted()->named->name : name(best)) +
             ", which may not be enough.";
    }
    if (const std::string conflict = conflict_sentence(c_); !conflict.empty() && !c_.unlisted())
      return conflict + (has_rows_ ? " The nearest is " + name(best) + "." : "");
    if (c_.unlisted() && !is_proved(choice_))
      return "The nearest listed one is " + name(best) + ".";
    if (ground == Ground::open || ground == Ground::unproven || ground == Ground::nearest)
      return "The nearest is " + name(best) + ".";
    if (is_too_short(c_)) return seemingly_quiet(best) + ".";
    if (ground == Ground::too_noisy || (!best.time.has_mean() && c_.asked.limits.empty()))
      return "Among the quietest is " + name(best) + ".";
    return "";
  }

  [[nodiscard]] std::string time_sentence(const MeasuredSetting& best) const {
    if (!best.time.has_mean())
      return c_.asked.limits.empty() ? "" : "The run cannot tell its detection time.";
    if (std::isinf(best.time.mean)) return "It never detects some crashes.";
    if (is_single() && c_.asked.limits.empty()) return "";  // The headline has it.
    const bool has_others =
        !lost_majority().empty() && consequence_in(grid_, grid_.time_state).result != nullptr;
    return capitalised((has_others ? "apart from those crashes, " : "") +
                       scope_lead(grid_, best.time) + (answers_between(c_) ? name(best) : "it") +
                       " " + format_time(best) + ".");
  }

  void add_answer(const MeasuredSetting& best, bool has_rows) {
    Sentences& answer = out_.answer;
    Sentences& figures = has_table(c_) || has_rows ? out_.figures : answer;
    const MeasuredSetting& told = *answered(c_);
    answer.add(lost_majority());
    // The cautions of a run are those of one of its settings, so that is always named.
    answer.add(introduction(best));
    answer.add(groups_sentence(best));
    (shows_all_limits(c_) ? figures : answer).add(unseen_miss_sentence(c_, told));
    if (const auto limit = deciding_limit(c_); limit && is_met(told))
      figures.add(capitalised(figure_clause(c_, told, *limit)) + ".");
    // A table has no intervals, so the answer shows the one that leaves the verdict open.
    const bool is_open = choice_.ground == Ground::open && !c_.unlisted() && !c_.keeps_unlisted;
    const bool is_rate = is_open && c_.asked.limits[best.judged.target].is_rate();
    const bool lacks_time = !std::isfinite(told.time.mean) && !lists_settings();
    ((is_open && !is_rate) || lacks_time ? answer : figures).add(time_sentence(told));
    if (is_single() && !has_conditions() && c_.input.survives)
      figures.add("It survives a pause of " + c_.input.survives(best.cell) + ".");
    (is_rate || is_too_short(c_) ? answer : figures).add(format_alarms(told));
    if (has_conditions())
      figures.add("These are its worst figures" +
                  under(grid_, std::to_string(grid_.conditions.size())) + "s.");
    figures.add(traffic_sentence(c_, told));
    (c_.caveats.lost_in_a_row == 0 && has_table(c_) && !lists_settings() ? out_.cautions : figures)
        .add(answers_between(c_) ? "" : lost_heartbeats_sentence(c_.caveats.lost_in_a_row));
    if (choice_.is_by_costs) return;
    if (!is_single() && !lists_settings() && best.time.has_mean()) {
      const bool is_safe = (choice_.safe && is_proved(choice_)) || c_.keeps_unlisted;
      is_safe ? add_reason(c_, answer) : answer.add(rule(best));
    }
    if (fails_on_record(grid_, best) && !lists_settings() && !outlasts_record(c_))
      answer.add("It fails on " + longest_silence(grid_) + ".");
    if (is_proved(choice_) && !is_single() && !keeps_current(c_)) answer.add(may_stay(best));
    if (c_.asked.limits.empty() && !is_single() && !lists_settings())
      (is_proved(c_) ? out_.answer : out_.details)
          .add("Set your own targets with --within and --at-most.");
  }

  // Names the groups that a choice leaves out, or that run another detector or lack its keys.
  [[nodiscard]] std::string groups_sentence(const MeasuredSetting& best) const {
    const results::WatchEntries& entries = grid_.facts.entries;
    std::set<std::string> others;
    if (!best.is_listed) return "";
    for (const MeasuredSetting& point : grid_.points) {
      if (entries.is_system && is_same_setting(grid_, point, best) && name(point) != name(best))
        others.insert(entries.of(point.cell).group + " has " + name(point));
    }
    if (!others.empty())
      return "That is for " + entries.of(best.cell).group + ", while " +
             joined({others.begin(), others.end()}, " and ") + ".";
    for (const results::WatchEntry& one : entries.all) {
      if (!entries.is_system && !one.overlaps(entries.of(best.cell))) others.insert(one.group);
    }
    return others.empty()
               ? ""
               : "That leaves out " + joined({others.begin(), others.end()}, " and ") +
                     ": some entries of watch share nodes, so all are compared as alternatives.";
  }

  [[nodiscard]] std::string may_stay(const MeasuredSetting& best) const {
    const ShortRow* const now = row_with(rows_, Role::now);
    if (best.has_two_holders) return "";
    if (now == nullptr || choice_.safe || proved_among(c_.asked, {&now->at}).empty() ||
        fails_on_record(grid_, now->at) || (best.outlasts && !now->at.outlasts))
      return "";
    const std::map<std::int64_t, bool>& tried = c_.robustness.has_headroom;
    if (c_.robustness.chosen && !(tried.contains(now->at.cell) && tried.at(now->at.cell)))
      return "";
    return "Your current setting is good enough too, so it may stay.";
  }

  [[nodiscard]] std::string asked_words() const {
    std::vector<std::string> limits;
    limits.reserve(c_.asked.limits.size());
    for (const Limit& limit : c_.asked.limits) limits.push_back(limit_words(grid_, limit));
    return "Asked: " + joined(limits, ", and ") + ".";
  }

  [[nodiscard]] std::string rule(const MeasuredSetting& best) const {
    if (is_beyond_record(grid_, c_.asked, choice_)) return rule_beyond_record(c_);
    if (choice_.ground == Ground::too_noisy) return "Try longer timeouts, or fix the faults.";
    if (c_.unlisted() && !is_proved(choice_)) return "";
    if (choice_.ground == Ground::seems_quiet)
      return "The " + basis() + (is_too_short(c_) ? " cannot" : " is too short to") +
             " prove that any setting makes at most " + one_a_month() + ".";
    if (choice_.ground == Ground::quietest) return "No setting stayed below " + one_a_month() + ".";
    if (!is_proved(choice_)) return "";
    const std::optional<Headroom>& headroom = c_.robustness.headroom;
    const std::string meets =
        (c_.asked.limits.empty() ? "surely makes at most " + one_a_month() : "meets your limits") +
        under(grid_, "every");
    if (choice_.meeting == 1) return "That is the only listed setting that surely " + meets + ".";
    if (headroom && headroom->is_short())
      return "No listed setting that " + meets + " has more headroom.";
    const bool has_headroom = c_.robustness.chosen && headroom;
    const std::string which =
        "listed setting that " + meets + (has_headroom ? " with headroom" : "");
    if (is_quietest_unknown(c_) && !best.is_estimated)
      return "That is the fastest " + which + " and had no " + alarm_word(grid_) + ".";
    if (rule_of(c_) == Preference::fast && !c_.robustness.chosen &&
        (choice_.faster || choice_.is_simpler))
      return "No " + which + " is clearly faster.";
    const Preference prefer = rule_of(c_);
    if (prefer == Preference::quiet && !has_headroom && !c_.asked.limits.empty()) {
      const std::string none = "None of the " + std::to_string(choice_.meeting) +
                               " listed settings within your limits is clearly quieter";
      if (std::ranges::count_if(c_.asked.limits, &Limit::is_rate) > 1)
        return none + " where a limit is nearest.";
      const auto has_fewer = [&](const MeasuredSetting& one) {
        // A setting with only an upper bound may be anywhere below it.
        return is_met(one) && (measured_rate(one) < measured_rate(best) ||
                               (!best.rate.has_mean() && one.rate.mean < best.rate.hi));
      };
      if (std::ranges::any_of(settings_of(grid_), has_fewer)) return none + ".";
    }
    const std::string is_best = prefer == Preference::fast ? "It is the fastest"
                                : prefer == Preference::cheap
                                    ? "It sends the fewest messages"
                                    : "It has the fewest " + alarm_word(grid_) + "s";
    if (c_.asked.limits.empty())
      return is_best + " of the listed settings that surely make at most " + one_a_month() +
             under(grid_, "every") + (has_headroom ? " with headroom." : ".");
    return is_best + " of the " + (has_headroom ? "" : std::to_string(choice_.meeting) + " ") +
           "listed settings that meet your limits" + under(grid_, "every") +
           (has_headroom ? " with headroom." : ".");
  }

  const Conclusion& c_;
  const Grid& grid_;
  const Choice& choice_;
  Shortlist rows_;
  bool has_rows_ = true;
  ConclusionWords out_;
};

}  // namespace

void Sentences::add(std::string sentence) {
  if (!sentence.empty()) all.push_back(std::move(sentence));
}

std::string Sentences::text() const {
  std::string out;
  for (const std::string& sentence : all) out += (out.empty() ? "" : " ") + sentence;
  return out;
}

std::string verdict_sentences(const Conclusion& conclusion) {
  const ConclusionWords words = ConclusionWriter(conclusion).words(true);
  const Choice& choice = conclusion.choice;
  Sentences all;
  if (choice.ground == Ground::met && choice.settings > 1 && !conclusion.keeps_unlisted &&
      !conclusion.grid.facts.is_run)
    all.add(std::to_string(choice.meeting) + " of " + plural(choice.settings, "setting") +
            (choice.meeting == 1 ? " meets" : " meet") + " your limits.");
  all.add(words.headline + ".");
  for (const Sentences* place : {&words.answer, &words.room, &words.cautions})
    all.add(place->text());
  if (const auto& pull = conclusion.grid.facts.pull; pull && pull->is_counter_idle)
    all.add("The rows \"pull\" take no part in this verdict.");
  all.add(words.step);
  return all.text();
}

std::string opening_sentences(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).opening();
}

ConclusionWords words_of(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).words(false);
}

}  // namespace flatline::report
