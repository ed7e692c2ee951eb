#pragma once
// The random faults and loss bursts of a model, as one list.

#include <functional>
#include <vector>

#include "flatline/random/distribution.hpp"
#include "flatline/world/model.hpp"

namespace flatline::rare {

/// A handle to one random fault of a model: how often it occurs, for how long, and whom it hits.
class RandomFault {
 public:
  /// `remove` takes it out of the model. `cut_off`: see cut_off().
  RandomFault(Duration& mean_time_between, world::Variation& variation,
              random::Distribution& length, world::FaultTarget* target,
              std::vector<NodeId>* cut_off, std::function<void()> remove)
      : mean_(&mean_time_between),
        variation_(&variation),
        length_(&length),
        target_(target),
        cut_off_(cut_off),
        remove_(std::move(remove)) {}
  explicit RandomFault(world::Loss& loss);

  /// The mean time from the start of one occurrence to the start of the next.
  [[nodiscard]] double cycle_s() const;
  [[nodiscard]] random::Distribution length() const;
  [[nodiscard]] world::FaultTarget* target() const { return target_; }
  /// The nodes that a partition with `each` cuts off one by one; null for any other fault.
  [[nodiscard]] std::vector<NodeId>* cut_off() const { return cut_off_; }
  /// Whether each watched pair has its own occurrences.
  [[nodiscard]] bool is_of_each() const {
    return loss_ != nullptr && loss_->bursts->shared.empty();
  }
  [[nodiscard]] bool comes_evenly() const {
    return loss_ != nullptr || (!variation_->diurnal && !variation_->bursty);
  }

  void set(const random::Distribution& between, const random::Distribution& length) const;
  /// Makes the fault `times` as frequent. Its length stays.
  void come_more_often(double times) const;
  void remove() const { remove_(); }

 private:
  Duration* mean_ = nullptr;
  world::Variation* variation_ = nullptr;
  random::Distribution* length_ = nullptr;
  world::FaultTarget* target_ = nullptr;
  std::vector<NodeId>* cut_off_ = nullptr;
  world::Loss* loss_ = nullptr;
  std::function<void()> remove_;
};

/// All random faults that silence a node for some time, always in the same order. To remove
/// several, begin with the last.
std::vector<RandomFault> random_faults_of(world::Model& model);

/// Makes random faults `times` as frequent. Their lengths stay, and so do crashes and scheduled
/// faults. `selected` picks among random_faults_of(). If it is empty, all of them are scaled, and
/// route changes and single losses too.
void come_more_often(world::Model& model, double times, const std::vector<bool>& selected);

}  // namespace flatline::rare
