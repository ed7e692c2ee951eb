// The text that tcpdump prints, with any of its kinds of time stamps:
//
//   1796169280.004352 IP 192.0.2.17.40112 > 192.0.2.9.9999: UDP, length 14
//   23:54:40.004352 eth0  In  IP6 fe80::1.40112 > ff02::1.9999: UDP, length 14
//
// and the lines of tshark:
//
//   1 0.000000000 192.0.2.17 → 192.0.2.9    UDP 56 40112 → 9999 Len=14

#include <algorithm>

#include "trace/heartbeats/packets.hpp"
#include "trace/time/decimal.hpp"
#include "trace/time/stamps.hpp"

namespace flatline::trace {
namespace {

constexpr std::string_view kArrow = " > ";

std::string_view last_word(std::string_view text) {
  const std::size_t blank = text.find_last_of(" \t");
  return blank == std::string_view::npos ? text : text.substr(blank + 1);
}

bool is_hardware_address(std::string_view text) {
  return text.size() == 17 && std::count(text.begin(), text.end(), ':') == 5;
}

// The port stands behind the last point, as a number or by its name.
void set_endpoint(Endpoint& out, std::string_view text, bool has_port) {
  const std::size_t point = text.find_last_of('.');
  const bool is_v4 = text.find_first_not_of("0123456789.") == std::string_view::npos;
  if (is_v4) has_port = std::count(text.begin(), text.end(), '.') == 4;
  if (!has_port || point == std::string_view::npos) return out.set(text, -1);
  std::int32_t port = 0;
  for (const char c : text.substr(point + 1)) {
    // A port given by name is hashed: any number will do if it is the same for the same name.
    port = is_digit(c) ? port * 10 + (c - '0') : port * 31 + c;
    port %= 1'000'000;
  }
  out.set(text.substr(0, point), port);
}

std::int64_t number_after(std::string_view text, std::string_view word) {
  const std::size_t at = text.find(word);
  if (at == std::string_view::npos) return -1;
  std::int64_t value = -1;
  for (std::size_t i = at + word.size();
       i < text.size() && is_digit(text[i]) && value < 1'000'000'000; ++i)
    value = std::max<std::int64_t>(value, 0) * 10 + (text[i] - '0');
  return value;
}

// "a.b.c.d.port > a.b.c.d.port: what it is"
bool read_endpoints(std::string_view text, Packet& out) {
  std::size_t at = text.find(kArrow);
  if (at != std::string_view::npos && is_hardware_address(last_word(text.substr(0, at))))
    at = text.find(kArrow, at + kArrow.size());  // tcpdump -e
  if (at == std::string_view::npos) return false;
  const std::string_view from = last_word(text.substr(0, at));
  std::string_view to = text.substr(at + kArrow.size());
  const std::size_t end = std::min(to.find(": "), to.size());
  const std::string_view what = to.substr(std::min(end + 1, to.size()));
  to = to.substr(0, end);
  while (to.ends_with(':')) to.remove_suffix(1);
  if (from.empty() || to.empty() || to.find(' ') != std::string_view::npos) return false;
  const bool is_echo = what.find("ICMP") != std::string_view::npos;
  const bool has_port = !is_echo && what.find("VRRP") == std::string_view::npos &&
                        what.find("igmp") == std::string_view::npos;
  set_endpoint(out.from, from, has_port);
  set_endpoint(out.to, to, has_port);
  out.is_reply = is_echo && what.find("echo reply") != std::string_view::npos;
  out.echo = is_echo ? number_after(what, " seq ") : -1;
  out.is_empty = what.find("Flags [") != std::string_view::npos && what.ends_with("length 0");
  return true;
}

// Takes a word and the blanks around it.
std::string_view take_word(std::string_view& text) {
  text = trimmed(text);
  const std::string_view word = text.substr(0, text.find_first_of(" \t"));
  text = trimmed(text.substr(word.size()));
  return word;
}

// "eth0  In  IP ...", as tcpdump -i any prints it.
std::size_t device_in(std::string_view text) {
  const std::string_view name = take_word(text), way = take_word(text);
  const bool has_direction = way == "In" || way == "Out" || way == "B" || way == "M" || way == "P";
  if (!has_direction) return 0;
  std::size_t device = 1;
  for (const char c : name) device = device * 131 + static_cast<unsigned char>(c);
  return device;
}

std::int32_t port_in(std::string_view word) {
  std::int32_t port = word.empty() ? -1 : 0;
  for (const char c : word.substr(0, 6))
    port = is_digit(c) && port >= 0 ? port * 10 + (c - '0') : -1;
  return port;
}

// Reads a packet as tshark prints it. Sets `stamp` if the line has a timestamp instead of seconds.
bool read_tshark(std::string_view line, Packet& out, std::optional<Stamp>& stamp) {
  const auto is_arrow = [](std::string_view word) {
    return word == "\xe2\x86\x92" || word == "->";
  };
  const std::string_view number = take_word(line);
  if (number.empty() || !std::all_of(number.begin(), number.end(), is_digit)) return false;
  stamp = take_stamp(line);
  if (!stamp) {
    const Decimal since = read_decimal(take_word(line), kSeconds);
    if (since.status != DecimalStatus::good) return false;
    out.at_ns = since.ns;
  }
  const std::string_view from = take_word(line);
  if (!is_arrow(take_word(line))) return false;
  const std::string_view to = take_word(line);
  const std::string_view protocol = take_word(line);
  if (to.empty() || protocol.empty()) return false;
  take_word(line);  // the length
  const std::string_view what = line;
  const std::int32_t source = port_in(take_word(line));
  const bool has_ports = source >= 0 && is_arrow(take_word(line));
  out.from.set(from, has_ports ? source : -1);
  out.to.set(to, has_ports ? port_in(take_word(line)) : -1);
  const bool is_echo = what.find("Echo (ping)") != std::string_view::npos;
  out.is_reply = is_echo && what.find(") reply") != std::string_view::npos;
  out.echo = is_echo ? number_after(what, " seq=") : -1;
  out.is_empty = protocol == "TCP" && what.find(" Len=0") != std::string_view::npos;
  return true;
}

class Tcpdump : public PacketReader {
 public:
  explicit Tcpdump(LineReader lines) : lines_(std::move(lines)) {
    differences_ = has_differences();
  }

  Result<std::optional<Packet>> next() override;
  [[nodiscard]] Problem problem(std::string message, std::string expected) const override {
    return lines_.problem("", std::move(message), std::move(expected));
  }
  [[nodiscard]] std::optional<std::int64_t> since_1970() const override {
    return differences_ ? std::nullopt : clock_.since_1970();
  }

 private:
  bool has_differences();

  LineReader lines_;
  StampClock clock_;
  bool differences_ = false;  // each time counts from the previous packet: tcpdump -ttt
  std::int64_t now_ns_ = 0;
  bool waits_ = false;  // the second line of tcpdump -v is still to come
};

// Detects tcpdump -ttt. Times of day only rise, but intervals go up and down.
bool Tcpdump::has_differences() {
  std::size_t up = 0, down = 0;
  std::int64_t last = -1;
  for (std::string_view line : lines_.ahead()) {
    line = trimmed(line);
    const auto stamp = is_tcpdump(line) ? trace::take_stamp(line) : std::nullopt;
    if (!stamp) continue;
    if (stamp->has_date) return false;
    if (last >= 0) ++(stamp->ns > last ? up : down);
    last = stamp->ns;
  }
  return down * 10 > up && down > 1;
}

Result<std::optional<Packet>> Tcpdump::next() {
  while (true) {
    const Result<std::optional<std::string_view>> read = lines_.next();
    if (!read) return read.problems();
    if (!read.value()) return std::optional<Packet>();
    std::string_view text = trimmed(*read.value());
    if (text.empty()) continue;
    Packet other;
    std::optional<Stamp> when;
    if (read_tshark(text, other, when)) {
      if (when) now_ns_ = clock_.at(*when).value_or(now_ns_);
      if (when) other.at_ns = now_ns_;
      other.line = lines_.line();
      return std::optional<Packet>(other);
    }
    const bool continues =
        waits_ && (read.value()->front() == ' ' || read.value()->front() == '\t');
    const auto stamp = continues ? std::nullopt : trace::take_stamp(text);
    if (stamp) {
      const auto at = clock_.at(*stamp);
      now_ns_ = differences_ ? now_ns_ + stamp->ns : at.value_or(now_ns_);
    }
    Packet packet;
    packet.at_ns = now_ns_;
    packet.line = lines_.line();
    packet.device = device_in(text);
    waits_ = false;
    if ((stamp || continues) && read_endpoints(text, packet)) {
      if (lines_.ended()) return std::optional<Packet>(packet);
      // A last line without a line end counts if it is complete up to the length.
      if (text.find("length") != std::string_view::npos) return std::optional<Packet>(packet);
      cut_at_ = lines_.line();
      continue;
    }
    waits_ = stamp && text.find("(tos ") != std::string_view::npos;
    waits_ = waits_ || (stamp && text.find("(flowlabel") != std::string_view::npos) ||
             (stamp && text.find("(hlim ") != std::string_view::npos) ||
             (stamp && text.find("(class ") != std::string_view::npos);
    if (!waits_) ++left_out_;
  }
}

}  // namespace

bool is_tcpdump(std::string_view line) {
  Packet packet;
  std::optional<Stamp> stamp;
  if (read_tshark(line, packet, stamp)) return true;
  if (!trace::take_stamp(line)) return false;
  constexpr std::size_t kFar = 120;
  const std::string_view begin = line.substr(0, kFar);
  const bool is_ip = begin.find(" IP ") != std::string_view::npos ||
                     begin.find(" IP6 ") != std::string_view::npos ||
                     begin.find("ethertype IP") != std::string_view::npos;
  return is_ip && (line.find(kArrow) != std::string_view::npos ||
                   begin.find(" (") != std::string_view::npos);
}

Result<std::unique_ptr<Source>> open_tcpdump(LineReader lines, const std::string& target) {
  return open_packets(std::make_unique<Tcpdump>(std::move(lines)), Format::tcpdump, target);
}

}  // namespace flatline::trace
