#pragma once
// Packets as tcpdump prints them or a capture has them, and the heartbeats among them.

#include <array>
#include <compare>
#include <cstdint>
#include <memory>
#include <string_view>

#include "trace/heartbeats/source.hpp"
#include "trace/text/byte_reader.hpp"

namespace flatline::trace {

/// Who sends or gets a packet: an address, or a name, and the port if there is one.
class Endpoint {
 public:
  void set(std::string_view address, std::int32_t port);
  [[nodiscard]] std::string_view address() const { return {text_.data(), length_}; }
  [[nodiscard]] std::int32_t port() const { return port_; }  ///< -1: none.
  bool operator==(const Endpoint& other) const {
    return port_ == other.port_ && address() == other.address();
  }
  bool operator<(const Endpoint& other) const {
    return address() != other.address() ? address() < other.address() : port_ < other.port_;
  }

 private:
  std::array<char, 59> text_{};
  std::uint8_t length_ = 0;
  std::int32_t port_ = -1;
};

struct Packet {
  std::int64_t at_ns = 0;
  Endpoint from, to;
  std::int64_t line = 0;   ///< In a capture: the packet's number.
  std::int64_t echo = -1;  ///< The number of an ICMP echo.
  std::size_t device = 0;  ///< Identifies the interface that saw it; 0: unknown.
  bool is_reply = false;   ///< An ICMP echo reply.
  bool is_empty = false;   ///< Without payload: it opens, confirms or closes a connection.
};

/// Gives the packets of a file in order.
class PacketReader {
 public:
  PacketReader() = default;
  PacketReader(const PacketReader&) = delete;
  PacketReader& operator=(const PacketReader&) = delete;
  virtual ~PacketReader() = default;

  /// Nothing after the last.
  virtual Result<std::optional<Packet>> next() = 0;
  [[nodiscard]] virtual Problem problem(std::string message, std::string expected) const = 0;
  /// What to add to the times to count them from 1970, if that is known.
  [[nodiscard]] virtual std::optional<std::int64_t> since_1970() const { return 0; }
  /// Lines or packets so far that could not be read.
  [[nodiscard]] std::int64_t left_out() const { return left_out_; }
  /// The line or packet within which the file is cut off; 0: it is complete.
  [[nodiscard]] std::int64_t cut_at() const { return cut_at_; }

 protected:
  std::int64_t left_out_ = 0, cut_at_ = 0;
};

/// Selects the heartbeats: the packets to the receiver with the most regular traffic, and those
/// that this receiver sends back on its own timer.
Result<std::unique_ptr<Source>> open_packets(std::unique_ptr<PacketReader> packets, Format format,
                                             const std::string& target);

Result<std::unique_ptr<Source>> open_tcpdump(LineReader lines, const std::string& target);
bool is_tcpdump(std::string_view line);
Result<std::unique_ptr<Source>> open_capture(const std::string& path, Format format,
                                             const std::string& target);
Result<std::unique_ptr<Source>> open_capture(const std::string& path, ByteReader file,
                                             Format format, const std::string& target);
/// Which kind of capture begins with these bytes, if any.
std::optional<Format> capture_format(std::string_view first_bytes);

}  // namespace flatline::trace
