#pragma once
// Worlds from a document and its axes: counted once when a plan is made, and made again one by one
// when they are simulated.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "results/sha256.hpp"
#include "scenario/way_documents.hpp"
#include "sweep/axes.hpp"
#include "sweep/plan.hpp"
#include "sweep/work_size.hpp"

namespace flatline::sweep {

/// "/detectors/3/..." -> 3.
std::optional<std::size_t> detector_of(const std::string& place);
/// "/link/loss" -> "loss".
std::string leaf_of(const std::string& place);

/// Calls use(choice) for every combination; choice[i] < sizes[i], the last index fastest.
template <typename Use>
void for_each_combination(const std::vector<std::size_t>& sizes, Use&& use) {
  std::vector<std::size_t> choice(sizes.size(), 0);
  for (;;) {
    use(choice);
    std::size_t i = sizes.size();
    while (i > 0 && ++choice[i - 1] == sizes[i - 1]) choice[--i] = 0;
    if (i == 0) return;
  }
}

/// Notes what the estimate of world `w` takes, or else what prevents it.
void plan_estimate(Plan& plan, const scenario::Scenario& scenario, std::size_t w);

/// Makes the worlds of one plan. Immutable once plan() is done.
class Planner : public std::enable_shared_from_this<Planner> {
 public:
  Planner(const scenario::Document& document, scenario::Scenario base, std::string base_folder,
          const scenario::ReadOptions& options);

  Result<Plan> plan(bool use_axes, std::size_t cells_at_once);
  [[nodiscard]] World world(const Plan& plan, const WorldOutline& outline) const;
  [[nodiscard]] const std::vector<PlacedAxis>& axes() const { return axes_; }
  [[nodiscard]] bool declines_estimate() const {
    return !base_.down_to && document_.root().find("down_to") != nullptr;
  }
  [[nodiscard]] Written written() const { return {with_sweep_, base_folder_, options_}; }
  [[nodiscard]] const std::string& where_text() const { return where_text_; }
  [[nodiscard]] const PlanSummary& summary() const { return summary_; }
  /// The worlds in which an axis has changed a default of the base. The plan's digest needs them.
  [[nodiscard]] const std::string& moved_defaults() const { return moved_defaults_; }
  [[nodiscard]] std::vector<Assignment> assignments(const WorldOutline& outline,
                                                    std::size_t cell) const;
  /// The scenario of a combination, by the values of its world axes.
  [[nodiscard]] scenario::Scenario scenario_with(const std::vector<std::string>& values) const;
  /// The plan once more, with a world for each value of `fall` and `rise`.
  [[nodiscard]] Plan plan_without_shared_counts() const;
  /// The values of a world as its rows show them.
  [[nodiscard]] std::vector<std::string> shown(std::vector<std::string> values) const;

  /// A plan's "down_to" and its judged states.
  using Depth = std::pair<std::optional<std::string>, std::vector<std::string>>;
  /// Keeps what `find` returns, for price_of().
  Price price(const Depth& depth, const std::function<Price()>& find) const {
    const std::lock_guard lock(pricing_);
    if (!prices_.contains(depth)) prices_.emplace(depth, find());
    return prices_.at(depth);
  }

 private:
  using Choice =
      std::vector<std::size_t>;  // a value of each axis; 0 for axes that do not take part
  using Values = std::vector<std::optional<std::size_t>>;  // of the axes that apply to a cell
  using UseCell = std::function<void(Cell, const Values&)>;

  template <typename Value, typename... Names>
  void remember(std::function<Result<Value>(const Names&...)>& read);
  /// Names the copies of all files that were read, and has the resolved scenario name them.
  void name_files(Plan& plan) const;
  void place_axes(bool all, Problems& problems);
  [[nodiscard]] Choice world_sizes() const;
  [[nodiscard]] std::size_t way_of(const Choice& choice) const {
    return way_axis_ ? choice[*way_axis_] : 0;
  }
  /// Moves on to the next combination of the axes that apply to its protocol. False after the last.
  bool advance(Choice& choice) const;
  /// The world axes that apply to a combination.
  [[nodiscard]] Values values_of(const Choice& choice) const;
  /// Whether `where` leaves out all cells of a combination, which then need not be valid.
  [[nodiscard]] bool is_left_out(const Choice& choice) const {
    return !where_.holds(values_of(choice));
  }
  /// Whether no earlier combination of the shared axes has made their common world.
  [[nodiscard]] bool is_first_among(const std::vector<std::size_t>& shared,
                                    const Choice& own) const;
  void add_world(Plan& plan, const Choice& choice, Problems& problems);
  /// The scenario and the values of a combination, without cells.
  [[nodiscard]] Result<World> read(const Choice& choice) const { return read(choice, document_); }
  [[nodiscard]] Result<World> read(const Choice& choice, scenario::Document document) const;
  /// The same, but the cluster may lack groups that its way to watch does not concern.
  [[nodiscard]] Result<World> read_for_planning(const Choice& choice) const;
  void add_entry(const scenario::Scenario& world, std::size_t first_cell);
  /// Calls use(cell) for the cells of `world` from number `first` to before `last`, as far as
  /// `where` holds.
  void for_each_cell(const World& world, const Choice& world_choice, std::size_t first,
                     std::size_t last, Problems& problems, const UseCell& use) const;
  /// The same for the cells of one combination of the world axes; `number` counts them.
  void for_each_own_cell(const World& world, const Choice& world_choice, std::size_t& number,
                         std::size_t first, std::size_t last, Problems& problems,
                         const UseCell& use) const;
  /// The axes of `pull` of which the world can serve all values.
  [[nodiscard]] std::vector<std::size_t> shared_axes(const World& world,
                                                     const Choice& choice) const;
  /// Moves to the next combination of these axes. After the last one it returns false.
  bool advance_among(const std::vector<std::size_t>& shared, Choice& choice) const;
  /// Keeps a world as a sample if it is the first with some value of an axis.
  void note_sample(const Choice& choice, const World& world);
  /// The texts of the samples that the axes of this scenario would not give.
  [[nodiscard]] std::string samples_missed_by(const std::string& text) const;
  std::string stored_scenario();
  /// Fails if a world is too long with its automatic warm-up.
  std::optional<Problem> settle_warm_up(Plan& plan);

  scenario::Document with_sweep_;  // the values of an axis can decide what its name means
  scenario::Document document_;
  scenario::Scenario base_;
  std::string base_folder_;
  scenario::ReadOptions options_;
  std::vector<PlacedAxis> axes_;
  std::optional<std::size_t> way_axis_;   // the axis of protocols
  bool shares_counts_ = true;             // All values of `fall` and `rise` may have one world.
  scenario::Condition where_;
  std::string where_text_;
  PlanSummary summary_;
  std::string moved_defaults_;
  mutable std::mutex pricing_;
  mutable std::map<Depth, Price> prices_;

  // While the worlds are counted.
  bool names_files_ = false;  // the scenario or an axis does
  std::size_t cells_at_once_ = 0;
  std::optional<scenario::WayDocuments> ways_;
  std::set<std::string> watched_by_entries_;  // nodes, by name
  std::optional<std::size_t> last_way_;  // A list of ways is the outermost axis.
  std::vector<double> automatic_;  // by world: heartbeats that a second of automatic warm-up adds
  Duration to_elect_{};            // the longest of all worlds
  Duration longest_{};             // of the worlds with an automatic warm-up
  results::Sha256 hash_;
  std::vector<std::pair<Choice, std::string>> samples_;
  std::map<std::pair<std::size_t, std::size_t>, std::set<std::size_t>>
      sampled_values_;  // by way and axis
};

}  // namespace flatline::sweep
