#pragma once
// The short simulations of the search. They only tell on which side of a limit a setting lies.

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "base/budgets.hpp"
#include "conclusion/search/line.hpp"
#include "conclusion/verdict/question.hpp"
#include "conclusion/verdict/verdict.hpp"
#include "sweep/evaluate.hpp"

namespace flatline::conclusion {

/// Its functions return false, and note nothing, once the budget is spent. They throw
/// Failure(kInterrupted) if they are stopped.
class Probes {
 public:
  /// REQUIRES: `control` outlives this.
  Probes(const loading::LoadedScenario& loaded, double budget_ns, const sweep::Control& control);

  /// Note in these steps how they stand to the question's limits of one kind.
  bool time(SearchLine& line, const std::vector<std::size_t>& steps, const Question& question);
  bool count(SearchLine& line, const std::vector<std::size_t>& steps, const Question& question);
  /// Works longer on a step whose rate is open, unless only a far longer run can tell.
  void prove(SearchLine& line, std::size_t step, const Question& question);
  bool has_headroom(const SearchLine& line, std::size_t step, const Question& question);
  /// The rows of a step under each condition, with figures that may be shown. May be empty.
  std::vector<sweep::SettingRows> rows(const SearchLine& line, std::size_t step,
                                       const Question& question);

  /// The next probes take this share of the progress that is left.
  void begin_part(double share) { part_end_ = done_ + share * (1 - done_); }

  /// The most work that one probe has taken.
  [[nodiscard]] double dearest_ns() const { return dearest_ns_; }
  [[nodiscard]] bool is_dear() const { return dearest_ns_ > budget::kDearProbeNs; }

 private:
  struct Place {
    std::size_t step = 0;
    std::string others;  // As in Wait::probed.
  };
  struct Trial {
    sweep::World world;
    std::vector<Place> places;  // By cell.
  };
  using Results = std::map<std::pair<std::size_t, std::string>, Judgement>;

  [[nodiscard]] std::vector<Trial> trials(const SearchLine& line,
                                          const std::vector<std::size_t>& steps,
                                          const Question& question) const;
  bool count(SearchLine& line, const std::vector<std::size_t>& steps, const Question& question,
             rare::Precision precision);
  sweep::Evaluated measure(const sweep::World& whole, const Question& question,
                           rare::Precision precision);
  std::optional<Results> judge_all(const std::vector<Trial>& trials, const Question& question,
                                   rare::Precision precision);

  loading::LoadedScenario loaded_;
  sweep::Budget budget_;
  const sweep::Control& control_;
  double dearest_ns_ = 0;
  double done_ = 0, part_end_ = 1;
};

/// The question with only its limits on false alarms, or with only those on times.
Question with_limits_on(Question question, bool rates);

}  // namespace flatline::conclusion
