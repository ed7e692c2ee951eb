// Puts the signs of several logs on one clock, and gives each writer a number.

#include <algorithm>
#include <filesystem>
#include <tuple>

#include "trace/alarms/log_scan.hpp"
#include "trace/text/rotated.hpp"

namespace flatline::trace {
namespace {

const Coverage& coverage_of(const ScannedLog& log, Dating dating) {
  return log.coverage.at(static_cast<std::size_t>(dating));
}

// The most frequent kind of timestamp in a log.
Dating dating_of(const ScannedLog& log) {
  Dating most = Dating::dated;
  for (const Dating other : {Dating::yearless, Dating::clock}) {
    if (coverage_of(log, other).lines() > coverage_of(log, most).lines()) most = other;
  }
  return most;
}

// Converts times from the clock of one file to that of the whole record.
struct ClockMapping {
  const ScannedLog* log = nullptr;
  std::int64_t year = 0;  // of its yearless stamps

  [[nodiscard]] std::int64_t operator()(std::int64_t ns, Dating dating) const {
    if (dating == Dating::yearless)
      return std::clamp(log->times.in_year(ns, year), kEarliestSignNs, kLatestSignNs);
    return dating == Dating::dated ? ns + log->times.since_1970().value_or(0) : ns;
  }
};

// The end of the log that has most stamps with a year; nothing if no log has a year.
std::optional<std::int64_t> dated_end(const std::vector<ScannedLog>& logs) {
  std::optional<std::int64_t> out;
  std::int64_t most = 0;
  for (const ScannedLog& log : logs) {
    const Coverage& dated = coverage_of(log, Dating::dated);
    // One date among many lines without a year is a part of a message.
    const bool is_own = dated.lines() * 10 >= coverage_of(log, Dating::yearless).lines();
    if (!out) out = log.journal_ends;
    if (dated.lines() <= most || !is_own || !log.times.since_1970()) continue;
    most = dated.lines();
    out = dated.span().last + *log.times.since_1970();
  }
  return out;
}

// A log without years gets the year that puts it nearest to the other logs.
std::vector<ClockMapping> clock_mappings_of(const std::vector<ScannedLog>& logs, AlarmLog& out) {
  std::optional<std::int64_t> near = dated_end(logs);
  out.is_dated = near.has_value();
  std::vector<ClockMapping> mappings;
  for (const ScannedLog& log : logs) {
    ClockMapping& mapping = mappings.emplace_back(ClockMapping{&log, 1970});
    const Coverage& yearless = coverage_of(log, Dating::yearless);
    const Dating dating = dating_of(log);
    if (coverage_of(log, dating).lines() > 0 && !log.matches.empty())
      out.is_dated = out.is_dated && dating != Dating::clock &&
                     (dating == Dating::yearless || log.times.since_1970());
    if (yearless.lines() == 0) continue;
    const std::int64_t last = yearless.span().last;
    if (!near) near = log.times.in_year(last, mapping.year);
    mapping.year = LineTimes::year_near(last, log.journal_ends.value_or(*near));
  }
  return mappings;
}

LogCapabilities capabilities_of(const Telling& telling) {
  LogCapabilities out;
  out.is_log = true;
  out.shows_returns = out.shows_restarts = out.shows_stops = false;
  for (const SignPattern& pattern : telling) {
    const bool is_return = pattern.sign == Sign::up || pattern.sign == Sign::alive;
    out.shows_returns = out.shows_returns || is_return || pattern.sign == Sign::restarted;
    out.shows_restarts =
        out.shows_restarts || pattern.sign == Sign::restarted || pattern.sign == Sign::stands_by;
    out.shows_stops = out.shows_stops || pattern.sign == Sign::stops;
    out.names_sessions = out.names_sessions || pattern.text.find("{session}") != std::string::npos;
    out.names_addresses =
        out.names_addresses || pattern.text.find("{address}") != std::string::npos;
    out.names_roles = out.names_roles || pattern.sign == Sign::holder;
    out.may_go_blind = out.may_go_blind || pattern.sign == Sign::blind;
    out.is_nameless = out.is_nameless ||
                      (pattern.author != Author::product && pattern.text.starts_with(kSelfMark));
    out.refers_above = out.refers_above || pattern.text.starts_with("{above}");
  }
  // The connections of a client that hangs are closed one by one.
  out.may_repeat = out.names_addresses;
  return out;
}

// Adds the signs of one file, and gives the time that it covers.
Coverage take_file(ScannedLog::Matches* matches, const ClockMapping& mapping,
                   std::vector<NodeSign>& out) {
  const ScannedLog& log = *mapping.log;
  const Dating usual = dating_of(log);
  Coverage covered;
  for (const Dating dating : {Dating::clock, Dating::yearless, Dating::dated}) {
    // A few stamps of another kind are parts of messages.
    const bool is_rare = coverage_of(log, dating).lines() * 10 < coverage_of(log, usual).lines();
    if (dating == usual || (!is_rare && dating != Dating::clock && usual != Dating::clock))
      covered.take(coverage_of(log, dating), [&](std::int64_t ns) { return mapping(ns, dating); });
  }
  if (matches == nullptr) return covered;
  for (std::size_t i = 0; i < matches->signs.size(); ++i) {
    NodeSign& sign = matches->signs[i];
    sign.at_ns = mapping(sign.at_ns, matches->datings[i]);
    if (is_verdict(sign.sign)) covered.add_sure(sign.at_ns);
  }
  if (coverage_of(log, usual).is_newest_first())
    std::stable_sort(matches->signs.begin(), matches->signs.end(),
                     [](const NodeSign& a, const NodeSign& b) { return a.line > b.line; });
  if (out.empty()) out.swap(matches->signs);
  out.insert(out.end(), matches->signs.begin(), matches->signs.end());
  matches->signs = {};
  return covered;
}

// Sorts the rotated files of each log by time, so that lines with the same timestamp keep their
// order across a rotation.
std::vector<ScannedLog> in_order_of_writing(std::vector<ScannedLog> logs) {
  std::vector<std::tuple<std::string, std::int64_t, std::int64_t, std::size_t>> keys;
  keys.reserve(logs.size());
  for (const ScannedLog& log : logs) {
    const Coverage::Span span = coverage_of(log, dating_of(log)).span();
    keys.emplace_back(without_rotation(log.path), span.first, span.last, keys.size());
  }
  std::sort(keys.begin(), keys.end());
  std::vector<ScannedLog> sorted;
  sorted.reserve(logs.size());
  for (const auto& key : keys) sorted.push_back(std::move(logs[std::get<3>(key)]));
  return sorted;
}

}  // namespace

SignsRead signs_of(std::vector<ScannedLog> logs, const ProductMatch& match, const Telling& telling,
                   Names names) {
  logs = in_order_of_writing(std::move(logs));
  AlarmLog out;
  doubt_lines(logs, match, out);
  const std::vector<ClockMapping> mappings = clock_mappings_of(logs, out);
  Signs signs{{}, std::move(names), {}, capabilities_of(telling)};
  // By path, then by the writer's name and the part of the file. The names are views into `logs`.
  std::map<std::string, std::map<std::pair<std::string_view, std::ptrdiff_t>, std::uint32_t>>
      observers;
  std::map<std::string, Coverage> of_logs;  // by the path without its rotation
  for (std::size_t i = 0; i < logs.size(); ++i) {
    ScannedLog& log = logs[i];
    const std::string path = without_rotation(log.path);
    const auto found = log.matches.find({match.product, match.telling});
    ScannedLog::Matches* const matches = found == log.matches.end() ? nullptr : &found->second;
    const std::size_t begin = signs.all.size();
    const Coverage covered = take_file(matches, mappings[i], signs.all);
    // A log with only times of day cannot add to the days that the other logs cover.
    if (matches != nullptr || dating_of(log) != Dating::clock || match.lines == 0)
      of_logs[path].take(covered, [](std::int64_t ns) { return ns; });
    out.left_out += log.lines - (matches == nullptr ? 0 : matches->lines);
    if (matches != nullptr) {
      for (const std::string& value : matches->dials) add_value(out.dials, value);
      for (const std::string& value : matches->releases) add_value(out.releases, value);
    }
    auto& of_path = observers[path];
    for (std::size_t s = begin; s < signs.all.size(); ++s) {
      NodeSign& sign = signs.all[s];
      // What looks like the name of a writer may be a part of such a line: "Link down: no route".
      const std::string& name = log.writers[signs.capabilities.is_nameless ? 0 : sign.observer];
      const auto part =
          std::upper_bound(log.cuts.begin(), log.cuts.end(), sign.line) - log.cuts.begin();
      const auto [place, is_new] = of_path.try_emplace({name, part}, signs.observers.size());
      if (is_new) {
        const std::string whole = name.empty() ? std::filesystem::path(path).stem().string() : name;
        signs.observers.push_back(
            {part == 0 ? whole : whole + "#" + std::to_string(part + 1), path});
      }
      sign.observer = place->second;
    }
  }
  Coverage all;
  for (const auto& [path, covered] : of_logs) all.take(covered, [](std::int64_t ns) { return ns; });
  for (Observer& observer : signs.observers) observer.last_ns = of_logs[observer.path].span().last;
  Coverage::Span span = all.span();
  // The runs of several monitors at once would add up and hide the holes.
  const auto has_holes = [](const auto& log) { return log.second.span().holes > 0; };
  if (span.holes == 0 && !of_logs.empty() && std::ranges::all_of(of_logs, has_holes)) {
    const Coverage::Span own = of_logs.begin()->second.span();
    std::tie(span.holes, span.usual_gap) = std::pair(own.holes, own.usual_gap);
  }
  out.from_ns = span.first;
  out.span_ns = span.length;
  doubt_span(span, out);
  doubt_other_files(logs, match, of_logs, out);
  SignCollector collector(std::move(signs));
  collector.extend_span(span.first);
  return {std::move(collector), std::move(out)};
}

}  // namespace flatline::trace
