#include "check/whose.hpp"

#include <algorithm>
#include <utility>

#include "flatline/base/words.hpp"
#include "flatline/study/failure.hpp"

namespace flatline::study {
namespace {

using systems::System;

// How surely files are a product's; a surer product puts all less sure ones aside.
enum class Sureness { none, only_sign, last_resort, common_setting, own_setting };

Sureness sureness_of(const Reading& reading) {
  const config::Found& found = reading.found;
  if (!found.has_setting || (!found.has_own && !found.has_sign))
    return found.has_sign && reading.way.guessed == config::Guessed::yes ? Sureness::only_sign
                                                                         : Sureness::none;
  if (reading.way.guessed == config::Guessed::last) return Sureness::last_resort;
  return found.has_own ? Sureness::own_setting : Sureness::common_setting;
}

std::string names_of(const std::vector<config::Text>& texts) {
  std::vector<std::string> names;
  names.reserve(texts.size());
  for (const config::Text& text : texts) names.push_back(text.file());
  return joined(names, " and ");
}

// A product that builds on this one, if the files show that they are its.
System or_relative(const std::vector<config::Text>& texts, const System& product) {
  for (const std::string& name : System::names()) {
    System other = System::find(name).value();
    const auto shows_it = [&](const config::Text& text) {
      return config::is_marked(text, other.known_by());
    };
    if (other.like() == product.name() && std::any_of(texts.begin(), texts.end(), shows_it))
      return other;
  }
  return product;
}

}  // namespace

std::optional<Reading> reading_of(const std::vector<config::Text>& texts, const System& product,
                                  bool guesses) {
  std::optional<Reading> by_sign;
  for (config::Way& way : product.ways()) {
    if (guesses && way.guessed == config::Guessed::never) continue;
    const System system = way.as.empty() ? product : value_or_fail(System::find(way.as), kInvalid);
    config::Found found = config::find_settings(texts, way, system.wanted());
    if (found.has_setting) return Reading{system, std::move(way), std::move(found)};
    const bool has_block = !found.blocks.empty();
    // A block under the product's own key is a sign of it.
    found.has_sign = found.has_sign || (has_block && way.each);
    if (found.has_sign && has_block && !by_sign)
      by_sign = Reading{system, std::move(way), std::move(found)};
  }
  return by_sign;
}

std::vector<std::string> products_in(const std::vector<config::Text>& texts) {
  std::vector<std::string> names;
  for (const std::string& name : System::names()) {
    const System product = System::find(name).value();
    const auto reading = product.has_own_ways() ? reading_of(texts, product, true) : std::nullopt;
    if (reading && sureness_of(*reading) > Sureness::last_resort) names.push_back(name);
  }
  return names;
}

System product_of(const std::vector<config::Text>& texts, std::vector<std::string>& notes) {
  Sureness best = Sureness::only_sign;
  std::vector<std::string> names, with_settings;
  for (const std::string& name : System::names()) {
    const System product = System::find(name).value();
    const auto reading = product.has_own_ways() ? reading_of(texts, product, true) : std::nullopt;
    const Sureness sureness = reading ? sureness_of(*reading) : Sureness::none;
    if (sureness > Sureness::only_sign) with_settings.push_back(name);
    if (sureness > best) names.clear();
    best = std::max(best, sureness);
    if (sureness == best) names.push_back(name);
  }
  if (names.empty())
    fail(kInvalid,
         names_of(texts) +
             ": the settings of all products were looked for, such as election-timeout and "
             "down-after-milliseconds, and none was found; expected the file that configures "
             "failure detection. With --system NAME flatline names what it looks for");
  if (names.size() > 1)
    fail(kUsage, names_of(texts) + ": this configures " + joined(names, " and ") +
                     "; expected --system with one of them, such as --system " + names.front());
  if (best == Sureness::last_resort)
    notes.push_back("No setting of another product was found, so this is judged as " +
                    names.front() + ". If you meant another one, name it with --system.");
  std::erase(with_settings, names.front());
  for (const std::string& other : with_settings)
    notes.push_back(std::string("Settings of ")
                        .append(other)
                        .append(" are not judged; for them add --system ")
                        .append(other)
                        .append("."));
  return or_relative(texts, System::find(names.front()).value());
}

void refuse_as_foreign(const std::vector<config::Text>& texts, const System& product) {
  const std::vector<config::Way> ways = product.ways();
  std::vector<std::string> names{product.dial().name};
  for (const config::Wanted& setting : product.wanted()) {
    if (setting.name != names.front()) names.push_back(setting.name);
  }
  const bool has_place = !ways.front().under.empty() && ways.front().under.front().size() > 1;
  const std::string place = has_place ? " in " + ways.front().under.front() : "";
  const std::string file = product.lines_to_paste({}).front().file;
  fail(kInvalid, names_of(texts) + ": no setting of " + product.name() + " was found; looked for " +
                     joined(names, " and ") + place + (file.empty() ? "" : "; expected " + file) +
                     ". To judge the defaults: flatline run " + product.name());
}

}  // namespace flatline::study
