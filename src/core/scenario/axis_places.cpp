// Finds the JSON pointers ("places") of the values that an axis of a sweep sets. If a scenario
// lists several protocols ("ways" to watch), each protocol has its own pointers, or none.
#include "scenario/axis_places.hpp"

#include <algorithm>
#include <utility>

#include "scenario/key_suggestions.hpp"
#include "scenario/reader.hpp"

namespace flatline::scenario {
namespace {

using Pointers = std::vector<std::string>;

constexpr std::string_view kInWatch = "/watch/";

// What `name` sets in the protocol of a scenario that has only one.
Pointers places_in_protocol(const Document& document, const std::string& name) {
  const Member* const protocol = protocol_of(document.root());
  auto found = document.places(name);
  if (protocol == nullptr || !found) return {};
  const std::string own = child("/watch", std::string_view(protocol->name)) + "/";
  const auto is_own = [&](const std::string& place) { return (place + "/").starts_with(own); };
  return std::ranges::all_of(found.value(), is_own) ? std::move(found).value() : Pointers();
}

// Protocols of one kind take the same keys, although each may leave out some of them.
std::string kind_of_way(const Document& document) {
  const Member* const protocol = protocol_of(document.root());
  if (protocol == nullptr) return {};
  const auto says = [&](const char* key, const char* word) {
    const Node* const value = protocol->value.find(key);
    return value != nullptr && value->text == word ? word : "";
  };
  return protocol->name + says("style", "cassandra") + says("connection", "each_check");
}

// The scenario with each of its swept protocols alone.
std::vector<Document> each_way_alone(const Document& plain, const Node& ways) {
  std::vector<Document> out;
  for (const Member& way : ways.members) {
    auto alone = plain.with("/watch", json_of(way.value), "");
    out.push_back(alone ? std::move(alone).value() : plain.without("/watch"));
  }
  return out;
}

std::vector<Pointers> places_by_way(const Document& plain, const std::vector<Document>& ways,
                                    const std::string& name) {
  std::vector<Pointers> out(ways.size());
  if (const auto into = pointer_into_way(name)) {
    if (into->way < ways.size())
      out[into->way] = places_in_protocol(ways[into->way], into->pointer);
    return out;
  }
  // A key that one protocol has is not added to protocols of other kinds, which may refuse it.
  const auto has_key = [&](const Document& way) {
    return std::ranges::contains(way.names(), name);
  };
  const bool is_written = std::ranges::any_of(ways, has_key);
  const auto offer = [&](const Document& model) {
    if (is_written && !has_key(model)) return;
    const Pointers places = places_in_protocol(model, name);
    const std::string kind = kind_of_way(model);
    for (std::size_t w = 0; !places.empty() && w < ways.size(); ++w) {
      if (out[w].empty() && kind_of_way(ways[w]) == kind && with_value_at(ways[w], places, "0", ""))
        out[w] = places;
    }
  };
  offer(plain);
  for (std::size_t w = 0; w < ways.size(); ++w) {
    if (out[w].empty()) offer(ways[w]);
  }
  return out;
}

// Nothing in the list has what `name` sets. `problem` knows only the first protocol.
Problem in_no_way(const std::vector<Document>& ways, const std::string& name, Problem problem) {
  std::vector<std::string> known, pointers;
  for (std::size_t w = 0; w < ways.size(); ++w) {
    for (std::string& one : ways[w].names()) known.push_back(std::move(one));
    if (const Member* const protocol = protocol_of(ways[w].root()))
      pointers.push_back(child(child("/watch", w), std::string_view(protocol->name)) + "/KEY");
  }
  if (name.starts_with(kInWatch)) {
    problem.message = in_quotes(name) + " is no key of a protocol in \"watch\"";
    problem.expected = "a short name, or one of " + list_of(pointers);
    problem.suggestion.clear();
  }
  const std::string meant = name_meant(name.substr(name.find_last_of("./") + 1), known);
  if (!meant.empty() && meant != name &&
      (problem.suggestion.empty() || !std::ranges::contains(ways.front().names(), meant)))
    problem.suggestion = meant;
  return problem;
}

}  // namespace

const Node* swept_ways(const Node& root) {
  const Node* const axes = root.find("sweep");
  if (axes == nullptr) return nullptr;
  for (const Member& axis : axes->members) {
    if (is_axis_of_ways(axis.name) && axis.value.kind == Kind::list && !axis.value.members.empty())
      return &axis.value;
  }
  return nullptr;
}

std::optional<PointerIntoWay> pointer_into_way(std::string_view name) {
  if (!name.starts_with(kInWatch)) return std::nullopt;
  name.remove_prefix(kInWatch.size());
  const std::size_t slash = name.find('/');
  const auto way = index_of(name.substr(0, slash));
  if (!way || slash == std::string_view::npos) return std::nullopt;
  return PointerIntoWay{*way, "/watch" + std::string(name.substr(slash))};
}

Result<AxisPlaces> axis_places(const Document& document, const std::string& name) {
  const auto own = document.places(name);
  if (!own && name == "round_trip") {
    AxisPlaces trips;
    const auto delays = document.places("delay");
    if (!delays) return delays.problems();
    for (const std::string& delay : delays.value())
      trips.places.push_back(delay.substr(0, delay.rfind('/')) + "/round_trip");
    return trips;
  }
  const Node* const list = swept_ways(document.root());
  if (own && (list == nullptr || !own.value().front().starts_with(kInWatch)))
    return AxisPlaces{own.value()};
  if (list == nullptr) return own.problems();
  const Document plain = document.without("/sweep");
  const std::vector<Document> ways = each_way_alone(plain, *list);
  AxisPlaces out{{}, places_by_way(plain, ways, name)};
  for (const Pointers& places : out.by_way) {
    for (const std::string& place : places) {
      if (!std::ranges::contains(out.places, place)) out.places.push_back(place);
    }
  }
  if (out.places.empty()) {
    // Where the protocols are an axis of the file, `run` takes none of them.
    if (own && !document.watches_in_several_ways()) return AxisPlaces{own.value()};
    return in_no_way(ways, name, own ? Problem() : own.problems().front());
  }
  if (std::ranges::count(out.by_way, out.places) == std::ssize(ways)) out.by_way.clear();
  return out;
}

std::string value_place(const std::string& place) {
  if (!place.starts_with("/link") || !place.ends_with("/round_trip")) return place;
  return place.substr(0, place.rfind('/')) + "/delay";
}

Result<Document> with_value_at(Document document, const std::vector<std::string>& places,
                               std::string_view value, const std::string& source) {
  for (const std::string& place : places) {
    auto next = document.with(place, value, source);
    if (!next) return next.problems();
    document = std::move(next).value();
  }
  return document;
}

}  // namespace flatline::scenario
