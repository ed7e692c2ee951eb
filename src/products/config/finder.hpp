#pragma once
// Finds a product's settings in configuration files. The product's file says where they stand
// (docs/reference/CONFIGS.md). Only HAProxy and Sentinel need readers of their own.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "config/text.hpp"

namespace flatline::config {

using Paths = std::vector<std::string>;
using Pairs = std::vector<std::pair<std::string, std::string>>;

enum class Syntax : std::uint8_t { any, haproxy, sentinel };
/// How a product treats a unit after a number whose unit it fixes itself. `needed`: programs
/// differ, so a number without a unit is unknown.
enum class Units : std::uint8_t { refused, read, ignored, needed };
/// Whether a way is tried when the user names no product. `last`: only if the file belongs to no
/// other product. `beside`: the file may belong to another product too, which comes first. `along`:
/// only if another way has found the product in this file or in a neighbouring one.
enum class Guessed : std::uint8_t { yes, last, never, beside, along };

/// The settings of a file that mentions one of `in`, and none of `unless`, may have no effect if
/// any file gives a key that ends with one of `keys` a value that contains one of `values`.
struct Disuse {
  Paths in, unless, keys, values;
  std::string why;
};

/// What a key that is not simulated can do: let a crash be detected later, let a pause or a loss
/// raise a false alarm sooner, do either, keep the simulated failure from being noticed at all,
/// spare false alarms, or nothing that changes a verdict.
enum class Effect : std::uint8_t { slower, sooner, both, blind, spare, nothing };

/// Keys that switch on something that is not simulated.
struct Unsimulated {
  Paths keys;  ///< Conditions, each of which begins with its key.
  Effect effect = Effect::both;
  std::string why;    ///< Follows the key in a sentence: "only connects". Empty: it is not named.
  Paths unless = {};  ///< The keys are harmless in a block that meets one of these.
  Paths unsure = {};  ///< In such a block, a blind check may notice the failure after all.
};

/// One way in which a product's settings are written down. condition.hpp evaluates its conditions.
struct Way {
  Paths signs;   ///< A file that meets one of these is the product's, even without a setting.
  Paths unless;  ///< The way does not apply to a file that meets one of these.
  Paths under;   ///< The paths above the settings; empty: anywhere.
  Pairs names;   ///< Other names of settings. One that begins with "/" is not `under` anything.
  Paths env;     ///< Prefixes of the product's environment variables.
  Paths common;  ///< Settings whose names other products use too.
  bool each = false;   ///< Each block at an `under` path has its own settings.
  bool apart = false;  ///< Each place that has a setting is a block of its own.
  Paths inside;        ///< A block counts only inside one with such a word in its head.
  /// The `inside` block, or else the block or the file, must meet one of `with` and none of
  /// `without`.
  Paths with, without;
  std::string largest;     ///< A setting whose largest value in a block counts.
  std::string not_behind;  ///< After this word, a setting's name means another setting.
  std::string resets;      ///< A key that replaces all settings before it.
  Paths version;           ///< Endings of the image names that the release follows.
  std::string nodes;       ///< Blocks that are one node each.
  Syntax syntax = Syntax::any;
  Units units = Units::refused;
  Guessed guessed = Guessed::yes;
  Pairs bare;              ///< The unit of a bare number, for settings that take any unit.
  Pairs defaults;          ///< Values for a missing line that differ from the product's defaults.
  Pairs notes;             ///< A condition, and a note for files that meet it.
  std::string as;          ///< The product whose settings are read instead.
  Paths needs = {};        ///< The way applies only to a file that meets one of these.
  Paths in_yaml = {};      ///< Like `needs`, but only for YAML. The file's name counts too.
  Paths roles = {};        ///< Prefixes of variables in Ansible roles and the like: "patroni_".
  Paths unlike = {};       ///< A longer name that contains one of these is another setting.
  Paths includes = {};     ///< Words that include another file.
  Paths also_resets = {};  ///< Other spellings of `resets`.
  Paths whole_with = {};   ///< A time is a whole number with one of these units.
  Paths lacks_defaults = {};  ///< These are unknown if missing, unless a release is named.
  Pairs unset = {};           ///< Values of a setting that stand for its default.
  Pairs same = {};            ///< A word, and the known value that it is judged as.
  Pairs only = {};            ///< Keys that are no settings, with the values that are simulated.
  bool refuses_comments = false;  ///< No comment may follow a value in the product's own file.
  bool refuses_both = false;      ///< A setting may not be both a flag and a variable.
  bool is_rooted = false;         ///< The product reads `under` only at the top level.
  bool is_fallback = false;       ///< The way counts only if the ways above find nothing.
  bool has_release_zero = false;  ///< The product's first releases begin with "0.".
  /// Values that cannot be judged, as "key=0" or "key>60", each with the reason.
  Pairs unknown = {};
  /// Each connection has its own value. In code, a line replaces an earlier one only if both set
  /// the same object, and a connection that sets nothing is a block too.
  bool by_line = false;
  Pairs off = {};       ///< Values that turn the detection off; "" stands for a missing line.
  Paths sections = {};  ///< Keys that begin the settings for some peers; with "*", for all.
  Paths traits = {};    ///< Keys of a block that relations ask for.
  Disuse disuse = {};
  Pairs implies = {};  ///< "name=value" of a parameter, and a word by which a block implies it.
  std::string largest_default = {};  ///< What counts for each name of `largest` that a block lacks.
  std::vector<Unsimulated> unsimulated = {};
  /// If there are any, a block of `each` may have no other keys than these and the ones above.
  Paths harmless = {};
};

/// A setting to look for.
struct Wanted {
  std::string name;
  std::vector<std::string> words = {};  ///< The allowed words, if the setting is no number.
  /// The product's main setting. If a file lacks it, an included file may have it.
  bool is_main = false;
};

/// A setting as a file gives it.
struct Given {
  std::string name;
  std::string value;  ///< A number with its unit, if any; or the text that stands in its place.
  std::string file;
  int line = 0;
  bool is_variable = false;  ///< The value is unknown, as with a variable.
  std::size_t branch = 0;    ///< Text::branch_of() its line.
  bool is_assumed = false;   ///< The value is inferred from the line, not stated.
  /// Why the value is unknown, if no variable is the cause: "stands in a branch of .if".
  std::string why_unknown = {};
  /// What the product expects in place of this line, if it would refuse the line.
  std::string refusal = {};
  bool may_hide_others = false;  ///< What hides this value, such as an include, may set others too.
  bool is_other_mode = false;    ///< The line chooses a mode that is not simulated.
  bool is_off = false;           ///< The value turns the detection off.
};

/// Names of traits that `check` knows: the only kind of failure that the block's checks can notice,
/// and a remark for the user.
inline constexpr const char* kOnlyCase = "only case";
inline constexpr const char* kRemark = "remark";
/// The trait of a block that implies a value, which is "name=value".
inline constexpr const char* kImplied = "implied";

/// A key of a file that can change the verdict, and is not simulated.
struct UnreadKey {
  std::string key, value, why, file;
  int line = 0;
  Effect effect = Effect::both;

  /// Whether the other is the same key with the same value, wherever it stands.
  [[nodiscard]] bool is_like(const UnreadKey& other) const {
    return key == other.key && value == other.value && effect == other.effect;
  }
};

/// Settings that apply together, such as those of one backend.
struct Block {
  std::string name;  ///< "backend shop"; empty if the file has only one block.
  std::string file;
  int line = 1;
  std::vector<Given> settings;
  /// Other findings of the reader that matter to other layers: "on-marked-down".
  std::vector<Given> traits = {};
  std::vector<UnreadKey> unread = {};

  /// Replaces a setting of the same name. If the two differ and stand in different branches of a
  /// template, the setting becomes unknown.
  void set(const Given& given);
  [[nodiscard]] const Given* find(const std::string& setting) const;
};

struct Found {
  bool has_sign = false;  ///< A file shows that it is the product's.
  bool has_setting = false;
  bool has_own = false;       ///< A setting was found whose name no other product uses.
  std::vector<Block> blocks;  ///< Empty if the files have nothing that the product watches.
  std::vector<std::string> notes;
};

/// Whether the file mentions one of the words, or has it in its name.
bool is_marked(const Text& text, const Paths& words);

/// Reads the files as one configuration. If they disagree on a setting, each file gives its own
/// block. `others` names further files that were given and set nothing, so an include of one of
/// them hides no setting.
Found find_settings(const std::vector<Text>& files, const Way& way,
                    const std::vector<Wanted>& wanted, const Paths& others = {});

}  // namespace flatline::config
