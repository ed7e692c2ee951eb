#include "report/text/conclusion_words.hpp"

#include <algorithm>
#include <cmath>

#include "flatline/base/words.hpp"
#include "flatline/report/rates.hpp"
#include "report/choice/choosing.hpp"
#include "report/grid/grid_counter.hpp"
#include "report/grid/grid_roles.hpp"
#include "report/text/conclusion_notes.hpp"
#include "report/text/doubt_words.hpp"
#include "report/text/fleet_words.hpp"
#include "report/text/setting_comparison.hpp"
#include "results/outside_kind.hpp"

namespace flatline::report {
namespace {

constexpr std::size_t kFewSettings = 6;

class ConclusionWriter {
 public:
  explicit ConclusionWriter(const Conclusion& c) : c_(c), grid_(c.grid), choice_(c.choice) {}

  ConclusionWords words() {
    if (choice_.best) {
      out_.headline = headline(*choice_.best);
      add_figures(*choice_.best);
      add_alternatives(*choice_.best);
      add_rule();
      add_advice(*choice_.best);
    } else {
      add_nothing();
    }
    out_.doubts = doubts_said(c_);
    for (Remark& caution : cautions_of(c_)) out_.grounds.push_back(std::move(caution));
    out_.table = short_table(c_, kFewSettings);
    out_.facts = facts_of(c_);
    const Situation& situation = situation_of(grid_);
    out_.headline = situation.worded(out_.headline);
    for (std::vector<Remark>* remarks : {&out_.answer, &out_.grounds, &out_.doubts}) {
      for (Remark& remark : *remarks) remark.text = situation.worded(remark.text);
    }
    return std::move(out_);
  }

 private:
  [[nodiscard]] std::string name(const GridPoint& point) const {
    const std::string whole = setting_name(grid_, point);
    const std::string detector = detector_said(grid_.detectors[point.detector]);
    return whole.starts_with(detector + ": ")
               ? detector + " with" + whole.substr(detector.size() + 1)
               : whole;
  }
  [[nodiscard]] bool has_conditions() const { return !c_.by_condition.empty(); }
  [[nodiscard]] bool is_single() const { return choice_.settings == 1; }

  // Whether a sentence says how the choice was made.
  [[nodiscard]] bool has_rule() const {
    return !c_.asked.limits.empty() ||
           (!is_single() && choice_.best && choice_.best->time.has_mean());
  }

  // "Send every 250 ms, with a timeout of 5 s"
  [[nodiscard]] std::string order(const GridPoint& point) const {
    if (pulling_of(grid_, point) != nullptr) return counter_order(grid_, point);
    const GridDetector& detector = grid_.detectors[point.detector];
    std::string every;
    std::vector<std::string> knobs;
    for (const std::size_t p : detector.named) {
      const GridValue& value = grid_.value_of(point, p);
      if (value.said.empty()) continue;
      const std::string& knob = grid_.table.parameters[p].name;
      if (p == grid_.interval) {
        every = (situation_of(grid_).pull ? "Ping every " : "Send every ") + value.said;
      } else {
        knobs.push_back(knob == "timeout" || knob == "wait" ? "a " + knob + " of " + value.said
                                                            : knob_name(grid_, p, value));
      }
    }
    const std::string with = joined(knobs, " and ");
    if (detector.name == "fixed_timeout" && with.starts_with("a timeout"))
      return every.empty() ? "Use " + with : every + ", with " + with;
    return (every.empty() ? "Use " : every + ", and use ") + detector_said(detector) +
           (with.empty() ? "" : " with " + with);
  }

  [[nodiscard]] std::string one_offs_of(const GridPoint& point) const {
    const std::vector<std::string>& trips = grid_.trips[point.tripped];
    return trips.size() == 1 ? trips.front() : "the scripted faults";
  }

  [[nodiscard]] std::string headline(const GridPoint& best) const {
    const std::string always = has_conditions() ? " under every condition" : "";
    switch (choice_.ground) {
      case Ground::met:
        return is_single() ? "The setting meets the targets" + always : order(best);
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
      return "The setting notices " + time_words(grid_) + " " + time_said(best);
    if (!best.time.has_mean()) return "The run cannot tell how soon a crash is noticed";
    if (is_single()) return "The setting never notices some crashes";
    if (choice_.ground == Ground::surely_quiet) return order(best);
    if (choice_.ground == Ground::too_noisy)
      return "No setting made fewer than one false alarm a day" + always;
    if (choice_.ground == Ground::quietest) return "The best of these is " + name(best);
    return std::string(choice_.faster ? "Nearly the fastest" : "Fastest") +
           (best.rate.has_mean() ? " with few false alarms: " : " without a false alarm: ") +
           name(best);
  }

  // Mentions the confidence interval only if it is wider than two bins of the histogram.
  [[nodiscard]] std::string time_said(const GridPoint& point) const {
    constexpr double kNarrow = 1.04;
    const Estimate& time = point.time;
    if (!time.has_hi() && time.has_lo())
      return "about " + round_time(time.mean) + " (no upper bound is known)";
    if (time.hi > kNarrow * time.mean)
      return "about " + round_time(time.mean) +
             (std::isinf(time.hi) ? " (too few crashes to be sure)"
                                  : " (at most " + time_rounded_up(time.hi) + ")");
    return time_of(point);
  }

  [[nodiscard]] std::string time_of(const GridPoint& point) const { return time_cell(c_, point); }

  // Begins a sentence with its state, if the time and the rate are of different ones.
  [[nodiscard]] static std::string in_state(const GridPoint& point, const std::string& state) {
    return point.has_two_states ? "in the state " + state + ", " : "";
  }

  [[nodiscard]] std::string alarms_said(const GridPoint& point) const {
    if (!point.rate.has_mean() && !point.rate.has_hi())
      return "The run cannot tell how often it errs.";
    const std::string who = grid_.is_of_cluster ? "some healthy node of the cluster is called dead "
                            : point.is_of_pair  ? "one monitor calls a given healthy node dead "
                                                : "a healthy node is called dead ";
    const std::string claim = in_state(point, grid_.state) +
                              (grid_.is_of_cluster && is_fleet(c_) ? fleet_rate_said(point)
                                                                   : who + times_said(point.rate)) +
                              ".";
    if (point.rate.has_mean() || point.is_estimated) return capitalised(claim);
    return (point.tripped == 0 ? "No" : "Apart from " + one_offs_of(point) + ", no") +
           " false alarm was seen. That shows only that " + claim;
  }

  void add_figures(const GridPoint& best) {
    std::string text;
    const Ground ground = choice_.ground;
    if (is_single()) {
      text = "Setting: " + name(best) + ". ";
    } else if (ground == Ground::open || ground == Ground::unproven || ground == Ground::nearest) {
      text = "The nearest is " + name(best) + ". ";
    } else if (ground == Ground::too_noisy || (!best.time.has_mean() && c_.asked.limits.empty())) {
      text = "Among the quietest is " + name(best) + ". ";
    }
    if (!best.time.has_mean()) {
      if (!c_.asked.limits.empty()) text += "The run cannot tell how soon it notices a crash. ";
    } else if (std::isinf(best.time.mean)) {
      text += "It never notices some crashes. ";
    } else if (!is_single() || !c_.asked.limits.empty()) {
      text += capitalised(in_state(best, grid_.time_state) + "it notices " + time_words(grid_) +
                          " " + time_said(best) + ". ");
    }
    // A single setting has no table.
    if (is_single() && !has_conditions() && c_.asked.survives)
      text += "It survives a pause of " + c_.asked.survives(best.cell) + ". ";
    text += alarms_said(best);
    if (const std::string note = average_note(c_); !note.empty()) text += " " + note;
    if (!is_fleet(c_) && best.messages > 0)
      text += " All nodes together send " + messages_cell(best) +
              (messages_cell(best) == "1" ? " message" : " messages") + " a second.";
    if (is_fleet(c_)) text += fleet_figures(c_, best);
    out_.answer.push_back({Priority::essential, text});
    if (has_conditions())
      out_.answer.push_back({Priority::important, "These are its worst figures under " +
                                                      plural(grid_.conditions.size(), "condition") +
                                                      "."});
  }

  void add_alternatives(const GridPoint& best) {
    // On a short screen, the table of conditions has priority over the alternatives.
    const Priority priority = has_conditions() ? Priority::useful : Priority::important;
    const bool is_acceptable =
        choice_.ground != Ground::nearest && choice_.ground != Ground::too_noisy;
    if (const auto& next = choice_.cheaper ? choice_.cheaper : choice_.second;
        next && is_acceptable && best.time.has_mean()) {
      out_.answer.push_back(
          {priority, "Next best: " + name(*next) + ". " + gain_and_price(c_, *next, best)});
    }
    if (const auto& next = choice_.runner_up; next && is_acceptable && next->time.has_mean()) {
      const char* verdict = c_.asked.limits.empty() ? ""
                            : next->apart.standing == Standing::missed
                                ? ", which misses the targets"
                                : ", which may miss the targets";
      out_.answer.push_back({priority, "Next best: " + name(*next) + verdict + ". " +
                                           gain_and_price(c_, *next, best)});
    }
    if (is_acceptable && grid_.detectors.size() > 1) add_rivals(best);
    if (best.cause_share > 0) {
      const std::string cause = cause_in_words(grid_.table.causes[best.cause]);
      out_.grounds.push_back({is_single() ? Priority::useful : Priority::page_only,
                              "The main cause of its false alarms: " + cause + " (" +
                                  readable_percent(best.cause_share) + ")."});
    }
  }

  void add_rivals(const GridPoint& best) {
    constexpr std::size_t kMostRivals = 3;
    constexpr double kAlike = 1.15;
    std::vector<GridPoint> rivals = choice_.rivals;
    std::stable_sort(rivals.begin(), rivals.end(), is_sooner);
    std::vector<std::string> parts, others;
    for (std::size_t i = 0; i < std::min(kMostRivals, rivals.size()); ++i)
      parts.push_back(detector_said(grid_.detectors[rivals[i].detector]) + " takes " +
                      time_of(rivals[i]));
    for (std::size_t d = 0; d < grid_.detectors.size(); ++d) {
      const auto is_it = [&](const GridPoint& point) { return point.detector == d; };
      if (d != best.detector && std::none_of(rivals.begin(), rivals.end(), is_it))
        others.push_back(detector_said(grid_.detectors[d]));
    }
    std::string text;
    const auto& next = choice_.cheaper ? choice_.cheaper : choice_.second;
    if (rivals.size() == 1 && next && next->index == rivals[0].index) rivals.clear();
    if (rivals.size() == 1 && rivals[0].time.has_mean()) {
      const bool is_alike = rivals[0].time.mean < kAlike * best.time.mean &&
                            best.time.mean < kAlike * rivals[0].time.mean;
      text = (is_alike ? "About as fast with another detector: "
                       : "The best with another detector: ") +
             name(rivals[0]) + " (" + time_of(rivals[0]) + ").";
    } else if (!rivals.empty() && rivals[0].time.has_mean()) {
      text = "With their best settings, " + joined(parts, " and ") + ".";
    }
    if (!others.empty() && choice_.ground != Ground::open && choice_.ground != Ground::unproven)
      text +=
          (text.empty() ? "No setting of " : " No setting of ") +
          (others.size() > kMostRivals ? plural(others.size(), "other detector")
                                       : joined(others, " or ")) +
          (c_.asked.limits.empty() ? " was shown to be as quiet." : " surely meets the targets.");
    if (!text.empty()) out_.answer.push_back({Priority::useful, text});
  }

  [[nodiscard]] std::string asked_words() const {
    std::vector<std::string> limits;
    for (const Limit& limit : c_.asked.limits) limits.push_back(limit_words(limit));
    return "Asked: " + joined(limits, ", and ") + ".";
  }

  void add_rule() {
    const std::string simpler =
        choice_.is_simpler ? " No other detector is more than 10 % faster." : "";
    const std::string tie = tie_said(choice_);
    const std::string fastest = choice_.is_simpler ? "the fastest fixed timeout"
                                : tie.empty()      ? "the fastest"
                                                   : tie;
    const std::string of_quietest =
        "those with about the fewest false alarms, this is " + fastest + ".";
    if (!c_.asked.limits.empty()) {
      std::string text = asked_words();
      if (choice_.ground == Ground::met && choice_.meeting > 1) {
        text += " " + readable_count(static_cast<double>(choice_.meeting)) + " of " +
                plural(choice_.settings, "setting") + " meet that" +
                (std::isnan(rate_limit(grid_, c_.asked)) ? ". Among " + of_quietest
                                                         : "; this is " + fastest + ".");
      } else if (choice_.ground == Ground::met && !is_single()) {
        text += " Only this one of " + plural(choice_.settings, "setting") + " surely meets that.";
      } else if (choice_.ground != Ground::met && c_.meeting > grid_.unasked_meeting) {
        text += " Some settings meet that under some conditions.";
      }
      out_.grounds.insert(out_.grounds.begin(), {Priority::essential, text + simpler});
      return;
    }
    if (!has_rule()) return;
    const std::string how = " Set your own targets with --within and --at-most.";
    std::string text =
        "Among the settings that surely make at most one false alarm per node per month, this is " +
        fastest + "." + simpler + how;
    if (choice_.ground == Ground::seems_quiet)
      text = std::string(c_.input.source.replayed ? "The trace" : "The run") +
             " is too short to prove that any setting makes at most one false alarm a node and "
             "month." +
             (tie.empty() ? "" : " This one is " + tie + ".");
    if (choice_.ground == Ground::quietest)
      text =
          "No setting stayed below one false alarm per node per month. Among " + of_quietest + how;
    if (choice_.ground == Ground::too_noisy)
      text = "Try longer timeouts. flatline explain causes shows which trouble to cure.";
    out_.grounds.insert(out_.grounds.begin(), {Priority::important, text});
  }

  [[nodiscard]] bool can_estimate() const {
    return !grid_.is_estimated && only_counted(grid_) == 0 && !c_.input.source.replayed &&
           c_.asked.can_estimate;
  }

  [[nodiscard]] std::string to_decide(const GridPoint& best) const {
    const Limit& limit = c_.asked.limits[best.apart.limit];
    if (!limit.is_rate() && !best.time.has_mean()) return "";
    const std::string open = "Still open: " + limit_words(limit) + ". ";
    if (limit.is_rate() && best.is_estimated)
      return open + (limit.most * kOnceAMonth < grid_.down_to
                         ? "Give --down-to a lower rate."
                         : "The limit lies within the interval: take a slower setting to be sure.");
    if (limit.is_rate() && can_estimate())
      return open +
             (limit.most * kOnceAMonth < kOnceAYear / 1.01 ? "Add --down-to with that rate"
                                                           : "Add --down-to 1/year") +
             " to measure rare false alarms.";
    const bool is_drawn = limit.is_rate()
                              ? grid_.is_of_cluster == (limit.measure == Measure::alarms_of_cluster)
                              : limit.measure == grid_.time_measure;
    if (!is_drawn || !c_.asked.to_decide) return open + "A longer run can tell.";
    const double unit = grid_.is_of_cluster ? kOnceAWeek : kOnceAMonth;
    const Estimate rate{best.rate.mean / unit, best.rate.lo / unit, best.rate.hi / unit};
    return open +
           capitalised(c_.asked.to_decide(best.apart.limit, limit.is_rate() ? rate : best.time)) +
           ".";
  }

  [[nodiscard]] std::string both_ends() const {
    std::string text;
    if (choice_.in_time)
      text += "Fast enough: " + name(*choice_.in_time) +
              " (false alarms: " + rate_cell(*choice_.in_time) + "). ";
    if (choice_.quiet_enough)
      text += std::string(surely_keeps(*choice_.quiet_enough, rate_limit(grid_, c_.asked))
                              ? "Quiet enough: "
                              : "Perhaps quiet enough: ") +
              name(*choice_.quiet_enough) + " (" + time_of(*choice_.quiet_enough) + "). ";
    const auto is_outside = [](const auto& one) { return results::is_outside_kind(one.kind); };
    const bool can_tune = std::none_of(grid_.detectors.begin(), grid_.detectors.end(), is_outside);
    return (is_single() ? "" : text) + "Relax a target, or " +
           (can_tune ? "let flatline tune search further." : "try other settings.");
  }

  void add_advice(const GridPoint& best) {
    std::string text;
    if (choice_.ground == Ground::open) text = to_decide(best);
    if (choice_.ground == Ground::nearest) text = both_ends();
    if (choice_.ground == Ground::unproven)
      text = "Only a longer record of the network can tell, not a longer simulation.";
    if (choice_.ground == Ground::seems_quiet && can_estimate())
      text = "Add --down-to 1/year to measure rare false alarms.";
    if (!best.time.has_mean() && !c_.asked.no_crashes.empty()) text = c_.asked.no_crashes;
    if (!text.empty())
      out_.grounds.insert(out_.grounds.begin() + (has_rule() ? 1 : 0), {Priority::important, text});
  }

  void add_nothing() {
    if (grid_.points.empty()) {
      out_.headline = "The results hold no setting";
    } else if (choice_.settings == 0) {
      out_.headline = "No setting was tried under every condition";
    } else {
      out_.headline = choice_.meeting > 0
                          ? "Only settings that suspect healthy nodes all the time meet the targets"
                      : is_single() ? "The setting suspects healthy nodes all the time"
                                    : "Every setting suspects healthy nodes all the time";
      if (has_conditions()) out_.headline += " under some condition";
      out_.answer.push_back({Priority::essential,
                             "That is more than one false alarm in ten heartbeats, or suspicion "
                             "most of the time. Try longer timeouts."});
    }
    if (!c_.asked.limits.empty()) out_.grounds.push_back({Priority::essential, asked_words()});
  }

  const Conclusion& c_;
  const Grid& grid_;
  const Choice& choice_;
  ConclusionWords out_;
};

}  // namespace

ConclusionWords words_of(const Conclusion& conclusion) {
  return ConclusionWriter(conclusion).words();
}

}  // namespace flatline::report
