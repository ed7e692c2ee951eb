#include "sim/verdicts/node_view.hpp"

#include <algorithm>
#include <numeric>
#include <tuple>

#include "base/sort_stretches.hpp"

namespace flatline::sim {

using qos::Wide;

NodeView::NodeView(NodeId node, const Panel& panel, std::size_t monitors,
                   const CrashMoments& moments, Books& books)
    : node_(node),
      panel_(&panel),
      books_(&books),
      moments_(moments),
      needed_{1, static_cast<std::int32_t>(monitors / 2 + 1), static_cast<std::int32_t>(monitors)},
      shared_(panel.shared()) {
  // What all say when they begin.
  changes_.reserve(monitors * (1 + panel.shared()));
}

qos::RowTally& NodeView::row(std::uint32_t shared, std::size_t quorum) const {
  return books_->row(panel_->rows().size() + kQuorums * shared + quorum);
}

SimInstant* NodeView::report(Death death, SimInstant at, bool ended, bool is_down) {
  reports_.push_back({at, static_cast<std::uint32_t>(instants_.size()), death, ended, is_down});
  instants_.resize(instants_.size() + shared_.size(), SimInstant::never());
  return instants_.data() + reports_.back().first;
}

SimInstant* NodeView::report_many(std::int64_t first, std::size_t count) {
  const std::size_t begin = instants_.size();
  for (std::size_t i = 0; i < count; ++i)
    report(Death::experiment, moments_.at(first + static_cast<std::int64_t>(i)), false);
  return instants_.data() + begin;
}

void NodeView::merge(SimInstant until, SimInstant deaths) {
  // The changes are dealt out by row first. Within a row, those of each pair are in order already.
  const std::size_t rows = shared_.size();
  const auto place_of = [&](const Change& change) -> std::size_t {
    // A heartbeat at `until` that ties with a deadline still adds a change just before it.
    if (change.at.ns >= until.ns - 1) return 2 * rows + 1;
    if (change.shared == kWatching) return 2 * rows;
    return (change.shared & kKnows) != 0 ? rows + (change.shared & ~kKnows) : change.shared;
  };
  std::vector<std::size_t> ends(2 * rows + 3);
  for (const Change& change : changes_) ++ends[place_of(change) + 1];
  std::partial_sum(ends.begin(), ends.end(), ends.begin());
  std::vector<Change> dealt(changes_.size());
  for (const Change& change : changes_) dealt[ends[place_of(change)]++] = change;
  Change* first = dealt.data();
  for (std::size_t place = 0; place <= 2 * rows; ++place) {
    Change* const end = dealt.data() + ends[place];
    // In which order pairs report what happens at one instant must not matter.
    sort_stretches(std::span(first, end), [](const Change& a, const Change& b) {
      if (a.at != b.at) return a.at < b.at;
      return std::tie(a.is_momentary, a.delta, a.turns, a.cause, a.monitor) <
             std::tie(b.is_momentary, b.delta, b.turns, b.cause, b.monitor);
    });
    for (Change* last = first; first != end; first = last) {
      while (last != end && last->at == first->at) ++last;
      apply(first, last);
    }
  }
  changes_.assign(first, dealt.data() + dealt.size());
  // Where there are a million pairs, the room of their first changes is needed for other things.
  constexpr std::size_t kWorthKeeping = 256;
  if (changes_.size() < kWorthKeeping && changes_.capacity() > kWorthKeeping)
    changes_.shrink_to_fit();
  merge_deaths(deaths);
}

// How many monitors err at this instant, but not after it. A monitor that wakes does so, because
// its timers run before it reads the waiting heartbeats.
std::int32_t NodeView::momentary_mistakes(const Change* first, const Change* last) {
  if (!last[-1].is_momentary) return 0;
  std::vector<Change> changes(first, last);
  std::ranges::stable_sort(changes, {}, &Change::monitor);
  std::int32_t count = 0, delta = 0;
  for (std::size_t i = 0; i < changes.size(); ++i) {
    delta += changes[i].delta;
    if (i + 1 < changes.size() && changes[i + 1].monitor == changes[i].monitor) continue;
    count += changes[i].is_momentary && delta <= 0 ? 1 : 0;
    delta = 0;
  }
  return count;
}

// What happens at one instant counts as one: if one monitor trusts as another begins to suspect,
// the first of them suspects all the time. A momentary mistake counts beside those that go on, and
// its end comes last.
void NodeView::apply(const Change* first, const Change* last) {
  std::int32_t delta = 0;
  for (const Change* change = first; change != last; ++change) delta += change->delta;
  if (first->shared == kWatching) return apply_watching(first->at, delta);
  if ((first->shared & kKnows) != 0)
    return apply_knowing(first->shared & ~kKnows, first->at, delta);
  Shared& shared = shared_[first->shared];
  const std::int32_t after = shared.suspecting + delta;
  const std::int32_t during = after + momentary_mistakes(first, last);
  for (std::size_t quorum = 0; quorum < kQuorums; ++quorum) {
    const Held& held = shared.held[quorum];
    if (held.suspects == (after >= needed_[quorum]) && held.suspects == (during >= needed_[quorum]))
      continue;
    // The change that tips the scales says why.
    std::int32_t count = shared.suspecting;
    const Change* tips = first;
    for (const Change* change = first; change != last; ++change) {
      if ((change->delta > 0) == !held.suspects) tips = change;
      count += change->delta;
      if ((count >= needed_[quorum]) != held.suspects) break;
    }
    turn(first->shared, quorum, *tips);
    if (held.suspects && after < needed_[quorum]) turn(first->shared, quorum, last[-1]);
  }
  shared.suspecting = after;
}

// All time is unknown in which not enough monitors have a verdict: here all of it is, and
// apply_knowing() takes off the rest.
void NodeView::apply_watching(SimInstant at, std::int32_t delta) {
  if (watching_ == 0) watched_since_ = at;
  watching_ += delta;
  if (watching_ > 0) return;
  books_->split(watched_since_, at, [&](std::size_t batch, std::int64_t ns) {
    books_->tally().of_nodes[batch].both_up_ns += ns;
    for (std::size_t i = panel_->rows().size(); i < books_->tally().rows.size(); ++i)
      books_->row(i).batches[batch].unknown_ns += ns;
  });
}

void NodeView::apply_knowing(std::uint32_t index, SimInstant at, std::int32_t delta) {
  Shared& shared = shared_[index];
  const std::int32_t before = shared.knowing;
  shared.knowing += delta;
  for (std::size_t quorum = 0; quorum < kQuorums; ++quorum) {
    const bool knew = before >= needed_[quorum], knows = shared.knowing >= needed_[quorum];
    if (!knew && knows) shared.known_since[quorum] = at;
    if (!knew || knows) continue;
    books_->split(shared.known_since[quorum], at, [&](std::size_t batch, std::int64_t ns) {
      row(index, quorum).batches[batch].unknown_ns -= ns;
    });
  }
}

void NodeView::turn(std::uint32_t shared, std::size_t quorum, const Change& change) {
  Held& held = shared_[shared].held[quorum];
  qos::RowTally& tally = row(shared, quorum);
  if (!held.suspects) {
    held = {true, change.turns && books_->measured(change.at), change};
    if (!held.mistake) return;
    ++tally.batches[books_->batch_of(change.at)].mistakes;
    ++tally.causes[static_cast<std::size_t>(change.cause)];
    return;
  }
  books_->split(held.began_with.at, change.at, [&](std::size_t batch, std::int64_t ns) {
    tally.batches[batch].suspected_ns += ns;
  });
  if (held.mistake) {
    books_->tally().first_mistakes.add(
        static_cast<std::size_t>(&tally - books_->tally().rows.data()),
        {books_->replication(), held.began_with.at, change.at, node_, held.began_with.monitor,
         held.began_with.cause});
  }
  if (held.mistake && change.turns) {
    qos::RowBatch& batch = tally.batches[books_->batch_of(held.began_with.at)];
    ++batch.ended;
    batch.ended_ns += (change.at - held.began_with.at).ns;
  }
  held.suspects = false;
}

void NodeView::merge_deaths(SimInstant until) {
  const auto key = [](const Report& r) { return std::tie(r.death, r.at); };
  std::stable_sort(reports_.begin(), reports_.end(),
                   [&](const Report& a, const Report& b) { return key(a) < key(b); });
  std::vector<Report> kept;
  std::vector<SimInstant> kept_instants;
  const Report* const end = reports_.data() + reports_.size();
  for (const Report* first = reports_.data(); first != end;) {
    const Report* last = first;
    bool ended = false;
    for (; last != end && key(*last) == key(*first); ++last) ended = ended || last->ended;
    if (first->death == Death::experiment ? first->at < until
                                          : ended || until == SimInstant::never()) {
      book_death(first, last);
      first = last;
      continue;
    }
    for (; first != last; ++first) {
      kept.push_back(*first);
      kept.back().first = static_cast<std::uint32_t>(kept_instants.size());
      const SimInstant* const instants = instants_.data() + first->first;
      kept_instants.insert(kept_instants.end(), instants, instants + shared_.size());
    }
  }
  reports_ = std::move(kept);
  instants_ = std::move(kept_instants);
}

// Monitors that have not heard of the node yet notice nothing, and those that are down notice
// nothing before their recovery.
void NodeView::book_death(const Report* first, const Report* last) {
  const auto reports = static_cast<std::size_t>(last - first);
  const bool ended = std::any_of(first, last, [](const Report& r) { return r.ended; });
  if (first->death == Death::experiment) {
    // The last checks of a node's monitors come at different times, and say nothing of later ones.
    constexpr std::int64_t kLastIntervals = 4;
    if (reports < static_cast<std::size_t>(needed_[kAll]) &&
        first->at + panel_->interval() * kLastIntervals > books_->end())
      return;
    qos::CommonBatch& batch = books_->tally().of_nodes[books_->batch_of(first->at)];
    batch.span_ns += moments_.spacing().ns;
    ++batch.heartbeats;  // Each moment is a look, as a heartbeat is for a pair.
  }
  // All means those that are up, if any is.
  const bool are_all_down = std::all_of(first, last, [](const Report& r) { return r.is_down; });
  std::vector<SimInstant> noticed(reports);
  for (std::uint32_t shared = 0; shared < shared_.size(); ++shared) {
    SimInstant of_all = SimInstant::before_all();
    for (std::size_t i = 0; i < reports; ++i) {
      noticed[i] = instants_[first[i].first + shared];
      if (are_all_down || !first[i].is_down) of_all = std::max(of_all, noticed[i]);
    }
    std::sort(noticed.begin(), noticed.end());
    for (std::size_t quorum = 0; quorum < kAll; ++quorum) {
      const auto needed = static_cast<std::size_t>(needed_[quorum]);
      book(row(shared, quorum), first->death, first->at,
           needed <= reports ? noticed[needed - 1] : SimInstant::never(), ended);
    }
    book(row(shared, kAll), first->death, first->at, of_all, ended);
  }
}

void NodeView::book(qos::RowTally& row, Death death, SimInstant at, SimInstant suspicion,
                    bool ended) {
  qos::RowBatch& batch = row.batches[books_->batch_of(at)];
  const std::int64_t time = std::max<std::int64_t>(0, suspicion.ns - at.ns);
  if (death != Death::experiment) {
    (death == Death::crash ? qos::kCrashCounts : qos::kGrayCounts)
        .count(batch, suspicion != SimInstant::never(), time, ended);
    return;
  }
  const std::int64_t weight = moments_.spacing().ns;
  if (suspicion == SimInstant::never()) {
    batch.never_ns += weight;
  } else if (time == 0) {
    batch.already_ns += weight;
  } else {
    batch.detection_twice += Wide{2} * time * weight;
    batch.detection.add_interval(time, time + 1, weight);
    row.detection_max_ns = std::max(row.detection_max_ns, time);
  }
}

}  // namespace flatline::sim
