#pragma once
// A connection that carries the messages of one link. A link must say at once what becomes of a
// message, so after a loss the connection is simulated ahead until the message is through.

#include <cstdint>
#include <optional>
#include <utility>

#include "world/connection.hpp"

namespace flatline::world {

/// Enters what has become of message `i` of a run.
inline void note_passage(const Passage& passage, std::size_t i, std::span<SimInstant> arrival,
                         Incidents& incidents) {
  arrival[i] = passage.fate == Fate::delivered ? passage.arrival : SimInstant::never();
  if (passage.held_up_by == Fate::delivered) return;
  incidents.late.push_back(i);
  incidents.waited.push_back(passage.waited);
}

class OneWayConnection {
 public:
  OneWayConnection(LinkParts out, ReturnPath back, const random::StreamFactory& streams,
                   SimInstant begin);

  /// As Link::transmit().
  Passage transmit(SimInstant t, std::uint64_t index, std::int64_t bytes) {
    if (redial_) keep_alive(t);
    Passage passage;
    if (send_calmly({&t, 1}, index, &passage.arrival) == 0) [[unlikely]]
      passage = transmit_by_steps(t, index, bytes);
    if (redial_) redial_->note(t, passage);
    return passage;
  }
  /// As Link::transmit_run(). REQUIRES: the reader does not redial.
  void transmit_run(std::span<const SimInstant> sent, std::uint64_t first, std::int64_t bytes,
                    std::span<SimInstant> arrival, Incidents& incidents);
  /// As Link::next_interruption().
  [[nodiscard]] SimInstant next_interruption(SimInstant t);

  /// Messages at an even pace.
  struct Series {
    SimInstant one{};
    Duration pace{};  ///< 0: there are none.

    [[nodiscard]] SimInstant after(SimInstant t) const {
      if (pace.ns <= 0) return SimInstant::never();
      const Duration since{(t - one).ns % pace.ns};
      return t - since + (since.ns < 0 ? Duration{} : pace);
    }
  };
  /// Tells when later messages will come, if they belong to two series.
  void expect(Series one, Series other) { expected_ = {one, other}; }

 private:
  // etcd's streams (rafthttp): a reader that gets nothing for 5 s dials again, and what has waited
  // is lost. So that only a broken stream is that silent, an idle one has heartbeats of its own.
  struct Redial {
    static constexpr Duration kReadTimeout = seconds(5), kIdleBeat = kReadTimeout / 3;

    void note(SimInstant sent, const Passage& passage) {
      written = sent;
      if (passage.fate == Fate::delivered) read = passage.arrival;
    }

    SimInstant written{}, read{};  // the last message
    bool is_dialling = false;      // the next attempt begins at ahead_
  };
  void keep_alive(SimInstant t);
  void dial();
  bool passes(std::size_t end);
  bool asks();
  bool redial(SimInstant until);

  Passage transmit_by_steps(SimInstant t, std::optional<std::uint64_t> index, std::int64_t bytes);
  std::size_t send_calmly(std::span<const SimInstant> sent, std::uint64_t first,
                          SimInstant* arrival);
  void catch_up(SimInstant t);
  bool take_step();
  bool run_ahead(SimInstant t, std::int64_t bytes);
  [[nodiscard]] Passage late(SimInstant t) const;

  Tcp law_;
  std::shared_ptr<SimInstant> connected_;
  bool only_answers_;
  Connection connection_;
  TimelineView crashes_;
  SimInstant next_crash_ = SimInstant::before_all();
  SimInstant ahead_ = SimInstant::before_all();  // how far it was simulated for a late message
  bool has_failed_ = false;  // that message never arrives, nor does any that is sent before ahead_
  SimInstant first_message_{};
  std::int64_t messages_ = 0;
  std::optional<Redial> redial_;
  std::optional<std::pair<Series, Series>> expected_;
};

}  // namespace flatline::world
