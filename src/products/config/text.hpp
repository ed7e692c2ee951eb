#pragma once
// A configuration of any syntax as words in nested blocks. YAML and JSON go through real parsers.
// In other syntaxes, braces, brackets, indentation and XML's properties make blocks, and comments
// and punctuation are dropped. docs/reference/CONFIGS.md has the rules.

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "flatline/base/result.hpp"

namespace flatline::config {

/// What a key of YAML or JSON is set to.
enum class Holds : std::uint8_t {
  unparsed,   ///< The word is no such key.
  nothing,    ///< null, or an empty text
  text,       ///< A string, whose words follow the key.
  number,     ///< A number without quotes, to be read by YAML's rules.
  block,      ///< A mapping or a list.
  reference,  ///< A tag such as !Ref, or an alias without an anchor.
};

struct Word {
  std::string text;
  std::string name;  ///< In lower case, without the dashes of a flag or the -D of a JVM.
  int line = 0;
  std::size_t scope = 0;
  bool begins = false;   ///< It is the first of its line or statement.
  bool joined = false;   ///< Only blanks stand between it and the word before.
  bool assigns = false;  ///< = or : follows.
  Holds holds = Holds::unparsed;
  char behind = 0;  ///< The punctuation after the word; '#' for a comment of any kind.
  bool is_quoted = false;
  bool is_in_string = false;  ///< It is a part of a string of YAML or JSON, and no key.
  bool is_prose = false;      ///< It stands in a sentence, so find() and mentions() pass it over.
  bool is_directive = false;  ///< It is a control tag of a template: "{% if x %}".
  /// Equal for the words of one line. Unlike `line`, it also distinguishes the lines within a
  /// string.
  std::size_t row = 0;
  std::size_t arm = 0;      ///< An index into Text::arms().
  std::string scalar = {};  ///< The beginning of the text that a key holds.
};

/// One branch of a condition or a loop, in a template or a script. Arm 0 is the whole file.
struct Arm {
  std::size_t parent = 0;
  std::size_t choice = 0;  ///< The first arm of its condition.
  bool is_else = false;    ///< It is taken if no other arm of its condition is.
};

/// A text of several lines within YAML or JSON, such as a file in a ConfigMap.
struct Embedded {
  std::string text;
  int line = 1;  ///< The file's line on which the text begins.
  /// The file's line on which the text ends. A quoted text may hold more lines than it spans.
  int last_line = 1;
};

/// A block. The first one is the whole file, and its own parent.
struct Scope {
  std::string name;   ///< As Word::name; empty for an item of a list.
  std::string title;  ///< All words of its head: "vrrp_instance VI_1".
  std::size_t parent = 0;
  int line = 1;
  std::size_t first = 0, end = 0;  ///< The range of its words, including those of inner blocks.
  bool is_file = false;            ///< It is a text of several lines within YAML or JSON.
};

class Text {
 public:
  static constexpr std::size_t kMostBytes = std::size_t{4} << 20;
  static constexpr std::size_t kMostDepth = 200;

  /// Fails if the content is no text or exceeds the limits. The problem names `file`.
  static Result<Text> read(std::string_view content, const std::string& file);

  [[nodiscard]] const std::string& file() const { return file_; }
  /// All of the file, for a syntax that has a reader of its own.
  [[nodiscard]] const std::string& content() const { return content_; }
  [[nodiscard]] const std::vector<Word>& words() const { return words_; }
  [[nodiscard]] const std::vector<Scope>& scopes() const { return scopes_; }

  [[nodiscard]] const std::vector<Arm>& arms() const { return arms_; }
  /// In the order of the file. Empty unless is_parsed().
  [[nodiscard]] const std::vector<Embedded>& embedded() const { return embedded_; }
  /// Whether a parser of YAML or JSON has read it.
  [[nodiscard]] bool is_parsed() const { return is_parsed_; }
  /// Whether it is YAML, or a template for that, and no JSON.
  [[nodiscard]] bool is_yaml() const { return is_yaml_; }
  /// Whether its name says that it is in a programming language.
  [[nodiscard]] bool is_code() const;
  /// The parse error of a file that is named as YAML or JSON and is no template; otherwise empty.
  [[nodiscard]] const std::string& flaw() const { return flaw_; }
  [[nodiscard]] int flaw_line() const { return flaw_line_; }

  /// A word that ends a path, and the block around the whole path.
  struct Match {
    std::size_t word = 0, outer = 0;
  };
  /// The words at a path such as "totem.token", whether it is written with dots or as blocks, in
  /// the order of the file. It may begin with "^." (at the top) or "*." (after any prefix).
  /// Only words within the block `scope` count.
  [[nodiscard]] std::vector<Match> find(std::string_view path, std::size_t scope = 0) const;
  /// The blocks at such a path.
  [[nodiscard]] std::vector<std::size_t> blocks(std::string_view path) const;
  /// Whether the path of some word in the block contains `path`. A "*" at either end stands for
  /// the rest of a word, and so does what follows a last "_".
  [[nodiscard]] bool mentions(std::string_view path, std::size_t scope = 0) const;
  /// The words that mention such a path.
  [[nodiscard]] std::vector<std::size_t> mentioning(std::string_view path) const;
  /// The keys in the block whose letters_of() are these, or end with them.
  [[nodiscard]] std::vector<std::size_t> keys_spelt(const std::string& letters, bool has_any_prefix,
                                                    std::size_t scope) const;
  /// Whether the arm `inner` is `outer`, or lies in it.
  [[nodiscard]] bool lies_in(std::size_t inner, std::size_t outer) const;
  /// The number of "else" and "elif" directives above this line.
  [[nodiscard]] std::size_t branch_of(int line) const;

 private:
  void index();
  [[nodiscard]] bool ends_path(std::string_view name, std::size_t& scope,
                               std::string_view path) const;
  [[nodiscard]] std::string path_of(std::size_t word) const;

  std::string file_, content_;
  std::vector<Word> words_;
  std::vector<Scope> scopes_;
  std::map<std::string, std::vector<std::size_t>, std::less<>> by_last_part_, keys_by_letters_;
  std::vector<int> branch_lines_;
  std::string paths_;  // of the whole file
  std::vector<Arm> arms_;
  std::vector<Embedded> embedded_;
  bool is_parsed_ = false, is_yaml_ = false;
  std::string flaw_;
  int flaw_line_ = 0;
};

/// "a.conf" of "etc/a.conf".
std::string_view without_folders(std::string_view path);

}  // namespace flatline::config
