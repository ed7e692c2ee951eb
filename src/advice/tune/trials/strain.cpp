#include "tune/trials/strain.hpp"

#include <algorithm>
#include <array>

#include "flatline/world/fault_list.hpp"

namespace flatline::study {
namespace {

using random::Distribution;
using world::Model;

constexpr int kLonger = 2;
constexpr int kSlower = 5;
constexpr double kSomeLoss = 0.01;  // where nothing is lost

void lengthen(Distribution& law, int times) {
  law.value = law.value * times;
  law.second = law.second * times;
  law.plus = law.plus * times;
  for (std::int64_t& value : law.values) value *= times;
  for (Distribution::Component& part : law.mixture) lengthen(part.of, times);
}

bool lengthen_troubles(Model& model) {
  bool has_any = false;
  for (const auto& fault : list_of(model.faults)) {
    if (!fault.silences()) continue;
    has_any = true;
    if (fault.length != nullptr) lengthen(*fault.length, kLonger);
    if (fault.set_length != nullptr) *fault.set_length = *fault.set_length * kLonger;
  }
  return has_any;
}

// Every link by itself: the default one and its exceptions.
template <typename Change>
void change_links(Model& model, Change change) {
  change(model.default_link);
  for (world::LinkRule& rule : model.links) change(rule);
}

// Where a fifth is lost already, nobody asks what more would do.
constexpr double kMostLoss = 0.2;
template <int kTimes>
bool lose_more(Model& model) {
  const double lost = model.default_link.loss ? model.default_link.loss->probability : 0;
  const bool is_much = lost * 10 > kMostLoss;
  if (lost <= 0 || lost * kTimes > kMostLoss || is_much != (kTimes < 10)) return false;
  change_links(model, [](world::LinkRule& rule) {
    if (rule.loss) rule.loss->probability = std::min(kMostLoss, rule.loss->probability * kTimes);
  });
  return true;
}

bool lose_some(Model& model) {
  const auto& loss = model.default_link.loss;
  if (loss && (loss->probability > 0 || loss->bursts)) return false;
  model.default_link.loss = world::Loss{kSomeLoss, {}};
  return true;
}

bool slow_down(Model& model) {
  change_links(model, [](world::LinkRule& rule) {
    if (rule.delay) lengthen(*rule.delay, kSlower);
  });
  return model.default_link.delay.has_value();
}

struct WorseTime {
  const char* what;
  bool (*apply)(Model&);  // false: it changes nothing
};
constexpr std::array kWorseTimes{
    WorseTime{"pauses and outages last twice as long", lengthen_troubles},
    WorseTime{"ten times as many messages are lost", lose_more<10>},
    WorseTime{"twice as many messages are lost", lose_more<2>},
    WorseTime{"one message in a hundred is lost", lose_some},
    WorseTime{"messages take five times as long", slow_down}};

}  // namespace

std::vector<Strain> strains_of(const Site& site, const Line& line, double node_seconds,
                               std::uint64_t number, const TrialOptions& options) {
  std::vector<Duration> longer;
  if (options.silences != nullptr) {
    for (const Duration& silence : *options.silences) longer.push_back(silence * kLonger);
  }
  std::vector<Strain> out;
  for (const WorseTime& worse : kWorseTimes) {
    Site strained = site;
    bool changes = false;
    for (Met& met : strained.worlds) changes = worse.apply(met.world.scenario.world) || changes;
    if (!changes) continue;
    // What was recorded lasts longer, too.
    TrialOptions own = options;
    own.grid = nullptr;
    if (worse.apply == lengthen_troubles && options.silences != nullptr) own.silences = &longer;
    const auto figures = try_out({strained}, {line}, node_seconds, number, own);
    out.push_back({worse.what, figures.front().front()});
  }
  return out;
}

}  // namespace flatline::study
