// Sorts a run of new heartbeats into lost ones and those in flight, for the stream engine.
#include "sim/stream/run_buffer.hpp"

#include <algorithm>
#include <bit>
#include <cstring>

#include "base/lanes.hpp"

#if defined(__x86_64__)
#include <immintrin.h>
#endif

namespace flatline::sim {
namespace {

// The heartbeats between two losses are copied in groups of this size, so a copy may run past their
// end.
constexpr std::size_t kGroup = 16;
// One bit mask holds the losses of this many heartbeats.
constexpr std::size_t kWord = 64;
// With more losses in one mask, copying each heartbeat is faster than branching at each loss.
constexpr int kFewLosses = 4;

// Sorts new heartbeats into those in flight and the lost ones.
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
  // Writes each heartbeat to both lists and advances only one, so a loss needs no branch.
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

#if defined(__x86_64__)
// Sorter::sort() in one pass, with the compress instruction of AVX-512. Returns the number of
// losses.
FLATLINE_V4 std::size_t sort_by_masks(Sorter from, std::size_t n) {
  const __m512i never = _mm512_set1_epi64(SimInstant::never().ns);
  __m512i seq = _mm512_set_epi64(7, 6, 5, 4, 3, 2, 1, 0) + from.first;
  std::size_t kept = 0;
  for (std::size_t i = 0; i < n; i += 8, seq += 8) {
    __m512i sent = _mm512_loadu_si512(from.made + i), at = _mm512_loadu_si512(from.fates + i);
    __m512i numbers = seq;
    __mmask8 arrive = _mm512_cmpneq_epi64_mask(at, never);
    std::size_t arrivals = 8;
    if (arrive != 0xff || n - i < 8) [[unlikely]] {
      if (n - i < 8) arrive &= static_cast<__mmask8>((1u << (n - i)) - 1);
      _mm512_storeu_si512(from.lost + (i - kept), _mm512_maskz_compress_epi64(~arrive, sent));
      sent = _mm512_maskz_compress_epi64(arrive, sent);
      at = _mm512_maskz_compress_epi64(arrive, at);
      numbers = _mm512_maskz_compress_epi64(arrive, numbers);
      arrivals = static_cast<std::size_t>(std::popcount(arrive));
    }
    _mm512_storeu_si512(from.sent + kept, sent);
    _mm512_storeu_si512(from.at + kept, at);
    _mm512_storeu_si512(from.seq + kept, numbers);
    kept += arrivals;
  }
  return n - kept;
}
#endif

std::size_t sort_all(const Sorter& begun, std::size_t n) {
#if defined(__x86_64__)
  if (lanes::instruction_set() == lanes::InstructionSet::x86_64_v4) return sort_by_masks(begun, n);
#endif
  return lanes::run([=] {
    Sorter sorter = begun;
    sorter.sort(n);
    return static_cast<std::size_t>(sorter.lost - begun.lost);
  });
}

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
    duplicated.push_back({{first + static_cast<std::int64_t>(copy.message)}, fate, copy.arrival});
    fate = std::min(fate, copy.arrival);
  }
  incidents.copies.clear();
  for (std::size_t i = 0; i < incidents.waited.size(); ++i)
    resent.push_back({{first + static_cast<std::int64_t>(incidents.late[i])}, incidents.waited[i]});
  incidents.waited.clear();
  const Sorter begun{made.data(),       fates.data(),       first,      sent.data() + count,
                     at.data() + count, seq.data() + count, lost.data()};
  const std::size_t losses = sort_all(begun, n);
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
                                SimInstant limit, SeqNo next_duplicated) const {
  std::size_t end = count;
  if (next_duplicated <= seq[end - 1]) {
    // The duplicated heartbeat has this index, or a lower one if heartbeats before it were lost.
    end = std::min(end,
                   begin + 1 + static_cast<std::size_t>(next_duplicated.value - seq[begin].value));
    while (seq[end - 1] > next_duplicated) --end;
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
