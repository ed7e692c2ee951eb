#include "base/failure.hpp"
#include "conclusion/answer.hpp"
#include "sample.hpp"

#include <unistd.h>

#include <filesystem>

#include "report/html/shown_alarm.hpp"
#include "support/catch.hpp"

namespace flatline::report::sample {
namespace {

std::string row(int cell, const std::string& kind, const std::string& label,
                const std::string& state, const std::string& parameters, double detection,
                int mistakes) {
  const auto number = [](double v) { return fixed(v, 6); };
  std::string out = std::to_string(cell) + "," + kind + "," + label + "," + state + "," +
                    parameters + "," + number(detection) + "," + number(detection * 0.98) + "," +
                    number(detection * 1.02) + "," + number(detection * 1.5) + "," +
                    std::to_string(mistakes) + ",";
  // 10,000 hours: no mistake bounds the rate by 0.000369 an hour (Garwood, two-sided 95 %).
  if (mistakes == 0) return out + ",,0.000369,1,0,2\n";
  return out + number(mistakes / 10'000.0) + "," + number(mistakes / 20'000.0) + "," +
         number(mistakes / 5'000.0) + ",0.9999,0,2\n";
}

}  // namespace

std::string cells_csv(bool both_states) {
  std::string out =
      "cell,kind,label,state,interval_s,3x.timeout_s,3x.restart_on,phi_normal.threshold,detection_"
      "time_mean_s,"
      "detection_time_mean_s_lo,detection_time_mean_s_hi,detection_time_p99_s,mistakes,mistake_"
      "rate_per_hour,"
      "mistake_rate_per_hour_lo,mistake_rate_per_hour_hi,query_accuracy,missed,messages_per_s\n";
  int cell = 0;
  for (const std::string interval : {"0.5", "1"}) {
    const double late = interval == "1" ? 0.25 : 0;
    const auto add = [&](const std::string& kind, const std::string& label,
                         const std::string& parameters, double detection, int mistakes) {
      out += row(cell, kind, label, "suspected", interval + "," + parameters, detection + late,
                 mistakes);
      if (both_states) {
        out += row(cell, kind, label, "dead", interval + "," + parameters, detection + late + 3,
                   mistakes / 2);
      }
      ++cell;
    };
    add("fixed_timeout", "3x", "2,any,", 1.5, 400);
    add("fixed_timeout", "3x", "3,any,", 2.5, 60);
    add("fixed_timeout", "3x", "5,any,", 4.5, 0);
    add("phi_normal", "phi_normal", ",,8", 2, 500);
    add("phi_normal", "phi_normal", ",,12", 2.2, 90);
  }
  return out;
}

std::string detection_csv() {
  return "cell,label,state,detection_time_ns,cumulative_ns,total_ns\n"
         "0,3x,suspected,1000000000,0,1000\n0,3x,suspected,1500000000,500,1000\n0,3x,suspected,"
         "2000000000,1000,1000\n"
         "0,3x,dead,4000000000,0,1000\n0,3x,dead,5000000000,1000,1000\n"
         "3,phi_normal,suspected,1500000000,0,1000\n3,phi_normal,suspected,2500000000,999,1000\n";
}

std::string timeline_csv() {
  std::string out = "time_s,monitored,monitor,label,state,event\n";
  for (int i = 0; i < 30; ++i) {
    const std::string pair = ",worker/0,monitor/0,,,";
    if (i < 10 || i > 14) {
      out += std::to_string(i) + pair + "send\n";
      out += std::to_string(i) + (i == 4 ? pair + "lost\n" : ".1" + pair + "arrive\n");
    }
    if (i == 9) out += "9.5,worker/0,,,,stall\n";
    if (i == 12) out += "12.1,worker/0,monitor/0,3x,suspected,suspect\n";
    if (i == 14) out += "14.5,worker/0,,,,wake\n";
    if (i == 15) out += "15.1,worker/0,monitor/0,3x,suspected,trust\n";
  }
  return out;
}

results::Table table(const std::string& csv) {
  Result<results::Table> read = results::read_csv(csv);
  REQUIRE(read.ok());
  return std::move(read).value();
}

Rows rows(const std::string& csv, const std::vector<std::string>& conditions) {
  Result<Rows> read = read_rows(table(csv), conditions);
  REQUIRE(read.ok());
  return std::move(read).value();
}

results::Manifest manifest() {
  results::Manifest out;
  out.name = "sample";
  out.version = "1.2.3";
  out.seed = 7;
  out.replications = 4;
  out.duration = "30d";
  out.complete = true;
  out.command = "flatline sweep sample.json --seed 7";
  out.scenario_sha256 = out.plan_sha256 = std::string(64, 'a');
  out.digest = out.detection_sha256 = out.mistakes_sha256 = std::string(64, 'b');
  return out;
}

Conclusion conclusion(const std::string& cells, const std::vector<std::string>& conditions) {
  conclusion::MeasuredTable input{.cells = [lot = table(cells)](const results::UseLot& use) { return use(lot); }};
  input.source.conditions = conditions;
  return as_shown(std::move(input));
}

std::map<std::string, std::string> report(const std::string& cells, const results::Manifest& about,
                                          const std::string& scenario) {
  namespace fs = std::filesystem;
  const fs::path folder =
      fs::temp_directory_path() / ("flatline_test_report_" + std::to_string(getpid()));
  fs::remove_all(folder);
  fs::create_directories(folder);
  const std::map<std::string, std::string> given{{"manifest.json", to_json(about)},
                                                 {"cells.csv", cells},
                                                 {"detection.csv", detection_csv()},
                                                 {"timeline.csv", timeline_csv()},
                                                 {"scenario.json", scenario}};
  for (const auto& [name, bytes] : given)
    REQUIRE(results::write_file((folder / name).string(), bytes).ok());
  std::map<std::string, std::string> out;
  try {
    conclusion::Shown fastest;
    fastest.question.prefer = Preference::fast;
    const Conclusion shown =
        as_shown(conclusion::table_of_folder(folder.string(), std::nullopt), fastest);
    const WrittenPage page =
        value_or_fail(write_report(folder.string(), shown, {}, std::nullopt, {}), kInputOutput);
    for (const std::string& path : page.files.paths)
      out[fs::path(path).filename().string()] = results::read_file(path).value();
  } catch (const Failure&) {
    out.clear();
  }
  fs::remove_all(folder);
  return out;
}

}  // namespace flatline::report::sample
