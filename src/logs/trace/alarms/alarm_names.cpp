// Resolves which node each sign (a logged statement such as "down" or "up") is about.

#include <cstdlib>
#include <map>
#include <set>

#include "trace/alarms/alarm_merging.hpp"

namespace flatline::trace {
namespace {

// Some lines name a node only by its id. Other lines have both the id and the name.
void replace_ids(std::vector<NodeSign>& signs) {
  const auto pairs = [](const NodeSign& sign) {
    return sign.node != 0 && sign.id != 0 && !is_of_leader(sign.sign);
  };
  std::map<std::uint32_t, std::uint32_t> nodes;  // by id
  for (const NodeSign& sign : signs) {
    if (pairs(sign)) nodes.emplace(sign.id, sign.node);
  }
  for (const NodeSign& sign : signs) {
    if (pairs(sign)) nodes.erase(sign.node);
  }
  if (nodes.empty()) return;
  for (NodeSign& sign : signs) {
    const auto found = nodes.find(sign.node);
    if (found == nodes.end() || sign.sign == Sign::symptom) continue;
    if (!is_of_leader(sign.sign)) sign.id = sign.node;
    sign.node = found->second;
  }
}

// A writer whose id no line has explained goes by its address.
void name_by_address(std::vector<NodeSign>& signs) {
  std::map<std::uint32_t, std::uint32_t> addresses;  // by observer
  for (const NodeSign& sign : signs) {
    if (sign.sign == Sign::address) addresses.emplace(sign.observer, sign.node);
  }
  std::erase_if(signs, [](const NodeSign& sign) { return sign.sign == Sign::address; });
  for (NodeSign& sign : signs) {
    if (sign.sign == Sign::self && sign.id == 0 && addresses.contains(sign.observer))
      sign.node = addresses[sign.observer];
  }
}

// One release of a product names a node with its port, and another one without.
void join_ports(Signs& signs) {
  std::map<std::string_view, std::uint32_t> places, with_port;  // 0: the host has several ports
  for (const NodeSign& sign : signs.all) {
    if (sign.node != 0 && sign.sign != Sign::symptom)
      places.emplace(signs.names[sign.node], sign.node);
  }
  for (const auto& [name, place] : places) {
    const std::size_t colon = name.find(':');
    if (colon == std::string_view::npos ||
        name.find_first_not_of("0123456789", colon + 1) != std::string_view::npos)
      continue;
    const auto [known, is_new] = with_port.emplace(name.substr(0, colon), place);
    if (!is_new) known->second = 0;
  }
  if (with_port.empty()) return;
  for (NodeSign& sign : signs.all) {
    const auto found = with_port.find(signs.names[sign.node]);
    if (found != with_port.end() && found->second != 0) sign.node = found->second;
  }
}

}  // namespace

void name_from_above(Signs& signs, AlarmLog& log) {
  if (!signs.capabilities.refers_above) return;
  std::map<std::uint32_t, const NodeSign*> above;  // by observer
  std::int64_t all = 0, nameless = 0;
  for (NodeSign& sign : signs.all) {
    const NodeSign*& last = above[sign.observer];
    if (sign.sign == Sign::named) last = &sign;
    if (sign.node != 0 || sign.is_self || is_addition(sign.sign) || !is_of_node(sign.sign))
      continue;
    const bool is_near = last != nullptr && std::abs(sign.at_ns - last->at_ns) <= kTogetherNs;
    sign.node =
        is_near ? last->node : signs.names.place_of("unnamed-" + std::to_string(++nameless));
    last = nullptr;
    ++all;
  }
  if (nameless == 0) return;
  // A made-up name is used only once, like that of a session.
  signs.capabilities.names_sessions = signs.capabilities.names_sessions || 2 * nameless > all;
  log.doubts.push_back({"The line that names the node is missing above " +
                            std::to_string(nameless) +
                            " of the lines on alarms, so their ends are not known. If you filter "
                            "the log, keep the line above: grep -B1.",
                        true, true});
}

std::vector<bool> name_nodes(Signs& signs, AlarmLog& log) {
  const std::size_t observers = signs.observers.size();
  std::vector<bool> is_named(observers, false);
  if (observers == 0) return is_named;
  replace_ids(signs.all);
  name_by_address(signs.all);
  join_ports(signs);
  // An observer's first name holds from the top of its log. A session's name holds only from the
  // line that gives it.
  std::vector<std::uint32_t> names(observers, 0);
  std::set<std::pair<std::uint32_t, std::uint32_t>> own;
  for (const NodeSign& sign : signs.all) {
    if (sign.sign != Sign::self) continue;
    if (!is_named[sign.observer] && !signs.capabilities.names_sessions)
      names[sign.observer] = sign.node;
    is_named[sign.observer] = true;
    if (own.emplace(sign.node, sign.observer).second)
      log.own_logs.push_back({signs.names[sign.node], signs.observers[sign.observer].path});
  }
  for (NodeSign& sign : signs.all) {
    std::uint32_t& name = names[sign.observer];
    if (sign.sign == Sign::self) name = sign.node;
    if (!sign.is_self) continue;
    sign.node = name != 0 ? name : signs.names.place_of(signs.observers[sign.observer].name);
  }
  return is_named;
}

void name_holders(Signs& signs, std::vector<SeenAlarm>& alarms) {
  if (!signs.capabilities.names_roles) return;
  std::map<std::pair<std::uint32_t, std::int64_t>, std::uint32_t> holders;  // by role and time
  for (const NodeSign& sign : signs.all) {
    if (sign.sign == Sign::holder && sign.id != 0) holders[{sign.node, sign.at_ns}] = sign.id;
  }
  for (SeenAlarm& alarm : alarms) {
    const auto next = holders.lower_bound({alarm.node, alarm.end - kTogetherNs});
    const bool has_holder = next != holders.end() && next->first.first == alarm.node &&
                            next->first.second <= alarm.end + kNearStartNs;
    alarm.node =
        has_holder
            ? next->second
            : signs.names.place_of(std::string("holder of ").append(signs.names[alarm.node]));
  }
}

}  // namespace flatline::trace
