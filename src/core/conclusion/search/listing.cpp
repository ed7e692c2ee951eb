#include "conclusion/search/listing.hpp"

#include <algorithm>
#include <cmath>
#include <ranges>

#include "init/starter_parts.hpp"
#include "scenario/axis_places.hpp"
#include "scenario/node.hpp"

namespace flatline::conclusion {
namespace {

double second_of(const Listing& one) {
  return std::isnan(one.second) ? one.tunable->second->own : one.second;
}

std::string joined_by(const std::vector<std::string>& parts, const char* word) {
  std::string out;
  for (const std::string& part : parts) out += (out.empty() ? "" : word) + part;
  return out;
}

class AxisWriter {
 public:
  explicit AxisWriter(const std::vector<Listing>& listings) : listings_(listings) {
    // The planner lets values of a wait share their simulation only if their axis is the last.
    for (const Listing& one : listings) add(one.tunable->interval, {one.interval_s});
    for (const Listing& one : listings) {
      if (one.tunable->second) add(one.tunable->second, {second_of(one)});
    }
    for (const Listing& one : listings) add(one.tunable->wait, one.waits);
    std::erase_if(axes_, [&](const Axis& axis) {
      const auto holds = [&](const Listing& one) {
        const Tunable& of = *one.tunable;
        return of.is_held && of.interval->axis == axis.key->axis && of.wait &&
               of.wait->listed.empty();
      };
      return axis.values == std::set{axis.key->own} && std::ranges::none_of(listings, holds);
    });
  }

  void write(loading::LoadedScenario& loaded) const {
    for (const Axis& axis : axes_) {
      loaded.document =
          with_values(loaded.document, *axis.key, {axis.values.begin(), axis.values.end()});
      loaded.chosen.push_back(scenario::child("/sweep", axis.key->axis));
    }
    for (const Listing& one : listings_) hold_interval(*one.tunable, loaded);
    std::string where = condition();
    // Without its condition, the table merely has more rows.
    if (where.empty() || where.size() > scenario::kLongestCondition / 2) return;
    if (const std::string& own = loaded.scenario.sweep.where; !own.empty())
      where = "(" + own + ") and " + where;
    loaded.document = loaded.document.with("/sweep/where", scenario::in_quotes(where), "").value();
    loaded.chosen.emplace_back("/sweep/where");
  }

 private:
  struct Axis {
    const TunedKey* key;
    std::set<double> values;
  };

  void add(const std::optional<TunedKey>& key, const std::set<double>& values) {
    if (!key || !key->listed.empty() || values.empty()) return;
    auto known = std::ranges::find(axes_, key->axis, [](const Axis& one) { return one.key->axis; });
    if (known == axes_.end()) known = axes_.insert(known, {&*key, {}});
    known->values.insert(values.begin(), values.end());
  }

  // Null if the key has no axis of flatline's.
  [[nodiscard]] const std::set<double>* values_of(const std::optional<TunedKey>& key) const {
    const auto found = std::ranges::find_if(
        axes_, [&](const Axis& one) { return key && one.key->axis == key->axis; });
    return found == axes_.end() ? nullptr : &found->values;
  }

  // The current setting has the interval that its wait implies. It is a row only if it says so.
  void hold_interval(const Tunable& of, loading::LoadedScenario& loaded) const {
    if (!of.is_held || values_of(of.interval) == nullptr) return;
    const std::string inner = of.interval->place.substr(std::string_view("/watch").size());
    std::vector<std::string> places;
    if (of.way.value_or(0) == 0) places.push_back("/watch" + inner);
    if (of.way) places.push_back("/sweep/watch/" + std::to_string(*of.way) + inner);
    for (const std::string& place : places) {
      if (const auto held = loaded.document.with(place, of.interval->text(of.interval->own), ""))
        loaded.document = held.value();
      loaded.chosen.push_back(place);
    }
  }

  // A comparison is true in a row that lacks its key, so each clause binds only its own detector.
  [[nodiscard]] std::string condition() const {
    std::vector<std::string> clauses;
    for (const Listing& one : listings_) {
      const Tunable& of = *one.tunable;
      std::string elsewhere;
      if (of.interval && (values_of(of.interval) != nullptr || !of.interval->listed.empty()))
        elsewhere = of.interval->axis + " != " + of.interval->text(one.interval_s) + " or ";
      // Protocols share their detectors, so a clause must tell its own by the interval.
      if (elsewhere.empty() && of.way && !of.entry().by_protocol) continue;
      std::vector<std::string> own;
      for (const Listing& other : listings_) {
        if (other.tunable == &of && other.interval_s == one.interval_s)
          own.push_back(settings_of(other));
      }
      if (std::ranges::contains(own, std::string())) continue;
      const std::string clause = "(" + elsewhere + joined_by(own, " or ") + ")";
      if (!std::ranges::contains(clauses, clause)) clauses.push_back(clause);
    }
    return joined_by(clauses, " and ");
  }

  // Empty if the line has all values of the axes.
  [[nodiscard]] std::string settings_of(const Listing& one) const {
    const Tunable& of = *one.tunable;
    std::vector<std::string> parts;
    if (const std::set<double>* const all = values_of(of.second); all != nullptr && all->size() > 1)
      parts.push_back(of.second->axis + " == " + of.second->text(second_of(one)));
    const std::set<double>* const all = values_of(of.wait);
    if (all == nullptr) return joined_by(parts, " and ");
    const auto compared = [&](const char* how, double value) {
      return of.wait->axis + how + of.wait->text(value);
    };
    if (one.waits.empty()) return compared(" < ", *all->begin());
    const auto are_neighbours = [&](double a, double b) { return *all->upper_bound(a) == b; };
    std::vector<std::string> ranges;
    for (const auto range : one.waits | std::views::chunk_by(are_neighbours)) {
      const double least = range.front(), most = range.back();
      std::string text = compared(least == most ? " == " : " >= ", least);
      if (least < most && most < *all->rbegin()) text += " and " + compared(" <= ", most);
      ranges.push_back(std::move(text));
    }
    parts.push_back(ranges.size() > 1 && !parts.empty() ? "(" + joined_by(ranges, " or ") + ")"
                                                        : joined_by(ranges, " or "));
    return joined_by(parts, " and ");
  }

  const std::vector<Listing>& listings_;
  std::vector<Axis> axes_;
};

}  // namespace

loading::LoadedScenario with_listings(const loading::LoadedScenario& loaded,
                                      const std::vector<Listing>& listings,
                                      std::optional<Duration> duration) {
  loading::LoadedScenario out = loaded;
  AxisWriter(listings).write(out);
  if (duration)
    out.document =
        out.document.with("/duration", init::json_time(*duration), out.document.file()).value();
  loading::read_again(out);
  return out;
}

}  // namespace flatline::conclusion
