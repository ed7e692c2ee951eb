#pragma once
// Handles --rules FILE of `tune` and `check`: writes alert rules for a product and its targets.

#include <boost/program_options.hpp>
#include <cstddef>
#include <string>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "systems/system.hpp"

namespace flatline::cli {

void add_rules_option(boost::program_options::options_description& options);

/// Rules are made before the work, so that a refusal comes at once, and written after it.
class RulesFile {
 public:
  /// delivery_of has checked the file.
  explicit RulesFile(const boost::program_options::variables_map& values);

  [[nodiscard]] bool is_wanted() const { return !path_.empty(); }
  /// Throws Failure(kUsage) if there are none for this product or these targets.
  void make(const systems::System& system, const std::vector<scenario::Target>& targets,
            std::size_t nodes);
  void write(bool quiet) const;

 private:
  std::string path_, text_;
};

}  // namespace flatline::cli
