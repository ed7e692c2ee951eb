#pragma once
// What `check` found, for people: the verdict in a sentence (words.cpp), and the screen around it
// (screen.cpp).

#include <string>
#include <vector>

#include "check/finding.hpp"
#include "tune/output/advice_words.hpp"

namespace flatline::study {

/// "cannot_tell"
const char* name_of(Promise promise);

/// "99.9 %"; empty for a mean.
std::string share_of_crashes(const scenario::Target& target);

/// "a, b, c and 9 more"
std::string some_of(std::vector<std::string> names);

/// Whether --set gives the value of this setting.
bool is_set(const CheckRequest& request, const std::string& name);

/// A setting, its value, and the source of that value.
struct ShownSetting {
  enum class Source { given, assumed, by_default };
  std::string name, value, from;
  Source source = Source::given;
  bool is_known = true;
};
std::vector<ShownSetting> settings_of(const CheckRequest& request, const Setup& setup);

/// The names of the settings that neither the file nor --set has.
std::vector<std::string> defaults_of(const CheckRequest& request, const Setup& setup);

/// The sentences on what is not simulated, but matters under the faults that were asked about.
std::vector<std::string> gaps_of(const Finding& finding);

/// The settings that an answer names: those that changed, else the dial and those that operators
/// turn with it.
std::vector<std::string> named_settings(const Finding& finding);

/// The value as the file has it, even if the product adjusts it.
NamedValue asked_value(const Setup& setup, const std::string& name);

/// The line that a finding cites: that of an unknown value, else of the change, of the dial, or of
/// any setting. If the block has no setting, only `file` and `line` are set.
config::Given line_of(const Finding& finding);

/// The figure of a target and its limit, as a part of a sentence.
std::string clause_of(const Advice& advice, std::size_t target);

/// "Broken: " and the reason.
std::string verdict_sentence(Promise promise, bool is_excused, const std::string& reason);

/// In a table: "cannot tell", "no worse".
const char* verdict_word(Promise promise, bool is_excused);

/// The verdict with its reason. Where there are several products, it names this one.
std::string sentence_of(const CheckRequest& request, const Finding& finding,
                        const std::string& product = {});

/// An empty page of `check`.
report::ChartPage page_of_check(const std::string& title);

/// The summary, and then the closing.
std::vector<std::string> sentences_in(const report::ChartPage& page);

/// Fills the page. Returns all its sentences, also those that moved to the details. `record` may be
/// null.
std::vector<std::string> write_screen(const CheckRequest& request,
                                      const Configuration& configuration, const Record* record,
                                      const std::vector<Finding>& findings,
                                      report::ChartPage& page);

}  // namespace flatline::study
