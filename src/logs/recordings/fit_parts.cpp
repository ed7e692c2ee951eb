#include "recordings/fit_parts.hpp"

#include <cmath>
#include <filesystem>

#include "base/printable.hpp"
#include "base/text.hpp"
#include "build_info.hpp"
#include "flatline/scenario/scenario.hpp"
#include "loading/input_file.hpp"
#include "results/edition.hpp"
#include "results/sha256.hpp"

namespace flatline::study {
namespace {

// What is asked: the file, and the options that matter. A newer flatline may answer in the folder
// of an older one, so the name of the first edition stands for all.
std::string identity_of(const FitRequest& request) {
  std::string all = request.input.sha256() + results::name_of_edition(1) + request.input.clocks +
                    "," + format_duration(request.interval) + "," +
                    format_duration(request.options.stall) + "," +
                    format_duration(request.options.least_delay) + "," +
                    std::to_string(static_cast<int>(request.options.laws));
  for (const std::string& file : request.rotated) all += "," + loading::file_sha256(file);
  const trace::ArrivalOptions& columns = request.input.columns;
  for (const std::string* option :
       {&columns.column, &columns.unit, &columns.seq_column, &columns.send_column, &columns.target})
    all += "," + *option;
  all += columns.round_trips;  // No comma, so that a fit without them keeps its identity.
  if (request.input.crash_after)
    all += ",crash after " + format_duration(*request.input.crash_after);
  return results::sha256_hex(all + "," + format_duration(request.resolution));
}

}  // namespace

nlohmann::ordered_json number(double value) {
  if (!std::isfinite(value)) return nullptr;
  return value;
}

nlohmann::ordered_json evidence_json(double record_s, std::int64_t heartbeats) {
  nlohmann::ordered_json out{{"record_s", number(record_s)}};
  if (heartbeats > 0) out["heartbeats"] = heartbeats;
  out["rarest_per_hour"] = number(scenario::rarest_per_hour(record_s));
  return out;
}

nlohmann::ordered_json json_of(const std::vector<fit::Parameter>& parameters) {
  auto out = nlohmann::ordered_json::object();
  for (const fit::Parameter& p : parameters) {
    out[p.name + (p.is_duration ? "_s" : "")] = {
        {"value", number(p.value)}, {"lo", number(p.lo)}, {"hi", number(p.hi)}};
  }
  return out;
}

nlohmann::ordered_json json_of(const std::vector<fit::LawFit>& families) {
  auto out = nlohmann::ordered_json::array();
  for (const fit::LawFit& law : families) {
    out.push_back({{"family", std::string(random::name_of(law.law.family))},
                   {"parameters", json_of(law.parameters)},
                   {"log_likelihood", number(law.log_likelihood)},
                   {"bic", number(law.bic)},
                   {"p_value", number(law.goodness.p_value)},
                   {"distance", number(law.goodness.distance)},
                   {"rate_error", number(law.goodness.rate_error)},
                   {"tail_octaves", number(law.goodness.tail_octaves)}});
  }
  return out;
}

nlohmann::ordered_json json_of(const std::vector<fit::Feature>& features) {
  auto out = nlohmann::ordered_json::array();
  for (const fit::Feature& feature : features) {
    out.push_back(
        {{"name", feature.name},
         {"holds", feature.holds},
         {"p_value", feature.p_value ? number(*feature.p_value) : nlohmann::ordered_json()},
         {"found", feature.found}});
  }
  return out;
}

FitName name_of_fit(const FitRequest& request) {
  // The name stands in a comment of the scenario, which a line break would end.
  const std::string file = printable(std::filesystem::path(request.input.path).filename().string());
  return {file, loading::slug(file.substr(0, file.find('.')))};
}

Fitted put_together(const FitRequest& request, FitParts parts) {
  Fitted out;
  out.name = name_of_fit(request).slug;
  out.identity = identity_of(request);
  report::Answer& answer = out.answer;
  std::string remarks;
  for (const std::string& remark : parts.remarks) remarks += remark + "\n";
  nlohmann::ordered_json all{{"identity", out.identity}, {"version", FLATLINE_VERSION}};
  all.update(parts.numbers);
  all["remarks"] = remarks;
  parts.page.checks = checks_of(parts.features);
  std::erase_if(parts.features,
                [](const fit::Feature& one) { return one.holds || one.is_made_up_for; });
  out.screen.checks = checks_of(parts.features);
  out.screen.summary = parts.page.summary;
  if (request.checks_itself) {
    all["against_replay"] = json_of(parts.comparison);
    add_comparison(parts.comparison, request, parts.page, out.screen);
  }
  answer.json = all.dump(1, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
  answer.rows = numbers_rows(parts.fitted);
  answer.page = std::move(parts.page);
  answer.page.code_heading = "The scenario";
  answer.page.code = parts.scenario.text;
  answer.page.notes = parts.remarks;
  answer.page.version = FLATLINE_VERSION;
  answer.files = std::move(parts.scenario.files);
  answer.remarks = std::move(parts.remarks);
  answer.remarks.insert(answer.remarks.begin(), parts.size);
  out.scenario = std::move(parts.scenario.text);
  return out;
}

}  // namespace flatline::study
