// The list of detectors: kinds, labels and parameters.

#include <algorithm>
#include <map>

#include "base/text.hpp"
#include "detect/ping_counter.hpp"
#include "detect/program.hpp"
#include "scenario/shapes_scenario.hpp"

namespace flatline::scenario {
namespace {

constexpr std::size_t kLongestLabel = 64;

std::vector<std::string> detector_names() {
  std::vector<std::string> names;
  for (const auto& info : detect::detectors()) names.push_back(info.name);
  return names;
}

std::string expectation(const detect::ParameterInfo& parameter) {
  switch (parameter.type) {
    case detect::ParameterType::duration:
      return "a duration with a unit, such as \"3s\"";
    case detect::ParameterType::number:
      return "a number without quotes, or \"1%\"";
    case detect::ParameterType::count:
      return "a whole number without quotes";
    case detect::ParameterType::choice:
      break;
  }
  return list_of(parameter.choices);
}

/// False after a problem.
bool read_parameter(Context& context, const Spot& spot, const detect::ParameterInfo& parameter,
                    std::optional<detect::Value>& out) {
  using detect::ParameterType;
  const Node& node = *spot.node;
  const bool is_duration = parameter.type == ParameterType::duration;
  if (is_duration && node.is_number())
    return context.refuse(spot, describe(node) + " has no unit", expectation(parameter));
  const bool wants_text = is_duration || parameter.type == ParameterType::choice;
  const bool is_number =
      node.is_number() || (parameter.type == ParameterType::number && is_percentage(node));
  if (wants_text ? node.kind != Kind::text : !is_number)
    return context.refuse(spot, describe(node) + " is of the wrong kind for " + parameter.name,
                          expectation(parameter));
  auto value = detect::parse_value(parameter, node.text);
  if (!value) return context.refuse(spot, value.problems().front());
  out = std::move(value).value();
  return true;
}

detect::Setting setting_at(Context& context, const Spot& spot, const detect::DetectorInfo& info) {
  Fields fields(context, spot, info);
  detect::Setting setting;
  for (const auto& parameter : info.parameters) {
    auto value = parameter.default_value;
    if (const Spot place = fields.get(parameter.name)) {
      if (!read_parameter(context, place, parameter, value)) value.reset();
    } else if (!value && !parameter.optional && fields.valid()) {
      fields.missing(parameter.name, expectation(parameter));
    }
    setting.push_back(std::move(value));
  }
  return setting;
}

// Whether the detector can be made. Values that are wrong by themselves have been reported.
void check_together(Context& context, const Spot& spot, const DetectorEntry& entry,
                    Duration interval) {
  const detect::DetectorInfo& info = *entry.info;
  if (info.needs_interval && interval.ns == 0) return;
  for (std::size_t i = 0; i < info.parameters.size(); ++i) {
    if (!entry.setting[i] && !info.parameters[i].optional) return;
  }
  if (auto problem = detect::check_setting(info, entry.setting, {interval, nullptr}))
    context.refuse(spot, *problem);
}

bool is_label(std::string_view label) {
  if (label.empty() || label.size() > kLongestLabel) return false;
  if (label.front() == ' ' || label.back() == ' ' || label.front() == '/') return false;
  return std::none_of(label.begin(), label.end(), [](unsigned char c) {
    return c < ' ' || c == 0x7f || c == '"' || c == ',' || c == '=';
  });
}

const detect::DetectorInfo* named_kind(Context& context, const Fields& fields) {
  const Spot& spot = fields.spot();
  std::vector<std::string> named;
  for (const auto& info : detect::detectors()) {
    if (spot.node->find(info.name) != nullptr) named.push_back(info.name);
  }
  if (spot.node->find(detect::kProgram) != nullptr &&
      !std::ranges::contains(named, std::string(detect::kProgram)))
    named.emplace_back(detect::kProgram);
  if (named.size() == 1) return detect::find_detector(named.front());
  if (named.empty()) {
    // A misspelt detector has been reported as an unknown key.
    if (fields.all_known()) {
      context.refuse(spot, "the entry names no detector", "one of " + list_of(detector_names()));
    }
  } else {
    context.refuse(spot, "one entry names several detectors: " + list_of(named),
                   "an entry for each");
  }
  return nullptr;
}

void check_labels(Context& context, const Spot& list) {
  std::map<std::string, std::size_t> first;
  for (std::size_t i = 0; i < list.node->members.size(); ++i) {
    const Spot entry = list.at(i);
    const Node* label = entry.node->find("label");
    if (label == nullptr || label->kind != Kind::text) continue;
    const Spot spot{label, child(entry.pointer, "label")};
    if (!is_label(label->text)) {
      context.refuse(spot, describe(*label) + " is not a label",
                     "1 to 64 bytes without quotes, commas and =, no space or / at its start");
    }
    const auto [found, is_new] = first.emplace(label->text, i);
    if (is_new) continue;
    context.refuse(spot,
                   "the label " + in_quotes(label->text) + " is taken by detector " +
                       std::to_string(found->second),
                   "a label of its own");
  }
}

}  // namespace

const detect::DetectorInfo* kind_of(const Node& entry) {
  for (const Member& member : entry.members) {
    if (const auto* info = detect::find_detector(member.name)) return info;
  }
  return nullptr;
}

std::vector<std::string> labels_of(const Node& detectors) {
  std::vector<std::string> labels(detectors.members.size());
  std::map<std::string, int> taken;
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const Node* label = detectors.members[i].value.find("label");
    if (label == nullptr || label->kind != Kind::text) continue;
    labels[i] = label->text;
    taken[labels[i]] = 1;
  }
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const Node& entry = detectors.members[i].value;
    const auto* info = kind_of(entry);
    if (entry.find("label") != nullptr || info == nullptr) continue;
    std::string name = info->name;
    for (int n = 2; taken.count(name) > 0; ++n) name = info->name + "#" + std::to_string(n);
    taken[name] = 1;
    labels[i] = name;
  }
  return labels;
}

namespace {

/// The counter of failed checks that a load balancer has.
DetectorEntry counter_of(const protocol::PullSettings& pull) {
  const Duration in_vain = pull.in_vain();
  const bool waits = pull.asks.after_reply;
  const bool folds_wait = waits && !pull.asks.connects_anew();
  const Duration between = pull.interval + (folds_wait ? in_vain : Duration{});
  const Duration further = folds_wait ? Duration{} : in_vain;
  DetectorEntry entry;
  entry.info = pull.asks.connected ? &detect::ping_counter(pull.fall, pull.rise)
               : waits             ? detect::find_detector("health_check")
                                   : &detect::counter_on_grid();
  entry.setting = detect::read_setting(*entry.info, {{"product", "haproxy"},
                                                     {"interval", format_duration(between)},
                                                     {"timeout", format_duration(further)},
                                                     {"fall", std::to_string(pull.fall)},
                                                     {"rise", std::to_string(pull.rise)}})
                      .value();
  entry.label = "pull";
  return entry;
}

/// What judges beside the detectors that the file names; nothing if these do it alone.
std::optional<DetectorEntry> own_judge(const Scenario& scenario) {
  std::optional<DetectorEntry> entry;
  if (scenario.team) {
    entry.emplace().info = &scenario.team->verdicts();
    entry->label = entry->info->name;
  } else if (const auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch)) {
    // The checks are counted once, so a health_check in the file takes the counter's place.
    const auto counts = [](const DetectorEntry& one) { return one.info->name == "health_check"; };
    if (pull->asks.connects_anew() && std::ranges::any_of(scenario.detectors, counts)) return entry;
    if (pull->interval.ns > 0) entry = counter_of(*pull);
  }
  if (entry) entry->by_protocol = true;
  return entry;
}

/// A health_check that counts checks with connections of their own has their times. After a reply,
/// its timeout may hold the waits of several checks, as it must where it judges plain heartbeats.
void require_times_of_checks(Context& context, const Spot& place, const DetectorEntry& entry,
                             const protocol::PushSettings& push) {
  const protocol::Asking& asks = *push.asks;
  const Duration after_failure = asks.interval_after_failure.value_or(push.interval);
  for (std::size_t i = 0; i < entry.setting.size(); ++i) {
    const auto* time = entry.setting[i] ? std::get_if<Duration>(&*entry.setting[i]) : nullptr;
    if (time == nullptr) continue;
    const std::string& name = entry.info->parameters[i].name;
    const Duration waits = *time - push.interval + after_failure + microseconds(1);
    const bool fits = name == "interval"
                          ? *time == push.interval || *time == after_failure
                          : *time == asks.timeout || (asks.after_reply && waits >= asks.timeout &&
                                                      waits.ns % asks.timeout.ns <= 2000);
    if (!fits)
      context.refuse(place, "its " + name + " is not that of the checks in \"pull\"",
                     "no \"" + name + "\" here, because the counter takes it from \"pull\"");
  }
}

void read_list(Context& context, const Spot& list, Scenario& out) {
  const Duration interval = out.push.interval;
  check_labels(context, list);
  const auto labels = labels_of(*list.node);
  for (std::size_t i = 0; i < list.node->members.size(); ++i) {
    Fields fields(context, list.at(i), kShape<DetectorEntry>);
    if (!fields.valid()) continue;
    DetectorEntry entry;
    fields.read(kShape<DetectorEntry>, entry);
    if (entry.guard && entry.guard->hold.ns == 0) {
      entry.holds_as_paused = true;
      entry.guard->hold = entry.guard->pause;
    }
    entry.label = labels[i];
    entry.info = named_kind(context, fields);
    if (entry.info == nullptr) continue;
    const std::optional<protocol::Asking>& asks = out.push.asks;
    if (entry.info->name == "health_check" && asks && asks->connects_anew() && !asks->after_reply)
      entry.info = &detect::counter_on_grid();
    if (detect::is_program(*entry.info)) entry.info = &detect::program_named(entry.label);
    const Spot place = fields.get(entry.info->name);
    entry.setting = setting_at(context, place, *entry.info);
    check_together(context, place, entry, interval);
    // An axis is tried without its sweep, and the plan lets the checks follow it.
    if (entry.info->name == "health_check" && asks && asks->connects_anew() &&
        asks->timeout.ns > 0 && context.session().options.sweep)
      require_times_of_checks(context, place, entry, out.push);
    if (out.push.gossips && entry.info->needs_sent_at)
      context.refuse(place, "it counts from when a heartbeat was sent, which gossip does not say",
                     "another detector");
    out.detectors.push_back(std::move(entry));
  }
}

/// Whether an axis exchanges the protocol: then the detectors may be meant for the others. Worlds
/// of a sweep are read without it.
bool is_one_of_many(Context& context) {
  return !context.session().options.sweep || sweeps_watch(context.document().root());
}

/// Names the times that an axis can set in place of a detector's timeout.
std::string own_times_of(const std::string& protocol) {
  const Key* const known = find_key("watch", protocol);
  std::vector<std::string> times;
  for (const Key& key : keys_of(known != nullptr ? known->shape : "")) {
    if (key.is_setting && (key.takes == Takes::duration || key.takes == Takes::duration_or_auto))
      times.emplace_back(key.name);
  }
  return times.empty() ? "" : "; in place of their axes, sweep " + list_of(times);
}

/// What is wrong with them is told by the worlds in which they judge.
std::vector<DetectorEntry> idle_at(Context& context, const Spot& list) {
  Context aside(context.document(), context.session());
  aside.set_nodes(context.nodes());
  Scenario other;
  if (is_list(aside, list, 1)) read_list(aside, list, other);
  return std::move(other.detectors);
}

}  // namespace

void read_detectors(Fields& scenario, Scenario& out) {
  Context& context = scenario.context();
  const Spot list = scenario.get("detectors");
  const bool has_judge = out.team || std::holds_alternative<protocol::PullSettings>(out.watch);
  // Of a protocol that could not be read nobody knows whether it needs any.
  const Member* watch = protocol_of(context.document().root());
  const bool is_read =
      watch == nullptr || !context.has_problem_at(child("/watch", std::string_view(watch->name)));
  if (!list && !has_judge && !is_read) return;
  if (!list && !has_judge) {
    scenario.missing("detectors", "a list");
  } else if (list && out.team) {
    const auto is_program = [](const Member& entry) {
      return entry.value.find(detect::kProgram) != nullptr;
    };
    const std::vector<Member>& entries = list.node->members;
    if (std::any_of(entries.begin(), entries.end(), is_program))
      context.refuse(list,
                     "the members of " + watch->name +
                         " act on their verdicts, and a program answers only after all "
                         "heartbeats have arrived",
                     "a way to watch such as push or pull");
    else if (!is_one_of_many(context))
      context.refuse(
          list, "the protocol judges by itself",
          std::string("no \"detectors\" beside it") +
              (std::holds_alternative<protocol::GossipSettings>(out.watch)
                   ? R"(, or "style": "cassandra" without "fail_after", so that they judge)"
                   : own_times_of(watch->name)));
    if (context.session().options.sweep) out.idle_detectors = idle_at(context, list);
  } else if (list && is_list(context, list, 1)) {
    read_list(context, list, out);
  }
  if (auto own = own_judge(out)) out.detectors.push_back(*std::move(own));
}

}  // namespace flatline::scenario
