#pragma once
// Answers Prometheus over HTTP, without a thread and without ever waiting for a client.

#include <functional>
#include <memory>
#include <string>

#include "flatline/base/result.hpp"

namespace flatline::live {

class MetricsServer {
 public:
  /// Listens at "HOST:PORT"; at "PORT" or ":PORT" on loopback. Port 0 is any that is free.
  static Result<MetricsServer> open(const std::string& address);

  MetricsServer(MetricsServer&&) noexcept;
  MetricsServer& operator=(MetricsServer&&) noexcept;
  ~MetricsServer();

  /// "http://127.0.0.1:9464/metrics"
  [[nodiscard]] const std::string& url() const;
  /// Serves all clients as far as possible without waiting. Calls `text` once for each scrape.
  void serve(const std::function<std::string()>& text);

 private:
  struct State;
  explicit MetricsServer(std::unique_ptr<State> state);
  std::unique_ptr<State> x_;
};

}  // namespace flatline::live
