#pragma once
// Keeps the defaults that an earlier edition gave the scenario of a results folder.

#include <string>

#include "flatline/scenario/document.hpp"

namespace flatline::loading {

/// A scenario.json in the folder of an earlier edition keeps the defaults that it had there. Any
/// other document stays as it is.
scenario::Document with_earlier_defaults(scenario::Document document, const std::string& path);

}  // namespace flatline::loading
