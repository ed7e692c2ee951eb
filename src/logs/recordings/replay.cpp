#include "recordings/replay.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include "base/failure.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "detect/program.hpp"
#include "loading/input_file.hpp"
#include "recordings/given_detector.hpp"
#include "recordings/observed.hpp"
#include "results/sha256.hpp"
#include "sim/replay/last_heartbeat.hpp"

namespace flatline::study {
namespace {

// Reads a trace from its beginning.
class ReplayedArrivals {
 public:
  ReplayedArrivals(const TraceInput& input, const TraceScan& scan)
      : scan_(scan), arrivals_(input) {}

  Result<std::optional<sim::Arrival>> operator()() {
    const auto next = arrivals_.next();
    if (!next.ok()) return next.problems();
    if (!next.value()) return std::optional<sim::Arrival>();
    const trace::Arrival& read = next.value()->arrival;
    sim::Arrival arrival;
    arrival.at = read.at;
    arrival.seq = scan_.has_seq ? read.seq.value_or(row_) : row_;
    ++row_;
    arrival.sent_at = read.sent.value_or(read.at);
    arrival.left = scan_.left(read);
    arrival.skipped = read.skipped;
    arrival.waited = read.waited.value_or(Duration{});
    return std::optional<sim::Arrival>(arrival);
  }

 private:
  const TraceScan& scan_;
  ArrivalStream arrivals_;
  std::int64_t row_ = 0;
};

// The file's name, with that of its folder if another trace has it too.
std::string trace_name(const std::vector<TraceInput>& inputs, std::size_t trace) {
  const std::filesystem::path path(inputs[trace].path);
  const auto has_name = [&](const TraceInput& other) {
    return std::filesystem::path(other.path).filename() == path.filename();
  };
  const bool is_shared = std::count_if(inputs.begin(), inputs.end(), has_name) > 1;
  return (is_shared ? path.parent_path().filename() / path.filename() : path.filename()).string();
}

std::string sender_name(const std::vector<TraceInput>& inputs, std::size_t trace,
                        const TraceInput& sender) {
  const std::string& own = sender.columns.target;
  return trace_name(inputs, trace) + (own.empty() ? "" : ": " + own);
}

// With all nine decimals, which a double cannot hold of a time since 1970.
std::string exact_seconds(LocalInstant at) {
  constexpr std::int64_t kSecond = 1'000'000'000;
  return (at.ns < 0 ? "-" : "") + std::to_string(std::abs(at.ns / kSecond)) + "." +
         std::to_string(kSecond + std::abs(at.ns % kSecond)).substr(1);
}

[[noreturn]] void fail_cold(const TraceInput& input, const TraceScan& scan,
                            const std::vector<sim::JudgedSetting>& settings) {
  const auto wanted = [](const sim::JudgedSetting& judged) {
    return detect::samples_wanted(*judged.info, judged.setting);
  };
  const auto most =
      std::max_element(settings.begin(), settings.end(),
                       [&](const auto& a, const auto& b) { return wanted(a) < wanted(b); });
  const std::string few =
      (input.columns.target.empty() ? input.path : input.path + ": " + input.columns.target) +
      ": its " + std::to_string(scan.arrivals) + " arrivals do not fill ";
  const auto* parameter = detect::samples_parameter(*most->info, most->setting);
  if (parameter == nullptr) fail(kInvalid, few + "all windows; expected a longer trace");
  const bool is_program = detect::is_program(*most->info);
  const std::string name = is_program ? detect::label_of(*most->info) : most->info->name;
  fail(kInvalid, few + "the longest window (" + std::to_string(wanted(*most)) + "), that of " +
                     name + "; expected a longer trace, or a smaller one with --set " +
                     (is_program ? name + "." : "") + parameter->name + "=N");
}

}  // namespace

void write_arrivals(const std::vector<TraceInput>& inputs,
                    const std::function<void(const std::string&)>& write) {
  std::string header = "sender,seq,sent_s,arrival_s\n";
  for (std::size_t trace = 0; trace < inputs.size(); ++trace) {
    for (const TraceInput& sender : senders_of(inputs[trace])) {
      const TraceScan found = scan(sender);
      write(std::exchange(header, ""));
      const std::string name = results::csv_field(sender_name(inputs, trace, sender));
      ReplayedArrivals next(sender, found);
      while (const auto arrival = value_or_fail(next(), kInvalid))
        write(name + "," + std::to_string(arrival->seq) + "," +
              (found.has_sent ? exact_seconds(arrival->sent_at) : "") + "," +
              exact_seconds(arrival->at) + "\n");
    }
  }
}

Replay::Replay(Judged judged, const TraceInput& input)
    : Replay(std::move(judged), std::vector{input}) {}

Replay::Replay(Judged judged, std::vector<TraceInput> inputs)
    : judged_(std::move(judged)), inputs_(std::move(inputs)) {
  for (const sweep::Cell& cell : judged_.world.cells) settings_.push_back(cell.judged);
  std::size_t senders = 0;
  for (std::size_t trace = 0; trace < inputs_.size(); ++trace) add_parts(trace, senders);
  for (const auto& given : judged_.given) given->finish();
  if (std::ranges::any_of(parts_, [](const Part& part) { return part.input.cutter.has_value(); })) {
    std::vector<TraceInput> all;
    for (const Part& part : parts_) all.push_back(part.input);
    crashes_ = crashes_in(all);
  }
  for (const TraceInput& input : inputs_) digests_[input.path] = input.sha256();
  for (const LabelledFile& file : judged_.request.deadlines)
    digests_[file.path] = loading::file_sha256(file.path);
  for (scenario::Scenario* scenario : {&judged_.plan.base, &judged_.world.scenario}) {
    scenario->name = "replay of " + trace_name(inputs_, 0);
    if (inputs_.size() > 1)
      scenario->name += " and " + std::to_string(inputs_.size() - 1) + " more";
    scenario->why = "What these detectors would have done on the recorded heartbeats.";
    fit_to(parts_, *scenario);
  }
  judged_.plan.resolved =
      replay_json(judged_.plan.base.name, judged_.plan.base.why, judged_.request, inputs_);
}

void Replay::fit_to(std::span<const Part> parts, scenario::Scenario& scenario) {
  Duration longest{};
  for (const Part& part : parts) longest = std::max(longest, part.span.last - part.span.zero);
  const Part& one = parts.front();
  scenario.duration = longest + nanoseconds(1);
  scenario.push.interval =
      one.interval.ns > 0 ? one.interval : std::max(nanoseconds(1), one.scan.mean_interval());
}

// A sender that cannot be judged is left out, if its trace has another.
void Replay::add_parts(std::size_t trace, std::size_t& senders) {
  std::optional<Failure> first;
  for (const TraceInput& sender : senders_of(inputs_[trace])) {
    const auto tried = [&](const std::function<void()>& step) {
      try {
        step();
        return true;
      } catch (const Failure& failure) {
        if (failure.code != kInvalid) throw;
        if (!first) first = failure;
        left_out_.push_back("left out: " + failure.message);
        return false;
      }
    };
    Part part{sender, {}};
    if (!tried([&] { part.scan = scan(sender); })) continue;
    const Part recorded = part;
    if (has_crash(sender, part.scan)) {
      part.input = without_crashes(sender);
      if (!tried([&] { part.scan = scan(part.input); })) continue;
    }
    part.trace = trace;
    part.sender = senders++;
    for (const auto& given : judged_.given)
      given->add_sender(sender_name(inputs_, trace, sender), recorded.arrivals(), part.arrivals());
    if (tried([&] { find_span(part); })) parts_.push_back(std::move(part));
  }
  if (parts_.empty() || parts_.back().trace != trace) throw Failure(*first);
}

void Replay::find_span(Part& part) const {
  expect_silences(part.input.path, part.scan.facts);
  part.interval = interval_for(settings_, judged_.interval, part.scan.facts);
  if (!part.scan.has_sent) refuse_send_times(settings_);
  const auto zero =
      value_or_fail(sim::filled_at(settings_, part.interval, part.arrivals()), kInvalid);
  if (!zero || *zero >= part.scan.last) fail_cold(part.input, part.scan, settings_);
  part.span = {part.scan.first, *zero, part.scan.last};
}

void Replay::turn_to(const Part& part) const {
  for (const auto& given : judged_.given) given->turn_to(part.sender);
}

// REQUIRES: this outlives the result.
sim::Arrivals Replay::Part::arrivals() const {
  return [reading = std::make_shared<ReplayedArrivals>(input, scan)] { return (*reading)(); };
}

std::string Replay::identity(const std::string& version) const {
  std::string text = judged_.plan.sha256(version);
  for (const TraceInput& input : inputs_) text += digests_.at(input.path) + input.clocks;
  for (const LabelledFile& file : judged_.request.deadlines) text += digests_.at(file.path);
  if (!crashes_.events.empty()) text += "crashes " + std::to_string(crashes_.events.size());
  return results::sha256_hex(text);
}

std::vector<std::string> Replay::remarks() const {
  std::int64_t arrivals = 0;
  Duration longest{};
  for (const Part& part : parts_) {
    arrivals += part.scan.arrivals;
    longest = std::max(longest, part.scan.last - part.scan.first);
  }
  const Part& one = parts_.front();
  std::string read = readable_count(static_cast<double>(arrivals)) + " arrivals over " +
                     rough_duration(longest);
  if (parts_.size() > 1)
    read += " from " + std::to_string(parts_.size()) + " senders" +
            (inputs_.size() > 1 ? " in " + std::to_string(inputs_.size()) + " traces" : "") +
            ", each judged by itself";
  if (one.span.zero > one.span.first) {
    read += ", judged from " + rough_duration(one.span.zero - one.span.first) +
            " on, when all detectors are warm";
  }
  std::vector<std::string> out{read};
  if (!crashes_.events.empty()) out.push_back(crashes_.sentence());
  if (const auto doubt = crashes_.doubt()) out.append_range(sentences_on({*doubt}));
  const auto [shortest, slowest] = std::minmax_element(
      parts_.begin(), parts_.end(),
      [](const Part& a, const Part& b) { return a.scan.mean_interval() < b.scan.mean_interval(); });
  if (inputs_.size() > 1 && slowest->scan.mean_interval() > shortest->scan.mean_interval() * 2)
    out.push_back("the pool mixes intervals from " +
                  rough_duration(shortest->scan.mean_interval()) + " to " +
                  rough_duration(slowest->scan.mean_interval()));
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (i > 0 && parts_[i].trace == parts_[i - 1].trace) continue;
    const trace::TraceFacts& facts = parts_[i].scan.facts;
    std::vector<std::string> remarks = remarks_on(parts_[i].scan);
    if (!facts.guess.empty()) remarks.push_back(facts.guess);
    for (std::string& doubt : sentences_on(facts.doubts)) remarks.push_back(std::move(doubt));
    for (const std::string& remark : remarks) {
      if (std::count(out.begin(), out.end(), remark) > 0) continue;
      out.push_back(i == 0 ? remark : trace_name(inputs_, parts_[i].trace) + ": " + remark);
    }
  }
  out.insert(out.end(), left_out_.begin(), left_out_.end());
  return out;
}

std::vector<std::string> Replay::doubts() const {
  std::vector<std::string> out;
  if (const auto doubt = crashes_.doubt()) out = sentences_on({*doubt});
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    if (i > 0 && parts_[i].trace == parts_[i - 1].trace) continue;
    for (const std::string& doubt : sentences_on(parts_[i].scan.facts.doubts))
      out.push_back(i == 0 ? doubt : trace_name(inputs_, parts_[i].trace) + ": " + doubt);
  }
  return out;
}

std::string Replay::doubt_on_rates() const {
  for (const auto& part : parts_) {
    if (std::string doubt = part.scan.facts.doubt_on_rates(); !doubt.empty()) return doubt;
  }
  return crashes_.doubt().value_or(trace::Doubt{}).text;
}

void Replay::run(bool times_detection) {
  for (auto first = parts_.begin(); first != parts_.end();) {
    const auto end = std::find_if(first, parts_.end(),
                                  [&](const Part& part) { return part.trace != first->trace; });
    const std::span<const Part> parts(&*first, static_cast<std::size_t>(end - first));
    qos::Tally of_trace;
    for (const Part& part : parts) {
      turn_to(part);
      const sim::Replayed done = value_or_fail(
          sim::replay(settings_, part.interval, part.span, part.arrivals(), times_detection),
          kInvalid);
      tally_.merge(done.tally);
      if (inputs_.size() > 1) of_trace.merge(done.tally);
    }
    if (inputs_.size() > 1) traces_.push_back(result_of(parts, of_trace));
    first = end;
  }
}

TraceResult Replay::result_of(std::span<const Part> parts, const qos::Tally& tally) const {
  sweep::World world = judged_.world;
  fit_to(parts, world.scenario);
  TraceResult out{
      trace_name(inputs_, parts.front().trace), sweep::cells_table(judged_.plan, world, tally), {}};
  const qos::Measurer measurer(tally);
  for (const sim::JudgedRow& row : sweep::judged_rows(world))
    out.over_time.push_back(measurer.over_time(row.tallied));
  return out;
}

results::Table Replay::rows() const {
  return sweep::cells_table(judged_.plan, judged_.world, tally_);
}

results::Table Replay::last_heartbeat_times() const {
  sim::LastHeartbeatTimes times(settings_);
  for (const Part& part : parts_) {
    turn_to(part);
    value_or_fail(times.add(part.interval, part.span.zero, part.scan.arrivals, part.arrivals()),
                  kInvalid);
  }
  results::Table out{{"cell", "detection_time_from_last_heartbeat_s"}, {}};
  for (std::size_t i = 0; i < settings_.size(); ++i)
    out.rows.push_back({static_cast<std::int64_t>(i), results::cell_of(times.mean_s(i))});
  return out;
}

// The timeline is that of the first sender with a false alarm.
results::FinishedFiles Replay::files() {
  const sweep::Timeline shown = sweep::timeline_of(judged_.world);
  const Part* chosen = &parts_.front();
  std::optional<SimInstant> mistake;
  for (const Part& part : parts_) {
    turn_to(part);
    mistake = value_or_fail(
        sim::first_mistake(shown.settings, part.interval, part.span, part.arrivals()), kInvalid);
    if (!mistake) continue;
    chosen = &part;
    break;
  }
  turn_to(*chosen);
  timeline_ = value_or_fail(
      sim::replay_timeline(shown.settings, chosen->interval, chosen->span, chosen->arrivals(),
                           shown.length, shown.entries, shown.from(mistake)),
      kInvalid);
  return sweep::files_of(judged_.plan, judged_.world, tally_, timeline_);
}

}  // namespace flatline::study
