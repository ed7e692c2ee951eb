#include "tune/search/offer.hpp"

#include <algorithm>
#include <cmath>

#include "qos/pareto.hpp"
#include "tune/settings/space.hpp"

namespace flatline::study {
namespace {

constexpr std::size_t kShown = 12;

struct Offered {
  SettingRange line;  // with this one setting
  Figures figures;
};

// Whether it is worth a line of its own after a faster one.
bool is_quieter(const Figures& one, const Figures& faster) {
  constexpr double kQuieter = 0.9;
  const double before = faster.monthly.mean.value_or(0);
  return before > 0 && one.monthly.mean.value_or(0) <= kQuieter * before;
}

// The front from fast to quiet, thinned evenly by the ratio of detection times, without those that
// are hardly quieter than the one before.
std::vector<Offered> best_of(const std::vector<Offered>& all) {
  const auto p99 = [](const Offered& one) {
    return one.figures.detection_p99.mean.value_or(kAbsent);
  };
  std::vector<qos::CostPair> costs;
  for (const Offered& one : all) costs.push_back({p99(one), one.figures.monthly.mean.value_or(0)});
  const std::vector<bool> is_best = qos::pareto_front(costs);
  std::vector<Offered> front;
  for (std::size_t i = 0; i < all.size(); ++i) {
    if (is_best[i] && std::isfinite(costs[i].first)) front.push_back(all[i]);
  }
  std::ranges::stable_sort(front, {}, p99);
  std::vector<Offered> out;
  const auto place = [&](std::size_t i) {
    return (kShown - 1) * std::log(p99(front[i]) / p99(front.front())) /
           std::max(1e-9, std::log(p99(front.back()) / p99(front.front())));
  };
  for (std::size_t i = 0; i < front.size(); ++i) {
    if (!out.empty() && !is_quieter(front[i].figures, out.back().figures)) continue;
    // The last one before a wide gap is the quickest of a long plateau.
    constexpr double kWide = 3;
    if (i + 1 == front.size() || place(i) >= static_cast<double>(out.size()) ||
        place(i + 1) - place(i) >= kWide)
      out.push_back(front[i]);
  }
  return out;
}

// Everything that can be set, in numbers that people would type.
Space space_to_offer(const TuneRequest& request, Duration longest) {
  Space space = space_of(request, longest, longest);
  for (SettingRange& line : space.lines) {
    if (!line.dial || line.given) continue;
    line.values = rounded_values(line, line.values.size());
  }
  return space;
}

}  // namespace

std::vector<std::pair<TrialSetting, Figures>> offer(const TuneRequest& request,
                                                    const TrialOptions& given, Duration longest,
                                                    bool keeps_figures) {
  TrialOptions options = given;
  options.is_rough = !keeps_figures;
  const Space space = space_to_offer(request, longest);
  if (request.on_look) request.on_look("comparing settings");
  const auto figures = try_out(space.sites, space.lines, 0, options);
  std::vector<Offered> all;
  for (std::size_t l = 0; l < space.lines.size(); ++l) {
    for (std::size_t i = 0; i < space.lines[l].size(); ++i) {
      if (figures[l][i].always_suspects) continue;
      SettingRange line = space.lines[l];
      if (line.dial) line.values = {space.lines[l].values[i]};
      all.push_back({std::move(line), figures[l][i]});
    }
  }
  // A user who names a few values wants to see each of them.
  const bool is_asked =
      all.size() <= kShown && std::ranges::all_of(space.lines, &SettingRange::given);
  std::vector<SettingRange> lines;
  for (Offered& one : is_asked ? all : all = best_of(all)) lines.push_back(std::move(one.line));
  // The best of many look better than they are, so other worlds give their figures.
  const auto afresh =
      keeps_figures ? try_out(space.sites, lines, 1, options) : std::vector<std::vector<Figures>>();
  std::vector<std::pair<TrialSetting, Figures>> out;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    const Figures& own = keeps_figures ? afresh[i].front() : all[i].figures;
    if (!out.empty() && !is_asked && !is_quieter(own, out.back().second)) continue;
    const auto site = std::make_shared<const ClusterSetup>(space.sites[lines[i].setup]);
    out.emplace_back(trial_setting(request, site, lines[i], lines[i].setting(0)), own);
  }
  return out;
}

}  // namespace flatline::study
