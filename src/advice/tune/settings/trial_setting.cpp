// Builds a setting that can be simulated from a product, a scenario or --now.

#include "tune/settings/trial_setting.hpp"

#include <algorithm>
#include <cmath>
#include <format>

#include "base/failure.hpp"
#include "base/rates.hpp"
#include "base/text.hpp"
#include "base/units.hpp"
#include "base/words.hpp"
#include "product_study/chain.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/node_sample.hpp"
#include "sweep/dial.hpp"
#include "tune/settings/setting.hpp"
#include "tune/settings/space.hpp"

namespace flatline::study {
namespace {

// Makes the nodes watch each other as the product does. The user's other changes to the scenario
// stay.
void watch_as(const systems::System& system, const scenario::Scenario& own,
              scenario::Scenario& scenario) {
  if (!scenario.team) {
    scenario.push.interval = own.push.interval;
    if (own.world.reconnect) scenario.world.reconnect = own.world.reconnect;
    if (auto* pull = std::get_if<protocol::PullSettings>(&scenario.watch)) {
      const auto& wanted = std::get<protocol::PullSettings>(own.watch);
      pull->interval = wanted.interval;
      pull->fall = wanted.fall;
      pull->asks.timeout = wanted.asks.timeout;
      if (wanted.asks.connects_anew()) {
        const bool is_deep = pull->asks.deep;
        pull->asks = wanted.asks;
        pull->asks.deep = is_deep;
      }
      scenario.push.asks = pull->asks;
    }
    return;
  }
  auto document = value_or_fail(
      scenario::Document::parse(scenario::resolved_json(scenario), system.name()), kFailed);
  for (const systems::Parameter& parameter : system.parameters()) {
    for (const systems::Place& place : system.places(parameter.name)) {
      if (!place.pointer.starts_with("/watch/")) continue;
      document = value_or_fail(document.with(place.pointer, place.value, system.name()), kInvalid);
    }
  }
  scenario = value_or_fail(scenario::read_scenario(document, "", read_options()), kInvalid);
  sample_in_proportion(scenario);
}

// As a scenario writes it: a duration has its unit, and a number is a number.
results::Cell cell_of_value(const detect::Value& value) {
  if (const auto* count = std::get_if<std::int64_t>(&value)) return *count;
  if (const auto* plain = std::get_if<double>(&value)) return *plain;
  return detect::format_value(value);
}

NamedValue plain_value(const std::string& name, const std::string& text) {
  return {name, text, text};
}

// A value in the words of an answer.
std::string value_text(const detect::Value& value) {
  const auto* time = std::get_if<Duration>(&value);
  return time != nullptr ? set_time(*time) : report::said(value);
}

// Takes the times and counts of "pull" from `read`, and the counter that follows from them.
void take_pull(const scenario::Scenario& read, sweep::World& world) {
  const auto& wanted = std::get<protocol::PullSettings>(read.watch);
  auto& pull = std::get<protocol::PullSettings>(world.scenario.watch);
  pull.fall = wanted.fall;
  pull.rise = wanted.rise;
  world.scenario.push.asks = pull.asks = wanted.asks;
  for (sweep::Cell& cell : world.cells) {
    if (is_counter(world.scenario, cell.detector))
      cell.judged = static_cast<const scenario::JudgedSetting&>(read.detectors.back());
  }
}

// Sets the key of the protocol that `name` addresses to the value of a --now. If there is no such
// key, it returns the existing ones.
std::optional<std::vector<std::string>> set_in_protocol(const std::string& text,
                                                        const std::string& name,
                                                        ClusterSetup& setup) {
  const auto [typed, value] = loading::key_value(text, "--now");
  const std::string source = "--now " + text;
  for (WeightedWorld& weighted : setup.worlds) {
    scenario::Scenario& scenario = weighted.world.scenario;
    const bool is_connected = scenario.push.asks && scenario.push.asks->connected;
    // Links and faults may name files, and say nothing of the protocol's settings.
    const auto document = value_or_fail(
        value_or_fail(scenario::Document::parse(scenario::resolved_json(scenario), source), kFailed)
            .without("/zones")
            .without("/links")
            .without("/faults")
            .with("/link", is_connected ? R"({"transport": "tcp"})" : R"({"delay": "1ms"})",
                  source),
        kFailed);
    const auto places = document.places(name);
    if (!places.ok() || !places.value().front().starts_with("/watch/")) return document.names();
    const auto now = value_or_fail(document.with(places.value().front(), value, source), kUsage);
    const auto read = value_or_fail(scenario::read_scenario(now, "", read_options()), kUsage);
    if (scenario.team) {
      scenario.watch = read.watch;
      scenario.team = read.team;
    } else {
      take_pull(read, weighted.world);
    }
    const std::string axis = setup.axes->name_at(places.value().front());
    // The counter's `fall` is its dial, so it is no part of the setup without an axis.
    if (!axis.empty() || name != "/watch/pull/fall")
      choose_value(setup, axis.empty() ? typed : axis, value);
  }
  return std::nullopt;
}

// Sets what one --now names: a parameter of a detector, the interval, or a key of the protocol.
// The first cell of the setup is today's detector.
void apply_now_option(const std::string& text, ClusterSetup& setup) {
  const auto [name, value] = loading::key_value(text, "--now");
  std::vector<sweep::Cell>& cells = setup.worlds.front().world.cells;
  std::vector<std::string> names;
  for (sweep::Cell& cell : cells) {
    const auto& parameters = cell.judged.info->parameters;
    for (std::size_t i = 0; i < parameters.size(); ++i) {
      names.push_back(parameters[i].name);
      if (parameters[i].name != name) continue;
      if (!is_counter(setup.scenario(), cell.detector)) {
        cell.judged.setting[i] = value_or_fail(detect::parse_value(parameters[i], value), kUsage);
      } else if (name == "interval" || set_in_protocol(text, "/watch/pull/" + name, setup)) {
        continue;
      }
      if (&cell != &cells.front()) std::swap(cell, cells.front());
      return;
    }
  }
  const auto interval = parse_duration(value);
  if (setup.scenario().team) {
    const auto keys = set_in_protocol(text, name, setup);
    if (!keys) return;
    names.insert(names.end(), keys->begin(), keys->end());
  } else if (name == "interval" && interval.ok() && interval.value().ns > 0) {
    return set_interval(setup, interval.value());
  }
  const std::string nearest = nearest_name(name, names);
  fail(kUsage,
       std::format("--now {}: no detector or protocol of the scenario has a parameter \"{}\"{}",
                   text, name, nearest.empty() ? "" : "; did you mean \"" + nearest + "\"?"));
}

void require_setting(const std::string& text, const std::string& dial) {
  const std::size_t equals = text.find('=');
  if (equals == 0 || equals == std::string::npos)
    fail(kUsage, std::format("--now \"{}\" is no setting; expected one such as {}={}", text, dial,
                             text.empty() || equals == 0 ? "40s" : text));
}

}  // namespace

std::string set_time(Duration time) {
  const bool is_whole = time >= minutes(2) && time < hours(2) && time.ns % seconds(1).ns == 0;
  constexpr int kAllDigits = 15;
  return is_whole ? format_with_seconds(time.seconds()) : exact_time(time.seconds(), kAllDigits);
}

bool TrialSetting::is_same(const TrialSetting& other) const {
  return key == other.key && (range || (candidate.setting == other.candidate.setting &&
                                        candidate.values == other.candidate.values));
}

std::pair<ClusterSetup, SettingRange> TrialSetting::setup_and_range() const {
  if (range) return {*setup, *range};
  const systems::System& system = *candidate.system;
  const auto document =
      value_or_fail(scenario::Document::parse(system.scenario(), system.name()), kInvalid);
  auto own = value_or_fail(scenario::read_scenario(document, "", read_options()), kInvalid);
  sample_in_proportion(own);
  std::pair<ClusterSetup, SettingRange> out{*setup, {}};
  for (WeightedWorld& weighted : out.first.worlds) watch_as(system, own, weighted.world.scenario);
  out.second.judged = own.detectors.front();
  // The scenario of a record has heartbeats, also where the product pings.
  if (own.push.asks && !own.push.asks->connects_anew() && !out.first.scenario().push.asks)
    out.second.judged.info = system.dial().judge;
  if (own.team) {
    // The dial of a protocol tells how long its members need to settle, and to detect a crash.
    out.second.judged.info = system.dial().judge;
    out.second.judged.setting = {system.dial_value()};
  }
  return out;
}

scenario::Scenario TrialSetting::scenario() const {
  const auto [at, own] = setup_and_range();
  const auto interval = [](const WeightedWorld& one) { return one.world.scenario.push.interval; };
  scenario::Scenario out = std::ranges::max_element(at.worlds, {}, interval)->world.scenario;
  out.sweep = {};
  if (out.team) return out;
  out.detectors = {scenario::DetectorEntry{own.judged, own.judged.info->name}};
  return out;
}

std::vector<detect::Value> dial_values_in(const TuneRequest& request) {
  if (!request.dial_values.empty() || request.base().sweep.axes.size() != 1)
    return request.dial_values;
  const systems::Dial& dial = request.system->dial();
  const std::vector<ClusterSetup> setups = sites_of(request);
  std::vector<detect::Value> out;
  for (const ClusterSetup& setup : setups) {
    for (const sweep::Cell& cell : setup.worlds.front().world.cells) {
      for (const DetectorKey& key : detector_keys(setup.scenario(), cell.detector, cell.judged)) {
        if (key.name == dial.parameter && setup.axes->lists(key.place)) out.push_back(key.value);
      }
    }
  }
  return out;
}

std::shared_ptr<const ClusterSetup> setup_of_product(const TuneRequest& request) {
  std::vector<ClusterSetup> setups = sites_of(request);
  // What else is chosen of a product would be missing in what its user pastes.
  if (request.search_interval || request.search_detector || request.search_window ||
      request.search_between || setups.size() > 1 ||
      setups.front().worlds.front().world.cells.size() >
          std::max<std::size_t>(1, dial_values_in(request).size()))
    fail(kUsage, std::format("for {} tune searches {} only; expected one run for each value of its "
                             "other settings, with --set",
                             request.system->name(), joined_by(request.system->turned(), " and ")));
  for (WeightedWorld& weighted : setups.front().worlds) weighted.world.cells.clear();
  return std::make_shared<const ClusterSetup>(std::move(setups.front()));
}

std::string value_in(const systems::System& system, const std::string& setting) {
  for (const systems::Parameter& one : system.parameters()) {
    if (one.name == setting) return one.value;
  }
  return system.release();
}

NamedValue named_value(const systems::System& system, const std::string& setting) {
  const std::string text = value_in(system, setting);
  const auto number = parse_number(text);
  const auto time = parse_duration(text);
  if (!number.ok()) return plain_value(setting, time.ok() ? set_time(time.value()) : text);
  const std::vector<systems::Parameter> all = system.parameters();
  const auto own = std::ranges::find(all, setting, &systems::Parameter::name);
  const bool names_unit = setting.find("econds") != std::string::npos && number.value() < 1000;
  if (own == all.end() || !own->time || names_unit) return plain_value(setting, text);
  if (own->time->ns == std::llround(number.value() * 1e9)) return {setting, text, text + " s"};
  const std::string readable = set_time(*own->time);
  return {setting, text,
          readable == text + " ms" ? readable : std::format("{} ({})", text, readable)};
}

TrialSetting trial_setting(const systems::System& system, std::shared_ptr<const ClusterSetup> setup,
                           const std::vector<std::string>& turned, const systems::System& today) {
  Candidate out;
  out.system = system;
  out.detector = system.dial().judge->name;
  out.dial = system.dial_value();
  for (const std::string& name : turned) out.values.push_back(named_value(system, name));
  // If a count is turned in place of the dial, no setting is called a default. Nor is one if the
  // product is off by default.
  bool is_default =
      system.dial().off.empty() && std::ranges::count(system.turned(), system.dial().name) > 0;
  for (const systems::Parameter& one : system.parameters()) {
    const bool is_dial = one.name == system.dial().name;
    const bool is_turned = std::ranges::count(turned, one.name) > 0;
    const bool is_changed = today.has(one.name) && one.value != value_in(today, one.name);
    if (is_dial || is_changed || one.value != one.usual || one.name == turned.front())
      out.setting.emplace_back(one.name, one.value);
    if (is_changed && !is_turned && !is_dial && one.is_setting)
      out.following.push_back(named_value(system, one.name));
    is_default = is_default && (is_dial || !is_turned || one.value == one.usual);
  }
  // A value that only follows from another setting of the user is no default either.
  if (const auto plain = systems::System::find(system.argument());
      plain.ok() && !system.shipped() && !system.has("version"))
    is_default = is_default && plain.value().usual_dial_value() == system.usual_dial_value();
  for (const systems::System::Default& one : system.dial_defaults()) {
    if (is_default && one.value == *out.dial) out.default_of = one.whose;
  }
  return {std::move(out), std::move(setup)};
}

TrialSetting trial_setting(const TuneRequest& request, std::shared_ptr<const ClusterSetup> setup,
                           const SettingRange& range, const scenario::JudgedSetting& judged) {
  const detect::DetectorInfo& info = *judged.info;
  const std::vector<scenario::DetectorEntry>& all = setup->scenario().detectors;
  const std::string& label = range.detector < all.size() ? all[range.detector].label : info.name;
  Candidate out;
  out.detector = info.name;
  out.setting = {{"interval", format_duration(setup->interval())}, {"detector", info.name}};
  if (std::ranges::count_if(all, [&](const auto& one) { return one.info->name == info.name; }) > 1)
    out.setting.emplace_back("label", label);
  if (request.search_detector || all.size() > 1 || (!range.dial && setup->chosen.empty()))
    out.values.push_back(plain_value("", label));
  const bool is_of_protocol = is_counter(setup->scenario(), range.detector);
  for (const auto& [name, value] : setup->chosen) {
    const auto time = parse_duration(value);
    // The dial comes last.
    if (!is_of_protocol || name != setup->axes->name_at("/watch/pull/fall"))
      out.values.push_back(
          plain_value(name, time.ok() ? set_time(time.value()) : scenario::brief(value)));
    if (name != "interval" && name != "detector") out.setting.emplace_back(name, value);
  }
  const auto* window =
      request.search_window ? detect::samples_parameter(info, judged.setting) : nullptr;
  for (const DetectorKey& key : detector_keys(setup->scenario(), range.detector, judged)) {
    const bool is_varied = (!is_of_protocol && !setup->axes->name_at(key.place).empty()) ||
                           (window != nullptr && key.name == window->name);
    if (key.is_dial || is_varied || !key.is_default)
      out.setting.emplace_back(key.name, cell_of_value(key.value));
    if (key.is_dial) {
      out.dial = key.value;
    } else if (is_varied) {
      out.values.push_back(plain_value(key.name, value_text(key.value)));
    }
  }
  if (out.dial)
    out.values.push_back(plain_value(info.parameters[*range.dial].name, value_text(*out.dial)));
  SettingRange own{0, range.detector, judged, out.dial ? range.dial : std::nullopt, {}};
  if (out.dial) own.values = {*out.dial};
  std::string key = setting_key(setup->chosen, range.detector, judged);
  return {std::move(out), std::move(setup), std::move(own), std::move(key)};
}

std::vector<std::string> now_of(const TuneRequest& request) {
  if (request.now.empty() && request.seen) return {request.seen->now};
  return request.now;
}

systems::System with_now(const systems::System& system, const std::vector<std::string>& now) {
  std::vector<std::pair<std::string, std::string>> settings;
  for (const std::string& text : now) {
    require_setting(text, system.dial().name);
    settings.push_back(loading::key_value(text, "--now"));
    if (settings.back().first == system.dial().parameter && !system.has(settings.back().first))
      fail(kUsage, std::format("--now {0}: {1} sets this by {2}; expected --now {2}=VALUE", text,
                               system.name(), system.dial().name));
  }
  auto out = system.with(settings);
  if (!out.ok())
    fail(kUsage, std::format("--now {}: {}", joined_by(now, " "), out.problems().front().text()));
  return std::move(out).value();
}

TrialSetting todays_setting(const TuneRequest& request) {
  if (request.system) {
    const systems::System now = with_now(*request.system, now_of(request));
    return trial_setting(now, setup_of_product(request), now.turned(), now);
  }

  ClusterSetup setup = sites_of(request).front();
  for (const std::string& text : now_of(request)) {
    require_setting(text, "timeout");
    apply_now_option(text, setup);
  }
  const sweep::Cell first = setup.worlds.front().world.cells.front();
  const SettingRange range{0, first.detector, first.judged, sweep::dial_of(*first.judged.info), {}};
  for (WeightedWorld& weighted : setup.worlds) weighted.world.cells.clear();
  TrialSetting out = trial_setting(request, std::make_shared<const ClusterSetup>(std::move(setup)),
                                   range, range.judged);
  out.candidate.is_now = true;
  return out;
}

}  // namespace flatline::study
