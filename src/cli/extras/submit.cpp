// flatline submit: a sweep handed to a scheduler, in shards.

#include "shards/submit.hpp"

#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cmath>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <optional>

#include "base/open_input.hpp"
#include "base/text.hpp"
#include "cli/core/command.hpp"
#include "cli/core/down_to.hpp"
#include "cli/core/estimate.hpp"
#include "cli/core/folder.hpp"
#include "cli/core/plugins.hpp"
#include "cli/core/program_runs.hpp"
#include "cli/core/searched.hpp"
#include "cli/core/simulation.hpp"
#include "cli/core/terminal.hpp"
#include "folders/results_folder.hpp"
#include "loading/add_ons.hpp"
#include "loading/input_file.hpp"
#include "loading/shipped.hpp"
#include "product_study/product.hpp"
#include "report/text/traffic_words.hpp"
#include "results/begun.hpp"
#include "results/store.hpp"
#include "shards/shards.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

struct Taker {
  const char* name;
  const char* program;               // that takes the work
  const char* reader;                // of the script or manifest, from stdin
  std::vector<const char*> options;  // that only it takes
};

const std::vector<Taker>& takers() {
  static const std::vector<Taker> all{
      {"slurm", "sbatch", "bash -s", {"time", "partition", "account"}},
      {"kubernetes", "kubectl", "kubectl create -f -", {"image", "claim"}},
      {"parallel", "parallel", "bash -s", {"sshlogin"}}};
  return all;
}

std::string taker_names() {
  std::string names;
  for (const Taker& one : takers()) names += (names.empty() ? "" : "|") + std::string(one.name);
  return names;
}

void add_submit_options(po::options_description& options) {
  options.add_options()("to", takes(taker_names()), "system that runs the work")(
      "print", "only print the script or the manifest")(
      "out", takes("FOLDER"), "results folder (default: results/NAME)")("seed", takes("N"),
                                                                        "seed of all randomness");
  add_detection_option(options);
  add_set_option(options);
  options.add_options()("axis", takes_many("KEY=VALUES"),
                        "NAME=values, as sweep takes it; repeatable");
  add_down_to_option(options);
  add_plugin_option(options);
  options.add_options()("shards", takes("N"),
                        "number of parts (default: ten minutes each, 1000 at most)")(
      "at-once", takes("N"),
      "number of shards that run at the same time (default: as many as there is room for)")(
      "cpus", takes("N")->default_value("1"), "cores of each shard")(
      "memory", takes("SIZE"),
      "memory of each shard: 500M, 2G (default: by the forecast, at least 1G)")(
      "time", takes("TIME"),
      "Slurm: time limit of a shard, such as 2h; a shard that needs longer continues later")(
      "partition", takes("NAME"), "Slurm: partition to run in")("account", takes("NAME"),
                                                                "Slurm: account that pays")(
      "image", takes("IMAGE"), "Kubernetes: an image with flatline in its PATH")(
      "claim", takes("NAME"), "Kubernetes: claim of a volume that all pods can write")(
      "sshlogin", takes("HOSTS"), "GNU parallel: hosts, in its own format: \"4/a,8/b\"");
}

const Taker& taker_of(const po::variables_map& values) {
  if (!values.contains("to"))
    fail(kUsage, "--to is missing; expected --to slurm, kubernetes or parallel");
  const std::string name = word_of(values, "to", taker_names());
  for (const Taker& one : takers()) {
    for (const char* option : one.options) {
      if (one.name != name && values.contains(option))
        fail(kUsage, std::string("--") + option + " is for --to " + one.name);
    }
  }
  for (const char* option : {"image", "claim"}) {
    if (name == "kubernetes" && !values.contains(option))
      fail(kUsage,
           std::string("--to kubernetes needs --") + option + "; try: flatline help submit");
  }
  return *std::find_if(takers().begin(), takers().end(),
                       [&](const Taker& one) { return one.name == name; });
}

std::int64_t count_from_one(const po::variables_map& values, const char* option) {
  const auto text = values[option].as<std::string>();
  const auto count = parse_typed_count(text);
  if (!count.ok() || count.value() < 1 || count.value() > 1'000'000)
    fail(kUsage,
         std::string("--") + option + " " + text + " is not a whole number from 1 to 1000000");
  return count.value();
}

// `bytes` is the forecast for a shard.
std::string memory_of(const po::variables_map& values, double bytes) {
  constexpr double kReserve = 1.5, kMebibyte = 1 << 20, kGibibyte = 1 << 30;
  if (!values.contains("memory"))
    return std::to_string(std::llround(std::ceil(kReserve * bytes / kGibibyte))) + "G";
  const auto text = values["memory"].as<std::string>();
  const std::size_t digits = std::min(text.find_first_not_of("0123456789"), text.size());
  const std::string unit = text.substr(digits);
  if (digits == 0 || text.front() == '0' || (unit != "M" && unit != "G"))
    fail(kUsage, "--memory " + text + " is not a number with M or G: 500M, 2G");
  if (std::strtod(text.c_str(), nullptr) * (unit == "G" ? kGibibyte : kMebibyte) < bytes)
    print_remark("--memory " + text + " is probably too little: a shard may need " +
                 report::format_bytes(bytes));
  return text;
}

// The limit of a shard that was asked for.
std::optional<Duration> time_of(const po::variables_map& values) {
  constexpr Duration kLeast = minutes(5);  // Slurm may give the signal three minutes before.
  if (!values.contains("time")) return std::nullopt;
  const auto text = values["time"].as<std::string>();
  const auto time = parse_duration(text);
  if (!time.ok()) fail(kUsage, "--time " + text + ": " + text_of(time.problems()));
  if (time.value() < kLeast)
    fail(kUsage, "--time " + text + " is too short to stop in good time; expected 5m or more");
  return time.value();
}

// Half as long again, and ten minutes more, is enough for a slower node. In whole five minutes.
Duration limit_for(double seconds) {
  return minutes(5 * static_cast<std::int64_t>(std::ceil(seconds * 1.5 / 300 + 2)));
}

// The results folder that sweep would take. Nothing is touched.
std::string folder_of(const std::string& out, const sweep::Plan& plan,
                      const folders::DigestOf& digest) {
  const std::string own = std::string(results::kResults) + "/" + loading::slug(plan.base.name);
  constexpr int kMostNames = 1000;
  for (int i = 1;; ++i) {
    const std::string path = !out.empty() ? out : i == 1 ? own : own + "-" + std::to_string(i);
    // Today's numbers get a folder of their own, as with sweep.
    if (out.empty() && i < kMostNames && !results::remark_on_edition(path).empty()) continue;
    auto folder = folders::open_folder(path, plan, digest);
    if (folder.ok() || !out.empty() || i == kMostNames)
      return value_or_fail(std::move(folder), kInputOutput).path();
  }
}

// What sweep is given beside the folder.
std::vector<std::string> input_of(const std::string& scenario, const po::variables_map& values) {
  std::vector<std::string> input{scenario};
  for (const char* option : {"set", "axis", "plugin"}) {
    for (const std::string& text : texts_of(values, option))
      input.insert(input.end(), {std::string("--") + option, text});
  }
  for (const char* option : {"seed", kDownTo}) {
    if (values.contains(option))
      input.insert(input.end(), {std::string("--") + option, option_or(values, option)});
  }
  if (values.contains(kNoDetection)) input.push_back(std::string("--") + kNoDetection);
  return input;
}

struct Work {
  sweep::Plan plan;
  std::string sha256;
  study::Submission what;
  Duration time{};  // that a shard may take
};

// So many that each takes about ten minutes: much more than a start, much less than a day.
std::int64_t shards_for(const sweep::Plan& plan, double seconds) {
  constexpr double kShard = 600;
  constexpr std::uint64_t kMost = 1000;  // Slurm's arrays end there, unless somebody set more.
  const std::uint64_t parts = plan.worlds.size() * plan.base.replications;
  return std::clamp(static_cast<std::int64_t>(std::ceil(seconds / kShard)), std::int64_t{1},
                    static_cast<std::int64_t>(std::min(kMost, parts)));
}

// Finds the results folder. One that was begun is shared out already, and some may be done.
void join_folder(Work& work, const po::variables_map& values,
                 const std::vector<LoadedPlugin>& plugins) {
  study::Submission& what = work.what;
  what.out = folder_of(option_or(values, "out"), work.plan, digest_of(work.plan, plugins));
  const auto shards = static_cast<std::int64_t>(results::shards_of(what.out));
  if (shards == 0) return;
  if (what.shards != 0 && what.shards != shards)
    fail(kUsage, "--shards " + std::to_string(what.shards) + ": " + what.out + " was begun with " +
                     std::to_string(shards) + "; expected the same number, or another --out");
  what.shards = shards;
  // Shards that were done without detection.csv are done again for it.
  const auto begun = results::read_begun(what.out);
  if (work.plan.with_detection && begun && !begun->with_detection) return;
  what.missing = study::missing_shards(what.out);
}

Work work_of(const std::string& scenario, const po::variables_map& values) {
  constexpr double kShort = 60;  // seconds
  Overrides overrides{texts_of(values, "set"), texts_of(values, "axis"), option_or(values, "seed")};
  overrides.down_to = down_to_of(values);
  overrides.may_lack_waits = true;
  Work work;
  study::Submission& what = work.what;
  what.cpus = count_from_one(values, "cpus");
  if (values.contains("at-once")) what.at_once = count_from_one(values, "at-once");
  what.shards = values.contains("shards") ? count_from_one(values, "shards") : 0;
  constexpr std::int64_t kMostOfJob = 100'000;
  if (option_or(values, "to") == "kubernetes" && what.shards > kMostOfJob)
    fail(kUsage, "--shards " + std::to_string(what.shards) +
                     ": Kubernetes refuses such a Job; expected at most 100000");
  const std::optional<Duration> time = time_of(values);
  const std::vector<LoadedPlugin> plugins = load_plugins(values);
  LoadedScenario loaded = loading::add_on::load(scenario, overrides, option_or(values, "out"));
  require_programs(loaded.scenario);
  print_remarks(loaded);
  loaded = with_chosen_axes(std::move(loaded), true, all_cores(), false, 1);
  work.plan = plan_to_run(loaded, true, false);
  work.plan.with_detection = !values.contains(kNoDetection);
  what.memory = memory_of(values, size_of(work.plan).bytes * static_cast<double>(what.cpus));
  work.sha256 = work.plan.sha256(version_of(work.plan.base, plugins));
  if (option_or(values, "to") != "kubernetes") join_folder(work, values, plugins);
  if (what.shards == 0 || (!time && option_or(values, "to") == "slurm")) {
    const double seconds = estimated_seconds(work.plan, sweep::suitable_engine(work.plan), {}) /
                           static_cast<double>(what.cpus);
    if (what.shards == 0) what.shards = shards_for(work.plan, seconds);
    if (seconds < kShort) {
      print_remark("all of it takes about " + format_number(std::max(1.0, seconds), 2) +
                   " s on one machine; flatline sweep needs no cluster for that");
    }
    work.time = limit_for(seconds / static_cast<double>(what.shards));
  }
  work.time = time.value_or(work.time);
  what.name = loading::slug(work.plan.base.name).substr(0, 40);
  return work;
}

// The manifest brings the scenario along, with all that it reads; only the results need a volume.
std::string manifest_of(Work& work, const po::variables_map& values) {
  constexpr std::size_t kMost = 700'000;  // Bytes: a ConfigMap has room for a mebibyte of base64.
  study::KubernetesWishes wishes{
      option_or(values, "image"), option_or(values, "claim"), work.plan.resolved, {}};
  std::size_t bytes = wishes.scenario.size();
  for (const sweep::NamedFile& file : work.plan.files) {
    wishes.files.push_back({file.name, value_or_fail(results::read_file(file.path), kInputOutput)});
    bytes += wishes.files.back().text.size();
  }
  if (bytes > kMost)
    fail(kUsage, "the scenario and the files that it reads have " + std::to_string(bytes) +
                     " bytes; a ConfigMap takes " + std::to_string(kMost) +
                     "; docs/guide/distributed.md says how to put them on the volume");
  study::Submission& what = work.what;
  what.name += "-" + work.sha256.substr(0, 8);
  what.program = "flatline";
  what.input = {study::kPodScenario};
  for (const std::string& path : texts_of(values, "plugin"))
    what.input.insert(what.input.end(), {"--plugin", path});
  if (!work.plan.with_detection) what.input.push_back(std::string("--") + kNoDetection);
  // Nobody can look at the volume for a free name, so each variant of a sweep gets its own folder.
  const bool is_variant =
      std::ranges::any_of(std::array<std::string, 5>{"axis", "set", "seed", "plugin", kDownTo},
                          [&](const std::string& option) { return values.contains(option); });
  what.out = option_or(values, "out", is_variant ? what.name : loading::slug(work.plan.base.name));
  return study::kubernetes_manifest(what, wishes);
}

std::string script_of(const Taker& taker, const std::string& scenario, Work& work,
                      const po::variables_map& values) {
  if (std::string(taker.name) == "kubernetes") return manifest_of(work, values);
  if (!study::is_system(scenario) && !is_plain_file(scenario))
    fail(kUsage, scenario + " is no file that the shards could read later; expected a path");
  study::Submission& what = work.what;
  // A cluster's nodes need not have it in their PATH.
  const std::string program = loading::program_path();
  what.program = program.empty() ? "flatline" : program;
  what.input = input_of(scenario, values);
  if (std::string(taker.name) == "parallel")
    return study::parallel_script(what, option_or(values, "sshlogin"));
  return study::slurm_script(
      what, {work.time, option_or(values, "partition"), option_or(values, "account")});
}

// Gives the script to who reads it, and waits for him. Gives the exit code.
int hand_over(const Taker& taker, const std::string& script) {
  const std::string program = taker.program;
  if (std::system(("command -v " + program + " >/dev/null").c_str()) != 0)
    fail(kFailed, program +
                      " was not found; run this command where it is installed, or take the script "
                      "along: --print");
  std::FILE* reader = popen(taker.reader, "w");
  if (reader == nullptr) fail(kFailed, std::string("cannot start ") + taker.reader);
  std::signal(SIGPIPE, SIG_IGN);  // Who ends early says why himself.
  std::fwrite(script.data(), 1, script.size(), reader);
  const int status = pclose(reader);
  if (WIFEXITED(status) && WEXITSTATUS(status) == kTargetsNotMet) return kTargetsNotMet;  // a merge
  if (status != 0) fail(kFailed, "submitting failed; see the message of " + program + " above");
  return kOk;
}

int submit_command(const Command& command, const Arguments& arguments) {
  po::options_description options("Options");
  add_submit_options(options);
  po::variables_map values;
  if (!parse(command, arguments, options, {"scenario"}, values)) return kOk;
  const std::string given = required(values, "scenario", command);
  const std::string scenario = study::is_system(given) ? given : loading::found_file(given);
  const Taker& taker = taker_of(values);
  Work work = work_of(scenario, values);
  const std::string script = script_of(taker, scenario, work, values);
  if (values.contains("print")) {
    std::cout << script;
    return kOk;
  }
  const std::string& out = work.what.out;
  const std::string name = taker.name;
  if (name != "kubernetes" && results::is_finished(out)) {
    print_remark(out + " already contains this result");
    return kOk;
  }
  const int code = hand_over(taker, script);
  if (name == "slurm") {
    print_remark("once the first shard runs, this command shows the progress: flatline status " +
                 study::for_shell(out));
  } else if (name == "kubernetes") {
    print_remark("to combine the results in " + out + " when all shards are done:\n  " +
                 study::kubernetes_merge_command(work.what));
  }
  return code;
}

}  // namespace

const Command commands::submit{
    "submit", "hand a sweep to Slurm, Kubernetes or GNU parallel",
    "submit SCENARIO|SYSTEM --to slurm|kubernetes|parallel [options]",
    "  flatline submit scenario.json --to slurm --partition short\n"
    "  flatline submit scenario.json --to slurm --shards 200 --at-once 50 --print > sweep.sh\n"
    "  flatline submit scenario.json --to parallel --sshlogin 8/fast,4/slow\n"
    "  flatline submit scenario.json --to kubernetes --image registry/flatline --claim results\n",
    submit_command};

}  // namespace flatline::cli
