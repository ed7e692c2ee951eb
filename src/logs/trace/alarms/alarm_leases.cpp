// Alarms from the logs of candidates for a lease. Each candidate reports only on itself. The
// holder's log shows how a term ended, and the successor's log shows when the lease was taken over.
// The files may cover several leases.

#include <algorithm>
#include <map>
#include <tuple>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

struct Term {
  enum class End : std::uint8_t { none, gave_up, stopped, started_anew };
  std::uint32_t node = 0, observer = 0, lease = 0;
  std::optional<std::int64_t> begin_ns = {};  // Nothing: before the log begins.
  std::optional<std::int64_t> taken_ns = {};  // When the next term began.
  End end = End::none;
  std::int64_t end_ns = 0;
  bool has_predecessor = false;
  std::pair<std::uint32_t, std::uint32_t> end_line = {};  // file and line
};

class Terms {
 public:
  void take(const NodeSign& sign) {
    if (sign.sign == Sign::stops) {
      for (const auto& [lease, place] : own_[sign.observer])
        finish(all_[place], Term::End::stopped, sign);
    }
    if (!is_of_lease(sign.sign)) return;
    std::map<std::uint32_t, std::size_t>& own = own_[sign.observer];
    // A line that names no lease is about the observer's latest term.
    const auto last =
        sign.id == 0 ? std::ranges::max_element(own, {}, &Place::second) : own.find(sign.id);
    if (sign.sign == Sign::gives_up)
      return give_up(sign, last == own.end() ? nullptr : &all_[last->second]);
    if (last != own.end()) {
      Term& term = all_[last->second];
      if (sign.sign == Sign::acquires && term.end == Term::End::none &&
          sign.at_ns - term.begin_ns.value_or(0) <= kTogetherNs)
        return;  // a duplicate line
      finish(term, Term::End::started_anew, sign);
      own.erase(last);
    }
    if (sign.sign == Sign::acquires) acquire(sign);
  }

  std::vector<Term> all() && { return std::move(all_); }

 private:
  using Place = std::pair<const std::uint32_t, std::size_t>;

  static void finish(Term& term, Term::End end, const NodeSign& sign) {
    if (term.end != Term::End::none) return;
    term.end = end;
    term.end_ns = sign.at_ns;
    term.end_line = {sign.file, sign.line};
  }

  Term& add(const NodeSign& sign) {
    own_[sign.observer][sign.id] = all_.size();
    return all_.emplace_back(Term{sign.node, sign.observer, sign.id});
  }

  void acquire(const NodeSign& sign) {
    const auto [holder, is_first] = holders_.try_emplace(sign.id, all_.size());
    if (!is_first) all_[holder->second].taken_ns = sign.at_ns;
    holder->second = all_.size();
    Term& term = add(sign);
    term.begin_ns = sign.at_ns;
    term.has_predecessor = !is_first;
  }

  void give_up(const NodeSign& sign, Term* term) {
    // An operator logs its stop in whole seconds, so the stop may seem earlier than a loss of the
    // lease that precedes it in the file.
    if (term != nullptr && term->end == Term::End::stopped && sign.file == term->end_line.first &&
        sign.line < term->end_line.second)
      term->end = Term::End::none;
    if (term != nullptr && term->end == Term::End::none)
      return finish(*term, Term::End::gave_up, sign);
    // A stopping process may fail to renew the lease, and a line may be duplicated. Neither is a
    // new loss.
    if (term != nullptr &&
        sign.at_ns - term->end_ns <= (term->end == Term::End::stopped ? kOneEventNs : kTogetherNs))
      return;
    // The log lacks the beginning of this term, but the successor's term may be known already.
    Term& unreported = add(sign);
    finish(unreported, Term::End::gave_up, sign);
    const auto holder = holders_.find(sign.id);
    if (holder == holders_.end()) return;
    Term& next = all_[holder->second];
    if (next.has_predecessor || next.observer == sign.observer || next.end != Term::End::none ||
        sign.at_ns - next.begin_ns.value_or(0) > kLongestAbsence.ns)
      return;
    unreported.taken_ns = next.begin_ns;
    next.has_predecessor = true;
  }

  std::vector<Term> all_;
  std::map<std::uint32_t, std::size_t> holders_;                       // by lease
  std::map<std::uint32_t, std::map<std::uint32_t, std::size_t>> own_;  // by observer and lease
};

// Nothing if the term continues, or if its holder stopped and has no successor.
std::optional<SeenAlarm> alarm_of(const Term& term) {
  const bool is_over = term.end != Term::End::none;
  if (!term.taken_ns && (!is_over || term.end == Term::End::stopped)) return std::nullopt;
  const std::int64_t taken = term.taken_ns.value_or(term.end_ns);
  const std::int64_t end = is_over ? term.end_ns : taken;
  SeenAlarm alarm{std::min(taken, end), end, term.node, term.observer};
  alarm.is_change = true;
  alarm.is_back = is_over;
  alarm.planned = term.end == Term::End::stopped;
  alarm.restarted = term.end == Term::End::started_anew;
  // A holder that gives up before the takeover was cut off, and no line says for how long.
  alarm.has_length = term.end != Term::End::gave_up || taken < end;
  return alarm;
}

}  // namespace

std::vector<SeenAlarm> alarms_of_leases(const Signs& signs, AlarmLog& log) {
  if (std::ranges::none_of(signs.all, is_of_lease, &NodeSign::sign)) return {};
  Terms terms;
  for (const NodeSign& sign : signs.all) terms.take(sign);
  std::vector<std::pair<SeenAlarm, Term>> all;
  for (const Term& term : std::move(terms).all()) {
    if (const std::optional<SeenAlarm> alarm = alarm_of(term)) all.emplace_back(*alarm, term);
  }
  std::ranges::stable_sort(all, {}, [](const auto& one) {
    return std::tuple(one.second.observer, one.second.end, one.first.end);
  });
  std::vector<SeenAlarm> out;
  const Term* kept = nullptr;
  for (const auto& [alarm, term] : all) {
    // A process with several leases loses all of them together.
    const bool is_same = kept != nullptr && kept->observer == term.observer &&
                         kept->end == term.end && kept->lease != term.lease &&
                         alarm.end - out.back().end <= kNearStartNs &&
                         (!term.begin_ns || *term.begin_ns <= out.back().end);
    if (is_same) continue;
    out.push_back(alarm);
    kept = &term;
  }
  if (std::ranges::any_of(out, &SeenAlarm::restarted))
    log.doubts.push_back(
        {"Some programs stop without a line, as kube-controller-manager does. A leader that was "
         "restarted on purpose then counts as crashed."});
  const auto tells_loss = [&](bool of_named_lease) {
    return std::ranges::any_of(signs.all, [=](const NodeSign& sign) {
      return sign.sign == Sign::gives_up && (sign.id != 0) == of_named_lease;
    });
  };
  if (tells_loss(false) && !tells_loss(true))
    log.doubts.push_back(
        {"Only the last words of a leader tell of these losses. Some programs write them at a "
         "clean stop too."});
  const auto was_displaced = [](const SeenAlarm& alarm) {
    return alarm.is_back && alarm.has_length && !alarm.restarted && !alarm.planned;
  };
  if (std::ranges::any_of(out, was_displaced))
    log.repairs.push_back(
        {"a former leader gives up one renew deadline after it wakes; the lengths include that "
         "time, and tune takes it off",
         0, 0});
  return out;
}

}  // namespace flatline::trace
