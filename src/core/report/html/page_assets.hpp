#pragma once
// The style sheets and the script of pages. Their text is in the folder embedded/.

#include <string_view>

namespace flatline::report {

std::string_view page_css();

/// The style sheet of all charts: light, and dark where the reader's system asks for it.
std::string_view chart_css();

/// page.js without its JSDoc lines.
std::string_view page_script();

}  // namespace flatline::report
