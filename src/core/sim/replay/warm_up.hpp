#pragma once
// When the detectors have seen enough recorded heartbeats to be judged.

#include <cstdint>
#include <memory>
#include <vector>

#include "sim/verdicts/panel.hpp"

namespace flatline::sim {

class WarmUp {
 public:
  /// REQUIRES: the panel is that of the settings, and outlives this.
  WarmUp(const std::vector<JudgedSetting>& settings, const Panel& panel) : panel_(&panel) {
    for (const JudgedRow& row : rows_of(settings, false)) {
      const JudgedSetting& judged = settings[row.setting];
      wanted_.push_back(detect::samples_wanted(*judged.info, judged.setting));
    }
  }

  /// `seen`: the number of heartbeats before the latest one.
  [[nodiscard]] bool is_over(const std::vector<std::unique_ptr<detect::Family>>& families,
                             std::int64_t seen) const {
    for (std::size_t row = 0; row < wanted_.size(); ++row) {
      const Row& source = panel_->rows()[row];
      // A detector that leaves long gaps out of its window may never fill it.
      const bool has_seen_enough = wanted_[row] > 0 && seen >= wanted_[row];
      if (!has_seen_enough && !families[source.family]->warmed_up(source.member)) return false;
    }
    return true;
  }

 private:
  const Panel* panel_;
  std::vector<std::int64_t> wanted_;
};

}  // namespace flatline::sim
