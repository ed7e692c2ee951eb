// Lines to paste, with the file and the place that they belong to.

#include <algorithm>
#include <cmath>

#include "base/layout.hpp"
#include "base/text.hpp"
#include "systems/placeholders.hpp"
#include "systems/product.hpp"

namespace flatline::systems {
namespace {

// Wraps a sentence into comment lines. They are pasted into a file, so their width does not depend
// on the terminal.
std::string as_comment(const Snippet& snippet, std::string_view sentence) {
  constexpr std::size_t kMargin = 2;  // of a block in plain text
  const std::string_view end = snippet.comment.starts_with("<!--") ? " -->" : "";
  const std::size_t room = layout::kUsualWidth - kMargin - snippet.comment.size() - end.size();
  std::string out;
  if (sentence.empty()) return out;
  for (const std::string& line : layout::lines_of(sentence, room))
    out.append(snippet.comment).append(line).append(end).push_back('\n');
  return out;
}

std::string where_it_goes(const Snippet& snippet) {
  std::string out;
  if (!snippet.file.empty()) out += as_comment(snippet, "Where: " + snippet.file + ".");
  if (!snippet.place.empty()) out += as_comment(snippet, "Place: " + snippet.place + ".");
  if (!snippet.effect.empty()) out += as_comment(snippet, "Takes effect: " + snippet.effect + ".");
  return out;
}

// Go multiplies a unit of time only by a whole number.
std::string in_go(double amount) {
  const std::int64_t ns = std::llround(amount);
  for (const auto& [unit, name] :
       {std::pair(seconds(1), "Second"), {milliseconds(1), "Millisecond"}}) {
    if (ns % unit.ns == 0) return std::to_string(ns / unit.ns) + " * time." + name;
  }
  return std::to_string(ns) + " * time.Nanosecond";
}

}  // namespace

std::vector<Lines> System::lines_to_paste(const std::vector<std::string>& comment) const {
  const Settings settings(*product_, release_, values_);
  // The product with its defaults, in a cluster of the same size.
  std::vector<std::optional<double>> untouched(values_.size());
  for (const auto place : {product_->profile, product_->place_of("nodes")}) {
    if (place) untouched[*place] = values_[*place];
  }
  const Settings usual(*product_, release_, untouched);
  const std::vector<std::string> turning = turned();
  const auto is_wanted = [&](const Snippet& snippet, std::size_t place) {
    const Fact& fact = product_->facts[place];
    // Of the dial and its stand-in, only one may be written.
    if (place == product_->dial_place || place == product_->stand_in)
      return std::ranges::count(turning, fact.name) > 0;
    return values_[place] || fact.follows || settings.granted(place) != usual.granted(place) ||
           std::ranges::count(turning, fact.name) + std::ranges::count(snippet.always, fact.name) >
               0;
  };
  std::vector<Lines> out;
  for (const Snippet& snippet : product_->snippets) {
    bool has_news = false;
    const auto value_of_setting = [&](const std::string& name) -> Piece {
      const bool has_unit = name.ends_with(" in s") || name.ends_with(" in ms");
      const Unit unit = name.ends_with(" in s") ? Unit::s : Unit::ms;
      const auto place = product_->place_of(name.substr(0, name.rfind(" in ")));
      if (!place) return {name == "name" ? called_ : "{" + name + "}", false, false};
      const double amount = settings.granted(*place);
      const std::string value = name.ends_with(" in Go") ? in_go(amount)
                                : has_unit ? format_number(amount / step_of(unit))
                                           : format_amount(product_->facts[*place], amount);
      // The profile names the block of the other settings, so it never decides alone what is shown.
      if (place == product_->profile && !product_->facts[*place].is_switch())
        return {value, false, false};
      has_news = has_news || is_wanted(snippet, *place);
      return {value, true, is_wanted(snippet, *place)};
    };
    std::string lines;
    for (const std::string& part : snippet.parts) {
      const Piece filled = fill(part, value_of_setting);
      if (filled.is_wanted) lines.append(lines.empty() ? "" : snippet.join).append(filled.text);
    }
    if (!has_news && !out.empty()) continue;
    std::string text;
    for (std::size_t i = 0; out.empty() && i < comment.size(); ++i)
      text += as_comment(snippet, comment[i]);
    text.append(where_it_goes(snippet)).append(lines).append("\n");
    out.push_back({snippet.file, text, lines + "\n"});
  }
  return out;
}

std::string System::snippet(const std::vector<std::string>& comment) const {
  const std::vector<Lines> all = lines_to_paste(comment);
  const Snippet& first = product_->snippets.front();
  std::string out = all.front().text;
  for (std::size_t i = 1; i < all.size(); ++i) {
    out += as_comment(first, "Also, in " + all[i].file + ":");
    for (std::string_view rest = all[i].bare; !rest.empty();) {
      const std::size_t end = rest.find('\n');
      out += as_comment(first, rest.substr(0, end));
      rest.remove_prefix(end + 1);
    }
  }
  return out;
}

}  // namespace flatline::systems
