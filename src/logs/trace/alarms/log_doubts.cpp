// Plausibility checks on how the logs were read.

#include <algorithm>
#include <filesystem>
#include <iterator>
#include <set>

#include "base/text.hpp"
#include "trace/alarms/log_scan.hpp"
#include "trace/text/rotated.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

std::string days_text(std::int64_t ns) {
  return std::to_string(ns / hours(24).ns) + " days";
}

// The file name without digits: "day1.log" and "day2.log" are one family.
std::string family_of(const std::string& path) {
  std::string name = std::filesystem::path(without_rotation(path)).filename().string();
  std::erase_if(name, is_digit);
  return name;
}

bool has_only_returns(const std::vector<ScannedLog>& logs, const ProductMatch& match) {
  std::int64_t lines = 0, returns = 0;
  for (const ScannedLog& log : logs) {
    lines += log.lines;
    const auto matches = log.matches.find({match.product, match.telling});
    if (matches == log.matches.end()) continue;
    for (const NodeSign& sign : matches->second.signs)
      returns += sign.sign == Sign::up || sign.sign == Sign::alive ? 1 : 0;
  }
  return returns > 2 && returns >= lines;
}

}  // namespace

void doubt_lines(const std::vector<ScannedLog>& logs, const ProductMatch& match, AlarmLog& log) {
  std::int64_t in_other_words = 0;
  const ScannedLog* other = nullptr;
  for (const ScannedLog& one : logs) {
    const auto matches = one.matches.find({match.product, match.telling});
    const bool has_matches = matches != one.matches.end();
    for (const auto& [which, by_other] : one.matches) {
      if (which.first != match.product || by_other.verdicts == 0 ||
          (has_matches && matches->second.lines > 0))
        continue;
      in_other_words += by_other.verdicts;
      other = &one;
    }
    if (!has_matches || matches->second.without_time == 0) continue;
    const std::string text =
        "The file " + one.path + " tells of " + std::to_string(matches->second.without_time) +
        " alarms without a time, from line " + std::to_string(matches->second.first_without_time) +
        " on. They are left out.";
    // A program may write its lines to stderr too, where they have no stamps.
    if (matches->second.signs.empty() && matches->second.without_time <= match.verdicts) {
      log.repairs.push_back({text, 0, 0});
    } else {
      log.doubts.push_back({text, true, false});
    }
  }
  if (match.verdicts == 0 && has_only_returns(logs, match))
    log.doubts.push_back(
        {"Every line tells of a node that is back, and none of a node that was given up. Those "
         "lines may have been filtered away.",
         true, false});
  if (other != nullptr && in_other_words > match.verdicts)
    log.doubts.push_back({"The file " + other->path +
                              " tells of alarms in other words than the rest, and they are left "
                              "out. Read it by itself.",
                          true, false});
}

void doubt_sight(const Signs& signs, const std::string& advice, AlarmLog& log) {
  std::vector<NodeSign> all;
  std::ranges::copy_if(signs.all, std::back_inserter(all), [](const NodeSign& sign) {
    return is_of_sight(sign.sign) || is_verdict(sign.sign);
  });
  const auto sees = [](const NodeSign& sign) { return sign.sign != Sign::blind; };
  const bool is_never = std::ranges::none_of(all, sees);
  // A role is known only until the writer's log ends.
  for (std::uint32_t i = 0; signs.capabilities.may_go_blind && i < signs.observers.size(); ++i) {
    NodeSign& end = all.emplace_back();
    end.at_ns = signs.observers[i].last_ns;
    end.observer = i;
    end.sign = Sign::blind;
  }
  std::ranges::stable_sort(all, {}, &NodeSign::at_ns);
  std::set<std::uint32_t> known, seeing;
  std::int64_t seen_ns = 0, since_ns = log.from_ns;
  for (const NodeSign& sign : all) {
    // A writer's first such line also speaks for the time before.
    if (known.insert(sign.observer).second && sees(sign)) {
      seen_ns = sign.at_ns - log.from_ns;
    } else if (!seeing.empty()) {
      seen_ns += sign.at_ns - since_ns;
    }
    since_ns = sign.at_ns;
    if (sees(sign)) seeing.insert(sign.observer);
    if (!sees(sign)) seeing.erase(sign.observer);
  }
  if (!seeing.empty()) seen_ns += std::max<std::int64_t>(0, log.from_ns + log.span_ns - since_ns);
  if (!is_never && log.span_ns - seen_ns <= std::max(log.span_ns / 10, minutes(1).ns)) return;
  const std::string share = is_never
                                ? "No line shows that this log would tell of an alarm. "
                                : "For " + std::to_string(100 - seen_ns / (log.span_ns / 100)) +
                                      " % of its time, this log could not have told of an alarm. ";
  log.doubts.insert(log.doubts.begin(), {share + advice, true, false});
}

void doubt_span(const Coverage::Span& span, AlarmLog& log) {
  if (span.strays > 0)
    log.repairs.push_back(
        {"lines whose stamps lie far from all others do not count for the time "
         "that the record covers",
         span.strays, 0});
  if (span.longest_gap > span.length) {
    log.doubts.push_back({"The lines fall into parts that lie " + days_text(span.longest_gap) +
                          " apart. A clock may have been wrong. The time between the parts does "
                          "not count."});
  } else if (span.empty > span.length / 2) {
    log.doubts.push_back(
        {"No line was written in " + days_text(span.empty) + " of the " + days_text(span.length) +
             " that the record covers. Lines may be missing, or a clock was wrong.",
         true, false});
  } else if (span.holes > 0) {
    const auto time = [](std::int64_t ns) {
      return ns < hours(48).ns ? rough_duration({ns}) : days_text(ns);
    };
    log.doubts.push_back({"The log mostly has a line within " + time(span.usual_gap) +
                              ", but no lines for " + time(span.holes) +
                              " in all. If the monitor was not running then, false alarms are "
                              "more frequent than they seem here.",
                          true, false});
  }
}

void doubt_other_files(const std::vector<ScannedLog>& logs, const ProductMatch& match,
                       const std::map<std::string, Coverage>& covered, AlarmLog& log) {
  std::set<std::string> families;
  for (const ScannedLog& one : logs) {
    const auto matches = one.matches.lower_bound({match.product, 0});
    if (matches != one.matches.end() && matches->first.first == match.product)
      families.insert(family_of(one.path));
  }
  Coverage own;
  std::string other;
  for (const auto& [path, coverage] : covered) {
    if (families.contains(family_of(path))) {
      own.take(coverage, [](std::int64_t ns) { return ns; });
    } else if (coverage.lines() > 0) {
      other = path;
    }
  }
  const std::int64_t added = log.span_ns - own.span().length;
  if (families.empty() || other.empty() || added < std::max(log.span_ns / 4, hours(48).ns)) return;
  log.doubts.push_back({"Files without a known line, such as " + other + ", add " +
                            days_text(added) +
                            " to the record. If they are logs of another program, leave them out.",
                        true, false});
}

}  // namespace flatline::trace
