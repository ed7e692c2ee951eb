// Picks the heartbeats out of captured packets. The receiver is the endpoint that gets the most
// regularly spaced packets at the start of the capture. Replies are preferred to requests.

#include "trace/heartbeats/packets.hpp"

#include <algorithm>
#include <deque>
#include <map>
#include <set>
#include <vector>

#include "trace/heartbeats/numbering.hpp"

namespace flatline::trace {
namespace {

// This many packets are read ahead to decide which packets are heartbeats.
constexpr std::size_t kLookedAtPackets = 20'000;

// A packet passes all interfaces of a host within this time.
constexpr std::int64_t kCopyWithinNs = 1'000'000;

/// The packets from one endpoint to another.
struct Flow {
  std::vector<std::int64_t> times;
  bool is_doubled = false;  // most packets were captured more than once

  void drop_copies();
  [[nodiscard]] std::int64_t usual_gap() const;
  // How many packets follow their predecessor at about the usual interval.
  [[nodiscard]] std::size_t regular() const;
  [[nodiscard]] bool answers(const Flow& questions) const;
};

void Flow::drop_copies() {
  constexpr std::size_t kMostCopies = 5;
  Flow once;
  for (const std::int64_t at : times) {
    if (once.times.empty() || at - once.times.back() >= kCopyWithinNs) once.times.push_back(at);
  }
  const std::size_t kept = once.times.size();
  is_doubled = kept * 3 <= times.size() * 2 && kept * kMostCopies >= times.size() &&
               once.usual_gap() > 5 * kCopyWithinNs;
  if (is_doubled) times = std::move(once.times);
}

std::int64_t Flow::usual_gap() const {
  if (times.size() < 3) return 0;
  std::vector<std::int64_t> gaps;
  for (std::size_t i = 1; i < times.size(); ++i) gaps.push_back(times[i] - times[i - 1]);
  const auto middle = gaps.begin() + static_cast<std::ptrdiff_t>(gaps.size() / 2);
  std::nth_element(gaps.begin(), middle, gaps.end());
  return *middle;
}

std::size_t Flow::regular() const {
  constexpr std::int64_t kShortest = 1'000'000;
  const std::int64_t usual = usual_gap();
  if (usual < kShortest) return 0;
  std::size_t count = 0;
  for (std::size_t i = 1; i < times.size(); ++i) {
    const std::int64_t gap = times[i] - times[i - 1];
    if (gap > usual / 2 && gap < usual + usual / 2) ++count;
  }
  return count;
}

// Whether this flow answers `questions`: each packet has its own request before it, and most follow
// that request closely.
bool Flow::answers(const Flow& questions) const {
  const std::int64_t soon = questions.usual_gap() / 4;
  std::size_t asked = 0, answered = 0, prompt = 0;
  for (const std::int64_t at : times) {
    while (asked < questions.times.size() && questions.times[asked] <= at) ++asked;
    // The capture may begin between a request and its reply.
    if (asked == 0) continue;
    if (++answered > asked) return false;
    if (at - questions.times[asked - 1] < soon) ++prompt;
  }
  return prompt * 4 > times.size() * 3;
}

/// What one endpoint gets, by sender.
struct Received {
  std::map<Endpoint, Flow> from;
  std::size_t count = 0;
};
/// By receiver, and by whether the packets are echo replies.
using Traffic = std::map<std::pair<Endpoint, bool>, Received>;

Traffic traffic_of(const std::deque<Packet>& packets) {
  Traffic out;
  for (const Packet& packet : packets) {
    if (!packet.is_empty)
      out[{packet.to, packet.is_reply}].from[packet.from].times.push_back(packet.at_ns);
  }
  for (auto& [to, what] : out) {
    for (auto& [from, flow] : what.from) {
      flow.drop_copies();
      what.count += flow.times.size();
    }
  }
  return out;
}

class Packets : public Source {
 public:
  Packets(std::unique_ptr<PacketReader> packets, Format format, std::string target)
      : packets_(std::move(packets)), target_(std::move(target)) {
    facts_.format = format;
    senders_.clear();
  }

  std::optional<Problems> begin();
  Result<std::optional<Arrival>> next_arrival() override;
  [[nodiscard]] std::int64_t line() const override { return line_; }

 private:
  /// The last heartbeat of a sender.
  struct Last {
    std::int64_t at_ns = 0;
    std::size_t device = 0;
    bool any = false;
  };

  void choose_receiver(const Traffic& received);
  void choose_ways_back(const Traffic& received);
  [[nodiscard]] bool goes_back(const Packet& packet) const;
  [[nodiscard]] bool is_copy(const Packet& packet, const Last& last) const;
  void choose_names();
  [[nodiscard]] bool is_heartbeat(const Packet& packet) const;
  std::optional<std::size_t> sender_of(const Packet& packet);
  Result<std::optional<Packet>> next_packet();
  Result<std::optional<Arrival>> finish();

  std::unique_ptr<PacketReader> packets_;
  std::string target_;
  std::deque<Packet> ahead_;
  Endpoint receiver_;
  std::set<Endpoint> peers_;  // endpoints to which the receiver sends heartbeats
  bool several_peers_ = false;
  std::set<std::pair<Endpoint, Endpoint>> doubled_;  // flows, by sender and receiver
  bool replies_ = false;                             // the heartbeats are echo replies
  bool with_ports_ = false;                          // several senders share an address
  std::string name_;
  std::map<std::string, std::size_t, std::less<>> places_;
  std::vector<Last> last_;
  std::vector<Numbering> numbers_;  // by sender, for ICMP echoes
  std::int64_t others_ = 0, line_ = 0;
  bool ended_ = false;
};

void Packets::choose_receiver(const Traffic& received) {
  const Received* best = nullptr;
  std::size_t most = 0;
  for (const auto& [to, what] : received) {
    std::size_t regular = 0;
    for (const auto& [from, flow] : what.from) regular += flow.regular();
    if (best != nullptr && (regular < most || (regular == most && what.count <= best->count)))
      continue;
    best = &what;
    most = regular;
    receiver_ = to.first;
    replies_ = to.second;
  }
  if (best == nullptr || best->from.size() != 1) return;
  // Requests are sent whether or not the peer is alive. So if there are replies, use those.
  const Endpoint& only = best->from.begin()->first;
  for (const bool reply : {true, false}) {
    const auto back = received.find({only, reply});
    if (back == received.end() || (replies_ && !reply)) continue;
    const auto answers = back->second.from.find(receiver_);
    if (answers == back->second.from.end()) continue;
    const std::size_t count = answers->second.times.size();
    const bool of_echoes = reply && !replies_;
    const bool are_late = count == best->count && answers->second.regular() < most &&
                          answers->second.answers(best->from.begin()->second);
    if (of_echoes || are_late || (count < best->count && count * 2 > best->count)) {
      receiver_ = only;
      replies_ = reply;
      return;
    }
  }
}

// In BFD and the like, both sides send on their own timers, to one port or over one connection.
// Finds the peers whose reverse flow is also heartbeats.
void Packets::choose_ways_back(const Traffic& received) {
  const auto forth = received.find({receiver_, replies_});
  if (forth == received.end()) return;
  std::set<std::string_view> senders, peers;
  for (const auto& [from, flow] : forth->second.from) senders.insert(from.address());
  bool has_answers = false;
  for (const auto& [to, what] : received) {
    const Endpoint& peer = to.first;
    if (to.second != replies_ || peer == receiver_ || !senders.contains(peer.address())) continue;
    const auto other = forth->second.from.find(peer);
    for (const auto& [from, flow] : what.from) {
      if (from.address() != receiver_.address() || flow.regular() * 2 <= flow.times.size())
        continue;
      const bool is_reverse = from == receiver_ && other != forth->second.from.end();
      if (is_reverse && !replies_ && (flow.answers(other->second) || other->second.answers(flow))) {
        has_answers = true;
      } else if (is_reverse || peer.port() == receiver_.port()) {
        peers_.insert(peer);
        peers.insert(peer.address());
      }
    }
  }
  several_peers_ = peers.size() > 1;
  if (has_answers) {
    facts_.notes.push_back("packets are taken for requests and answers: only those to " +
                           std::string(receiver_.address()) + " are read");
  }
}

bool Packets::goes_back(const Packet& packet) const {
  return packet.from.address() == receiver_.address() && peers_.contains(packet.to);
}

bool Packets::is_heartbeat(const Packet& packet) const {
  return !packet.is_empty && packet.is_reply == replies_ &&
         (packet.to == receiver_ || goes_back(packet));
}

// Heartbeats that were delayed also arrive together, but on the same interface.
bool Packets::is_copy(const Packet& packet, const Last& last) const {
  if (!last.any || std::abs(packet.at_ns - last.at_ns) >= kCopyWithinNs) return false;
  return packet.device != 0 ? packet.device != last.device
                            : doubled_.contains({packet.from, packet.to});
}

// A sender's port changes when it restarts. So ports tell senders apart only if several are in use
// at the same time.
void Packets::choose_names() {
  struct Span {
    std::int64_t first = 0, last = 0;
  };
  std::map<std::string, std::map<std::int32_t, Span>, std::less<>> ports;
  for (const Packet& packet : ahead_) {
    if (!is_heartbeat(packet) || goes_back(packet)) continue;
    auto& of = ports[std::string(packet.from.address())];
    const auto [at, is_new] = of.emplace(packet.from.port(), Span{packet.at_ns, packet.at_ns});
    if (!is_new) at->second.last = packet.at_ns;
  }
  for (const auto& [address, spans] : ports) {
    for (const auto& [port, one] : spans) {
      for (const auto& [other_port, other] : spans) {
        if (port != other_port && one.first < other.last && other.first < one.last)
          with_ports_ = true;
      }
    }
  }
}

std::optional<std::size_t> Packets::sender_of(const Packet& packet) {
  name_ = packet.from.address();
  const bool is_back = goes_back(packet);
  const bool needs_port = is_back ? packet.to.address() == name_ : with_ports_;
  if (needs_port && packet.from.port() >= 0) name_ += ":" + std::to_string(packet.from.port());
  if (is_back && several_peers_) name_.append(" to ").append(packet.to.address());
  if (!target_.empty() && name_ != target_ && packet.from.address() != target_) {
    if (places_.size() < 20) places_.emplace(name_, senders_.size());
    return std::nullopt;
  }
  const auto [at, is_new] = places_.emplace(name_, senders_.size());
  if (is_new) {
    senders_.push_back(name_);
    last_.push_back({packet.at_ns, packet.device, false});
    numbers_.emplace_back(false);
  }
  return at->second;
}

std::optional<Problems> Packets::begin() {
  while (ahead_.size() < kLookedAtPackets) {
    Result<std::optional<Packet>> packet = packets_->next();
    if (!packet) return packet.problems();
    if (!packet.value()) {
      ended_ = true;
      break;
    }
    ahead_.push_back(*packet.value());
  }
  const Traffic traffic = traffic_of(ahead_);
  choose_receiver(traffic);
  choose_ways_back(traffic);
  for (const auto& [to, what] : traffic) {
    for (const auto& [from, flow] : what.from) {
      if (flow.is_doubled) doubled_.emplace(from, to.first);
    }
  }
  if (std::ranges::none_of(ahead_, [&](const Packet& one) { return is_heartbeat(one); }))
    return Problems{packets_->problem("the file holds no packets between hosts",
                                      "heartbeats over IP, captured with tcpdump")};
  choose_names();
  return std::nullopt;
}

Result<std::optional<Packet>> Packets::next_packet() {
  if (!ahead_.empty()) {
    const Packet packet = ahead_.front();
    ahead_.pop_front();
    return std::optional<Packet>(packet);
  }
  if (ended_) return std::optional<Packet>();
  return packets_->next();
}

Result<std::optional<Arrival>> Packets::finish() {
  ended_ = true;
  facts_.since_1970 = packets_->since_1970();
  if (packets_->cut_at() > 0 && facts_.repairs.empty()) repaired("end cut off", packets_->cut_at());
  if (target_.empty() || !senders_.empty()) return std::optional<Arrival>();
  std::string known;
  for (const auto& [name, place] : places_) known += (known.empty() ? "" : ", ") + name;
  return packets_->problem("there is no sender \"" + target_ + "\"", "one of " + known);
}

Result<std::optional<Arrival>> Packets::next_arrival() {
  while (true) {
    const Result<std::optional<Packet>> read = next_packet();
    if (!read) return read.problems();
    if (!read.value()) return finish();
    const Packet& packet = *read.value();
    if (!is_heartbeat(packet)) ++others_;
    facts_.left_out = packets_->left_out() + others_;
    if (!is_heartbeat(packet)) continue;
    const std::optional<std::size_t> sender = sender_of(packet);
    if (!sender) continue;
    line_ = packet.line;
    if (is_copy(packet, last_[*sender])) {
      repaired("copy of a packet left out, as when two interfaces see it", line_);
      continue;
    }
    last_[*sender].device = packet.device;
    last_[*sender].any = true;
    std::int64_t& last = last_[*sender].at_ns;
    if (packet.at_ns < last) {
      if (last - packet.at_ns > kLargestStepBack.ns)
        return packets_->problem("time goes backwards by more than 1 s", "one capture");
      repaired("time stepped back", line_);
    }
    last = std::max(last, packet.at_ns);
    Arrival arrival;
    arrival.at = LocalInstant{last};
    arrival.sender = *sender;
    if (packet.echo >= 0) {
      arrival.seq = numbers_[*sender].take(packet.echo, last).seq;
      arrival.skipped = numbers_[*sender].skipped();
    }
    return std::optional<Arrival>(arrival);
  }
}

}  // namespace

void Endpoint::set(std::string_view address, std::int32_t port) {
  length_ = static_cast<std::uint8_t>(std::min(address.size(), text_.size()));
  std::copy_n(address.begin(), length_, text_.begin());
  port_ = port;
}

Result<std::unique_ptr<Source>> open_packets(std::unique_ptr<PacketReader> packets, Format format,
                                             const std::string& target) {
  auto source = std::make_unique<Packets>(std::move(packets), format, target);
  if (std::optional<Problems> problems = source->begin()) return *std::move(problems);
  return std::unique_ptr<Source>(std::move(source));
}

}  // namespace flatline::trace
