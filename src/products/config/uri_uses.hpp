#pragma once
// Decides whether code surely connects with a given URI. Code can replace a string in countless
// ways, so a URI counts as sure only if flatline can follow it all the way to the connection.

#include <cstddef>
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "config/tokens.hpp"
#include "config/value_flow.hpp"
#include "flatline/config/text.hpp"

namespace flatline::config {

/// What the code does with the strings that contain `part`, such as "heartbeat=".
class UriUses {
 public:
  UriUses(const Text& text, std::string_view part);
  UriUses(const UriUses&) = delete;
  UriUses& operator=(const UriUses&) = delete;

  /// Whether the program surely uses all such strings on this line. Always true for a data file.
  [[nodiscard]] bool is_sure(int line) const;
  /// The function that connects with all such strings of this line, in the same statement; empty
  /// if there is none.
  [[nodiscard]] std::string_view receiver_in(int line) const;

 private:
  /// Stands for all names with the same last part, such as "url" and "self.url".
  struct Variable {
    std::set<std::size_t> targets;          ///< The tokens at which the string is assigned.
    std::set<std::string_view> copies;      ///< The variables to which this one is copied.
    std::set<std::string_view> connectors;  ///< The functions that connect with this variable.
    bool is_read = false, is_doubted = false;
  };

  [[nodiscard]] std::optional<std::string_view> variable_of(const Destination& destination) const;
  void note(const Destination& destination);
  void follow(std::string_view name);
  [[nodiscard]] bool has_other_source(std::string_view name) const;
  [[nodiscard]] bool is_read_by_library(const Variable& variable) const;
  [[nodiscard]] bool ends_surely(const Destination& destination) const;

  std::vector<Token> tokens_;
  ValueFlow flow_{tokens_};
  std::map<std::string_view, std::vector<std::size_t>> mentions_;  // by the last part of the name
  std::map<std::string_view, Variable> variables_;
  std::vector<std::string_view> unfollowed_;
  std::set<std::string_view> named_in_strings_;
  // For each family of functions: the calls that are not known to receive the string.
  std::map<std::string_view, std::set<std::size_t>> other_calls_;
  bool has_connection_ = false;
  std::set<int> unsure_lines_;
  std::map<int, std::string_view> receivers_;  // by line
};

}  // namespace flatline::config
