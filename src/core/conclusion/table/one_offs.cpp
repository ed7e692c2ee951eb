// Removes the false alarms of one-off faults from a row. Since edition 6 the table has columns for
// that. In older tables, an alarm is subtracted if only such a fault has its cause, or if
// mistakes.csv lists it during the fault.
#include "conclusion/table/one_offs.hpp"

#include <algorithm>
#include <array>
#include <cmath>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "conclusion/table/one_off_bound.hpp"
#include "results/rows.hpp"

namespace flatline::conclusion {
namespace {

constexpr std::array kRateMeasures{results::Measure::mistake_rate, results::Measure::alarms_of_node,
                                   results::Measure::alarms_of_cluster,
                                   results::Measure::mistakes_per_heartbeat};

void lower_rates(results::Row& row, double left_out) {
  const double all = row.mistakes();
  for (const results::Measure measure : kRateMeasures) {
    Estimate& rate = row.measures[static_cast<std::size_t>(measure)];
    const double less = rate.mean * left_out / all;
    rate = left_out < all
               ? Estimate{rate.mean - less, std::max(rate.lo - less, 0.0), rate.hi - less}
               : Estimate{kAbsent, kAbsent, rate.hi - less};
  }
  row.measures[static_cast<std::size_t>(results::Measure::mistakes)].mean = all - left_out;
}

// Lowers the row's upper bounds to `hourly`, if that is lower.
void lower_bounds(results::Row& row, double hourly) {
  const double share = hourly / row.of(results::Measure::mistake_rate).hi;
  if (!(share > 0 && share < 1)) return;
  for (const results::Measure measure : kRateMeasures)
    row.measures[static_cast<std::size_t>(measure)].hi *= share;
}

// During a long fault, many false alarms have other sources. Only its start counts then.
bool are_brief(const results::OneOffs& faults, const results::Source& source) {
  constexpr double kBrief = 0.2;
  const auto duration = parse_duration(source.duration);
  double length = 0;
  for (const auto& [from, to] : faults.spans) length += to - from;
  return duration.ok() && length <= kBrief * duration.value().seconds();
}

bool is_during(const results::OneOffs& faults, double start, double slack, bool is_brief) {
  return std::ranges::any_of(faults.spans, [&](const auto& span) {
    return start >= span.first && start <= (is_brief ? span.second : span.first) + slack;
  });
}

}  // namespace

Result<OneOffAlarms> OneOffAlarms::read(const MeasuredTable& input,
                                        const scenario::Scenario* scenario) {
  OneOffAlarms out(input.source);
  if (!input.source.one_offs.empty() && scenario != nullptr)
    out.bound_ = bound_without_one_offs(*scenario);
  if (input.source.one_offs.empty() || !input.mistakes) return out;
  const auto done = input.mistakes([&](const results::Table& batch) -> Result<std::monostate> {
    const auto cell = batch.index_of("cell"), state = batch.index_of("state");
    const auto start = batch.index_of("start"), cause = batch.index_of("cause");
    if (!cell || !state || !start || !cause)
      return Problem{
          "mistakes.csv", 1, {}, "a column is missing", "cell, state, start and cause", {}};
    for (const std::vector<results::Cell>& row : batch.rows) {
      const std::int64_t number = std::llround(results::cell_number(row[*cell]).value_or(-1));
      out.listed_[{number, results::cell_text(row[*state])}].push_back(
          {results::cell_number(row[*start]).value_or(kAbsent), results::cell_text(row[*cause])});
    }
    return std::monostate{};
  });
  if (!done) return done.problems();
  return out;
}

double OneOffAlarms::bound_without(const results::Row& row) const {
  // For a row with false alarms, the bound depends on the scenario's faults. Conditions may change
  // these, so the bound is then unknown.
  const bool is_known = bound_ && (!(row.mistakes() > 0) || source_->conditions.empty());
  return is_known ? bound_(row) : kAbsent;
}

Tripped OneOffAlarms::take_out(results::Row& row, const std::vector<std::string>& causes) const {
  if (!row.down_to.empty() || row.recurring) {
    row = without_one_offs(std::move(row));
    Tripped listed{row.tripping_faults};
    if (row.is_tripped_by_restarts) listed.by.emplace_back(kRestarts);
    return listed;
  }
  Tripped out;
  if (source_->one_offs.empty()) return out;
  if (!(row.mistakes() > 0)) {
    lower_bounds(row, bound_without(row));
    return out;
  }
  const auto found = listed_.find({row.cell, row.state});
  const std::vector<Listed> none;
  const std::vector<Listed>& listed = found == listed_.end() ? none : found->second;
  // A false alarm can begin after its fault has ended, until the next heartbeat comes.
  const double slack = std::fmax(2 * row.of(results::Measure::detection_mean).mean, 1);
  const auto runs = static_cast<double>(source_->replications);
  const auto is_listed = [&](const results::OneOffs& faults) {
    const auto is_before_end = [&](const auto& span) {
      return span.second + slack < listed.back().start;
    };
    return !faults.spans.empty() && !listed.empty() &&
           (static_cast<double>(listed.size()) >= row.mistakes() ||
            (runs <= 1 && std::ranges::all_of(faults.spans, is_before_end)));
  };
  constexpr double kNotable = 10;  // times the most false alarms that one fault can cause
  double left_out = 0;
  for (const results::OneOffs& faults : source_->one_offs) {
    const bool is_brief = are_brief(faults, *source_);
    double of_these = 0;
    for (std::size_t c = 0; c < causes.size(); ++c) {
      const bool is_own = std::count(faults.causes.begin(), faults.causes.end(), causes[c]) > 0;
      if (!(row.causes[c] > 0) || (!is_own && causes[c] != "combination")) continue;
      double taken = row.causes[c];
      if (!is_own || !faults.is_only_source) {
        const auto during = std::ranges::count_if(listed, [&](const Listed& one) {
          return one.cause == causes[c] && is_during(faults, one.start, slack, is_brief);
        });
        taken = std::min(taken, static_cast<double>(during));
        if (is_own && taken < row.causes[c] && !(is_listed(faults) && is_brief))
          out.is_unknown = true;
      }
      row.causes[c] -= taken;
      of_these += taken;
    }
    if (of_these > 0) out.by.push_back(faults.name);
    left_out += of_these;
  }
  out.is_mixed = out.is_unknown && row.mistakes() < kNotable * source_->nodes * runs;
  if (!(left_out > 0)) return out;
  row.tripping_faults = out.by;
  const double bound = left_out < row.mistakes() ? kAbsent : bound_without(row);
  lower_rates(row, left_out);
  lower_bounds(row, bound);
  return out;
}

}  // namespace flatline::conclusion
