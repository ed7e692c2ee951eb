#pragma once
// "watch": one of the protocols that protocol/protocols.hpp lists, each a key named after its
// shape.

#include "flatline/protocol/protocols.hpp"
#include "scenario/reader.hpp"
#include "scenario/resolve.hpp"

namespace flatline::scenario {

/// The shape of a protocol that has its name from a detector, too, begins with "watch.".
constexpr std::string_view kWatchPrefix = "watch.";
constexpr std::string_view prefix_of(const Heading& protocol) {
  return protocol.name.starts_with(kWatchPrefix) ? kWatchPrefix : std::string_view();
}
/// What it is called in a file.
constexpr std::string_view key_of(const Heading& protocol) {
  return protocol.name.substr(prefix_of(protocol).size());
}

/// The shape of an object that has exactly one of these protocols.
template <typename... Settings>
constexpr auto watch_of(std::type_identity<std::variant<Settings...>>) {
  constexpr bool is_only = sizeof...(Settings) == 1;
  const auto one = [=](KeyInfo& it) {
    it.is_setting = true;
    it.required = is_only;
    if (is_only) it.choice = 0;
  };
  return shape<std::variant<Settings...>>(
      {"watch", "Who watches: `watch`", "The protocol by which nodes watch each other."},
      kind(kShape<Settings>, prefix_of(kShape<Settings>.heading), one)...);
}
inline constexpr auto kWatch = watch_of(std::type_identity<protocol::Protocol>());

/// Reads the one that `watch` names.
template <typename... Settings>
void read_protocol(Fields& watch, std::variant<Settings...>& out) {
  if (sizeof...(Settings) > 1 && watch.valid() && watch.all_known())
    watch.only_one(1, "the nodes watch by", "no protocol is named",
                   list_of({std::string(key_of(kShape<Settings>.heading))...}));
  const auto read = [&](auto settings) {
    const std::string_view name = key_of(kShape<decltype(settings)>.heading);
    if (auto found = watch.value<decltype(settings)>(name)) out = *std::move(found);
  };
  (read(Settings()), ...);
}

template <typename... Settings>
Node protocol_node(const Writer& writer, const std::variant<Settings...>& protocol) {
  return std::visit(
      [&](const auto& settings) {
        const auto& shape = kShape<std::remove_cvref_t<decltype(settings)>>;
        return one(key_of(shape.heading), object_of(writer, shape, settings));
      },
      protocol);
}

}  // namespace flatline::scenario
