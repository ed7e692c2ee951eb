// Reads the "parameters" of a product's file. Each becomes a Fact, with unit, default and range.

#include "systems/read_facts.hpp"

#include <array>
#include <tuple>

namespace flatline::systems {
namespace {

constexpr std::array<std::string_view, 6> kUnits{"time", "ms", "s", "number", "count", "word"};

// "0.25" or "1/3".
Result<double> parse_factor(std::string_view text) {
  const std::size_t slash = text.find('/');
  if (slash == std::string_view::npos) return parse_number(text);
  const auto above = parse_number(text.substr(0, slash));
  const auto below = parse_number(text.substr(slash + 1));
  if (above.ok() && below.ok() && below.value() > 0) return above.value() / below.value();
  return parse_number("");
}

class FactReader {
 public:
  explicit FactReader(Reader& reader) : reader_(reader) {}

  void read(const Spot& whole, Product& out) {
    const Spot list = reader_.get(whole, "parameters", true);
    if (!list || !reader_.object(list)) return;
    // Names and units come first, because a range may refer to a later parameter.
    for (const scenario::Member& member : list.node->members) {
      Fact& fact = out.facts.emplace_back();
      fact.name = member.name;
      if (member.value.kind != scenario::Kind::object) continue;
      const Spot spot{&member.value, scenario::child(list.pointer, member.name)};
      fact.unit = static_cast<Unit>(reader_.word(reader_.get(spot, "unit", true), kUnits));
    }
    for (std::size_t i = 0; i < out.facts.size(); ++i) {
      read_fact({&list.node->members[i].value, scenario::child(list.pointer, out.facts[i].name)}, i,
                out);
    }
    if (!out.place_of("nodes"))
      reader_.add(list, "missing key \"nodes\"", "a parameter that says how many are watched");
  }

  void read_fact(const Spot& spot, std::size_t at, Product& out) {
    Fact& fact = out.facts[at];
    if (!reader_.object(spot, {"meaning", "unit", "words", "without_unit", "default", "from",
                               "above", "to", "below", "beyond", "sets", "step", "follows",
                               "only_if_set", "fractions", "cases", "rounds"}))
      return;
    fact.meaning = reader_.text(spot, "meaning", true);
    fact.has_fractions = reader_.flag(spot, "fractions");
    if (fact.unit == Unit::word) read_words(spot, at, out);
    fact.bare_is_ms = static_cast<bool>(reader_.get(spot, "without_unit"));
    if (fact.bare_is_ms)
      reader_.word(reader_.get(spot, "without_unit"), std::array<std::string_view, 1>{"ms"});
    if (const Spot beyond = reader_.get(spot, "beyond")) {
      const auto kind =
          reader_.word(beyond, std::array<std::string_view, 3>{"refused", "clamped", "unknown"});
      fact.is_clamped = kind == 1;
      fact.has_own_limit = kind == 2;
    }
    for (const auto& [key, upper, allowed] :
         {std::tuple("from", false, true), std::tuple("above", false, false),
          std::tuple("to", true, true), std::tuple("below", true, false)}) {
      const Spot end = reader_.get(spot, key);
      if (!end) continue;
      // A clamped value depends on its formulas, so they may refer only to earlier parameters.
      const bool is_early = fact.is_clamped && end.node->find("formula") != nullptr;
      fact.bounds.push_back(
          {quantity(end, is_early ? at : out.facts.size(), fact, out), upper, allowed});
    }
    if (const Spot step = reader_.get(spot, "step")) fact.step = quantity(step, at, fact, out);
    if (const Spot rounds = reader_.get(spot, "rounds")) {
      const std::string way = reader_.text(rounds);
      fact.rounding = way == "up" ? Fact::Rounding::up : Fact::Rounding::nearest;
      if (way != "up" && way != "nearest")
        reader_.add(rounds, scenario::in_quotes(way) + " stands here", R"("up" or "nearest")");
    }
    if (const Spot follows = reader_.get(spot, "follows"))
      fact.follows = formula_quantity(follows, out.facts.size(), fact, out);
    fact.only_if_set = reader_.flag(spot, "only_if_set");
    const Spot cases = reader_.get(spot, "cases");
    if (cases) read_cases(cases, at, out);
    read_default(reader_.get(spot, "default", !cases), at, out);
    for (const Spot& place : reader_.entries(reader_.get(spot, "sets", true)))
      fact.sets.push_back(target(place, fact, out));
  }

  void read_cases(const Spot& list, std::size_t at, Product& out) {
    for (const Spot& spot : reader_.entries(list)) {
      if (!reader_.object(spot, {"name", "title", "formula"})) continue;
      if (const Spot formula = reader_.get(spot, "formula", true))
        out.facts[at].cases.push_back({reader_.text(spot, "name", true),
                                       reader_.text(spot, "title", true),
                                       formula_quantity(formula, at, out.facts[at], out)});
    }
  }

  // A parameter with words becomes the profile: other parameters may have a default for each word.
  void read_words(const Spot& spot, std::size_t at, Product& out) {
    out.facts[at].words = reader_.texts(spot, "words", true);
    if (out.profile || !out.releases.empty())
      reader_.add(spot, "defaults would differ by more than one thing",
                  "one parameter whose unit is \"word\", or releases");
    out.profile = at;
  }

  // A default is a single value, or an object with a value for each release or each word of the
  // profile.
  void read_default(const Spot& spot, std::size_t at, Product& out) {
    Fact& fact = out.facts[at];
    fact.usual.resize(1);
    if (!spot) return;
    if (spot.node->kind != scenario::Kind::object || spot.node->find("of") != nullptr ||
        spot.node->find("formula") != nullptr) {
      fact.usual.front() = quantity(spot, at, fact, out);
      return;
    }
    std::vector<std::string> known;
    if (out.profile) known = out.facts[*out.profile].words;
    for (const Release& release : out.releases) known.push_back(release.from);
    reader_.object(spot, known);
    fact.usual.resize(std::max<std::size_t>(1, known.size()));
    for (std::size_t r = 0; r < known.size(); ++r) {
      if (const Spot one = reader_.get(spot, known[r], true))
        fact.usual[r] = quantity(one, at, fact, out);
    }
  }

  // The quantity may refer only to the first `known` parameters.
  Quantity quantity(const Spot& spot, std::size_t known, const Fact& fact, const Product& product) {
    if (spot.node->kind != scenario::Kind::object) {
      const auto amount = parse_amount(fact, spot.node->text);
      if (!amount.ok()) reader_.add(spot, amount.problems().front());
      return {amount.ok() ? amount.value() : 0, std::nullopt};
    }
    if (const Spot formula = reader_.get(spot, "formula")) {
      reader_.object(spot, {"formula", "means"});
      Quantity out = formula_quantity(formula, known, fact, product);
      if (const Spot means = reader_.get(spot, "means")) out.means = reader_.text(means);
      return out;
    }
    reader_.object(spot, {"of", "times"});
    const Spot other = reader_.get(spot, "of", true);
    const std::string name = reader_.text(other);
    const auto place = product.place_of(name);
    if (other && (!place || *place >= known)) {
      reader_.add(other, scenario::in_quotes(name) + " is no parameter that stands before this one",
                  "the name of one", place ? "" : nearest_name(name, product.names()));
      return {};
    }
    return {factor(reader_.get(spot, "times")), place};
  }

  Quantity formula_quantity(const Spot& spot, std::size_t known, const Fact& fact,
                            const Product& product) {
    std::vector<Formula::Name> names;
    names.reserve(known);
    for (std::size_t i = 0; i < known; ++i)
      names.push_back({product.facts[i].name, is_time(product.facts[i].unit)});
    Quantity out;
    out.means = reader_.text(spot);
    out.unit = fact.finest_unit();
    auto formula = Formula::parse(out.means, names);
    if (fact.unit == Unit::word) {
      reader_.add(spot, "a word cannot be worked out", "one of its words");
    } else if (formula.ok()) {
      out.formula = std::move(formula).value();
    } else {
      reader_.add(spot, formula.problems().front());
    }
    return out;
  }

  double factor(const Spot& spot) {
    if (!spot) return 1;
    const auto read = parse_factor(spot.node->text);
    if (read.ok() && read.value() > 0) return read.value();
    reader_.add(spot, scenario::describe(*spot.node) + " stands here",
                "a number above 0, such as 0.25 or \"1/3\"");
    return 1;
  }

  Target target(const Spot& spot, const Fact& fact, const Product& product) {
    Target out;
    const bool is_plain = spot.node->kind == scenario::Kind::text;
    if (!is_plain && !reader_.object(spot, {"at", "times", "plus", "most", "formula", "prefix"}))
      return out;
    const Spot at = is_plain ? spot : reader_.get(spot, "at", true);
    out.pointer = reader_.text(at);
    if (at && !scenario::split_pointer(out.pointer))
      reader_.add(at, scenario::in_quotes(out.pointer) + " is no place in the scenario",
                  "a JSON pointer such as \"/watch/push/interval\"");
    if (is_plain) return out;
    if (const Spot prefix = reader_.get(spot, "prefix")) out.prefix = reader_.text(prefix);
    if (const Spot formula = reader_.get(spot, "formula"))
      out.formula = formula_quantity(formula, product.facts.size(), fact, product).formula;
    const Spot times = reader_.get(spot, "times");
    if (times && times.node->kind == scenario::Kind::object) {
      const Quantity other = quantity(times, product.facts.size(), fact, product);
      out.times = other.value;
      out.times_of = other.of;
    } else {
      out.times = factor(times);
    }
    if (const Spot plus = reader_.get(spot, "plus")) {
      const std::string name = reader_.text(plus);
      out.plus = product.place_of(name);
      if (!out.plus)
        reader_.add(plus, scenario::in_quotes(name) + " is no parameter", "the name of one",
                    nearest_name(name, product.names()));
    }
    if (const Spot most = reader_.get(spot, "most")) {
      const auto amount = parse_amount(fact, most.node->text);
      if (amount.ok()) out.most = amount.value();
      if (!amount.ok()) reader_.add(most, amount.problems().front());
    }
    return out;
  }

 private:
  Reader& reader_;
};

}  // namespace

void read_facts(Reader& reader, const Spot& whole, Product& out) {
  FactReader(reader).read(whole, out);
}

Quantity read_quantity(Reader& reader, const Spot& spot, std::size_t known, const Fact& fact,
                       const Product& product) {
  return FactReader(reader).quantity(spot, known, fact, product);
}

}  // namespace flatline::systems
