#include "scenario/reader.hpp"

#include <algorithm>

#include "base/text.hpp"
#include "detect/names.hpp"
#include "flatline/random/distribution.hpp"
#include "scenario/key_suggestions.hpp"
#include "scenario/time_range.hpp"

namespace flatline::scenario {
namespace {

std::vector<std::string> words_of(const KeyInfo& key) {
  std::vector<std::string> words;
  for (const Word& word : key.words) {
    if (!word.name.empty()) words.emplace_back(word.name);
  }
  return words;
}

std::string expectation(const KeyInfo& key) {
  return key.takes == Takes::word ? list_of(words_of(key)) : value_kind(key.takes).expected;
}

}  // namespace

std::string list_of(const std::vector<std::string>& words) {
  std::string out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i > 0) out += i + 1 == words.size() ? " or " : ", ";
    out += in_quotes(words[i]);
  }
  return out;
}

bool Context::refuse(const Spot& spot, std::string message, std::string expected,
                     std::string suggestion) {
  const auto& origin = spot.node->origin;
  problems_.push_back({origin ? *origin : document_.file(), origin ? 0 : spot.node->line,
                       spot.pointer, std::move(message), std::move(expected),
                       std::move(suggestion)});
  return false;
}

bool Context::refuse(const Spot& spot, const Problem& problem) {
  return refuse(spot, problem.message, problem.expected, problem.suggestion);
}

bool Context::refuse_name(const Member& member, std::string pointer, std::string message,
                          std::string expected, std::string suggestion) {
  refuse({&member.value, std::move(pointer)}, std::move(message), std::move(expected),
         std::move(suggestion));
  if (!member.value.origin) problems_.back().line = member.line;
  return false;
}

bool Context::has_problem_at(std::string_view pointer) const {
  return std::any_of(problems_.begin(), problems_.end(),
                     [&](const Problem& problem) { return problem.pointer == pointer; });
}

bool is_percentage(const Node& node) {
  return node.kind == Kind::text && !parse_number(node.text) && parse_share(node.text);
}

std::optional<double> number_at(Context& context, const Spot& spot) {
  const Node& node = *spot.node;
  if (!node.is_number() && !is_percentage(node)) {
    std::string with_point = node.text;
    std::ranges::replace(with_point, ',', '.');
    context.refuse(spot, describe(node) + " is not a number",
                   node.text.starts_with("0,") && parse_number(with_point)
                       ? with_point + ", without quotes"
                       : "a number without quotes, or \"1%\"");
    return std::nullopt;
  }
  const auto parsed = parse_share(node.text);
  if (parsed) return parsed.value();
  context.refuse(spot, parsed.problems().front());
  return std::nullopt;
}

std::optional<int> word_at(Context& context, const Spot& spot, const KeyInfo& key) {
  if (spot.node->kind != Kind::text) {
    context.refuse(spot, describe(*spot.node) + " is not a word", list_of(words_of(key)));
    return std::nullopt;
  }
  for (const Word& word : key.words) {
    if (!word.name.empty() && word.name == spot.node->text) return word.value;
  }
  context.refuse(spot, "unknown word " + describe(*spot.node), list_of(words_of(key)),
                 nearest_name(spot.node->text, words_of(key)));
  return std::nullopt;
}

bool is_list(Context& context, const Spot& spot, std::size_t least) {
  if (spot.node->kind != Kind::list) {
    context.refuse(spot, describe(*spot.node) + " is not a list", "a list in brackets");
    return false;
  }
  if (spot.node->members.size() < least) {
    context.refuse(spot, "the list is empty", "at least one entry");
    return false;
  }
  return true;
}

Fields::Fields(Context& context, const Spot& spot, std::string_view shape,
               std::span<const KeyInfo> keys, const detect::DetectorInfo* detector)
    : context_(context), spot_(spot), shape_(shape), keys_(keys), detector_(detector) {
  if (!spot.node) return;
  if (spot.node->kind != Kind::object) {
    const std::string example = example_of(shape);
    context.refuse(spot, describe(*spot.node) + " is not an object",
                   "an object in braces" + (example.empty() ? "" : ", as in " + example));
    return;
  }
  valid_ = true;
  for (const Member& member : spot.node->members) {
    if (!may_have(member.name)) report_unknown(member);
  }
}

const KeyInfo* Fields::row_of(std::string_view name) const {
  const auto found = std::find_if(keys_.begin(), keys_.end(),
                                  [&](const KeyInfo& key) { return key.name == name; });
  return found == keys_.end() ? nullptr : &*found;
}

bool Fields::may_have(std::string_view name) const {
  if (row_of(name) != nullptr) return true;
  if (shape_ == "detector") return detect::find_detector(name) != nullptr;
  return detector_ != nullptr &&
         std::any_of(detector_->parameters.begin(), detector_->parameters.end(),
                     [&](const detect::ParameterInfo& each) { return each.name == name; });
}

void Fields::report_unknown(const Member& member) {
  all_known_ = false;
  context_.unknown_keys().push_back({&member, shape_});
  if (std::string instead = instead_of_key(shape_, *spot_.node, member); !instead.empty()) {
    meant_.push_back(instead);
    context_.refuse_name(member, child(spot_.pointer, member.name),
                         "unknown key " + in_quotes(member.name), std::move(instead));
    return;
  }
  std::vector<std::string> known;
  for (const KeyInfo& key : keys_) known.emplace_back(key.name);
  if (detector_ != nullptr || shape_ == "detector") known = key_names(shape_);
  // Several detectors may go by one word ("phi").
  const bool is_detector = shape_ == "detector";
  const auto like = is_detector ? detect::detectors_like(member.name) : std::vector<std::string>();
  const std::string nearest = like.size() > 1 ? "" : name_meant(member.name, known);
  meant_.push_back(in_quotes(nearest));
  context_.refuse_name(member, child(spot_.pointer, member.name),
                       "unknown key " + in_quotes(member.name),
                       !nearest.empty() ? "" : list_of(like.empty() ? known : like), nearest);
}

Spot Fields::place_of(std::string_view name) {
  if (context_.session().asked != nullptr) context_.session().asked->emplace(shape_, name);
  return valid_ ? spot_.find(name) : Spot{};
}

Spot Fields::get(const KeyInfo& key) {
  Spot found = place_of(key.name);
  if (!found && valid_ && key.required) missing(key.name, expectation(key));
  return found;
}

Spot Fields::get(std::string_view name) {
  const KeyInfo* key = row_of(name);
  return key != nullptr ? get(*key) : place_of(name);
}

std::vector<std::string> Fields::chosen(int choice) {
  std::vector<std::string> named;
  for (const KeyInfo& key : keys_) {
    if (key.choice == choice && place_of(key.name)) named.emplace_back(key.name);
  }
  return named;
}

std::string Fields::only_one(int choice, const char* both, const char* none, std::string expected) {
  const std::vector<std::string> named = chosen(choice);
  if (named.size() == 1) return named.front();
  if (!valid_) return {};
  if (named.empty()) {
    context_.refuse(spot_, none, std::move(expected));
  } else {
    context_.refuse(spot_,
                    std::string(both) + " " + in_quotes(named[0]) + " and " + in_quotes(named[1]),
                    "one of them");
  }
  return {};
}

void Fields::missing(std::string_view name, std::string expected) {
  const auto is_it = [&](const std::string& meant) { return meant.starts_with(in_quotes(name)); };
  if (std::ranges::any_of(meant_, is_it)) return;  // It is there, under a wrong name.
  context_.refuse(spot_, "missing key " + in_quotes(name), std::move(expected));
  meant_.push_back(in_quotes(name));  // A key that is read twice is reported once.
}

void Fields::report(const Flaw& flaw) {
  const std::string_view name = has(flaw.key) ? flaw.key : flaw.or_key;
  if (!has(name)) return;
  const Spot spot = spot_.find(name);
  if (context_.has_problem_at(spot.pointer)) return;  // the value is not the one in the file
  const std::string start = flaw.message.starts_with("is ") ? describe(*spot.node) + " " : "";
  context_.refuse(spot, start + flaw.message, flaw.expected);
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, Duration& out) {
  const Node& node = *spot.node;
  if (node.kind != Kind::text) {
    const Takes takes = key.takes == Takes::duration_or_auto ? key.takes : Takes::duration;
    return context.refuse(
        spot, describe(node) + (node.is_number() ? " has no unit" : " is not a duration"),
        value_kind(takes).expected);
  }
  if (is_time_range(node.text))
    return context.refuse(spot, describe(node) + " is a range, but this is one fixed time",
                          "one duration, or in an axis a list of both ends: " +
                              std::string(node.text).replace(node.text.find(".."), 2, ",") +
                              ". A range can be the length of a fault");
  const auto value = parse_duration(node.text);
  if (!value) return context.refuse(spot, value.problems().front());
  if (key.above_min && value.value().ns == 0)
    return context.refuse(spot, in_quotes(node.text) + " is zero", "a duration above 0s");
  out = value.value();
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, double& out) {
  const auto value = number_at(context, spot);
  if (!value) return false;
  const bool is_low = *value < key.min || (key.above_min && *value <= key.min);
  if (is_low || (key.max != 0 && *value > key.max)) {
    std::string expected = (key.above_min ? "a number above " : "a number from ") +
                           format_number(key.min) + (key.max == 0 && !key.above_min ? " on" : "");
    if (key.max != 0) expected += " to " + format_number(key.max);
    return context.refuse(spot, describe(*spot.node) + " is too " + (is_low ? "small" : "large"),
                          expected);
  }
  out = *value;
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::int64_t& out) {
  const Node& node = *spot.node;
  const auto min = static_cast<std::int64_t>(key.min);
  const auto max = key.max == 0 ? Duration::max().ns : static_cast<std::int64_t>(key.max);
  const std::string expected =
      "a whole number from " + std::to_string(min) + " to " + std::to_string(max);
  if (node.kind != Kind::integer) {
    return context.refuse(
        spot, describe(node) + (node.is_number() ? " is not a whole number" : " is not a number"),
        expected);
  }
  const auto value = parse_count(node.text);
  if (!value || value.value() < min || value.value() > max) {
    const bool is_small = node.text.front() == '-' || (value && value.value() < min);
    return context.refuse(spot, describe(node) + " is too " + (is_small ? "small" : "large"),
                          expected);
  }
  out = value.value();
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, bool& out) {
  if (key.takes == Takes::word) {
    const auto word = word_at(context, spot, key);
    if (word) out = *word != 0;
    return word.has_value();
  }
  if (spot.node->kind != Kind::boolean)
    return context.refuse(spot, describe(*spot.node) + " is neither true nor false",
                          value_kind(Takes::boolean).expected);
  out = spot.node->text == "true";
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::string& out) {
  if (key.takes == Takes::word && !word_at(context, spot, key)) return false;
  if (spot.node->kind != Kind::text)
    return context.refuse(spot, describe(*spot.node) + " is not a text", "a text in quotes");
  out = spot.node->text;
  return true;
}

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, std::vector<NodeId>& out) {
  // A resolved scenario has an empty list where no node was named.
  if (!key.required && spot.node->kind == Kind::list && spot.node->members.empty()) return true;
  auto nodes = context.nodes().at(context, spot);
  if (nodes) out = *std::move(nodes);
  return nodes.has_value();
}

}  // namespace flatline::scenario
