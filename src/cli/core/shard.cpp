#include "cli/core/shard.hpp"

#include <cstdlib>

#include "base/text.hpp"
#include "cli/core/output.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

constexpr const char* kShardOption = "--shard";

// How schedulers tell a process which one it is, and what the first is called.
struct Scheduler {
  const char* variable;
  std::int64_t first;
};
constexpr Scheduler kSchedulers[] = {
    {"SLURM_ARRAY_TASK_ID", 1}, {"JOB_COMPLETION_INDEX", 0}, {"PARALLEL_SEQ", 1}};

struct Told {
  std::string variable, text;
  std::int64_t number = 0;  // from 1
};

Told number_told() {
  std::string known;
  std::optional<Told> told;
  for (const Scheduler& scheduler : kSchedulers) {
    known += (known.empty() ? "" : ", ") + std::string(scheduler.variable);
    const char* text = std::getenv(scheduler.variable);
    if (text == nullptr || *text == '\0') continue;
    if (told) {
      fail(kUsage, "--shard auto: both " + told->variable + " and " + scheduler.variable +
                       " are set; give the number: --shard 3/50");
    }
    const auto number = parse_count(text);
    if (!number.ok())
      fail(kUsage, std::string("--shard auto: ") + scheduler.variable + " is \"" + text +
                       "\"; expected a whole number");
    told = Told{scheduler.variable, text, number.value() - scheduler.first + 1};
  }
  if (!told)
    fail(kUsage, "--shard auto: no scheduler sets the number of this shard; expected one of " +
                     known + ", or the number: --shard 3/50");
  return *told;
}

}  // namespace

void add_shard_option(po::options_description& options) {
  options.add_options()("shard", takes("I/N"),
                        "do the I-th of N parts of the work, from 1; auto/N: the scheduler sets I "
                        "(docs/guide/distributed.md)");
}

std::optional<results::Shard> shard_of(const po::variables_map& values) {
  if (!values.contains("shard")) return std::nullopt;
  constexpr std::int64_t kMost = 1'000'000;
  const auto text = values["shard"].as<std::string>();
  const std::size_t slash = std::min(text.find('/'), text.size());
  const std::string which = text.substr(0, slash);
  const auto of = parse_count(text.substr(std::min(slash + 1, text.size())));
  const bool is_told = which == "auto";
  const auto given = parse_count(which);
  if (!of.ok() || of.value() < 1 || of.value() > kMost || (!is_told && !given.ok()))
    fail(kUsage, "--shard " + text + ": expected I/N, such as 3/50, or auto/N; N up to 1000000");
  Told told = is_told ? number_told() : Told{"", "", given.value()};
  // An array of Slurm may begin at 0. Its task 0 then does the shard that no other task has.
  if (is_told && told.number == 0 && told.variable == kSchedulers[0].variable)
    told.number = of.value();
  if (told.number < 1 || told.number > of.value()) {
    fail(kUsage, "--shard " + text + ": " +
                     (is_told ? told.variable + " is " + told.text + ", which names no shard of " +
                                    std::to_string(of.value())
                              : "expected a number from 1 to " + std::to_string(of.value())));
  }
  return results::Shard{static_cast<std::size_t>(told.number),
                        static_cast<std::size_t>(of.value())};
}

Arguments without_shard(const Arguments& arguments) {
  Arguments rest;
  for (std::size_t i = 0; i < arguments.size(); ++i) {
    if (arguments[i] == kShardOption) {
      ++i;
    } else if (!arguments[i].starts_with(std::string(kShardOption) + "=")) {
      rest.push_back(arguments[i]);
    }
  }
  return rest;
}

}  // namespace flatline::cli
