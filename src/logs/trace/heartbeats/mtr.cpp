// Arrivals from the output of mtr --raw, which numbers the hosts by their hop, from 0:
//
//   x 1 33001         sent to host 1, with this number
//   h 1 192.0.2.7     its address; "d" its name
//   p 1 4352 33001    answered after so many microseconds
//
// The last host is the target. Until mtr knows the target's distance, it also probes later hops,
// and the target answers for them too.

#include <algorithm>
#include <array>
#include <map>

#include "trace/heartbeats/echo_parser.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::size_t kMostHosts = 256;
constexpr std::size_t kMostPending = 100'000;  // mtr has 32,536 sequence numbers

/// A line of mtr: a letter, the hop, and the rest.
struct MtrLine {
  char letter = 0;
  std::size_t host = 0;
  std::array<std::int64_t, 2> numbers{};
  std::size_t count = 0;  // of numbers
  std::string_view text;  // of "h" and "d"
};

std::optional<std::int64_t> take_number_of_mtr(std::string_view& text) {
  text = trimmed(text);
  const std::string_view digits = text.substr(0, text.find(' '));
  const Decimal value = read_decimal(digits, Unit{});
  if (value.status != DecimalStatus::good || value.ns < 0 || !is_digit(digits.front()))
    return std::nullopt;
  text.remove_prefix(digits.size());
  return value.ns;
}

std::optional<MtrLine> split_mtr(std::string_view text) {
  MtrLine line;
  if (text.size() < 5 || text[1] != ' ') return std::nullopt;
  line.letter = text.front();
  if (std::string_view("xhpdm").find(line.letter) == std::string_view::npos) return std::nullopt;
  text.remove_prefix(1);
  const auto host = take_number_of_mtr(text);
  if (!host || *host >= static_cast<std::int64_t>(kMostHosts)) return std::nullopt;
  line.host = static_cast<std::size_t>(*host);
  line.text = trimmed(text);
  if (line.letter != 'x' && line.letter != 'p') {
    const bool address = line.text.find_first_of(".:") != std::string_view::npos;
    return line.letter != 'h' || address ? std::optional(line) : std::nullopt;
  }
  while (!trimmed(text).empty()) {
    const auto number = take_number_of_mtr(text);
    if (!number || line.count == line.numbers.size()) return std::nullopt;
    line.numbers.at(line.count++) = *number;
  }
  return line.count > 0 ? std::optional(line) : std::nullopt;
}

class Mtr : public EchoParser {
 public:
  explicit Mtr(const LineReader& lines) : EchoParser(lines) { facts_.format = Format::mtr; }

  // In each run of mtr, only one hop is read: the nearest at which the wanted host answered. The
  // default is the last host.
  [[nodiscard]] bool is_read(std::size_t run, const std::string& wanted) const override {
    const auto next = std::upper_bound(starts_.begin(), starts_.end(), run);
    const std::size_t begin = *(next - 1);
    std::size_t last = next == starts_.end() ? runs_.size() - 1 : *next - 1;
    while (last > begin && (runs_[last].answers == 0 || runs_[last].target.empty())) --last;
    for (std::size_t i = begin; i <= run; ++i) {
      const bool fits = wanted.empty() ? runs_[i].target == runs_[last].target
                                       : runs_[i].target == wanted || names_[i] == wanted;
      if (fits && runs_[i].answers > 0) return i == run;
    }
    return false;
  }
  [[nodiscard]] std::string why() const override {
    std::size_t run = 0;
    while (run + 1 < runs_.size() && !is_read(run, "")) ++run;
    return "read were the answers of " + runs_[run].target + ", the last host on the way";
  }

 private:
  struct Sent {
    std::size_t host = 0;
    std::int64_t number = 0;
  };

  std::optional<Problem> take(std::string_view text, const std::optional<Stamp>& stamp) override;
  std::optional<Problem> take_answer(const MtrLine& line, const std::optional<Stamp>& stamp);

  std::vector<std::string> names_;        // by hop, parallel to `runs_`
  std::map<std::int64_t, Sent> pending_;  // by mtr's number, which it reuses
  std::optional<Duration> interval_;
  std::vector<std::size_t> starts_{0};  // for each run of mtr, its first index in `runs_`
  std::int64_t first_sent_ = -1, last_sent_ = -1;  // mtr's numbers
};

std::optional<Problem> Mtr::take(std::string_view text, const std::optional<Stamp>& stamp) {
  text = trimmed(text);
  std::optional<MtrLine> line = split_mtr(text);
  if (!line) {
    if (const auto interval = option_in_command(text, "mtr ", " -i", seconds(1).ns))
      interval_ = interval;
    if (!text.empty()) ++facts_.left_out;
    return std::nullopt;
  }
  if (line->letter == 'x') {
    // Each run of mtr begins with the same number. A long run also returns to that number, but only
    // after 65535.
    constexpr std::int64_t kLastNumber = 65535;
    if (line->numbers[0] == first_sent_ && line->host == 0 && last_sent_ != kLastNumber &&
        lines_.ended()) {
      starts_.push_back(runs_.size());
      pending_.clear();
    }
    last_sent_ = line->numbers[0];
    if (first_sent_ < 0) first_sent_ = last_sent_;
  }
  line->host += starts_.back();
  while (runs_.size() <= line->host) {
    EchoRun run;
    run.interval = interval_;
    if (auto problem = begin(std::move(run))) return problem;
  }
  EchoRun& run = runs_[line->host];
  names_.resize(runs_.size());
  if (line->letter == 'h') run.target = line->text;
  if (line->letter == 'd') names_[line->host] = line->text;
  if (line->letter == 'x') {
    // The number in the last line may be cut off, but the ping was sent.
    pending_[line->numbers[0]] = {line->host, ++run.highest};
    run.sent = run.highest + 1;
    if (pending_.size() > kMostPending) pending_.clear();
  }
  if (line->letter == 'p') return take_answer(*line, stamp);
  return std::nullopt;
}

std::optional<Problem> Mtr::take_answer(const MtrLine& line, const std::optional<Stamp>& stamp) {
  if (line.count < 2)
    return lines_.problem("", "the answer has no number, so that lost ones can't be told",
                          "the output of mtr --raw of version 0.87 or later");
  const auto sent = pending_.find(line.numbers[1]);
  // The file may begin after the line that sent this ping.
  if (sent == pending_.end() || sent->second.host != line.host) return std::nullopt;
  if (line.numbers[0] > kLongestTime.ns / 1000)
    return lines_.problem("", "the answer took more than 36 years", "microseconds");
  return add({line.host, sent->second.number, line.numbers[0] * 1000}, stamp);
}

}  // namespace

bool is_mtr_raw(std::string_view line) {
  take_front_of_echo(line);
  return split_mtr(trimmed(line)).has_value();
}

std::unique_ptr<EchoParser> mtr_parser(const LineReader& lines) {
  return std::make_unique<Mtr>(lines);
}

}  // namespace flatline::trace
