#pragma once
// The folder that --out fills with an answer, its page and its data.

#include <string>

#include "cli/core/deliver.hpp"

namespace flatline::cli {

/// Whether the folder is new, empty, or holds an answer of this kind, even an unfinished one.
bool takes_answer(const Delivery& delivery);

/// One problem for each of the user's files that the answer would overwrite.
Problems protected_files(const Delivery& delivery);

/// Throws Failure if the folder cannot take the answer, as far as that is known before the work.
void require_answer_folder(const Delivery& delivery);

/// Writes the files of an answer, of its page, and its document `json`. Gives the title of another
/// answer that it replaced; empty if there was none. Throws Failure.
std::string write_answer_folder(const std::vector<report::SideFile>& side_files,
                                std::vector<results::OwnFile> page, const std::string& json,
                                const Delivery& delivery);

}  // namespace flatline::cli
