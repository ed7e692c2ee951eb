#pragma once
// What `tune` and `check` have found, before it is put into words: the settings that were tried,
// the chosen one, how each stands to each target, and what that rests on. Text, page, rows and JSON
// are views of this model.

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "conclusion/choice/robustness.hpp"
#include "conclusion/costs/lost_time.hpp"
#include "flatline/qos/tally.hpp"
#include "product_study/survival.hpp"
#include "recordings/alarm_causes.hpp"
#include "recordings/record.hpp"
#include "report/html/page_of_charts.hpp"
#include "systems/layers.hpp"
#include "tune/tune.hpp"

namespace flatline::study {

/// What the rates of false alarms rest on.
enum class Basis : std::uint8_t {
  assumed,    ///< Pauses that the product's file or the user assumes.
  scenario,   ///< A scenario, which is taken as true.
  count,      ///< A count at today's setting, scaled to others by assumed faults.
  recording,  ///< Recorded pauses or heartbeats.
  alarms      ///< The lengths of the alarms in a log.
};

/// One value of a setting, as people read it.
struct NamedValue {
  std::string name;   ///< "election-timeout"
  std::string brief;  ///< In a table: "1000".
  std::string full;   ///< In a sentence: "1000 (1 s)".
  bool operator==(const NamedValue&) const = default;
};

/// A figure in the unit of its target, and whether it meets that target.
struct JudgedFigure {
  qos::Estimate found;
  Verdict standing = Verdict::undecided;
  bool is_by_one_off = false;  ///< It would be met if no one-off fault tripped the setting.
};

/// What makes a setting broken, whatever the targets are.
enum class Defect : std::uint8_t {
  none,
  no_pause,  ///< It survives no pause at all.
  daily,     ///< More than one false alarm a day on each node.
  hourly,    ///< More than one false alarm an hour on all nodes together.
  no_trust   ///< It never trusts some healthy nodes, or nobody leads, even without faults.
};

/// How a fixed timeout stands to heartbeats that are lost in a row, if the others come on time.
struct LostHeartbeats {
  std::int64_t survived = 0;  ///< A heartbeat that is due just at the deadline counts as late.
  Duration timeout{};
  Duration next{};           ///< Any longer timeout survives one more.
  bool is_over_tcp = false;  ///< A lost heartbeat is sent again, so it only comes late.
};

/// A setting, and what it does.
struct Candidate {
  std::vector<NamedValue> values;     ///< The values in which candidates differ.
  std::vector<NamedValue> following;  ///< Other settings of a product that differ from today's.
  std::vector<std::pair<std::string, results::Cell>> setting;  ///< For scripts: all but defaults.
  std::optional<systems::System> system;
  std::string detector;
  std::optional<detect::Value> dial;
  std::string default_of;  ///< "default since 1.32"; empty if it is no default.
  std::string as_typed;    ///< The value of --axis as the user wrote it, or nothing.
  bool is_now = false;     ///< It is known to run today.

  /// A table shows the candidates up to some rank. Rank 0 is always shown, and kAside appears only
  /// in the details.
  int rank = 0;
  static constexpr int kAside = 100, kOnPageOnly = 101;

  Duration interval{};
  qos::Estimate detection_mean, detection_p99;  ///< Seconds.
  std::optional<double> survives_s;
  bool always_suspects = false;

  /// False alarms per node and month. If the rate is assumed, the interval shows only the error of
  /// the computation, not that of the assumption.
  qos::Estimate monthly;
  /// `monthly` for each kind of machines.
  std::optional<std::array<double, systems::kAllMachines.size()>> on_machines;
  std::optional<conclusion::Count> count;  ///< Over the time of the record, or of the user's count.
  std::optional<double> estimate;          ///< Per node and month, from the tail of a short record.
  std::array<std::int64_t, qos::kCauses> by_cause{};  ///< Of the simulated false alarms.

  std::vector<JudgedFigure> targets;  ///< As Advice::targets, then as Advice::survives.
  Verdict standing = Verdict::met;
  Defect defect = Defect::none;
  /// Seconds per node and month that false alarms and undetected crashes cost, if costs are given.
  std::optional<double> time_lost_s;
  std::optional<LostHeartbeats> lost;  ///< Only for a fixed timeout on heartbeats that are pushed.
  std::optional<double> survives_outage_s;  ///< Only for a lease: an outage of its store.
  /// How much more than an assumed `monthly` the network may add, if it showed no false alarm.
  double unseen = 0;
  std::string tripped_by = {};   ///< The one-off faults that make a false alarm. Rates omit them.
  std::string worst_group = {};  ///< The nodes that have `monthly`, if others have fewer.
  double average = 0;            ///< With `worst_group`: `monthly` of an average node.

  [[nodiscard]] bool is_broken() const { return defect != Defect::none; }
  /// The kind of machines that `monthly` assumes; nothing if it rests on other pauses.
  [[nodiscard]] std::optional<systems::Machines> machines() const {
    return on_machines ? system->machines() : std::nullopt;
  }
};

/// What the chosen setting does under other conditions.
struct Variant {
  std::string what;  ///< "pauses and outages last twice as long"
  qos::Estimate detection_p99, monthly;
};

/// What the heartbeats of all nodes cost. Bytes include headers, but no acknowledgements of TCP.
struct Traffic {
  double messages_per_s = 0, bytes_per_s = 0;
};

/// A count of false alarms that the assumed faults do not explain. The rates of all settings but
/// today's are then unknown.
struct UnexplainedCount {
  double times_assumed = 0;  ///< The count over that of the worst assumption. May be infinite.
  double every_s = 0;        ///< The mean time between two false alarms of a node.
  double silence_s = 0;      ///< The silence that today's setting takes for one.

  /// Whether the alarms follow each other about as fast as the setting can give them.
  [[nodiscard]] bool is_cycle() const { return 4 * silence_s >= every_s; }
};

/// Silences of a record that may have been real outages, and what --crash-after would give.
struct OutageOffer {
  PossibleOutages outages;
  std::optional<std::size_t> candidate = {};  ///< Nothing if no row shows it.
  double false_alarms = 0;                    ///< Of that candidate, with the option.
};

/// Where a value lies relative to the range that makers ship.
enum class Shipping : std::uint8_t { unknown, within, below, above };

struct Advice {
  /// The kind of question. Each kind has its own rows and JSON.
  enum class Form : std::uint8_t {
    verdict,  ///< Which setting to take.
    offer,    ///< Some settings to choose from, without a target.
    choices   ///< What each value of one setting of a product does.
  };
  Form form = Form::verdict;
  Basis basis = Basis::assumed;

  std::string title;
  std::size_t nodes = 1;  ///< The nodes that are watched at once.
  std::string dial;       ///< "timeout"; empty if nothing has a dial.
  std::string axis;       ///< The setting of a product that --axis names, or nothing.
  std::vector<scenario::Target> targets;
  std::vector<systems::Silence> survives;
  Preference prefer = Preference::fast;
  bool is_today_told = false;  ///< The user has said what runs today.

  std::vector<Candidate> candidates;  ///< From quick to patient, or as --axis has them. Not empty.
  std::optional<std::size_t> chosen;
  std::vector<std::size_t> asked;        ///< Those that --axis names, in its order.
  std::optional<std::size_t> base;       ///< What runs today, or is taken to.
  std::optional<std::size_t> other_end;  ///< The quickest that is patient enough, if too slow.
  Verdict standing = Verdict::met;       ///< Of the chosen one.

  Survival survival;       ///< Of the chosen one.
  bool ends_list = false;  ///< The chosen one is the longest of the given values.
  /// The silence that the product itself causes: it either forbids a quicker setting, or is not
  /// survived.
  std::optional<systems::Silence> kept_silence, given_up_silence;

  std::shared_ptr<const Record> record;
  std::optional<Seen> seen;
  std::optional<double> node_months;           ///< Covered by the record or the user's count.
  std::optional<scenario::Evidence> evidence;  ///< The record behind a fitted model.
  std::optional<AlarmCauses> causes;
  std::optional<OutageOffer> outage_offer;
  Origin origin;
  std::string assumed;                ///< Sentences on what the simulation takes for granted.
  std::vector<std::string> cautions;  ///< What the reader has to know before relying on it.
  std::vector<std::string> asides;    ///< What else may interest the reader.

  // Only where TuneRequest::in_detail asks for them.
  std::vector<Variant> strains;
  std::optional<Variant> majority;
  std::optional<report::BeatChart> first_mistake;
  std::vector<report::SideFile> scenario_files;
  std::string command;
  bool is_on_page = false;
  bool is_explained = false;  ///< As in TuneRequest.

  /// What the chosen setting would do to usual neighbours that have their defaults.
  std::vector<systems::Conflict> conflicts;
  std::optional<Traffic> traffic;    ///< Of the chosen setting, if its product says what it sends.
  std::vector<std::string> reasons;  ///< What is wrong with a setting, and what held the search.
  bool calls_base_broken = false;    ///< One of the reasons says that `base` is broken.
  std::optional<conclusion::Weighing> costs = {};  ///< If the user has given any.
  std::vector<std::string> on_costs = {};          ///< As in Selection.
  std::optional<report::LineChart> cost_chart = {};
  // Of a scenario's choice.
  std::optional<conclusion::Headroom> headroom = {};  ///< Empty if none was asked for.
  bool is_fragile = false;                            ///< Only without `headroom`.
  std::vector<conclusion::GroupRate> groups = {};     ///< The worst first.
  std::optional<conclusion::Incident> incident = {};
  std::optional<std::string> conditions = {};  ///< The axes whose worst case the figures are.
  std::optional<UnexplainedCount> unexplained = {};
  std::string sweep_headline = {};  ///< How `sweep` words the choice. Empty off the grid.
  std::string protocol = {};        ///< "raft", if all settings are of one protocol that judges.
  std::string state = {};           ///< Of the detection times. Empty: the usual one.
  std::string lost_majority = {};   ///< Why some crashes have no failover, if that is plain.

  /// REQUIRES: chosen.
  [[nodiscard]] const Candidate& choice() const { return candidates[*chosen]; }
  [[nodiscard]] bool keeps() const { return chosen && chosen == base; }
  /// Whether the user has said which false alarms are acceptable, by a limit or by their cost.
  [[nodiscard]] bool judges_alarms() const;
  /// Null unless it is known what runs today.
  [[nodiscard]] const Candidate* now() const;
  /// Null for a scenario.
  [[nodiscard]] const systems::System* system() const;
};

Shipping shipping_of(const systems::System& system);
/// "within"
const char* name_of(Shipping shipping);

/// Finds the setting. Throws Failure.
Advice advise(const TuneRequest& request);

/// Judges the request's own setting without a search. It becomes `chosen`, and the request's
/// choices follow as candidates. The choice with `whose` "now" runs today. Throws Failure.
/// REQUIRES: the request has a product.
Advice appraise(const TuneRequest& request, conclusion::Bar bar);

/// The fields of the JSON's `evidence` on crashes and possible outages, as an object.
std::string outages_json(const Advice& advice);

/// The answer of `tune` in all its forms.
report::Answer answer_of(const Advice& advice);

/// Whether an expected number of false alarms is so small that answers say "none".
inline bool is_hardly_any(double alarms) {
  return alarms < 0.05;
}

}  // namespace flatline::study
