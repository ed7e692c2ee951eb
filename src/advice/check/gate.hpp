#pragma once
// All that `check` has found: each product and scenario, the conflicts between products, and the
// time until requests work again. The screens and the JSON are views of this.

#include <cstddef>
#include <deque>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "base/failure.hpp"
#include "check/current_setting.hpp"
#include "check/finding.hpp"
#include "systems/layers.hpp"

namespace flatline::study {

/// The findings point into this struct, so it must not move.
struct JudgedProduct {
  CheckRequest request;  ///< With this product's share of --set and of the evidence.
  Configuration now;
  std::optional<Configuration> before = {};
  std::shared_ptr<const Record> record = {};
  std::vector<Finding> findings = {};

  [[nodiscard]] const Finding& weakest() const { return weakest_of(findings); }
};

struct JudgedConflict {
  systems::Conflict conflict;
  std::size_t product = 0;
  Promise promise = Promise::held;
  bool is_excused = false;  ///< It was there before, and is no worse.
};

/// The quantile of recovery times that answers show beside the mean.
inline constexpr double kShownQuantile = 0.99;

struct JudgedStack {
  systems::Recovery recovery;
  std::size_t product = 0;
  const Setup* front = nullptr;
  Promise promise = Promise::held;
  bool is_excused = false;
  const scenario::Target* target = nullptr;  ///< The deciding time limit; null if there is none.
  double seconds = 0;                        ///< The time that is compared with `target`.
};

/// A verdict with its reason, and the product that it concerns.
struct Ruling {
  Complaint complaint;                       ///< Its promise may also be `held`.
  std::size_t product = 0;                   ///< The scenarios are numbered after the products.
  const JudgedConflict* conflict = nullptr;  ///< Null unless the ruling is about a conflict.
};

struct Gate {
  std::deque<JudgedProduct> products;     ///< As Survey::products.
  std::vector<JudgedScenario> scenarios;  ///< As WalkedFiles::scenarios.
  std::vector<JudgedConflict> conflicts;  ///< The worst first.
  std::vector<JudgedStack> stacks;        ///< The weakest first.
  WalkedFiles files;
  std::optional<WalkedFiles> former_files;  ///< Those of --against.
  bool is_unchanged = false;                ///< Both have the same content.
  /// Doubts that belong to no block, with reasons in place of sentences.
  std::vector<Ruling> doubts;
  std::vector<std::string> notes;  ///< Notes that concern no single product.
};

/// Reads the files and judges each product. Throws Failure.
void judge_products(const CheckRequest& request, Gate& gate);

/// Judges the scenarios that judge_products() has found. Throws Failure.
void judge_scenarios(const CheckRequest& request, Gate& gate);

/// An invalid earlier file is no error, because the change may be the one that repairs it. Throws
/// any other failure again.
std::string note_on_refused(const Failure& failure);

/// Adds the conflicts and the stacks. REQUIRES: `request` outlives the gate.
void judge_layers(const CheckRequest& request, Gate& gate);

/// Whether two versions have the same files, with the same content.
bool are_equal(const WalkedFiles& before, const WalkedFiles& now);

/// Adds a doubt for each changed file with a line that may bear on a setting, and is not
/// understood.
void judge_changes(Gate& gate);

/// Adds the note on how much of a folder is unknown, and the doubt if only defaults were judged.
void sum_up_folders(const CheckRequest& request, Gate& gate);

/// The rulings that are not held, the worst first. If all is held, one ruling says so.
std::vector<Ruling> rulings_of(const Gate& gate);

/// "Remark: ...", "Conflict: ..."
std::string conflict_sentence(const JudgedConflict& one);

/// Whether the screen of a single product or scenario can show the whole answer.
bool is_alone(const Gate& gate);

/// Writes the screen and the page for several products. `sentences` has the sentences of each
/// product, and then of each scenario. Returns all sentences of the page.
std::vector<std::string> write_overview(const Gate& gate, const std::vector<Ruling>& rulings,
                                        const std::vector<std::vector<std::string>>& sentences,
                                        report::ChartPage& page);

/// Fills the JSON and the rows of the answer.
void add_data(const Gate& gate, std::size_t deciding,
              const std::vector<std::vector<std::string>>& of_products,
              const std::vector<std::string>& sentences, Checked& checked);

}  // namespace flatline::study
