#pragma once
// What a detector is written as, and what follows from it and from its table of parameters.
//
// An `Estimator` is what all settings of a family know of the watched process:
//   explicit Estimator(const SettingReader&)      reads the parameters that are for the estimator
//   void beat(LocalInstant, const Observation&)   takes in a heartbeat or a reply
//   void reset()                                  the process is a new one; keeps storage
//   View view() const                             what the deadlines are made from
// Unless the view is itself an instant, to which the parameters that shift are added, it says where
// the deadlines lie (flatline/detect/line.hpp):
//   static Line line(const View&[, const Rule&])  or LocalInstant if no parameter is a factor
// or, if the parameters neither shift nor multiply, what each deadline is:
//   static LocalInstant deadline(const View&, const Rule&)
// The parameters marked rule() are read by
//   struct Rule                                   with Rule(const SettingReader&) and ==. Settings
//                                                 whose Rules are equal lie on one line.
// Left out, a detector has no level, is always warm and does not care for probes that fail:
//   static double level(const View&, [const Rule&,] LocalInstant now)
//   bool warmed_up() const
//   void probe_failed(LocalInstant, const Observation&)   no answer, or one that is not ok
// Two more spare work or say what the table cannot:
//   void slide(const Beats&, Emit emit)           beat() and emit(i, view()) for each, once warm
//   static Duration shift(const SettingReader&)   if it is no plain sum of parameters
// With these, and lines that rise with all parts of a view, use SlidingFamilyOf (sliding.hpp):
//   optional<array<View, 2>> slide_noting(const Beats&, RunNotes&)   beat() for each. The least and
//                                                 the most of the views, with the last arrival at
//                                                 0; none if it cannot, and then nothing changes
//   auto views_of(const Sliding::Slid&) const     a function that gives view() after beat i
//   void for_views(Slid, count, beat, use) const  optional: the same for many beats at once
// With these a simulation may leave out calm heartbeats (Family::recall):
//   void corners(const Range& gaps, Use use) const   use(view) for views with the last arrival at
//                                                 0, between whose deadlines all others lie while
//                                                 further gaps are in the range; none if unknown
//   static Duration rounding(const Rule&)         how far deadlines stray beyond those corners
//   Recall recall() const                         left out, it keeps no gaps
//   void resume(LocalInstant, std::int64_t passed)   left out, beat() does

#include <algorithm>
#include <memory>
#include <optional>
#include <span>
#include <type_traits>
#include <utility>
#include <vector>

#include "detect/crossing.hpp"
#include "detect/entry.hpp"
#include "flatline/base/check.hpp"

namespace flatline::detect {

struct NoRule {
  explicit NoRule(const SettingReader& /*setting*/) {}
  bool operator==(const NoRule&) const = default;
  bool unused = false;  // With the sanitizers, GCC 16 takes an empty one for uninitialized.
};

template <typename Estimator>
struct RuleOf {
  using Type = NoRule;
};
template <typename Estimator>
requires requires {
  typename Estimator::Rule;
}
struct RuleOf<Estimator> {
  using Type = typename Estimator::Rule;
};

template <typename Estimator>
using ViewOf = decltype(std::declval<const Estimator&>().view());

template <typename Estimator>
auto line_of(const ViewOf<Estimator>& view, const typename RuleOf<Estimator>::Type& rule) {
  if constexpr (requires { Estimator::deadline(view, rule); }) {
    return Estimator::deadline(view, rule);
  } else if constexpr (requires { Estimator::line(view, rule); }) {
    return Estimator::line(view, rule);
  } else if constexpr (requires { Estimator::line(view); }) {
    return Estimator::line(view);
  } else {
    return view;
  }
}

template <typename Estimator>
double level_of(const ViewOf<Estimator>& view, const typename RuleOf<Estimator>::Type& rule,
                LocalInstant now) requires requires {
  Estimator::level(view, rule, now);
}
{ return Estimator::level(view, rule, now); }
template <typename Estimator>
double level_of(const ViewOf<Estimator>& view, const typename RuleOf<Estimator>::Type& /*rule*/,
                LocalInstant now) requires requires {
  Estimator::level(view, now);
}
{ return Estimator::level(view, now); }

template <typename Estimator>
concept HasLevel = requires(const ViewOf<Estimator>& view,
                            const typename RuleOf<Estimator>::Type& rule, LocalInstant now) {
  level_of<Estimator>(view, rule, now);
};

/// Whether a simulation may leave out heartbeats.
template <typename Estimator>
concept HasCorners = requires(const Estimator& estimator, void (*use)(const ViewOf<Estimator>&)) {
  estimator.corners(Range{}, use);
};

template <typename Estimator>
std::optional<Recall> recall_of(const Estimator& estimator) {
  if constexpr (requires { estimator.recall(); }) return estimator.recall();
  if constexpr (HasCorners<Estimator>) return Recall{};
  return std::nullopt;
}

template <typename Estimator>
void resume_with(Estimator& estimator, LocalInstant now, const Observation& observation,
                 std::int64_t passed) {
  if constexpr (requires { estimator.resume(now, passed); }) {
    estimator.resume(now, passed);
  } else if constexpr (HasCorners<Estimator>) {
    estimator.beat(now, observation);
  }
}

/// Where the settings of a family lie. Never changes, so the copies of a family share it.
template <typename Estimator>
class PlacedSettings {
 public:
  using View = ViewOf<Estimator>;
  using Rule = typename RuleOf<Estimator>::Type;
  using OnLine =
      decltype(line_of<Estimator>(std::declval<const View&>(), std::declval<const Rule&>()));
  /// Whether the lines have slopes.
  static constexpr bool kSlopes = std::is_same_v<OnLine, Line>;
  /// Whether each setting has a deadline of its own, to which nothing is added.
  static constexpr bool kSingle = requires(const View& view, const Rule& rule) {
    Estimator::deadline(view, rule);
  };

  /// Numbers the lines in the order in which the settings name them.
  explicit PlacedSettings(const Order& order) {
    for (std::size_t i = 0; i < order.settings.size(); ++i) {
      const SettingReader setting = order.reader(i);
      const Rule rule(setting);
      auto found = rules_.end();
      if constexpr (!kSingle) found = std::find(rules_.begin(), rules_.end(), rule);
      line_.push_back(static_cast<std::size_t>(found - rules_.begin()));
      if (found == rules_.end()) rules_.push_back(rule);
      shift_.push_back(shift_of(order, i));
      factor_.push_back(order.factor(i));
    }
  }

  [[nodiscard]] std::size_t size() const { return line_.size(); }
  /// One rule a line.
  [[nodiscard]] std::span<const Rule> rules() const { return rules_; }
  [[nodiscard]] Place place(std::size_t i) const {
    FLATLINE_CHECK(i < size(), "no such setting");
    return {line_[i], shift_[i], factor_[i]};
  }

  [[nodiscard]] LocalInstant deadline(const View& view, std::size_t i) const {
    return on(line_of<Estimator>(view, rules_[line_[i]]), i);
  }

  void deadlines(const View& view, std::span<LocalInstant> out) const {
    FLATLINE_CHECK(out.size() == size(), "one deadline per setting");
    if (rules_.size() > 1) {
      for (std::size_t i = 0; i < out.size(); ++i) out[i] = deadline(view, i);
      return;
    }
    const OnLine line = line_of<Estimator>(view, rules_.front());
    if constexpr (kSlopes) {
      for (std::size_t i = 0; i < out.size(); ++i) out[i] = on(line, i);
    } else if (is_endless(line)) {
      std::fill(out.begin(), out.end(), line);
    } else {
      std::transform(shift_.begin(), shift_.end(), out.begin(),
                     [line](Duration shift) { return line + shift; });
    }
  }

  /// The level of setting `i`; seconds past the deadline if the detector has none.
  [[nodiscard]] double level(const View& view, std::size_t i, LocalInstant now) const {
    FLATLINE_CHECK(i < size(), "no such setting");
    if constexpr (HasLevel<Estimator>) {
      return level_of<Estimator>(view, rules_[line_[i]], now);
    } else {
      return seconds_past(deadline(view, i), now);
    }
  }

  /// Family::waits().
  [[nodiscard]] std::optional<Range> waits(const Estimator& estimator, std::size_t i,
                                           const Range& gaps) const {
    LocalInstant first = LocalInstant::never(), last = LocalInstant::before_all();
    if constexpr (HasCorners<Estimator>) {
      estimator.corners(gaps, [&](const View& view) {
        const LocalInstant due = deadline(view, i);
        first = std::min(first, due);
        last = std::max(last, due);
      });
    }
    if (first > last || first.ns < 0 || last.ns > kLongestTime.ns) return std::nullopt;
    Range waits{{first.ns}, {last.ns}};
    if constexpr (requires { Estimator::rounding(rules_[0]); }) {
      const Duration rounding = Estimator::rounding(rules_[line_[i]]);
      waits = {waits.least - rounding, waits.most + rounding};
    }
    return waits;
  }

 private:
  [[nodiscard]] LocalInstant on(const Line& line, std::size_t i) const {
    return deadline_on(line.base, line.slope, shift_[i], factor_[i]);
  }
  /// What deadline_on says: an instant and a shift within kLongestTime never need the cut, and
  /// without it many settings are one vector addition.
  [[nodiscard]] LocalInstant on(LocalInstant base, std::size_t i) const {
    if (kSingle || is_endless(base)) return base;
    return base + shift_[i];
  }
  static bool is_endless(LocalInstant t) {
    return t == LocalInstant::never() || t == LocalInstant::before_all();
  }

  static Duration shift_of(const Order& order, std::size_t i) {
    if constexpr (kSingle) return {};
    if constexpr (requires { Estimator::shift(order.reader(i)); })
      return Estimator::shift(order.reader(i));
    return order.shift(i);
  }

  std::vector<std::size_t> line_;  ///< Of each setting, as the next two.
  std::vector<Duration> shift_;
  std::vector<std::int64_t> factor_;
  std::vector<Rule> rules_;
};

template <typename Estimator>
bool is_warm(const Estimator& estimator) {
  if constexpr (requires { estimator.warmed_up(); }) return estimator.warmed_up();
  return true;
}

/// Holds what a family is told to the contract, and keeps from its estimator what is none of its
/// business.
class Watch {
 public:
  /// Whether the estimator should learn of it: what was sent before a restart says nothing of the
  /// process that is watched now.
  bool admits(LocalInstant now, const Observation& observation) {
    pass(now);
    if (observation.kind == ObservationKind::restarted) incarnation_ = observation.incarnation;
    return observation.kind != ObservationKind::confirmation &&
           observation.incarnation >= incarnation_;
  }
  void admit_run(const Beats& beats, Incarnation incarnation) {
    FLATLINE_CHECK(incarnation >= incarnation_, "a run is of the incarnation that is watched");
    FLATLINE_CHECK(beats.seq.size() == beats.at.size() && beats.sent_at.size() == beats.at.size(),
                   "a beat has an instant, a number and a time of sending");
    FLATLINE_CHECK(beats.at.back() >= beats.at.front(), "a run's beats come in order of time");
    pass(beats.at.front());
    last_ = beats.at.back();
  }
  void pass(LocalInstant now) {
    FLATLINE_CHECK(now >= last_, "a detector's observations come in order of time");
    last_ = now;
  }

 private:
  LocalInstant last_ = LocalInstant::before_all();
  Incarnation incarnation_{};
};

/// A family of the kind `Kind`, FamilyOf<Estimator> or FamilyOfEach<Estimator>.
template <typename Kind>
std::unique_ptr<Family> make(const Order& order) {
  return std::make_unique<Kind>(order);
}

/// The detector's row of the table, but for its texts and parameters.
template <typename Kind>
Entry entry_for(const char* name) {
  Entry entry;
  entry.info.name = name;
  entry.info.has_level = Kind::kHasLevel;
  entry.has_estimator_each = Kind::kEach;
  entry.make = make<Kind>;
  return entry;
}

}  // namespace flatline::detect
