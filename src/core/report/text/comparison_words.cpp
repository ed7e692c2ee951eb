#include "report/text/comparison_words.hpp"

#include <algorithm>
#include <cmath>

#include "base/words.hpp"
#include "conclusion/choice/comparison.hpp"
#include "report/text/alarm_words.hpp"

namespace flatline::report {
namespace {

using Outcome = Compared::Result;
using Detectors = std::vector<std::uint32_t>;

bool is_plain_phi(const GridDetector& detector) {
  return detector.name == detector.kind && detector.kind.starts_with("phi_");
}

// All kinds of phi together are "phi". Of many others, only their number is said.
std::vector<std::string> names_of(const Grid& grid, const Detectors& some,
                                  const std::function<std::string(std::size_t)>& name_of) {
  constexpr std::size_t kMostNamed = 3;
  const auto is_phi = [&](std::uint32_t d) { return is_plain_phi(grid.detectors[d]); };
  const bool has_all_phi =
      std::ranges::count_if(some, is_phi) == std::ranges::count_if(grid.detectors, is_plain_phi);
  std::vector<std::string> names;
  for (const std::uint32_t d : some) {
    const GridDetector& own = grid.detectors[d];
    const std::string name = is_phi(d) && has_all_phi      ? "phi"
                             : own.name == "fixed_timeout" ? "a fixed timeout"
                             : name_of                     ? name_of(d)
                                                           : detector_said(own);
    if (std::ranges::count(names, name) == 0) names.push_back(name);
  }
  if (names.size() <= kMostNamed) return names;
  return {names.front(), std::to_string(names.size() - 1) + " others"};
}

std::string with_verb(const std::vector<std::string>& names, const char* one, const char* many) {
  return joined(names, " and ") + " " + (names.size() == 1 ? one : many);
}

}  // namespace

std::string comparison_sentence(const Conclusion& c,
                                const std::function<std::string(std::size_t)>& name_of) {
  const Comparison comparison = c.alternatives.comparison;
  if (comparison.others.empty()) return "";
  const Grid& grid = c.grid;
  const auto those = [&](Outcome first, Outcome last) {
    Detectors out;
    for (const Compared& one : comparison.others) {
      if (one.result >= first && one.result <= last) out.push_back(one.detector);
    }
    return names_of(grid, out, name_of);
  };
  const std::string base = names_of(grid, {comparison.base}, name_of).front();
  const std::string& condition = grid.conditions[c.choice.best->condition];
  const std::string than = " than " + base + (condition.empty() ? " here" : " with " + condition);
  const std::string alarms = alarm_word(grid) + "s";
  const auto fewer = those(Outcome::fewer, Outcome::fewer),
             no_better = those(Outcome::similar, Outcome::more),
             failing = those(Outcome::never_meets, Outcome::never_meets);
  std::string out;
  if (!fewer.empty()) {
    double ratio = 0;  // of the one that gains least
    for (const Compared& one : comparison.others) {
      if (one.result == Outcome::fewer && !(one.ratio <= ratio) && !std::isnan(ratio))
        ratio = one.ratio;
    }
    out = with_verb(fewer, "has ", "have ") +
          (ratio > 0 ? "about " + plain_number(in_digits(1 / ratio, 1)) + " times " : "") +
          "fewer " + alarms + than;
  } else if (!no_better.empty()) {
    out = those(Outcome::similar, Outcome::similar).empty()
              ? with_verb(no_better, "has more ", "have more ") + alarms + than
              : with_verb(no_better, "is no better", "are no better") + than;
  }
  const std::string none = failing.empty()
                               ? ""
                               : "o listed setting of " + joined(failing, " or ") + " meets " +
                                     (c.asked.limits.empty() ? "that limit" : "your limits");
  if (!out.empty())
    return "At equal detection time, " + out + (none.empty() ? "." : ", and n" + none + ".");
  if (!none.empty()) return "N" + none + ".";
  return "These results cannot compare " + base + " with " +
         joined(those(Outcome::unknown, Outcome::unknown), " or ") + " at equal detection time.";
}

}  // namespace flatline::report
