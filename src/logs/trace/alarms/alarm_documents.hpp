#pragma once
// Reads JSON and YAML files of any size, with one document or several in a row.

#include <cstddef>
#include <cstdint>
#include <functional>
#include <nlohmann/json_fwd.hpp>
#include <string_view>
#include <vector>

#include "trace/text/line_reader.hpp"

namespace flatline::trace {

/// A list of numbers, or a list of such lists, row after row. Any other value becomes NaN.
struct NumberRows {
  std::vector<double> all;
  std::size_t rows = 0;  ///< 0 if the list has no lists in it.
  bool is_even = true;   ///< All rows have the same length.
};

struct DocumentObject {
  const nlohmann::json& fields;
  /// The line of its message, else its first line. 0 if it stands far into a long line.
  std::int64_t line = 0;
  /// Samples would need too much memory as JSON values. So `fields` has null in place of a list
  /// called "value", "values" or "timestamps", and these point to the last such lists read.
  const NumberRows* values = nullptr;
  const NumberRows* timestamps = nullptr;
};
/// Returns true if it has consumed the object. The enclosing object then lacks it.
using TakeObject = std::function<bool(const DocumentObject&)>;

struct DocumentsRead {
  std::int64_t left_out = 0;  ///< Lines of other text before the documents and between them.
  bool is_cut = false;        ///< The file ends within the last document.
};

/// Calls `take` with every object, the inner ones first. Fails, with file and line, on what cannot
/// be read or is no JSON, and on an object that needs more than 200 MiB.
Result<DocumentsRead> read_documents(LineReader lines, const TakeObject& take);

/// A sample as Prometheus writes it; NaN if the text is no number.
double sample_value(std::string_view text);

/// The text of a field; empty if there is none.
std::string_view text_in(const nlohmann::json& object, std::string_view name);

Problem document_problem(const std::string& path, std::int64_t line, std::string message,
                         std::string expected);

/// The error for a record that exceeds the memory limit of its reader.
Problem too_large(const std::string& path, std::int64_t line = 0);
inline constexpr std::size_t kMostDocumentBytes = std::size_t{200} << 20;

/// Calls `take` with every mapping, the inner ones first, as read_documents() does for JSON.
/// Fails, with file and line, on invalid YAML, on an alias, and on an object that is too large or
/// too deeply nested. A file that is cut off is read as far as it goes.
Result<DocumentsRead> read_yaml(LineReader lines, const TakeObject& take);

}  // namespace flatline::trace
