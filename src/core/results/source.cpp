#include "results/source.hpp"

#include <nlohmann/json.hpp>

#include "results/one_off_columns.hpp"

namespace flatline::results {
Source source_of(const Manifest& manifest, const std::string& scenario) {
  Source out;
  out.name = manifest.name;
  out.command = manifest.command;
  out.version = manifest.version;
  out.duration = manifest.duration;
  out.seed = std::to_string(manifest.seed);
  out.replications = manifest.replications;
  out.scenario_sha256 = manifest.scenario_sha256;
  out.digest = manifest.digest;
  out.complete = manifest.complete;
  out.has_detection = manifest.has_detection();
  out.earlier = manifest.edition < kFirstWithEstimate;
  out.scenario = scenario;
  out.replayed = manifest.engine == "replay";
  out.conditions = manifest.conditions;
  out.product = manifest.product;
  out.facts = {{"flatline version", manifest.version}};
  if (!out.replayed) out.facts.emplace_back("Seed", out.seed);
  out.facts.emplace_back("Duration", manifest.duration);
  if (!out.replayed) {
    out.facts.emplace_back("Replications", std::to_string(manifest.replications));
  }
  const std::string type = manifest.build_type.empty() ? "" : ", " + manifest.build_type;
  out.facts.insert(out.facts.end(), {{"Engine", manifest.engine},
                                     {"Rows", std::to_string(manifest.rows)},
                                     {"Digest of the rows", manifest.digest},
                                     {"Compiler", manifest.compiler + type}});
  return out;
}

}  // namespace flatline::results
