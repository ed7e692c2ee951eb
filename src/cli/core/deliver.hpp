#pragma once
// The one way in which an answer reaches who asked: --format, --html, --out and --quiet mean the
// same for every command.

#include <boost/program_options.hpp>
#include <string>
#include <vector>

#include "cli/core/file_options.hpp"
#include "report/answer.hpp"

namespace flatline::cli {

struct Delivery {
  std::string format;                    ///< "table", "json", "ndjson", "csv" or "markdown"
  std::string html;                      ///< A file for the page; empty: none.
  std::string out;                       ///< A folder for everything; empty: none.
  std::string document = "answer.json";  ///< What the answer is called there.
  bool quiet = false;                    ///< Data only.
  std::vector<std::string> side_files;   ///< The files in `out` that are known before the work.
  std::vector<NamedPath> named;          ///< The other files of the command line.
  bool has_why = false;                  ///< The command takes --why.
  bool tells_why = false;                ///< The details follow the answer.
  const report::ChartPage* screen = nullptr;  ///< What a terminal shows, if not the whole page.
};

/// Adds --format, --html, --out and --quiet.
void add_delivery_options(boost::program_options::options_description& options);

/// What they say. Checks them before any work is done: throws Failure(kUsage) for an unknown
/// format, Failure(kInputOutput) for a page or a folder that cannot be written.
Delivery delivery_of(const boost::program_options::variables_map& values,
                     std::vector<std::string> side_files = {});

/// Says where the pages were written, and which answer they `replaced`, if any.
void remark_on_pages(const Delivery& delivery, const std::string& replaced);

/// Prints the answer, writes its files, and gives the exit code.
int deliver(const report::Answer& answer, const Delivery& delivery);

}  // namespace flatline::cli
