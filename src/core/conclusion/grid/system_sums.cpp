#include "conclusion/grid/system_sums.hpp"

#include <cmath>
#include <map>
#include <vector>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "results/one_off_columns.hpp"

namespace flatline::conclusion {
namespace {

using Indices = std::vector<std::uint32_t>;

// For each point, those of other entries in its world for which is_same_setting() holds either way.
std::vector<Indices> partners_in(const Grid& grid) {
  const results::WatchEntries& entries = grid.facts.entries;
  using Asks = std::pair<bool, std::vector<std::size_t>>;  // the same detector, and these values
  const auto key_of = [&](const Asks& asks, const MeasuredSetting& point) {
    Indices key{asks.first ? point.detector : 0};
    for (const std::size_t p : asks.second) key.push_back(grid.id_of(point, p));
    return key;
  };
  std::map<Asks, std::map<Indices, Indices>> asking;
  for (const MeasuredSetting& point : grid.points) {
    Asks asks{!entries.of(point.cell).has_one_detector, grid.detectors[point.detector].named};
    std::erase_if(asks.second, [&](std::size_t p) {
      return grid.id_of(point, p) == 0 || !grid.table.parameters[p].varies;
    });
    for (std::size_t p = 0; p < grid.values.size(); ++p) {
      const results::Parameter& parameter = grid.table.parameters[p];
      if (parameter.is_condition && parameter.column != "watch") asks.second.push_back(p);
    }
    asking[asks][key_of(asks, point)].push_back(point.index);
  }
  std::vector<Indices> out(grid.points.size());
  for (auto& [asks, by_key] : asking) {
    for (const MeasuredSetting& point : grid.points) {
      for (const std::uint32_t other : by_key[key_of(asks, point)]) {
        if (&entries.of(grid.points[other].cell) == &entries.of(point.cell)) continue;
        out[other].push_back(point.index);
        out[point.index].push_back(other);
      }
    }
  }
  return out;
}

// One fault may strike all entries, so the ends of the intervals add up as the means do.
template <typename PointAt>
void add_partners(const Grid& grid, const Indices& partners, const PointAt& at,
                  MeasuredSetting& sum) {
  const auto figures = {&MeasuredSetting::messages, &MeasuredSetting::bytes,
                        &MeasuredSetting::watched};
  std::map<const results::WatchEntry*, MeasuredSetting> others;
  for (const std::uint32_t partner : partners) {
    const MeasuredSetting own = at(partner);
    MeasuredSetting& least =
        others.try_emplace(&grid.facts.entries.of(own.cell), own).first->second;
    if (own.cluster_rate.hi < least.cluster_rate.hi || !least.cluster_rate.has_hi())
      least.cluster_rate = own.cluster_rate;
    for (const auto figure : figures) least.*figure = std::fmin(least.*figure, own.*figure);
  }
  const auto seen = [](double a, double b) { return std::isnan(a) ? b : a + std::fmax(b, 0); };
  for (const auto& [entry, least] : others) {
    const Estimate a = sum.cluster_rate.numbers(), b = least.cluster_rate.numbers();
    sum.cluster_rate.set({seen(a.mean, b.mean), seen(a.lo, b.lo), a.hi + b.hi});
    for (const auto figure : figures) sum.*figure += least.*figure;
  }
}

}  // namespace

void add_up_entries(Grid& grid) {
  if (!grid.facts.entries.is_system) return;
  const std::vector<Indices> partners = partners_in(grid);
  const auto at = [own = grid.points](std::uint32_t index) { return own[index]; };
  for (MeasuredSetting& point : grid.points) add_partners(grid, partners[point.index], at, point);
}

void add_up_lines(const Grid& grid, MeasuredLines& lines) {
  if (!grid.facts.entries.is_system || !grid.is_of_cluster) return;
  const std::vector<Indices> partners = partners_in(grid);
  std::map<std::uint32_t, std::pair<const MeasuredLine*, const MeasuredSetting*>> listed;
  for (const MeasuredLine& line : lines) {
    for (const MeasuredSetting& one : line.points)
      if (one.is_listed) listed[one.index] = {&line, &one};
  }
  for (MeasuredLine& line : lines) {
    for (MeasuredSetting& point : line.points) {
      if (point.is_listed) continue;
      const auto at = [&](std::uint32_t index) {
        const auto [other, own] = listed.at(index);
        MeasuredSetting out = *own;
        const double value = other->parameter == line.parameter ? point.value : own->value;
        for (const auto end : {&Estimate::mean, &Estimate::lo, &Estimate::hi}) {
          const auto of = [&](const MeasuredSetting& one) { return one.monthly.*end; };
          out.cluster_rate.*end =
              kOnceAMonth * out.watched * interpolated(other->points, value, of);
        }
        return out;
      };
      MeasuredSetting sum = at(point.index);
      add_partners(grid, partners[sum.index], at, sum);
      point.rate.set(sum.cluster_rate);
    }
  }
}

Question for_table(Question question, const MeasuredTable& table) {
  // A fitted model knows no silence that its record lacks, so its rates give no room for error.
  const bool is_fitted =
      question.rarest_per_hour && question.prefer.value_or(Preference::safe) == Preference::safe;
  if (is_fitted || (!question.prefer && table.manifest.edition < results::kFirstWithSafeChoice))
    question.prefer = question.limits_time() ? Preference::quiet : Preference::fast;
  if (table.facts) question.lost_majority = table.facts->lost_majority;
  question.of_system.reset();
  question.nodes_of_system = 0;
  if (!table.facts || !table.facts->entries.is_system) return question;
  std::map<std::pair<std::string, std::int64_t>, Estimate> sums;
  for (const scenario::Target& target : question.targets) {
    if (!target.of_cluster()) continue;
    const Grid grid = value_or_fail(read_grid(table, {}, target.state), kInputOutput);
    for (const MeasuredSetting& point : grid.points) {
      const auto& [mean, lo, hi] = static_cast<const Estimate&>(point.cluster_rate);
      sums[{target.state, point.cell}] = {mean / kOnceAWeek, lo / kOnceAWeek, hi / kOnceAWeek};
      question.nodes_of_system = std::fmax(question.nodes_of_system, point.watched);
    }
  }
  question.of_system = std::make_shared<const decltype(sums)>(std::move(sums));
  return question;
}

}  // namespace flatline::conclusion
