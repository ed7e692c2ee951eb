// Simulates one false alarm of mistakes.csv again, for `explain alarm` and for the page.
#include "story/listed_alarm.hpp"

#include <cmath>
#include <map>
#include <tuple>
#include <utility>

#include "base/budgets.hpp"
#include "base/failure.hpp"
#include "conclusion/grid/grid.hpp"
#include "detect/program.hpp"
#include "folders/results_folder.hpp"
#include "report/text/text.hpp"
#include "sweep/axes.hpp"
#include "sweep/reported_rows.hpp"

namespace flatline::story {
namespace {

// The fields of one row of mistakes.csv. A damaged one is empty or negative.
struct AlarmRow {
  results::Table batch;

  [[nodiscard]] std::string text(std::string_view column) const {
    return batch.index_of(column) ? results::cell_text(batch.at(0, column)) : "";
  }
  [[nodiscard]] double number(std::string_view column) const {
    const double value =
        batch.index_of(column) ? results::cell_number(batch.at(0, column)).value_or(-1) : -1;
    return value >= 0 && value <= kLongestTime.seconds() ? value : -1;
  }
};

// Calls use(number, row) for one row, or for all if `only` is 0. Returns how many the file has.
template <typename Use>
std::int64_t read_alarms(const std::string& folder, std::int64_t only, const Use& use) {
  std::int64_t count = 0;
  const auto take = [&](const results::Table& batch) -> Result<std::monostate> {
    if (!batch.rows.empty() && (++count == only || only == 0)) use(count, AlarmRow{batch});
    return std::monostate{};
  };
  const auto skip = [&](std::string_view) {
    if (only == 0 || count + 1 == only) return false;
    ++count;
    return true;
  };
  value_or_fail(results::read_csv_lots(folder + "/mistakes.csv", 1, take, skip), kInputOutput);
  return count;
}

std::optional<qos::Mistake> mistake_in(const AlarmRow& row, const scenario::Scenario& scenario) {
  const auto node = scenario.world.cluster.find(row.text("monitored"));
  const auto monitor = scenario.world.cluster.find(row.text("monitor"));
  const double run = row.number("replication");
  if (node.size() != 1 || monitor.size() != 1 || run < 0 || run >= scenario.replications)
    return std::nullopt;
  const SimInstant start{std::llround(row.number("start") * 1e9)},
      end{std::llround(row.number("end") * 1e9)};
  if (start.ns < 0 || end < start) return std::nullopt;
  for (std::size_t c = 0; c < qos::kCauses; ++c) {
    if (const auto cause = static_cast<qos::Cause>(c); name_of(cause) == row.text("cause"))
      return qos::Mistake{static_cast<std::uint32_t>(run), start, end, node[0], monitor[0], cause};
  }
  return std::nullopt;
}

ListedAlarm repeat_alarm(sweep::Plan plan, const AlarmRow& row, const std::string& where,
                         bool must_recur = true) {
  const double cell = row.number("cell");
  if (cell < 0 || cell >= static_cast<double>(plan.cells))
    fail(kInvalid, where + " names no cell of the scenario");
  sweep::World world = sweep::world_of_cell(plan, static_cast<std::size_t>(cell));
  const sim::JudgedSetting setting = world.cells.front().judged;
  if (world.scenario.team)
    fail(kInvalid, where + " is of " + row.text("label") +
                       ", whose members judge each other by their protocol; expected heartbeats "
                       "that a detector judges. flatline timeline shows what its members did");
  if (detect::is_program(*setting.info))
    fail(kInvalid,
         where + " is of the program " + row.text("label") +
             ", and the folder does not keep its answers; expected a row of another detector");
  const auto wanted = mistake_in(row, world.scenario);
  const std::vector<sim::JudgedRow> all = sweep::simulated_rows(world);
  for (const sim::JudgedRow& listed : sweep::reported(all, world)) {
    if (!wanted || name_of(listed.state) != row.text("state")) continue;
    const sim::JudgedRow& judged =
        *std::ranges::find(all, listed.tallied, &sim::JudgedRow::tallied);
    if (auto found = sim::retrace(world.scenario, world.warm_up, setting, judged.tallied, *wanted))
      return {std::move(plan), std::move(world), judged.state, *std::move(found)};
    if (must_recur) break;
    ListedAlarm stored{std::move(plan), std::move(world), judged.state, {}, false};
    stored.retraced.mistake = *wanted;
    return stored;
  }
  fail(kInvalid, where +
                     " does not recur with the same start, end and cause; expected the files and "
                     "plug-ins of the run, unchanged");
}

// Whether the row takes about a second at most. Coupled nodes all run, and on the slower engine.
bool is_soon_reached(const sweep::Plan& plan, std::size_t cell, const AlarmRow& row) {
  if (cell >= plan.cells) return false;
  const sweep::WorldOutline& world = sweep::outline_of_cell(plan, cell);
  const double part = (plan.automatic_warm_up.seconds() + row.number("end")) /
                      (plan.automatic_warm_up + plan.base.duration).seconds();
  return part * world.heartbeats / static_cast<double>(world.strands) <=
         (world.coupled ? budget::kCoupledAlarmHeartbeats : budget::kListedAlarmHeartbeats);
}

// The logarithmic distance of two settings in detection time and in messages.
double distance_between(const conclusion::MeasuredSetting& a,
                        const conclusion::MeasuredSetting& b) {
  const double sum =
      std::fabs(std::log(a.time.mean / b.time.mean)) + std::fabs(std::log(a.messages / b.messages));
  return std::isnan(sum) ? HUGE_VAL : sum;
}

std::optional<report::ShownAlarm> nearest_alarm(const std::string& folder,
                                                const conclusion::Grid& grid,
                                                const conclusion::MeasuredSetting& best,
                                                sweep::Plan plan) {
  std::map<std::int64_t, const conclusion::MeasuredSetting*> points;
  for (const conclusion::MeasuredSetting& point : grid.points) {
    if (grid.detectors[point.detector].kind != detect::kProgram) points[point.cell] = &point;
  }
  const std::string cause = best.cause_share > 0 ? grid.table.causes[best.cause] : "";
  std::tuple<bool, bool, bool, bool, double, bool> least;
  const conclusion::MeasuredSetting* shown = nullptr;
  std::int64_t number = 0;
  AlarmRow nearest;
  read_alarms(folder, 0, [&](std::int64_t n, AlarmRow row) {
    const auto at = points.find(std::llround(row.number("cell")));
    if (at == points.end()) return;
    const conclusion::MeasuredSetting& point = *at->second;
    const std::tuple rank{row.text("cause") != cause,        point.cell != best.cell,
                          point.condition != best.condition, point.detector != best.detector,
                          distance_between(point, best),     row.text("state") != grid.state};
    if (shown != nullptr && rank >= least) return;
    if (is_soon_reached(plan, static_cast<std::size_t>(point.cell), row))
      std::tie(least, shown, number, nearest) = std::tuple{rank, &point, n, std::move(row)};
  });
  if (shown == nullptr) return std::nullopt;
  const ListedAlarm alarm = repeat_alarm(std::move(plan), nearest, folder);
  const std::string name = conclusion::setting_name(grid, *shown);
  const std::string& condition = grid.conditions[shown->condition];
  std::string caption =
      "Setting: " + name + (condition.empty() ? "" : ", with " + condition) + ". ";
  if (!conclusion::is_same_setting(grid, *shown, best))
    caption += "It is not the choice, but the nearest setting with such an alarm to show. ";
  caption += "Cause: " + alarm.cause_in_words();
  if (!cause.empty() && grid.points.size() > 1)
    caption += nearest.text("cause") == cause ? ", the choice's main cause"
                                              : ", which is not the choice's main cause";
  const conclusion::Facts& facts = grid.facts;
  if (facts.has_tcp) caption += ". TCP sends lost messages again, so they arrive late";
  caption += ". To list its events, put the results folder into: flatline explain alarm FOLDER ";
  report::ShownAlarm out{alarm.chart(name), caption + std::to_string(number), facts.disconnects()};
  out.beats.heading = "One " + facts.alarm() + ", beat by beat";
  return out;
}

}  // namespace

sweep::Plan repeatable_plan(const std::string& folder) {
  results::Manifest manifest = value_or_fail(results::read_manifest(folder), kInputOutput);
  if (manifest.engine == results::kReplay)
    fail(kInvalid, folder +
                       " holds a replay, and a recording does not tell the fate of each heartbeat; "
                       "expected a folder of run or sweep");
  // Today's run of an older scenario need not fit the stored rows.
  if (std::exchange(manifest.edition, results::kEdition) < results::kEdition)
    manifest.complete = false;
  return folders::stored_plan(folder, manifest);
}

report::BeatChart ListedAlarm::chart(const std::string& setting) const {
  return {
      value_or_fail(results::read_csv(sweep::alarm_csv(world, retraced, setting, state)), kFailed),
      {setting},
      "One false alarm, beat by beat"};
}

std::string ListedAlarm::cause_in_words() const {
  const qos::Cause cause = retraced.mistake.cause;
  return cause == qos::Cause::combination ? "several at once"
                                          : report::cause_in_words(name_of(cause));
}

ListedAlarm listed_alarm(const std::string& folder, std::int64_t number) {
  sweep::Plan plan = repeatable_plan(folder);
  AlarmRow row;
  const std::int64_t count =
      read_alarms(folder, number, [&](std::int64_t, AlarmRow found) { row = std::move(found); });
  const std::string where = "row " + std::to_string(number) + " of " + folder + "/mistakes.csv";
  if (number > count)
    fail(kUsage, "there is no " + where + "; it lists " +
                     report::plural(static_cast<std::uint64_t>(count), "false alarm"));
  return repeat_alarm(std::move(plan), row, where, results::remark_on_edition(folder).empty());
}

std::optional<report::ShownAlarm> alarm_for_page(const std::string& folder,
                                                 const conclusion::Conclusion& conclusion,
                                                 sweep::Plan plan) {
  if (!conclusion.choice.best || conclusion.input.source.earlier) return std::nullopt;
  try {
    return nearest_alarm(folder, conclusion.grid, *conclusion.choice.best, std::move(plan));
  } catch (const Failure&) {
    return std::nullopt;  // The page shows a partition of its own instead.
  }
}

}  // namespace flatline::story
