// Lets `run` and `sweep` repeat the replay that a scenario.json stores, by calling `replay`.

#include "cli/logs/stored_replay.hpp"

#include "cli/core/command.hpp"
#include "cli/core/folder.hpp"
#include "recordings/replay.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

std::optional<int> replay_again(const po::variables_map& values) {
  const auto stored = study::stored_replay(option_or(values, "scenario"));
  if (!stored) return std::nullopt;
  if (const auto option =
          first_given(values, {"seed", "record", "levels", "shard", "dry-run", "down-to"}))
    fail(kUsage, *option + " is for simulations; this scenario replays " + stored->front());
  Arguments arguments = *stored;
  for (const char* option : {"set", "axis", "plugin", "program", "within", "at-most"}) {
    for (const std::string& text : texts_of(values, option))
      arguments.insert(arguments.end(), {std::string("--") + option, text});
  }
  for (const char* option : {"out", "format", "program-timeout"}) {
    if (values.contains(option) && !values[option].defaulted())
      arguments.insert(arguments.end(), {std::string("--") + option, option_or(values, option)});
  }
  for (const char* option : {"quiet", "summary", "all", kNoDetection}) {
    if (values.contains(option)) arguments.push_back(std::string("--") + option);
  }
  return commands::replay.run(commands::replay, arguments);
}

}  // namespace flatline::cli
