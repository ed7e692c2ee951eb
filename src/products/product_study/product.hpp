#pragma once
// Commands take a product ("kubernetes") in place of a scenario file, and the product's own
// settings in --set and --axis. `set` is always what the user gave to --set: KEY=VALUE each.

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "flatline/scenario/target.hpp"
#include "report/html/page_of_charts.hpp"
#include "systems/system.hpp"

namespace flatline::study {

/// Whether `input` names a product, and no file of that name is there.
bool is_system(const std::string& input);

/// The product of that name, or the one that the file of that name describes. Throws Failure:
/// kUsage for an unknown name, kInputOutput if the file cannot be read, kInvalid if it is wrong.
systems::System system_named(const std::string& name);

/// The path of the file that the user means (found_file); pipes and "-" are files. Throws
/// Failure(kInputOutput) if there is none, with the nearest name of a product or scenario.
std::string require_input(const std::string& input);

/// Whether only the product's relative ("formerly" in its file) has this setting.
bool is_of_relative(const systems::System& system, const std::string& key);
/// Throws Failure(kUsage), which names the relative, if one of `texts` (KEY=VALUE) is of it.
void require_own_settings(const systems::System& system, const std::string& option,
                          const std::vector<std::string>& texts);

/// The product with those of its own settings that are in `set`. They are taken out of it; what is
/// left is for the scenario. Throws Failure(kUsage).
systems::System with_settings(const systems::System& system, std::vector<std::string>& set);

/// The names of all its own settings.
std::vector<std::string> setting_names(const systems::System& system);

/// The setting by which the product sets a place of its scenario; empty if none does.
std::string own_name(const systems::System& system, const std::string& place);

/// What of `set` is none of the product's own settings, but changes its scenario.
std::vector<std::string> set_besides(const systems::System& system,
                                     const std::vector<std::string>& set);

/// Sentences: what the product's file takes for granted, and what the user set (set_besides).
std::string assumptions(const systems::System& system, const std::vector<std::string>& besides);

/// The file that tells of the user's own cluster, and the command that makes it, if one must.
struct OwnRecord {
  std::string file, command;
};
OwnRecord own_record(const systems::System& system);

/// "Before you change it: ..."; empty if its file advises nothing.
std::string advice_of(const systems::System& system);

/// What to check before a setting is changed, and what a false alarm does: sentences for a page.
std::vector<std::string> cure_of(const systems::System& system);

/// Adds the lines to paste to a page, a block for each file. `comment` stands above the first.
void add_lines_to_paste(const systems::System& system, const std::vector<std::string>& comment,
                        report::ChartPage& page);

/// What every answer on a product tells scripts, as a JSON object: the lines to paste, the rollout
/// and the cure.
std::string product_json(const systems::System& system, const std::vector<std::string>& comment);

/// "Rollout: ..."; empty if the nodes of the product need not agree on a value.
std::string rollout_of(const systems::System& system);

/// Throws Failure(kUsage) if a setting of the product decides this place of the scenario: the user
/// has to change that setting, or what is said of the product would be wrong. `option` and `text`
/// are what the user wrote: "--set", "timeout=5s".
void require_own_name(const systems::System& system, const std::string& place,
                      const std::string& option, const std::string& text);

/// The KEY with which --set changes what the user calls `name`, in the product or scenario `input`;
/// empty if there is none.
std::string set_by(const std::string& input, const std::string& name);

/// The product whose scenario the axis can change. An axis over pause_every or pause_length
/// replaces the machines, as --set does. Throws Failure(kUsage).
systems::System prepared_for(const systems::System& system, const std::string& axis);

/// Translates an --axis over a setting of the product into one over the place in the scenario that
/// it decides; any other stays as it is. Throws Failure(kUsage) if it decides several places.
std::string scenario_axis(const systems::System& system, const std::string& axis);

/// A sentence if the values of such an axis would change other settings too, which a sweep leaves
/// as they are; else empty.
std::string left_behind_by(const systems::System& system, const std::string& axis);

/// The steps from a crash until the product has acted, as text; empty if its file names none.
std::string chain_text(const systems::System& system, std::size_t width);

}  // namespace flatline::study
