// From the text of a file to a Product.

#include <algorithm>
#include <array>

#include "flatline/scenario/scenario.hpp"
#include "systems/like.hpp"
#include "systems/machines.hpp"
#include "systems/product.hpp"
#include "systems/read_facts.hpp"
#include "systems/reader.hpp"

namespace flatline::systems {
namespace {

constexpr std::array<std::string_view, 6> kStages{"heartbeat",  "transport",    "grace",
                                                  "check loop", "confirmation", "action"};

class ProductReader {
 public:
  ProductReader(const scenario::Node& root, Reader& reader) : whole_{&root, ""}, reader_(reader) {}

  void read(Product& out) {
    if (!reader_.object(
            whole_,
            {"$schema",       "system",      "also",        "title",       "watched", "verdict",
             "state",         "assumed",     "advice",      "releases",    "dial",    "hang",
             "instead",       "parameters",  "scenario",    "snippet",     "chain",   "simulated",
             "not_simulated", "corrections", "sources",     "log",         "record",  "like",
             "formerly",      "fixed",       "cure",        "false_alarm", "rollout", "config",
             "known_by",      "metrics",     "back_after",  "machines",    "shipped", "turns",
             "stand_in",      "alarms",      "shared_log",  "near",        "caution", "pace",
             "variants",      "off",         "round_trips", "gives_up"}))
      return;
    out.name = reader_.text(whole_, "system", true);
    out.also = reader_.texts(whole_, "also");
    out.title = reader_.text(whole_, "title", true);
    out.verdict = reader_.text(whole_, "verdict", true);
    if (const Spot watched = reader_.get(whole_, "watched")) out.watched = reader_.text(watched);
    if (const Spot alarms = reader_.get(whole_, "alarms")) out.alarms_name = reader_.text(alarms);
    out.assumed = reader_.text(whole_, "assumed", !reader_.get(whole_, "machines"));
    out.advice = reader_.text(whole_, "advice");
    out.record = reader_.text(whole_, "record");
    out.shares_log = reader_.flag(whole_, "shared_log");
    out.like = reader_.text(whole_, "like");
    out.fixed = reader_.text(whole_, "fixed");
    out.rollout = reader_.text(whole_, "rollout");
    out.caution = reader_.text(whole_, "caution");
    read_variants(out);
    read_cure_and_former(out);
    out.simulated = reader_.texts(whole_, "simulated", true);
    out.corrections = reader_.texts(whole_, "corrections");
    out.sources = reader_.texts(whole_, "sources", true);
    reader_.get(whole_, "scenario", true);
    read_releases(out);
    read_facts(reader_, whole_, out);
    read_dial(out);
    read_advice(reader_, whole_, out);
    read_machines(reader_, whole_, out);
    read_hang_and_instead(out);
    read_snippet(out);
    read_chain(out);
    read_log(out);
    if (const Spot back = reader_.get(whole_, "back_after")) out.back_after = read_time(back, out);
    read_ways_and_metrics(reader_, whole_, out);
  }

 private:
  void read_releases(Product& out) {
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "releases"))) {
      if (!reader_.object(spot, {"from", "to"})) continue;
      out.releases.push_back(
          {reader_.text(spot, "from", true), reader_.text(spot, "to", !out.releases.empty())});
    }
  }

  // Only their names: a variant is read when somebody asks for it.
  void read_variants(Product& out) {
    const Spot spot = reader_.get(whole_, "variants");
    if (!spot || !reader_.object(spot)) return;
    for (const scenario::Member& member : spot.node->members) out.variants.push_back(member.name);
  }

  void read_cure_and_former(Product& out) {
    out.cure.false_alarm = reader_.text(whole_, "false_alarm");
    const Spot cure = reader_.get(whole_, "cure");
    if (cure && reader_.object(cure, {"cause", "helps", "sign", "first_look"})) {
      out.cure.cause = reader_.text(cure, "cause", true);
      out.cure.helps = reader_.text(cure, "helps", true);
      out.cure.sign = reader_.text(cure, "sign", true);
      out.cure.first_look = reader_.text(cure, "first_look");
      if (out.cure.first_look.empty()) out.cure.first_look = "look for this sign: " + out.cure.sign;
      if (out.advice.empty()) out.advice = out.cure.helps;
    }
    const Spot former = reader_.get(whole_, "formerly");
    if (former && reader_.object(former, {"system", "meaning"}))
      out.former = {reader_.text(former, "system", true), reader_.text(former, "meaning", true)};
  }

  void read_dial(Product& out) {
    const Spot spot = reader_.get(whole_, "dial", true);
    if (!spot) return;
    out.dial.name = reader_.text(spot);
    const auto place = out.place_of(out.dial.name);
    if (!place) {
      reader_.add(spot, scenario::in_quotes(out.dial.name) + " is no parameter",
                  "the one that makes a verdict come later",
                  nearest_name(out.dial.name, out.names()));
      return;
    }
    out.dial_place = *place;
    for (const Target& target : out.facts[*place].sets) {
      const auto path = scenario::split_pointer(target.pointer);
      if (path && path->front() == "watch") out.dial.moves_heartbeats = true;
      if (!path || target.times != 1 || target.times_of || target.formula) continue;
      // Without detectors, pull counts failed checks by itself.
      if (target.pointer == "/watch/pull/timeout" || target.pointer == "/watch/pull/fall") {
        out.dial.detector = "health_check";
        out.dial.parameter = path->back();
        continue;
      }
      const bool is_of_detector = path->size() == 4 && path->front() == "detectors";
      const bool is_of_protocol = path->size() == 3 && path->front() == "watch" &&
                                  (*path)[1] != "push" && (*path)[1] != "pull";
      if (!is_of_detector && !is_of_protocol) continue;
      out.dial.detector = (*path)[path->size() - 2];
      out.dial.parameter = path->back();
      if (is_of_protocol) return read_state(out);
    }
    out.dial.judge = detect::find_detector(out.dial.detector);
    if (out.dial.detector.empty())
      reader_.add(spot, out.dial.name + " sets no parameter of a detector or of a protocol",
                  "a place such as \"/detectors/0/fixed_timeout/timeout\" or "
                  "\"/watch/raft/election_timeout\"");
  }

  // The dial as a parameter of what stands for the protocol's verdicts.
  void read_state(Product& out) {
    const Spot spot = reader_.get(whole_, "state", true);
    out.dial.state = reader_.text(spot);
    const Fact& fact = out.facts[out.dial_place];
    detect::ParameterInfo parameter;
    parameter.name = out.dial.parameter;
    parameter.type = fact.unit == Unit::count    ? detect::ParameterType::count
                     : fact.unit == Unit::number ? detect::ParameterType::number
                                                 : detect::ParameterType::duration;
    parameter.dial = true;
    parameter.help = fact.meaning;
    out.verdicts.emplace().parameters = {std::move(parameter)};
    out.dial.judge = &*out.verdicts;
  }

  // What is no setting of the product, whatever people think.
  void read_hang_and_instead(Product& out) {
    if (const Spot hang = reader_.get(whole_, "hang")) {
      out.hang = reader_.text(hang);
      const auto place = out.place_of(out.hang);
      if (!place || out.facts[*place].unit != Unit::time)
        reader_.add(hang, scenario::in_quotes(out.hang) + " is no parameter that is a time",
                    "the one that says how long the assumed faults last",
                    place ? "" : nearest_name(out.hang, out.names()));
    }
    out.instead = sentences_by_word("instead");
    out.near = sentences_by_word("near");
  }

  std::vector<std::pair<std::string, std::string>> sentences_by_word(const std::string& key) {
    std::vector<std::pair<std::string, std::string>> out;
    const Spot spot = reader_.get(whole_, key);
    if (!spot || !reader_.object(spot)) return out;
    for (const scenario::Member& member : spot.node->members)
      out.emplace_back(member.name, reader_.text(spot, member.name));
    return out;
  }

  // One block of lines, or one for each file.
  void read_snippet(Product& out) {
    const Spot list = reader_.get(whole_, "snippet", true);
    for (const Spot& spot : reader_.entries(list)) {
      if (!reader_.object(spot, {"comment", "join", "parts", "file", "place", "effect", "always"}))
        continue;
      const bool is_further = !out.snippets.empty();
      out.snippets.push_back({reader_.text(spot, "comment", true),
                              reader_.get(spot, "join") ? reader_.text(spot, "join") : "\n",
                              reader_.texts(spot, "parts", true),
                              reader_.text(spot, "file", is_further), reader_.text(spot, "place"),
                              reader_.text(spot, "effect"), reader_.texts(spot, "always")});
    }
    if (list && reader_.entries(list).empty())
      reader_.add(list, "the list is empty", "at least one block of lines");
  }

  void read_chain(Product& out) {
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "chain"))) {
      if (!reader_.object(spot,
                          {"stage", "title", "meaning", "source", "without", "state", "takes"}))
        continue;
      Step& step = out.chain.emplace_back();
      step.stage.name = kStages[reader_.word(reader_.get(spot, "stage", true), kStages)];
      step.stage.title = reader_.text(spot, "title");
      if (step.stage.title.empty()) step.stage.title = step.stage.name;
      step.stage.meaning = reader_.text(spot, "meaning", true);
      // Members that act on what they find are simulated while they do.
      const bool must_say = step.stage.name == "action" && out.dial.state.empty();
      const Spot takes = reader_.get(spot, "takes", must_say);
      step.stage.acts = static_cast<bool>(takes);
      if (takes) read_length(takes, step, out);
      // A setting speaks for itself.
      step.stage.source = reader_.text(spot, "source", !step.least.of && !step.most.of);
      if (takes && out.chain.size() == 1)
        reader_.add(takes, "the chain begins after the verdict",
                    "a step before it, without \"takes\"");
      if (!takes && out.chain.size() > 1 && out.chain[out.chain.size() - 2].stage.acts)
        reader_.add(spot, "it is not said how long this takes after the verdict",
                    "a key \"takes\"");
      step.stage.state = reader_.text(spot, "state");
      const Spot without = reader_.get(spot, "without");
      if (!without || !reader_.object(without)) continue;
      for (const scenario::Member& member : without.node->members)
        step.cut.emplace_back(member.name, member.value.text);
    }
  }

  // One way of telling, or a list of them.
  void read_log(Product& out) {
    // Where two patterns fit one line, the earlier key speaks.
    static const std::vector<std::string> kSays{
        "ignore",    "leaves",   "flapped", "down",           "still_down", "left",
        "restarted", "up",       "alive",   "stays",          "leaderless", "leads",
        "named",     "acts",     "gone",    "beyond_timeout", "leader",     "handover",
        "self",      "starts",   "stops",   "cut_off",        "symptom",    "stands_by",
        "acquires",  "gives_up", "dial",    "release",        "joins",      "rejoins",
        "holder",    "address",  "blind",   "witness",        "mark"};
    static const std::vector<std::string> kTexts{"without_witness", "other_setting", "unspared",
                                                 "with_symptom", "dial_per_node"};
    std::vector<std::string> keys = kSays;
    keys.insert(keys.end(), kTexts.begin(), kTexts.end());
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "log"))) {
      if (!reader_.object(spot, keys)) continue;
      std::vector<LogLine>& telling = out.log.emplace_back();
      for (const std::string& says : kSays) {
        for (std::string& pattern : reader_.texts(spot, says))
          telling.push_back({says, std::move(pattern)});
      }
      for (const std::string& key : kTexts) {
        if (const Spot text = reader_.get(spot, key)) telling.push_back({key, reader_.text(text)});
      }
      if (reader_.get(spot, "witness") || reader_.get(spot, "blind"))
        reader_.get(spot, "without_witness", true);
      const Spot each = reader_.get(spot, "dial_per_node");
      if (each && std::ranges::count(out.facts, reader_.text(each), &Fact::name) == 0)
        reader_.add(each, "there is no such parameter", "the name of one that is a time");
    }
  }

  // "300s", {"of": "tolerationSeconds"} or a formula.
  Quantity read_time(const Spot& spot, const Product& out) {
    Fact time;
    time.unit = Unit::time;
    const Quantity read = read_quantity(reader_, spot, out.facts.size(), time, out);
    if (read.of &&
        (out.facts[*read.of].unit == Unit::count || out.facts[*read.of].unit == Unit::number))
      reader_.add(spot, out.facts[*read.of].name + " is no time", "a setting that is one");
    return read;
  }

  // A time, or {"from": ..., "to": ...} of two.
  void read_length(const Spot& spot, Step& step, const Product& out) {
    const bool is_range = spot.node->kind == scenario::Kind::object &&
                          spot.node->find("of") == nullptr && spot.node->find("formula") == nullptr;
    if (!is_range) {
      step.least = step.most = read_time(spot, out);
      return;
    }
    reader_.object(spot, {"from", "to"});
    if (const Spot least = reader_.get(spot, "from", true)) step.least = read_time(least, out);
    if (const Spot most = reader_.get(spot, "to", true)) step.most = read_time(most, out);
  }

  Spot whole_;
  Reader& reader_;
};

// Takes the verdicts of the protocol for those of the product, which has a parameter to them.
Problems name_verdicts(const scenario::Scenario& scenario, Product& product) {
  Problem problem;
  if (!scenario.team) {
    problem.message = "members of watch." + product.dial.detector + " do not judge by themselves";
    problem.expected = "a dial that sets a parameter of a detector";
    return {problem};
  }
  std::vector<detect::ParameterInfo> parameters = std::move(product.verdicts->parameters);
  *product.verdicts = scenario.team->verdicts();
  product.verdicts->parameters = std::move(parameters);
  std::string states;
  for (const State state : product.verdicts->states) {
    if (name_of(state) == product.dial.state) return {};
    states += (states.empty() ? "" : ", ") + std::string(name_of(state));
  }
  problem.message =
      "watch." + product.dial.detector + " has no state " + scenario::in_quotes(product.dial.state);
  problem.expected = "one of " + states;
  return {problem};
}

// The faults of a product with machines are written anew, and lose their place in its file.
void place_in_file(const Product& product, Problem& problem) {
  const auto path = scenario::split_pointer(problem.pointer);
  problem.pointer = "/scenario" + problem.pointer;
  if (!product.machines || !path || path->size() < 2 || path->front() != "faults") return;
  const scenario::Node* own = product.scenario.root().find("faults");
  const std::size_t index = scenario::index_of((*path)[1]).value_or(0);
  const bool is_own = own != nullptr && index < own->members.size();
  problem.file = product.scenario.file();
  problem.line = is_own ? own->members[index].value.line : product.machines->line;
  if (!is_own) problem.pointer = "/machines/nodes";
}

// Whether the product's scenario is one, with all defaults of each release in it.
void check_scenario(Product& product, Reader& reader) {
  const std::vector<std::optional<double>> none(product.facts.size());
  for (std::size_t r = 0; r < std::max<std::size_t>(1, product.releases.size()); ++r) {
    const Settings settings(product, r, none);
    Problems problems = settings.refusals();
    if (problems.empty()) {
      const auto document = settings.scenario();
      if (!document.ok()) {
        problems = document.problems();
      } else if (auto read = scenario::read_scenario(document.value(), ""); !read.ok()) {
        problems = read.problems();
      } else if (problems = problems_of_chain(product, document.value()); !problems.empty()) {
        for (Problem& problem : problems) reader.add(std::move(problem));
        return;
      } else if (product.verdicts) {
        problems = name_verdicts(read.value(), product);
      }
    }
    for (Problem& problem : problems) {
      place_in_file(product, problem);
      const auto is_same = [&](const Problem& one) { return one.text() == problem.text(); };
      if (std::ranges::none_of(reader.problems(), is_same)) reader.add(std::move(problem));
    }
    if (!problems.empty()) return;
  }
}

}  // namespace

std::optional<std::size_t> Product::place_of(std::string_view fact) const {
  for (std::size_t i = 0; i < facts.size(); ++i) {
    if (facts[i].name == fact) return i;
  }
  return std::nullopt;
}

std::vector<std::string> Product::names() const {
  std::vector<std::string> out;
  for (const Fact& fact : facts) out.push_back(fact.name);
  return out;
}

Result<std::shared_ptr<const Product>> read_product(std::string_view text, const std::string& file,
                                                    const std::string& variant) {
  auto document = scenario::Document::parse(text, file);
  if (!document.ok()) return document.problems();
  Reader reader(file);
  auto product = std::make_shared<Product>();
  Description description = described_by(document.value(), reader);
  if (!variant.empty()) take_variant(variant, description.root);
  if (reader.problems().empty()) ProductReader(description.root, reader).read(*product);
  if (reader.problems().empty()) {
    product->scenario = description.with_scenario.part("scenario");
    product->has_own_ways = document.value().root().find("config") != nullptr;
    add_pause_facts(*product);
    // Another place that changes with it makes each value a run of its own.
    const auto moves = [](const Fact& fact) { return fact.follows && !fact.sets.empty(); };
    if (product->facts[product->dial_place].sets.size() > 1 ||
        std::any_of(product->facts.begin(), product->facts.end(), moves))
      product->dial.moves_heartbeats = true;
    check_scenario(*product, reader);
  }
  if (!reader.problems().empty()) return reader.problems();
  return std::shared_ptr<const Product>(std::move(product));
}

}  // namespace flatline::systems
