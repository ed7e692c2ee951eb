// Adds the assumed pauses and network gaps to a product: as parameters, as faults and in words.

#include "systems/machines.hpp"

#include <array>
#include <cmath>
#include <format>
#include <utility>

#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "scenario/time_range.hpp"
#include "systems/length_ranges.hpp"
#include "systems/placeholders.hpp"

namespace flatline::systems {
namespace {

using scenario::Node;

const Node* below(const Node* node, std::initializer_list<std::string_view> keys) {
  for (const std::string_view key : keys) node = node == nullptr ? nullptr : node->find(key);
  return node;
}

double nanoseconds_of(const Node* time) {
  return static_cast<double>(parse_duration(time->text).value().ns);
}

std::string list_of(const std::vector<std::string>& names) {
  std::string list;
  for (const std::string& name : names)
    list.append(list.empty() ? "" : ",").append(scenario::in_quotes(name));
  return "[" + list + "]";
}

// Writes the times of an entry of machines.json as the keys of a fault, in JSON.
std::string times_of(const Node& stop, std::string length = {}) {
  if (length.empty())
    length = std::format(R"({{"lognormal":{{"median":"{}","sigma":{}}}}})",
                         stop.find("median")->text, stop.find("sigma")->text);
  return std::format(R"("mean_time_between":"{}","length":{})", stop.find("every")->text, length);
}

std::string stall_of(const Node& stop, const std::string& nodes, std::string length = {}) {
  return std::format(R"({{"stall":{{"nodes":{},{}}}}})", nodes, times_of(stop, std::move(length)));
}

Fact fault_fact(std::string name, const std::string& meaning, std::string pointer) {
  Fact fact;
  fact.name = std::move(name);
  fact.meaning = "Not a setting: " + meaning;
  fact.only_if_set = true;
  if (!pointer.empty()) fact.sets.emplace_back().pointer = std::move(pointer);
  return fact;
}

void add_time(Product& product, Fact fact, const Node* usual) {
  fact.unit = Unit::time;
  const auto amount = parse_amount(fact, usual == nullptr ? "" : usual->text);
  if (!amount.ok() || product.place_of(fact.name)) return;
  fact.usual.emplace_back().value = amount.value();
  fact.bounds.push_back({{}, false, false});
  product.facts.push_back(std::move(fact));
}

// Adds the parameter N that limits the pauses to the first N nodes of the watched group. Other
// groups keep their pauses.
void add_count(Product& product, Fact fact, std::vector<std::string> groups) {
  const std::size_t nodes = *product.place_of("nodes");
  const std::vector<Target>& places = product.facts[nodes].sets;
  if (places.empty() || product.place_of(fact.name)) return;
  Target& target = fact.sets.front();
  target.first_of = places.front().pointer.substr(places.front().pointer.rfind('/') + 1);
  target.besides = std::move(groups);
  if (std::erase(target.besides, target.first_of) == 0) return;
  Quantity one, all;
  one.value = all.value = 1;
  all.of = nodes;
  fact.usual = {all};
  fact.bounds = {{one, false, true}, {all, true, true}};
  product.facts.push_back(std::move(fact));
}

// Adds pause_every, pause_length and pause_nodes for the stall at `index` among the faults.
void add_pauses(Product& product, std::size_t index, const Node* every, const Node* median,
                std::vector<std::string> groups) {
  const std::string at = scenario::child("/faults", index) + "/stall";
  const std::string when =
      product.machines ? " Unused until you set pause_every or pause_length in place of machines."
                       : "";
  add_time(product,
           fault_fact("pause_every", "the average time between two pauses of one node." + when,
                      at + "/mean_time_between"),
           every);
  add_time(product,
           fault_fact("pause_length",
                      "the median length of these pauses. A few last many times as long. With a "
                      "range such as 10s..60s they are evenly spread, and none is longer." +
                          when,
                      at + "/length/lognormal/median"),
           median);
  add_count(product, fault_fact("pause_nodes", "the number of nodes that pause.", at + "/nodes"),
            std::move(groups));
}

// Adds partition_every and partition_length for the partition at `index` among the faults.
void add_gaps(Product& product, std::size_t index) {
  const std::string at = scenario::child("/faults", index) + "/partition";
  const Node* own = machines_file().find("own_gaps");
  add_time(product,
           fault_fact("partition_every",
                      "the average time between two gaps in the coverage of one " +
                          product.watched + ". Unused until you set it or partition_length.",
                      at + "/mean_time_between"),
           own->find("every"));
  add_time(
      product,
      fault_fact("partition_length", "the median length of these gaps, or a range such as 10s..3m.",
                 at + "/length/lognormal/median"),
      own->find("median"));
}

void add_kinds(Product& product) {
  if (product.place_of("machines")) return;
  Fact fact = fault_fact("machines", "how the nodes are assumed to stop.", "");
  fact.unit = Unit::word;
  for (const Machines kind : kAllMachines) {
    fact.words.emplace_back(name_of(kind));
    fact.meaning += std::format(" {}: {}.", name_of(kind), meaning_of(kind));
  }
  fact.usual.emplace_back().value = static_cast<int>(Machines::usual);
  product.machines->place = product.facts.size();
  product.facts.push_back(std::move(fact));
}

// "45 s", "60 days"
std::string time_text(double ns) {
  constexpr std::array<std::pair<double, const char*>, 3> kUnits{
      {{86400e9, "days"}, {3600e9, "h"}, {1e9, "s"}}};
  for (const auto& [size, unit] : kUnits) {
    const bool is_one_day = ns == kUnits.front().first && size == ns;
    if (std::fmod(ns, size) == 0 && !is_one_day) return std::format("{:.0f} {}", ns / size, unit);
  }
  return std::format("{:.0f} ms", ns / 1e6);
}

// "10 s to 60 s"
std::string range_words(const Place& place) {
  const scenario::TimeRange range = scenario::parse_time_range(place.value).value();
  const auto end_text = [](Duration end) {
    return end.ns == 0 ? "0 s" : time_text(static_cast<double>(end.ns));
  };
  return end_text(range.shortest) + " to " + end_text(range.longest);
}

std::string how_often(double every_ns) {
  constexpr std::array<std::pair<int, const char*>, 5> kWords{
      {{1, "an hour"}, {24, "a day"}, {168, "a week"}, {720, "a month"}, {8760, "a year"}}};
  for (const auto& [count, words] : kWords) {
    if (every_ns == static_cast<double>(hours(count).ns)) return std::format("once {}", words);
  }
  return "every " + time_text(every_ns);
}

std::string stop_text(const Node& stop, double length_ns = 0) {
  return std::format("{} for {}", how_often(nanoseconds_of(stop.find("every"))),
                     time_text(length_ns > 0 ? length_ns : nanoseconds_of(stop.find("median"))));
}

// Describes the faults that the user has set with KIND_every and KIND_length.
std::string own_faults(const Product& product, const Settings& settings,
                       const std::vector<Place>& world, const std::string& kind,
                       const std::string& happens, const char* faults) {
  const std::size_t every = *product.place_of(kind + "_every");
  const std::size_t length = *product.place_of(kind + "_length");
  const Place* const range = range_of(product.facts[length], world);
  std::string out = std::format(
      "{} {} for {}.", how_often(settings.granted(every)), happens,
      range != nullptr ? range_words(*range) + ", evenly spread, and never longer"
                       : std::format("{} in the median, and a few {} last many times as long",
                                     time_text(settings.granted(length)), faults));
  for (const std::size_t place : {every, length}) {
    if (!settings.is_given(place))
      out += std::format(" You did not set {}.", product.facts[place].name);
  }
  return out;
}

// Describes the assumed stops of a product that has the key "machines".
std::string assumed_stops(const Product& product, const Settings& settings,
                          const std::optional<Silence>& own, const std::vector<Place>& world) {
  const std::string_view kind = name_of(settings.machines());
  std::string out;
  if (settings.has_own_pauses()) {
    out = "Assumed, not measured: " +
          own_faults(product, settings, world, "pause", "a node stops", "stops");
  } else {
    std::vector<std::string> stops;
    for (const auto& stop : below(&machines_file(), {"machines", kind, "stops"})->members)
      stops.push_back(stop_text(stop.value));
    out = std::format("Assumed, not measured: {} machines ({}). A node stops {} in the median.",
                      kind, meaning_of(settings.machines()), joined(stops, " and "));
  }
  const Node* added = below(&machines_file(), {"additions", product.machines->adds});
  if (added == nullptr || (settings.has_own_pauses() && !own)) return out;
  return std::format("{} {} {}.", out, added->find("happens")->text,
                     stop_text(*added->find(kind), own ? static_cast<double>(own->length.ns) : 0));
}

}  // namespace

void read_machines(Reader& reader, const Spot& whole, Product& out) {
  const Spot spot = reader.get(whole, "machines");
  if (!spot || !reader.object(spot, {"nodes", "adds", "cut_from"})) return;
  OnMachines& machines = out.machines.emplace();
  machines.groups = reader.texts(spot, "nodes", true);
  machines.line = spot.node->line;
  machines.adds = reader.text(spot, "adds");
  machines.cut_from = reader.text(spot, "cut_from");
  for (const auto& source : machines_file().find("sources")->members)
    out.sources.push_back(source.value.text);
  if (machines.adds.empty()) return;
  std::vector<std::string> known;
  for (const scenario::Member& one : machines_file().find("additions")->members) {
    known.push_back(one.name);
    if (one.name != machines.adds) continue;
    out.sources.push_back(one.value.find("source")->text);
    if (const auto silence = parse_silence(one.name); silence.ok())
      machines.silence = silence.value();
    return;
  }
  reader.add(reader.get(spot, "adds"), scenario::in_quotes(machines.adds) + " is no known fault",
             joined(known, " or "));
}

void add_pause_facts(Product& product) {
  const Node* faults = product.scenario.root().find("faults");
  const std::size_t count = faults == nullptr ? 0 : faults->members.size();
  if (product.machines) {
    const Node* own = machines_file().find("own_pauses");
    add_kinds(product);
    const std::size_t first = count + (product.machines->silence ? 1 : 0);
    add_pauses(product, first, own->find("every"), own->find("median"), product.machines->groups);
    if (!product.machines->cut_from.empty()) add_gaps(product, first + 1);
    return;
  }
  for (std::size_t i = 0; i < count; ++i) {
    const Node* stall = faults->members[i].value.find("stall");
    const Node* median = below(stall, {"length", "lognormal", "median"});
    if (median == nullptr) continue;
    std::vector<std::string> groups;
    if (const Node* struck = stall->find("nodes")) {
      if (struck->kind == scenario::Kind::text) groups.push_back(struck->text);
      for (const scenario::Member& group : struck->members) groups.push_back(group.value.text);
    }
    return add_pauses(product, i, stall->find("mean_time_between"), median, std::move(groups));
  }
}

bool Settings::is_set(std::string_view fact) const {
  const auto place = product_.place_of(fact);
  return place && is_given(*place);
}

bool Settings::has_own_pauses() const {
  return is_set("pause_every") || is_set("pause_length");
}

bool Settings::has_gaps() const {
  return product_.machines && !product_.machines->cut_from.empty() &&
         (is_set("partition_every") || is_set("partition_length"));
}

Machines Settings::machines() const {
  const auto& place = product_.machines->place;
  return place ? static_cast<Machines>(std::lround(granted(*place))) : Machines::usual;
}

std::vector<std::string> Settings::stops() const {
  if (!product_.machines) return {};
  const OnMachines& on = *product_.machines;
  const std::string_view kind = name_of(machines());
  std::string nodes =
      on.groups.size() == 1 ? scenario::in_quotes(on.groups[0]) : list_of(on.groups);
  const Node* added = below(&machines_file(), {"additions", on.adds, kind});
  std::vector<std::string> out;
  if (on.silence)
    out.push_back(
        stall_of(*added, nodes, scenario::in_quotes(format_duration(on.silence->length))));
  if (const auto few = product_.place_of("pause_nodes"); few && is_given(*few)) {
    for (const Target& target : product_.facts[*few].sets) {
      if (!target.first_of.empty()) nodes = first_nodes(*few, target);
    }
  }
  const auto behind_first = std::ssize(out) + 1;
  if (has_own_pauses()) {
    out.push_back(stall_of(*machines_file().find("own_pauses"), nodes));
  } else {
    for (const auto& stop : below(&machines_file(), {"machines", kind, "stops"})->members)
      out.push_back(stall_of(stop.value, nodes));
    if (added != nullptr && !on.silence) out.push_back(stall_of(*added, nodes));
  }
  // The gaps have the same place with any number of stops, because parameters point to them.
  if (has_gaps())
    out.insert(
        out.begin() + behind_first,
        std::format(R"({{"partition":{{"a":{},"b":{},"each":true,{}}}}})", list_of(on.groups),
                    scenario::in_quotes(on.cut_from), times_of(*machines_file().find("own_gaps"))));
  return out;
}

std::string Settings::first_nodes(std::size_t fact, const Target& target) const {
  std::vector<std::string> nodes = target.besides;
  for (std::int64_t i = 0; i < std::llround(granted(fact)); ++i)
    nodes.push_back(target.first_of + "/" + std::to_string(i));
  return list_of(nodes);
}

std::optional<Machines> System::machines() const {
  const Settings settings(*product_, release_, values_);
  if (!product_->machines || !product_->machines->place || settings.has_own_pauses())
    return std::nullopt;
  return settings.machines();
}

System System::on(Machines machines) const {
  FLATLINE_CHECK(this->machines().has_value(), "the product runs on the three kinds of machines");
  System out = *this;
  out.values_[*product_->machines->place] = static_cast<int>(machines);
  return out;
}

bool System::lacks_jvm() const {
  return product_->machines && product_->machines->adds != "jvm" && !product_->stand_in;
}

std::optional<Silence> System::own_silence() const {
  if (!product_->machines) return std::nullopt;
  std::optional<Silence> out = product_->machines->silence;
  if (const auto hang = product_->place_of(product_->hang); out && hang)
    out->length = {std::llround(Settings(*product_, release_, values_).granted(*hang))};
  return out;
}

std::string System::assumed_gaps() const {
  if (!product_->machines || product_->machines->cut_from.empty()) return "";
  const Settings settings(*product_, release_, values_);
  if (!settings.has_gaps())
    return std::format(
        "No {} is assumed to lose its network. If yours do:  --set partition_every=8h", watched());
  return "Gaps in coverage: " + own_faults(*product_, settings, world_, "partition",
                                           "a " + watched() + " loses its network", "gaps");
}

std::string System::assumed() const {
  const Settings settings(*product_, release_, values_);
  std::vector<std::string> mentioned;
  const auto format_parameter = [&](const std::string& word) -> Piece {
    const bool is_frequency = word == "pause_often";
    const auto place =
        product_->place_of(mentioned.emplace_back(is_frequency ? "pause_every" : word));
    if (!place) return {"{" + word + "}", false, false};
    const Fact& fact = product_->facts[*place];
    if (const Place* range = range_of(fact, world_)) return {range_words(*range), true, true};
    const double amount = settings.granted(*place);
    return {is_frequency              ? how_often(amount)
            : fact.unit == Unit::time ? time_text(amount)
                                      : format_amount(fact, amount),
            true, true};
  };
  std::string out = fill(product_->assumed, format_parameter).text;
  if (product_->machines) {
    // A file that is "like" a product may describe pauses that the machines have replaced.
    if (std::ranges::count(mentioned, "pause_every") +
            std::ranges::count(mentioned, "pause_length") >
        0)
      out.clear();
    out =
        assumed_stops(*product_, settings, own_silence(), world_) + (out.empty() ? "" : " ") + out;
    mentioned = {"pause_every", "pause_length"};
  }
  for (const char* name : {"pause_every", "pause_length", "pause_nodes"}) {
    const auto place = product_->place_of(name);
    if (!place || std::ranges::count(mentioned, name) > 0) continue;
    if (!settings.is_usual(*place) || range_of(product_->facts[*place], world_) != nullptr)
      out += std::format(" You set {} to {}.", name, format_parameter(name).text);
  }
  if (const auto few = product_->place_of("pause_nodes"); few && !settings.is_usual(*few)) {
    out += std::format(
        " A rate for one node is the mean of all: those that pause have up to {:.0f} times as many "
        "false alarms.",
        std::ceil(settings.granted(*product_->place_of("nodes")) / settings.granted(*few)));
  }
  if (const std::string gaps = assumed_gaps(); !gaps.empty()) out += " " + gaps;
  return out;
}

}  // namespace flatline::systems
