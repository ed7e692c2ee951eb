#include "config/uri_uses.hpp"

#include <algorithm>
#include <utility>

#include "config/tree.hpp"
#include "config/word_kinds.hpp"

namespace flatline::config {
namespace {

// A string that passes through more variables is not sure.
constexpr std::size_t kMostVariables = 8;

// "amqp.Dial" for "amqp.DialTLS". A program may choose between the functions of one family.
std::string_view family_of(std::string_view function) {
  const std::string_view name = last_part(function);
  for (const std::string_view stem : {"Dial", "connect"}) {
    if (name.starts_with(stem))
      return function.substr(0, function.size() - name.size() + stem.size());
  }
  return function;
}

std::string_view without_this(std::string_view name) {
  constexpr std::string_view kThis = "this.";
  return name.starts_with(kThis) ? name.substr(kThis.size()) : name;
}

// Adds the names that a string may interpolate: a, b and c in "{a} ${b || c}".
void add_names_in(std::string_view string, std::set<std::string_view>& names) {
  string.remove_prefix(std::min(string.find_first_of("{$"), string.size()));
  while (!string.empty()) {
    const std::size_t size = size_of_name(string);
    names.insert(string.substr(0, size));
    string.remove_prefix(std::max<std::size_t>(size, 1));
  }
}

}  // namespace

UriUses::UriUses(const Text& text, std::string_view part) {
  if (text.is_code() && !has_ending(text.file(), {"config", "toml"})) tokens_ = tokens_of(text);
  std::vector<std::pair<std::size_t, Destination>> strings;
  for (std::size_t at = 0; at < tokens_.size(); ++at) {
    const Token& token = tokens_[at];
    if (token.kind == Token::Kind::string && token.text.find(part) != std::string_view::npos)
      strings.emplace_back(at, flow_.destination_of(at));
    if (token.kind == Token::Kind::string) add_names_in(token.text, named_in_strings_);
    if (token.kind != Token::Kind::name) continue;
    if (flow_.text_at(at + 1) == "(")
      other_calls_[family_of(token.text)].insert(at);
    else
      mentions_[last_part(token.text)].push_back(at);
  }

  has_connection_ =
      std::ranges::any_of(other_calls_, [](const auto& calls) { return connects(calls.first); });
  for (const auto& [at, destination] : strings) note(destination);
  while (!unfollowed_.empty()) {
    const std::string_view name = unfollowed_.back();
    unfollowed_.pop_back();
    follow(name);
  }
  for (auto& [name, variable] : variables_)
    variable.is_doubted = variable.is_doubted || has_other_source(name);

  for (const auto& [at, destination] : strings) {
    const bool is_sure = ends_surely(destination);
    const std::string_view function =
        destination.end == Destination::End::connection ? flow_.text_at(destination.function) : "";
    for (int line = tokens_[at].line; line <= tokens_[at].last_line; ++line) {
      if (!is_sure) unsure_lines_.insert(line);
      std::string_view& receiver = receivers_.emplace(line, function).first->second;
      if (receiver != function) receiver = {};
    }
  }
}

bool UriUses::is_sure(int line) const {
  return !unsure_lines_.contains(line);
}

std::string_view UriUses::receiver_in(int line) const {
  const auto found = receivers_.find(line);
  return found == receivers_.end() ? std::string_view() : found->second;
}

// The name of the variable that holds the string at this destination, if there is one.
std::optional<std::string_view> UriUses::variable_of(const Destination& destination) const {
  if (destination.holder == Token::kNone) return std::nullopt;
  return last_part(flow_.text_at(destination.holder));
}

// Records that the string reaches this destination.
void UriUses::note(const Destination& destination) {
  if (destination.end == Destination::End::connection)
    other_calls_[family_of(flow_.text_at(destination.function))].erase(destination.function);
  const auto name = variable_of(destination);
  if (!name) return;
  const auto [variable, is_new] = variables_.try_emplace(*name);
  variable->second.targets.insert(destination.holder);
  if (is_new) unfollowed_.push_back(variable->first);
}

void UriUses::follow(std::string_view name) {
  Variable& variable = variables_.at(name);
  const std::string_view spelling = without_this(flow_.text_at(*variable.targets.begin()));
  variable.is_read = named_in_strings_.contains(name);
  for (const std::size_t at : mentions_[name]) {
    if (variable.targets.contains(at) || flow_.value_given_to(at) != Token::kNone ||
        flow_.names_argument(at) || flow_.is_only_listed(at))
      continue;
    variable.is_read = true;
    if (flow_.is_tested(at)) continue;
    const Destination destination = flow_.destination_of(at);
    const bool is_lost = destination.end == Destination::End::unknown && !flow_.is_argument(at);
    if (is_lost || destination.end == Destination::End::choice) variable.is_doubted = true;
    // A class's field `url` is only a default for `settings.url`, so the value is not followed.
    if (without_this(flow_.text_at(at)) != spelling) continue;
    note(destination);
    if (destination.end == Destination::End::connection)
      variable.connectors.insert(flow_.text_at(destination.function));
    if (const auto copy = variable_of(destination)) variable.copies.insert(*copy);
  }
}

// Whether the variable may get another value. A use before the assignment of the string shows that
// it had one already.
bool UriUses::has_other_source(std::string_view name) const {
  const std::set<std::size_t>& targets = variables_.at(name).targets;
  return std::ranges::any_of(mentions_.at(name), [&](std::size_t at) {
    if (targets.contains(at) || flow_.names_argument(at) || flow_.is_only_listed(at)) return false;
    const std::size_t value = flow_.value_given_to(at);
    if (value == Token::kNone) return at < *targets.begin();
    return !flow_.is_empty_value(value) || flow_.text_at(tokens_[at].opener) == "(";
  });
}

// Whether a library reads the variable without a visible call. .NET's factory and Celery read a
// property. A file that never connects is taken for a file of settings.
bool UriUses::is_read_by_library(const Variable& variable) const {
  const std::size_t first = *variable.targets.begin();
  const std::string_view name = flow_.text_at(first);
  const bool is_object = flow_.text_at(flow_.value_given_to(first)) == "new";
  if ((last_part(name) == "Uri" && is_object) || name.ends_with(".broker_url")) return true;
  return !has_connection_ && !variable.is_read && flow_.is_at_top(first);
}

bool UriUses::ends_surely(const Destination& destination) const {
  const auto has_no_other_call = [&](std::string_view function) {
    return other_calls_.at(family_of(function)).empty();
  };
  bool is_used = destination.end == Destination::End::connection;
  if (is_used && !has_no_other_call(flow_.text_at(destination.function))) return false;
  std::vector<std::string_view> holders;
  if (const auto name = variable_of(destination)) holders.push_back(*name);
  for (std::size_t i = 0; i < holders.size(); ++i) {
    const Variable& variable = variables_.at(holders[i]);
    if (variable.is_doubted || !std::ranges::all_of(variable.connectors, has_no_other_call))
      return false;
    is_used = is_used || !variable.connectors.empty() || is_read_by_library(variable);
    for (const std::string_view copy : variable.copies) {
      if (std::ranges::find(holders, copy) == holders.end()) holders.push_back(copy);
      if (holders.size() > kMostVariables) return false;
    }
  }
  return is_used;
}

}  // namespace flatline::config
