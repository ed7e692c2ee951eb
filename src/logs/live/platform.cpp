// The calls on sockets and timers that only Linux has, and what other systems do in their place.

#include <sys/time.h>
#ifdef __linux__
#include <linux/sock_diag.h>
#include <sys/prctl.h>
#endif

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <ctime>
#include <system_error>

#include "live/clock.hpp"
#include "live/socket.hpp"

namespace flatline::live {
namespace {

timespec timespec_of(std::int64_t ns) {
  return {static_cast<time_t>(ns / 1'000'000'000), static_cast<long>(ns % 1'000'000'000)};
}

}  // namespace

#ifdef __linux__

void sleep_until(std::int64_t at) {
  const timespec until = timespec_of(at);
  clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, nullptr);
}

ExactTimers::ExactTimers() : slack_(prctl(PR_GET_TIMERSLACK, 0, 0, 0, 0)) {
  prctl(PR_SET_TIMERSLACK, 1UL, 0, 0, 0);
}

ExactTimers::~ExactTimers() {
  if (slack_ > 0) prctl(PR_SET_TIMERSLACK, static_cast<unsigned long>(slack_), 0, 0, 0);
}

std::optional<Problem> cannot_receive() {
  return std::nullopt;
}

void prepare_incoming(int descriptor) {
  constexpr int kBufferBytes = 32 << 20, kOn = 1;
  constexpr timeval kWait{0, 100'000};  // how soon a stop is seen
  // The forced size needs a privilege; without it the system's limit holds.
  for (const int option : {SO_RCVBUF, SO_RCVBUFFORCE})
    setsockopt(descriptor, SOL_SOCKET, option, &kBufferBytes, sizeof kBufferBytes);
  for (const int option : {SO_RXQ_OVFL, SO_TIMESTAMPNS})
    setsockopt(descriptor, SOL_SOCKET, option, &kOn, sizeof kOn);
  setsockopt(descriptor, SOL_SOCKET, SO_RCVTIMEO, &kWait, sizeof kWait);
}

Result<std::span<const Datagram>> Mailbox::take() {
  std::array<mmsghdr, kBatch> headers{};
  for (std::size_t i = 0; i < kBatch; ++i) {
    Slot& slot = slots_[i];
    slot.vector = {slot.bytes.data(), slot.bytes.size()};
    msghdr& header = headers[i].msg_hdr;
    header.msg_name = &slot.from;
    header.msg_namelen = sizeof slot.from;
    header.msg_iov = &slot.vector;
    header.msg_iovlen = 1;
    header.msg_control = slot.control.data();
    header.msg_controllen = slot.control.size();
  }
  taken_.clear();
  const int count =
      recvmmsg(descriptor_, headers.data(), static_cast<unsigned>(kBatch), MSG_WAITFORONE, nullptr);
  if (count < 0) {
    if (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR || errno == ECONNREFUSED) {
      return std::span<const Datagram>();
    }
    return Problem{{}, 0, {}, "cannot receive: " + std::generic_category().message(errno), {}, {}};
  }
  for (std::size_t i = 0; i < static_cast<std::size_t>(count); ++i) {
    Datagram datagram;
    datagram.bytes = {slots_[i].bytes.data(), headers[i].msg_len};
    datagram.from = &slots_[i].from;
    datagram.from_size = headers[i].msg_hdr.msg_namelen;
    read_control(headers[i].msg_hdr, datagram);
    taken_.push_back(datagram);
  }
  return std::span<const Datagram>(taken_);
}

void Mailbox::read_control(msghdr& header, Datagram& datagram) {
  for (cmsghdr* part = CMSG_FIRSTHDR(&header); part != nullptr; part = CMSG_NXTHDR(&header, part)) {
    if (part->cmsg_level != SOL_SOCKET) continue;
    if (part->cmsg_type == SCM_TIMESTAMPNS) {
      timespec at{};
      std::memcpy(&at, CMSG_DATA(part), sizeof at);
      datagram.kernel_wall = std::int64_t{at.tv_sec} * 1'000'000'000 + at.tv_nsec;
    } else if (part->cmsg_type == SO_RXQ_OVFL) {
      std::uint32_t count = 0;
      std::memcpy(&count, CMSG_DATA(part), sizeof count);
      note_dropped(count);
    }
  }
}

void Mailbox::note_dropped(std::uint32_t count) {
  // The kernel's count has 32 bits and only grows; a smaller one belongs to an older datagram.
  const auto step = static_cast<std::int32_t>(count - static_cast<std::uint32_t>(dropped_));
  if (step > 0) dropped_ += step;
}

void Mailbox::ask_dropped() {
  std::array<std::uint32_t, SK_MEMINFO_VARS> values{};
  socklen_t size = sizeof values;
  if (getsockopt(descriptor_, SOL_SOCKET, SO_MEMINFO, values.data(), &size) == 0 &&
      size > SK_MEMINFO_DROPS * sizeof(std::uint32_t)) {
    note_dropped(values[SK_MEMINFO_DROPS]);
  }
}

#else

void sleep_until(std::int64_t at) {
  const timespec length = timespec_of(std::max<std::int64_t>(0, at - monotonic_now()));
  nanosleep(&length, nullptr);
}

ExactTimers::ExactTimers() : slack_(0) {}

ExactTimers::~ExactTimers() {
  static_cast<void>(slack_);
}

std::optional<Problem> cannot_receive() {
  Problem problem;
  problem.message = "only Linux can record heartbeats, because its kernel counts what it drops";
  problem.expected = "a receiver on Linux; this host can send to it";
  return problem;
}

void prepare_incoming(int /*descriptor*/) {}

Result<std::span<const Datagram>> Mailbox::take() {
  static_cast<void>(descriptor_);
  return *cannot_receive();
}

void Mailbox::ask_dropped() {}

#endif

}  // namespace flatline::live
