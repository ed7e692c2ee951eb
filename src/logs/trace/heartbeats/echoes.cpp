// Turns replies to pings into arrivals. Each target is a sender, and its runs are joined.
//
// A fine timestamp is the time of arrival. Without timestamps, a reply arrives at the time its ping
// was due, plus the round trip. With timestamps of whole seconds the same holds, but the result is
// kept within the stamped second.

#include <algorithm>
#include <deque>
#include <map>

#include "base/text.hpp"
#include "trace/heartbeats/echo_parser.hpp"

namespace flatline::trace {
namespace {

constexpr Duration kUsualPeriod = seconds(1);  // the default of ping, fping and mtr
/// A timestamp up to this resolution is the time of arrival. A coarser one only bounds it.
constexpr std::int64_t kFineStep = milliseconds(100).ns;
/// A jump this large between two replies is a change of the clock, not a silence.
constexpr std::int64_t kStrayStep = hours(31 * 24).ns;

std::unique_ptr<EchoParser> parser_of(Format format, const LineReader& lines) {
  return format == Format::ping              ? ping_parser(lines)
         : format == Format::ping_windows    ? windows_ping_parser(lines)
         : format == Format::ping_powershell ? test_connection_parser(lines)
         : format == Format::fping           ? fping_parser(lines)
                                             : mtr_parser(lines);
}

std::int64_t time_of_pings(std::int64_t count, Duration interval) {
  return interval.ns * std::min(count, kLongestTime.ns / std::max<std::int64_t>(interval.ns, 1));
}

// The arrival of a reply by its number and round trip, counted from ping 0.
std::int64_t due(const Echo& echo, Duration interval) {
  return time_of_pings(echo.number, interval) + echo.time_ns;
}

/// Fits timestamps of whole seconds to one interval between pings.
struct Stretches {
  /// Consecutive replies that one offset explains. The offset of the timestamps from due() lies
  /// between `least` and `most`.
  struct Stretch {
    std::int64_t answers = 0, least = 0, most = 0;
  };

  void add(const Echo& echo, std::int64_t step_ns) {
    constexpr std::size_t kMost = 10'000;
    const std::int64_t least = echo.stamp_ns - due(echo, interval), most = least + step_ns;
    // A stalled program, or a clock that was set, begins a new stretch. A line may be stamped a
    // little after its reply.
    const bool other =
        all.empty() || least > all.back().most + kFineStep || most < all.back().least - kFineStep;
    if (other && all.size() < kMost) all.push_back({0, least, most});
    Stretch& last = all.back();
    ++last.answers;
    if (other) return;
    last.least = std::max(last.least, least);
    last.most = std::min(last.most, most);
  }
  /// The arrival time of the next reply. REQUIRES: add() was called with it.
  std::int64_t take(const Echo& echo) {
    if (!ahead || all[now].answers == 0) {
      if (ahead && now + 1 < all.size()) ++now;
      const Stretch& one = all[now];
      ahead = std::clamp(ahead.value_or(one.least + (one.most - one.least) / 2),
                         std::min(one.least, one.most), one.most);
    }
    --all[now].answers;
    return due(echo, interval) + *ahead;
  }

  Duration interval{};
  std::vector<Stretch> all{};
  std::size_t now = 0;
  std::optional<std::int64_t> ahead{};
};

// The roundest interval that fits the timestamps of the first and the last reply.
std::optional<Duration> interval_by_stamps(const EchoRun& run) {
  const std::int64_t places = run.last.number - run.first.number;
  const std::int64_t took =
      run.last.stamp_ns - run.first.stamp_ns - (run.last.time_ns - run.first.time_ns);
  if (places <= 0 || took <= run.step_ns || took / places > hours(24).ns) return std::nullopt;
  const std::int64_t least = (took - run.step_ns) / places, most = (took + run.step_ns) / places;
  std::int64_t step = 1;
  while (most / step >= 10) step *= 10;
  while (step > 1 && most / step * step < least) step /= 10;
  return Duration{most / step * step};
}

/// Replays the replies of a file: from memory if all were kept, else from the file.
class EchoReplay {
 public:
  EchoReplay(const std::string& path, Format format, const std::deque<Echo>& kept, std::size_t all)
      : kept_(kept), left_(all) {
    if (kept.size() == all) return;
    if (Result<LineReader> again = LineReader::open(path)) {
      lines_.emplace(std::move(again).value()).unwrap();
      parser_ = parser_of(format, *lines_);
    }
    if (!parser_ || !read_on()) left_ = 0;
  }

  /// Null after the last.
  const Echo* next() {
    if (left_ == 0 || (parser_ && !read_on())) return nullptr;
    --left_;
    return parser_ ? &parser_->found()[taken_++] : &kept_[taken_++];
  }

 private:
  bool read_on() {
    for (; taken_ == parser_->found().size(); taken_ = 0) {
      const Result<std::optional<std::string_view>> line = lines_->next();
      if (!line || !line.value() || parser_->read(*line.value())) return false;
    }
    return true;
  }

  const std::deque<Echo>& kept_;
  std::size_t left_, taken_ = 0;
  std::optional<LineReader> lines_;
  std::unique_ptr<EchoParser> parser_;
};

class EchoSource : public Source {
 public:
  EchoSource(LineReader lines, Format format)
      : lines_(std::move(lines)), parser_(parser_of(format, lines_)) {}

  /// Reads the whole file, since its end may tell how to read its beginning.
  std::optional<Problem> open(const std::string& target, std::size_t most_kept);

  Result<std::optional<Arrival>> next_arrival() override;
  [[nodiscard]] std::int64_t line() const override { return line_; }
  [[nodiscard]] TraceFacts facts_of(std::size_t sender) const override {
    TraceFacts out = facts_;
    out.numbers_from = targets_[sender].numbers_from;
    out.sent_total = targets_[sender].sent;
    return out;
  }

 private:
  struct Target {
    std::int64_t numbers_from = 0, runs = 0, pings = 0;
    std::optional<std::int64_t> sent;
    bool is_loop = true;    // each run has one ping
    bool has_times = true;  // each reply has a timestamp, or a date above it
    std::optional<Arrival> last;
    std::int64_t first_ns = 0;
  };
  /// How the answers of one run become arrivals.
  struct Plan {
    std::optional<std::size_t> sender;  // nothing if the run is not read
    std::int64_t shift_of_numbers = 0, shift_ns = 0;
    bool has_begun = false;
    Stretches stretches;
  };

  void read_through(std::size_t most_kept);
  std::optional<Problem> choose_runs(const std::string& wanted);
  void add_run(std::size_t place, std::size_t sender);
  void hold_against_stamps();
  [[nodiscard]] bool idles(std::size_t sender) const;
  void doubt_runs(const std::string& wanted);
  std::int64_t instant_of(const Echo& echo, std::int64_t seq);

  LineReader lines_;
  std::unique_ptr<EchoParser> parser_;
  std::deque<Echo> kept_;
  std::size_t answers_ = 0;
  std::optional<Problem> problem_;  // the error that ended the reading
  std::optional<EchoReplay> replay_;
  std::vector<Target> targets_;  // by sender
  std::vector<Plan> plans_;      // by run
  std::int64_t line_ = 0;
  bool has_strays_ = false;
};

void EchoSource::read_through(std::size_t most_kept) {
  while (!problem_) {
    const Result<std::optional<std::string_view>> line = lines_.next();
    if (line && !line.value()) break;
    problem_ = line ? parser_->read(*line.value()) : line.problems().front();
    if (!line) break;
    answers_ += parser_->found().size();
    if (answers_ <= most_kept)
      kept_.insert(kept_.end(), parser_->found().begin(), parser_->found().end());
  }
  if (answers_ > most_kept) kept_ = {};
  facts_ = parser_->facts();
  facts_.clocks = Clocks::one;
  facts_.round_trip = true;
  if (problem_ && answers_ > 0 && (lines_.failed() ? lines_.cut_short() : !lines_.ended())) {
    repaired("last line cut off", lines_.line());
    problem_.reset();
  }
}

void EchoSource::add_run(std::size_t place, std::size_t sender) {
  const EchoRun& run = parser_->runs()[place];
  Target& target = targets_[sender];
  if (target.runs++ == 0) target.numbers_from = run.numbers_from;
  Plan& plan = plans_[place];
  plan.sender = sender;
  plan.shift_of_numbers = target.numbers_from + target.pings - run.numbers_from;
  plan.stretches.interval =
      (run.step_ns > 0 && run.step_ns <= kFineStep ? interval_by_stamps(run) : run.interval)
          .value_or(kUsualPeriod);
  target.pings += run.count();
  if (run.sent || target.runs > 1 || run.first.number > run.numbers_from ||
      run.highest > run.last.number)
    target.sent = target.pings;
  target.is_loop = target.is_loop && run.count() <= 1;
  target.has_times = target.has_times && (run.answers == 0 || run.step_ns > 0 || run.date_ns);
}

std::optional<Problem> EchoSource::choose_runs(const std::string& wanted) {
  const std::vector<EchoRun>& runs = parser_->runs();
  std::map<std::string_view, std::size_t> places;
  std::vector<std::string> others;
  senders_.clear();
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (runs[i].answers == 0) continue;
    if (parser_->is_read(i, wanted) && places.emplace(runs[i].target, senders_.size()).second)
      senders_.push_back(runs[i].target);
    if (others.size() < 20 &&
        std::find(others.begin(), others.end(), runs[i].target) == others.end())
      others.push_back(runs[i].target);
  }
  if (senders_.empty()) {
    return lines_.problem(
        "", wanted.empty() ? "the file holds no arrivals" : "no reply of the target " + wanted,
        others.empty() ? "a reply in the output of ping -D" : "one of " + joined(others, ", "));
  }
  targets_.resize(senders_.size());
  plans_.resize(runs.size());
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const auto sender = places.find(runs[i].target);
    if (sender != places.end() && parser_->is_read(i, wanted)) add_run(i, sender->second);
  }
  return std::nullopt;
}

// Finds the interval that explains stamps of whole seconds best.
void EchoSource::hold_against_stamps() {
  const std::vector<EchoRun>& runs = parser_->runs();
  const auto is_coarse = [&](std::size_t i) {
    return plans_[i].sender && runs[i].step_ns > kFineStep;
  };
  std::map<std::size_t, Stretches> others;
  bool any = false;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    any = any || is_coarse(i);
    if (const auto interval = is_coarse(i) ? interval_by_stamps(runs[i]) : std::nullopt)
      others[i].interval = *interval;
  }
  if (!any) return;
  EchoReplay all(lines_.path(), facts_.format, kept_, answers_);
  for (const Echo* echo = all.next(); echo != nullptr && echo->run < runs.size();
       echo = all.next()) {
    if (!is_coarse(echo->run)) continue;
    plans_[echo->run].stretches.add(*echo, runs[echo->run].step_ns);
    if (const auto other = others.find(echo->run); other != others.end())
      other->second.add(*echo, runs[echo->run].step_ns);
  }
  for (auto& [run, other] : others) {
    if (other.all.size() < plans_[run].stretches.all.size())
      plans_[run].stretches = std::move(other);
  }
}

// Whether a loop of single pings spent most of its time between two runs that were both answered,
// in gaps far longer than its usual one.
bool EchoSource::idles(std::size_t sender) const {
  constexpr std::int64_t kFarLonger = 10;
  const std::vector<EchoRun>& runs = parser_->runs();
  std::vector<std::int64_t> gaps;
  std::optional<std::int64_t> last;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (plans_[i].sender != sender) continue;
    const std::optional<std::int64_t> at = runs[i].answers == 0  ? std::nullopt
                                           : runs[i].step_ns > 0 ? runs[i].first.stamp_ns
                                                                 : runs[i].date_ns;
    if (at && last && *at >= *last) gaps.push_back(*at - *last);
    last = at;
  }
  if (gaps.empty()) return false;
  std::sort(gaps.begin(), gaps.end());
  const std::int64_t usual = std::max(gaps[gaps.size() / 2], kUsualPeriod.ns);
  double idle = 0, busy = 0;
  for (const std::int64_t gap : gaps)
    (gap / kFarLonger > usual ? idle : busy) += static_cast<double>(gap);
  return idle > busy;
}

void EchoSource::doubt_runs(const std::string& wanted) {
  constexpr std::int64_t kSilence = 3;
  const std::vector<EchoRun>& runs = parser_->runs();
  std::vector<std::string> mute;
  std::int64_t joined_runs = 0, cut_silences = 0;
  bool has_copies = false, assumes = false;
  for (std::size_t i = 0; i < runs.size(); ++i) {
    const EchoRun& run = runs[i];
    if (!plans_[i].sender) {
      if (wanted.empty() && parser_->is_read(i, wanted) && run.count() > 0 && mute.size() < 5 &&
          std::find(mute.begin(), mute.end(), run.target) == mute.end())
        mute.push_back(run.target);
      continue;
    }
    const Target& target = targets_[*plans_[i].sender];
    const bool is_loop = target.is_loop && target.runs > 1;
    if (run.answers > 0 && run.step_ns == 0 && !is_loop && !std::exchange(assumes, true)) {
      const Duration each = plans_[i].stretches.interval;
      repaired("no time stamps: a ping " +
                   (each == kUsualPeriod ? "each second" : "every " + rough_duration(each)) +
                   " assumed",
               run.first_line);
    }
    // Without times, the file does not show how long the loop waited.
    facts_.waits = facts_.waits || (is_loop && !target.has_times);
    has_copies = has_copies || run.answers > run.count() + run.count() / 4 + kSilence;
    if (target.runs == 1 || is_loop) continue;
    ++joined_runs;
    const std::int64_t lost_last = run.numbers_from + run.count() - 1 - run.last.number;
    const std::int64_t lost =
        run.answers == 0 ? run.count() : std::max(run.first.number - run.numbers_from, lost_last);
    cut_silences += lost >= kSilence ? 1 : 0;
  }
  for (std::size_t sender = 0; sender < targets_.size(); ++sender) {
    if (!targets_[sender].is_loop || !targets_[sender].has_times || !idles(sender)) continue;
    facts_.doubts.push_back(
        {"For most of the time, the loop sent no ping. A silence may be a time in which it did not "
         "run.",
         true, true});
    break;
  }
  if (joined_runs > 0)
    facts_.notes.push_back(std::to_string(joined_runs) +
                           " runs are joined by their target; the time between runs is left out");
  if (cut_silences > 0)
    facts_.doubts.push_back(
        {"Some runs begin or end within a silence (" + std::to_string(cut_silences) +
             "). Such a silence may have been longer, since nobody asked between the runs.",
         true});
  if (!mute.empty())
    facts_.doubts.push_back(
        {"Targets that never answered are left out: " + joined(mute, " and ") + ".", true});
  if (has_copies)
    facts_.doubts.push_back(
        {"A run has far more answers than pings. Several programs may have written into this file, "
         "and one may hide the losses of another.",
         true});
}

std::optional<Problem> EchoSource::open(const std::string& target, std::size_t most_kept) {
  read_through(most_kept);
  if (problem_ && answers_ == 0) return problem_;
  if (auto problem = choose_runs(target)) return problem;
  hold_against_stamps();
  doubt_runs(target);
  if (target.empty() && !parser_->why().empty()) facts_.notes.push_back(parser_->why());
  facts_.numbers_from = targets_.front().numbers_from;
  facts_.sent_total = targets_.front().sent;
  replay_.emplace(lines_.path(), facts_.format, kept_, answers_);
  return std::nullopt;
}

std::int64_t EchoSource::instant_of(const Echo& echo, std::int64_t seq) {
  const EchoRun& run = parser_->runs()[echo.run];
  Plan& plan = plans_[echo.run];
  const Target& target = targets_[*plan.sender];
  const bool keeps_time = target.is_loop && target.has_times && !facts_.waits;
  const std::int64_t own = !plan.stretches.all.empty() ? plan.stretches.take(echo)
                           : run.step_ns > 0           ? echo.stamp_ns
                           : keeps_time                ? *run.date_ns + echo.time_ns
                                                       : due(echo, plan.stretches.interval);
  const bool begins = !std::exchange(plan.has_begun, true);
  if (!target.last) return own;
  const std::int64_t last = target.last->at.ns;
  const __int128 ns = __int128{own} + plan.shift_ns;
  const bool is_far = ns > last + kStrayStep || ns < last - kStrayStep;
  const bool is_stray = run.step_ns > 0 && (is_far || (run.is_set_back && ns < last));
  if (!is_stray && (!begins || keeps_time)) return static_cast<std::int64_t>(ns);
  if (!begins && is_far && !std::exchange(has_strays_, true))
    facts_.doubts.push_back({"The stamp of line " + std::to_string(echo.line) +
                             " lies more than a month from the one before it. The numbers of the "
                             "pings tell the time there."});
  // Assume that this ping was sent when its number was due.
  const std::int64_t placed =
      target.last->sent->ns + echo.time_ns +
      time_of_pings(std::max<std::int64_t>(seq - *target.last->seq, 0), plan.stretches.interval);
  plan.shift_ns = std::max(placed, last) - own;
  return own + plan.shift_ns;
}

Result<std::optional<Arrival>> EchoSource::next_arrival() {
  const Echo* echo = replay_->next();
  while (echo != nullptr && (echo->run >= plans_.size() || !plans_[echo->run].sender))
    echo = replay_->next();
  if (echo == nullptr) {
    if (problem_) return *problem_;
    return std::optional<Arrival>();
  }
  line_ = echo->line;
  const Plan& plan = plans_[echo->run];
  Target& target = targets_[*plan.sender];
  Arrival arrival;
  arrival.sender = *plan.sender;
  arrival.seq = echo->number + plan.shift_of_numbers;
  arrival.at = LocalInstant{instant_of(*echo, *arrival.seq)};
  const auto refusal = [&](std::string message, std::string expected) {
    Problem problem = lines_.problem("stamp", std::move(message), std::move(expected));
    problem.line = static_cast<int>(std::min<std::int64_t>(line_, INT32_MAX));
    return problem;
  };
  if (!target.last) target.first_ns = arrival.at.ns;
  if (target.last && arrival.at < target.last->at) {
    const std::int64_t step_ns = parser_->runs()[echo->run].step_ns;
    // Without timestamps, the order of the lines is more reliable than the assumed interval.
    const Duration leeway{step_ns > kFineStep ? kFineStep : 0};
    if (step_ns > 0 && target.last->at - arrival.at > kLargestStepBack + leeway)
      return refusal("time goes backwards by more than 1 s", "the output of one ping -D");
    if (step_ns > 0 && step_ns <= kFineStep) repaired("time stepped back", line_);
    arrival.at = target.last->at;
  }
  if (arrival.at.ns - target.first_ns > kLongestTime.ns)
    return refusal("this is more than 36 years after the first arrival", "seconds in brackets");
  arrival.sent = arrival.at - Duration{echo->time_ns};
  target.last = arrival;
  return target.last;
}

}  // namespace

Result<std::unique_ptr<Source>> open_echoes(LineReader lines, Format format,
                                            const std::string& target, bool keeps) {
  constexpr std::size_t kFew = 10'000, kMany = 5'000'000;
  auto source = std::make_unique<EchoSource>(std::move(lines), format);
  if (auto problem = source->open(target, keeps ? kMany : kFew)) return *std::move(problem);
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace flatline::trace
