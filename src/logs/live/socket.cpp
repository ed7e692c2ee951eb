#include "live/socket.hpp"

#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <memory>
#include <system_error>
#include <utility>

namespace flatline::live {
namespace {

std::string system_text(int error) {
  return std::generic_category().message(error);
}

using AddressList = std::unique_ptr<addrinfo, decltype(&freeaddrinfo)>;

// The addresses of a host in the order of the system; empty with `problem` set if there is none.
AddressList look_up(const std::string& host, std::uint16_t port, int flags, std::string& problem) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_DGRAM;
  hints.ai_flags = flags | AI_NUMERICSERV;
  addrinfo* found = nullptr;
  const int error = getaddrinfo(host.empty() ? nullptr : host.c_str(), std::to_string(port).c_str(),
                                &hints, &found);
  if (error != 0) {
    problem = error == EAI_SYSTEM ? system_text(errno) : gai_strerror(error);
    found = nullptr;
  }
  return {found, &freeaddrinfo};
}

void set(int descriptor, int level, int option, int value) {
  setsockopt(descriptor, level, option, &value, sizeof value);
}

int kept_private(int descriptor) {
  if (descriptor >= 0) fcntl(descriptor, F_SETFD, FD_CLOEXEC);
  return descriptor;
}

sockaddr_storage local_address(int descriptor) {
  sockaddr_storage address{};
  socklen_t size = sizeof address;
  getsockname(descriptor, reinterpret_cast<sockaddr*>(&address), &size);
  return address;
}

std::uint16_t port_of(const sockaddr_storage& address) {
  // Both families keep the port in the same place.
  sockaddr_in inet{};
  std::memcpy(&inet, &address, sizeof inet);
  return ntohs(inet.sin_port);
}

// Opens one address; -1 with errno set if it cannot be had.
int bind_to(const addrinfo& entry, bool every_address) {
  const int descriptor = kept_private(socket(entry.ai_family, SOCK_DGRAM, 0));
  if (descriptor < 0) return -1;
  // One socket hears both families.
  if (every_address && entry.ai_family == AF_INET6) set(descriptor, IPPROTO_IPV6, IPV6_V6ONLY, 0);
  prepare_incoming(descriptor);
  if (bind(descriptor, entry.ai_addr, entry.ai_addrlen) == 0) return descriptor;
  const int error = errno;
  close(descriptor);
  errno = error;
  return -1;
}

}  // namespace

int never_waiting(int descriptor) {
  if (descriptor >= 0) fcntl(descriptor, F_SETFL, O_NONBLOCK);
  return kept_private(descriptor);
}

Socket& Socket::operator=(Socket&& other) noexcept {
  std::swap(descriptor_, other.descriptor_);
  return *this;
}

Socket::~Socket() {
  if (descriptor_ >= 0) close(descriptor_);
}

std::string address_text(const sockaddr_storage& address) {
  std::array<char, NI_MAXHOST> host{};
  const auto size = static_cast<socklen_t>(address.ss_family == AF_INET6 ? sizeof(sockaddr_in6)
                                                                         : sizeof(sockaddr_in));
  if (getnameinfo(reinterpret_cast<const sockaddr*>(&address), size, host.data(),
                  static_cast<socklen_t>(host.size()), nullptr, 0, NI_NUMERICHOST) != 0) {
    return "port " + std::to_string(port_of(address));
  }
  return std::string(host.data()) + " port " + std::to_string(port_of(address));
}

Result<Outgoing> open_outgoing(const std::string& host, std::uint16_t port) {
  std::string why;
  const AddressList list = look_up(host, port, 0, why);
  if (!list) {
    return Problem{
        {}, 0, {}, "host \"" + host + "\" is not known: " + why, "a host name or an address", {}};
  }
  for (const addrinfo* entry = list.get(); entry != nullptr; entry = entry->ai_next) {
    const int descriptor = kept_private(socket(entry->ai_family, SOCK_DGRAM, 0));
    if (descriptor < 0) {
      why = system_text(errno);
      continue;
    }
    Socket opened(descriptor);
    if (connect(descriptor, entry->ai_addr, entry->ai_addrlen) != 0) {
      why = system_text(errno);
      continue;
    }
    sockaddr_storage peer{};
    std::memcpy(&peer, entry->ai_addr, entry->ai_addrlen);
    return Outgoing{std::move(opened), address_text(peer)};
  }
  return Problem{{}, 0, {}, "cannot send to \"" + host + "\": " + why, {}, {}};
}

Result<Incoming> open_incoming(const std::string& address, std::uint16_t port) {
  if (const auto problem = cannot_receive()) return *problem;
  std::string why;
  const AddressList list = look_up(address, port, AI_PASSIVE, why);
  const std::string place =
      (address.empty() ? "UDP port " : address + " UDP port ") + std::to_string(port);
  if (!list) {
    return Problem{{}, 0, {}, "cannot listen on " + place + ": " + why, "an address of this host",
                   {}};
  }
  // The wildcard of IPv6 stands for both families, so it is tried first.
  for (const bool wanted_v6 : {true, false}) {
    for (const addrinfo* entry = list.get(); entry != nullptr; entry = entry->ai_next) {
      if ((entry->ai_family == AF_INET6) != wanted_v6) continue;
      const int descriptor = bind_to(*entry, address.empty());
      if (descriptor >= 0) {
        return Incoming{Socket(descriptor), port_of(local_address(descriptor))};
      }
      why = system_text(errno);
      if (errno == EADDRINUSE) {
        return Problem{{}, 0, {}, "cannot listen on " + place + ": " + why, "a free port", {}};
      }
    }
  }
  return Problem{{}, 0, {}, "cannot listen on " + place + ": " + why, "an address of this host",
                 {}};
}

Result<Incoming> open_listening(const std::string& address, std::uint16_t port) {
  std::string why;
  const AddressList list = look_up(address, port, 0, why);
  for (const addrinfo* entry = list.get(); entry != nullptr; entry = entry->ai_next) {
    Socket opened(never_waiting(socket(entry->ai_family, SOCK_STREAM, 0)));
    set(opened.get(), SOL_SOCKET, SO_REUSEADDR, 1);
    if (opened.get() >= 0 && bind(opened.get(), entry->ai_addr, entry->ai_addrlen) == 0 &&
        listen(opened.get(), SOMAXCONN) == 0) {
      const std::uint16_t own = port_of(local_address(opened.get()));
      return Incoming{std::move(opened), own};
    }
    why = system_text(errno);
  }
  return Problem{{}, 0,
                 {}, "cannot listen at " + address + " port " + std::to_string(port) + ": " + why,
                 {}, {}};
}

Mailbox::Mailbox(const Socket& socket) : descriptor_(socket.get()), slots_(kBatch) {
  taken_.reserve(kBatch);
}

}  // namespace flatline::live
