// Groups rotated logs by their names: "system.log.2.gz" belongs to "system.log".

#include "trace/text/rotated.hpp"

#include <map>
#include <string_view>

#include "trace/time/decimal.hpp"

namespace flatline::trace {
namespace {

bool is_rotation_mark(char c) {
  return c == '.' || c == '-' || c == '_';
}

std::size_t digits_behind(std::string_view name) {
  std::size_t count = 0;
  while (count < name.size() && is_digit(name[name.size() - 1 - count])) ++count;
  return count;
}

// Drops a date or an epoch time off the end: "-20261104", ".2026-11-04", "-1762276117".
bool drop_date(std::string_view& name) {
  std::string_view rest = name;
  const std::size_t digits = digits_behind(rest);
  if (digits >= 8) {
    rest.remove_suffix(digits);
  } else {
    if (digits != 2) return false;
    rest.remove_suffix(2);
    for (const std::size_t count : {std::size_t{2}, std::size_t{4}}) {
      if (rest.empty() || !is_rotation_mark(rest.back())) return false;
      rest.remove_suffix(1);
      if (digits_behind(rest) != count) return false;
      rest.remove_suffix(count);
    }
  }
  if (rest.empty() || !is_rotation_mark(rest.back())) return false;
  rest.remove_suffix(1);
  if (rest.empty()) return false;
  name = rest;
  return true;
}

// Drops the number of a rotation off the end, as in "system.log.2", but not that of an IP address.
bool drop_number(std::string_view& name) {
  const std::size_t digits = digits_behind(name);
  if (digits == 0 || digits > 3 || name.size() < digits + 2) return false;
  const std::string_view rest = name.substr(0, name.size() - digits);
  if (rest.back() != '.' || is_digit(rest[rest.size() - 2])) return false;
  name = rest.substr(0, rest.size() - 1);
  return true;
}

bool drop_ending(std::string_view& name) {
  for (const std::string_view ending :
       {".gz", ".bz2", ".xz", ".zst", ".zip", ".old", ".bak", ".current"}) {
    if (name.size() <= ending.size() || !name.ends_with(ending)) continue;
    name.remove_suffix(ending.size());
    return true;
  }
  return false;
}

}  // namespace

std::string without_rotation(const std::string& path) {
  const std::size_t slash = path.find_last_of('/');
  const std::size_t begin = slash == std::string::npos ? 0 : slash + 1;
  std::string_view name = std::string_view(path).substr(begin);
  while (drop_ending(name) || drop_date(name) || drop_number(name)) {
  }
  // "consul-20261104.log"
  const std::size_t dot = name.find_last_of('.');
  std::string_view stem = name.substr(0, dot);
  std::string_view ending = dot == std::string_view::npos ? "" : name.substr(dot);
  drop_date(stem);
  return path.substr(0, begin) + std::string(stem) + std::string(ending);
}

std::vector<std::vector<std::size_t>> rotated_together(const std::vector<std::string>& paths) {
  std::vector<std::vector<std::size_t>> out;
  std::map<std::string, std::size_t> places;
  for (std::size_t i = 0; i < paths.size(); ++i) {
    const auto [place, is_new] = places.emplace(without_rotation(paths[i]), out.size());
    if (is_new) out.emplace_back();
    out[place->second].push_back(i);
  }
  return out;
}

}  // namespace flatline::trace
