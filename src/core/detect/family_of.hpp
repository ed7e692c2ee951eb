#pragma once
// A family of settings that share one estimator, whatever they suspect.

#include "detect/estimator.hpp"
#include "detect/sliding.hpp"

namespace flatline::detect {

/// See estimator.hpp for what `Estimator` provides.
template <typename Estimator>
class FamilyOf : public Family {
 public:
  static constexpr bool kHasLevel = HasLevel<Estimator>;
  static constexpr bool kEach = false;

  explicit FamilyOf(const Order& order)
      : settings_(std::make_shared<const Settings>(order)), estimator_(order.reader(0)) {}

  void observe(LocalInstant now, const Observation& observation) override {
    if (!watch_.admits(now, observation)) return;
    if (observation.kind == ObservationKind::restarted) {
      estimator_.reset();
      return;
    }
    const bool failed = observation.kind == ObservationKind::probe_failed;
    if constexpr (requires { estimator_.probe_failed(now, observation); }) {
      if (failed || !observation.ok) {
        estimator_.probe_failed(now, observation);
        return;
      }
    }
    if (!failed) estimator_.beat(now, observation);
  }

  void observe_run(const Beats& beats, Incarnation incarnation,
                   std::span<const LineRun> out) override {
    if (beats.at.empty()) return;
    watch_.admit_run(beats, incarnation);
    FLATLINE_CHECK(out.size() == lines(), "one run per line");
    if (out.size() == 1) {
      take_in(beats, incarnation,
              [run = out.front(), rule = settings_->rules().front()](
                  std::size_t i, const View& view) { write(run, i, view, rule); });
    } else {
      take_in(beats, incarnation, [&](std::size_t i, const View& view) {
        for (std::size_t l = 0; l < out.size(); ++l) write(out[l], i, view, settings_->rules()[l]);
      });
    }
  }

  [[nodiscard]] std::size_t size() const override { return settings_->size(); }
  [[nodiscard]] LocalInstant deadline(std::size_t i) const override {
    return settings_->deadline(estimator_.view(), i);
  }
  void deadlines(std::span<LocalInstant> out) const override {
    settings_->deadlines(estimator_.view(), out);
  }

  [[nodiscard]] std::size_t lines() const override { return settings_->rules().size(); }
  [[nodiscard]] bool sloped() const override { return Settings::kSlopes; }
  [[nodiscard]] Place place(std::size_t i) const override { return settings_->place(i); }
  void read_lines(std::span<Line> out) const override {
    FLATLINE_CHECK(out.size() == lines(), "one place per line");
    const View view = estimator_.view();
    for (std::size_t l = 0; l < out.size(); ++l) {
      out[l].slope = {};
      write({&out[l].base, &out[l].slope}, 0, view, settings_->rules()[l]);
    }
  }

  [[nodiscard]] double suspicion(std::size_t i, LocalInstant now) const override {
    return settings_->level(estimator_.view(), i, now);
  }
  [[nodiscard]] bool warmed_up(std::size_t i) const override {
    FLATLINE_CHECK(i < size(), "no such setting");
    return is_warm(estimator_);
  }
  [[nodiscard]] std::unique_ptr<Family> clone() const override {
    return std::make_unique<FamilyOf>(*this);
  }

  [[nodiscard]] std::optional<Recall> recall() const override { return recall_of(estimator_); }
  [[nodiscard]] std::optional<Range> waits(std::size_t i, const Range& gaps) const override {
    return settings_->waits(estimator_, i, gaps);
  }
  void resume(LocalInstant now, const Observation& observation, std::int64_t passed) override {
    watch_.pass(now);
    resume_with(estimator_, now, observation, passed);
  }

 protected:
  using Settings = PlacedSettings<Estimator>;
  using View = typename Settings::View;

  /// Gives the estimator the beats, and emit(i, view) after each.
  template <typename Emit>
  void take_in(const Beats& beats, Incarnation incarnation, Emit emit) {
    constexpr bool kSlides = requires {
      estimator_.slide(beats, emit);
    };
    std::size_t i = 0;
    for (; i < beats.at.size() && !(kSlides && is_warm(estimator_)); ++i) {
      estimator_.beat(beats.at[i], {ObservationKind::heartbeat, incarnation, beats.seq[i],
                                    beats.sent_at[i], true});
      emit(i, estimator_.view());
    }
    if constexpr (kSlides) {
      estimator_.slide({beats.at.subspan(i), beats.seq.subspan(i), beats.sent_at.subspan(i)},
                       [&, i](std::size_t k, const View& view) { emit(i + k, view); });
    }
  }

  static void write(const LineRun& run, std::size_t i, const View& view,
                    const typename Settings::Rule& rule) {
    const auto line = line_of<Estimator>(view, rule);
    if constexpr (Settings::kSlopes) {
      run.base[i] = line.base;
      if (run.slope != nullptr) run.slope[i] = line.slope;
    } else {
      run.base[i] = line;
    }
  }

  std::shared_ptr<const Settings> settings_;
  Watch watch_;
  Estimator estimator_;
};

/// The same for an estimator that can tell the lines of a run later.
template <typename Estimator>
class SlidingFamilyOf final : public FamilyOf<Estimator>, public Sliding {
  using Base = FamilyOf<Estimator>;

 public:
  using Base::Base;

  void observe_run(const Beats& beats, Incarnation incarnation,
                   std::span<const LineRun> out) override {
    // Sliding pays for its notes only where lines are dear and the run is long.
    constexpr std::size_t kWorthIt = 32;
    if (Base::Settings::kSlopes && beats.at.size() >= kWorthIt) {
      // Room for each thread, because families are many and a run allocates nothing.
      thread_local RunNotes notes;
      thread_local std::vector<LineBounds> bounds;
      bounds.resize(out.size());
      notes.reserve(2 * (beats.at.size() + 1));  // now, and not when the window has become full
      if (slide(beats, incarnation, notes, bounds)) {
        for (std::size_t l = 0; l < out.size(); ++l)
          write_lines({beats.at, &notes}, l, 0, beats.at.size(), out[l]);
        return;
      }
    }
    Base::observe_run(beats, incarnation, out);
  }

  [[nodiscard]] Sliding* sliding() override { return this; }
  bool slide(const Beats& beats, Incarnation incarnation, RunNotes& notes,
             std::span<LineBounds> out) override {
    FLATLINE_CHECK(out.size() == this->lines(), "bounds for each line");
    Watch watch = this->watch_;
    watch.admit_run(beats, incarnation);
    const auto views = this->estimator_.slide_noting(beats, notes);
    if (!views) return false;
    this->watch_ = watch;
    for (std::size_t l = 0; l < out.size(); ++l) {
      auto& [least, most] = out[l] = {};
      const auto& rule = this->settings_->rules()[l];
      Base::write({&least.base, &least.slope}, 0, views->front(), rule);
      Base::write({&most.base, &most.slope}, 0, views->back(), rule);
    }
    return true;
  }
  void write_lines(const Slid& run, std::size_t line, std::size_t first, std::size_t last,
                   const LineRun& out) const override {
    if (first < last)
      write_some(
          run, line, last - first, [first](std::size_t k) { return first + k; }, out);
  }
  void write_lines(const Slid& run, std::size_t line, std::span<const std::size_t> beats,
                   const LineRun& out) const override {
    write_some(
        run, line, beats.size(), [beats](std::size_t k) { return beats[k]; }, out);
  }

  [[nodiscard]] std::unique_ptr<Family> clone() const override {
    return std::make_unique<SlidingFamilyOf>(*this);
  }

 private:
  // Writes the lines after beat(k), for each k below `count`.
  template <typename Beat>
  void write_some(const Slid& run, std::size_t line, std::size_t count, Beat beat,
                  const LineRun& out) const {
    const auto write = [rule = this->settings_->rules()[line], out](
                           std::size_t i, const auto& view) { Base::write(out, i, view, rule); };
    if constexpr (requires { this->estimator_.for_views(run, count, beat, write); }) {
      this->estimator_.for_views(run, count, beat, write);
    } else {
      const auto view = this->estimator_.views_of(run);
      for (std::size_t k = 0; k < count; ++k) write(beat(k), view(beat(k)));
    }
  }
};

}  // namespace flatline::detect
