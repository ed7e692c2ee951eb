#pragma once
// Products by name: what they call their settings, and the scenario that behaves as they do. What
// is known of a product lies in a file of scenarios/systems; nothing here knows any of them.

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "config/finder.hpp"
#include "flatline/base/result.hpp"
#include "flatline/base/time.hpp"
#include "flatline/detect/registry.hpp"
#include "systems/troubles.hpp"

namespace flatline::systems {

/// One setting of a product, for who reads about it.
struct Parameter {
  std::string name;     ///< As the product calls it: "node-monitor-grace-period".
  std::string value;    ///< As the product writes it: "50s", "45000".
  std::string usual;    ///< Its default in the chosen release.
  std::string range;    ///< "5 to 16"; others are refused unless it says more.
  std::string meaning;  ///< A sentence.
  bool is_setting = true;  ///< It has a line to paste; else it describes the cluster.
  std::string asked = {};  ///< As it was set; `value` is what the product makes of that.
  std::optional<Duration> time = {};  ///< `value`, if the setting is a time.
};

/// What `tune` turns: the product's setting behind a parameter of the detector, or behind a key of
/// a protocol whose members judge by themselves.
struct Dial {
  std::string name;               ///< Of the product: "phi_convict_threshold".
  std::string detector;           ///< "cassandra", or the protocol: "raft".
  std::string parameter;          ///< Of the detector or the protocol: "phi_convict_threshold".
  bool moves_heartbeats = false;  ///< Messages differ with each value: it is a run of its own.
  /// The detector. Of a protocol, what stands for its verdicts, with the dial as its one parameter.
  /// Lives as long as the product.
  const detect::DetectorInfo* judge = nullptr;
  std::string state;  ///< Of a protocol: the row of its results that is the verdict, "replaced".
  /// If the product watches nothing until the dial is set, a sentence that says so.
  std::string off = {};
  double round_trips = 0;  ///< Its makers want the dial to span at least so many round trips.
};

/// A step on the way from a crash to what the product does about it.
struct Stage {
  std::string name;     ///< "grace"; one of those in docs/reference/ADD-PRODUCT.md.
  std::string meaning;  ///< A sentence.
  std::string source;   ///< Where its length comes from: a setting, or who says so.
  bool acts = false;    ///< It comes after the verdict.
  /// Before the verdict: KEY=VALUE for the scenario in which it takes no time.
  std::vector<std::string> without;
  std::string state;  ///< Of a protocol: the row of its results that ends it; empty: the verdict.
  Duration least{}, most{};  ///< After the verdict: how long it takes.
  std::string title = {};    ///< What a table calls it: "eviction". Else its name.

  /// Whether it is the time until the application learns of the verdict.
  [[nodiscard]] bool delays_verdict() const { return acts && name == "transport"; }
};

/// A line of the product's log that tells of a node.
struct LogLine {
  std::string says;     ///< "down", "up" ...; see docs/reference/ADD-PRODUCT.md.
  std::string pattern;  ///< "{node} is now DOWN"
  bool operator==(const LogLine&) const = default;
};

/// What to look at before a setting is changed. Each is a sentence, or empty.
struct Cure {
  std::string cause;        ///< What most often makes living nodes look dead.
  std::string helps;        ///< What to do about that.
  std::string sign;         ///< The command, metric or line of the log that shows it.
  std::string false_alarm;  ///< What the product does when it errs.
  /// Ends the sentence "If you see more, ...": "look at the disk first: its metric."
  std::string first_look = {};
};

/// The values of the dial that makers and distributions ship or advise.
struct Shipped {
  std::vector<detect::Value> values;  ///< Ascending, at least one: the ends of the range are these.
  std::string basis;                  ///< "shipped", "advice", "example" or "default only".
  std::string note;                   ///< Sentences, or nothing.
  std::vector<std::string> sources;
};

/// The product that a name meant before it had a file of its own.
struct Former {
  std::string name;     ///< Empty: there is none.
  std::string meaning;  ///< What its settings mean for this product: a sentence.
};

/// How often a product's heartbeats travel.
struct Pace {
  std::string interval;      ///< The setting for that, if `tune` may choose it beside the dial.
  std::size_t messages = 0;  ///< Of one heartbeat: 2 for a ping and its answer. 0 if not known.
  bool is_answer = false;    ///< The watched node sends only when it is pinged.
};

/// Lines to paste into one file, or one command.
struct Lines {
  std::string file;  ///< "sentinel.conf of every sentinel"; empty if the product does not say.
  std::string text;  ///< With comments that say where they go and when they take effect.
  std::string bare;  ///< Without those.
};

/// A series of Prometheus that shows false alarms.
struct Series {
  std::string selector;  ///< "haproxy_server_check_up_down_total"
  bool counts = false;   ///< It counts them; else it is 1 while the node is up.
  std::string node;      ///< The labels that tell nodes apart; empty: it is of the whole cluster.
  bool is_down = false;  ///< It is 1 while the node is given up, and not while it is up.
  /// A series that is 1 during maintenance, if the counter rises when maintenance begins.
  std::string planned{};
};

/// What a product exports.
struct Metrics {
  std::vector<Series> series;  ///< Each alone will do; the best first. Empty: nothing is known.
  std::string together;        ///< The label that tells clusters apart.
  std::string from;            ///< Who exports them: "kube-state-metrics".
  std::string caveat;          ///< What else they count: a sentence.
};

struct Product;  // defined in src/systems
struct Case;

/// A value in the scenario that a parameter stands for.
struct Place {
  std::string pointer;  ///< "/detectors/0/fixed_timeout/timeout"
  std::string value;    ///< As --set would write it.
};

/// A product, with a value for each of its settings. Copies share what was read.
class System {
 public:
  /// A product that flatline knows, by name or by another one that people use ("k8s"), or a
  /// variant of one ("uvicorn"). A name that is none is a problem with the nearest.
  static Result<System> find(const std::string& name);
  /// The product that a file of this text tells of; `file` names it in problems.
  static Result<System> parse(std::string_view text, const std::string& file);
  /// Whether find() would know the name.
  static bool is_known(const std::string& name);
  /// Names of all that flatline knows, in order.
  static const std::vector<std::string>& names();
  /// The few products that people may mean by a word that names none: "redis", "postgres".
  static std::vector<std::string> names_like(const std::string& word);
  /// Lines that lead on from such a word, each after a line break: to these products with `command`
  /// before their names, or else to the product for any heartbeat.
  static std::string ways_on(const std::string& word, const std::string& command = "tune");

  [[nodiscard]] const std::string& name() const;   ///< "kubernetes"
  /// What a command takes for it: its name or its variant's, or the path of the user's own file.
  [[nodiscard]] const std::string& argument() const { return file_.empty() ? name() : file_; }
  [[nodiscard]] const std::string& title() const;  ///< "Kubernetes node leases"
  /// What happens to a node that is found dead, as its users say it: "called NotReady".
  [[nodiscard]] const std::string& verdict() const;
  /// Who is judged, in a word: "leader", mostly "node".
  [[nodiscard]] const std::string& watched() const;
  /// What the scenario takes for granted, where no record of the user's own tells: a sentence, with
  /// the values that are set.
  [[nodiscard]] std::string assumed() const;
  /// The part of assumed() on gaps in coverage; empty if the product takes none.
  [[nodiscard]] std::string assumed_gaps() const;
  /// What its users call false alarms, for the head of a column: "needless elections".
  [[nodiscard]] const std::string& alarms_name() const;
  /// The machines whose stops its scenario has. Nothing if the user has described the pauses, or if
  /// its file brings stops of its own in place of the three kinds.
  [[nodiscard]] std::optional<Machines> machines() const;
  /// A copy on other machines. REQUIRES: machines().
  [[nodiscard]] System on(Machines machines) const;
  /// Whether its watched nodes are known to run no JVM. A service of one's own may run one.
  [[nodiscard]] bool lacks_jvm() const;
  /// The silence that belongs to the product, whatever its machines: the dead connection of a
  /// kubelet. A log of pauses cannot show it.
  [[nodiscard]] std::optional<Silence> own_silence() const;
  /// The parameter that says how long the assumed troubles last: "hang"; empty if there is none.
  [[nodiscard]] const std::string& hang() const;
  /// What holds of a word that people take for a setting: a sentence, or nothing.
  [[nodiscard]] std::string instead_of(std::string_view word) const;
  /// What to do before any setting is changed: a sentence, or nothing.
  [[nodiscard]] const std::string& advice() const;
  [[nodiscard]] const Cure& cure() const;
  /// What every answer has to say of it: sentences, or nothing.
  [[nodiscard]] const std::string& caution() const;
  [[nodiscard]] const Pace& pace() const;
  /// Why its users cannot change the dial, and what they can do: sentences, or nothing.
  [[nodiscard]] const std::string& fixed() const;
  /// In which order nodes get a new value, and how to go back: sentences, or nothing.
  [[nodiscard]] const std::string& rollout() const;
  /// The product whose file its own one builds on, or nothing.
  [[nodiscard]] const std::string& like() const;
  [[nodiscard]] const Former& former() const;
  /// Where its users find the log that tells of false alarms: a path, or "COMMAND > FILE"; or
  /// nothing.
  [[nodiscard]] const std::string& record() const;
  /// Whether a log is searched for its lines even if nobody names the product.
  [[nodiscard]] bool has_own_log() const;
  [[nodiscard]] std::vector<Parameter> parameters() const;
  /// Whether with() knows it: also "version", where releases differ.
  [[nodiscard]] bool has(std::string_view parameter) const;
  /// Whether the parameter was given a value, even if that is its default.
  [[nodiscard]] bool is_given(std::string_view parameter) const;
  /// "since 1.32"; empty for a product without releases.
  [[nodiscard]] std::string release() const;
  /// What the parameter sets in the scenario. REQUIRES: it is one of parameters().
  [[nodiscard]] std::vector<Place> places(std::string_view parameter) const;

  /// A copy with one setting changed: "50s" in the product's own unit, or with any unit where it is
  /// a time. "version" chooses the release, whose defaults hold for all that is not set. Fails as
  /// the product does on what it refuses.
  [[nodiscard]] Result<System> with(const std::string& parameter, const std::string& value) const;
  /// The same for several that hold together: an interval of 5 s goes with a timeout below that.
  [[nodiscard]] Result<System> with(
      const std::vector<std::pair<std::string, std::string>>& settings) const;
  /// A copy in whose scenario a place has another value that is none of its own settings: the delay
  /// of the network. REQUIRES: the scenario takes it.
  [[nodiscard]] System with_world(Place place) const;
  /// All that was changed so.
  [[nodiscard]] const std::vector<Place>& world() const { return world_; }

  /// What the product made of values that it does not take as they are: "sessionTimeout 60000 is
  /// more than 20 ticks: 40000 is granted."
  [[nodiscard]] std::vector<std::string> remarks() const;
  /// A copy with one more of them.
  [[nodiscard]] System with_remark(std::string sentence) const;

  /// The kinds of failure that it notices after different times; empty if it has but one. The
  /// product itself behaves as in the slowest.
  [[nodiscard]] std::vector<Case> cases() const;

  /// The scenario that behaves as it does, as JSON.
  [[nodiscard]] std::string scenario() const;

  [[nodiscard]] const Dial& dial() const;
  /// A copy whose dial stands at the value that the product can be given nearest to `value` (whole
  /// milliseconds, whole numbers); nothing if the product takes none such. Settings that belong to
  /// the dial move with it, unless they were set.
  [[nodiscard]] std::optional<System> dialled(const detect::Value& value) const;
  /// The shorter setting that cuts and losses meet, because the other side gives up by itself.
  /// Nothing if the dial alone decides.
  [[nodiscard]] std::optional<System> over_network() const;
  /// Where the dial stands, in the detector's terms.
  [[nodiscard]] detect::Value dial_value() const;
  /// A value of the dial as the product writes it: "2500".
  [[nodiscard]] std::string written(const detect::Value& value) const;
  /// Where it stands by default in the chosen release.
  [[nodiscard]] detect::Value usual_dial_value() const;
  /// The dial's defaults, with the releases that have them: {"40s", "default to 1.31"}.
  struct Default {
    detect::Value value;
    std::string whose;
  };
  [[nodiscard]] std::vector<Default> dial_defaults() const;
  /// Nothing if its file does not say.
  [[nodiscard]] std::optional<Shipped> shipped() const;

  /// The settings that operators turn, in the order in which they reach for them: mostly the dial
  /// alone. Settings that only follow the dial are not among them.
  [[nodiscard]] std::vector<std::string> turned() const;
  /// Copies with round values of those settings, from the quickest to the most patient. Each waits
  /// longer than the one before. This product, as it is set, is among them; so are the defaults and
  /// the shipped values of the dial.
  [[nodiscard]] std::vector<System> steps() const;
  /// A copy whose steps() leave these settings as they are: the user has asked for their values.
  /// The dial is turned all the same.
  [[nodiscard]] System holding(const std::vector<std::string>& settings) const;

  /// Lines to paste, in the product's syntax: the dial, the turned settings, and whatever was set
  /// or differs from the default, under `comment`. One block for each file.
  [[nodiscard]] std::vector<Lines> lines_to_paste(const std::vector<std::string>& comment) const;
  /// The first block, with the others as comments below it.
  [[nodiscard]] std::string snippet(const std::vector<std::string>& comment) const;

  /// From a crash to the verdict, and from there until the product has acted; empty if its file
  /// says nothing of it.
  [[nodiscard]] std::vector<Stage> chain() const;

  /// How the product's log says that a node is given up and that it is back: one way of telling or
  /// several, the best first. Empty if its file does not say.
  [[nodiscard]] const std::vector<std::vector<LogLine>>& log() const;

  /// How long after its return a node is logged as back, on average, with these settings.
  [[nodiscard]] Duration back_after() const;

  /// How its configuration files write its settings, the likeliest first.
  [[nodiscard]] std::vector<config::Way> ways() const;
  /// Whether its own file says so; else the product is never guessed from a configuration.
  [[nodiscard]] bool has_own_ways() const;
  /// What tells its configurations from those of the product that it is like().
  [[nodiscard]] const std::vector<std::string>& known_by() const;
  /// The settings that a configuration may have.
  [[nodiscard]] std::vector<config::Wanted> wanted() const;
  /// Whether its value can change when a node is given up. One that only tells how a node comes
  /// back, or what follows the verdict, cannot. True for a name that is no parameter.
  [[nodiscard]] bool decides(std::string_view parameter) const;
  /// The least and the most that the product takes for it beside the other settings, as with()
  /// takes them. Empty if its range is open.
  [[nodiscard]] std::vector<std::string> ends(std::string_view parameter) const;
  /// What such a setting means, as with() takes it. Fails, with its line, on what is no value.
  [[nodiscard]] Result<std::string> value_in(const config::Way& way,
                                             const config::Given& given) const;
  [[nodiscard]] const Metrics& metrics() const;

  /// For `explain`: what is simulated, what is not, what is often said and wrong, where the facts
  /// are from.
  [[nodiscard]] const std::vector<std::string>& simulated() const;
  [[nodiscard]] std::vector<std::string> not_simulated() const;
  /// Those of them that come with the value of a setting.
  [[nodiscard]] std::vector<std::string> gaps_of_setting() const;
  /// Names those of them that matter in a world with such faults. Empty if none does.
  [[nodiscard]] std::string gaps_sentence(bool has_loss, bool has_cuts) const;
  [[nodiscard]] const std::vector<std::string>& corrections() const;
  [[nodiscard]] const std::vector<std::string>& sources() const;

 private:
  friend class RelationContext;

  explicit System(std::shared_ptr<const Product> product);

  std::shared_ptr<const Product> product_;
  std::string called_;                         ///< The name that it was found by.
  std::string file_;                           ///< As argument(); empty if that is its name.
  std::size_t release_ = 0;                    ///< Among those of the product, the newest first.
  std::vector<std::optional<double>> values_;  ///< One per parameter; nothing: its default.
  std::vector<Place> world_;                   ///< Written into the scenario last.
  std::vector<std::string> notes_;             ///< Remarks that no setting explains.
  std::vector<std::string> held_;              ///< Settings that steps() do not turn.
};

/// A product in one kind of failure.
struct Case {
  std::string name;   ///< "hang"
  std::string title;  ///< "a server hangs"
  System system;
};

}  // namespace flatline::systems
