// Evaluates a relation, which has rules on how the timeouts of dependent products must fit
// together. Names in its formulas and texts get their values from the users' configurations.

#include "systems/relation_evaluation.hpp"

#include <algorithm>
#include <format>

#include "base/text.hpp"
#include "config/condition.hpp"
#include "config/word_kinds.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

constexpr double kSecond = 1e9;

std::string seconds_text(double ns) {
  constexpr double kTen = 10 * kSecond;
  return (ns < kTen ? format_number(ns / kSecond, 2) : std::format("{:.0f}", ns / kSecond)) + " s";
}

config::Way way_to(const LayerFact& fact) {
  config::Way way;
  way.under = {"nowhere"};
  for (const std::string& path : fact.paths) way.names.emplace_back(fact.name, "/" + path);
  return way;
}

// Finds a fact in the layer's files. If they disagree, the first value is returned as unknown.
std::optional<config::Given> given_in(const Layer& layer, const LayerFact& fact) {
  const SharedTexts& texts = fact.is_beside ? layer.beside : layer.own;
  if (!texts) return std::nullopt;
  const config::Way way = way_to(fact);
  std::optional<config::Given> out;
  for (const config::Block& block : config::find_settings(*texts, way, {{fact.name}}).blocks) {
    const config::Given* const given = block.find(fact.name);
    if (given == nullptr) continue;
    if (out && out->value != given->value) out->why_unknown = "has several values";
    if (!out) out = *given;
  }
  return out;
}

}  // namespace

RelationContext::RelationContext(const Relation& relation, std::vector<const Layer*> layers)
    : relation_(relation), layers_(std::move(layers)) {
  for (std::size_t role = 0; role < layers_.size(); ++role)
    systems_.push_back(layers_[role] != nullptr ? layers_[role]->system
                                                : System::find(product(role)).value());
}

std::vector<Formula::Name> RelationContext::settings_of(const System& system) {
  std::vector<Formula::Name> out;
  for (const Fact& fact : system.product_->facts) out.push_back({fact.name, is_time(fact.unit)});
  return out;
}

std::string RelationContext::product(std::size_t role) const {
  return layers_[role] != nullptr ? layers_[role]->product : relation_.roles[role].products.front();
}

void RelationContext::set_step_ends(std::vector<double> ends_s, Doubts doubts) {
  ends_s_ = std::move(ends_s);
  of_steps_ = std::move(doubts);
}

const LayerFact& RelationContext::fact_of(const Term& term) const {
  return *std::ranges::find(facts_of_layer(product(term.role)), term.name, &LayerFact::name);
}

// A proxy in another folder counts if there is none beside the layer, but it may serve others.
RelationContext::FactValue RelationContext::read_on_routes(const Layer& layer,
                                                           const LayerFact& fact) {
  constexpr double kNever = 1e18;
  const config::Way way = way_to(fact);
  config::RoutedValues found;
  if (layer.beside) found = config::values_on_routes(*layer.beside, way, {fact.name}, fact.routes);
  if (found.all.empty() && layer.files_with) {
    config::Paths keys = fact.routes.signs;
    for (const std::string& path : fact.paths) keys.emplace_back(config::last_part(path));
    keys.emplace_back(config::last_part(fact.routes.key));
    found = {config::values_on_routes(layer.files_with(keys), way, {fact.name}, fact.routes).all};
  }
  FactValue out{kNever, std::nullopt, !found.is_marked};
  for (const config::Given& given : found.all) {
    const auto amount = given.is_assumed ? fact.usual : amount_of(fact, given.value);
    if (!amount || given.is_variable) return {std::nullopt, given};
    out.is_least = out.is_least || given.is_assumed || (out.given && amount != out.amount);
    if (amount < out.amount) out = {amount, given, out.is_least};
  }
  return out;
}

const RelationContext::FactValue& RelationContext::read(std::size_t place) const {
  if (const auto known = facts_.find(place); known != facts_.end()) return known->second;
  const LayerFact& fact = fact_of(relation_.terms[place]);
  const Layer* const layer = layers_[relation_.terms[place].role];
  FactValue& out = facts_[place] = {fact.usual, std::nullopt};
  if (layer == nullptr) return out;
  if (!fact.routes.key.empty()) {
    out = read_on_routes(*layer, fact);
  } else if (!fact.trait.empty()) {
    const auto trait = std::ranges::find(layer->block.traits, fact.trait, &config::Given::name);
    if (trait == layer->block.traits.end()) return out;
    out = {std::ranges::contains(fact.is, trait->value) ? 1 : 0, *trait};
    if (trait->is_variable) out.amount.reset();
  } else if (!fact.mentions.empty()) {
    const SharedTexts& texts = fact.is_beside ? layer->beside : layer->own;
    for (std::size_t i = 0; texts && i < texts->size(); ++i) {
      for (const std::string& path : fact.mentions) {
        if (config::holds((*texts)[i], path)) out.amount = 1;
      }
    }
  } else if ((out.given = given_in(*layer, fact))) {
    out.amount = out.given->why_unknown.empty() ? amount_of(fact, out.given->value) : std::nullopt;
  }
  return out;
}

double RelationContext::term(std::size_t place, bool as_asked, Doubts& doubts) const {
  const Term& one = relation_.terms[place];
  const auto known = [&](const std::optional<double>& amount, double otherwise) {
    if (!amount && doubts.unknown.empty()) doubts.unknown = one.name;
    return amount.value_or(otherwise);
  };
  if (one.kind == Term::Kind::silence)
    return static_cast<double>(parse_silence(one.name).value().length.ns);
  if (one.kind == Term::Kind::value) return value(relation_.values[one.role], doubts);
  if (one.kind == Term::Kind::step) {
    if (doubts.unknown.empty()) doubts.unknown = of_steps_.unknown;
    return ends_s_[one.role] * kSecond;
  }
  const Layer* const layer = layers_[one.role];
  doubts.is_guess = doubts.is_guess || layer == nullptr;
  if (one.kind == Term::Kind::fact) {
    doubts.is_guess = doubts.is_guess || (fact_of(one).is_guess && !read(place).given);
    if (read(place).is_least) doubts.least = one.name;
    return known(read(place).amount, fact_of(one).usual);
  }
  if (one.kind == Term::Kind::must_survive)
    return layer == nullptr ? 0 : layer->must_survive_s * kSecond;
  if (one.kind != Term::Kind::setting) {
    if (layer == nullptr) return known(std::nullopt, 0);
    return known(one.kind == Term::Kind::survives ? layer->survives_s : layer->notices_s, 0) *
           kSecond;
  }
  const System& system = systems_[one.role];
  if (!system.has(one.name)) return 0;  // A variant may lack a setting.
  const Settings settings(*system.product_, system.release_, system.values_);
  const std::size_t fact = *system.product_->place_of(one.name);
  // A default that is derived from other settings is unknown if one of the settings is.
  const Fact& about = system.product_->facts[fact];
  const bool follows = !settings.is_given(fact) &&
                       (!about.cases.empty() || about.usual[0].of || about.usual[0].formula);
  for (std::size_t i = 0; layer != nullptr && i < layer->block.settings.size(); ++i) {
    const config::Given& given = layer->block.settings[i];
    const bool is_of_block = !system.has(given.name);
    if (given.is_variable && doubts.unknown.empty() &&
        (given.name == one.name || follows || is_of_block))
      doubts.unknown = is_of_block ? one.name : given.name;
  }
  return as_asked ? settings.asked(fact) : settings.granted(fact);
}

double RelationContext::value(const Formula& formula, Doubts& doubts) const {
  return formula.value(
      [&](std::size_t place, bool as_asked) { return term(place, as_asked, doubts); });
}

bool RelationContext::may_hold(const Conditions& conditions, Doubts& doubts) const {
  for (const Inequality& one : conditions) {
    Doubts own;
    const double less = one.less ? value(*one.less, own) : 0, more = value(one.more, own);
    if (own.unknown.empty() && (less > more || (less == more && !one.may_equal))) {
      doubts = own;
      return false;
    }
    doubts.is_guess = doubts.is_guess || own.is_guess;
    if (doubts.unknown.empty()) doubts.unknown = own.unknown;
  }
  return true;
}

// "ttl 30 (patroni.yml:7)", "ttl 30 (the default)"
std::string RelationContext::value_with_origin(std::size_t place, config::Given& at) const {
  const Term& one = relation_.terms[place];
  const Layer* const layer = layers_[one.role];
  std::optional<config::Given> given;
  std::string amount, from = "the default";
  if (one.kind == Term::Kind::fact) {
    given = read(place).given;
    amount = read(place).amount ? seconds_text(*read(place).amount) : given->value;
  } else {
    if (layer != nullptr && layer->block.find(one.name) != nullptr)
      given = *layer->block.find(one.name);
    const std::vector<Parameter> all = systems_[one.role].parameters();
    const Parameter& own = *std::ranges::find(all, one.name, &Parameter::name);
    amount = given && given->is_variable ? given->value : own.asked;
    if (own.asked != own.usual) from = "--set";
  }
  if (given) from = std::format("{}:{}", given->file, given->line);
  if (given && given->is_assumed && one.kind == Term::Kind::fact) from = "the default, at " + from;
  if (given && at.file.empty()) at = *given;
  return std::format("{} {} ({})", one.name, amount, from);
}

std::string RelationContext::render(const Wording& wording, config::Given& at) const {
  std::string out;
  for (const Phrase& phrase : wording) {
    out += phrase.before;
    if (phrase.formula) {
      Doubts doubts;
      const double amount = value(*phrase.formula, doubts);
      out += !phrase.formula->is_time()     ? format_number(amount, 3)
             : phrase.formula->is_rounded() ? format_number(amount / kSecond, 10) + " s"
                                            : seconds_text(amount);
    } else if (phrase.term) {
      out += value_with_origin(*phrase.term, at);
    } else if (phrase.role && phrase.is_place && layers_[*phrase.role] != nullptr) {
      const config::Block& block = layers_[*phrase.role]->block;
      out += std::format("{}{}({}:{})", block.name, block.name.empty() ? "" : " ", block.file,
                         block.line);
      if (at.file.empty()) at = {"", "", block.file, block.line};
    } else if (phrase.role) {
      out += product(*phrase.role);
    }
  }
  return out;
}

}  // namespace flatline::systems
