// The "load" is the rate of false alarms divided by its limit. A fault's share of the false alarms
// predicts how the load grows. Where that growth is proportional, the margin needs no trial. Faults
// that hardly matter share one trial, and each other fault gets a search (margin_search.cpp).
#include "conclusion/caveats/margins.hpp"

#include <algorithm>
#include <cmath>
#include <tuple>
#include <utility>

#include "base/portable.hpp"
#include "base/rates.hpp"
#include "conclusion/caveats/prober.hpp"
#include "random/kept_laws.hpp"
#include "sim/uncertainty/duration_statistics.hpp"

namespace flatline::conclusion {
namespace {

// A smaller share is too noisy to give a margin without a trial.
constexpr double kSureShare = 0.3;

// The upper bound of the choice's false alarms over their limit; NaN if there is no limit.
double load_of(const MeasuredSetting& best, const Question& question) {
  double load = kAbsent;
  for (const scenario::Target& target : question.targets) {
    if (!target.is_rate()) continue;
    load = std::fmax(load, target.of_cluster() ? best.cluster_rate.hi / kOnceAWeek / target.most
                                               : best.node_rate.hi / kOnceAMonth / target.most);
  }
  return load;
}

double spread_of(const MeasuredSetting& best) {
  return best.is_estimated && best.rate.has_mean() ? best.rate.hi / best.rate.mean : 1;
}

std::vector<Worsening> worsenings_in(const std::vector<sweep::World>& worlds) {
  std::vector<Worsening> out;
  for (const sweep::World& world : worlds) {
    for (const Worsening& one : worsenings_of(world.scenario)) {
      if (!std::ranges::contains(out, one)) out.push_back(one);
    }
  }
  return out;
}

class MarginFinder {
 public:
  MarginFinder(const Conclusion& c, std::vector<sweep::World> worlds, const Question& question,
               sweep::Budget& budget, const sweep::Control& control)
      : grid_(c.grid),
        best_(*c.chosen()),
        all_(worsenings_in(worlds)),
        interval_s_(worlds.front().scenario.push.interval.seconds()),
        silence_s_(std::max(best_.time.mean / 2, best_.time.mean - interval_s_ / 2)),
        load_(load_of(best_, question)),
        headroom_(c.robustness.headroom.value_or(Headroom{}).factor.value_or(1)),
        prober_(std::move(worlds), question, load_, budget, control),
        control_(control) {}

  std::vector<Margin> find() {
    std::vector<std::pair<double, std::size_t>> searches;  // with the guess of each
    std::vector<std::size_t> minor_faults;
    for (std::size_t i = 0; i < all_.size(); ++i) {
      const Worsening& one = all_[i];
      // The headroom has been proved with all of these faults worse at once.
      Margin& margin = margins_.emplace_back(Margin{one.name, one.aspect});
      if (one.recurs()) margin.factor = headroom_;
      const double guess = guessed_factor(growth_of(one));
      const bool is_tight =
          load_ * (1 + share_of(one.causes) * (kNearFactor * guess - 1)) > spread_of(best_);
      if (follows_from_share(one) && guess >= margin.factor &&
          (is_tight || guess == kLargestFactor)) {
        margin.factor = guess;
        margin.end = guess < kLargestFactor ? Margin::End::found : Margin::End::beyond;
      } else if (guess == kLargestFactor && !is_silence_length(one) && !one.is_strength &&
                 one.aspect != Margin::Aspect::level) {
        minor_faults.push_back(i);
      } else {
        searches.emplace_back(guess, i);
      }
    }
    // The searches share one budget, so the margins that should be tightest come first.
    std::ranges::sort(searches);
    // The screen names only the tightest. One trial mostly shows that another is not tighter.
    double tightest = kLargestFactor;
    for (const auto& [guess, i] : searches) {
      if (tightest < kLargestFactor && tightest >= margins_[i].factor &&
          prober_.probe({all_[i]}, tightest).outcome == ProbeResult::Outcome::holds) {
        margins_[i].factor = tightest;
        continue;
      }
      search(i);
      if (margins_[i].end == Margin::End::found) tightest = std::min(tightest, margins_[i].factor);
    }
    try_together(minor_faults);
    const auto place = [](const Margin& margin) {
      return std::tuple(margin.end == Margin::End::unknown && margin.factor == 1, margin.factor);
    };
    std::stable_sort(margins_.begin(), margins_.end(),
                     [&](const Margin& a, const Margin& b) { return place(a) < place(b); });
    return std::move(margins_);
  }

 private:
  static bool is_silence_length(const Worsening& one) {
    return one.aspect == Margin::Aspect::length && one.silence;
  }

  [[nodiscard]] bool needs_one_monitor() const {
    return grid_.state != "majority" && grid_.state != "all";
  }

  [[nodiscard]] double share_of(const std::vector<qos::Cause>& causes) const {
    double share = 0;
    for (std::size_t c = 0; c < std::min(grid_.table.causes.size(), qos::kCauses); ++c) {
      const auto is_it = [&](qos::Cause cause) { return name_of(cause) == grid_.table.causes[c]; };
      if (std::ranges::any_of(causes, is_it)) share += best_.cause_percents[c] / 100.0;
    }
    return share;
  }

  // Whether another fault that `wanted` accepts has the same causes.
  template <typename Wanted>
  [[nodiscard]] bool shares_cause(const Worsening& one, Wanted wanted) const {
    return std::ranges::any_of(all_, [&](const Worsening& other) {
      return other.name != one.name && other.causes == one.causes && !other.is_strength &&
             wanted(other);
    });
  }

  // The load of the occurrences that are long enough by themselves, if each is `factor` times as
  // long.
  [[nodiscard]] double load_of_long_occurrences(const Worsening& one, double factor) const {
    const double monthly = best_.node_rate.hi / kOnceAMonth;
    return one.monthly * sim::DurationStatistics(*one.silence).longer(silence_s_ / factor) * load_ /
           prober_.ceiling() / monthly;
  }

  [[nodiscard]] LoadGrowth growth_of(const Worsening& one) const {
    const auto nothing = [](double) { return 0.0; };
    if (!(load_ > 0)) return {0, 0, nothing};
    const double load = load_ / prober_.ceiling();
    // Beside bursts, steady loss seldom matters.
    const bool is_minor =
        !one.silence && !one.is_strength &&
        shares_cause(one, [](const Worsening& other) { return other.silence.has_value(); });
    double share = is_minor ? 0 : share_of(one.causes);
    if (follows_from_share(one)) share += share_of({qos::Cause::combination});
    LoadGrowth growth{load * (1 - share), load * share, nothing};
    // Where several monitors have to agree, occurrences have to meet.
    const auto meeting = [this](double factor) { return needs_one_monitor() ? 1 : factor; };
    if (is_silence_length(one)) {
      growth.shape = [=, this, &one](double factor) {
        return load_of_long_occurrences(one, factor) * meeting(factor);
      };
    } else if (share > 0 && one.aspect == Margin::Aspect::rate) {
      growth.shape = [=](double factor) { return factor * meeting(factor); };
    } else if (share > 0) {
      // Loss and delay have to strike every heartbeat of a silence.
      const double in_a_row = std::clamp(silence_s_ / interval_s_, 1.0, 20.0);
      growth.shape = [=](double factor) { return portable::exp(in_a_row * portable::log(factor)); };
    }
    return growth;
  }

  // False alarms grow in proportion to a rate if each has one occurrence as its cause: no other
  // fault has that cause, and no two occurrences have to meet. To be safe, all combinations of
  // causes count as its own. The shares of a count are too noisy for this.
  [[nodiscard]] bool follows_from_share(const Worsening& one) const {
    constexpr double kFewMeet = 0.05, kFewMeetRareOne = 0.3, kRare = 1e-3, kExplained = 0.3;
    const bool is_rare = one.monthly * kOnceAMonth * silence_s_ < kRare;
    const double share = share_of(one.causes);
    return one.aspect == Margin::Aspect::rate && one.silence && prober_.is_memoryless() &&
           best_.is_estimated && needs_one_monitor() && grid_.conditions.size() == 1 &&
           share >= kSureShare &&
           share_of({qos::Cause::combination}) <= (is_rare ? kFewMeetRareOne : kFewMeet) * share &&
           !shares_cause(one, [](const Worsening&) { return true; }) &&
           load_of_long_occurrences(one, 1) >= kExplained * share * load_;
  }

  // The condition that is worst now mostly stays so, and the others only have to confirm its
  // margin.
  void search(std::size_t i) {
    using Conditions = Prober::Conditions;
    const auto search_under = [&, known = margins_[i].factor](Conditions conditions) {
      margins_[i].factor = known;
      search_margin(
          growth_of(all_[i]),
          [&](double factor) { return prober_.probe({all_[i]}, factor, conditions); }, margins_[i]);
    };
    search_under(Conditions::worst);
    if (prober_.has_conditions() && margins_[i].factor > 1 &&
        prober_.probe({all_[i]}, margins_[i].factor, Conditions::others).outcome !=
            ProbeResult::Outcome::holds)
      search_under(Conditions::all);
    control_.report(++found_ / static_cast<double>(all_.size()));
  }

  // Faults that hardly matter are tried all at once. If the choice holds then, it holds for each.
  // Steady loss is not among them, because ten times as much of it nearly always matters.
  void try_together(const std::vector<std::size_t>& minor_faults) {
    std::vector<Worsening> together;
    together.reserve(minor_faults.size());
    for (const std::size_t i : minor_faults) together.push_back(all_[i]);
    const bool holds = minor_faults.size() > 1 && prober_.probe(together, kLargestFactor).outcome ==
                                                      ProbeResult::Outcome::holds;
    for (const std::size_t i : minor_faults) {
      if (!holds) {
        search(i);
        continue;
      }
      margins_[i].factor = kLargestFactor;
      margins_[i].end = Margin::End::beyond;
    }
  }

  const Grid& grid_;
  const MeasuredSetting& best_;
  std::vector<Worsening> all_;
  double interval_s_;
  double silence_s_;  // about the shortest silence that makes a false alarm
  double load_;
  double headroom_;
  Prober prober_;
  const sweep::Control& control_;
  double found_ = 0;             // margins
  std::vector<Margin> margins_;  // by worsening
};

}  // namespace

std::vector<Margin> find_margins(const Conclusion& conclusion, std::vector<sweep::World> worlds,
                                 const Question& question, sweep::Budget& budget,
                                 const sweep::Control& control) {
  const random::KeptLaws kept;
  std::vector<Margin> margins =
      MarginFinder(conclusion, std::move(worlds), question, budget, control).find();
  for (const std::string& faults : conclusion.caveats.without_margin) {
    margins.push_back({faults, Margin::Aspect::rate});
    margins.push_back({faults, Margin::Aspect::length});
  }
  return margins;
}

}  // namespace flatline::conclusion
