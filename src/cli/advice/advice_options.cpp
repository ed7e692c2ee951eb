#include "cli/advice/advice_options.hpp"

#include <string>
#include <utility>

#include "cli/core/command.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

void add_advice_options(po::options_description& options) {
  options.add_options()("survives", takes_many("SILENCE"),
                        "a pause that must make no false alarm: 10s, or a name of flatline list "
                        "silences; repeatable")(
      "why", "add the details: assumptions, the steps after a crash, rollout and sources");
}

std::vector<systems::Silence> silences_of(const po::variables_map& values) {
  std::vector<systems::Silence> out;
  for (const std::string& text : texts_of(values, "survives")) {
    auto silence = systems::parse_silence(text);
    if (!silence.ok())
      fail(kUsage, "--survives " + text + ": " + silence.problems().front().text());
    out.push_back(std::move(silence).value());
  }
  return out;
}

}  // namespace flatline::cli
