#pragma once
// What a sender or a recorder has to tell, while it runs and when it is done.

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "live/record.hpp"

namespace flatline::live {

/// One value of a summary: under `column` for programs, beside `label` for people; without a label
/// it is for programs alone.
struct SummaryLine {
  std::string column;
  std::string label;
  std::variant<std::monostate, std::int64_t, double, std::string> value;
  std::string text;
};
using Summary = std::vector<SummaryLine>;

Summary summary_of(const SendProgress& done, const StampError& stamps, Duration interval);
Summary summary_of(const ReceiveProgress& done, const StampError& stamps, const std::string& file);

/// In one line.
std::string status_of(const SendProgress& now);
std::string status_of(const ReceiveProgress& now);

}  // namespace flatline::live
