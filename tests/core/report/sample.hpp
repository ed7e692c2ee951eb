#pragma once
// Small results to draw: two detectors over two axes of the world, two states.

#include <map>
#include <string>

#include "report/html/page.hpp"
#include "results/table.hpp"

namespace flatline::report::sample {

/// cells.csv: fixed_timeout as "3x" at three timeouts (no mistake at 5 s) and phi_normal at two
/// thresholds, each with two intervals; state suspected only unless `both_states`.
std::string cells_csv(bool both_states = false);
std::string detection_csv();
std::string timeline_csv();

/// REQUIRES: the text is CSV.
results::Table table(const std::string& csv);
Rows rows(const std::string& csv, const std::vector<std::string>& conditions = {});

/// What the sample's manifest.json says.
results::Manifest manifest();
Conclusion conclusion(const std::string& cells = cells_csv(),
                      const std::vector<std::string>& conditions = {});

/// The files that write_report makes of a folder with these, by name. Empty if it fails.
std::map<std::string, std::string> report(
    const std::string& cells = cells_csv(), const results::Manifest& about = manifest(),
    const std::string& scenario = R"({"name": "sample", "why": "to see", "expect": "a page"})");

}  // namespace flatline::report::sample
