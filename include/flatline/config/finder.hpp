#pragma once
// Finds a product's settings in a configuration. Where they stand is told by the product's file
// (docs/reference/ADD-PRODUCT.md); only two syntaxes need a reader of their own.

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "flatline/config/text.hpp"

namespace flatline::config {

using Paths = std::vector<std::string>;
using Pairs = std::vector<std::pair<std::string, std::string>>;

enum class Syntax : std::uint8_t { any, haproxy, sentinel };
/// What a product makes of a unit behind a number that it counts in a unit of its own.
/// `needed`: programs differ, so a number without a unit is unknown.
enum class Units : std::uint8_t { refused, read, ignored, needed };
/// Whether a file is taken for this product if nobody names it; `last`: if it is no other's.
/// `beside`: it stays the file of any other product too, and that one comes first.
/// `along`: only if another way has found the product in this file or in one beside it.
enum class Guessed : std::uint8_t { yes, last, never, beside, along };

/// One way in which a product's settings are written down.
struct Way {
  Paths signs;   ///< A file that mentions one is the product's, even without a setting.
  Paths unless;  ///< It does not hold for a file that mentions one of these.
  Paths under;   ///< Where the settings stand; empty: anywhere.
  Pairs names;   ///< Other names of settings. One that begins with "/" is not `under` anything.
  Paths env;     ///< What the names of its environment variables begin with.
  Paths common;  ///< Settings whose names other products use too.
  bool each = false;       ///< Every block `under` has settings of its own.
  bool apart = false;      ///< So has every place at which a setting stands.
  Paths inside;            ///< Such a block counts only within one that has this in its head.
  Paths with, without;     ///< And only if that one, or else the block or the file, mentions one of
                           ///< these, or none.
  std::string largest;     ///< Of a block's values for this setting the largest counts.
  std::string not_behind;  ///< Behind this word a setting's name is that of another setting.
  Pairs not_simulated;     ///< Keys that change the verdict if they are above a number.
  std::string resets;      ///< A key that replaces all settings before it.
  Paths version;      ///< The release stands behind a word that ends so: in the name of an image.
  std::string nodes;  ///< Blocks that are one node each.
  Syntax syntax = Syntax::any;
  Units units = Units::refused;
  Guessed guessed = Guessed::yes;
  Pairs bare;           ///< The unit of a bare number, for settings that take any unit.
  Pairs defaults;       ///< Where a missing line means something else than the product's default.
  Pairs notes;          ///< A sentence for a file that mentions a path; "": for any file.
  std::string as;       ///< The settings are those of this product.
  Paths needs =
      {};  ///< It holds only for a file that mentions one of these ("/a": or is named so).
  Paths in_yaml = {};   ///< The same for YAML alone; the file's name counts too.
  Paths roles = {};     ///< What variables of Ansible and the like begin with: "patroni_".
  Paths unlike = {};    ///< A longer name with one of these in it is that of another setting.
  Paths includes = {};  ///< Words that bring in another file.
  Paths also_resets = {};  ///< Other spellings of `resets`.
  Paths whole_with = {};   ///< A time is a whole number with one of these units.
  Pairs unset = {};        ///< Values of a setting that stand for its default.
  Pairs same = {};         ///< A word, and the word of a setting that it is judged as.
  Pairs only = {};         ///< Keys that are no settings, with the values that are simulated.
  bool refuses_comments = false;  ///< In its own file, no comment may follow a value.
  bool refuses_both = false;      ///< A setting may not be both a flag and a variable.
  bool is_rooted = false;         ///< It reads `under` from the top of its file only.
  bool lacks_defaults = false;    ///< A missing setting is unknown, unless a release is named.
  bool has_release_zero = false;  ///< Its first releases begin with "0.".
  /// Values that cannot be judged, as "key=0" or "key>60", each with the reason.
  Pairs unknown = {};
  /// Each connection has its own value. In code, a line replaces an earlier one only if both set
  /// the same object, and a connection that sets nothing is a block too.
  bool by_line = false;
};

/// A setting to look for.
struct Wanted {
  std::string name;
  std::vector<std::string> words = {};  ///< What it can be, if it is no number.
  bool is_main = false;  ///< If a file lacks it, it may well stand in one that the file includes.
};

/// A setting as a file gives it.
struct Given {
  std::string name;
  std::string value;  ///< A number, with its unit if it has one; or what stands there instead.
  std::string file;
  int line = 0;
  bool is_variable = false;  ///< Something else fills it in.
  std::size_t branch = 0;    ///< Text::branch_of() its line.
  bool is_assumed = false;   ///< The line only suggests it.
  /// Why the value is unknown, if no variable is the cause: "stands in a branch of .if".
  std::string why_unknown = {};
  /// What the product expects in place of this line, if it would refuse the line.
  std::string refusal = {};
};

/// Traits that `check` knows: the one kind of failure that can be noticed, and a sentence.
inline constexpr const char* kOnlyCase = "only case";
inline constexpr const char* kRemark = "remark";

/// Settings that hold together.
struct Block {
  std::string name;  ///< "backend shop"; empty if the file has but one.
  std::string file;
  int line = 1;
  std::vector<Given> settings;
  /// What else its reader saw that matters to other layers: "on-marked-down".
  std::vector<Given> traits = {};

  /// Takes the place of one of the same name, unless a template chooses between the two.
  void set(const Given& given);
  [[nodiscard]] const Given* find(const std::string& setting) const;
};

struct Found {
  bool has_sign = false;  ///< A file shows that it is the product's.
  bool has_setting = false;
  bool has_own = false;       ///< A setting whose name no other product uses.
  std::vector<Block> blocks;  ///< Empty if the files have nothing that the product watches.
  std::vector<std::string> notes;
};

/// Whether the file mentions one of the words, or has it in its name.
bool is_marked(const Text& text, const Paths& words);

/// Reads the files as one configuration. Where they differ in a setting, each is a block. `others`
/// are the names of further files that were given and set nothing: to include one hides nothing.
Found find_settings(const std::vector<Text>& files, const Way& way,
                    const std::vector<Wanted>& wanted, const Paths& others = {});

}  // namespace flatline::config
