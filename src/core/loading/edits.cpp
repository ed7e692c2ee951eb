#include "loading/edits.hpp"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <vector>

#include "base/text.hpp"
#include "base/words.hpp"
#include "qos/fault_kinds.hpp"
#include "results/table.hpp"
#include "scenario/node.hpp"

namespace flatline::loading {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::array<std::string_view, 6> kKeysOfNodes{"from", "to", "members", "nodes", "a", "b"};

// Where a value stands: "length.median" of "pauses".
struct Place {
  std::string first, last, owner;

  [[nodiscard]] Place below(const std::string& key, const Json& value) const {
    // These keys only hold others, and a distribution's name is no more than its kind.
    if (first.empty() && (key == "link" || key == "watch")) return {"", "", owner};
    if (value.is_object() || key == "count" || key == "uniform")
      return first.empty() && !is_protocol(value) ? Place{key, "", owner} : *this;
    return first.empty() ? Place{key, "", owner} : Place{first, key, owner};
  }
  [[nodiscard]] std::string name() const {
    const std::string key =
        first.empty() ? "the protocol" : first + (last.empty() ? "" : "." + last);
    return key + (owner.empty() ? "" : " of " + owner);
  }

 private:
  static bool is_protocol(const Json& value) {
    return value.contains("members") || value.contains("from");
  }
};

std::string kind_of(const Json& item) {
  return item.is_object() && !item.empty() ? item.begin().key() : "";
}

// Empty if the value is too large for a sentence.
std::string value_text(const Json& value, const std::string& key) {
  constexpr std::size_t kLongest = 30;
  if (value.is_null()) return "none";
  if (value.is_number())
    return key.starts_with("loss") ? format_number(100 * value.get<double>(), 4) + " %"
                                   : format_number(value.get<double>(), 10);
  if (value.is_object()) return value.size() == 1 ? kind_of(value) : "";
  if (value.is_array())
    return key == "uniform"
               ? value.front().get<std::string>() + ".." + value.back().get<std::string>()
               : "";
  const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
  return text.size() <= kLongest ? text : "";
}

class Edits {
 public:
  Edits(const Json& before, const Json& after) {
    for (const std::string& key : keys_in(before, after)) {
      const Json old = before.value(key, Json()), now = after.value(key, Json());
      if (old == now || key == "name" || key == "why" || key == "expect" || key == "prefer")
        continue;
      if (key == "targets" || key == "evidence" || key == "costs") {
        changed_.push_back("the " + key);
      } else if (key == "nodes" && old.is_object() && now.is_object()) {
        compare_groups(old, now);
      } else if (key == "sweep") {
        compare_axes(old, now);
      } else if (old.is_array() && now.is_array()) {
        compare_lists(old, now, key);
      } else {
        compare(old, now, Place().below(key, now), key);
      }
    }
  }

  [[nodiscard]] std::string text() const {
    constexpr std::size_t kMostNamed = 3;
    std::vector<std::string> parts;
    for (auto [verb, all] :
         {std::pair("changed ", changed_), {"added ", added_}, {"removed ", removed_}}) {
      if (all.size() > kMostNamed + 1) {
        all[kMostNamed] = std::to_string(all.size() - kMostNamed) + " more";
        all.resize(kMostNamed + 1);
      }
      if (!all.empty()) parts.push_back(verb + joined(all, " and "));
    }
    return joined(parts, ", and ");
  }

 private:
  static std::vector<std::string> keys_in(const Json& a, const Json& b) {
    std::vector<std::string> keys;
    for (const Json* side : {&a, &b}) {
      for (const auto& [key, value] : side->items()) add_once(keys, key);
    }
    return keys;
  }
  static void add_once(std::vector<std::string>& all, const std::string& one) {
    if (!std::ranges::contains(all, one)) all.push_back(one);
  }

  void compare(const Json& old, const Json& now, const Place& place, const std::string& key) {
    if (old == now) return;
    if (old.is_object() && now.is_object() &&
        (kind_of(old) == kind_of(now) || old.size() + now.size() > 2)) {
      // A key that comes or goes beside a changed one mostly follows from it, as those of TCP do.
      const std::size_t known = changed_.size();
      for (const bool is_shared : {true, false}) {
        if (changed_.size() > known) break;
        for (const std::string& own : keys_in(old, now)) {
          const Json a = old.value(own, Json()), b = now.value(own, Json());
          if (is_shared != (a.is_null() || b.is_null())) compare(a, b, place.below(own, b), own);
        }
      }
      return;
    }
    const bool names_nodes = std::ranges::count(kKeysOfNodes, key) > 0;
    // That follows from the groups that came or went.
    if (names_nodes && has_other_groups_) return;
    const std::string from = value_text(old, key), to = value_text(now, key);
    if (names_nodes && place.owner.empty()) return add_once(changed_, "who watches whom");
    add_once(changed_,
             place.name() + (from.empty() || to.empty() ? "" : " from " + from + " to " + to));
  }

  void compare_groups(const Json& old, const Json& now) {
    std::vector<std::string> gone, come;
    for (const std::string& name : keys_in(old, now)) {
      if (!old.contains(name) || !now.contains(name)) {
        (now.contains(name) ? come : gone).push_back(name);
      } else {
        const bool is_sole = old.size() == 1 && now.size() == 1;
        compare(old[name], now[name], {"nodes", "", is_sole ? "" : name}, name);
      }
    }
    has_other_groups_ = !gone.empty() || !come.empty();
    if (gone.size() == 1 && come.size() == 1 && old[gone.front()] == now[come.front()])
      return changed_.push_back("the name of the group " + gone.front() + " to " + come.front());
    for (const std::string& name : come) added_.push_back("the group " + name);
    for (const std::string& name : gone) removed_.push_back("the group " + name);
  }

  // Items that both lists have are left out. The others are paired by their kind.
  void compare_lists(Json old, Json now, const std::string& key) {
    for (std::size_t i = old.size(); i-- > 0;) {
      const auto same = std::find(now.begin(), now.end(), old[i]);
      if (same == now.end()) continue;
      now.erase(same);
      old.erase(i);
    }
    const std::size_t surplus = std::max(old.size(), now.size()) - std::min(old.size(), now.size());
    const auto name_of = [&](const Json& item, std::size_t count = 1) {
      const qos::FaultFacts* fault = qos::fault_with_key(kind_of(item));
      return fault != nullptr     ? std::string(fault->noun.many)
             : key == "detectors" ? item.value("label", kind_of(item))
             : count > 1          ? std::to_string(count) + " entries of " + key
                                  : "an entry of " + key;
    };
    for (const Json& item : old) {
      const auto other = std::ranges::find(now, kind_of(item), kind_of);
      if (other == now.end()) {
        add_once(removed_, name_of(item, surplus));
        continue;
      }
      const std::size_t known = changed_.size();
      const std::string kind = kind_of(item);
      if (item.is_object() && item[kind].is_object())
        compare(item[kind], (*other)[kind], {"", "", name_of(item)}, kind);
      if (changed_.size() == known) compare(item, *other, {"", "", name_of(item)}, key);
      now.erase(other);
    }
    for (const Json& item : now) add_once(added_, name_of(item, surplus));
  }

  void compare_axes(const Json& old, const Json& now) {
    for (const std::string& key : keys_in(old, now)) {
      if (old.value(key, Json()) == now.value(key, Json())) continue;
      (!old.contains(key)  ? added_
       : now.contains(key) ? changed_
                           : removed_)
          .push_back(key == "where" ? "\"where\"" : "the axis " + key);
    }
  }

  std::vector<std::string> changed_, added_, removed_;
  bool has_other_groups_ = false;
};

}  // namespace

std::string edits_between(const std::string& before, const std::string& after) {
  // The user may have edited the scenario in a results folder, so it may have any form.
  try {
    return Edits(Json::parse(before), Json::parse(after)).text();
  } catch (const Json::exception&) {
    return "";
  }
}

std::string as_written(const std::string& resolved, const std::vector<std::string>& chosen) {
  Json scenario = Json::parse(resolved, nullptr, false);
  if (!scenario.is_object()) return resolved;
  for (std::string part : chosen) {
    // A resolved scenario lists its protocols in "watch".
    if (part.starts_with("/sweep/watch/") && scenario.value("watch", Json()).is_array())
      part.erase(0, part.find('/', 1));
    if (!scenario::split_pointer(part)) continue;
    const Json::json_pointer place(part);
    if (scenario.contains(place) && scenario[place.parent_pointer()].is_object())
      scenario[place.parent_pointer()].erase(place.back());
  }
  return scenario.dump(-1, ' ', false, Json::error_handler_t::replace);
}

std::map<std::string, std::string> protocol_values(const std::string& resolved) {
  std::map<std::string, std::string> out;
  const Json scenario = Json::parse(resolved, nullptr, false);
  if (!scenario.contains("watch") || !scenario["watch"].is_object()) return out;
  for (const Json& protocol : scenario["watch"]) {
    for (const auto& [key, value] : protocol.items()) {
      const std::string text = value.is_string() ? value.get<std::string>() : value.dump();
      const Result<Duration> time = parse_duration(text);
      out[key] = time && value.is_string() ? results::cell_text(time.value().seconds()) : text;
    }
  }
  return out;
}

}  // namespace flatline::loading
