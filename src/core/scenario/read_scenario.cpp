#include <cmath>
#include <filesystem>

#include "base/text.hpp"
#include "scenario/connected.hpp"
#include "scenario/shapes_scenario.hpp"
#include "scenario/watch.hpp"
#include "world/link_rules.hpp"
#include "world/stand_ins.hpp"

namespace flatline::scenario {

double rarest_per_hour(double record_s) {
  return std::log(40.0) / record_s * 3600;
}

std::size_t watched_at_once(const Scenario& scenario) {
  using Watched = protocol::TeamSettings::Watched;
  const auto& team = scenario.team;
  if (!team || team->whom() == Watched::each_other ||
      scenario.push.from.size() < team->members.size())  // only a group is measured
    return scenario.push.from.size();
  return team->whom() == Watched::some ? team->watched.size() : 1;  // who leads
}

bool sweeps_watch(const Node& root) {
  const Node* axes = root.find("sweep");
  return axes != nullptr && (axes->find("watch") != nullptr || axes->find("/watch") != nullptr);
}

const Member* protocol_of(const Node& root) {
  const Node* watch = root.find("watch");
  const bool is_named = watch != nullptr && watch->kind == Kind::object && !watch->members.empty();
  return is_named ? &watch->members.front() : nullptr;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo&, std::vector<Target>& out) {
  if (spot.node->kind != Kind::list)
    return context.refuse(
        spot, describe(*spot.node) + " is not a list",
        R"(a list in brackets, such as ["detection_time p99 <= 30s", "false_alarms <= 1 per node-month"])");
  for (std::size_t i = 0; i < spot.node->members.size(); ++i) {
    const auto text = value_at<std::string>(context, spot.at(i));
    if (!text) continue;
    Result<Target> target = parse_target(*text);
    if (target.ok()) {
      out.push_back(std::move(target).value());
    } else {
      context.refuse(spot.at(i), target.problems().front());
    }
  }
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo&, protocol::Jitter& out) {
  const auto& shape = kShape<protocol::Jitter>;
  const Node& node = *spot.node;
  if (node.kind == Kind::object) {
    Fields(context, spot, shape).read(shape, out);
    return true;
  }
  if (!node.is_number() && !is_percentage(node))
    return context.refuse(spot, describe(node) + " is no share of the interval",
                          R"(a share such as 0.1 or "10%", or {"ratio": 0.1, "of": "interval"})");
  if (!read_into(context, spot, shape.keys.front(), out.ratio)) return false;
  const auto flaw = protocol::Jitter::too_large(out);
  return !flaw || context.refuse(spot, describe(node) + " " + flaw->message, flaw->expected);
}

namespace {

/// What a record says by its length alone.
void complete(Evidence& evidence) {
  if (evidence.worth.ns == 0) evidence.worth = evidence.record;
  if (evidence.rarest_per_hour == 0)
    evidence.rarest_per_hour = rarest_per_hour(evidence.record.seconds());
}

/// What is simulated where the nodes watch each other so.
template <typename Settings>
void follow(const Settings& settings, Scenario& out) {
  if constexpr (std::is_base_of_v<protocol::TeamSettings, Settings>) {
    if (auto heartbeats = settings.pushes()) {
      out.push = *std::move(heartbeats);
      return;
    }
    out.team = std::make_shared<Settings>(settings);
    out.push.from = out.push.to = settings.members;
    out.push.interval = settings.pace();
    out.push.timers_first = false;
  } else if constexpr (!std::is_same_v<Settings, protocol::PushSettings>) {
    out.push = settings.pushes();
  }
}

void read_watch(Fields& fields, Scenario& out) {
  const Spot spot = fields.get("watch");
  if (!spot) return;
  Fields watch(fields.context(), spot, kWatch);
  protocol::Protocol found;
  read_protocol(watch, found);
  if (auto* push = std::get_if<protocol::PushSettings>(&found)) {
    if (push->questions == protocol::Questions::mutual)
      out.world.stand_ins = std::make_shared<const world::StandIns>(push->from, push->to);
    out.push = std::move(*push);
    return;
  }
  out.watch = std::move(found);
  if (auto* const pull = std::get_if<protocol::PullSettings>(&out.watch)) {
    pull->asks.connected = !pull->asks.connects_anew() && is_connected(*pull, out.world);
    if (pull->asks.connects_anew() && world::has_shared_queue(out.world))
      fields.context().refuse(spot, "checks that open their own connections cannot share a queue",
                              R"(a "queue" without "shared", or "connection": "kept")");
  }
  std::visit([&](const auto& settings) { follow(settings, out); }, out.watch);
}

/// An automatic warm-up is known, and checked, when all settings of a sweep are.
void check_total(Fields& fields, const Scenario& scenario) {
  if (!scenario.warm_up || scenario.duration + *scenario.warm_up <= kLongestTime) return;
  const Spot spot = fields.get("warm_up");
  if (!spot) return;
  fields.context().refuse(spot,
                          "the warm-up of " + format_duration(*scenario.warm_up) +
                              " and the duration of " + format_duration(scenario.duration) +
                              " are too long together",
                          "at most " + format_duration(kLongestTime) + " in all");
}

/// "lossy" for "tests/lossy.json". A pipe has no name that tells anything.
std::string name_of_file(const std::string& path) {
  const std::string stem = std::filesystem::path(path).stem().string();
  const bool is_pipe = path == "-" || path.starts_with("/dev/") || path.starts_with("/proc/");
  return is_pipe || stem.empty() ? "scenario" : stem;
}

/// Everything but the sweep.
Scenario read_body(Context& context, Fields& fields) {
  Scenario out;
  out.name = name_of_file(context.document().file());
  fields.get("$schema");
  fields.read(kScenario, out);
  // The commands choose one before they read a scenario.
  if (!fields.has("duration")) fields.missing("duration", "a duration such as \"1h\"");
  if (out.down_to == kNoEstimate) out.down_to.reset();
  if (out.evidence) complete(*out.evidence);
  context.set_nodes(read_nodes(context, fields));
  out.world.cluster = context.nodes().cluster;
  read_zones(fields, out);
  if (auto clocks = fields.value<std::vector<world::ClockRule>>("clocks"))
    out.world.clocks = *std::move(clocks);
  read_links(fields, out.world);
  read_watch(fields, out);
  read_faults(fields, out);
  out.world.reconnect = fields.value<world::Reconnect>("reconnect");
  read_detectors(fields, out);
  if (context.problems().empty()) check_total(fields, out);
  return out;
}

}  // namespace

Result<Scenario> read_thinned(const Document& document, Session& session, Thinning thinning) {
  Context context(document, session, std::move(thinning));
  const Spot root{&document.root(), ""};
  if (root.node->kind != Kind::object) {
    context.refuse(root, describe(*root.node) + " is not a scenario", "an object in braces");
    return std::move(context.problems());
  }
  Fields fields(context, root, kScenario);
  Scenario scenario = read_body(context, fields);
  if (context.problems().empty()) read_sample(fields, scenario);
  if (session.options.sweep) read_sweep(fields, scenario.sweep);
  if (!context.problems().empty()) return std::move(context.problems());
  return scenario;
}

Result<Scenario> read_in_session(const Document& document, Session& session) {
  Thinning thinning = thinning_of(document.root());
  Result<Scenario> scenario = read_thinned(document, session, thinning);
  if (scenario || !thinning.leaves_out_nodes()) return scenario;
  // Problems must speak of the groups as the file has them.
  thinning.applies = false;
  Result<Scenario> whole = read_thinned(document, session, thinning);
  return whole ? scenario : whole;
}

Result<Scenario> read_scenario(const Document& document, const std::string& base_folder,
                               const ReadOptions& options) {
  Session session;
  session.base_folder = base_folder;
  session.options = options;
  return read_in_session(document, session);
}

}  // namespace flatline::scenario
