// Unified logging of the JVM (JEP 158 and 271), JDK 9 and later: decorations in brackets, then
// "GC(5) Pause Young (Normal) (G1 Evacuation Pause) 24M->4M(64M) 3.456ms".

#include <algorithm>

#include "trace/heartbeats/source.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/local_decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr Unit kNanoseconds{0};
constexpr Duration kRoundedStamp = milliseconds(1);

struct Decorated {
  std::optional<std::int64_t> stamp;  // of the first decoration that is a time
  bool dated = false;                 // it counts from 1970
  int decorations = 0;
  bool tagged = false;  // one of them is a list of tags with gc or safepoint
  std::string_view message;
};

// "0.123s", "123ms", "123456ns" or a date.
void read_stamp(std::string_view text, Decorated& out) {
  std::string_view rest = text;
  if (const auto date = take_date(rest); date && rest.empty()) {
    out.stamp = date;
    out.dated = true;
    return;
  }
  rest = text;
  const std::string_view number = take_local_decimal(rest);
  const auto unit = unit_of(rest);
  if (number.empty() || !unit) return;
  const Decimal time = read_local_decimal(number, *unit);
  if (time.status != DecimalStatus::good) return;
  constexpr std::int64_t kIn2001 = 1'000'000'000'000'000'000;
  out.stamp = time.ns;
  out.dated = time.ns > kIn2001 && *unit == kMilliseconds;  // decoration timemillis
}

bool is_tag(std::string_view tags) {
  while (true) {
    const std::size_t length = std::min(tags.find(','), tags.size());
    const std::string_view tag = trimmed(tags.substr(0, length));
    if (tag == "gc" || tag == "safepoint") return true;
    if (length == tags.size()) return false;
    tags.remove_prefix(length + 1);
  }
}

Decorated undecorated(std::string_view line) {
  Decorated out;
  while (!line.empty() && line.front() == '[') {
    const auto close = line.find(']');
    if (close == std::string_view::npos) break;
    const std::string_view inside = trimmed(line.substr(1, close - 1));
    if (!out.stamp) read_stamp(inside, out);
    out.tagged = out.tagged || is_tag(inside);
    ++out.decorations;
    line.remove_prefix(close + 1);
  }
  out.message = trimmed(line);
  return out;
}

// The length at the end of a pause's line, "3.456ms".
std::optional<std::int64_t> length_at_end(std::string_view text) {
  if (!text.ends_with("ms")) return std::nullopt;
  text.remove_prefix(text.rfind(' ') + 1);
  const std::optional<std::int64_t> length = take_length(text);
  return text.empty() ? length : std::nullopt;
}

// The text behind "GC(5) ", and behind the generation that ZGC names ("Y: ").
std::optional<std::string_view> collection(std::string_view text) {
  if (!text.starts_with("GC(")) return std::nullopt;
  const auto close = text.find(") ");
  if (close == std::string_view::npos) return std::nullopt;
  text = trimmed(text.substr(close + 2));
  if (text.size() > 3 && text[1] == ':' && text[2] == ' ') text.remove_prefix(3);
  return text;
}

// JDK 14 and later: `Safepoint "G1Collect", Time since last: 1 ns, ... Total: 350 ns`.
bool is_safepoint(std::string_view text) {
  return text.starts_with("Safepoint \"") && text.find("Total:") != std::string_view::npos;
}

// "Allocation Stall (ingest-4) 52.466ms": ZGC had no memory for a thread of the program.
bool is_stall(std::string_view text) {
  return (text.starts_with("Allocation Stall (") || text.starts_with("Relocation Stall (")) &&
         text.find("(ZWorker") == std::string_view::npos;
}

class Unified : public PauseParser {
 public:
  Unified(const LineReader& lines, PauseCollector& out) : lines_(lines), out_(out) {}

  std::optional<Problem> take(std::string_view line) override {
    const Decorated text = undecorated(trimmed(line));
    if (text.stamp)
      out_.own_stamp(*text.stamp, text.dated ? text.stamp : std::optional<std::int64_t>());
    // "Using G1" is the first line of a run. Uptimes show a new run by themselves.
    if (text.dated && text.message.starts_with("Using ")) {
      out_.started(*text.stamp);
      tells_starts_ = true;
    }
    if (const auto stopped = stopped_for(text.message))
      return out_.add_stop(begin(text, *stopped), *stopped);
    if (is_safepoint(text.message)) return take_safepoint(text);
    const std::string_view what = collection(text.message).value_or(text.message);
    const bool stall = is_stall(what);
    if (stall || what.starts_with("Pause ")) {
      if (const auto length = length_at_end(what)) {
        if (stall) return out_.add_stall(begin(text, *length), *length, what);
        return add(text, *length, what);
      }
      if (what.ends_with("ms")) {
        return lines_.problem("", "\"" + shown(what) + "\" does not end in a length",
                              "a pause's line that ends in 3.456ms");
      }
    }
    if (what.starts_with("Failed to allocate ")) ++failed_;
    out_.passed_over();
    return std::nullopt;
  }

  Result<std::string> finish() override {
    if (failed_ > 0)
      out_.note(std::to_string(failed_) +
                " times Shenandoah had no memory for a thread, which then waited longer than the "
                "pause that followed");
    return std::string();
  }

 private:
  // A line is written at the end of what it tells of.
  static std::optional<std::int64_t> begin(const Decorated& text, std::int64_t length) {
    if (!text.stamp) return std::nullopt;
    return *text.stamp - length;
  }

  // A young collection that turns into a full one holds it: that has a higher number and is told of
  // first.
  std::optional<Problem> add(const Decorated& text, std::int64_t length, std::string_view what) {
    std::string_view rest = text.message;
    if (rest.starts_with("GC(")) rest.remove_prefix(3);
    const Decimal number = read_decimal(take_decimal(rest), Unit{});
    const auto at = begin(text, length);
    const bool holds = last_ && at && number.ns < last_->number && length >= last_->length &&
                       *at <= last_->at + kRoundedStamp.ns &&
                       *at + length >= last_->at + last_->length - kRoundedStamp.ns;
    if (holds) out_.take_back();
    // A log without its first lines shows a new run only by the numbers. The old generation of ZGC
    // may finish its first collection after later ones.
    if (text.dated && !tells_starts_ && !holds && text.message.starts_with("GC(0) ") &&
        !text.message.starts_with("GC(0) O:") && (last_ ? last_->number > 0 : out_.empty()))
      out_.started(*at);
    last_.reset();
    if (at) last_ = Collection{number.ns, *at, length};
    return out_.add(at, length, what);
  }

  std::optional<Problem> take_safepoint(const Decorated& text) {
    // From JDK 25 on the threads follow.
    std::string_view rest = trimmed(text.message.substr(text.message.find("Total:") + 6));
    const std::optional<std::int64_t> total = take_length(rest);
    if (!total || !(rest.empty() || rest.starts_with(','))) {
      return lines_.problem("Total", "\"" + shown(text.message) + "\" does not end in a length",
                            "Total: 123 ns");
    }
    return out_.add_stop(begin(text, *total), *total);
  }

  struct Collection {
    std::int64_t number = 0, at = 0, length = 0;
  };

  const LineReader& lines_;
  PauseCollector& out_;
  std::optional<Collection> last_;
  std::int64_t failed_ = 0;
  bool tells_starts_ = false;
};

}  // namespace

bool is_unified(std::string_view line) {
  const Decorated text = undecorated(trimmed(line.substr(behind_prefix(line))));
  if (text.decorations == 0) return collection(text.message).has_value();
  if (text.decorations >= 2 && text.tagged) return true;
  const auto what = collection(text.message);
  return text.stamp && (what || text.message.starts_with("Using ") || is_safepoint(text.message) ||
                        stopped_for(text.message));
}

std::unique_ptr<PauseParser> unified_parser(const LineReader& lines, PauseCollector& out) {
  return std::make_unique<Unified>(lines, out);
}

}  // namespace flatline::trace
