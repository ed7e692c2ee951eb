// Arrivals from the output of ping: best with -D (iputils), which tells when each answer came.

#include <algorithm>
#include <map>
#include <utility>

#include "base/text.hpp"
#include "trace/heartbeats/echo_parser.hpp"
#include "trace/heartbeats/ping_line.hpp"

namespace flatline::trace {
namespace {

constexpr Duration kUsualInterval = seconds(1);  // of ping without -i

class PingParser : public EchoParser {
 public:
  explicit PingParser(const LineReader& lines) : EchoParser(lines) { facts_.format = Format::ping; }
  [[nodiscard]] TraceFacts facts() const override;

 private:
  using Kind = PingLine::Kind;

  std::optional<Problem> take(std::string_view text, const std::optional<Stamp>& stamp) override;
  std::optional<Problem> take_answer(const PingLine& line, const std::optional<Stamp>& stamp);
  std::optional<Problem> take_totals(const PingTotals& totals);
  std::optional<Problem> start(const PingLine& line);
  [[nodiscard]] std::int64_t unwrapped(std::int64_t number,
                                       std::int64_t cycle = kPingNumbers) const;

  struct Pinged {
    std::size_t run = 0;
    bool has_title = false, has_ended = true;
    Duration least_interval{};  // With less, a reply would have overtaken the one before it.
  };
  // Several pings may write into one file at the same time.
  std::map<std::string, Pinged, std::less<>> by_address_;
  std::vector<Pinged*> pinged_;  // by run
  Pinged none_;
  Pinged* now_ = &none_;           // that wrote the last line
  std::optional<Duration> asked_;  // with -i, in a command above
  bool totals_next_ = false;
  OtherWords failed_starts_, incomplete_, hasty_;
};

TraceFacts PingParser::facts() const {
  TraceFacts out = facts_;
  const auto where = [](const OtherWords& some) {
    return " (" + std::to_string(some.count) + ", first in line " +
           std::to_string(some.first_line) + ").";
  };
  if (failed_starts_.count > 0)
    out.doubts.push_back(
        {"Pings that could not start count as no loss" + where(failed_starts_), true});
  if (incomplete_.count > 0)
    out.doubts.push_back(
        {"The statistics of some runs count more answers than the file shows" + where(incomplete_),
         true, true});
  if (hasty_.count > 0)
    out.doubts.push_back({"The total time of some runs is implausibly short" + where(hasty_) +
                              " Some versions of ping print it wrongly, so the interval is "
                              "unknown. Record with ping -D.",
                          true, true});
  return out;
}

std::optional<Problem> PingParser::take(std::string_view text, const std::optional<Stamp>& stamp) {
  text = trimmed(text);
  // What a terminal shows of Ctrl-C and of a state that was asked for, and the bell of ping -A.
  while (text.starts_with("^C") || text.starts_with('\r') || text.starts_with('\a'))
    text.remove_prefix(text.front() == '^' ? 2 : 1);
  if (!text.empty() &&
      (totals_next_ || text.find(" packets transmitted") != std::string_view::npos)) {
    totals_next_ = false;
    if (const auto totals = read_ping_totals(text)) return take_totals(*totals);
  }
  const PingLine line = read_ping_line(text);
  if (now_->has_ended && (text.starts_with("ping: ") || text.starts_with("connect: ")) &&
      failed_starts_.count++ == 0)
    failed_starts_.first_line = lines_.line();
  switch (line.kind) {
    case Kind::bad:
      return lines_.problem(line.wrong.column, line.wrong.message, line.wrong.expected);
    case Kind::start:
      return start(line);
    case Kind::answer:
      return take_answer(line, stamp);
    case Kind::damaged:
      add_repair(facts_.repairs, "damaged reply left out", lines_.line());
      if (line.is_set_back && !now_->has_ended) runs_[now_->run].is_set_back = true;
      return std::nullopt;
    case Kind::unanswered: {
      // Keeps the count of the 16 bits through an outage. A cut line may lack digits of the number.
      if (now_->has_ended || !lines_.ended()) return std::nullopt;
      // Some versions of iputils print only 8 bits of the number in an error.
      const std::int64_t number = unwrapped(line.number, line.number < 256 ? 256 : kPingNumbers);
      runs_[now_->run].highest = std::max(runs_[now_->run].highest, number);
      runs_[now_->run].numbers_from = std::min(runs_[now_->run].numbers_from, number);
      return std::nullopt;
    }
    case Kind::end_title:
      totals_next_ = true;
      if (runs_.empty() || runs_[now_->run].target == line.target) return std::nullopt;
      for (std::size_t back = 1; back <= std::min<std::size_t>(runs_.size(), 100); ++back) {
        Pinged* other = pinged_[runs_.size() - back];
        if (!other->has_ended && runs_[other->run].target == line.target) now_ = other;
      }
      return std::nullopt;
    case Kind::own:
      return std::nullopt;
    case Kind::foreign:
      if (const auto interval = option_in_command(text, "ping ", " -i", seconds(1).ns))
        asked_ = interval;
      // Below the totals stand the shortest and the longest time.
      if (!text.empty() && !(now_->has_ended && text.find(" = ") != std::string_view::npos))
        ++facts_.left_out;
      return std::nullopt;
  }
  return std::nullopt;
}

std::optional<Problem> PingParser::start(const PingLine& line) {
  const bool has_title = line.kind == Kind::start;
  const auto [known, is_new] = by_address_.try_emplace(std::string(line.address));
  EchoRun run;
  run.target = has_title || is_new ? line.target : runs_[known->second.run].target;
  if (!has_title && is_new && !runs_.empty()) run.target = line.address;
  run.numbers_from = !has_title ? line.number : line.from_zero ? 0 : 1;
  run.interval = std::exchange(asked_, std::nullopt);
  now_ = &known->second;
  *now_ = {runs_.size(), has_title, false};
  pinged_.push_back(now_);
  return begin(std::move(run));
}

std::optional<Problem> PingParser::take_answer(const PingLine& line,
                                               const std::optional<Stamp>& stamp) {
  // Under a title, any host may answer: the address may be one of many.
  const auto known = by_address_.find(line.address);
  const bool is_known = known != by_address_.end();
  if (is_known) now_ = &known->second;
  const bool is_other = !is_known && !now_->has_title && !line.is_copy;
  if (now_->has_ended || is_other ||
      (!line.is_copy && begins_again({now_->run, unwrapped(line.number), line.time_ns}, stamp))) {
    if (auto problem = start(line)) return problem;
  }
  const std::int64_t number = unwrapped(line.number);
  if (const Echo& last = runs_[now_->run].last; number > last.number)
    now_->least_interval = std::max(now_->least_interval,
                                    Duration{last.time_ns - line.time_ns} / (number - last.number));
  runs_[now_->run].numbers_from = std::min(runs_[now_->run].numbers_from, number);
  return add({now_->run, number, line.time_ns}, stamp);
}

std::optional<Problem> PingParser::take_totals(const PingTotals& totals) {
  if (std::exchange(now_->has_ended, true)) return std::nullopt;
  EchoRun& now = runs_[now_->run];
  const std::int64_t told = now.highest - now.numbers_from + 1;
  if (now_->has_title && totals.sent < told) {
    return lines_.problem("",
                          "fewer were sent (" + std::to_string(totals.sent) +
                              ") than the replies tell of (" + std::to_string(told) + ")",
                          "the statistics of this ping");
  }
  // Without its title, the file may begin in the middle of the run.
  const std::int64_t before = now_->has_title ? 0 : std::max<std::int64_t>(now.numbers_from - 1, 0);
  now.sent = now.answers == 0 && totals.received > 0 ? 0 : totals.sent - before;  // 0: ping -q
  if (totals.received - before > now.answers + now.answers / 100 + 1 && incomplete_.count++ == 0)
    incomplete_.first_line = lines_.line();
  if (!totals.took || totals.sent < 2) return std::nullopt;
  const Duration interval = *totals.took / (totals.sent - 1);
  // iputils 20180629 adds the seconds to the milliseconds, so its pings seem to be far quicker than
  // the 200 ms that ping has long allowed to ordinary users.
  if (interval < milliseconds(190) && !(now.interval && *now.interval < interval * 2)) {
    const bool is_wrong = now.interval || now_->least_interval > interval * 2 ||
                          *totals.took < milliseconds(totals.sent * 11 / 10) + seconds(1);
    const bool is_unknown =
        !now.interval && now.step_ns == 0 && (is_wrong || interval < milliseconds(90));
    if (is_unknown && hasty_.count++ == 0) hasty_.first_line = lines_.line();
    if (is_wrong) return std::nullopt;
  }
  // One each second is a little late each time.
  const bool usual = interval > kUsualInterval * 9 / 10 && interval < kUsualInterval * 11 / 10;
  if (!usual && interval.ns > 0) now.interval = interval;
  return std::nullopt;
}

// Of all numbers with these low bits, the one nearest to the highest so far.
std::int64_t PingParser::unwrapped(std::int64_t number, std::int64_t cycle) const {
  const std::int64_t highest = runs_[now_->run].highest;
  if (highest < 0) return number;
  std::int64_t ahead = (number - highest) % cycle;
  if (ahead < -cycle / 2) ahead += cycle;
  if (ahead > cycle / 2) ahead -= cycle;
  return highest + ahead >= 0 ? highest + ahead : number;
}

}  // namespace

bool is_ping(std::string_view line) {
  take_front_of_echo(line);
  const PingLine::Kind kind = read_ping_line(trimmed(line)).kind;
  if (kind == PingLine::Kind::end_title) return line.find("ping") != std::string_view::npos;
  return kind != PingLine::Kind::foreign && kind != PingLine::Kind::own;
}

std::unique_ptr<EchoParser> ping_parser(const LineReader& lines) {
  return std::make_unique<PingParser>(lines);
}

}  // namespace flatline::trace
