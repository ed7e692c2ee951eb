// Names the settings, the conditions and the faults of rows.

#include <algorithm>

#include "base/rates.hpp"
#include "base/text.hpp"
#include "results/rows.hpp"

namespace flatline::results {
namespace {

// The axis that replaces the whole way of watching: "push interval=1s".
constexpr std::string_view kWatch = "watch";

// "push" of that, if it varies and the row has it.
std::string way_of(const Rows& rows, const Row& row) {
  for (std::size_t i = 0; i < rows.parameters.size(); ++i) {
    const Parameter& parameter = rows.parameters[i];
    if (parameter.column != kWatch || !parameter.varies || parameter.is_condition) continue;
    return row.parameters[i].substr(0, row.parameters[i].find(' '));
  }
  return "";
}

using WriteValue = std::string (*)(const Parameter&, const std::string&);

template <typename Wanted>
std::string join_parameters(const Rows& rows, const Row& row, WriteValue write, Wanted wanted) {
  std::string out;
  for (std::size_t i = 0; i < rows.parameters.size(); ++i) {
    const Parameter& p = rows.parameters[i];
    if (row.parameters[i].empty() || !wanted(p)) continue;
    if (!out.empty()) out += ", ";
    if (p.column != kWatch || !p.varies) {
      out += p.name + " " + write(p, row.parameters[i]);
      continue;
    }
    // The way itself is in the row's name.
    const std::size_t settings = row.parameters[i].find(' ');
    out += settings == std::string::npos ? "defaults" : row.parameters[i].substr(settings + 1);
  }
  return out;
}

}  // namespace

std::string name_of(const Rows& rows, const Row& row) {
  const std::string way = way_of(rows, row);
  return way.empty() || way == row.label ? row.label : way + ", " + row.label;
}

std::string rate_text(const Row& row, const Estimate& rate) {
  return (row.is_estimated() ? readable_number(rate) : readable_rate(rate, row.mistakes())) +
         (row.assumed ? " assumed" : "");
}

std::string parameter_value(const Parameter& parameter, const std::string& text) {
  if (!parameter.is_time) return text;
  const Result<double> seconds = parse_number(text);
  return seconds ? exact_time(seconds.value()) : text;
}

std::string short_parameter_value(const Parameter& parameter, const std::string& text) {
  const Result<double> value = parse_number(text);
  if (!value) return text;
  // A value that was typed keeps its digits, and so does a probability just below 1.
  constexpr int kTyped = 7;
  const double number = value.value();
  if (in_digits(number, kTyped) == number || (!parameter.is_time && number > 0.99 && number < 1))
    return parameter_value(parameter, text);
  if (parameter.is_time) return exact_time(number, 4);
  // A whole number is a count: 12345 is not 1.235e+04.
  return text.find_first_not_of("0123456789") == std::string::npos
             ? text
             : format_number(value.value(), 4);
}

std::string setting_text(const Rows& rows, const Row& row) {
  return join_parameters(rows, row, short_parameter_value,
                         [](const Parameter& p) { return p.varies; });
}

std::string knob_text(const Rows& rows, const Row& row) {
  return join_parameters(rows, row, short_parameter_value,
                         [](const Parameter& p) { return p.varies && !p.is_condition; });
}

std::string condition_text(const Rows& rows, const Row& row) {
  return join_parameters(rows, row, short_parameter_value,
                         [](const Parameter& p) { return p.varies && p.is_condition; });
}

std::string format_triggering_fault(const std::string& entry) {
  std::string out = "the", before;
  for (std::size_t at = 0; at < entry.size();) {
    const std::size_t end = std::min(entry.find(' ', at), entry.size());
    const std::string word = entry.substr(at, end - at);
    const auto time = parse_duration(word);
    out += before == "with" ? " the " : " ";
    out += before == "at" && time.ok() ? span_said(time.value().seconds()) : word;
    before = word;
    at = end + 1;
  }
  return out;
}

}  // namespace flatline::results
