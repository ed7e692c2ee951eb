#pragma once
// The few settings that a reader weighs against the choice of a sweep, and what is open about it.

#include <cstdint>
#include <vector>

#include "conclusion/choice/decision.hpp"

namespace flatline::conclusion {

struct Conclusion;

inline constexpr std::size_t kMostInShortlist = 6;

/// The first three have the numbers of the preferences that pick them.
enum class Role : std::uint8_t { fastest, quietest, cheapest, now, unlisted, before };

struct ShortRow {
  MeasuredSetting at;  ///< With its worst figures under all conditions.
  std::vector<Role> roles = {};
  std::optional<std::vector<std::string>> set = {};  ///< As Choice::set.

  [[nodiscard]] bool has(Role role) const;
  [[nodiscard]] bool is_listed() const { return at.is_listed; }
};
using Shortlist = std::vector<ShortRow>;

/// "fastest", "now"
const char* name_of(Role role);

/// Adds a role to a setting, and the setting if it is new.
void add_row(const Grid& grid, const MeasuredSetting& point, std::vector<Role> roles,
             Shortlist& rows);

/// At most kMostInShortlist settings, with the choice first. Empty without a choice.
Shortlist shortlist_of(const Conclusion& conclusion);

/// The row with this role, or null.
const ShortRow* row_with(const Shortlist& rows, Role role);

/// The quietest setting if it has under a third of the choice's false alarms, or null.
const ShortRow* much_quieter(const Shortlist& rows);

/// How a setting stands to the targets, or without any to one false alarm a month.
Verdict verdict_in(const Decision& decision, const MeasuredSetting& setting);

/// Whether Decision::chosen() surely meets the targets, or the limit that holds without any.
bool is_proved(const Decision& decision);

/// Whether that is the current setting.
bool keeps_current(const Decision& decision);

/// The setting that the rule `safe` would take in its place, if the current one has a thin margin,
/// or is over three times as slow.
std::optional<MeasuredSetting> instead_of_current(const Decision& decision);

/// Whether the answer recommends a setting. Otherwise it only names the nearest.
bool recommends(const Decision& decision);

/// Whether the answer names a value that is not listed, in place of the choice.
bool names_unlisted(const Conclusion& conclusion);

/// Whether it does so, and keeps no current setting instead.
bool answers_between(const Conclusion& conclusion);

/// That value, or else Decision::chosen().
const std::optional<MeasuredSetting>& answered(const Conclusion& conclusion);

/// The rule that has chosen.
Preference rule_of(const Decision& decision);

/// Whether a sweep has only counted, and seen too little to tell which setting is quiet enough.
bool is_too_short(const Decision& decision);

/// Whether the quietest setting is wanted, but several may tie because none had a false alarm.
bool is_quietest_unknown(const Decision& decision);

}  // namespace flatline::conclusion
