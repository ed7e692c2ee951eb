#pragma once
// The answer of tune for scripts.

#include <nlohmann/json.hpp>
#include <string>

namespace flatline::study {

/// The document as text, with ten digits as in tables. The last digits depend on the machine's
/// mathematical library, and a browser has another one.
std::string json_text(nlohmann::ordered_json document);

}  // namespace flatline::study
