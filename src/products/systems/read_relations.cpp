// Reads the files of scenarios/layers.

#include <algorithm>
#include <map>

#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "systems/embedded.hpp"
#include "systems/reader.hpp"
#include "systems/relation.hpp"
#include "systems/relation_evaluation.hpp"

namespace flatline::systems {
namespace {

constexpr std::string_view kFactsFile = "facts.json";

std::vector<std::pair<std::string, Spot>> members_of(const Spot& spot) {
  std::vector<std::pair<std::string, Spot>> out;
  if (!spot) return out;
  for (const scenario::Member& member : spot.node->members)
    out.emplace_back(member.name, Spot{&member.value, scenario::child(spot.pointer, member.name)});
  return out;
}

LayerFact read_layer_fact(Reader& reader, const std::string& name, const Spot& spot) {
  reader.object(spot, {"mentions", "trait", "is", "paths", "unit", "default", "beside", "is_guess",
                       "route", "marks", "signs", "needs_mark"});
  LayerFact fact{name,
                 reader.texts(spot, "mentions"),
                 reader.text(spot, "trait"),
                 reader.texts(spot, "is"),
                 reader.texts(spot, "paths"),
                 reader.text(spot, "unit"),
                 0,
                 reader.flag(spot, "beside"),
                 reader.flag(spot, "is_guess"),
                 {reader.text(spot, "route"), reader.texts(spot, "marks"),
                  reader.texts(spot, "signs"), reader.flag(spot, "needs_mark")}};
  if (fact.unit.empty()) return fact;
  const auto usual = amount_of(fact, reader.text(spot, "default", true));
  if (!usual) reader.add(spot, "the default is no value", "one in the fact's unit");
  fact.usual = usual.value_or(0);
  return fact;
}

class RelationReader {
 public:
  RelationReader(Reader& reader, Spot whole) : reader_(reader), whole_(std::move(whole)) {
    reader_.object(whole_, {"title", "between", "with", "named_by", "when", "otherwise", "values",
                            "crash", "steps", "variants", "conflicts", "source", "same"});
    for (const char* key : {"between", "with"}) {
      const Spot roles = reader_.get(whole_, key);
      if (!roles) continue;
      for (const auto& member : members_of(roles))
        out_.roles.push_back({member.first, reader_.texts(roles, member.first)});
    }
    FLATLINE_CHECK(out_.roles.size() >= 2, "a relation is between two roles");
  }

  [[nodiscard]] bool concerns(const std::string& product) const {
    return std::ranges::contains(out_.roles[0].products, product) ||
           std::ranges::contains(out_.roles[1].products, product);
  }

  Relation read() && {
    out_.title = reader_.text(whole_, "title", true);
    out_.crash = reader_.text(whole_, "crash");
    out_.otherwise = reader_.text(whole_, "otherwise");
    out_.source = reader_.text(whole_, "source");
    out_.same = reader_.texts(whole_, "same");
    for (std::size_t role = 0; role < out_.roles.size(); ++role) name_terms_of(role);
    for (const Silence& silence : silences())
      name({Term::Kind::silence, 0, silence.name}, silence.name, true);
    for (const auto& [own, spot] : members_of(reader_.get(whole_, "values"))) {
      out_.values.push_back(formula(spot, reader_.text(spot)));
      name({Term::Kind::value, out_.values.size() - 1, own}, own, out_.values.back().is_time());
    }
    out_.when = conditions(whole_, "when");
    out_.named_by = conditions(whole_, "named_by");
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "steps"))) read_step(spot);
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "variants"))) read_variant(spot);
    // Only conflicts can refer to the steps.
    for (std::size_t i = 0; i < out_.steps.size(); ++i)
      name({Term::Kind::step, i, out_.steps[i].name}, out_.steps[i].name, true);
    for (const Spot& spot : reader_.entries(reader_.get(whole_, "conflicts"))) read_conflict(spot);
    return std::move(out_);
  }

 private:
  void name(Term term, const std::string& text, bool is_time) {
    out_.terms.push_back(std::move(term));
    names_.push_back({text, is_time});
  }

  // Defines the names "ROLE.x" for formulas. A role with several products gets only the facts that
  // all of them have, and no settings.
  void name_terms_of(std::size_t role) {
    const std::vector<std::string>& products = out_.roles[role].products;
    const std::string prefix = out_.roles[role].name + ".";
    name({Term::Kind::survives, role, "survives"}, prefix + "survives", true);
    name({Term::Kind::notices, role, "notices"}, prefix + "notices", true);
    name({Term::Kind::must_survive, role, "must_survive"}, prefix + "must_survive", true);
    for (const LayerFact& fact : facts_of_layer(products.front())) {
      const auto has_it = [&](const std::string& product) {
        return std::ranges::count(facts_of_layer(product), fact.name, &LayerFact::name) > 0;
      };
      if (std::ranges::all_of(products, has_it))
        name({Term::Kind::fact, role, fact.name}, prefix + fact.name, fact.is_time());
    }
    if (products.size() > 1) return;
    for (const Formula::Name& setting :
         RelationContext::settings_of(System::find(products[0]).value()))
      name({Term::Kind::setting, role, setting.text}, prefix + setting.text, setting.is_time);
  }

  Formula formula(const Spot& spot, std::string_view text) {
    auto read = Formula::parse(text, names_);
    if (read.ok()) return std::move(read).value();
    reader_.add(spot, read.problems().front());
    return Formula::parse("0", {}).value();
  }

  Conditions conditions(const Spot& object, std::string_view key) {
    Conditions out;
    for (const Spot& spot : reader_.entries(reader_.get(object, key))) {
      const std::string text = reader_.text(spot);
      const std::size_t sign = text.find('<');
      if (sign == std::string::npos) {
        out.push_back({std::nullopt, formula(spot, text), false});
        continue;
      }
      const bool may_equal = text.compare(sign, 2, "<=") == 0;
      out.push_back({formula(spot, text.substr(0, sign)),
                     formula(spot, text.substr(sign + (may_equal ? 2 : 1))), may_equal});
      if (out.back().less->is_time() != out.back().more.is_time())
        reader_.add(spot, "a time is compared with a plain number", "a unit with every time");
    }
    return out;
  }

  template <typename Item>
  std::optional<std::size_t> place_of(const std::vector<Item>& items, std::string Item::* member,
                                      const std::string& name) {
    const auto found = std::ranges::find(items, name, member);
    if (found == items.end()) return std::nullopt;
    return static_cast<std::size_t>(found - items.begin());
  }

  std::size_t step_named(const Spot& spot) {
    const auto place = place_of(out_.steps, &StepRule::name, reader_.text(spot));
    if (spot && !place) reader_.add(spot, "this is no step", "the name of one that stands above");
    return place.value_or(0);
  }

  std::vector<UniformDelay> delays(const Spot& object) {
    std::vector<UniformDelay> out;
    for (const Spot& spot : reader_.entries(reader_.get(object, "takes"))) {
      const bool is_fixed = spot.node->kind == scenario::Kind::text;
      if (!is_fixed) reader_.object(spot, {"from", "to", "at_most"});
      const auto end = [&](const char* key) {
        return formula(spot, is_fixed ? reader_.text(spot) : reader_.text(spot, key, true));
      };
      out.push_back({end("from"), end("to"), std::nullopt});
      if (!is_fixed && reader_.get(spot, "at_most")) out.back().at_most = end("at_most");
    }
    return out;
  }

  void read_step(const Spot& spot) {
    reader_.object(spot, {"name", "label", "title", "after", "takes"});
    StepRule step{reader_.text(spot, "name", true),
                  reader_.text(spot, "label", true),
                  reader_.text(spot, "title", true),
                  {},
                  delays(spot)};
    for (const Spot& before : reader_.entries(reader_.get(spot, "after")))
      step.after.push_back(step_named(before));
    out_.steps.push_back(std::move(step));
  }

  void read_variant(const Spot& spot) {
    reader_.object(spot, {"title", "when", "needs", "step", "takes"});
    out_.variants.push_back(
        {reader_.text(spot, "title", true), conditions(spot, "when"),
         place_of(out_.roles, &Role::name, reader_.text(spot, "needs")).value_or(0),
         step_named(reader_.get(spot, "step", true)), delays(spot)});
  }

  Wording wording(const Spot& spot) {
    Wording out;
    const std::string text = reader_.text(spot);
    for (std::size_t at = 0; at < text.size();) {
      const std::size_t open = std::min(text.find('{', at), text.size());
      const std::size_t close = std::min(text.find('}', open), text.size());
      Phrase& phrase = out.emplace_back();
      phrase.before = text.substr(at, open - at);
      at = close + 1;
      if (open == text.size()) break;
      phrase.is_place = text[open + 1] == '@';
      const std::size_t begin = open + (phrase.is_place ? 2 : 1);
      const std::string inside = text.substr(begin, close - begin);
      phrase.role = place_of(out_.roles, &Role::name, inside);
      if (phrase.is_place) phrase.term = place_of(names_, &Formula::Name::text, inside);
      if (!phrase.role && !phrase.term) phrase.formula = formula(spot, inside);
    }
    return out;
  }

  void read_conflict(const Spot& spot) {
    reader_.object(spot, {"name", "verdict", "when", "needs", "text", "warns", "source"});
    const std::array<std::string_view, 3> verdicts{"remark", "cannot_tell", "broken"};
    const std::size_t harm = reader_.word(reader_.get(spot, "verdict", true), verdicts);
    ConflictRule rule{reader_.text(spot, "name", true),
                      reader_.text(spot, "source", true),
                      static_cast<Harm>(harm),
                      conditions(spot, "when"),
                      conditions(spot, "needs"),
                      wording(reader_.get(spot, "text", true)),
                      {}};
    const Spot warns = reader_.get(spot, "warns");
    if (warns) reader_.object(warns, {out_.roles[0].name, out_.roles[1].name});
    for (std::size_t role = 0; role < 2; ++role)
      rule.warns.push_back(wording(warns ? reader_.get(warns, out_.roles[role].name) : Spot{}));
    out_.conflicts.push_back(std::move(rule));
  }

  Reader& reader_;
  Spot whole_;
  Relation out_;
  std::vector<Formula::Name> names_;  // one for each term
};

std::vector<Relation> read_relations(const std::vector<std::string>& products, Problems& problems) {
  std::vector<Relation> out;
  for (const EmbeddedFile& file : embedded_layers()) {
    if (file.name == kFactsFile) continue;
    const std::string name = "scenarios/layers/" + std::string(file.name);
    const scenario::Node all = scenario::parse_node(file.text, name).value();
    Reader reader(name);
    for (const Spot& spot : reader.entries({&all, ""})) {
      RelationReader one(reader, spot);
      if (std::ranges::any_of(products, [&](const auto& product) { return one.concerns(product); }))
        out.push_back(std::move(one).read());
    }
    problems.insert(problems.end(), reader.problems().begin(), reader.problems().end());
  }
  return out;
}

}  // namespace

std::optional<double> amount_of(const LayerFact& fact, const std::string& text) {
  if (!fact.is_time()) {
    const std::string word = lower_case(text);
    if (word == "true" || word == "on" || word == "yes") return 1;
    if (word == "false" || word == "off" || word == "no") return 0;
    return std::nullopt;
  }
  const auto time = parse_duration(parse_number(text).ok() ? text + fact.unit : text);
  return time.ok() ? std::optional(static_cast<double>(time.value().ns)) : std::nullopt;
}

const std::vector<LayerFact>& facts_of_layer(const std::string& product) {
  static const std::map<std::string, std::vector<LayerFact>> all = [] {
    const auto file = std::ranges::find(embedded_layers(), kFactsFile, &EmbeddedFile::name);
    const scenario::Node whole = scenario::parse_node(file->text, std::string(kFactsFile)).value();
    Reader reader{std::string(kFactsFile)};
    std::map<std::string, std::vector<LayerFact>> out{{"", {}}};
    for (const auto& [owner, facts] : members_of({&whole, ""})) {
      for (const auto& [name, spot] : members_of(facts))
        out[owner].push_back(read_layer_fact(reader, name, spot));
    }
    FLATLINE_CHECK(reader.problems().empty(), "flatline's own facts are read without a problem");
    return out;
  }();
  return all.at(all.contains(product) ? product : "");
}

std::vector<Relation> relations_with(const std::vector<std::string>& products) {
  Problems problems;
  std::vector<Relation> out = read_relations(products, problems);
  FLATLINE_CHECK(problems.empty(), "flatline's own relations are read without a problem");
  return out;
}

}  // namespace flatline::systems
