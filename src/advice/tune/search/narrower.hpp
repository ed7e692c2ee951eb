#pragma once
// Refines a coarse list of parameter values around the point at which a target begins to hold.

#include <cstdint>
#include <optional>
#include <vector>

#include "tune/settings/space.hpp"
#include "tune/trials/trial.hpp"

namespace flatline::study {

/// Seconds until 99 % of crashes are detected; huge if that is not known.
double detection_p99_s(const Figures& figures);

/// The limit on the detection time, as a value of a dial that is a time. Users set that value where
/// a longer wait is better.
std::optional<detect::Value> time_asked(const Question& question, const detect::Value& like);

/// The settings that were tried.
struct Found {
  std::vector<SettingRange> ranges;
  std::vector<std::vector<Figures>> figures;  ///< They are indexed by range and setting.

  [[nodiscard]] const Figures& at(const Place& place) const {
    return figures[place.line][place.value];
  }
  [[nodiscard]] Question::Rival rival(const Place& place) const {
    return {&at(place), ranges[place.line].judged.info->name};
  }
};

class Narrower {
 public:
  /// Takes the first look, at all values of the space. REQUIRES: the references outlive this.
  /// Throws Failure.
  Narrower(const TuneRequest& request, const Question& question, const TrialOptions& options,
           Space space);

  static constexpr int kAllLooks = 14;
  /// Takes at most so many further looks. Returns false once no look can tell more.
  bool narrow(int looks);
  /// Tries slower values too, unless the range lists its values or has one that is quiet enough.
  void extend(std::size_t range);
  /// Tries the round values of a page's slider around this setting. Returns its new place.
  Place add_slider_values(Place place);

  /// The best setting that surely meets the targets, or a rounder one that is as good.
  [[nodiscard]] std::optional<Place> best() const;
  /// The setting that misses them least.
  [[nodiscard]] std::optional<Place> nearest() const;
  /// Whether a value between those that were tried may still meet the targets.
  [[nodiscard]] bool has_hope() const;

  [[nodiscard]] const Found& found() const { return found_; }
  [[nodiscard]] const ClusterSetup& setup_of(std::size_t range) const {
    return space_.sites[found_.ranges[range].setup];
  }
  /// Whether the first look had this value.
  [[nodiscard]] bool is_coarse(Place place) const;

 private:
  // Two values of a range, with the best one between them.
  struct Bracket {
    std::size_t range = 0, first = 0, last = 0;
  };

  [[nodiscard]] bool may_improve(const Figures& figures) const;
  [[nodiscard]] bool wants_quiet() const;
  [[nodiscard]] bool meets(const Figures& figures, std::optional<bool> of_rates = {}) const;
  [[nodiscard]] std::optional<std::size_t> best_on(std::size_t range) const;
  [[nodiscard]] std::optional<Bracket> bracket_on(std::size_t range) const;
  [[nodiscard]] std::vector<Bracket> promising() const;
  [[nodiscard]] std::vector<detect::Value> finer_values(const Bracket& bracket) const;
  [[nodiscard]] bool needs_precision(const Bracket& bracket) const;
  [[nodiscard]] std::optional<SettingRange> next_look_at(const Bracket& bracket) const;
  [[nodiscard]] Place rounded(Place place) const;
  void look_at(const std::vector<std::size_t>& numbers, const std::vector<SettingRange>& ranges);

  const TuneRequest& request_;
  const Question& question_;
  const TrialOptions& options_;
  Space space_;
  Found found_;
  std::uint64_t looks_ = 0;
};

}  // namespace flatline::study
