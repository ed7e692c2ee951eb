#pragma once
// Charts as PNG or PDF, for places that take no SVG.

#include <string>
#include <vector>

#include "report/html/page_of_charts.hpp"
#include "results/own_files.hpp"

namespace flatline::cli {

/// Turns each SVG file of a page that was written into `folder` into a PNG beside it, if
/// rsvg-convert is installed (Debian: librsvg2-bin). Deletes the unchanged pictures of an earlier
/// page. Gives the paths of those that were made; one that fails is left out, or with `required`
/// throws Failure(kInputOutput).
std::vector<std::string> write_pngs(const std::string& folder, const results::Written& page,
                                    bool quiet, unsigned jobs = 1, bool required = false);

/// The charts of a sweep that get a PNG unasked, because a picture takes longer than many a sweep:
/// the main one, and those that have one already.
results::Written main_charts(const report::WrittenPage& page);

/// As write_pngs() for the files of `flatline figure`, as "png" or "pdf". The page's pictures stay.
std::vector<std::string> write_figure_pictures(const std::string& folder,
                                               const results::Written& figure,
                                               const std::string& format, bool quiet,
                                               bool required);

/// Where to get pictures, as the end of a refusal, if `format` is one for pictures; else empty.
std::string picture_hint(const std::string& format);

}  // namespace flatline::cli
