#include "systems/system.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <map>
#include <mutex>

#include "base/text.hpp"
#include "base/words.hpp"
#include "flatline/base/check.hpp"
#include "scenario/node.hpp"
#include "systems/embedded.hpp"
#include "systems/length_ranges.hpp"
#include "systems/placeholders.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

using Known = std::vector<std::shared_ptr<const Product>>;

std::shared_ptr<const Product> read_own(std::size_t number, const std::string& variant) {
  const EmbeddedFile& file = embedded_systems()[number];
  auto read = read_product(file.text, "scenarios/systems/" + std::string(file.name), variant);
  FLATLINE_CHECK(read.ok(), "flatline's own products are read without a problem");
  return std::move(read).value();
}

// Each is read when somebody asks for it: all together take longer than most commands.
const std::shared_ptr<const Product>& known_at(std::size_t number) {
  struct Entry {
    std::once_flag is_read;
    std::shared_ptr<const Product> product;
  };
  static std::vector<Entry> all(embedded_systems().size());
  Entry& entry = all[number];
  std::call_once(entry.is_read, [&] { entry.product = read_own(number, ""); });
  return entry.product;
}

Known known() {
  Known out;
  for (std::size_t i = 0; i < embedded_systems().size(); ++i) out.push_back(known_at(i));
  return out;
}

// The number of the file that has this name for its product, or for a variant of it.
std::optional<std::size_t> search_file_with(const std::string& name) {
  const std::string in_quotes = '"' + name + '"';
  for (std::size_t i = 0; i < embedded_systems().size(); ++i) {
    // A product's own text names it.
    if (embedded_systems()[i].text.find(in_quotes) == std::string_view::npos) continue;
    const auto& product = known_at(i);
    if (product->name == name || std::ranges::contains(product->also, name) ||
        std::ranges::contains(product->variants, name))
      return i;
  }
  return std::nullopt;
}

// A check asks for every product again with each of its files.
std::optional<std::size_t> file_with(const std::string& name) {
  thread_local std::map<std::string, std::size_t> found;
  if (const auto known = found.find(name); known != found.end()) return known->second;
  const std::optional<std::size_t> number = search_file_with(name);
  if (number) found.emplace(name, *number);
  return number;
}

std::shared_ptr<const Product> known_as(const std::string& name) {
  const std::optional<std::size_t> number = file_with(name);
  if (!number) return nullptr;
  return std::ranges::contains(known_at(*number)->variants, name) ? read_own(*number, name)
                                                                  : known_at(*number);
}

Problem problem_of(std::string message, std::string expected, std::string suggestion = {}) {
  Problem problem;
  problem.message = std::move(message);
  problem.expected = std::move(expected);
  problem.suggestion = std::move(suggestion);
  return problem;
}

// "v1.31.4" as numbers; nothing if it is no version.
std::vector<std::int64_t> version_of(std::string_view text) {
  if (text.starts_with('v')) text.remove_prefix(1);
  std::vector<std::int64_t> out;
  while (true) {
    const std::size_t dot = std::min(text.find('.'), text.size());
    const auto number = parse_count(text.substr(0, dot));
    if (!number.ok()) return {};
    out.push_back(number.value());
    if (dot == text.size()) return out;
    text.remove_prefix(dot + 1);
  }
}

std::string span_of(const Release& release, bool is_oldest) {
  if (release.to.empty()) return "since " + release.from;
  return is_oldest ? "up to " + release.to : release.from + " to " + release.to;
}

Result<std::size_t> release_of(const Product& product, const std::string& text) {
  const auto version = version_of(text);
  for (std::size_t r = 0; r < product.releases.size() && !version.empty(); ++r) {
    if (version >= version_of(product.releases[r].from)) return r;
  }
  return problem_of(
      "version " + text + " of " + product.name + " is not known",
      "one from " + product.releases.back().from + " on, such as " + product.releases.front().from);
}

}  // namespace

System::System(std::shared_ptr<const Product> product)
    : product_(std::move(product)), called_(product_->name), values_(product_->facts.size()) {}

namespace {

// What the product's file says of a word that begins as one of its near names: "ScyllaDB".
std::string what_differs(const Product& product, const std::string& word) {
  for (const auto& [name, sentence] : product.near) {
    if (lower_case(word).starts_with(name)) return sentence;
  }
  return "";
}

}  // namespace

std::vector<std::string> System::names_like(const std::string& word) {
  constexpr std::size_t kShortest = 3, kMost = 4;
  std::vector<std::string> out;
  if (word.size() < kShortest) return out;
  for (const auto& one : known()) {
    // Names in a title begin with a capital; "postgres" is the beginning of one.
    const std::string title = " " + one->title;
    const std::size_t at = lower_case(title).find(" " + lower_case(word));
    const bool is_named = at != std::string::npos && small_letter(title[at + 1]) != title[at + 1];
    if (is_named || one->name.starts_with(word + "-") || !what_differs(*one, word).empty())
      out.push_back(one->name);
  }
  if (out.size() > kMost) out.clear();  // such as "cluster"
  return out;
}

std::string System::ways_on(const std::string& word, const std::string& command) {
  const std::vector<std::string> like = names_like(word);
  if (like.empty())
    return "\n  flatline list systems\n  flatline tune heartbeat --set interval=5s --set "
           "timeout=15s"
           "\nheartbeat stands for any product that flatline does not know. Give it that "
           "product's interval and timeout.";
  std::string out;
  for (const std::string& name : like) {
    out += "\n  flatline " + command + " " + name;
    if (const std::string differs = what_differs(*known_as(name), word); !differs.empty())
      out += "\n" + differs;
  }
  return out;
}

Result<System> System::find(const std::string& name) {
  auto product = known_as(name);
  if (product == nullptr) {
    const std::string unknown = "there is no system \"" + name + "\"";
    std::vector<std::string> all = names();
    for (const auto& one : known()) {
      all.insert(all.end(), one->also.begin(), one->also.end());
      all.insert(all.end(), one->variants.begin(), one->variants.end());
    }
    const std::string nearest = nearest_name(name, all);
    if (nearest.empty() || !names_like(name).empty())
      return problem_of(unknown + "; try:" + ways_on(name), "");
    return problem_of(unknown, "one of those in flatline list systems", nearest);
  }
  System found(std::move(product));
  found.called_ = name;
  if (std::ranges::contains(found.product_->variants, name)) found.file_ = name;
  return found;
}

Result<System> System::parse(std::string_view text, const std::string& file) {
  auto product = read_product(text, file);
  if (!product.ok()) return product.problems();
  System parsed(std::move(product).value());
  parsed.file_ = file;
  return parsed;
}

bool System::is_known(const std::string& name) {
  return file_with(name).has_value();
}

const std::vector<std::string>& System::names() {
  static const std::vector<std::string> all = [] {
    std::vector<std::string> out;
    for (const auto& product : known()) out.push_back(product->name);
    std::sort(out.begin(), out.end());  // Files are sorted with the ends of their names.
    return out;
  }();
  return all;
}

const std::string& System::name() const {
  return product_->name;
}
const std::string& System::title() const {
  return product_->title;
}
const std::string& System::verdict() const {
  return product_->verdict;
}
const std::string& System::watched() const {
  return product_->watched;
}
const std::string& System::alarms_name() const {
  return product_->alarms_name;
}
const Cure& System::cure() const {
  return product_->cure;
}
const std::string& System::caution() const {
  return product_->caution;
}
const Pace& System::pace() const {
  return product_->pace;
}
const std::string& System::fixed() const {
  return product_->fixed;
}
const std::string& System::rollout() const {
  return product_->rollout;
}
const std::string& System::like() const {
  return product_->like;
}
const Former& System::former() const {
  return product_->former;
}
const std::string& System::hang() const {
  return product_->hang;
}
std::string System::instead_of(std::string_view word) const {
  for (const auto& [name, sentence] : product_->instead) {
    if (name == word) return sentence;
  }
  return "";
}
const std::string& System::advice() const {
  return product_->advice;
}
const std::string& System::record() const {
  return product_->record;
}
bool System::has_own_log() const {
  return !product_->record.empty() && !product_->shares_log;
}
const Dial& System::dial() const {
  return product_->dial;
}
const std::vector<std::vector<LogLine>>& System::log() const {
  return product_->log;
}
const std::vector<std::string>& System::simulated() const {
  return product_->simulated;
}
std::string System::gaps_sentence(bool has_loss, bool has_cuts) const {
  std::string out;
  for (const Gap& gap : product_->gaps) {
    if ((has_loss && gap.matters_with_loss) || (has_cuts && gap.matters_with_cuts))
      out += " " + gap.text;
  }
  return out.empty() ? out : "Not simulated:" + out;
}

std::vector<std::string> System::not_simulated() const {
  std::vector<std::string> out;
  out.reserve(product_->gaps.size());
  for (const Gap& gap : product_->gaps) out.push_back(gap.text);
  return out;
}
const std::vector<std::string>& System::corrections() const {
  return product_->corrections;
}
const std::vector<std::string>& System::sources() const {
  return product_->sources;
}

std::vector<Parameter> System::parameters() const {
  const Settings settings(*product_, release_, values_);
  std::vector<Parameter> out;
  for (std::size_t i = 0; i < product_->facts.size(); ++i) {
    const Fact& fact = product_->facts[i];
    bool has_line = false;
    for (const Snippet& snippet : product_->snippets) {
      for (const std::string& part : snippet.parts)
        has_line = has_line || part.find("{" + fact.name + "}") != std::string::npos ||
                   part.find("{" + fact.name + " in ") != std::string::npos;
    }
    out.push_back({fact.name, format_amount(fact, settings.granted(i)),
                   format_amount(fact, settings.usual(i)), settings.range(i), fact.meaning,
                   has_line, format_amount(fact, settings.asked(i))});
    if (is_time(fact.unit)) out.back().time = Duration{std::llround(settings.granted(i))};
    if (const Place* range = range_of(fact, world_))
      out.back().value = out.back().asked = range->value;
  }
  if (const std::size_t dial = product_->dial_place; product_->stand_in && values_[dial]) {
    Parameter& count = out[*product_->stand_in];
    const double one = settings.usual(dial) / settings.usual(*product_->stand_in);
    count.value = count.asked = format_number(settings.granted(dial) / one, 3);
    count.is_setting = false;
  }
  return out;
}

bool System::has(std::string_view parameter) const {
  return (parameter == "version" && !product_->releases.empty()) ||
         product_->place_of(parameter).has_value();
}

bool System::is_given(std::string_view parameter) const {
  const auto place = product_->place_of(parameter);
  return place && values_[*place];
}

std::string System::release() const {
  const auto& releases = product_->releases;
  return releases.empty() ? "" : span_of(releases[release_], release_ + 1 == releases.size());
}

std::vector<Place> System::places(std::string_view parameter) const {
  const auto place = product_->place_of(parameter);
  FLATLINE_CHECK(place.has_value(), "the parameter is the product's");
  if (const Place* range = range_of(product_->facts[*place], world_)) return {*range};
  return Settings(*product_, release_, values_).places(*place);
}

Result<System> System::with(const std::string& parameter, const std::string& value) const {
  return with({{parameter, value}});
}

Result<System> System::with(
    const std::vector<std::pair<std::string, std::string>>& settings) const {
  System changed = *this;
  Problems problems;
  // The dial replaces an earlier value of its stand-in, and the other way round.
  for (const auto& setting : settings) {
    const auto place = product_->place_of(setting.first);
    if (!product_->stand_in || (place != product_->stand_in && place != product_->dial_place))
      continue;
    changed.values_[*product_->stand_in] = changed.values_[product_->dial_place] = std::nullopt;
  }
  for (const auto& [name, value] : settings) {
    if (name == "version" && !product_->releases.empty()) {
      const auto release = release_of(*product_, value);
      if (release.ok()) changed.release_ = release.value();
      if (!release.ok()) problems.push_back(release.problems().front());
      continue;
    }
    const auto place = product_->place_of(name);
    if (!place) {
      problems.push_back(problem_of(product_->name + " has no setting \"" + name + "\"",
                                    "one of those in flatline explain system " + product_->name,
                                    nearest_name(name, product_->names())));
      continue;
    }
    const auto amount = take_amount(product_->facts[*place], value, changed.world_);
    if (amount.ok()) {
      changed.values_[*place] = amount.value();
    } else {
      Problem problem = amount.problems().front();
      problem.message = name + ": " + problem.message;
      problem.kind = Problem::Kind::invalid;  // Unlike a configuration, --set must be simulated.
      problems.push_back(std::move(problem));
    }
  }
  if (problems.empty())
    problems = Settings(*product_, changed.release_, changed.values_).refusals();
  if (!problems.empty()) return problems;
  return changed;
}

std::vector<std::string> System::remarks() const {
  std::vector<std::string> out = notes_;
  for (std::string& remark : Settings(*product_, release_, values_).remarks())
    out.push_back(std::move(remark));
  return out;
}

System System::with_remark(std::string sentence) const {
  System out = *this;
  out.notes_.push_back(std::move(sentence));
  return out;
}

std::string System::scenario() const {
  auto document = Settings(*product_, release_, values_).scenario();
  for (const Place& place : world_) {
    if (place.value == "udp") document = document.value().without("/link/tcp");
    document = document.value().with(place.pointer, place.value, product_->name);
  }
  return scenario::json_of(document.value().root());
}

System System::with_world(Place place) const {
  System out = *this;
  out.world_.push_back(std::move(place));
  return out;
}

Result<detect::Value> dial_value_of(const Product& product, double amount) {
  for (const detect::ParameterInfo& parameter : product.dial.judge->parameters) {
    if (parameter.name == product.dial.parameter)
      return detect::parse_value(parameter,
                                 scenario_text(product.facts[product.dial_place], amount));
  }
  FLATLINE_CHECK(false, "the scenario was read, so the detector has the parameter");
  return detect::Value{};
}

std::vector<System::Default> System::dial_defaults() const {
  const std::size_t at = product_->dial_place;
  std::vector<std::optional<double>> none(values_.size());
  if (product_->profile) none[*product_->profile] = values_[*product_->profile];
  if (product_->stand_in) {  // The default is a multiple of other settings.
    none = values_;
    none[at] = none[*product_->stand_in] = std::nullopt;
  }
  std::vector<Default> out;
  for (std::size_t r = 0; r < std::max<std::size_t>(1, product_->releases.size()); ++r) {
    const detect::Value value =
        dial_value_of(*product_, Settings(*product_, r, none).usual(at)).value();
    const bool is_new = std::none_of(out.begin(), out.end(),
                                     [&](const Default& one) { return one.value == value; });
    if (!is_new) continue;
    const bool is_oldest = r + 1 == product_->releases.size();
    out.push_back({value, product_->releases.empty()
                              ? "default"
                              : "default " + span_of(product_->releases[r], is_oldest)});
  }
  if (out.size() == 1) out.front().whose = "default";
  return out;
}

}  // namespace flatline::systems
