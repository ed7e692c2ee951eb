// Words the conclusion of a sweep: the headline, the figures of the choice, and the alternatives.

#include "report/text/conclusion_words.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/contender_words.hpp"
#include "report/text/doubt_words.hpp"
#include "report/text/fleet_words.hpp"
#include "report/text/next_step.hpp"
#include "report/text/one_off_words.hpp"
#include "report/text/robustness_words.hpp"
#include "report/text/run_words.hpp"
#include "report/text/setting_comparison.hpp"

namespace flatline::report {
namespace {

class ConclusionWriter {
 public:
  explicit ConclusionWriter(const Conclusion& c) : c_(c), grid_(c.grid), choice_(c.choice) {}

  ConclusionWords words() {
    if (choice_.best && !never_fails_over()) {
      add_headline(*choice_.best);
      add_figures(*choice_.best);
      add_robustness();
      add_alternatives(*choice_.best);
      add_rule();
      if (std::string text = next_step(c_); !text.empty())
        out_.grounds.insert(out_.grounds.begin() + (has_rule() ? 1 : 0),
                            {Priority::essential, std::move(text)});
    } else {
      explain_lack_of_choice();
    }
    out_.doubts = format_doubts(c_);
    for (Remark& caution : cautions_of(c_)) out_.grounds.push_back(std::move(caution));
    out_.facts = facts_of(c_);
    return std::move(out_);
  }

  std::string verdict() {
    std::vector<std::string> parts;
    if (!choice_.best || never_fails_over()) {
      explain_lack_of_choice();
      parts = {out_.headline + ".", out_.answer.empty() ? "" : out_.answer.front().text};
    } else if (choice_.ground == Ground::met) {
      parts = {lost_majority(),
               format_meeting(*choice_.best),
               headroom_sentence(robustness_of(c_), !is_single()),
               failing_group(robustness_of(c_)),
               outlasting_sentences(c_),
               undecided_rivals(c_)};
    } else {
      const GridPoint& best = *choice_.best;
      parts = {headline(best) + ".", is_single() ? "" : "The nearest is " + name(best) + ".",
               format_miss(best.apart), outlasting_sentences(c_), next_step(c_)};
    }
    if (c_.input.source.earlier && !c_.input.facts && !c_.input.source.one_offs.empty() &&
        !grid_.is_estimated)
      parts.emplace_back("The rows of this older folder still count one-off faults.");
    if (choice_.best) parts.push_back(never_trusted_sentence(c_));
    parts.push_back(two_holders_sentence(c_));
    parts.push_back(deadline_tie_remark(c_).text);
    parts.push_back(exit_code_sentence(c_));
    std::string out;
    for (const std::string& part : parts) out += (out.empty() || part.empty() ? "" : " ") + part;
    return out;
  }

  std::string opening() {
    add_headline(*choice_.best);
    const std::string setting = introduction(*choice_.best);
    return out_.headline + (setting.empty() ? "." : ". " + setting);
  }

 private:
  [[nodiscard]] const std::string& lost_majority() const { return robustness_of(c_).lost_majority; }
  [[nodiscard]] bool never_fails_over() const {
    return consequence_in(grid_, grid_.time_state).result != nullptr &&
           std::ranges::all_of(grid_.points, [&](const GridPoint& point) {
             return !point.time.has_mean() && (point.misses_crashes || !lost_majority().empty());
           });
  }
  [[nodiscard]] std::string one_a_month() const {
    return "one " + alarm_word(grid_) + (is_of_leader(grid_) ? " a month" : " per node per month");
  }

  [[nodiscard]] std::string basis() const {
    return facts_about(grid_).rarest > 0 ? "record" : c_.input.source.replayed ? "trace" : "run";
  }

  void add_headline(const GridPoint& best) {
    out_.headline = headline(best);
    const std::string too_short = " " + basis() + " is too short to choose";
    if (is_too_short(c_))
      out_.headline = c_.asked.limits.empty() ? "The" + too_short + " a setting"
                                              : out_.headline + ": the" + too_short;
    if (lists_settings()) out_.headline = run_headline(c_).value_or(out_.headline);
    if (grid_.gray_failures > 0 && grid_.gray_found == 0 && !is_single())
      out_.headline = "No setting detects gray failures. For crashes: " + out_.headline;
    if (!lost_majority().empty())
      out_.headline = "No failover happens after some crashes. " + out_.headline;
  }

  [[nodiscard]] std::string name(const GridPoint& point) const {
    return name_in_sentence(grid_, point);
  }
  [[nodiscard]] bool has_conditions() const { return !c_.by_condition.empty(); }
  [[nodiscard]] bool is_single() const { return choice_.settings == 1; }
  // A run shows its settings side by side, and recommends none.
  [[nodiscard]] bool lists_settings() const { return facts_about(grid_).is_run && !is_single(); }

  // Whether a sentence says how the choice was made.
  [[nodiscard]] bool has_rule() const {
    return !c_.asked.limits.empty() ||
           (!is_single() && !lists_settings() && choice_.best && choice_.best->time.has_mean());
  }

  // "Send every 250 ms, with a timeout of 5 s"
  [[nodiscard]] std::string recommendation(const GridPoint& point) const {
    if (pulling_of(grid_, point) != nullptr) return ping_recommendation(grid_, point);
    const GridDetector& detector = grid_.detectors[point.detector];
    std::string every;
    std::vector<std::string> knobs;
    bool is_timeout_first = false;
    for (const std::size_t p : detector.named) {
      const GridValue& value = grid_.value_of(point, p);
      if (value.said.empty()) continue;
      const std::string& knob = grid_.table.parameters[p].name;
      if (p == grid_.interval) {
        every = (facts_about(grid_).pull ? "Ping every " : "Send every ") +
                exact_value(grid_, p, value);
      } else {
        if (knobs.empty()) is_timeout_first = knob == "timeout";
        knobs.push_back(knob == "timeout" || knob == "wait"
                            ? "a " + knob + " of " + exact_value(grid_, p, value)
                            : knob_name(grid_, p, value));
      }
    }
    const std::string with = joined(knobs, " and ");
    if (detector.name == "fixed_timeout" && is_timeout_first)
      return every.empty() ? "Use " + with : every + ", with " + with;
    return (every.empty() ? "Use " : every + ", and use ") + detector_said(detector) +
           (with.empty() ? "" : " with " + with);
  }

  [[nodiscard]] std::string format_meeting(const GridPoint& best) const {
    const std::string always = has_conditions() ? " under every condition" : "";
    if (is_single())
      return "The targets are met" + always +
             (best.has_two_states ? ", but in different states." : ".");
    if (lists_settings()) return run_headline(c_).value_or("") + ".";
    std::string out = readable_count(static_cast<double>(choice_.meeting)) + " of " +
                      plural(choice_.settings, "setting") +
                      (choice_.meeting == 1 ? " meets" : " meet") + " the targets" + always +
                      ". The choice is " + name(best) + ".";
    if (std::isfinite(best.time.mean))
      out += " " + capitalised(in_state(best, grid_.time_state) + "it " + format_time(best) + ".");
    return out;
  }

  [[nodiscard]] std::string format_miss(const Fit& fit) const {
    const Limit& limit = c_.asked.limits[fit.limit];
    if (fit.standing != Standing::missed || !std::isfinite(fit.excess)) return "";
    const double unit = limit.measure == Measure::alarms_of_cluster ? kOnceAWeek : kOnceAMonth;
    const double value = fit.excess * limit.most;
    return "Asked: " + limit_words(grid_, limit) + ". Measured: " +
           (!limit.is_rate()    ? readable_time(value)
            : grid_.is_per_hour ? rate_figure(grid_.is_per_hour, {value * unit})
                                : times_said(value * unit)) +
           ".";
  }

  [[nodiscard]] std::string headline(const GridPoint& best) const {
    const std::string always = has_conditions() ? " under every condition" : "";
    switch (choice_.ground) {
      case Ground::met:
        return is_single() ? "The setting meets the targets" + always : recommendation(best);
      case Ground::open:
        return (is_single() ? "The setting is not proved" : "No setting is proved") +
               std::string(" to meet the targets") + always;
      case Ground::unproven:
        return "The record is too short to promise the targets";
      case Ground::nearest:
        return is_single() ? "The setting misses the targets" +
                                 std::string(has_conditions() ? " under some condition" : "")
                           : "No setting meets the targets" + always;
      default:
        break;
    }
    if (is_single() && best.time.has_mean() && std::isfinite(best.time.mean))
      return "The setting " + format_time(best);
    if (!best.time.has_mean()) return "The run cannot tell the detection time";
    if (is_single()) return "The setting never detects some crashes";
    if (choice_.ground == Ground::surely_quiet) return recommendation(best);
    if (choice_.ground == Ground::too_noisy)
      return "No setting made fewer than one " + alarm_word(grid_) + " a day" + always;
    if (choice_.ground == Ground::quietest) return "The best of these is " + name(best);
    return seemingly_quiet(best);
  }

  [[nodiscard]] std::string seemingly_quiet(const GridPoint& best) const {
    return std::string(choice_.faster ? "A fast setting" : "Fastest") +
           (best.rate.has_mean() ? " with few " + alarm_word(grid_) + "s"
                                 : " without a " + alarm_word(grid_)) +
           (best.outlasts || best.tripped == 0 ? "" : ", apart from " + format_trips(grid_, best)) +
           ": " + name(best);
  }

  [[nodiscard]] std::string format_time(const GridPoint& point) const {
    return time_words(grid_, format_detection_time(point.time, time_limit(grid_, c_.asked)));
  }

  // Begins a sentence with its state, if the time and the rate are of different ones.
  [[nodiscard]] static std::string in_state(const GridPoint& point, const std::string& state) {
    return point.has_two_states ? "in the state " + state + ", " : "";
  }

  [[nodiscard]] std::string format_alarms(const GridPoint& point) const {
    if (!point.rate.has_mean() && !point.rate.has_hi())
      return "The run cannot tell its rate of " + alarm_word(grid_) + "s.";
    const std::string fate = facts_about(grid_).disconnects() ? "disconnected " : "called dead ";
    const results::Consequence& done = consequence_in(grid_, grid_.state);
    const std::string who = &done != &results::kMereDetection ? std::string(done.mistake) + " "
                            : grid_.is_of_cluster ? "some healthy node of the cluster is " + fate
                            : point.is_of_pair    ? "one monitor calls a given healthy node dead "
                                                  : "a healthy node is " + fate;
    const std::string claim =
        in_state(point, grid_.state) +
        (grid_.is_of_cluster && is_fleet(c_) ? format_fleet_rate(grid_, point)
                                             : who + rate_phrase(grid_.is_per_hour, point.rate)) +
        ".";
    if (point.rate.has_mean() || point.is_estimated) return capitalised(claim);
    return (point.tripped == 0 ? "No" : "Apart from " + format_trips(grid_, point) + ", no") + " " +
           alarm_word(grid_) + " was seen. " +
           (facts_about(grid_).rarest > 0 ? "The record is so short that it" : "That") +
           " shows only that " + claim;
  }

  // Names the setting that the figures describe. Empty if the headline has named that setting.
  [[nodiscard]] std::string introduction(const GridPoint& best) const {
    const Ground ground = choice_.ground;
    if (is_single()) return "Setting: " + name(best) + ".";
    if (lists_settings()) return "In detail: " + name(best) + ".";
    if (ground == Ground::open || ground == Ground::unproven || ground == Ground::nearest)
      return "The nearest is " + name(best) + ".";
    if (is_too_short(c_)) return seemingly_quiet(best) + ".";
    if (ground == Ground::too_noisy || (!best.time.has_mean() && c_.asked.limits.empty()))
      return "Among the quietest is " + name(best) + ".";
    return "";
  }

  void add_figures(const GridPoint& best) {
    std::string text = introduction(best);
    if (!text.empty()) text += " ";
    constexpr double kNotable = 0.01;
    if (best.no_leader_share > kNotable)
      text += "Nobody leads for " + plain_number(in_digits(100.0 * best.no_leader_share, 2)) +
              " % of the run. ";
    if (!lost_majority().empty()) text = lost_majority() + " " + text;
    if (!best.time.has_mean()) {
      if (!c_.asked.limits.empty()) text += "The run cannot tell its detection time. ";
    } else if (std::isinf(best.time.mean)) {
      text += "It never detects some crashes. ";
    } else if (!is_single() || !c_.asked.limits.empty()) {
      text += capitalised(
          (lost_majority().empty() || consequence_in(grid_, grid_.time_state).result == nullptr
               ? ""
               : "apart from those crashes, ") +
          in_state(best, grid_.time_state) + "it " + format_time(best) + ". ");
    }
    // A single setting has no table.
    if (is_single() && !has_conditions() && c_.asked.survives)
      text += "It survives a pause of " + c_.asked.survives(best.cell) + ". ";
    text += format_alarms(best);
    out_.figures_end = text.size();
    if (const std::string note = average_note(c_); !note.empty()) text += " " + note;
    if (!is_fleet(c_) && best.messages > 0 && is_single())
      text += " All nodes together send " + messages_cell(best) +
              (messages_cell(best) == "1" ? " message" : " messages") + " a second.";
    if (is_fleet(c_)) text += fleet_figures(c_, best);
    out_.answer.push_back({Priority::essential, text});
    if (has_conditions())
      out_.answer.back().text += " These are its worst figures under " +
                                 plural(grid_.conditions.size(), "condition") + ".";
    if (const std::string lost = lost_heartbeats_sentence(robustness_of(c_)); !lost.empty())
      out_.answer.back().text += " " + lost;
  }

  void add_robustness() {
    const Robustness& found = robustness_of(c_);
    const auto add = [&](Priority priority, std::string text) {
      if (!text.empty()) out_.answer.push_back({priority, std::move(text)});
    };
    const std::string headroom = headroom_sentence(found, !is_single());
    if (found.headroom) add(Priority::essential, headroom);
    add(Priority::essential, outlasting_sentences(c_));
    // Only the margins show that a choice is fragile, and a terminal has printed the rest by then.
    if (!found.headroom) add(Priority::essential, headroom);
    add(Priority::important, undecided_rivals(c_));
    add(Priority::important, incident_sentence(found));
    add(found.tie && found.tie->is_of_choice ? Priority::important : Priority::useful,
        tie_sentence(found));
  }

  void add_alternatives(const GridPoint& best) {
    const Priority priority = Priority::useful;
    if (!lists_settings()) {
      for (Remark& remark : contender_remarks(c_)) out_.answer.push_back(std::move(remark));
      if (const auto& other = robustness_of(c_).without_headroom)
        out_.answer.push_back({priority, "Without headroom, the choice is " + name(*other) + "."});
    }
    // With headroom, other settings that only meet the targets are no alternative.
    const bool is_acceptable = choice_.ground != Ground::nearest &&
                               choice_.ground != Ground::too_noisy && !c_.asked.preferred &&
                               !lists_settings();
    if (const auto& next = choice_.cheaper ? choice_.cheaper : choice_.second;
        next && is_acceptable && best.time.has_mean()) {
      out_.answer.push_back(
          {priority, "Next best: " + name(*next) + ". " + gain_and_price(c_, *next, best)});
    }
    if (const auto& next = choice_.runner_up;
        next && is_acceptable && next->time.has_mean() &&
        (next->apart.standing != Standing::undecided || undecided_rivals(c_).empty())) {
      const char* verdict = c_.asked.limits.empty() ? ""
                            : next->apart.standing == Standing::missed
                                ? ", which misses the targets"
                                : ", which may miss the targets";
      out_.answer.push_back({priority, "Next best: " + name(*next) + verdict + ". " +
                                           gain_and_price(c_, *next, best)});
    }
    if (best.cause_share > 0) {
      const std::string cause = cause_in_words(grid_.table.causes[best.cause]);
      out_.grounds.push_back({is_single() ? Priority::useful : Priority::page_only,
                              "The main cause of its " + alarm_word(grid_) + "s: " + cause + " (" +
                                  readable_percent(best.cause_share) + ")."});
    }
  }

  [[nodiscard]] std::string asked_words() const {
    std::vector<std::string> limits;
    for (const Limit& limit : c_.asked.limits) limits.push_back(limit_words(grid_, limit));
    return "Asked: " + joined(limits, ", and ") + ".";
  }

  void add_rule() {
    if (lists_settings()) {
      if (!c_.asked.limits.empty())
        out_.grounds.insert(out_.grounds.begin(), {Priority::essential, asked_words()});
      return;
    }
    if (c_.asked.preferred) {
      out_.grounds.insert(
          out_.grounds.begin(),
          {Priority::essential,
           c_.asked.limits.empty()
               ? "Without --within and --at-most, the target is " + one_a_month() + "."
               : asked_words()});
      return;
    }
    const std::string simpler =
        choice_.is_simpler ? " No other detector is more than 10 % faster." : "";
    const std::string tie = format_tie(c_);
    const std::string fastest = choice_.is_simpler ? "the fastest fixed timeout"
                                : tie.empty()      ? "the fastest"
                                                   : tie;
    const std::string of_quietest =
        "those with about the fewest " + alarm_word(grid_) + "s, this is " + fastest + ".";
    if (!c_.asked.limits.empty()) {
      std::string text = asked_words();
      if (choice_.ground == Ground::met && choice_.meeting > 1) {
        text += " " + readable_count(static_cast<double>(choice_.meeting)) + " of " +
                plural(choice_.settings, "setting") + " meet that" +
                (std::isnan(rate_limit(grid_, c_.asked)) ? ". Among " + of_quietest
                                                         : "; this is " + fastest + ".");
      } else if (choice_.ground == Ground::met && !is_single()) {
        text += " Only this one of " + plural(choice_.settings, "setting") + " surely meets that.";
      } else if (choice_.ground != Ground::met &&
                 std::any_of(grid_.points.begin(), grid_.points.end(), is_met)) {
        text += " Some settings meet that under some conditions.";
      }
      out_.grounds.insert(out_.grounds.begin(), {Priority::essential, text + simpler});
      return;
    }
    if (!has_rule()) return;
    const std::string how = " Set your own targets with --within and --at-most.";
    std::string text = "Among the settings that surely make at most " + one_a_month() +
                       ", this is " + fastest + "." + simpler + how;
    if (choice_.ground == Ground::seems_quiet)
      text = "The " + basis() + (is_too_short(c_) ? " cannot" : " is too short to") +
             " prove that any setting makes at most " + one_a_month() + "." +
             (tie.empty() ? "" : " This one is " + tie + ".");
    if (choice_.ground == Ground::quietest)
      text = "No setting stayed below " + one_a_month() + ". Among " + of_quietest + how;
    if (choice_.ground == Ground::too_noisy)
      text = "Try longer timeouts. flatline explain causes shows what to cure.";
    out_.grounds.insert(out_.grounds.begin(), {Priority::important, text});
  }

  void explain_lack_of_choice() {
    if (grid_.points.empty()) {
      out_.headline = "The results hold no setting";
    } else if (choice_.settings > 0 &&
               std::ranges::any_of(grid_.points, &GridPoint::never_trusts) && !choice_.best) {
      out_.headline = is_single() ? "The setting cannot work" : "None of these settings can work";
      if (has_conditions()) out_.headline += " under every condition";
      out_.answer.push_back({Priority::essential, never_trusted_sentence(c_)});
    } else if (never_fails_over()) {
      out_.headline = is_single() ? "No failover happens" : "No failover happens with any setting";
      out_.answer.push_back(
          {Priority::essential, lost_majority().empty()
                                    ? "No crashed node was replaced while it was down. flatline "
                                      "timeline shows how far the others got."
                                    : lost_majority()});
    } else if (choice_.settings == 0) {
      out_.headline = "No setting was tried under every condition";
      if (!c_.asked.limits.empty())
        out_.answer.push_back({Priority::essential,
                               "So the exit code is 10. It needs one setting that meets the "
                               "targets under all of them."});
    } else if (const Limit* limit = limit_without_state(grid_, c_.asked)) {
      const std::string& state = limit->state;
      out_.headline = "No setting has the state " + state + ", which a target judges";
      const char* const cure = state == "dead" ? "detectors with dead_after"
                               : state == "first" || state == "majority" || state == "all"
                                   ? "several monitors"
                                   : "another way to watch";
      out_.answer.push_back({Priority::essential, "That state needs " + std::string(cure) +
                                                      ". These results have only " +
                                                      joined(grid_.table.states, " and ") + "."});
    } else {
      out_.headline = is_single() ? "The setting suspects healthy nodes all the time"
                                  : "Every setting suspects healthy nodes all the time";
      if (has_conditions()) out_.headline += " under some condition";
      out_.answer.push_back({Priority::essential, "That is more than one " + alarm_word(grid_) +
                                                      " in ten heartbeats, or suspicion "
                                                      "most of the time. Try longer timeouts."});
      if (grid_.trips.size() > 1)
        out_.answer.back().text +=
            " A one-off fault has this effect too, if it fills most of the run or if nodes stay "
            "suspected after it.";
    }
    if (!c_.asked.limits.empty()) out_.grounds.push_back({Priority::essential, asked_words()});
  }

  const Conclusion& c_;
  const Grid& grid_;
  const Choice& choice_;
  ConclusionWords out_;
};

}  // namespace

std::string verdict_sentences(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).verdict();
}

std::string opening_sentences(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).opening();
}

ConclusionWords words_of(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).words();
}

}  // namespace flatline::report
