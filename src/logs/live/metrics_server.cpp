// A minimal HTTP server for Prometheus' GET /metrics. It has no thread and never blocks.

#include "live/metrics_server.hpp"

#include <array>
#include <cerrno>
#include <string_view>
#include <utility>
#include <vector>

#include "base/text.hpp"
#include "live/clock.hpp"
#include "live/socket.hpp"

namespace flatline::live {

struct Scraper {
  Socket socket;
  std::int64_t until = 0;
  std::string request = {}, answer = {};
  std::size_t sent = 0;
};

namespace {

constexpr std::size_t kMostClients = 16, kLongestRequest = 8192;
constexpr std::int64_t kLongestScrapeNs = 10'000'000'000;

std::string answer_to(std::string_view request, const std::function<std::string()>& text) {
  const bool is_head = request.starts_with("HEAD ");
  const bool is_read = is_head || request.starts_with("GET ");
  const std::string_view target = is_read ? request.substr(request.find(' ') + 1) : "";
  const bool is_known = target.starts_with("/metrics ") || target.starts_with("/metrics?") ||
                        target.starts_with("/ ");
  const std::string body = is_known ? text() : "expected GET /metrics\n";
  return std::string(is_known ? "HTTP/1.1 200 OK" : "HTTP/1.1 404 Not Found") +
         "\r\nContent-Type: text/plain; version=0.0.4; charset=utf-8\r\nContent-Length: " +
         std::to_string(body.size()) + "\r\nConnection: close\r\n\r\n" + (is_head ? "" : body);
}

// Reads and answers as far as possible without waiting. Returns whether the client needs more.
bool goes_on_with(Scraper& client, const std::function<std::string()>& text) {
  while (client.answer.empty()) {
    std::array<char, kLongestRequest> piece{};
    const ssize_t size = recv(client.socket.get(), piece.data(), piece.size(), 0);
    if (size <= 0) return size < 0 && errno == EAGAIN;
    client.request.append(piece.data(), static_cast<std::size_t>(size));
    if (client.request.find("\r\n\r\n") != std::string::npos) {
      client.answer = answer_to(client.request, text);
    } else if (client.request.size() > kLongestRequest) {
      return false;
    }
  }
  while (client.sent < client.answer.size()) {
    const ssize_t size = send(client.socket.get(), client.answer.data() + client.sent,
                              client.answer.size() - client.sent, MSG_NOSIGNAL);
    if (size < 0) return errno == EAGAIN;
    client.sent += static_cast<std::size_t>(size);
  }
  return false;
}

}  // namespace

struct MetricsServer::State {
  Socket socket;
  std::string url;
  std::vector<Scraper> clients = {};
};

MetricsServer::MetricsServer(std::unique_ptr<State> state) : x_(std::move(state)) {}
MetricsServer::MetricsServer(MetricsServer&&) noexcept = default;
MetricsServer& MetricsServer::operator=(MetricsServer&&) noexcept = default;
MetricsServer::~MetricsServer() = default;

Result<MetricsServer> MetricsServer::open(const std::string& address) {
  const std::size_t colon = address.rfind(':');
  const bool has_host = colon != std::string::npos && colon > 0;
  const std::string host = has_host ? address.substr(0, colon) : "127.0.0.1";
  const auto port = parse_count(colon == std::string::npos ? address : address.substr(colon + 1));
  if (!port || port.value() > UINT16_MAX)
    return Problem{{}, 0, {}, "\"" + address + "\" has no port", "9464 or 127.0.0.1:9464", {}};
  const bool has_brackets = host.starts_with('[') && host.ends_with(']');
  Result<Incoming> listening = open_listening(has_brackets ? host.substr(1, host.size() - 2) : host,
                                              static_cast<std::uint16_t>(port.value()));
  if (!listening) return listening.problems();
  std::string url = "http://" + host + ":" + std::to_string(listening.value().port) + "/metrics";
  return MetricsServer(
      std::make_unique<State>(State{std::move(listening.value().socket), std::move(url)}));
}

const std::string& MetricsServer::url() const {
  return x_->url;
}

void MetricsServer::serve(const std::function<std::string()>& text) {
  std::vector<Scraper>& clients = x_->clients;
  const std::int64_t now = monotonic_now();
  for (std::size_t taken = 0; taken < kMostClients; ++taken) {
    const int client = never_waiting(accept(x_->socket.get(), nullptr, nullptr));
    if (client < 0) break;
    // Clients that say nothing must not keep Prometheus out.
    if (clients.size() == kMostClients) clients.erase(clients.begin());
    clients.push_back({Socket(client), now + kLongestScrapeNs});
  }
  std::vector<Scraper> unfinished;
  for (Scraper& client : clients) {
    if (goes_on_with(client, text) && now < client.until) unfinished.push_back(std::move(client));
  }
  clients = std::move(unfinished);
}

}  // namespace flatline::live
