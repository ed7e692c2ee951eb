#pragma once
// The failure detector of knet, which lies below corosync's token: one member's view of its links.
// The rules are those of libknet 1.25 (threads_heartbeat.c, threads_rx.c, threads_pmtud.c), with
// corosync's values.

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "flatline/base/time.hpp"

namespace flatline::protocol {

/// knet looks at its links at each tick. This class makes up for the ticks when it is asked.
class KnetLinks {
 public:
  /// `tick` is the time of any tick up to now.
  KnetLinks(std::size_t members, std::uint32_t self, Duration token_timeout, LocalInstant tick,
            bool are_up)
      : timeout_(token_timeout / 2), tick_(tick), links_(members, {.pongs = are_up ? kPongs : 0}) {
    links_[self].pongs = 0;
  }

  [[nodiscard]] bool is_up(std::uint32_t other, LocalInstant now) {
    return judged(other, now).pongs == kPongs && links_[other].has_mtu;
  }

  // knet searches the largest packet size of each link, when the link comes up and every 30 s. It
  // searches one link at a time, and takes a lost probe for too large. A link that is down before a
  // probe has no size, and stays unused until a later search succeeds.

  struct Probe {
    std::uint32_t to = 0;
    std::uint64_t size = 0;
    LocalInstant until{};  ///< When to call end_probe() if no answer has come.
  };

  /// The probe to send now, if any.
  std::optional<Probe> next_probe(LocalInstant now) {
    if (search_ && search_->waits) return std::nullopt;
    if (search_ && judged(searched_, now).pongs < kPongs) end_search(false, now);
    for (std::size_t i = 0; !search_ && i < links_.size(); ++i) {
      searched_ = static_cast<std::uint32_t>((searched_ + 1) % links_.size());
      const Link& link = judged(searched_, now);
      if (link.pongs == kPongs && link.search_at <= now) search_ = Search{};
    }
    if (!search_) return std::nullopt;
    search_->waits = true;
    return Probe{searched_, search_->size, now + timeout_at(links_[searched_], now)};
  }

  [[nodiscard]] bool awaits(std::uint32_t other, std::uint64_t size) const {
    return search_ && search_->waits && other == searched_ && size == search_->size;
  }

  void end_probe(bool is_answered, LocalInstant now) {
    if (!search_ || !search_->waits) return;
    Search& it = *search_;
    (is_answered ? it.good : it.bad) = it.size;
    it = {it.good, it.bad, (it.good + it.bad) / 2};
    if (it.bad <= it.good + 1) end_search(it.good >= kLeastMtu, now);
  }

  void take_pong(std::uint32_t other, LocalInstant sent, LocalInstant now) {
    Link& link = judged(other, now);
    link.heard = now;
    // knet has a long mean of the round trip, which the answer to an old ping hardly moves.
    if (now - sent < timeout_) link.round_trip = now - sent;
    link.pongs = std::min(kPongs, link.pongs + 1);
  }

 private:
  static constexpr int kPongs = 3;  // bring a link back
  static constexpr Duration kTick = milliseconds(200), kSearchEvery = seconds(30);
  static constexpr std::uint64_t kPingBytes = 100, kLeastMtu = 576, kMtu = 1500;

  struct Search {
    std::uint64_t good = kPingBytes, bad = kMtu + 1, size = kMtu;
    bool waits = false;
  };

  struct Link {
    int pongs = 0;
    LocalInstant heard = LocalInstant::never();  // the last pong, unless the link has fallen since
    LocalInstant fell = LocalInstant::never();
    Duration round_trip{};
    bool has_mtu = true;
    LocalInstant search_at = LocalInstant::before_all();
  };

  void end_search(bool has_mtu, LocalInstant now) {
    links_[searched_].has_mtu = has_mtu;
    if (has_mtu) links_[searched_].search_at = now + kSearchEvery;
    search_.reset();
  }

  // After a link has fallen, its timeout is ten times as long. The factor falls by one each second.
  [[nodiscard]] Duration timeout_at(const Link& link, LocalInstant tick) const {
    constexpr std::int64_t kBackoff = 10;
    const auto second = [&](LocalInstant at) { return (at - tick_).ns / seconds(1).ns; };
    const std::int64_t factor =
        link.fell == LocalInstant::never() ? 1 : kBackoff - (second(tick) - second(link.fell));
    return timeout_ * std::max<std::int64_t>(1, factor) + link.round_trip * 2;
  }

  Link& judged(std::uint32_t other, LocalInstant now) {
    Link& link = links_[other];
    if (link.heard == LocalInstant::never() || now - link.heard < timeout_) return link;
    const std::int64_t ticks = (link.heard + timeout_ - tick_).ns / kTick.ns + 1;
    for (LocalInstant tick = tick_ + kTick * ticks; tick <= now; tick += kTick) {
      if (tick - link.heard < timeout_at(link, tick)) continue;
      link = {0, LocalInstant::never(), tick, link.round_trip, link.has_mtu};
      break;
    }
    return link;
  }

  Duration timeout_;
  LocalInstant tick_;
  std::vector<Link> links_;
  std::optional<Search> search_;
  std::uint32_t searched_ = 0;  // the link of the latest search
};

}  // namespace flatline::protocol
