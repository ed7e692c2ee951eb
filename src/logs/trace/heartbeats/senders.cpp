// Splits a file's heartbeats by sender, and stores them compactly as varints of differences.

#include "trace/heartbeats/senders.hpp"

#include "trace/heartbeats/source.hpp"

namespace flatline::trace {
namespace {

// Flags for the fields that an arrival has besides its time.
constexpr std::int64_t kHasSeq = 1, kFollows = 2, kHasSent = 4, kHasWaited = 8, kSkips = 16;

std::int64_t difference(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) - static_cast<std::uint64_t>(b));
}

std::int64_t sum(std::int64_t a, std::int64_t b) {
  return static_cast<std::int64_t>(static_cast<std::uint64_t>(a) + static_cast<std::uint64_t>(b));
}

}  // namespace

// A zigzag varint: seven bits a byte, with the sign in the lowest bit.
void PackedArrivals::put(std::int64_t value) {
  std::uint64_t rest =
      static_cast<std::uint64_t>(value) << 1 ^ static_cast<std::uint64_t>(value >> 63);
  for (; rest >= 128; rest >>= 7) bytes_ += static_cast<char>(rest | 128);
  bytes_ += static_cast<char>(rest);
}

std::int64_t PackedArrivals::Cursor::take() {
  std::uint64_t value = 0;
  for (unsigned shift = 0;; shift += 7) {
    const auto byte = static_cast<unsigned char>(all_->bytes_[at_++]);
    value |= std::uint64_t{byte & 127u} << shift;
    if (byte < 128) break;
  }
  return static_cast<std::int64_t>(value >> 1 ^ (0 - (value & 1)));
}

void PackedArrivals::add(const ArrivalAt& one) {
  const Arrival& arrival = one.arrival;
  const std::int64_t seq = arrival.seq.value_or(0), last_seq = last_.arrival.seq.value_or(0);
  const bool follows = arrival.seq && seq == sum(last_seq, 1);
  const std::int64_t skipped = difference(arrival.skipped, last_.arrival.skipped);
  put((arrival.seq ? kHasSeq : 0) | (follows ? kFollows : 0) | (arrival.sent ? kHasSent : 0) |
      (arrival.waited ? kHasWaited : 0) | (skipped != 0 ? kSkips : 0));
  put(difference(arrival.at.ns, last_.arrival.at.ns));
  put(difference(one.line, last_.line));
  if (arrival.seq && !follows) put(difference(seq, last_seq));
  if (arrival.sent) {
    const std::int64_t delay_ns = difference(arrival.at.ns, arrival.sent->ns);
    put(difference(delay_ns, delay_ns_));
    delay_ns_ = delay_ns;
  }
  if (arrival.waited) put(arrival.waited->ns);
  if (skipped != 0) put(skipped);
  last_ = one;
  if (!arrival.seq) last_.arrival.seq = last_seq;
  ++size_;
}

std::optional<ArrivalAt> PackedArrivals::Cursor::next() {
  if (at_ == all_->bytes_.size()) return std::nullopt;
  const std::int64_t parts = take();
  Arrival& arrival = last_.arrival;
  arrival.at.ns = sum(arrival.at.ns, take());
  last_.line = sum(last_.line, take());
  const std::int64_t last_seq = arrival.seq.value_or(0);
  if ((parts & kHasSeq) != 0) arrival.seq = sum(last_seq, (parts & kFollows) != 0 ? 1 : take());
  if ((parts & kHasSent) != 0) {
    delay_ns_ = sum(delay_ns_, take());
    arrival.sent = LocalInstant{difference(arrival.at.ns, delay_ns_)};
  }
  arrival.waited.reset();
  if ((parts & kHasWaited) != 0) arrival.waited = Duration{take()};
  if ((parts & kSkips) != 0) arrival.skipped = sum(arrival.skipped, take());
  ArrivalAt out = last_;
  if ((parts & kHasSeq) == 0) {
    out.arrival.seq.reset();
    arrival.seq = last_seq;
  }
  if ((parts & kHasSent) == 0) out.arrival.sent.reset();
  return out;
}

Result<std::vector<std::shared_ptr<const SenderTrace>>> read_senders(
    const std::string& path, const ArrivalOptions& options) {
  Result<Opened> opened = open_trace(path, !names_columns(options));
  if (!opened) return opened.problems();
  return read_senders(std::move(opened).value(), options);
}

Result<std::vector<std::shared_ptr<const SenderTrace>>> read_senders(
    Opened opened, const ArrivalOptions& options) {
  const std::string path = opened.lines.path();
  const Result<std::unique_ptr<Source>> source = open_source(std::move(opened), options, true);
  if (!source) return source.problems();
  Source& reader = *source.value();
  std::vector<std::shared_ptr<SenderTrace>> senders;
  std::size_t bytes = 0;
  bool too_many = false;
  const auto do_not_fit = [&] {
    return file_problem(path,
                        "the heartbeats of its senders take more than " +
                            std::to_string(kMostPackedBytes >> 20) + " MiB of memory",
                        "a shorter part of the file, or one of its senders (--target)");
  };
  while (true) {
    const Result<std::optional<Arrival>> read = reader.next();
    if (!read) return read.problems();
    if (!read.value()) break;
    const Arrival& arrival = *read.value();
    while (senders.size() <= arrival.sender) senders.push_back(std::make_shared<SenderTrace>());
    if (too_many && senders.size() > 1) return do_not_fit();
    if (too_many) continue;
    PackedArrivals& packed = senders[arrival.sender]->arrivals;
    const std::size_t before = packed.bytes();
    packed.add({arrival, reader.line()});
    bytes += packed.bytes() - before;
    if (bytes <= kMostPackedBytes) continue;
    too_many = true;
    if (senders.size() == 1) senders.front()->arrivals = {};
  }
  if (too_many && senders.size() > 1) return do_not_fit();
  if (too_many) return std::vector<std::shared_ptr<const SenderTrace>>();
  for (std::size_t i = 0; i < senders.size(); ++i) {
    senders[i]->name = reader.senders()[i];
    senders[i]->facts = reader.facts_of(i);
  }
  // All rows of a sender may have failed.
  std::erase_if(senders, [&](const auto& one) {
    return one->arrivals.size() == 0 && one->facts.lost_rows > 0 && !one->facts.doubts.empty();
  });
  for (std::size_t i = 1; i < senders.size(); ++i) senders[i]->facts.repairs.clear();
  return std::vector<std::shared_ptr<const SenderTrace>>(senders.begin(), senders.end());
}

}  // namespace flatline::trace
