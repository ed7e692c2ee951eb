// Silences belong together if they overlap, begin within two intervals, and have much the same
// length.

#include "recordings/silence_events.hpp"

#include <algorithm>
#include <functional>
#include <numeric>
#include <span>

namespace flatline::study {
namespace {

// Whose silence it is, if `parts` began together. A sender that is away for longer at that time
// counts as silent too. `longer`: the events that may show this.
SilenceEvent::Whose whose_silence(const std::vector<Silence>& parts,
                                  const std::vector<HeardSender>& senders,
                                  std::span<const SilenceEvent> longer) {
  constexpr std::size_t kMostLookedAt = 100;
  if (parts.size() < 2) return SilenceEvent::Whose::one;
  const Duration middle = parts.front().from + parts.front().length() / 2;
  const auto covers = [&](const auto& one) { return one.from < middle && middle < one.to; };
  auto silent = std::ssize(parts);
  for (const SilenceEvent& event : longer.first(std::min(longer.size(), kMostLookedAt)))
    silent += !event.is_shared() && covers(event.parts.front()) ? 1 : 0;
  const auto watched = std::ranges::count_if(senders, covers);
  if (silent >= watched) return SilenceEvent::Whose::all;
  return 5 * silent >= 4 * watched ? SilenceEvent::Whose::most : SilenceEvent::Whose::one;
}

}  // namespace

std::string SilenceEvent::name() const {
  if (whose == Whose::one) return sender;
  return whose == Whose::all ? "all senders" : "most senders";
}

std::vector<SilenceEvent> events_of(std::vector<Silence> silences,
                                    const std::vector<HeardSender>& senders) {
  Duration slowest{};
  for (const HeardSender& sender : senders) slowest = std::max(slowest, sender.interval);
  std::ranges::stable_sort(silences, {}, &Silence::from);
  std::vector<std::size_t> by_length(silences.size());
  std::iota(by_length.begin(), by_length.end(), 0UZ);
  std::ranges::stable_sort(by_length, std::greater<>(),
                           [&](std::size_t i) { return silences[i].length(); });
  std::vector<bool> is_taken(silences.size());
  std::vector<std::size_t> last_joined(senders.size(), SIZE_MAX);  // by sender: which silence
  std::vector<SilenceEvent> out;
  for (const std::size_t longest : by_length) {
    if (is_taken[longest]) continue;
    is_taken[longest] = true;
    const Silence& first = silences[longest];
    std::vector<Silence> parts{first};
    std::vector<std::size_t> places;
    last_joined[first.node] = longest;
    const Duration near = std::min(slowest * 2, first.length());
    auto i = static_cast<std::size_t>(
        std::ranges::lower_bound(silences, first.from - near, {}, &Silence::from) -
        silences.begin());
    for (; i < silences.size() && silences[i].from <= first.from + near; ++i) {
      const Silence& other = silences[i];
      const Duration apart = std::max(other.from - first.from, first.from - other.from);
      if (is_taken[i] || last_joined[other.node] == longest ||
          other.length() * 2 < first.length() || other.to <= first.from || other.from >= first.to ||
          apart > std::max(senders[first.node].interval, senders[other.node].interval) * 2)
        continue;
      last_joined[other.node] = longest;
      parts.push_back(other);
      places.push_back(i);
    }
    const SilenceEvent::Whose whose = whose_silence(parts, senders, out);
    if (whose == SilenceEvent::Whose::one) {
      parts = std::vector{first};
    } else {
      for (const std::size_t place : places) is_taken[place] = true;
      std::ranges::stable_sort(parts, std::greater<>(), &Silence::length);
    }
    out.push_back({whose, senders[first.node].name, std::move(parts)});
  }
  return out;
}

}  // namespace flatline::study
