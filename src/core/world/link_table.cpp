// Which law a link has.

#include <algorithm>
#include <utility>

#include "flatline/base/check.hpp"
#include "flatline/world/link.hpp"
#include "random/exponential_times.hpp"
#include "random/order.hpp"
#include "world/laws.hpp"

namespace flatline::world {
namespace {

// Of each value, in the order of the record, the least draw that selects it from the empirical law:
// the value of rank r among n is that of the draws from r / n on.
std::vector<std::uint64_t> draws_of(const std::vector<std::int64_t>& values) {
  const std::vector<std::uint32_t> sorted = random::order_of(values);
  std::vector<std::uint64_t> draws(values.size());
  for (std::size_t rank = 0; rank < sorted.size(); ++rank) {
    const auto scaled = static_cast<unsigned __int128>(rank) << 64;
    draws[sorted[rank]] = static_cast<std::uint64_t>((scaled + sorted.size() - 1) / sorted.size());
  }
  return draws;
}

OrderedRecord ordered(const random::Distribution& delay, const Stretches& stretches) {
  RecordedPlaces places;
  if (delay.family == random::Family::empirical) places.draws = draws_of(delay.values.all());
  if (stretches.sender_stalls) places.sender_stalls = stretches.sender_stalls->values.all();
  if (stretches.monitor_stalls) places.monitor_stalls = stretches.monitor_stalls->values.all();
  FLATLINE_CHECK(places.size() > 0, "stretches of a record");
  return {stretches.length, stretches.spacing,
          std::make_shared<const RecordedPlaces>(std::move(places))};
}

}  // namespace

LinkTable::CompiledRule LinkTable::compile_rule(const LinkRule& rule) {
  CompiledRule out;
  if (rule.delay) out.delay = compiled(*rule.delay);
  if (rule.stretches) {
    FLATLINE_CHECK(rule.delay.has_value(), "stretches stand beside a delay");
    out.record = ordered(*rule.delay, *rule.stretches);
  }
  if (rule.loss && rule.loss->bursts) {
    const GilbertElliott& law = *rule.loss->bursts;
    out.bursts = law.laws ? BurstLaw{law, compiled(law.laws->good), compiled(law.laws->bad)}
                          : BurstLaw{law, random::exponential_times(law.good_mean),
                                     random::exponential_times(law.bad_mean)};
  }
  if (rule.queue) out.cross_traffic = cross_traffic(*rule.queue);
  return out;
}

LinkTable::LinkTable(const Model& model)
    : model_(&model), default_(compile_rule(model.default_link)) {
  if (!default_.delay) default_.delay = compiled(random::Distribution::constant(kDefaultDelay));
  if (model.zones && model.zones->jitter) jitter_ = compiled(*model.zones->jitter);
  if (!model.links.empty()) mentions_.resize(model.cluster.size());
  for (const LinkRule& rule : model.links) {
    const auto mention =
        [&, index = static_cast<std::uint32_t>(rules_.size())](NodeId node) -> Mention& {
      std::vector<Mention>& all = mentions_[node.value];
      if (all.empty() || all.back().rule != index) all.push_back({index});
      return all.back();
    };
    for (const NodeId node : rule.from) mention(node).as_from = true;
    for (const NodeId node : rule.to) mention(node).as_to = true;
    rules_.push_back(compile_rule(rule));
  }
}

void LinkTable::apply(const LinkRule& rule, const CompiledRule& compiled, LinkLaw& law) {
  if (compiled.delay) {
    law.delay = *compiled.delay;
    law.shift = {};
    law.record = compiled.record;
    if (law.record) law.correlation_time = {};
  }
  if (rule.loss) {
    law.loss = rule.loss->probability;
    law.bursts = compiled.bursts;
  }
  if (rule.duplicate) law.duplicate = *rule.duplicate;
  if (rule.order) law.order = *rule.order;
  if (rule.correlation_time) {
    law.correlation_time = *rule.correlation_time;
    if (law.correlation_time.ns > 0) law.record.reset();
  }
  if (rule.queue) {
    law.queue = *rule.queue;
    law.cross_traffic = compiled.cross_traffic;
  }
  if (rule.transport) law.transport = *rule.transport;
  if (rule.tcp) law.tcp = *rule.tcp;
}

void LinkTable::apply_zones(NodeId from, NodeId to, LinkLaw& law) const {
  if (!model_->zones) return;
  const Zones& zones = *model_->zones;
  const std::int32_t a = zones.zone_of[from.value], b = zones.zone_of[to.value];
  if (a < 0 || b < 0) return;
  const Duration way =
      zones.one_way[static_cast<std::size_t>(a) * zones.count + static_cast<std::size_t>(b)];
  if (way == Zones::kNotMeasured) return;
  law.delay = jitter_;
  law.record.reset();
  law.shift = way;
}

bool LinkTable::has_recorded_stalls() const {
  const auto tells = [](const CompiledRule& rule) {
    return rule.record && rule.record->places->has_stalls();
  };
  return tells(default_) || std::any_of(rules_.begin(), rules_.end(), tells);
}

LinkLaw LinkTable::law(NodeId from, NodeId to) const {
  LinkLaw law;
  apply(model_->default_link, default_, law);
  apply_zones(from, to, law);
  if (rules_.empty()) return law;
  // A monitor is named by all rules, and a sender by a few, so this goes through the shorter list.
  const bool is_turned = mentions_[to.value].size() < mentions_[from.value].size();
  const std::vector<Mention>& many = mentions_[(is_turned ? from : to).value];
  for (const Mention& one : mentions_[(is_turned ? to : from).value]) {
    const auto other = std::lower_bound(
        many.begin(), many.end(), one.rule,
        [](const Mention& mention, std::uint32_t rule) { return mention.rule < rule; });
    if (other == many.end() || other->rule != one.rule) continue;
    const Mention &sender = is_turned ? *other : one, &receiver = is_turned ? one : *other;
    const LinkRule& rule = model_->links[one.rule];
    if ((sender.as_from && receiver.as_to) || (rule.both_ways && sender.as_to && receiver.as_from))
      apply(rule, rules_[one.rule], law);
  }
  return law;
}

}  // namespace flatline::world
