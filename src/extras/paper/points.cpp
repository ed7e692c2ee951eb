// Reads results folders for `flatline figure`, and turns each row into a point with its measures.
#include "paper/points.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>
#include <map>
#include <set>
#include <span>

#include "base/budgets.hpp"
#include "base/evenly.hpp"
#include "base/failure.hpp"
#include "base/months.hpp"
#include "base/text.hpp"
#include "base/words.hpp"
#include "conclusion/curves/lines.hpp"
#include "conclusion/grid/grid.hpp"
#include "conclusion/table/table.hpp"
#include "detect/program.hpp"
#include "folders/results_folder.hpp"
#include "loading/input_file.hpp"
#include "recordings/replay.hpp"
#include "results/file_list.hpp"
#include "results/judged_row.hpp"
#include "results/rows.hpp"
#include "results/sha256.hpp"
#include "sim/replay/last_heartbeat.hpp"

namespace flatline::study {
namespace {

using results::Measure;

// Each formula takes milliseconds, and a slow one up to seconds.
constexpr std::size_t kMostFormulas = 2000, kMostSlowFormulas = 24;

struct PaperFolder {
  std::string path;
  results::Manifest manifest;
  results::Rows rows;
  std::string subject;  // equal for folders of the same scenario or the same traces
  std::map<std::int64_t, double> from_heartbeat;   // by cell, of a replay
  std::map<std::int64_t, Estimate> failed_probes;  // by cell, per hour
  std::string own_name;
  bool shows_worst = false;  // as the page does, unless it shows the cluster's false alarms
};

void note_failed_probes(const results::Table& batch, PaperFolder& folder) {
  const auto column = batch.index_of("suspicions_per_member_hour");
  if (!column || *column + 2 >= batch.columns.size()) return;
  for (const std::vector<results::Cell>& row : batch.rows) {
    const auto number = [&](std::size_t at) {
      return results::cell_number(row[at]).value_or(kAbsent);
    };
    const Estimate rate{number(*column), number(*column + 1), number(*column + 2)};
    if (rate.has_hi()) folder.failed_probes.emplace(std::llround(number(0)), rate);
  }
}

// Reads a replay's times from the last heartbeat, and the digests of its traces. Replays from an
// earlier flatline have neither.
void note_replay(PaperFolder& folder) {
  const auto text = results::read_file(folder.path + "/" + kLastHeartbeatFile);
  if (!text.ok()) return;
  const results::Table table = value_or_fail(results::read_csv(text.value()), kInputOutput);
  for (const auto& row : table.rows)
    folder.from_heartbeat[std::llround(results::cell_number(row.front()).value_or(-1))] =
        results::cell_number(row.back()).value_or(kAbsent);
  folder.subject.clear();
  for (const StoredFile& file : files_of_replay(folder.path + "/scenario.json")) {
    if (!file.label) folder.subject += file.sha256;
  }
}

PaperFolder read_paper_folder(const FigureRequest& request, const std::string& path) {
  std::error_code error;
  if (!std::filesystem::exists(path + "/manifest.json", error))
    fail(kInputOutput, path + ": there are no finished results of run, sweep or replay here");
  PaperFolder out{path, value_or_fail(results::read_manifest(path), kInputOutput), {}, {}, {}, {},
                  {}};
  out.own_name = std::filesystem::weakly_canonical(path).filename().string();
  results::RowsReader reader(out.manifest.conditions);
  const auto add = [&](const results::Table& batch) {
    note_failed_probes(batch, out);
    return reader.add(batch);
  };
  const conclusion::MeasuredTable table = conclusion::table_of_folder(path);
  value_or_fail(table.cells(add), kInputOutput);
  out.rows = reader.take();
  if (table.plan) conclusion::facts_for(table, out.rows.parameters);
  if (!out.rows.rows.empty() && out.rows.rows.front().worst)
    out.shows_worst = !as_shown(table, request.shown_in(path)).grid.is_of_cluster;
  out.subject = out.manifest.name;
  if (out.manifest.engine == results::kReplay) note_replay(out);
  return out;
}

// A rate without events has no mean, only an upper bound.
Estimate per_second(const Estimate& rate, double unit_s = kHour) {
  return {rate.mean > 0 ? rate.mean / unit_s : kAbsent, rate.lo / unit_s, rate.hi / unit_s};
}

Estimate inaccuracy_of(const Estimate& accuracy) {
  return {accuracy.mean < 1 ? 1 - accuracy.mean : kAbsent, 1 - accuracy.hi, 1 - accuracy.lo};
}

bool is_same_value(const std::string& stored, const std::string& typed) {
  const auto number = parse_number(stored);
  if (!number.ok()) return stored == typed;
  const auto time = parse_duration(typed);
  const auto share = parse_share(typed);
  const double wanted = share.ok() ? share.value() : time.ok() ? time.value().seconds() : kAbsent;
  // Tables show four digits, and people type those.
  return format_number(number.value(), 4) == format_number(wanted, 4);
}

std::string printed_name(const std::string& label) {
  static const std::map<std::string, std::string> kNames{{"nfd_s", "Chen NFD-S"},
                                                         {"nfd_u", "Chen NFD-U"},
                                                         {"nfd_e", "Chen NFD-E"},
                                                         {"bertier", "Bertier"},
                                                         {"phi_normal", "\u03c6 accrual"},
                                                         {"two_window", "2W-FD"},
                                                         {"fixed_timeout", "fixed timeout"},
                                                         {"swim", "SWIM"}};
  const auto known = kNames.find(label);
  return known == kNames.end() ? label : known->second;
}

class PointReader {
 public:
  explicit PointReader(const FigureRequest& request) : request_(request) {
    for (const std::string& path : request.folders)
      folders_.push_back(read_paper_folder(request, path));
  }

  PaperPoints take() {
    for (std::size_t f = 0; f < folders_.size(); ++f) add_folder(f);
    for (const PaperFolder& folder : folders_) out_.lines.push_back(lines_in(folder));
    for (const auto& [key, value] : request_.only) {
      if (!known_keys_.contains(key))
        fail(kUsage, "--only " + key + ": the results have no such parameter; expected " +
                         joined({known_keys_.begin(), known_keys_.end()}, " or "));
    }
    if (out_.points.empty())
      fail(kUsage, "no row is left to draw; expected other values of --only or --state");
    for (const auto& [name, text] : request_.names) {
      if (!known_names_.contains(name))
        fail(kUsage, "--label " + name + ": nothing has this name; expected " +
                         joined({known_names_.begin(), known_names_.end()}, " or "));
    }
    return std::move(out_);
  }

 private:
  std::string called(const std::string& name, const std::string& otherwise) {
    known_names_.insert(name);
    for (const auto& [own, text] : request_.names) {
      if (own == name) return text;
    }
    return otherwise;
  }

  [[nodiscard]] conclusion::MeasuredLines lines_in(const PaperFolder& folder) {
    const std::string path = folder.path + "/" + conclusion::kCurvesFile;
    if (folder.manifest.down_to) return {};
    const auto remark = [&](const std::string& what) {
      out_.remarks.push_back(path + what + "run: flatline report " + folder.path);
    };
    if (!std::filesystem::exists(path)) {
      const results::FileList written = results::read_list(folder.path);
      if (std::ranges::count(written, conclusion::kCurvesFile, &results::ListedFile::name) > 0)
        remark(" is missing, so only the listed settings are drawn; for the whole curves, ");
      return {};
    }
    const conclusion::Conclusion c =
        as_shown(conclusion::table_of_folder(folder.path), request_.shown_in(folder.path));
    conclusion::MeasuredLines lines = stored_lines(folder.path, c);
    if (results::sha256_hex(curves_csv(c.grid, lines)) != loading::file_sha256(path))
      remark(" cannot be used, so only the listed settings are drawn; delete it, and ");
    return lines;
  }

  bool is_wanted(const results::Rows& rows, const results::Row& row) {
    std::map<std::string, bool> fits;
    for (const auto& [key, value] : request_.only) {
      if (key == "label") fits[key] = fits[key] || row.label == value;
      for (std::size_t p = 0; p < rows.parameters.size(); ++p) {
        if (rows.parameters[p].name == key && !row.parameters[p].empty())
          fits[key] = fits[key] || is_same_value(row.parameters[p], value);
      }
    }
    return std::all_of(fits.begin(), fits.end(), [](const auto& one) { return one.second; });
  }

  // Folders of different scenarios or traces count as different conditions. Folders of the same
  // scenario or traces share their panels.
  std::size_t condition_of(const PaperFolder& folder, const results::Row& row) {
    const auto is_other = [&](const PaperFolder& one) { return one.subject != folder.subject; };
    const auto is_namesake = [&](const PaperFolder& one) {
      return is_other(one) && one.manifest.name == folder.manifest.name;
    };
    std::string text = results::condition_text(folder.rows, row);
    if (!text.empty()) text = called(text, text);
    if (std::any_of(folders_.begin(), folders_.end(), is_other)) {
      const bool is_alike = std::any_of(folders_.begin(), folders_.end(), is_namesake);
      text = called(folder.own_name, is_alike ? folder.own_name : folder.manifest.name) +
             (text.empty() ? "" : ", " + text);
    }
    const auto [place, is_new] = conditions_.try_emplace(text, out_.conditions.size());
    if (is_new) out_.conditions.push_back(text);
    return place->second;
  }

  std::size_t detector_of(const PaperFolder& folder, const results::Row& row) {
    const std::string label = name_of(folder.rows, row);
    const auto has_it_too = [&](const PaperFolder& one) {
      return &one != &folder && one.subject == folder.subject &&
             std::count(one.rows.names.begin(), one.rows.names.end(), label) > 0;
    };
    std::string name = called(label, printed_name(label));
    if (std::any_of(folders_.begin(), folders_.end(), has_it_too))
      name += ", " + called(folder.own_name, folder.own_name);
    const auto [place, is_new] = detectors_.try_emplace(name, out_.detectors.size());
    if (is_new) out_.detectors.push_back({label, name});
    return place->second;
  }

  void add_folder(std::size_t number) {
    const PaperFolder& folder = folders_[number];
    const results::Rows& rows = folder.rows;
    if (rows.rows.empty()) return;
    out_.state = request_.state.empty() ? usual_state(rows) : request_.state;
    if (std::count(rows.states.begin(), rows.states.end(), out_.state) == 0)
      fail(kUsage, "--state " + out_.state + ": " + folder.path + " has no such rows; expected " +
                       joined(rows.states, " or "));
    for (const results::Parameter& parameter : rows.parameters) known_keys_.insert(parameter.name);
    if (!folder.manifest.complete)
      out_.remarks.push_back(folder.path + " is not complete: rows are missing");
    if (std::any_of(rows.rows.begin(), rows.rows.end(), [](const results::Row& row) {
          return row.recurring && !row.tripped_by.empty();
        }))
      out_.remarks.push_back(folder.path + ": the charts leave out faults that happen once");
    const bool is_replay = folder.manifest.engine == results::kReplay;
    if (is_replay && folder.from_heartbeat.empty())
      out_.remarks.push_back(folder.path +
                             " has no times from the last heartbeat; replay it again");
    const std::size_t first = out_.points.size();
    for (const results::Row& row : rows.rows) {
      if (!row.tells_of(out_.state) || !is_wanted(rows, row)) continue;
      PaperPoint& point = out_.points.emplace_back();
      point.folder = number;
      point.cell = row.cell;
      point.condition = condition_of(folder, row);
      point.detector = detector_of(folder, row);
      for (std::size_t p = 0; p < rows.parameters.size(); ++p) {
        const results::Parameter& parameter = rows.parameters[p];
        if (parameter.varies && !row.parameters[p].empty())
          point.columns.emplace_back(parameter.name + (parameter.is_time ? "_s" : ""),
                                     row.parameters[p]);
        if (parameter.varies && !parameter.is_condition && !row.parameters[p].empty())
          point.knobs.emplace_back(parameter.name,
                                   results::short_parameter_value(parameter, row.parameters[p]));
      }
      point.from_crash = row.of(Measure::detection_mean);
      if (const auto time = folder.from_heartbeat.find(row.cell);
          time != folder.from_heartbeat.end() && row.state == "suspected")
        point.from_heartbeat = time->second;
      out_.is_estimated = out_.is_estimated || !row.down_to.empty();
      const results::Row shown = results::without_one_offs(row);
      point.mistakes = shown.mistakes();
      point.rate = per_second(shown.of(Measure::mistake_rate));
      if (folder.shows_worst) {
        point.average = point.rate;
        point.rate = per_second(row.judged(Measure::alarms_of_node), kMonth);
      }
      point.inaccuracy = inaccuracy_of(shown.of(Measure::query_accuracy));
      if (row.recurring)
        point.with_one_offs = {per_second(row.of(Measure::mistake_rate)),
                               inaccuracy_of(row.of(Measure::query_accuracy)), row.mistakes()};
      if (const auto probes = folder.failed_probes.find(row.cell);
          probes != folder.failed_probes.end())
        point.failed_probes = per_second(probes->second);
    }
    const auto is_unseen = [](const PaperPoint& point) { return point.mistakes == 0; };
    if (!is_replay && rows.rows.front().down_to.empty() &&
        std::ranges::any_of(std::span(out_.points).subspan(first), is_unseen))
      out_.remarks.push_back(folder.path +
                             ": some settings had no false alarm, so their curves end early. A "
                             "sweep with --down-to 1/year gives longer curves");
    if (!is_replay && was_swept(folder.manifest) && !folder.manifest.down_to &&
        out_.points.size() > first + 1 && !std::filesystem::exists(folder.path + "/report.html"))
      out_.remarks.push_back(folder.path +
                             ": only the listed settings are drawn. flatline report measures the "
                             "curves between them, if they share a simulation");
    if (!is_replay) add_scenario(folder, std::span(out_.points).subspan(first));
  }

  // The tables have neither formulas nor times from the last heartbeat, so these come from the
  // scenario.
  void add_scenario(const PaperFolder& folder, std::span<PaperPoint> points) {
    std::optional<sweep::Plan> plan;
    try {
      plan = folders::stored_plan(folder.path, folder.manifest);
    } catch (const Failure& failure) {
      out_.remarks.push_back("no formulas, and no time from the last heartbeat: " +
                             failure.message);
      return;
    }
    const std::vector<std::size_t> chosen = evenly(points.size(), kMostFormulas);
    // A large sweep uses fewer heartbeats for each setting.
    constexpr std::int64_t kFewestBeats = 200;
    const auto of_all = static_cast<std::int64_t>(budget::kFigureHeartbeats);
    const std::int64_t beats = std::clamp(std::int64_t{of_all / (1 + std::ssize(points))},
                                          kFewestBeats, sim::LastHeartbeatTimes::kSample);
    std::size_t at = 0, slow = 0, left_out = 0;
    for (std::size_t w = 0; w < plan->worlds.size() && at < points.size(); ++w) {
      const sweep::WorldOutline& outline = plan->worlds[w];
      const auto end = static_cast<std::int64_t>(outline.first_cell + outline.cells);
      if (points[at].cell >= end) continue;
      const sweep::World world = plan->world(w);
      const scenario::Scenario& scenario = world.scenario;
      std::vector<sim::JudgedSetting> settings;
      std::map<std::size_t, std::size_t> places;  // of each cell that is no program
      for (std::size_t cell = 0; cell < world.cells.size(); ++cell) {
        if (detect::is_program(*world.cells[cell].judged.info)) continue;
        places[cell] = settings.size();
        settings.push_back(world.cells[cell].judged);
      }
      if (w == 0 && settings.size() < world.cells.size())
        out_.remarks.emplace_back(
            "programs have only detection times from the crash. A time from the last heartbeat "
            "would need the program to run again, and figure starts no program");
      sim::LastHeartbeatTimes times(settings);
      const bool pushes = !scenario.team && !scenario.push.asks && !scenario.push.gossips;
      if (pushes && out_.state == "suspected" && scenario.world.clocks.empty())
        times.add(scenario, world.warm_up, beats);
      for (; at < points.size() && points[at].cell < end; ++at) {
        const std::size_t cell = static_cast<std::size_t>(points[at].cell) - outline.first_cell;
        if (!places.contains(cell)) continue;
        const sim::JudgedSetting& judged = settings[places[cell]];
        points[at].from_heartbeat = times.mean_s(places[cell]).value_or(kAbsent);
        const bool has_formula_state = out_.state == (scenario.team ? "first" : "suspected");
        if (!has_formula_state || !std::binary_search(chosen.begin(), chosen.end(), at)) continue;
        if (is_slow_formula(scenario, judged) && ++slow > kMostSlowFormulas) {
          ++left_out;
        } else {
          points[at].formula = formula_for(scenario, judged);
        }
      }
    }
    const auto has_formula = [](const PaperPoint& point) { return point.formula.has_value(); };
    if ((left_out > 0 || chosen.size() < points.size()) &&
        std::any_of(points.begin(), points.end(), has_formula))
      out_.remarks.push_back(folder.path +
                             ": formulas are given for some rows only, because all "
                             "would take long; --only chooses fewer rows");
  }

  const FigureRequest& request_;
  std::vector<PaperFolder> folders_;
  PaperPoints out_;
  std::map<std::string, std::size_t> conditions_, detectors_;
  std::set<std::string> known_keys_{"label"}, known_names_;
};

}  // namespace

std::string PaperPoint::setting(const std::string& but) const {
  std::string out;
  for (const auto& [name, value] : knobs) {
    if (name != but) out.append(out.empty() ? "" : ", ").append(name).append(" ").append(value);
  }
  return out;
}

std::string PaperPoints::remark_on_groups() const {
  return std::ranges::any_of(points,
                             [](const PaperPoint& point) { return point.average.has_value(); })
             ? " Where nodes differ, the mistake rate is that of the worst group."
             : "";
}

PaperPoints points_of(const FigureRequest& request) {
  return PointReader(request).take();
}

}  // namespace flatline::study
