#include <algorithm>
#include <filesystem>

#include "scenario/reader.hpp"
#include "scenario/shapes_laws.hpp"
#include "scenario/time_range.hpp"

namespace flatline::scenario {
namespace {

using random::Family;

bool read_law(Context& context, const Spot& spot, Distribution& out);

bool read_uniform(Context& context, const Spot& spot, Distribution& out) {
  if (spot.node->kind != Kind::list)
    return context.refuse(spot, describe(*spot.node) + " is not a list",
                          R"(the two ends in brackets, such as ["10s", "60s"])");
  const std::size_t ends = spot.node->members.size();
  if (ends != 2)
    return context.refuse(spot, "a uniform distribution has " + std::to_string(ends) + " ends",
                          "two durations, such as [\"0s\", \"3s\"]");
  const bool has_low = read_into(context, spot.at(0), {}, out.value);
  if (!read_into(context, spot.at(1), {}, out.second) || !has_low) return false;
  return out.value <= out.second ||
         context.refuse(spot, "the first end is above the second", "the smaller duration first");
}

bool read_empirical(Context& context, const Spot& spot, Distribution& out) {
  if (!read_into(context, spot, {}, out.file)) return false;
  Session& session = context.session();
  if (!session.options.read_durations)
    return context.refuse(spot,
                          "recorded durations cannot be read here: no reader of traces was given",
                          "a distribution that needs no file");
  const std::string path = (std::filesystem::path(session.base_folder) / out.file).string();
  const auto* values = file_at(context, spot, session.files, path,
                               [&] { return session.options.read_durations(path); });
  if (values != nullptr) out.values = *values;
  return values != nullptr;
}

bool read_mixture(Context& context, const Spot& spot, Distribution& out) {
  if (!is_list(context, spot, 1)) return false;
  bool good = true;
  for (std::size_t i = 0; i < spot.node->members.size(); ++i) {
    Distribution::Component& component = out.mixture.emplace_back();
    Fields fields(context, spot.at(i), kShape<Distribution::Component>);
    fields.read(kShape<Distribution::Component>, component);
    const Spot of = fields.get("of");
    good = of && read_law(context, of, component.of) && component.weight > 0 && good;
  }
  return good;
}

/// Reads the law of that name, which stands at `spot`.
bool read_family(Context& context, const Spot& spot, std::string_view name, Distribution& out) {
  if (name == "uniform") out.family = Family::uniform;
  if (name == "empirical") out.family = Family::empirical;
  if (name == "mixture") out.family = Family::mixture;
  if (out.family == Family::uniform) return read_uniform(context, spot, out);
  if (out.family == Family::empirical) return read_empirical(context, spot, out);
  if (out.family == Family::mixture) return read_mixture(context, spot, out);
  const std::size_t before = context.problems().size();
  const auto read = [&](const auto& known) {
    if (name != random::name_of(known.family)) return;
    out.family = known.family;
    Fields(context, spot, known.shape).read(known.shape, out);
  };
  std::apply([&](const auto&... known) { (read(known), ...); }, kLaws);
  return context.problems().size() == before;
}

bool read_evenly_spread(Context& context, const Spot& spot, Distribution& out) {
  const Result<TimeRange> range = parse_time_range(spot.node->text);
  if (!range) return context.refuse(spot, range.problems().front());
  out.family = Family::uniform;
  out.value = range.value().shortest;
  out.second = range.value().longest;
  return true;
}

bool read_law(Context& context, const Spot& spot, Distribution& out) {
  if (is_time_range(spot.node->text)) return read_evenly_spread(context, spot, out);
  if (spot.node->kind != Kind::object) return read_into(context, spot, {}, out.value);
  Fields fields(context, spot, kLaw);
  const std::vector<std::string> named = fields.chosen(1);
  const auto plus = fields.has("plus") ? fields.value<Duration>("plus") : std::optional(Duration{});
  if (named.empty() && !fields.all_known()) return false;  // a misspelt law was reported
  if (named.size() != 1)
    return context.refuse(spot,
                          named.empty()
                              ? "the object names no distribution"
                              : "the object names several distributions: " + list_of(named),
                          "exactly one of " + list_of(choices_of("law").front()));
  if (plus) out.plus = *plus;
  return read_family(context, fields.get(named.front()), named.front(), out) && plus;
}

/// Whether no sample of the law is above 0s.
bool is_never_above_zero(const Distribution& law) {
  if (law.plus.ns > 0) return false;
  switch (law.family) {
    case Family::constant:
      return law.value.ns == 0;
    case Family::uniform:
      return law.second.ns == 0;
    case Family::normal:
      return law.value.ns == 0 && law.second.ns == 0;
    case Family::empirical:
      return law.values.most() == 0;
    case Family::mixture:
      return std::all_of(law.mixture.begin(), law.mixture.end(),
                         [](const auto& component) { return is_never_above_zero(component.of); });
    default:
      return false;
  }
}

}  // namespace

bool read_into(Context& context, const Spot& spot, const KeyInfo& key, Distribution& out) {
  Distribution law;
  if (!read_law(context, spot, law)) return false;
  if (const auto problem = random::problem_of(law)) return context.refuse(spot, *problem);
  if (key.above_min && is_never_above_zero(law))
    return context.refuse(spot, "this time is always zero",
                          "a distribution with durations above 0s");
  out = std::move(law);
  return true;
}

}  // namespace flatline::scenario
