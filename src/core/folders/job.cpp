#include "folders/job.hpp"

#include <string>

#include "base/failure.hpp"
#include "sweep/rows.hpp"

namespace flatline::folders {

sweep::Executed simulate(const Job& job) {
  const std::string& path = job.folder.path();
  const Result<sweep::Executed> executed = execute(job.plan, job.folder, job.options);
  if (!executed) {
    const bool is_ours = results::plan_begun_in(path) == job.folder.plan_sha256();
    fail(kInputOutput,
         text_of(executed.problems()) +
             (is_ours ? "\nfinished work was saved; the same command continues from there" : ""));
  }
  const sweep::Executed& done = executed.value();
  if (done.outcome == sweep::Outcome::interrupted) {
    fail(kInterrupted, "interrupted; " + std::to_string(done.worlds_done) + " of " +
                           std::to_string(done.worlds) + " simulations are done and saved in " +
                           path + ", the same command continues from there");
  }
  return done;
}

void complete(const Job& job) {
  const sweep::Executed done = simulate(job);
  finish_folder(job.folder, job.plan, executed_files(job.plan, job.folder, done), job.made_by);
}

}  // namespace flatline::folders
