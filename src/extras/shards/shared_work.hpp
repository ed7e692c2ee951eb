#pragma once
// Simulations of one question that several processes share through a folder.

#include <string>

#include "results/store.hpp"
#include "sweep/execute.hpp"

namespace flatline::study {

class SharedWork {
 public:
  /// `question`: all that decides the answer; who asks something else in the folder shares nothing.
  /// Throws Failure(kInputOutput) if the folder cannot be written.
  SharedWork(const std::string& folder, const std::string& question, const results::Shard& shard);

  SharedWork(const SharedWork&) = delete;  // what reads and writes knows where this is

  [[nodiscard]] sweep::Together* together() { return &together_; }
  /// Removes it: the answer is there. Who is not ready yet does the rest alone.
  void remove() const;

 private:
  std::string folder_;
  sweep::Together together_;
};

}  // namespace flatline::study
