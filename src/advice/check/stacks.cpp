// Finds conflicts between products, and compares the time until requests work with --within.

#include <algorithm>
#include <tuple>

#include "base/text.hpp"
#include "check/gate.hpp"
#include "report/text/verdict_words.hpp"
#include "scenario/target_words.hpp"

namespace flatline::study {
namespace {

// The relations between the layers in one version of the files.
struct Version {
  std::vector<std::pair<std::size_t, const Setup*>> origins;  // product and block of each layer
  systems::Relations relations;
};

double longest_silence_s(const CheckRequest& request) {
  double out = 0;
  for (const systems::Silence& silence : request.survives) {
    if (!silence.is_of_timers) out = std::max(out, silence.length.seconds());
  }
  return out;
}

Version version_of(const Gate& gate, bool is_former) {
  constexpr double kAnyPause = 1e9;
  Version out;
  std::vector<systems::Layer> layers;
  for (std::size_t p = 0; p < gate.products.size(); ++p) {
    const JudgedProduct& product = gate.products[p];
    if (is_former && !product.before) continue;
    const Configuration& all = is_former ? *product.before : product.now;
    for (std::size_t s = 0; s < all.setups.size(); ++s) {
      const Setup& setup = all.setups[s];
      // An older variant of the product has other settings.
      if (setup.system.name() != all.product.name()) continue;
      const Reading& reading = all.readings[setup.reading];
      systems::Layer& layer = layers.emplace_back(systems::Layer{
          setup.system, all.product.name(), setup.block, reading.way, reading.own, reading.beside});
      layer.must_survive_s = longest_silence_s(product.request);
      layer.files_with = [&gate, is_former](const config::Paths& parts) {
        return texts_with(is_former ? *gate.former_files : gate.files, parts);
      };
      out.origins.emplace_back(p, &setup);
      if (is_former || !product.findings[s].now.advice) continue;
      const Candidate& figures = product.findings[s].now.figures();
      layer.survives_s = figures.survives_s.value_or(kAnyPause);
      layer.notices_s = figures.detection_p99.mean;
    }
  }
  out.relations = systems::relations_of(layers);
  return out;
}

double figure_for(const scenario::Target& target, const systems::Spread& time) {
  if (target.measure == "detection_time_mean_s") return time.mean();
  const std::string digits = quantile_digits(target);
  return time.quantile(digits.empty() ? 1 : parse_number("0." + digits).value());
}

// The computed times match real trials within 2 %, so a time that near the limit is undecided.
Promise promise_for(double seconds, const scenario::Target& target) {
  constexpr double kExact = 0.02;
  if (seconds * (1 + kExact) <= target.most) return Promise::held;
  return seconds * (1 - kExact) > target.most ? Promise::broken : Promise::cannot_tell;
}

class LayerJudge {
 public:
  LayerJudge(const CheckRequest& request, const Gate& gate)
      : request_(request),
        gate_(gate),
        now_(version_of(gate, false)),
        before_(version_of(gate, true)) {}

  [[nodiscard]] const systems::Relations& relations() const { return now_.relations; }

  [[nodiscard]] JudgedConflict judged(const systems::Conflict& conflict) const {
    JudgedConflict out{conflict, now_.origins[conflict.layer].first};
    if (conflict.harm == systems::Harm::remark) return out;
    out.is_excused = gate_.is_unchanged ||
                     std::ranges::any_of(before_.relations.conflicts, [&](const auto& old) {
                       return old.name == conflict.name && old.between == conflict.between &&
                              old.harm >= conflict.harm && old.excess >= conflict.excess &&
                              became(old.layer, conflict.layer);
                     });
    if (!out.is_excused)
      out.promise = conflict.harm == systems::Harm::broken ? Promise::broken : Promise::cannot_tell;
    return out;
  }

  [[nodiscard]] JudgedStack judged(const systems::Recovery& recovery) const {
    const auto [product, front] = now_.origins[recovery.layer];
    const JudgedStack unasked{recovery, product, front};
    JudgedStack out = unasked;
    for (const scenario::Target& target : request_.targets) {
      if (target.is_rate()) continue;
      JudgedStack one = unasked;
      one.target = &target;
      one.promise = Promise::cannot_tell;
      if (recovery.unknown.empty()) {
        one.seconds = figure_for(target, recovery.steps.back().ends);
        one.promise = promise_for(one.seconds, target);
      }
      one.is_excused = one.promise != Promise::held && (gate_.is_unchanged || was_no_quicker(one));
      if (one.is_excused) one.promise = Promise::held;
      if (out.target == nullptr ||
          std::tie(one.promise, one.is_excused) > std::tie(out.promise, out.is_excused))
        out = std::move(one);
    }
    return out;
  }

 private:
  [[nodiscard]] bool became(std::size_t old_layer, std::size_t layer) const {
    const auto [old_product, old] = before_.origins[old_layer];
    const auto [product, setup] = now_.origins[layer];
    const JudgedProduct& both = gate_.products[product];
    return old_product == product && old->block.name == setup->block.name &&
           may_become(old->place, setup->place, *both.before, both.now);
  }

  [[nodiscard]] bool was_no_quicker(const JudgedStack& one) const {
    constexpr double kSame = 1.01;
    return std::ranges::any_of(before_.relations.recoveries, [&](const systems::Recovery& old) {
      if (old.title != one.recovery.title || !became(old.layer, one.recovery.layer)) return false;
      // An unknown time is no worse than before only if no setting has changed.
      if (!old.unknown.empty() || !one.recovery.unknown.empty())
        return old.unknown == one.recovery.unknown && is_unchanged();
      const double seconds = figure_for(*one.target, old.steps.back().ends);
      return promise_for(seconds, *one.target) != Promise::held && one.seconds <= seconds * kSame;
    });
  }

  [[nodiscard]] bool is_unchanged() const {
    return std::ranges::all_of(gate_.products, [](const JudgedProduct& one) {
      return std::ranges::none_of(one.findings, &Finding::is_changed);
    });
  }

  const CheckRequest& request_;
  const Gate& gate_;
  Version now_, before_;
};

}  // namespace

void judge_layers(const CheckRequest& request, Gate& gate) {
  const LayerJudge judge(request, gate);
  std::vector<JudgedConflict> all;
  for (const systems::Conflict& conflict : judge.relations().conflicts)
    all.push_back(judge.judged(conflict));
  std::ranges::stable_sort(all, [](const JudgedConflict& a, const JudgedConflict& b) {
    return std::tie(b.promise, b.conflict.harm, b.conflict.excess) <
           std::tie(a.promise, a.conflict.harm, a.conflict.excess);
  });
  // The files of a cluster's members lie in one folder. Only their worst conflict is kept.
  const auto key_of = [](const JudgedConflict& one) {
    const std::string& file = one.conflict.file;
    return std::tuple(one.conflict.name, one.conflict.between, file.substr(0, file.rfind('/') + 1));
  };
  for (JudgedConflict& one : all) {
    if (std::ranges::count(gate.conflicts, key_of(one), key_of) == 0)
      gate.conflicts.push_back(std::move(one));
  }
  for (const systems::Recovery& recovery : judge.relations().recoveries)
    gate.stacks.push_back(judge.judged(recovery));
  const auto weakness = [](const JudgedStack& one) {
    const auto& steps = one.recovery.steps;
    return std::tuple(one.promise, steps.empty(), steps.empty() ? 0 : steps.back().ends.mean());
  };
  std::ranges::stable_sort(gate.stacks, [&](const JudgedStack& a, const JudgedStack& b) {
    return weakness(b) < weakness(a);
  });
  gate.notes.insert(gate.notes.end(), judge.relations().notes.begin(),
                    judge.relations().notes.end());
}

}  // namespace flatline::study
