#include "conclusion/two_sweeps.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "base/failure.hpp"
#include "conclusion/answer.hpp"
#include "conclusion/choice/stored_choice.hpp"
#include "loading/edits.hpp"

namespace flatline::conclusion {
namespace {

// What makes up a setting, by column. Durations are in seconds.
using Values = std::map<std::string, std::string>;

// Finds the settings of one sweep in another, whose axes may differ.
class Matcher {
 public:
  Matcher(const Conclusion& from, const Conclusion& in) : from_(from), in_(in) {
    const Values given = loading::protocol_values(in.input.source.scenario),
                 earlier = loading::protocol_values(from.input.source.scenario);
    for (const Conclusion* side : {&from, &in}) {
      for (const ColumnFacts& column : side->grid.facts.columns) {
        if (given.contains(column.key) && earlier.contains(column.key) &&
            is_of_protocol(*side, column))
          axes_[column.key] = {earlier.at(column.key), given.at(column.key)};
      }
      for (const GridDetector& detector : side->grid.detectors) {
        for (const std::size_t p : detector.named)
          named_.insert(key_of(*side, side->grid.facts.columns[p]));
      }
    }
    for (const MeasuredSetting& point : settings_of(in.grid))
      settings_.emplace(values_of(in, point), point);
  }

  [[nodiscard]] std::optional<MeasuredSetting> find(const MeasuredSetting& point) const {
    const auto found = settings_.find(values_of(from_, point));
    return found == settings_.end() ? std::nullopt : std::optional(found->second);
  }

 private:
  static bool is_of_protocol(const Conclusion& c, const ColumnFacts& column) {
    return !column.parameter.is_condition &&
           std::ranges::none_of(c.grid.table.labels, [&](const std::string& label) {
             return column.parameter.column.starts_with(label + ".");
           });
  }

  static std::string key_of(const Conclusion& c, const ColumnFacts& column) {
    return is_of_protocol(c, column) ? column.key : "detector." + column.parameter.name;
  }

  // A detector is known by its label. If the other sweep lacks that, it may have been renamed.
  [[nodiscard]] std::string identity_of(const Conclusion& c, const MeasuredSetting& point) const {
    const GridDetector& own = c.grid.detectors[point.detector];
    const auto& others = (&c == &from_ ? in_ : from_).grid.detectors;
    const bool is_in_both = std::ranges::count(others, own.label, &GridDetector::label) > 0;
    return is_in_both ? own.label : "kind " + own.kind;
  }

  [[nodiscard]] Values values_of(const Conclusion& c, const MeasuredSetting& point) const {
    Values out{{"", identity_of(c, point)}};
    for (const auto& [key, values] : axes_) out[key] = &c == &from_ ? values.first : values.second;
    const std::vector<ColumnFacts>& columns = c.grid.facts.columns;
    for (std::size_t p = 0; p < columns.size(); ++p) {
      const std::string& text = c.grid.value_of(point, p).text;
      const std::string key = key_of(c, columns[p]);
      // Any other key of a detector is an edit of the scenario, like one of its faults.
      if (!text.empty() && !columns[p].parameter.is_condition &&
          (is_of_protocol(c, columns[p]) || named_.contains(key)))
        out[key] = text;
    }
    return out;
  }

  const Conclusion &from_, &in_;
  std::set<std::string> named_;  // The keys that are part of a setting's name in either sweep.
  // The keys that either sweep varies, with their values in both scenarios.
  std::map<std::string, std::pair<std::string, std::string>> axes_;
  std::map<Values, MeasuredSetting> settings_;
};

// The choice is that of the folder's page, which a report with other options may have made.
Conclusion with_shown_choice(const std::string& folder, bool needs_figures,
                             const sweep::Control& control) {
  const std::optional<std::size_t> shown = stored_choice(folder);
  Question question = question_in(folder);
  question.depth = shown && !needs_figures && !question.costs ? Depth::rows : Depth::shown_choice;
  Conclusion c = answer(table_of_folder(folder), question, control);
  const auto is_shown = [&](const MeasuredSetting& one) {
    return shown == static_cast<std::size_t>(one.cell);
  };
  for (const ShortRow& row : c.alternatives.shortlist) {
    if (is_shown(row.at) && !is_shown(*c.choice.best) && !row.roles.empty() &&
        row.roles.front() < Role::now)
      c.asked.prefer = static_cast<Preference>(row.roles.front());
  }
  for (const MeasuredSetting& point : settings_of(c.grid)) {
    if (is_shown(point)) c.choice.best = point;
  }
  return c;
}

}  // namespace

std::vector<std::optional<MeasuredSetting>> same_settings(
    const Conclusion& from, const Conclusion& in, const std::deque<MeasuredSetting>& settings) {
  const Matcher matcher(from, in);
  return settings | std::views::transform([&](const auto& one) { return matcher.find(one); }) |
         std::ranges::to<std::vector>();
}

std::optional<Conclusion> earlier_sweep(const std::string& folder, const sweep::Control& control) {
  try {
    return with_shown_choice(folder, false, control);
  } catch (const Failure&) {
    return std::nullopt;
  }
}

std::optional<TwoSweeps> two_sweeps(const std::string& folder_a, const std::string& folder_b,
                                    const sweep::Control& control) {
  for (const std::string* folder : {&folder_a, &folder_b}) {
    const auto manifest = results::read_manifest(*folder);
    if (!manifest || manifest.value().engine == results::kReplay ||
        manifest.value().swept == false || !results::read_source(*folder))
      return std::nullopt;
  }
  const Conclusion own = with_shown_choice(folder_a, true, control);
  const Conclusion b = with_shown_choice(folder_b, true, control);
  if (!own.choice.best || !b.choice.best || own.choice.settings + b.choice.settings < 3)
    return std::nullopt;
  Question question = question_in(folder_a);
  question.targets = b.asked.question->targets;
  question.depth = Depth::rows;
  Conclusion a = own.input.source.targets == b.input.source.targets
                     ? own
                     : answer(table_of_folder(folder_a), question, control);
  for (const MeasuredSetting& point : settings_of(a.grid)) {
    if (is_same_setting(a.grid, point, *own.choice.best)) a.choice.best = point;
  }
  if (!a.choice.best) return std::nullopt;
  return TwoSweeps{.own_a = own, .a = std::move(a), .b = b};
}

}  // namespace flatline::conclusion
