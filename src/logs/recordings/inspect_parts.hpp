#pragma once
// Summarises files of heartbeats, of pauses and of alarms for `flatline inspect`.

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "recordings/observed.hpp"
#include "recordings/trace_scan.hpp"
#include "report/html/page_of_charts.hpp"

namespace flatline::study {

struct Inspected {
  std::string form;                     ///< "the output of ping"
  std::optional<std::int64_t> from_ns;  ///< Since 1970 (UTC); nothing if the file does not tell.
  double span_s = 0;
  std::int64_t left_out = 0;           ///< Lines that were not read.
  nlohmann::ordered_json numbers;      ///< What only this kind has.
  std::vector<std::string> sentences;  ///< For people, the most important first.
  std::vector<report::PageTable> tables;
  results::Table rows;  ///< For CSV: every sender, log or alarm.
  std::vector<std::string> remarks;
};

Inspected inspect_heartbeats(const std::vector<TraceInput>& files);
Inspected inspect_pauses(const std::vector<TraceInput>& files);
Inspected inspect_alarms(const Observed& observed);

}  // namespace flatline::study
