// Passes a question over one connection, and its answer over another. Each connection tells at once
// what becomes of a message, so it only has to get its messages in the order of time.
#include "world/asked_connections.hpp"

#include <algorithm>
#include <utility>

namespace flatline::world {
namespace {

// No other message of the link from the monitor has such a number.
constexpr std::uint64_t kFirstQuestion = std::uint64_t{5} << 61;
// The node asks a little more slowly than the monitor, so that a run meets all phases of the two.
constexpr std::int64_t kSlower = 61;

}  // namespace

AskedConnections::AskedConnections(OneWayConnection answers, QuestionPath questions,
                                   const random::StreamFactory& streams, SimInstant begin)
    : to_monitor_{std::move(answers)},
      to_node_{{std::move(questions.link), std::move(questions.back), streams, begin},
               kFirstQuestion},
      crashes_(std::move(questions.answerer_crashes)),
      interval_(questions.mutual_interval),
      period_(interval_ + interval_ / kSlower),
      next_question_(period_.ns > 0 ? begin : SimInstant::never()) {}

const Passage& AskedConnections::Way::write(SimInstant t, std::int64_t bytes) {
  if (std::exchange(written, t) != t) last = connection.transmit(t, number++, bytes);
  return last;
}

void AskedConnections::ask_back(SimInstant until) {
  for (; next_question_ <= std::min(until, awake_until_); next_question_ += period_) {
    const Passage& question = to_monitor_.write(next_question_);
    if (question.fate == Fate::delivered) due_answers_.push(next_question_ + question.waited);
  }
}

// Writes the traffic of the other direction up to `t`.
void AskedConnections::catch_up(SimInstant t) {
  ask_back(t);
  for (; !due_answers_.empty() && *due_answers_.begin() <= t;
       due_answers_.drop_before(due_answers_.begin() + 1))
    to_node_.write(std::max(to_node_.written, *due_answers_.begin()));
}

Passage AskedConnections::transmit(SimInstant t, std::int64_t bytes) {
  if (interval_.ns > 0) {
    for (Way* way : {&to_monitor_, &to_node_})
      way->connection.expect({t, interval_}, {next_question_, period_});
  }
  catch_up(t);
  // A node that has not answered for a while was paused or down, so it has not asked either.
  if (next_question_ <= t) next_question_ += period_ * ((t - next_question_).ns / period_.ns + 1);
  const Passage question = to_node_.write(t);
  const SimInstant crash = crashes_.next_start(t);
  const SimInstant answered = std::max({t, t + question.waited, to_monitor_.written});
  awake_until_ = std::min(std::max(answered, t + period_ * 2), crash - nanoseconds(1));
  if (question.fate != Fate::delivered) return question;
  if (answered == t) return to_monitor_.write(t, bytes);
  // Whatever the answer meets later, the question has begun the silence.
  Passage answer{question.held_up_by == Fate::cut ? Fate::cut : Fate::lost, {}, {}};
  if (answered >= crash) return answer;
  ask_back(answered);
  if (const Passage& late = to_monitor_.write(answered); late.fate == Fate::delivered)
    answer = {Fate::delivered, late.arrival, {}, answer.fate, late.waited + (answered - t)};
  return answer;
}

void AskedConnections::transmit_run(std::span<const SimInstant> sent, std::int64_t bytes,
                                    std::span<SimInstant> arrival, Incidents& incidents) {
  for (std::size_t i = 0; i < sent.size(); ++i)
    note_passage(transmit(sent[i], bytes), i, arrival, incidents);
}

SimInstant AskedConnections::next_interruption(SimInstant t) {
  catch_up(t);
  return std::min(to_monitor_.connection.next_interruption(t),
                  to_node_.connection.next_interruption(t));
}

}  // namespace flatline::world
