#pragma once
// Who wrote a file, as the rule of own_files.hpp needs to know it.

#include <string>
#include <string_view>

#include "file_list.hpp"
#include "flatline/results/own_files.hpp"

namespace flatline::results {

/// The origin of the file `name` in a folder that has this list.
Origin origin_in(const std::string& folder, const std::string& name, const FileList& list);

bool has_seal(std::string_view text);
/// `text` as it was before it was sealed.
std::string without_seal(std::string_view text);

}  // namespace flatline::results
