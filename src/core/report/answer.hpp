#pragma once
// What a study found, in every form that someone may want: the command line delivers one of them
// and knows nothing of what was studied. A simulation leaves a results folder instead.

#include <cstdint>
#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "results/table.hpp"

namespace flatline::report {

/// A file that belongs to an answer.
struct SideFile {
  std::string name;
  std::string text;
};

struct Answer {
  ChartPage page;       ///< For people: on a terminal and in Markdown its words and tables.
  results::Table rows;  ///< For scripts.
  std::string json;     ///< A document that says more than the rows, ending in "\n"; may be empty.
  std::string ndjson;   ///< Where it says more than the rows, as `json` does; may be empty.
  std::vector<SideFile> files;       ///< Lie beside the page if a folder is asked for.
  std::vector<std::string> remarks;  ///< How it was found: a sentence each, beside the data.
  bool targets_met = true;           ///< Also where nothing was asked.
};

}  // namespace flatline::report
