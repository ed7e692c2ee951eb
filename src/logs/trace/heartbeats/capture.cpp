// Captures of packets, as tcpdump -w and Wireshark write them: pcap in both byte orders, with
// microseconds or nanoseconds, and pcapng.

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <vector>

#include "flatline/base/time.hpp"
#include "trace/heartbeats/packets.hpp"
#include "trace/text/byte_reader.hpp"

namespace flatline::trace {
namespace {

using Frame = std::span<const unsigned char>;

constexpr std::size_t kLongestPacket = std::size_t{1} << 18;  // the longest that tcpdump takes
constexpr std::size_t kLongestBlock = kLongestPacket + 4096;
constexpr std::int64_t kNsOfSecond = 1'000'000'000;

std::uint32_t number_in(Frame bytes, std::size_t at, std::size_t length, bool little) {
  std::uint32_t value = 0;
  for (std::size_t i = 0; i < length; ++i)
    value = value << 8 | bytes[at + (little ? length - 1 - i : i)];
  return value;
}

std::uint32_t network16(Frame bytes, std::size_t at) {
  return number_in(bytes, at, 2, false);
}

std::string address_text(int family, Frame bytes) {
  std::array<char, INET6_ADDRSTRLEN> text{};
  return inet_ntop(family, bytes.data(), text.data(), text.size());
}

// Reads the payload of an IP packet. The protocol numbers are IANA's.
bool read_payload(Frame bytes, std::uint32_t protocol, std::size_t length, std::string_view from,
                  std::string_view to, Packet& out) {
  constexpr std::uint32_t kIcmp = 1, kTcp = 6, kUdp = 17, kIcmp6 = 58;
  const bool has_ports = (protocol == kTcp || protocol == kUdp) && bytes.size() >= 4;
  out.from.set(from, has_ports ? static_cast<std::int32_t>(network16(bytes, 0)) : -1);
  out.to.set(to, has_ports ? static_cast<std::int32_t>(network16(bytes, 2)) : -1);
  if (protocol == kTcp && bytes.size() >= 13)
    out.is_empty = length <= std::size_t{bytes[12]} / 16 * 4;
  if ((protocol == kIcmp || protocol == kIcmp6) && bytes.size() >= 8) {
    const std::uint32_t request = protocol == kIcmp ? 8 : 128, reply = protocol == kIcmp ? 0 : 129;
    if (bytes[0] == request || bytes[0] == reply) out.echo = network16(bytes, 6);
    out.is_reply = bytes[0] == reply;
  }
  return true;
}

bool read_ip(Frame bytes, Packet& out) {
  if (bytes.empty()) return false;
  if (bytes[0] / 16 == 4) {
    const std::size_t head = std::size_t{bytes[0]} % 16 * 4;
    if (head < 20 || bytes.size() < head) return false;
    const bool goes_on = (network16(bytes, 6) & 0x1fff) != 0;  // a later fragment
    const std::size_t whole = network16(bytes, 2);
    return !goes_on && read_payload(bytes.subspan(head), bytes[9], whole > head ? whole - head : 0,
                                    address_text(AF_INET, bytes.subspan(12)),
                                    address_text(AF_INET, bytes.subspan(16)), out);
  }
  constexpr std::size_t kHead = 40;
  if (bytes[0] / 16 != 6 || bytes.size() < kHead) return false;
  std::uint32_t next = bytes[6];
  std::size_t length = network16(bytes, 4);
  Frame rest = bytes.subspan(kHead);
  // Skips extension headers: hop-by-hop, routing, destination.
  while ((next == 0 || next == 43 || next == 60) && rest.size() >= 8) {
    const std::size_t size = (std::size_t{rest[1]} + 1) * 8;
    if (rest.size() < size) return false;
    next = rest[0];
    length -= std::min(length, size);
    rest = rest.subspan(size);
  }
  return read_payload(rest, next, length, address_text(AF_INET6, bytes.subspan(8)),
                      address_text(AF_INET6, bytes.subspan(24)), out);
}

// The IP packet within a frame; link types as tcpdump.org lists them.
bool read_frame(Frame bytes, std::uint32_t link, Packet& out) {
  const auto behind = [&](std::size_t head) {
    return bytes.size() > head && read_ip(bytes.subspan(head), out);
  };
  // `type` is the offset of the EtherType, and `head` that of the payload. VLAN tags move both.
  const auto behind_tags = [&](std::size_t type, std::size_t head) {
    for (; bytes.size() > head; type = head + 2, head += 4) {
      const std::uint32_t kind = network16(bytes, type);
      if (kind == 0x0800 || kind == 0x86dd) return behind(head);
      if (kind == 0x8864) return behind(head + 8);  // PPPoE
      if (kind != 0x8100 && kind != 0x88a8 && kind != 0x9100) break;
    }
    return false;
  };
  switch (link) {
    case 1:
      return behind_tags(12, 14);  // Ethernet
    case 0:
    case 108:
      return behind(4);  // loopback of BSD and macOS
    case 12:
    case 14:
    case 101:
    case 228:
    case 229:
      return behind(0);  // raw IP
    case 113:
      return behind_tags(14, 16);  // Linux, any device
    case 276:
      return behind_tags(0, 20);  // the same, version 2
    default:
      return false;
  }
}

bool is_known_link(std::uint32_t link) {
  static constexpr std::uint32_t kLinks[] = {0, 1, 12, 14, 101, 108, 113, 228, 229, 276};
  return std::find(std::begin(kLinks), std::end(kLinks), link) != std::end(kLinks);
}

/// What both formats share.
class Capture : public PacketReader {
 public:
  Capture(std::string path, ByteReader file) : path_(std::move(path)), file_(std::move(file)) {}

  [[nodiscard]] Problem problem(std::string message, std::string expected) const override {
    Problem out;
    out.file = path_;
    out.message =
        (number_ > 0 ? "packet " + std::to_string(number_) + ": " : "") + std::move(message);
    out.expected = std::move(expected);
    return out;
  }

 protected:
  enum class Got : unsigned char { all, nothing, part };

  // Reads the next bytes into buffer_, at offset `keep`.
  Got take(std::size_t count, std::size_t keep = 0) {
    if (buffer_.size() < keep + count) buffer_.resize(keep + count);
    const std::size_t got = file_.read(reinterpret_cast<char*>(buffer_.data()) + keep, count);
    return got == count ? Got::all : got == 0 ? Got::nothing : Got::part;
  }
  [[nodiscard]] std::uint32_t number(std::size_t at, std::size_t length = 4) const {
    return number_in(buffer_, at, length, little_);
  }
  // At the end of the file, or where it was cut off.
  Result<std::optional<Packet>> stop(Got got) {
    if (!file_.error().empty() && !file_.cut_short())
      return problem(file_.error(), "a whole capture");
    if (got == Got::part || file_.cut_short()) cut_at_ = std::max<std::int64_t>(number_, 1);
    return std::optional<Packet>();
  }
  Problem unknown_link(std::uint32_t link) const {
    return problem("the packets are of link type " + std::to_string(link),
                   "Ethernet, Linux cooked, loopback or raw IP (tcpdump -i any)");
  }
  // Nanoseconds since 1970, clamped so that sums do not overflow.
  static std::int64_t ns_of(std::uint64_t seconds, std::uint64_t ns) {
    constexpr std::uint64_t kMost = static_cast<std::uint64_t>(INT64_MAX / 2 / kNsOfSecond);
    return static_cast<std::int64_t>(std::min(seconds, kMost) * kNsOfSecond + ns % kNsOfSecond);
  }

  std::string path_;
  ByteReader file_;
  std::vector<unsigned char> buffer_;
  bool little_ = true;
  std::int64_t number_ = 0;
};

class Pcap : public Capture {
 public:
  using Capture::Capture;

  std::optional<Problem> begin() {
    constexpr std::size_t kHead = 24;
    if (take(kHead) != Got::all)
      return problem("the head of the capture is cut off", "a whole capture");
    little_ = buffer_[0] != 0xa1;
    nanoseconds_ = (little_ ? buffer_[0] : buffer_[3]) == 0x4d;
    link_ = number(20) & 0xffff;  // the upper bits hold the length of the checksum
    return is_known_link(link_) ? std::nullopt : std::optional(unknown_link(link_));
  }

  Result<std::optional<Packet>> next() override {
    constexpr std::size_t kHead = 16;
    while (true) {
      if (const Got got = take(kHead); got != Got::all) return stop(got);
      ++number_;
      const std::uint32_t seconds = number(0), part = number(4), length = number(8);
      if (length > kLongestPacket)
        return problem("it is said to have " + std::to_string(length) + " bytes",
                       "a capture that is not damaged");
      if (length > 0 && take(length) != Got::all) return stop(Got::part);
      Packet packet;
      packet.at_ns = ns_of(seconds, std::uint64_t{part} * (nanoseconds_ ? 1 : 1000));
      packet.line = number_;
      if (read_frame(Frame(buffer_).first(length), link_, packet))
        return std::optional<Packet>(packet);
      ++left_out_;
    }
  }

 private:
  bool nanoseconds_ = false;
  std::uint32_t link_ = 0;
};

class Pcapng : public Capture {
 public:
  using Capture::Capture;

  Result<std::optional<Packet>> next() override;

 private:
  struct Interface {
    std::uint32_t link = 0;
    std::uint64_t per_second = 1'000'000;
    std::int64_t offset_s = 0;
  };

  std::optional<Problem> take_interface(std::size_t end);
  bool take_packet(std::size_t head, std::size_t end, std::uint32_t interface, Packet& packet);

  std::vector<Interface> interfaces_;
};

constexpr std::uint32_t kSection = 0x0a0d0d0a;

std::optional<Problem> Pcapng::take_interface(std::size_t end) {
  if (end < 16) return problem("a block is too short", "a capture that is not damaged");
  Interface out;
  out.link = number(8, 2);
  if (!is_known_link(out.link)) return unknown_link(out.link);
  for (std::size_t at = 16; at + 4 <= end;) {
    const std::uint32_t code = number(at, 2), length = number(at + 2, 2);
    if (code == 0 || at + 4 + length > end) break;
    if (code == 9 && length == 1) {  // if_tsresol
      const unsigned digits = buffer_[at + 4] & 0x7fu;
      const bool binary = (buffer_[at + 4] & 0x80u) != 0;
      if (digits > (binary ? 40u : 12u))
        return problem("the unit of its times is not known", "at most picoseconds");
      out.per_second = 1;
      for (unsigned i = 0; i < digits; ++i) out.per_second *= binary ? 2 : 10;
    } else if (code == 14 && length == 8) {  // if_tsoffset
      out.offset_s =
          static_cast<std::int64_t>(std::uint64_t{number(at + 4 + (little_ ? 4 : 0))} << 32 |
                                    number(at + 4 + (little_ ? 0 : 4)));
    }
    at += 4 + (length + 3) / 4 * 4;
  }
  interfaces_.push_back(out);
  return std::nullopt;
}

bool Pcapng::take_packet(std::size_t head, std::size_t end, std::uint32_t interface,
                         Packet& packet) {
  if (interface >= interfaces_.size() || end < head) return false;
  const Interface& of = interfaces_[interface];
  const std::uint64_t time = std::uint64_t{number(12)} << 32 | number(16);
  const std::uint64_t seconds = time / of.per_second, part = time % of.per_second;
  const auto ns = static_cast<std::uint64_t>(static_cast<unsigned __int128>(part) * kNsOfSecond /
                                             of.per_second);
  const auto offset =
      static_cast<std::uint64_t>(std::clamp<std::int64_t>(of.offset_s, 0, INT32_MAX));
  packet.at_ns = ns_of(seconds + offset, ns);
  packet.line = number_;
  const std::size_t length = std::min<std::size_t>(number(20), end - head);
  return read_frame(Frame(buffer_).subspan(head, length), of.link, packet);
}

Result<std::optional<Packet>> Pcapng::next() {
  constexpr std::uint32_t kInterface = 1, kOldPacket = 2, kPacket = 6;
  while (true) {
    if (const Got got = take(12); got != Got::all) return stop(got);
    const std::uint32_t type = number(0);
    if (type == kSection) {  // the same in both byte orders; the magic number gives the order
      little_ = buffer_[8] == 0x4d;
      interfaces_.clear();
    }
    const std::uint32_t length = number(4);
    if (length < 12 || length % 4 != 0 || length > kLongestBlock)
      return problem("a block is said to have " + std::to_string(length) + " bytes",
                     "a capture that is not damaged");
    if (length > 12 && take(length - 12, 12) != Got::all) return stop(Got::part);
    const std::size_t end = length - 4;
    if (type == kInterface) {
      if (std::optional<Problem> problem = take_interface(end)) return *std::move(problem);
    }
    if (type != kPacket && type != kOldPacket) continue;
    ++number_;
    Packet packet;
    if (end >= 28 && take_packet(28, end, type == kPacket ? number(8) : number(8, 2), packet))
      return std::optional<Packet>(packet);
    ++left_out_;
  }
}

}  // namespace

std::optional<Format> capture_format(std::string_view first_bytes) {
  for (const std::string_view magic :
       {"\xd4\xc3\xb2\xa1", "\xa1\xb2\xc3\xd4", "\x4d\x3c\xb2\xa1", "\xa1\xb2\x3c\x4d"}) {
    if (first_bytes.starts_with(magic)) return Format::pcap;
  }
  if (first_bytes.starts_with("\x0a\x0d\x0d\x0a")) return Format::pcapng;
  return std::nullopt;
}

Result<std::unique_ptr<Source>> open_capture(const std::string& path, Format format,
                                             const std::string& target) {
  Result<ByteReader> file = ByteReader::open(path);
  if (!file) return file.problems();
  return open_capture(path, std::move(file).value(), format, target);
}

Result<std::unique_ptr<Source>> open_capture(const std::string& path, ByteReader file,
                                             Format format, const std::string& target) {
  if (format == Format::pcapng)
    return open_packets(std::make_unique<Pcapng>(path, std::move(file)), format, target);
  auto capture = std::make_unique<Pcap>(path, std::move(file));
  if (std::optional<Problem> problem = capture->begin()) return *std::move(problem);
  return open_packets(std::move(capture), format, target);
}

}  // namespace flatline::trace
