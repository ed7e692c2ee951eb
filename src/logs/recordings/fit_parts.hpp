#pragma once
// What all kinds of fits share: their numbers as JSON, and how their parts become one answer.

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "recordings/fit.hpp"
#include "recordings/fit_charts.hpp"
#include "recordings/fit_check.hpp"
#include "recordings/fit_scenario.hpp"

namespace flatline::study {

/// A heartbeat each second, unless asked otherwise: what tells nothing of heartbeats is fitted all
/// the same.
inline constexpr Duration kUsualInterval = seconds(1);

/// NaN and infinity as null.
nlohmann::ordered_json number(double value);
/// What the record can speak of, as in a scenario's `evidence`. `heartbeats`: 0 for other things.
nlohmann::ordered_json evidence_json(double record_s, std::int64_t heartbeats);
nlohmann::ordered_json json_of(const std::vector<fit::Parameter>& parameters);
nlohmann::ordered_json json_of(const std::vector<fit::LawFit>& families);
nlohmann::ordered_json json_of(const std::vector<fit::Feature>& features);

/// The file's own name, and what names folder and scenario after it.
struct FitName {
  std::string file;
  std::string slug;
};
FitName name_of_fit(const FitRequest& request);

/// What each kind of fit finds.
struct FitParts {
  std::string size;  ///< "2000 heartbeats over 6.67 min"
  FittedScenario scenario;
  std::vector<PartNumbers> fitted;
  report::ChartPage page;  ///< Code, notes and version are filled in by put_together.
  std::vector<fit::Feature> features;
  std::vector<std::string> remarks;
  nlohmann::ordered_json numbers;
  FitCheck comparison{.why_not = "the file has no heartbeats to replay"};
};
Fitted put_together(const FitRequest& request, FitParts parts);

/// The scenario for a file that holds only delays. `network` has the lines for nodes and links.
std::string delay_scenario(const FitRequest& request, const char* measured,
                           const std::string& network, const char* from, const char* to);

/// Fits of files that hold no heartbeats.
Fitted fit_pause_log(const FitRequest& request);
Fitted fit_matrix(const FitRequest& request);
Fitted fit_round_trip_list(const FitRequest& request);

}  // namespace flatline::study
