// The answer of `flatline inspect` for heartbeats: each sender's interval, losses and silences.

#include <algorithm>

#include "base/units.hpp"
#include "recordings/inspect_parts.hpp"
#include "recordings/left_out.hpp"

namespace flatline::study {
namespace {

struct Sender {
  std::string name;
  std::int64_t arrived = 0, duplicates = 0;
  std::optional<std::int64_t> lost;
  double interval_s = 0;
  std::vector<double> silences;  // over twice the interval
};

// What is missing between the lowest number and the highest was lost.
std::int64_t lost_of(const TraceScan& scan, std::int64_t distinct) {
  // ping reports how many it sent, including those before the first answer and after the last.
  if ((scan.facts.round_trip || scan.facts.of_probes) && scan.facts.sent_total)
    return *scan.facts.sent_total - distinct;
  return scan.distinct_span - scan.skipped - distinct;
}

// The median gap, which lost heartbeats and silences hardly change.
Duration usual_gap(std::vector<std::int64_t> gaps) {
  if (gaps.empty()) return {};
  const auto middle = gaps.begin() + static_cast<std::ptrdiff_t>(gaps.size() / 2);
  std::nth_element(gaps.begin(), middle, gaps.end());
  return {*middle};
}

Sender sender_of(const TraceInput& input, const TraceScan& scan) {
  Sender out;
  out.name = name_of(input);
  out.arrived = scan.arrivals;
  std::optional<LocalInstant> last;
  std::vector<std::int64_t> numbers, gaps, steps;
  std::optional<trace::Arrival> before;
  for_each_arrival(input, [&](const trace::Arrival& arrival, std::int64_t) {
    if (last) gaps.push_back(std::max<std::int64_t>(0, (arrival.at - *last).ns));
    last = std::max(last.value_or(arrival.at), arrival.at);
    if (before && before->sent && arrival.sent && arrival.seq == before->seq.value_or(0) + 1)
      steps.push_back((*arrival.sent - *before->sent).ns);
    before = arrival;
    if (arrival.seq) numbers.push_back(*arrival.seq);
  });
  // The numbers of rows do not count the time in which nothing was written.
  const Duration interval = scan.has_seq && !scan.facts.numbered_by_rows
                                ? numbered_interval_of(input, scan)
                                : usual_gap(steps.empty() ? gaps : steps);
  out.interval_s = interval.seconds();
  for (const std::int64_t gap : gaps) {
    if (gap > 2 * interval.ns) out.silences.push_back(Duration{gap}.seconds());
  }
  if (!scan.has_seq) return out;
  std::sort(numbers.begin(), numbers.end());
  out.arrived = std::unique(numbers.begin(), numbers.end()) - numbers.begin();
  out.duplicates = scan.arrivals - out.arrived;
  out.lost = lost_of(scan, out.arrived);
  return out;
}

// The first arrival in nanoseconds since 1970; nothing if the trace has no dates.
std::optional<std::int64_t> since_1970(const TraceScan& scan) {
  constexpr std::int64_t kYear2001 = 978'307'200'000'000'000;
  if (scan.facts.since_1970) return scan.first.ns + *scan.facts.since_1970;
  return scan.first.ns > kYear2001 ? std::optional(scan.first.ns) : std::nullopt;
}

nlohmann::ordered_json json_of(const Sender& sender, const TraceScan& scan) {
  nlohmann::ordered_json out{{"name", sender.name},
                             {"arrived", sender.arrived},
                             {"lost", nullptr},
                             {"interval_s", sender.interval_s},
                             {"silences_s", sender.silences}};
  if (sender.lost) out["lost"] = *sender.lost;
  if (scan.facts.waits) out["silences_s"] = nullptr;
  return out;
}

std::vector<std::string> row_of(const Sender& sender, const TraceScan& scan) {
  const auto longest = std::max_element(sender.silences.begin(), sender.silences.end());
  return {sender.name, std::to_string(sender.arrived),
          sender.lost ? std::to_string(*sender.lost) : "not known",
          exact_time(sender.interval_s, 3),
          scan.facts.waits                   ? "not known"
          : longest == sender.silences.end() ? "none over two intervals"
                                             : exact_time(*longest, 3)};
}

// What is not known stays empty.
std::vector<results::Cell> cells_of_sender(const Sender& sender, const TraceScan& scan) {
  using results::Cell;
  const auto longest = std::max_element(sender.silences.begin(), sender.silences.end());
  const auto silences = static_cast<std::int64_t>(sender.silences.size());
  return {sender.name,
          sender.arrived,
          sender.lost ? Cell(*sender.lost) : Cell(),
          sender.interval_s,
          scan.facts.waits ? Cell() : Cell(silences),
          scan.facts.waits || silences == 0 ? Cell() : Cell(*longest)};
}

}  // namespace

Inspected inspect_heartbeats(const std::vector<TraceInput>& files) {
  constexpr std::size_t kMostRows = 50;
  Inspected out;
  report::PageTable table;
  table.columns = {"sender", "heartbeats", "lost", "interval", "longest silence"};
  out.rows.columns = {"name", "arrived", "lost", "interval_s", "silences", "longest_silence_s"};
  nlohmann::ordered_json senders = nlohmann::ordered_json::array();
  LocalInstant first = LocalInstant::never(), last = LocalInstant::before_all();
  std::int64_t duplicates = 0;
  for (const TraceInput& file : files) {
    std::int64_t left_out = 0;  // of the whole file, not of one sender
    for (const TraceInput& one : senders_of(file)) {
      const TraceScan scanned = scan(one);
      const Sender sender = sender_of(one, scanned);
      if (const auto from = since_1970(scanned); from && (!out.from_ns || *from < *out.from_ns))
        out.from_ns = from;
      first = std::min(first, scanned.first);
      last = std::max(last, scanned.last);
      duplicates += sender.duplicates;
      senders.push_back(json_of(sender, scanned));
      out.rows.rows.push_back(cells_of_sender(sender, scanned));
      if (table.rows.size() < kMostRows) table.rows.push_back(row_of(sender, scanned));
      for (const std::string& remark : remarks_on(scanned)) {
        if (std::find(out.remarks.begin(), out.remarks.end(), remark) == out.remarks.end())
          out.remarks.push_back(remark);
      }
      out.form = trace::name_of(scanned.facts.format);
      left_out = scanned.facts.left_out;
    }
    out.left_out += left_out;
  }
  if (duplicates > 0)
    out.remarks.push_back("duplicates are not counted as heartbeats (" +
                          std::to_string(duplicates) + ")");
  out.span_s = (last - first).seconds();
  out.sentences.push_back("Heartbeats of " + std::to_string(senders.size()) +
                          (senders.size() == 1 ? " sender over " : " senders over ") +
                          exact_time(out.span_s, 3) + ".");
  if (senders.size() > table.rows.size())
    out.sentences.push_back("The table shows the first " + std::to_string(table.rows.size()) +
                            " of them; --format json has all.");
  out.numbers["senders"] = std::move(senders);
  out.tables.push_back(std::move(table));
  return out;
}

}  // namespace flatline::study
