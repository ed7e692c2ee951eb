#pragma once
// The setting that a search found, in worlds that had no part in choosing it.

#include <cstdint>
#include <optional>
#include <vector>

#include "tune/search/search.hpp"
#include "tune/search/space.hpp"
#include "tune/search/tuner.hpp"

namespace flatline::study {

class FreshLook {
 public:
  /// REQUIRES: all of them outlive this.
  FreshLook(const TuneRequest& request, const Question& question, const TrialOptions& options,
            const Space& space, const Found& found)
      : request_(request), question_(question), options_(options), space_(space), found_(found) {}

  /// A setting that looked good in worlds seen before.
  struct Candidate {
    Site site;
    Line line;
    scenario::JudgedSetting setting;
    Figures seen;
  };
  [[nodiscard]] Candidate found_at(const Place& place) const;
  /// One beside the setting that surely does what is asked, by what this look showed, and is
  /// notably better; or, where the setting is not proved to do it, one that a longer look may prove
  /// to. These worlds have chosen it then, and others have to confirm it.
  [[nodiscard]] std::optional<Candidate> better_than(const Verdict& verdict) const;

  /// The setting, or a rounder one that is as good, with others along its dial. Looks with another
  /// `number` meet other worlds.
  [[nodiscard]] Verdict at(const Candidate& candidate, std::uint64_t number) const;

 private:
  struct Values;
  [[nodiscard]] double node_seconds() const;
  [[nodiscard]] Values values_with(const Candidate& candidate) const;
  [[nodiscard]] std::vector<detect::Value> all_values_of(const Line& line) const;
  /// The next option that surely does what is asked, where the chosen one falls short by a little.
  [[nodiscard]] std::size_t or_a_little_slower(const Verdict& verdict) const;
  /// Where no option is proved: the fastest one that makes no more false alarms than the chosen
  /// one.
  [[nodiscard]] std::size_t or_as_quiet_and_faster(const Verdict& verdict) const;
  /// Which option people would rather type, if it is as good; else the chosen one.
  [[nodiscard]] std::size_t rounder_than(const Verdict& verdict) const;
  [[nodiscard]] Standing standing_of(const Figures& figures) const;

  const TuneRequest& request_;
  const Question& question_;
  const TrialOptions& options_;
  const Space& space_;
  const Found& found_;
};

}  // namespace flatline::study
