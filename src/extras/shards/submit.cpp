#include "shards/submit.hpp"

#include <cstdio>

#include "shards/filled.hpp"

namespace flatline::study {
namespace {

constexpr const char* kSlurmScript = R"(#!/usr/bin/env bash
# Sweeps on Slurm in shards, then puts their results together.
# Start it where sbatch is. Start it again to go on after a failure: what is done is not done again.
# Program, scenario and results must have the same paths on every node.
set -euo pipefail
mkdir -p @logs@

shards=$(sbatch --parsable --output=@log_of_shards@ <<'SHARD'
#!/usr/bin/env bash
#SBATCH --job-name=@name@
#SBATCH --array=@array@
#SBATCH --cpus-per-task=@cpus@
#SBATCH --mem=@memory@
#SBATCH --time=@time@
#SBATCH --partition=@partition@
#SBATCH --account=@account@
#SBATCH --open-mode=append
# A shard that loses its node is queued again. One that is short of time is told two minutes before.
#SBATCH --requeue
#SBATCH --signal=B:USR1@120

@sweep@ &
trap 'kill -TERM $!' USR1
wait $!  # The signal ends this one early,
wait $!  # so this one has the exit code.
code=$?

# 75: stopped in time. The shard is queued again and goes on where it was, but not for ever.
# (scancel ends this script itself: what was cancelled does not come back.)
if [ "$code" -eq 75 ] && [ "${SLURM_RESTART_COUNT:-0}" -lt 20 ]; then
  scontrol requeue "${SLURM_ARRAY_JOB_ID}_$SLURM_ARRAY_TASK_ID"
fi
exit "$code"
SHARD
)
# With several clusters, sbatch names the one that took the job: "42;name".
cluster=()
if [[ $shards == *";"* ]]; then cluster=(--clusters="${shards#*;}"); fi
shards=${shards%%;*}

# Not afterok: a shard that was queued again may count as failed for ever. The merge looks itself.
merge=$(sbatch --parsable "${cluster[@]}" --output=@log_of_merge@ --dependency="afterany:$shards" <<'MERGE'
#!/usr/bin/env bash
#SBATCH --job-name=@name@-merge
#SBATCH --mem=@memory@
#SBATCH --time=@time@
#SBATCH --partition=@partition@
#SBATCH --account=@account@
#SBATCH --requeue

@merge@ >/dev/null  # The tables are in the folder.
MERGE
)

echo "Slurm has the shards as job $shards and the merge as job ${merge%%;*}."
)";

constexpr const char* kParallelScript = R"(#!/usr/bin/env bash
# Sweeps with GNU parallel in shards, then puts their results together.
# Start it again to go on after a failure: what is done is not done again.
# Other hosts need the program, the scenario and the results under the same paths.
set -euo pipefail

seq @shards@ | parallel --quote -I @shard \
  --jobs @at_once@ \
  --sshlogin @hosts@ --workdir "$PWD" \
  --retries 3 --joblog @log@ \
  @sweep@
@merge@ >/dev/null  # The tables are in the folder.
)";

std::string line_of(const std::vector<std::string>& words) {
  std::string line;
  for (const std::string& word : words) line += (line.empty() ? "" : " ") + for_shell(word);
  return line;
}

std::string sweep_line(const Submission& what, const std::string& shard) {
  std::vector<std::string> words{what.program, "sweep"};
  words.insert(words.end(), what.input.begin(), what.input.end());
  words.insert(words.end(), {"--out", what.out, "--jobs", std::to_string(what.cpus), "--shard",
                             shard + "/" + std::to_string(what.shards)});
  return line_of(words);
}

std::string merge_line(const Submission& what) {
  return line_of({what.program, "merge", what.out});
}

// As sbatch takes it.
std::string hours_minutes_seconds(Duration time) {
  const std::int64_t all = time.ns / seconds(1).ns;
  char text[40];
  std::snprintf(text, sizeof text, "%02lld:%02lld:%02lld", static_cast<long long>(all / 3600),
                static_cast<long long>(all / 60 % 60), static_cast<long long>(all % 60));
  return text;
}

// A folder's name in --output, where % begins a pattern.
std::string no_pattern(const std::string& path) {
  std::string out;
  for (const char c : path) out += c == '%' ? std::string("%%") : std::string(1, c);
  return out;
}

}  // namespace

std::string slurm_script(const Submission& what, const SlurmWishes& wishes) {
  const std::string logs = what.out + ".logs";
  const std::string array =
      what.missing.empty() ? "1-" + std::to_string(what.shards) : what.missing;
  return filled(kSlurmScript,
                {{"shards", std::to_string(what.shards)},
                 {"logs", for_shell(logs)},
                 {"log_of_shards", for_shell(no_pattern(logs) + "/%a.txt")},
                 {"log_of_merge", for_shell(no_pattern(logs) + "/merge.txt")},
                 {"name", what.name},
                 {"array", what.at_once == 0 ? array : array + "%" + std::to_string(what.at_once)},
                 {"cpus", std::to_string(what.cpus)},
                 {"memory", what.memory},
                 {"time", hours_minutes_seconds(wishes.time)},
                 {"partition", wishes.partition},
                 {"account", wishes.account},
                 {"sweep", sweep_line(what, "auto")},
                 {"merge", merge_line(what)}});
}

std::string parallel_script(const Submission& what, const std::string& hosts) {
  return filled(kParallelScript,
                {{"shards", std::to_string(what.shards)},
                 {"at_once", what.at_once == 0 ? "" : std::to_string(what.at_once)},
                 {"hosts", hosts.empty() ? "" : for_shell(hosts)},
                 {"log", for_shell(what.out + ".log")},
                 {"sweep", sweep_line(what, "@shard")},
                 {"merge", merge_line(what)}});
}

}  // namespace flatline::study
