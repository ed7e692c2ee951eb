#include "sim/run_buffer.hpp"

#include <algorithm>
#include <bit>
#include <cstring>

#include "flatline/base/lanes.hpp"

namespace flatline::sim {
namespace {

// Heartbeats between two losses are copied in groups of this size, so a copy may pass their end.
constexpr std::size_t kGroup = 16;
// Heartbeats whose losses are found at a time.
constexpr std::size_t kWord = 64;
// With more losses among these, a copy of each heartbeat is quicker than a branch at each loss.
constexpr int kFewLosses = 4;

// Sorts new heartbeats into those on their way and the lost ones.
struct Sorter {
  const SimInstant* made;
  const SimInstant* fates;
  std::int64_t first;  // the number of made[0]
  SimInstant* sent;
  SimInstant* at;
  SeqNo* seq;
  SimInstant* lost;

  void keep(std::size_t begin, std::size_t end) {
    for (std::size_t i = 0; begin + i < end; i += kGroup) {
      std::memcpy(sent + i, made + begin + i, kGroup * sizeof(SimInstant));
      std::memcpy(at + i, fates + begin + i, kGroup * sizeof(SimInstant));
    }
    const std::size_t n = end - begin, whole = (n + kGroup - 1) / kGroup * kGroup;
    const std::int64_t number = first + static_cast<std::int64_t>(begin);
    for (std::size_t i = 0; i < whole; ++i) seq[i].value = number + static_cast<std::int64_t>(i);
    move_on(n);
  }
  // Both kinds are written and one is kept: no branch on a loss.
  void sort_each(std::size_t begin, std::size_t end) {
    for (std::size_t i = begin; i < end; ++i) {
      const SimInstant when = made[i], fate = fates[i];
      const std::size_t arrives = fate != SimInstant::never() ? 1 : 0;
      *sent = *lost = when;
      *at = fate;
      *seq = {first + static_cast<std::int64_t>(i)};
      move_on(arrives);
      lost += 1 - arrives;
    }
  }
  void move_on(std::size_t n) {
    sent += n;
    at += n;
    seq += n;
  }

  void sort(std::size_t n) {
    std::size_t next = 0;  // the first that is not sorted
    for (std::size_t begin = 0; begin < n; begin += kWord) {
      const std::size_t size = std::min(kWord, n - begin);
      std::uint64_t losses = lanes::signs_of(begin, size, [of = fates](std::size_t i) {
        return of[i].ns == SimInstant::never().ns ? std::int64_t{-1} : 0;
      });
      if (std::popcount(losses) > kFewLosses) {
        keep(next, begin);
        sort_each(begin, next = begin + size);
        continue;
      }
      for (; losses != 0; losses &= losses - 1) {
        const std::size_t loss = begin + static_cast<std::size_t>(std::countr_zero(losses));
        keep(next, loss);
        *lost++ = made[loss];
        next = loss + 1;
      }
    }
    keep(next, n);
  }
};

}  // namespace

void RunBuffer::make_room(std::size_t n) {
  n += kGroup;
  if (bits.size() < n) {
    bits.resize(n);
    due.resize(n);
    made.resize(n);
    fates.resize(n);
    lost.resize(n);
  }
  if (sent.size() < count + n) {
    sent.resize(2 * (count + n));
    at.resize(2 * (count + n));
    seq.resize(2 * (count + n));
  }
}

std::size_t RunBuffer::sort_out(std::int64_t first, std::size_t n) {
  for (const world::Incidents::Copy& copy : incidents.copies) {
    SimInstant& fate = fates[copy.message];
    twice.push_back({{first + static_cast<std::int64_t>(copy.message)}, fate, copy.arrival});
    fate = std::min(fate, copy.arrival);
  }
  incidents.copies.clear();
  const Sorter begun{made.data(),       fates.data(),       first,      sent.data() + count,
                     at.data() + count, seq.data() + count, lost.data()};
  const std::size_t losses = lanes::run([=] {
    Sorter sorter = begun;
    sorter.sort(n);
    return static_cast<std::size_t>(sorter.lost - begun.lost);
  });
  count += n - losses;
  return losses;
}

const SimInstant* RunBuffer::first_arrivals() {
  const SimInstant* const all = at.data();
  if (count < 2 ||
      !lanes::any_negative(count - 1, [=](std::size_t i) { return all[i + 1].ns - all[i].ns; }))
    return all;
  if (soonest.size() < count) soonest.resize(at.size());
  std::int64_t first = SimInstant::never().ns;
  for (std::size_t i = count; i-- > 0;) soonest[i].ns = first = std::min(first, all[i].ns);
  return soonest.data();
}

std::size_t RunBuffer::in_order(const SimInstant* first_arrivals, std::size_t begin,
                                SimInstant limit, SeqNo next_twice) const {
  std::size_t end = count;
  if (next_twice <= seq[end - 1]) {
    // It lies there, or a few places before if some were lost.
    end = std::min(end, begin + 1 + static_cast<std::size_t>(next_twice.value - seq[begin].value));
    while (seq[end - 1] > next_twice) --end;
  }
  if (first_arrivals != at.data()) {
    std::size_t overtaken = begin;
    while (overtaken < end && at[overtaken] == first_arrivals[overtaken]) ++overtaken;
    end = overtaken;
  }
  if (end == begin || at[end - 1] < limit) return end;
  return static_cast<std::size_t>(std::lower_bound(&at[begin], &at[end - 1], limit) - at.data());
}

void RunBuffer::drop(std::size_t n) {
  std::copy(sent.data() + n, sent.data() + count, sent.data());
  std::copy(at.data() + n, at.data() + count, at.data());
  std::copy(seq.data() + n, seq.data() + count, seq.data());
  count -= n;
}

}  // namespace flatline::sim
