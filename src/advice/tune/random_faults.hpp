#pragma once
// What goes wrong by itself in a model, of whatever kind, as one list.

#include <functional>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "flatline/scenario/scenario.hpp"
#include "flatline/tune/tune.hpp"
#include "flatline/world/model.hpp"

namespace flatline::study {

/// One trouble of a model: when it strikes, for how long and whom.
class RandomFault {
 public:
  /// `remove` takes it out of the model.
  RandomFault(Duration& mean_time_between, world::Variation& variation,
              random::Distribution& length, world::FaultTarget* target,
              std::function<void()> remove)
      : mean_(&mean_time_between),
        variation_(&variation),
        length_(&length),
        target_(target),
        remove_(std::move(remove)) {}
  explicit RandomFault(world::Loss& loss);

  /// From one strike to the next, on average.
  [[nodiscard]] double cycle_s() const;
  [[nodiscard]] random::Distribution length() const;
  [[nodiscard]] world::FaultTarget* target() const { return target_; }
  /// Whether each watched pair has its own.
  [[nodiscard]] bool is_of_each() const {
    return loss_ != nullptr && loss_->bursts->shared.empty();
  }
  [[nodiscard]] bool comes_evenly() const {
    return loss_ != nullptr || (!variation_->diurnal && !variation_->bursty);
  }

  void set(const random::Distribution& between, const random::Distribution& length) const;
  /// Makes it so many times as frequent; it lasts no longer.
  void come_more_often(double times) const;
  void remove() const { remove_(); }

 private:
  Duration* mean_ = nullptr;
  world::Variation* variation_ = nullptr;
  random::Distribution* length_ = nullptr;
  world::FaultTarget* target_ = nullptr;
  world::Loss* loss_ = nullptr;
  std::function<void()> remove_;
};

/// All troubles that come at random and last, always in the same order. To take several out, begin
/// with the last.
std::vector<RandomFault> random_faults_of(world::Model& model);

/// Makes everything that goes wrong by itself so many times as frequent; nothing lasts longer.
/// Crashes, and what happens at set times, stay. `whose`: of troubles_of() only these; empty: all,
/// and single losses.
void come_more_often(world::Model& model, double times, const std::vector<bool>& selected);

/// Which of troubles_of() cause false alarms that last so long, if a node is suspected after
/// `silence_s`; empty if none does.
std::vector<bool> lasting_as_long(const scenario::Scenario& scenario, double silence_s,
                                  const std::vector<Lengths>& alarms);

}  // namespace flatline::study
