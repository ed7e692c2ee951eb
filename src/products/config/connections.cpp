// Finds the calls in a client's code that connect without a setting. It also follows each value
// through variables, to see whether a later assignment replaces the value.

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <string_view>

#include "base/words.hpp"
#include "config/hits.hpp"

namespace flatline::config {
namespace {

// "a.b" of "a.b.c"; empty for a name without a dot.
std::string_view object_of(std::string_view name) {
  const std::size_t dot = name.rfind('.');
  return name.substr(0, dot == std::string_view::npos ? 0 : dot);
}

// Why a call that does not name the setting may still pass it. Empty if the call cannot.
std::string why_hidden(const Call& call, const std::string& function, bool takes_uri) {
  constexpr int kMostUnnamed = 4;  // host, port, virtual host and credentials
  if (call.unpacks) return "may be among the arguments that * or ** gives to " + function;
  if (takes_uri && call.has_variable) return "may stand in the URI that " + function + " is given";
  return call.unnamed > kMostUnnamed ? "may be among the unnamed arguments of " + function : "";
}

// Describes how a function that makes a connection takes a setting, according to Way::names.
struct Signature {
  std::string setting;
  std::set<std::string> keys;     // The arguments that give the setting, in lower case.
  bool only_empty_calls = false;  // Only a call without any argument lacks the setting.

  [[nodiscard]] bool takes_uri() const {
    return !only_empty_calls && keys.begin()->find('?') != std::string::npos;
  }
};

class Connections {
 public:
  Connections(const Text& text, const Way& way, CallIndex& calls, std::vector<Hit>& hits)
      : text_(text), words_(text.words()), way_(way), calls_(calls), hits_(hits) {}

  // Adds a hit for each "silent" call, which connects without naming the setting.
  void add_silent() {
    std::map<std::string, Signature> signatures;  // by function
    for (const auto& [setting, name] : way_.names) {
      const auto argument = argument_named(name);
      if (!argument) continue;
      Signature& signature = signatures[argument->function];
      signature.setting = setting;
      if (argument->key) signature.keys.insert(lower_case(*argument->key));
      if (!argument->key) signature.only_empty_calls = true;
    }
    std::set<std::size_t> uris;
    for (const Hit& hit : hits_) {
      if (words_[hit.word].name.find_first_of("?&") != std::string::npos) uris.insert(hit.word);
    }
    for (const auto& [function, signature] : signatures) add_silent(function, signature, uris);
    std::ranges::stable_sort(hits_, {}, &Hit::word);
  }

  void drop_replaced() {
    // Each hit is followed to the end of the file, so their number is limited.
    constexpr std::size_t kMostFollowed = 200;
    for (const Hit& hit : hits_) setting_at_[hit.word] = hit.given.name;
    for (std::size_t i = 0; i < std::min(hits_.size(), kMostFollowed); ++i) follow(hits_[i]);
    std::erase_if(hits_, [](const Hit& hit) { return hit.given.name.empty(); });
  }

 private:
  void add_silent(const std::string& function, const Signature& signature,
                  const std::set<std::size_t>& uris) {
    const bool takes_uri = signature.takes_uri();
    const std::vector<Call>& calls = calls_.calls_of(function);
    std::set<std::string> with_uri;  // variables
    for (const std::size_t at : uris) with_uri.insert(assigned_at(text_, at));
    for (std::size_t c = 0; c < calls.size(); ++c) {
      const Call& call = calls[c];
      const Word& word = words_[call.word];
      const auto is_named = [&](const std::string& key) { return call.named.contains(key); };
      const bool is_it = word.text == function || word.text.ends_with("." + function);
      if (!is_it || call.is_quoted || std::ranges::any_of(signature.keys, is_named)) continue;
      const bool has_arguments = call.unnamed > 0 || call.unpacks || !call.named.empty();
      if (signature.only_empty_calls && has_arguments) continue;
      const auto uri = uris.upper_bound(call.word);
      const bool has_uri = uri != uris.end() && words_[*uri].line <= call.last_line &&
                           (c + 1 == calls.size() || *uri < calls[c + 1].word);
      const bool gets_uri =
          call.word + 1 < words_.size() && with_uri.contains(words_[call.word + 1].text);
      if (takes_uri && (has_uri || gets_uri)) continue;
      const std::string why = why_hidden(call, function, takes_uri);
      const Given given{signature.setting,
                        why.empty() ? "" : function,
                        text_.file(),
                        call.line,
                        !why.empty(),
                        0,
                        false,
                        why};
      hits_.push_back({given, call.word, word.scope, word.scope, word.arm, false, true, false});
      silent_calls_.insert(call.word);
    }
  }

  [[nodiscard]] bool lies_in(std::size_t inner, std::size_t outer) const {
    while (inner > outer) inner = text_.scopes()[inner].parent;
    return inner == outer;
  }

  // Whether this word begins the statement "name = 5". A keyword argument does not count.
  [[nodiscard]] bool is_statement(std::size_t at) const {
    const Word& word = words_[at];
    if (!word.begins || word.behind != '=' || word.is_quoted || at + 1 == words_.size())
      return false;
    const char before = at > 0 ? words_[at - 1].behind : ';';
    return before != '(' && before != ',' && words_[at + 1].behind != ',' &&
           words_[at + 1].behind != ')';
  }

  // The variable that holds the value: params in "params.heartbeat = 5" and in "params =
  // f(heartbeat=5)".
  [[nodiscard]] std::string holder_of(const Hit& hit) const {
    const Word& word = words_[hit.word];
    const bool is_key = !word.is_quoted && !silent_calls_.contains(hit.word);
    if (is_key && !object_of(word.text).empty()) return std::string(object_of(word.text));
    return is_key && is_statement(hit.word) ? word.text : assigned_at(text_, hit.word);
  }

  void follow(Hit& hit) const {
    const Word& own = words_[hit.word];
    std::set<std::string, std::less<>> holders{holder_of(hit)};
    holders.erase("");
    bool is_used = false;
    for (std::size_t at = hit.word + 1; at < words_.size() && !holders.empty(); ++at) {
      const Word& word = words_[at];
      const bool is_holder = holders.contains(word.text);
      if (word.is_quoted || (!is_holder && !holders.contains(object_of(word.text)))) continue;
      const auto setting = setting_at_.find(at);
      const bool is_read = setting != setting_at_.end() && setting->second == hit.given.name;
      const bool sets =
          is_read ? !is_holder || is_statement(at)
                  : word.behind == '=' && word.name.ends_with("." + lower_case(hit.given.name));
      if (sets) {
        // An assignment in another branch or function does not replace the value.
        if (!lies_in(word.scope, own.scope) && !lies_in(own.scope, word.scope)) continue;
        return replace(hit, at, is_read && !is_used && word.scope == own.scope);
      }
      if (is_holder && word.behind == '=') {
        if (is_statement(at) || word.joined) holders.erase(word.text);
      } else if (word.behind != '=') {
        is_used = true;
        // The value flows into another variable: params = f(url).
        if (std::string next = assigned_at(text_, at); is_holder && !next.empty())
          holders.insert(std::move(next));
      }
    }
  }

  void replace(Hit& hit, std::size_t by, bool is_sure) const {
    const bool is_same = by + 1 < words_.size() && words_[by + 1].text == hit.given.value;
    if (is_sure) {
      hit.given.name.clear();
    } else if (!hit.given.is_variable && !is_same) {
      hit.given.is_variable = true;
      hit.given.why_unknown = "may be replaced in line " + std::to_string(words_[by].line) +
                              " before a connection is made";
    }
  }

  const Text& text_;
  const std::vector<Word>& words_;
  const Way& way_;
  CallIndex& calls_;
  std::vector<Hit>& hits_;
  std::set<std::size_t> silent_calls_;             // words of the calls that lack the setting
  std::map<std::size_t, std::string> setting_at_;  // by word
};

}  // namespace

void follow_connections(const Text& text, const Way& way, CallIndex& calls,
                        std::vector<Hit>& hits) {
  if (hits.empty()) return;
  Connections connections(text, way, calls, hits);
  connections.add_silent();
  connections.drop_replaced();
}

}  // namespace flatline::config
