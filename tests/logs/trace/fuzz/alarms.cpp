// Fuzzes the readers of node-down alarms in logs, events, metrics and tables, and their patterns.

#include "trace/alarms/alarms.hpp"

#include "support/fuzz.hpp"
#include "trace/observe.hpp"

namespace trace = flatline::trace;
using flatline::Duration;
using flatline::seconds;
using flatline::fuzz::expect;
using flatline::fuzz::expect_words;
using flatline::fuzz::MemoryFile;
using flatline::fuzz::text_of;
using trace::Sign;

namespace {

const std::vector<trace::LogWords>& known() {
  static const std::vector<trace::LogWords> all{
      {"a",
       {{{Sign::leaves, "{node} leaves"},
         {Sign::down, "{node} is DOWN"},
         {Sign::restarted, "{node} restarted"},
         {Sign::up, "^{node} is UP"}},
        {{Sign::down, "lost {nodes} now"}, {Sign::up, "found {nodes}"}}}},
      {"b",
       {{{Sign::down, "left[{{node}}{{*}}{{id}}{each}, {{node}}{{*}}{{id}}"},
         {Sign::up, "join[{each}({node}@{zone}) "}},
        {{Sign::leaderless, "no leader at {id}"}, {Sign::leads, "{node} leads at {id}"}}}},
      {"c",
       {{{Sign::down, "-d {node} {id}"},
         {Sign::down, "{self}-demoted"},
         {Sign::still_down, "-n {node}"},
         {Sign::left, "-l {session}"},
         {Sign::flapped, "-f {node}"},
         {Sign::up, "-u {node} {id}"},
         {Sign::alive, "-a {node} {10s ago}"},
         {Sign::leads, "{self}-w {id}"},
         {Sign::leads, "-t {id}"},
         {Sign::leaderless, "-none"},
         {Sign::named, "-i {node} {id}"},
         {Sign::acts, "-acts"},
         {Sign::gone, "-g {node}"},
         {Sign::beyond_timeout, "-b {node}"},
         {Sign::leader, "-p {node}"},
         {Sign::handover, "-hand"},
         {Sign::self, "-s {node}"},
         {Sign::starts, "-start"},
         {Sign::stops, "-stop"},
         {Sign::symptom, "-slow"},
         {Sign::mark, "-mark"}}}},
      {"leases",
       {{{Sign::stops, "+stop"},
         {Sign::stands_by, "+wait {id}"},
         {Sign::acquires, "+take {id}"},
         {Sign::gives_up, "+lose {id}"},
         {Sign::gives_up, "+exit"},
         {Sign::release, "+release {id}"}}}},
      {"clients",
       {{{Sign::down, "{above}*missed"},
         {Sign::up, "*open {address}:"},
         {Sign::named, "*close {address}:"},
         {Sign::dial, "*missed {id}"}}}}};
  return all;
}

void check(const trace::AlarmLog& log) {
  expect(log.span_ns >= 0 && log.left_out >= 0, "a record has a span");
  std::int64_t last = 0;
  for (std::size_t i = 0; i < log.alarms.size(); ++i) {
    const trace::Alarm& alarm = log.alarms[i];
    expect(alarm.length_ns >= 0, "an alarm has a length");
    expect(!alarm.node.empty(), "an alarm is of a node");
    expect(i == 0 || alarm.at_ns >= last, "alarms stand in order");
    last = alarm.at_ns;
  }
  expect(std::max(log.dials.size(), log.releases.size()) <= trace::kMostValues,
         "few values are kept");
  expect(log.remaining(seconds(10)) >= log.remaining(seconds(60)), "a longer timeout spares more");
  expect(log.remaining(Duration{-1}) == log.count(trace::Fate::alive), "none spares none");
}

}  // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text = text_of(data, size);
  const MemoryFile file(text);
  for (const bool are_given : {false, true}) {
    const auto log =
        trace::observe({file.path(), file.path()}, {{known(), are_given}, {}, trace::Kind::alarms});
    if (log.ok()) check(*log.value().alarms);
    if (!log.ok()) expect_words(log.problems());
  }
  const auto seen = trace::observe({file.path()}, {{known()}, {}, {}, true});
  if (seen.ok()) expect(!seen.value().kinds.empty(), "a file that is understood holds something");
  if (seen.ok() && seen.value().alarms) check(*seen.value().alarms);
  if (!seen.ok()) expect_words(seen.problems());
  // Leases are heartbeats, and read from the same answers.
  if (const auto leases = trace::format_of(file.path());
      leases.ok() && leases.value() == trace::Format::leases) {
    auto reader = trace::ArrivalReader::open(file.path(), {});
    std::int64_t last = 0;
    while (reader.ok()) {
      const auto next = reader.value().next();
      if (!next.ok() || !next.value()) break;
      expect(next.value()->at.ns >= last, "renewals stand in order");
      last = next.value()->at.ns;
    }
  }
  // The first line as a pattern for the others.
  const trace::SignPattern pattern{Sign::down, std::string(text.substr(0, text.find('\n')))};
  if (const auto problem = trace::problem_of_pattern(pattern)) {
    expect(!problem->message.empty(), "a problem says what is wrong");
    return 0;
  }
  trace::SignFinder finder({{"own", {{pattern}}}});
  for (const auto& found : finder.find(text)) {
    expect(!found.seen.empty() && found.begin <= text.size(), "what is found stands somewhere");
    for (const auto& one : found.seen)
      expect(!one.node.empty() || one.is_self, "a pattern names a node");
  }
  return 0;
}
