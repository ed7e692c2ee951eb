#pragma once
// Charts and tables that the pages of all kinds of fits have.

#include <cstdint>
#include <string>
#include <vector>

#include "fit/trace_fit.hpp"
#include "report/html/page_of_charts.hpp"
#include "results/table.hpp"

namespace flatline::study {

double seconds_of(std::int64_t ns);

/// A chart with nothing in it yet.
report::LineChart chart_of(const std::string& file, const std::string& heading,
                           const std::string& caption);
/// Measured tail (`sorted`: ascending, ns) and those of the best two laws; what lies beyond the
/// largest value is hatched.
report::LineChart tail_chart(const std::string& file, const std::string& heading,
                             const std::string& caption, const std::string& x, const std::string& y,
                             const std::vector<std::int64_t>& sorted, const fit::DrawnLaw& law);
/// Sentences for its caption. `largest`: "slowest heartbeat".
std::string how_to_read_tails(const std::string& largest);
/// `tails` upside down.
report::LineChart shares_of(const report::LineChart& tails, const std::string& file,
                            const std::string& heading, const std::string& caption,
                            const std::string& y);
/// Rank correlations of `what` ("delays") of `things` ("heartbeats") that are 1, 2 ... apart.
report::LineChart correlation_chart(const std::string& file, const std::string& heading,
                                    const std::string& things, const std::string& what,
                                    const std::vector<double>& lags, double bound);

/// What was fitted to one part: to the delay, to the loss.
struct PartNumbers {
  std::string part;
  std::vector<fit::Parameter> parameters;
};
/// For people, and for scripts.
report::PageTable numbers_table(const std::vector<PartNumbers>& parts);
results::Table numbers_rows(const std::vector<PartNumbers>& parts);
report::PageTable families_table(const std::string& heading,
                                 const std::vector<fit::LawFit>& families);
std::vector<report::Check> checks_of(const std::vector<fit::Feature>& features);

}  // namespace flatline::study
