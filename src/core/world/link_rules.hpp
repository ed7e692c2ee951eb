#pragma once
// Tests whether any network link of a model has a property, such as TCP or a shared queue.

#include <algorithm>

#include "flatline/world/model.hpp"

namespace flatline::world {

/// Whether `holds` is true of "link", or of an entry of "links".
template <typename Predicate>
bool any_link_rule(const Model& model, Predicate holds) {
  return holds(model.default_link) || std::any_of(model.links.begin(), model.links.end(), holds);
}

inline bool has_tcp(const Model& model) {
  return any_link_rule(model,
                       [](const LinkRule& rule) { return rule.transport == Transport::tcp; });
}

/// Such a queue couples the pairs whose messages fill it.
inline bool has_shared_queue(const Model& model) {
  return any_link_rule(model, [](const LinkRule& rule) {
    return rule.queue && rule.queue->bytes_per_second > 0 && !rule.queue->shared.empty();
  });
}

}  // namespace flatline::world
