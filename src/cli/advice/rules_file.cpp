#include "cli/advice/rules_file.hpp"

#include "check/rules.hpp"
#include "cli/core/command.hpp"
#include "cli/core/file_options.hpp"
#include "cli/core/terminal.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_rules_option(po::options_description& options) {
  options.add_options()("rules", takes("FILE"),
                        "also write Prometheus rules that alert when more false alarms come than "
                        "--at-most allows; for kubernetes, etcd and haproxy");
}

RulesFile::RulesFile(const po::variables_map& values) : path_(option_or(values, "rules")) {}

void RulesFile::make(const systems::System& system, const std::vector<scenario::Target>& targets,
                     std::size_t nodes) {
  if (is_wanted()) text_ = study::prometheus_rules(system, targets, nodes);
}

void RulesFile::write(bool quiet) const {
  if (!is_wanted()) return;
  if (text_.empty()) fail(kInvalid, "--rules: no setting could be judged, so nothing is promised");
  write_output(path_, results::sealed(text_, results::Comments::yaml), quiet);
  if (!quiet) print_remark("rules in " + path_);
}

}  // namespace flatline::cli
