#pragma once
// Tests whether any network link of a model has a property, such as TCP or a shared queue.

#include <algorithm>
#include <vector>

#include "flatline/world/model.hpp"

namespace flatline::world {

/// Whether `holds` is true of "link", or of an entry of "links".
template <typename Predicate>
bool any_link_rule(const Model& model, Predicate holds) {
  return holds(model.default_link) || std::any_of(model.links.begin(), model.links.end(), holds);
}

/// The entries of "links" that matter to these nodes. Each of a thousand may have its own.
inline std::vector<LinkRule> links_of(const Model& model, std::vector<NodeId> nodes) {
  std::sort(nodes.begin(), nodes.end());
  const auto is_own = [&](NodeId node) {
    return std::binary_search(nodes.begin(), nodes.end(), node);
  };
  std::vector<LinkRule> own;
  for (const LinkRule& rule : model.links) {
    if (std::ranges::any_of(rule.from, is_own) || std::ranges::any_of(rule.to, is_own))
      own.push_back(rule);
  }
  return own;
}

inline bool has_tcp(const Model& model) {
  return any_link_rule(model,
                       [](const LinkRule& rule) { return rule.transport == Transport::tcp; });
}

inline bool loses_messages(const LinkRule& rule) {
  return (rule.loss && (rule.loss->bursts || rule.loss->probability > 0)) ||
         (rule.queue && rule.queue->buffer_bytes > 0);
}

/// Whether a link may be down for a while: by a partition, or by a burst of loss.
inline bool has_cuts(const Model& model) {
  return !model.faults.scheduled_partitions.empty() || !model.faults.random_partitions.empty() ||
         any_link_rule(model, [](const LinkRule& rule) { return rule.loss && rule.loss->bursts; });
}

inline bool loses_or_cuts(const Model& model) {
  return any_link_rule(model, loses_messages) || has_cuts(model);
}

/// The longest time for which TCP waits between two retries. 0 without TCP.
inline Duration longest_backoff(const Model& model) {
  if (!has_tcp(model)) return {};
  Duration backoff = model.default_link.tcp.value_or(Tcp{}).longest_timeout;
  for (const LinkRule& rule : model.links) {
    if (rule.tcp) backoff = std::max(backoff, rule.tcp->longest_timeout);
  }
  return std::max(backoff, Tcp{}.longest_timeout);
}

/// Such a queue couples the pairs whose messages fill it.
inline bool has_shared_queue(const Model& model) {
  return any_link_rule(model, [](const LinkRule& rule) {
    return rule.queue && rule.queue->bytes_per_second > 0 && !rule.queue->shared.empty();
  });
}

/// Whether its bursts of loss strike several links at once.
inline bool shares_bursts(const LinkRule& rule) {
  return rule.loss && rule.loss->bursts && !rule.loss->bursts->shared.empty();
}

}  // namespace flatline::world
