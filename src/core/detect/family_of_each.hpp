#pragma once
// A family in which each setting has an estimator of its own, for detectors that learn from their
// own verdicts or tune themselves. Settings that know the same share one for as long as they do.

#include <concepts>
#include <cstdint>

#include "detect/estimator.hpp"

namespace flatline::detect {

/// `Estimator` is as estimator.hpp says. One that learns from its verdicts also has == and
///   bool suspected(LocalInstant deadline, LocalInstant now) const   that verdict
/// and is told it in one or both of
///   void beat(LocalInstant, const Observation&, bool suspected)
///   void restarted(bool suspected)                                  in place of reset()
/// It may provide
///   void looked(LocalInstant)                                       the monitor looked
///   bool judges() const                                             if not, its deadlines stay
template <typename Estimator>
class FamilyOfEach final : public Family {
 public:
  static constexpr bool kHasLevel = HasLevel<Estimator>;
  static constexpr bool kEach = true;

  explicit FamilyOfEach(const Order& order)
      : settings_(std::make_shared<const Settings>(order)), deadline_(order.settings.size()) {
    for (std::size_t i = 0; i < size(); ++i) {
      known_.emplace_back(Estimator(order.reader(i)));
      knows_.push_back(different_++);
      if constexpr (kShares) share(knows_.back());
      if (different_ < known_.size()) known_.pop_back();
    }
    judge();
  }

  void observe(LocalInstant now, const Observation& observation) override {
    if (!watch_.admits(now, observation)) return;
    if (observation.kind == ObservationKind::restarted) {
      restart(now);
      return;
    }
    const bool failed = observation.kind == ObservationKind::probe_failed;
    if constexpr (requires(Estimator & estimator) { estimator.probe_failed(now, observation); }) {
      if (failed || !observation.ok) {
        for (Known& known : all()) known.estimator.probe_failed(now, observation);
        judge();
        return;
      }
    }
    if (!failed) beat(now, observation);
  }

  void observe_run(const Beats& beats, Incarnation incarnation,
                   std::span<const LineRun> out) override {
    if (beats.at.empty()) return;
    watch_.admit_run(beats, incarnation);
    FLATLINE_CHECK(out.size() == size(), "one run per setting");
    for (std::size_t k = 0; k < beats.at.size(); ++k) {
      beat(beats.at[k],
           {ObservationKind::heartbeat, incarnation, beats.seq[k], beats.sent_at[k], true});
      for (std::size_t i = 0; i < out.size(); ++i) out[i].base[k] = deadline_[i];
    }
  }

  void looked(LocalInstant now) override {
    watch_.pass(now);
    if constexpr (requires(Estimator & estimator) { estimator.looked(now); }) {
      for (Known& known : all()) known.estimator.looked(now);
      judge();
    }
  }

  [[nodiscard]] std::size_t size() const override { return deadline_.size(); }
  [[nodiscard]] LocalInstant deadline(std::size_t i) const override { return deadline_[i]; }
  void deadlines(std::span<LocalInstant> out) const override {
    FLATLINE_CHECK(out.size() == size(), "one deadline per setting");
    std::copy(deadline_.begin(), deadline_.end(), out.begin());
  }
  void read_lines(std::span<Line> out) const override {
    FLATLINE_CHECK(out.size() == size(), "each setting has its own line");
    for (std::size_t i = 0; i < out.size(); ++i) out[i] = {deadline_[i], {}};
  }
  [[nodiscard]] double suspicion(std::size_t i, LocalInstant now) const override {
    FLATLINE_CHECK(i < size(), "no such setting");
    if constexpr (kHasLevel) return settings_->level(known_[knows_[i]].estimator.view(), i, now);
    return seconds_past(deadline_[i], now);
  }
  [[nodiscard]] bool warmed_up(std::size_t i) const override {
    FLATLINE_CHECK(i < size(), "no such setting");
    return is_warm(known_[knows_[i]].estimator);
  }
  [[nodiscard]] std::unique_ptr<Family> clone() const override {
    return std::make_unique<FamilyOfEach>(*this);
  }

  [[nodiscard]] std::optional<Recall> recall() const override {
    Recall all;
    for (std::size_t k = 0; k < different_; ++k) {
      const std::optional<Recall> one = recall_of(known_[k].estimator);
      if (!one) return std::nullopt;
      all = {std::max(all.gaps, one->gaps), std::min(all.longest, one->longest)};
    }
    return all;
  }
  [[nodiscard]] std::optional<Range> waits(std::size_t i, const Range& gaps) const override {
    return settings_->waits(known_[knows_[i]].estimator, i, gaps);
  }
  void resume(LocalInstant now, const Observation& observation, std::int64_t passed) override {
    watch_.pass(now);
    for (Known& known : all()) resume_with(known.estimator, now, observation, passed);
    judge();
  }

 private:
  using Settings = PlacedSettings<Estimator>;
  static constexpr bool kShares = std::equality_comparable<Estimator>;

  /// What some settings know, and what they said when they were asked last.
  struct Known {
    explicit Known(Estimator made) : estimator(std::move(made)), view(estimator.view()) {}

    Estimator estimator;
    typename Settings::View view;  ///< For judge() alone: computed once for all who share it.
    bool asked = false;
    bool suspected = false;
    std::size_t twin = 0;  ///< Of those who said otherwise; 0: nobody did.
  };

  [[nodiscard]] std::span<Known> all() { return {known_.data(), different_}; }

  void beat(LocalInstant now, const Observation& observation) {
    if constexpr (requires(Estimator & estimator) { estimator.beat(now, observation, true); }) {
      part(now);
      for (Known& known : all()) known.estimator.beat(now, observation, known.suspected);
    } else {
      for (Known& known : all()) known.estimator.beat(now, observation);
    }
    if constexpr (kShares) {
      // One a beat is soon enough to find out who knows the same again.
      if (different_ > 1) share(1 + ++turn_ % (different_ - 1));
    }
    judge();
  }

  void restart(LocalInstant now) {
    if constexpr (requires(Estimator & estimator) { estimator.restarted(true); }) {
      part(now);
      for (Known& known : all()) known.estimator.restarted(known.suspected);
    } else {
      for (Known& known : all()) known.estimator.reset();
    }
    judge();
  }

  void judge() {
    if constexpr (!kShares) {
      for (std::size_t i = 0; i < deadline_.size(); ++i)
        deadline_[i] = settings_->deadline(known_[i].estimator.view(), i);
      return;
    }
    for (Known& known : all()) known.view = known.estimator.view();
    for (std::size_t i = 0; i < deadline_.size(); ++i) {
      const Known& known = known_[knows_[i]];
      if constexpr (requires { known.estimator.judges(); }) {
        if (!known.estimator.judges()) continue;
      }
      deadline_[i] = settings_->deadline(known.view, i);
    }
  }

  /// Asks every setting for its verdict. Who knows the same but judges otherwise goes on with a
  /// copy.
  void part(LocalInstant now) {
    for (Known& known : all()) {
      known.asked = false;
      known.twin = 0;
    }
    for (std::size_t i = 0; i < deadline_.size(); ++i) {
      Known& known = known_[knows_[i]];
      const bool suspected = known.estimator.suspected(deadline_[i], now);
      if (!known.asked) {
        known.asked = true;
        known.suspected = suspected;
      } else if (known.suspected != suspected) {
        if (known.twin == 0) {
          known.twin = different_;
          add_copy(knows_[i]);
          known_[different_ - 1].suspected = suspected;
        }
        knows_[i] = known_[knows_[i]].twin;
      }
    }
  }

  void add_copy(std::size_t of) {
    // Those that were given up keep their storage for this.
    if (different_ == known_.size()) {
      known_.push_back(known_[of]);
    } else {
      known_[different_] = known_[of];
    }
    ++different_;
  }

  /// Gives up known_[one] if an earlier one knows the same.
  void share(std::size_t one) {
    for (std::size_t other = 0; other < one; ++other) {
      if (!(known_[other].estimator == known_[one].estimator)) continue;
      const std::size_t last = --different_;
      std::swap(known_[one], known_[last]);
      for (std::size_t& knows : knows_) {
        if (knows == one) {
          knows = other;
        } else if (knows == last) {
          knows = one;
        }
      }
      return;
    }
  }

  std::shared_ptr<const Settings> settings_;
  Watch watch_;
  std::vector<Known> known_;  ///< The first `different_` count.
  std::size_t different_ = 0;
  std::vector<std::size_t> knows_;  ///< Which of them each setting has.
  std::vector<LocalInstant> deadline_;
  std::size_t turn_ = 0;
};

}  // namespace flatline::detect
