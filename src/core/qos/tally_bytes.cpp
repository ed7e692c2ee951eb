// One list of what a tally holds serves both ways: `go` is a Writer or a Reader, and is given every
// number in turn. Most numbers are 0, so a run of them takes two bytes.

#include "qos/tally_bytes.hpp"

#include <algorithm>
#include <type_traits>
#include <utility>

namespace flatline::qos {
namespace {

// The most zeros of one run. It bounds what a few damaged bytes can ask for.
constexpr unsigned kLongestRun = 255;

class Writer {
 public:
  template <typename Number>
  void operator()(Number& number) {
    const auto value = static_cast<Wide>(number);
    if (value == 0) {
      if (++zeros_ == kLongestRun) end_run();
      return;
    }
    end_run();
    // The sign goes into the lowest bit, so that small numbers are short on both sides of 0.
    auto rest = static_cast<unsigned __int128>(value) << 1;
    if (value < 0) rest = ~rest;
    for (; rest >= 0x80; rest >>= 7) bytes_ += static_cast<char>(0x80 | (rest & 0x7f));
    bytes_ += static_cast<char>(rest);
  }

  template <typename Value>
  void sized(std::vector<Value>& list) {
    const std::size_t size = list.size();
    (*this)(size);
  }

  std::string take() {
    end_run();
    return std::move(bytes_);
  }

  static constexpr bool kWrites = true;

 private:
  void end_run() {
    if (zeros_ == 0) return;
    bytes_ += '\0';
    bytes_ += static_cast<char>(std::exchange(zeros_, 0u));
  }

  std::string bytes_;
  unsigned zeros_ = 0;
};

// After bytes that cannot be, all numbers are 0 and good() is false.
class Reader {
 public:
  explicit Reader(std::string_view bytes) : rest_(bytes) {}

  template <typename Number>
  void operator()(Number& number) {
    const Wide value = next();
    number = static_cast<Number>(value);
    if (static_cast<Wide>(number) != value) good_ = false;
  }

  template <typename Value>
  void sized(std::vector<Value>& list) {
    std::size_t size = 0;
    (*this)(size);
    // Every element has a number at least.
    if (size > (rest_.size() + 1) * kLongestRun) good_ = false;
    if (good_) list.resize(size);
  }

  void refuse() { good_ = false; }
  [[nodiscard]] bool good() const { return good_; }
  [[nodiscard]] bool at_end() const { return rest_.empty() && zeros_ == 0; }

  static constexpr bool kWrites = false;

 private:
  unsigned char byte() {
    if (rest_.empty()) good_ = false;
    if (!good_) return 0;
    const auto out = static_cast<unsigned char>(rest_.front());
    rest_.remove_prefix(1);
    return out;
  }

  Wide next() {
    if (zeros_ > 0) {
      --zeros_;
      return 0;
    }
    unsigned char part = byte();
    if (part == 0) {
      zeros_ = byte();
      if (zeros_ == 0) good_ = false;
      if (good_) --zeros_;
      return 0;
    }
    unsigned __int128 value = part & 0x7f;
    for (unsigned shift = 7; part >= 0x80; shift += 7) {
      part = byte();
      if (shift > 126) good_ = false;
      if (!good_) return 0;
      value |= static_cast<unsigned __int128>(part & 0x7f) << shift;
    }
    const auto half = static_cast<Wide>(value >> 1);
    return (value & 1) != 0 ? ~half : half;
  }

  std::string_view rest_;
  unsigned zeros_ = 0;
  bool good_ = true;
};

template <typename Go>
void exchange(Go& go, RowBatch& batch) {
  go(batch.mistakes);
  go(batch.ended);
  go(batch.ended_ns);
  go(batch.suspected_ns);
  go(batch.unknown_ns);
  go(batch.never_ns);
  go(batch.already_ns);
  go(batch.unseen_ns);
  go(batch.detection_twice);
  batch.detection.exchange(go);
  go(batch.crashes_detected);
  go(batch.crash_detection_ns);
  go(batch.missed);
  go(batch.censored);
  go(batch.gray_detected);
  go(batch.gray_detection_ns);
  go(batch.gray_missed);
}

template <typename Go>
void exchange(Go& go, CurveBatch& batch) {
  go(batch.span_ns);
  go(batch.detection_twice);
  batch.detection.exchange(go);
  go(batch.slope_sum);
  go(batch.fraction_sum);
  go(batch.sampled_ns);
}

template <typename Go>
void exchange(Go& go, CommonBatch& batch) {
  go(batch.both_up_ns);
  go(batch.span_ns);
  go(batch.heartbeats);
  go(batch.delivered);
  go(batch.failed_probes);
  go(batch.replaced);
  go(batch.replaced_late);
  go(batch.two_lead_ns);
  go(batch.no_leader_ns);
}

template <typename Go, typename Value>
void exchange(Go& go, std::vector<Value>& list) {
  go.sized(list);
  for (Value& value : list) {
    if constexpr (std::is_arithmetic_v<Value>) {
      go(value);
    } else {
      exchange(go, value);
    }
  }
}

template <typename Go>
void exchange(Go& go, RowTally& row) {
  exchange(go, row.batches);
  go(row.detection_max_ns);
  exchange(go, row.upwards);
  go(row.upwards_max_ns);
  for (std::int64_t& cause : row.causes) go(cause);
  go(row.notice.sooner_ns);
  go(row.notice.after_ns);
  go(row.lasting);
}

template <typename Go>
void exchange(Go& go, CurveRows& curve) {
  exchange(go, curve.rows);
  exchange(go, curve.shift);
  go(curve.sloped);
  exchange(go, curve.factor);
}

template <typename Go>
void exchange(Go& go, Mistake& mistake) {
  go(mistake.replication);
  go(mistake.start.ns);
  go(mistake.end.ns);
  go(mistake.monitored.value);
  go(mistake.monitor.value);
  auto cause = static_cast<std::size_t>(mistake.cause);
  go(cause);
  mistake.cause = static_cast<Cause>(cause < kCauses ? cause : 0);
}

// What a row holds depends on how its mistakes came, so only the first are given, in order.
template <typename Go>
void exchange(Go& go, FirstMistakes& mistakes) {
  std::size_t limit = mistakes.limit(), rows = mistakes.rows();
  std::vector<std::vector<Mistake>> lists(rows);
  if constexpr (Go::kWrites) {
    for (std::size_t row = 0; row < rows; ++row) lists[row] = mistakes.of(row);
  }
  go(limit);
  exchange(go, lists);
  if constexpr (!Go::kWrites) {
    mistakes = FirstMistakes(lists.size(), limit);
    for (std::size_t row = 0; row < lists.size() && limit > 0; ++row) {
      for (const Mistake& mistake : lists[row]) mistakes.add(row, mistake);
    }
  }
}

template <typename Go>
void exchange(Go& go, Tally& tally) {
  exchange(go, tally.rows);
  exchange(go, tally.common);
  exchange(go, tally.of_nodes);
  go(tally.pair_rows);
  go(tally.first_batch);
  go(tally.all_batches);
  exchange(go, tally.curves);
  exchange(go, tally.first_mistakes);
  exchange(go, tally.node_messages);
  go(tally.messages);
  go(tally.bytes);
  auto team = static_cast<std::size_t>(tally.team);
  go(team);
  tally.team = static_cast<Team>(std::min(team, static_cast<std::size_t>(Team::leases)));
  // This is written only if it is set, so the bytes of the first release stay valid.
  if constexpr (Go::kWrites) {
    if (tally.sampled) go(tally.sampled);
  } else if (!go.at_end()) {
    go(tally.sampled);
    if (!tally.sampled) go.refuse();
  }
}

}  // namespace

std::string to_bytes(const Tally& tally) {
  Writer writer;
  exchange(writer, const_cast<Tally&>(tally));  // a writer changes nothing
  return writer.take();
}

std::optional<Tally> tally_of(std::string_view bytes) {
  Reader reader(bytes);
  Tally tally;
  exchange(reader, tally);
  if (!reader.good() || !reader.at_end()) return std::nullopt;
  return tally;
}

}  // namespace flatline::qos
