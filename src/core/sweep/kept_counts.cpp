// The worlds follow the digest of the plan. Each begins with a line that has its number, the
// lengths of its sum and of its crashes, and its trips.

#include "sweep/kept_counts.hpp"

#include <iomanip>
#include <sstream>

#include "flatline/qos/tally_bytes.hpp"
#include "results/caches.hpp"
#include "sweep/axes.hpp"
#include "sweep/estimated_plan.hpp"

namespace flatline::sweep {

bool is_worth_keeping(const Plan& plan, std::size_t w) {
  constexpr double kOfRowNs = 2e6;  // A cheaper count is repeated.
  const WorldOutline& world = plan.worlds[w];
  return summary_of(plan).is_swept && may_estimate_by_itself(plan) &&
         (world.coupled || summary_of(plan).has_one_offs ||
          expected_ns(world) > kOfRowNs * static_cast<double>(world.rows));
}

std::string count_to_keep(const Plan& plan, std::size_t w, const Measured& measured) {
  if (!is_worth_keeping(plan, w)) return "";
  Sum unlisted = measured.count;
  unlisted.tally.first_mistakes = {};
  const std::string sum = to_bytes(unlisted);
  const std::string crashes = measured.crashes ? qos::to_bytes(*measured.crashes) : "";
  std::ostringstream line;
  line << w << ' ' << sum.size() << ' ' << crashes.size();
  for (const std::vector<std::string>& names : measured.trips) {
    line << ' ' << names.size();
    for (const std::string& name : names) line << ' ' << std::quoted(name);
  }
  return line.str() + "\n" + sum + crashes;
}

std::map<std::size_t, Measured> kept_counts(const std::string& folder,
                                            const std::string& plan_sha256) {
  const std::string bytes = results::read_cache(folder, results::kCountsCache);
  std::string_view rest = bytes;
  const auto take = [&](std::size_t length) {
    const std::string_view front = rest.substr(0, length);
    rest.remove_prefix(front.size());
    return front;
  };
  if (take(plan_sha256.size()) != plan_sha256) return {};
  std::map<std::size_t, Measured> out;
  while (!rest.empty()) {
    std::istringstream line(std::string(take(rest.find('\n') + 1)));
    std::size_t w = 0, of_sum = 0, of_crashes = 0;
    line >> w >> of_sum >> of_crashes;
    std::optional<Sum> sum = sum_of(take(of_sum));
    if (!sum) break;
    out[w] = {*std::move(sum), qos::tally_of(take(of_crashes))};
    for (std::size_t names = 0; line >> names;) {
      for (std::string& name : out[w].trips.emplace_back(names)) line >> std::quoted(name);
    }
  }
  return out;
}

}  // namespace flatline::sweep
