#pragma once
// A sweep handed to a scheduler: the script or manifest that does it. Text only; nothing is started
// here.

#include <cstdint>
#include <string>
#include <vector>

#include "base/shell.hpp"
#include "flatline/base/time.hpp"
#include "report/answer.hpp"

namespace flatline::study {

using flatline::for_shell;

/// A sweep in shards, and what each of them may use. Paths are as the tasks find them.
struct Submission {
  std::string name;                ///< Of the jobs: a slug.
  std::string program;             ///< flatline
  std::vector<std::string> input;  ///< What `sweep` takes: the scenario, --set, --axis and others.
  std::string out;                 ///< The results folder.
  std::int64_t shards = 1;
  std::string missing;       ///< Those to be done: "4,8,15-17"; empty: all. Only Slurm minds.
  std::int64_t at_once = 0;  ///< 0: as many as there is room for.
  std::int64_t cpus = 1;     ///< Of each shard.
  std::string memory;        ///< Of each shard: "500M", "2G".
};

/// A bash script that calls sbatch twice: for the shards, and for their merge.
struct SlurmWishes {
  Duration time;  ///< The limit of each shard. One that needs longer is queued again.
  std::string partition;
  std::string account;
};
std::string slurm_script(const Submission& what, const SlurmWishes& wishes);

/// A bash script that runs GNU parallel, here or on `hosts` ("a,4/b"), and merges.
std::string parallel_script(const Submission& what, const std::string& hosts);

/// A manifest: the scenario as a ConfigMap, the shards as an Indexed Job, and the merge as a Job
/// that waits to be released. `input` names the scenario by kPodScenario.
struct KubernetesWishes {
  std::string image;
  std::string claim;  ///< Of the volume that all pods write to.
  std::string scenario;
  std::vector<report::SideFile> files;  ///< What the scenario reads, by its names for them.
};
inline constexpr const char* kPodScenario = "/scenario/scenario.json";
std::string kubernetes_manifest(const Submission& what, const KubernetesWishes& wishes);

/// Releases the merge when all shards are done.
std::string kubernetes_merge_command(const Submission& what);

}  // namespace flatline::study
