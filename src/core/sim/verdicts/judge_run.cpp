// The detectors take in a run of heartbeats, and write where their lines lie after each.

#include <algorithm>
#include <bit>
#include <utility>

#include "base/lanes.hpp"
#include "sim/verdicts/judge.hpp"

namespace flatline::sim {
namespace {

constexpr std::size_t kListedAtOnce = 8;

}  // namespace

JudgeScratch::JudgeScratch(const Panel& panel)
    : lines_now(panel.lines()),
      base(panel.lines()),
      slope(panel.lines()),
      sloped(panel.lines()),
      lines(panel.lines()),
      sources(panel.lines()),
      bounds(panel.lines()),
      notes(panel.first_line().size() - 1) {
  // Every line has a setting on it, and every setting a row.
  for (const Curve& curve : panel.curves()) sloped[curve.line] = curve.sloped;
}

void JudgeScratch::make_room(std::size_t n) {
  if (sent.size() >= n + 1) return;
  sent.resize(n + 1);
  at.resize(n + 1);
  steps_.resize(n / 64 + 2);
  listed_steps_.resize(n + 1 + kListedAtOnce);
  for (std::size_t l = 0; l < base.size(); ++l) {
    base[l].resize(n + 1);
    if (sloped[l]) slope[l].resize(n + 1);
    lines[l] = {base[l].data() + 1, sloped[l] ? slope[l].data() + 1 : nullptr};
  }
}

void JudgeScratch::begin(const Run& run, SimInstant newest_sent, SimInstant taken_in) {
  const std::size_t n = run.at.size();
  make_room(n);
  sent[0] = {newest_sent.ns};
  at[0] = {taken_in.ns};
  sent[1] = {run.sent[0].ns};
  at[1] = {run.at[0].ns};
  const auto longest = lanes::run([from_sent = run.sent.data(), from_at = run.at.data(), n,
                                   to_sent = sent.data(), to_at = at.data()] {
    std::int64_t gap = to_at[1].ns - to_at[0].ns;
    std::int64_t delay = std::max(to_at[0].ns - to_sent[0].ns, to_at[1].ns - to_sent[1].ns);
    for (std::size_t i = 1; i < n; ++i) {
      const std::int64_t left = from_sent[i].ns, came = from_at[i].ns;
      gap = std::max(gap, came - from_at[i - 1].ns);
      delay = std::max(delay, came - left);
      to_sent[i + 1].ns = left;
      to_at[i + 1].ns = came;
    }
    return std::pair(gap, delay);
  });
  longest_gap = {longest.first};
  longest_delay = {longest.second};
}

void JudgeScratch::write_all(std::size_t l) {
  write(l, 1, sources[l].run.at.size() + 1);
  sources[l].family = nullptr;
}

void JudgeScratch::write_before(std::size_t l, std::span<std::size_t> steps) {
  if (has_all(l)) return;
  // A family counts its beats from 0.
  for (std::size_t& t : steps) t -= 2;
  sources[l].family->write_lines(sources[l].run, sources[l].line, steps, lines[l]);
  for (std::size_t& t : steps) t += 2;
}

void JudgeScratch::clear_steps(std::size_t n) {
  std::fill_n(steps_.begin(), n / 64 + 1, std::uint64_t{0});
  step_at(n + 1);
}

std::span<std::size_t> JudgeScratch::list_steps(std::size_t first, std::size_t n) {
  first = next_step(first);
  if (first > n) return {};
  return lanes::run([=, steps = steps_.data(), list = listed_steps_.data()] {
    std::size_t count = 0;
    std::uint64_t wanted = ~std::uint64_t{0} << ((first - 1) % 64);
    for (std::size_t w = (first - 1) / 64; w <= n / 64; ++w) {
      std::uint64_t word = steps[w] & std::exchange(wanted, ~std::uint64_t{0});
      const std::size_t end = count + static_cast<std::size_t>(std::popcount(word));
      // Some too many are written, because nobody can predict how many there are.
      for (; count < end; count += kListedAtOnce) {
        for (std::size_t i = 0; i < kListedAtOnce; ++i, word &= word - 1)
          list[count + i] = w * 64 + static_cast<std::size_t>(std::countr_zero(word)) + 1;
      }
      count = end;
    }
    return std::span(list, count - 1);  // without n + 1
  });
}

void Judge::observe_run(Verdicts& verdicts, const Run& run, SimInstant newest_sent,
                        SimInstant taken_in, Incarnation incarnation) const {
  const std::size_t n = run.at.size();
  JudgeScratch& room = *room_;
  room.begin(run, newest_sent, taken_in);
  room.next_stall = stalls_->start_after(run.at.front());
  for (std::size_t c = 0; c < panel_->curves().size(); ++c) {
    const std::size_t line = panel_->curves()[c].line;
    room.base[line][0] = verdicts.curves[c].line.base;
    if (room.sloped[line]) room.slope[line][0] = verdicts.curves[c].line.slope;
  }
  const std::span<const LocalInstant> stamps =
      run.stamps.empty() ? std::span(room.sent).subspan(1, n) : run.stamps;
  const std::vector<std::size_t>& first_line = panel_->first_line();
  for (std::size_t f = 0; f < verdicts.families.size(); ++f) {
    const detect::Beats beats{shown_in_run(f, n), run.seq, stamps};
    const std::size_t first = first_line[f], lines = first_line[f + 1] - first;
    detect::Family& family = *verdicts.families[f];
    detect::Sliding* sliding = plain_clock_ ? family.sliding() : nullptr;
    if (sliding == nullptr ||
        !sliding->slide(beats, incarnation, room.notes[f], {room.bounds.data() + first, lines})) {
      sliding = nullptr;
      family.observe_run(beats, incarnation, {room.lines.data() + first, lines});
    }
    for (std::size_t l = 0; l < lines; ++l)
      room.sources[first + l] = {sliding, {beats.at, &room.notes[f]}, l};
  }
}

void Judge::resume(Verdicts& verdicts, const Run& last, std::int64_t passed,
                   Incarnation incarnation) const {
  const detect::Observation first{
      detect::ObservationKind::heartbeat, incarnation, last.seq[0], {last.sent[0].ns}, true};
  for (const auto& family : verdicts.families) family->resume({last.at[0].ns}, first, passed);
  if (last.at.size() > 1) {
    observe_run(verdicts, {last.sent.subspan(1), last.at.subspan(1), last.seq.subspan(1)},
                last.sent[0], last.at[0], incarnation);
  }
  const detect::Line* const lines = read_lines(verdicts);
  for (std::size_t c = 0; c < verdicts.curves.size(); ++c)
    verdicts.curves[c].line = lines[panel_->curves()[c].line];
  verdicts.observed_at = last.at.back();
  find_earliest(verdicts);
}

}  // namespace flatline::sim
