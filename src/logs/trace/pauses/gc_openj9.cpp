// Garbage collection logs of OpenJ9 and IBM's J9 (-Xverbosegclog), which are XML:
//
//   <exclusive-start id="2" timestamp="2026-12-01T06:02:49.769" intervalms="540190.120">
//   <exclusive-end id="8" timestamp="2026-12-01T06:02:49.827" durationms="58.309" />
//
// The pause is the exclusive access, not the collection within it. Before Java 7 there was no such
// element, but one for each cause of a collection:
//
//   <af type="nursery" id="35" timestamp="Thu Aug 11 21:47:11 2005" intervalms="10730.361">
//     ... <time totalms="11.649" />
//   </af>

#include <algorithm>
#include <array>

#include "trace/heartbeats/source.hpp"
#include "trace/pauses/pause_source.hpp"
#include "trace/time/local_decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::array<std::string_view, 3> kCauses{"af", "sys", "con"};

// The value of ` name="value"`.
std::string_view attribute(std::string_view element, std::string_view name) {
  for (std::size_t at = element.find(name); at != std::string_view::npos;
       at = element.find(name, at + 1)) {
    const std::string_view rest = element.substr(at + name.size());
    if (at == 0 || element[at - 1] != ' ' || !rest.starts_with("=\"")) continue;
    return rest.substr(2, rest.find('"', 2) - 2);
  }
  return {};
}

class OpenJ9 : public PauseParser {
 public:
  OpenJ9(const LineReader& lines, PauseCollector& out) : lines_(lines), out_(out) {}

  std::optional<Problem> take(std::string_view line) override {
    bool any = false;
    // Usually one element stands in a line.
    for (std::size_t at = line.find('<'); at != std::string_view::npos; at = line.find('<', at)) {
      const std::size_t end = std::min(line.find('>', at), line.size() - 1);
      const std::string_view element = line.substr(at + 1, end - at);
      at = end;
      if (element.starts_with("verbosegc") && !out_.empty()) out_.begin_run();
      if (element.starts_with("initialized id=\"1\"")) {
        std::string_view when = attribute(element, "timestamp");
        const auto stamp = take_stamp(when);
        if (const auto begun = stamp ? clock_.at(*stamp) : std::nullopt) out_.started(*begun);
      }
      if (element.starts_with("exclusive-end ")) {
        any = true;
        if (auto problem = add(element, "durationms")) return problem;
      }
      if (auto problem = take_old(element, any)) return problem;
    }
    if (!any) out_.passed_over();
    return std::nullopt;
  }

  [[nodiscard]] bool unfinished() const override { return !cause_.empty(); }

 private:
  std::optional<Problem> take_old(std::string_view element, bool& any) {
    for (const std::string_view cause : kCauses) {
      if (element.starts_with(cause) && element.substr(cause.size()).starts_with(' ') &&
          !element.ends_with("/>")) {
        cause_ = cause;
        begin_.reset();
        std::string_view text = attribute(element, "timestamp");
        if (const auto stamp = take_stamp(text)) begin_ = clock_.at(*stamp);
        total_ = -1;
      }
    }
    if (cause_.empty()) return std::nullopt;
    // The last "totalms" within the element is the total.
    if (const auto total = attribute(element, "totalms"); !total.empty()) {
      const Decimal length = read_local_decimal(total, kMilliseconds);
      total_ = length.status == DecimalStatus::good ? length.ns : -1;
    }
    if (!element.starts_with('/') || !element.substr(1).starts_with(cause_)) return std::nullopt;
    const std::string_view cause = std::exchange(cause_, {});
    any = true;
    if (total_ < 0) {
      out_.repaired("collection without its length left out");
      return std::nullopt;
    }
    if (begin_) out_.own_stamp(*begin_, clock_.since_1970() ? begin_ : std::nullopt);
    return out_.add(begin_, total_, cause);
  }

  // Adds the pause that this element ends.
  std::optional<Problem> add(std::string_view element, std::string_view name) {
    const std::string_view text = attribute(element, name);
    const Decimal length = read_local_decimal(text, kMilliseconds);
    if (length.status != DecimalStatus::good || length.ns < 0) {
      return lines_.problem(std::string(name), "\"" + shown(text) + "\" is no length of a pause",
                            std::string(name) + "=\"12.345\"");
    }
    std::string_view when = attribute(element, "timestamp");
    const auto stamp = take_stamp(when);
    const auto end = stamp ? clock_.at(*stamp) : std::nullopt;
    if (!end) return out_.add(std::nullopt, length.ns, "exclusive");
    out_.own_stamp(*end, clock_.since_1970() ? end : std::nullopt);
    return out_.add(*end - length.ns, length.ns, "exclusive");
  }

  const LineReader& lines_;
  PauseCollector& out_;
  StampClock clock_;
  std::string_view cause_;  // in an old log: the name of the open element
  std::optional<std::int64_t> begin_;
  std::int64_t total_ = -1;
};

}  // namespace

bool is_openj9(std::string_view line) {
  return line.contains("<verbosegc") || line.contains("<exclusive-") ||
         line.contains("\\u003cexclusive-") ||
         (line.contains("<af ") && line.contains(" intervalms="));
}

std::unique_ptr<PauseParser> openj9_parser(const LineReader& lines, PauseCollector& out) {
  return std::make_unique<OpenJ9>(lines, out);
}

}  // namespace flatline::trace
