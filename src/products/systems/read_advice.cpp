// Reads the keys of a product's file that guide `tune`, such as "shipped", "pace" and "turns".

#include <algorithm>
#include <array>

#include "base/text.hpp"
#include "systems/read_facts.hpp"

namespace flatline::systems {
namespace {

void read_shipped(Reader& reader, const Spot& spot, Product& out) {
  constexpr std::array<std::string_view, 4> kBases{"shipped", "advice", "example", "default only"};
  if (!spot || !reader.object(spot, {"values", "basis", "note", "sources"})) return;
  out.shipped.basis = kBases[reader.word(reader.get(spot, "basis", true), kBases)];
  out.shipped.note = reader.text(spot, "note");
  out.shipped.sources = reader.texts(spot, "sources", true);
  const Spot values = reader.get(spot, "values", true);
  for (const Spot& one : reader.entries(values)) {
    const auto amount = parse_amount(out.facts[out.dial_place], one.node->text);
    if (!amount.ok()) reader.add(one, amount.problems().front());
    if (amount.ok()) out.shipped_amounts.push_back(amount.value());
  }
  if (values && reader.entries(values).empty())
    reader.add(values, "the list is empty", "at least one value of " + out.dial.name);
  std::ranges::sort(out.shipped_amounts);
}

void read_pace(Reader& reader, const Spot& spot, Product& out) {
  if (!spot || !reader.object(spot, {"interval", "messages", "answers"})) return;
  out.pace.is_answer = reader.flag(spot, "answers");
  if (const Spot messages = reader.get(spot, "messages", true)) {
    const auto count = parse_count(messages.node->text);
    if (count.ok() && count.value() > 0) {
      out.pace.messages = static_cast<std::size_t>(count.value());
    } else {
      reader.add(messages, scenario::describe(*messages.node) + " stands here",
                 "a whole number above 0");
    }
  }
  const Spot interval = reader.get(spot, "interval");
  if (!interval) return;
  out.pace.interval = reader.text(interval);
  const auto place = out.place_of(out.pace.interval);
  if (!place || place == out.dial_place || !is_time(out.facts[*place].unit))
    reader.add(interval, scenario::describe(*interval.node) + " stands here",
               "the name of the time between two heartbeats, unless that is the dial");
}

void read_round_trips(Reader& reader, const Spot& spot, Product& out) {
  if (!spot) return;
  const auto count = parse_number(spot.node->text);
  if (!count.ok() || count.value() <= 0) {
    reader.add(spot, scenario::describe(*spot.node) + " stands here", "a number above 0");
  } else if (!is_time(out.facts[out.dial_place].unit)) {
    reader.add(spot, out.dial.name + " is no time", "a dial that is one, or no \"round_trips\"");
  } else {
    out.dial.round_trips = count.value();
  }
}

// Reads an object that maps settings to amounts, or a list of such objects.
std::vector<Turn> turns_of(Reader& reader, const Spot& list, const Product& product) {
  std::vector<Turn> out;
  for (const Spot& spot : reader.entries(list)) {
    if (!reader.object(spot, product.names())) continue;
    for (const scenario::Member& member : spot.node->members) {
      const auto fact = product.place_of(member.name);
      const Spot amount = reader.get(spot, member.name);
      if (!fact || amount.node == nullptr) continue;
      if (product.facts[*fact].unit == Unit::word) {
        reader.add(amount, member.name + " is a word", "a setting that is a time or a number");
        continue;
      }
      out.push_back({*fact, read_quantity(reader, amount, product.facts.size(),
                                          product.facts[*fact], product)});
    }
  }
  return out;
}

}  // namespace

void read_advice(Reader& reader, const Spot& whole, Product& out) {
  if (!reader.problems().empty()) return;  // The dial and the parameters may be missing.
  read_shipped(reader, reader.get(whole, "shipped"), out);
  read_pace(reader, reader.get(whole, "pace"), out);
  read_round_trips(reader, reader.get(whole, "round_trips"), out);
  out.dial.off = reader.text(whole, "off");
  if (const Spot gives_up = reader.get(whole, "gives_up"))
    out.gives_up =
        read_quantity(reader, gives_up, out.facts.size(), out.facts[out.dial_place], out);
  if (const Spot stand_in = reader.get(whole, "stand_in")) {
    out.stand_in = out.place_of(reader.text(stand_in));
    if (!out.stand_in || out.stand_in == out.dial_place ||
        out.facts[*out.stand_in].unit != Unit::count)
      reader.add(stand_in, scenario::describe(*stand_in.node) + " stands here",
                 "the name of a count that the default of the dial is a multiple of");
  }
  const Spot turns = reader.get(whole, "turns");
  if (!turns || !reader.object(turns, {"longer", "shorter", "at_most", "at_least"})) return;
  out.turns = {turns_of(reader, reader.get(turns, "longer"), out),
               turns_of(reader, reader.get(turns, "shorter"), out),
               turns_of(reader, reader.get(turns, "at_most"), out),
               turns_of(reader, reader.get(turns, "at_least"), out)};
}

}  // namespace flatline::systems
