// Matches each line of a log against the patterns of all products, and ranks the products. A
// "telling" is one set of a product's patterns. A "guest" writes into another product's log.

#include "trace/alarms/log_scan.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "trace/heartbeats/heartbeat_rows.hpp"
#include "trace/text/vocabulary.hpp"
#include "trace/text/wrappers.hpp"
#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

// Appends the guests, and then the phrases in which any program may report a failed node.
std::vector<LogWords> with_failures(std::vector<LogWords> products,
                                    const std::vector<LogWords>& guests) {
  products.insert(products.end(), guests.begin(), guests.end());
  Telling words;
  const WordList phrases("failure phrases");
  for (std::string& text : phrases.texts()) words.push_back({Sign::symptom, std::move(text)});
  products.push_back({"", {std::move(words)}});
  return products;
}

// Whether two letters follow each other. Rows of numbers are skipped by this test.
bool has_words(std::string_view line) {
  std::size_t letters = 0;
  for (const char c : line) {
    letters = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ? letters + 1 : 0;
    if (letters == 2) return true;
  }
  return false;
}

}  // namespace

void add_value(std::vector<std::string>& values, std::string_view value) {
  if (values.size() < kMostValues && std::ranges::count(values, value) == 0)
    values.emplace_back(value);
}

LogScanner::LogScanner(std::vector<LogWords> products, const std::vector<LogWords>& guests,
                       Names& names)
    : first_guest_(products.size()),
      of_failures_(first_guest_ + guests.size()),
      unknown_(static_cast<std::size_t>(std::ranges::find(products, "", &LogWords::name) -
                                        products.begin())),
      near_(products),
      finder_(with_failures(std::move(products), guests)),
      names_(names) {}

bool LogScanner::knows(std::string_view line) {
  for (const SignFinder::Found& found : finder_.find(line)) {
    if (found.product >= first_guest_) break;
    for (const SignSeen& seen : found.seen) {
      if (is_verdict(seen.sign) || seen.sign == Sign::mark) return true;
    }
  }
  return false;
}

void LogScanner::begin(const std::string& path) {
  log_ = {};
  log_.path = path;
  file_ = names_.place_of(path);
  last_.reset();
  inherited_.reset();
  stamps_late_ = false;
  waiting_.clear();
  recent_.clear();
}

void LogScanner::take(std::string_view line, std::int64_t number) {
  if (trimmed(line).empty()) return;
  ++log_.lines;
  if (!has_words(line)) return;
  if (is_note_of_journal(line)) {
    for (auto stamp = find_stamp(line); stamp; stamp = find_stamp(line, stamp->end)) {
      if (stamp->stamp.has_year) log_.journal_ends = stamp->stamp.ns;
    }
    return;
  }
  const std::vector<SignFinder::Found>& found = finder_.find(line);
  const bool is_failure = !found.empty() && found.back().product == of_failures_;
  std::size_t message_at = 0;
  for (const SignFinder::Found& one : found) {
    if (one.product < first_guest_ && !is_addition(one.seen.front().sign))
      message_at = std::max({message_at, one.begin, std::size_t{1}});
  }
  if (message_at == 0 && near_.is_near(line) && log_.near_lines++ == 0)
    log_.first_near_line = std::to_string(number) + ": " + quoted_line(line, KeptPart::end);
  const Wrapping wrapping = wrapping_of(line);
  auto moment = log_.times.at(line, wrapping, message_at);
  // The known products write the time first, but another program may write it anywhere.
  const bool is_unknown = unknown_ < first_guest_ &&
                          std::ranges::count(found, unknown_, &SignFinder::Found::product) > 0;
  if (!moment && wrapping.stamp.empty() && (is_unknown || stamps_late_)) {
    if (const auto late = stamp_of_event(line)) moment = log_.times.moment_of(late->stamp);
    stamps_late_ = stamps_late_ || moment;
  }
  if (const auto correction = log_.times.take_correction()) correct(*correction);
  // In a log with dates, a time of day without a date is part of the message.
  if (moment && last_ && moment->dating == Dating::clock && last_->dating != Dating::clock)
    moment.reset();
  if (moment && wrapping.container.empty()) look_for_cut(*moment, number);
  if (moment) note_time(*moment);
  if (is_failure && log_.failures++ == 0) log_.first_failure = number;
  for (const SignFinder::Found& one : found) {
    if (one.product >= first_guest_) {
      if (message_at == 0 && is_verdict(one.seen.front().sign)) {
        ++log_.of_guests[one.product - first_guest_];
        break;
      }
      continue;
    }
    note(one, log_.writers.place_of(wrapping.writer), line, number, moment.has_value());
    if (is_failure && one.seen.front().sign != Sign::mark)
      ++log_.matches[{one.product, one.telling}].failures;
  }
}

void LogScanner::correct(const LineTimes::Correction& correction) {
  const Dating from = correction.of_wrapper.dating, to = correction.own.dating;
  const std::int64_t shift = correction.own.ns - correction.of_wrapper.ns;
  Coverage before = std::exchange(log_.coverage.at(static_cast<std::size_t>(from)), {});
  before.end_order();
  log_.coverage.at(static_cast<std::size_t>(to)).take(before, [&](std::int64_t ns) {
    return ns + shift;
  });
  for (auto& [which, matches] : log_.matches) {
    for (std::size_t i = 0; i < matches.signs.size(); ++i) {
      if (matches.datings[i] != from) continue;
      matches.signs[i].at_ns += shift;
      matches.datings[i] = to;
    }
  }
  last_.reset();
}

// Detects concatenated logs: a new log begins where two timestamps lie well before the two above
// them. A single early timestamp is an outlier.
void LogScanner::look_for_cut(const Moment& moment, std::int64_t number) {
  constexpr std::size_t kKept = 3;
  if (last_ && last_->dating != moment.dating) recent_.clear();
  if (recent_.size() == kKept) {
    const std::int64_t above = std::min(recent_[0].first, recent_[1].first);
    if (recent_[2].first <= moment.ns && moment.ns < above - minutes(1).ns)
      log_.cuts.push_back(static_cast<std::uint32_t>(recent_[1].second + 1));
    recent_.erase(recent_.begin());
  }
  recent_.emplace_back(moment.ns, number);
}

void LogScanner::note_time(const Moment& moment) {
  constexpr std::int64_t kYear = hours(24 * 366).ns;
  const auto is_near = [&](const std::optional<Moment>& other) {
    return !other || other->dating != moment.dating || std::abs(moment.ns - other->ns) <= kYear;
  };
  if (is_near(last_) || is_near(inherited_)) inherited_ = moment;
  last_ = moment;
  log_.coverage.at(static_cast<std::size_t>(moment.dating)).add_in_order(moment.ns);
  for (const auto& [matches, place] : waiting_) {
    matches->signs[place].at_ns = moment.ns;
    matches->datings[place] = moment.dating;
  }
  waiting_.clear();
}

void LogScanner::note(const SignFinder::Found& found, std::uint32_t writer, std::string_view line,
                      std::int64_t number, bool has_stamp) {
  ScannedLog::Matches& matches = log_.matches[{found.product, found.telling}];
  matches.lines += found.seen.front().sign == Sign::mark ? 0 : 1;
  for (const SignSeen& seen : found.seen) {
    if (seen.sign == Sign::mark) {
      ++matches.marks;
      continue;
    }
    if (seen.sign == Sign::dial || seen.sign == Sign::release) {
      add_value(seen.sign == Sign::dial ? matches.dials : matches.releases, seen.id);
      continue;
    }
    if (is_of_sight(seen.sign) && last_ &&
        std::exchange(matches.sights[writer], seen.sign) == seen.sign)
      continue;
    if (is_verdict(seen.sign)) matches.sights.erase(writer);
    // A start banner precedes the first timestamp of the new run, so it takes that timestamp.
    const bool waits = !has_stamp && (seen.sign == Sign::starts || seen.sign == Sign::self);
    if (!last_ && !waits) {
      if (is_verdict(seen.sign) && matches.without_time++ == 0) matches.first_without_time = number;
      continue;
    }
    if (is_verdict(seen.sign) && matches.verdicts++ == 0)
      matches.first_verdict = std::to_string(number) + ": " + quoted_line(line, KeptPart::end);
    if (++signs_ > kMostSigns || names_.size() > kMostNames) continue;
    const Moment moment = (has_stamp ? last_ : inherited_).value_or(Moment{});
    if (waits) waiting_.emplace_back(&matches, matches.signs.size());
    matches.signs.push_back(
        {moment.ns - std::max<std::int64_t>(seen.ago_ns, 0),
         names_.place_of(seen.sign == Sign::symptom ? trimmed(seen.words) : seen.node),
         names_.place_of(seen.id), writer, file_, static_cast<std::uint32_t>(number), seen.sign,
         seen.is_self});
    if (seen.ago_ns < 0)
      matches.signs.back().for_s = static_cast<std::uint8_t>(-seen.ago_ns / seconds(1).ns);
    matches.datings.push_back(moment.dating);
    if (!seen.zone.empty()) zones_[seen.node] = seen.zone;
  }
}

Result<ScannedLog> LogScanner::end() {
  if (signs_ > kMostSigns || names_.size() > kMostNames) return too_many_signs(log_.path);
  for (Coverage& coverage : log_.coverage) coverage.end_order();
  // Many cuts mean one log that is unsorted or has its newest line first.
  constexpr std::size_t kMostCuts = 500, kFewestLines = 10;
  if (log_.cuts.size() > std::min(kMostCuts, static_cast<std::size_t>(log_.lines) / kFewestLines))
    log_.cuts.clear();
  if (last_) return std::move(log_);
  for (auto& [which, matches] : log_.matches) matches.signs.clear();
  return std::move(log_);
}

std::vector<ProductMatch> product_matches(const std::vector<ScannedLog>& logs) {
  std::map<std::pair<std::size_t, std::size_t>, ProductMatch> tellings;
  for (const ScannedLog& log : logs) {
    for (const auto& [which, matches] : log.matches) {
      ProductMatch& match =
          tellings.try_emplace(which, ProductMatch{which.first, which.second}).first->second;
      match.verdicts += matches.verdicts;
      match.marks += matches.marks;
      match.lines += matches.lines;
      match.gives_nodes_up =
          match.gives_nodes_up || std::ranges::any_of(matches.signs, [](const NodeSign& sign) {
            return is_verdict(sign.sign) && !is_of_leader(sign.sign);
          });
    }
  }
  // For each product, the first telling with a verdict is used.
  std::vector<ProductMatch> out;
  for (const auto& [which, match] : tellings) {
    if (out.empty() || out.back().product != match.product) {
      out.push_back(match);
      continue;
    }
    const std::int64_t marks = out.back().marks + match.marks;
    if (out.back().verdicts == 0 && match.verdicts > 0) out.back() = match;
    out.back().marks = marks;
  }
  std::ranges::stable_sort(out, [](const ProductMatch& a, const ProductMatch& b) {
    const auto worth = [](const ProductMatch& one) {
      return std::tuple(one.gives_nodes_up, one.verdicts, one.marks > 0, one.lines, one.marks);
    };
    return worth(a) > worth(b);
  });
  return out;
}

}  // namespace flatline::trace
