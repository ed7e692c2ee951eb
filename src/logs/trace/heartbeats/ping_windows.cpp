// Arrivals from the output of Windows' ping, which speaks the user's language:
//
//   Pinging db.example [192.0.2.7] with 32 bytes of data:
//   Reply from 192.0.2.7: bytes=32 time=12ms TTL=57
//   Request timed out.
//
//   Ping statistics for 192.0.2.7:
//       Packets: Sent = 600, Received = 590, Lost = 10 (1% loss),
//
// So the parser goes by numbers and blanks where it can. A lost ping has a known message. In other
// languages than English, it may be any sentence between replies. Windows sends a ping one second
// after the last reply or timeout, so the length of a silence is not measured.

#include <algorithm>
#include <array>
#include <utility>

#include "trace/heartbeats/echo_parser.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/time/local_decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr Duration kBetween = seconds(1);
constexpr Duration kGivenUpAfter = seconds(4);
const WordList kWindowsFailures("windows ping failure within");

// Whether the text ends in a full stop, or in a character that may be that of another script.
bool is_sentence(std::string_view text) {
  const auto is_wide = [](char c) { return static_cast<unsigned char>(c) >= 0x80; };
  return text.size() > 3 && !text.ends_with("..") &&
         (text.back() == '.' || is_wide(text.back()) || is_wide(text[text.size() - 2]));
}

// Whether a word, such as "2001:db8::1:", is an address of IPv6.
bool has_address_of_6(std::string_view text) {
  while (!text.empty()) {
    std::string_view word = text.substr(0, text.find(' '));
    text = trimmed(text.substr(word.size()));
    if (word.ends_with(':')) word.remove_suffix(1);
    // A time of day has colons too.
    if ((word.find("::") != std::string_view::npos ||
         std::count(word.begin(), word.end(), ':') == 7) &&
        word.find_first_not_of("0123456789abcdefABCDEF:.") == std::string_view::npos)
      return true;
  }
  return false;
}

// The round trip: the number behind the last "=" or "<" before "TTL=". Replies over IPv6 have no
// "TTL=".
std::optional<std::int64_t> time_of_answer(std::string_view text) {
  const std::size_t hops = text.find("TTL=");
  const std::string_view head = text.substr(0, hops);
  const std::size_t sign = head.find_last_of("=<");
  if (sign == std::string_view::npos || text.find("seq=") != std::string_view::npos)
    return std::nullopt;
  std::string_view rest = trimmed(head.substr(sign + 1));
  const std::string_view number = take_local_decimal(rest);
  const Decimal time = read_local_decimal(number, kMilliseconds);
  if (time.status != DecimalStatus::good || time.ns > kLongestTime.ns) return std::nullopt;
  if (!is_milliseconds(trimmed(rest))) return std::nullopt;
  if (hops == std::string_view::npos && !has_address_of_6(head)) return std::nullopt;
  return time.ns;
}

// The target in a title: "db.example", or "192.0.2.7" if there is no name.
std::string target_of(std::string_view title) {
  std::string_view before, address;
  for (std::string_view rest = title; !rest.empty();) {
    const std::size_t length = std::min(rest.find(' '), rest.size());
    const std::string_view word = rest.substr(0, length);
    if (word.starts_with('[')) return std::string(before);
    const bool is_address = word.find_first_of("0123456789") != std::string_view::npos &&
                            word.find_first_of(".:") < word.size() - 1;
    if (is_address && address.empty()) address = word;
    if (!word.empty()) before = word;
    rest.remove_prefix(std::min(length + 1, rest.size()));
  }
  return std::string(address);
}

// Three whole numbers, of which the first is the sum of the others: sent, received, lost.
std::optional<std::int64_t> sent_of(std::string_view line) {
  std::array<std::int64_t, 3> found{};
  std::size_t count = 0;
  while (count < found.size() && !line.empty()) {
    const std::string_view number = take_decimal(line);
    if (number.empty()) {
      line.remove_prefix(1);
      continue;
    }
    const Decimal value = read_decimal(number, Unit{});
    if (value.status != DecimalStatus::good) return std::nullopt;
    found.at(count++) = value.ns;
  }
  // Unsigned, so that huge numbers do not overflow.
  const auto sum = static_cast<std::uint64_t>(found[1]) + static_cast<std::uint64_t>(found[2]);
  if (count < 3 || static_cast<std::uint64_t>(found[0]) != sum) return std::nullopt;
  return found[0];
}

class WindowsPing : public EchoParser {
 public:
  explicit WindowsPing(const LineReader& lines) : EchoParser(lines) {
    facts_.format = Format::ping_windows;
    facts_.waits = true;
  }

 private:
  std::optional<Problem> take(std::string_view line, const std::optional<Stamp>& stamp) override;
  std::optional<Problem> start(std::string_view title);
  void pass(Duration time);
  void count_unsure();

  std::int64_t next_ = 0;  // number of the next ping
  Duration now_{};         // when it is sent
  bool counts_ = false;    // the line stands between a title and its statistics
  bool is_english_ = false;
  std::int64_t unsure_ = 0;  // unknown sentences since the last reply
  std::string last_unsure_;
};

std::optional<Problem> WindowsPing::start(std::string_view title) {
  next_ = unsure_ = 0;
  now_ = {};
  counts_ = true;
  EchoRun run;
  run.target = target_of(title);
  return begin(std::move(run));
}

void WindowsPing::pass(Duration time) {
  runs_.back().highest = next_++;
  now_ = now_ + time + kBetween;
}

void WindowsPing::count_unsure() {
  for (; unsure_ > 0 && !is_english_; --unsure_) {
    pass(kGivenUpAfter);
    --facts_.left_out;
  }
  unsure_ = 0;
}

std::optional<Problem> WindowsPing::take(std::string_view line, const std::optional<Stamp>& stamp) {
  const std::string_view text = trimmed(line);
  if (text.empty()) return std::nullopt;
  const bool indented = line.front() == ' ' || line.front() == '\t';
  if (const auto time = time_of_answer(text)) {
    if (runs_.empty()) start({});
    counts_ = true;
    is_english_ = text.find("Reply from") != std::string_view::npos;
    count_unsure();
    if (auto problem = add_in_turn({runs_.size() - 1, next_, *time}, stamp, now_ + Duration{*time}))
      return problem;
    pass(Duration{*time});
    return std::nullopt;
  }
  // The last line may be a reply that was cut off.
  if (lines_.ended() && kWindowsFailures.is_within(text)) {
    if (runs_.empty()) start({});
    pass(kGivenUpAfter);
    return std::nullopt;
  }
  if (indented) {
    const auto sent = sent_of(text);
    counts_ = counts_ && !sent;
    if (sent && !runs_.empty() && *sent >= runs_.back().answers) runs_.back().sent = sent;
    return std::nullopt;
  }
  if (text.ends_with(':') || text.ends_with("\xef\xbc\x9a")) {  // the wide colon of Chinese
    // The title of a run has one number, the size of the data. That of the statistics has none.
    std::size_t numbers = 0;
    for (std::string_view rest = text; !rest.empty();) {
      const std::size_t length = std::min(rest.find(' '), rest.size());
      std::string_view word = rest.substr(0, length);
      numbers += !take_decimal(word).empty() && word.empty() ? 1U : 0U;
      rest.remove_prefix(std::min(length + 1, rest.size()));
    }
    return numbers == 1 && !target_of(text).empty() ? start(text) : std::nullopt;
  }
  ++facts_.left_out;
  if (!counts_ || !is_sentence(text)) return std::nullopt;
  // The next reply, or the same sentence again, shows that ping wrote it.
  ++unsure_;
  if (std::exchange(last_unsure_, text) == text && runs_.back().answers > 0) count_unsure();
  return std::nullopt;
}

}  // namespace

bool is_windows_ping(std::string_view line) {
  return time_of_answer(line).has_value();
}

std::unique_ptr<EchoParser> windows_ping_parser(const LineReader& lines) {
  return std::make_unique<WindowsPing>(lines);
}

}  // namespace flatline::trace
