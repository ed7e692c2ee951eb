// Reads haproxy.cfg, and finds the settings of each server that has a health check.

#include <algorithm>
#include <array>
#include <limits>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/text.hpp"
#include "base/words.hpp"
#include "config/haproxy_lines.hpp"
#include "config/syntaxes.hpp"

namespace flatline::config {
namespace {

using HaproxyWords = std::vector<HaproxyWord>;

// Server options that take a value. The value is skipped, because it may look like an option.
constexpr auto kWithValue = std::to_array<std::string_view>({"addr",
                                                             "agent-addr",
                                                             "agent-inter",
                                                             "agent-port",
                                                             "agent-send",
                                                             "alpn",
                                                             "ca-file",
                                                             "check-alpn",
                                                             "check-sni",
                                                             "ciphers",
                                                             "ciphersuites",
                                                             "cookie",
                                                             "crl-file",
                                                             "crt",
                                                             "downinter",
                                                             "error-limit",
                                                             "fall",
                                                             "fastinter",
                                                             "id",
                                                             "init-addr",
                                                             "inter",
                                                             "max-reuse",
                                                             "maxconn",
                                                             "maxqueue",
                                                             "minconn",
                                                             "namespace",
                                                             "observe",
                                                             "on-error",
                                                             "on-marked-down",
                                                             "on-marked-up",
                                                             "pool-max-conn",
                                                             "port",
                                                             "proto",
                                                             "redir",
                                                             "resolve-opts",
                                                             "resolve-prefer",
                                                             "resolvers",
                                                             "rise",
                                                             "slowstart",
                                                             "sni",
                                                             "source",
                                                             "ssl-max-ver",
                                                             "ssl-min-ver",
                                                             "track",
                                                             "verify",
                                                             "verifyhost",
                                                             "weight"});
constexpr auto kWithoutServers =
    std::to_array<std::string_view>({"global", "frontend", "peers", "resolvers", "ring", "mailers",
                                     "log-forward", "program", "userlist", "cache", "http-errors"});
// Checks that need an answer from the server's program, and not only from its kernel.
constexpr auto kApplicationChecks = std::to_array<std::string_view>(
    {"httpchk", "smtpchk", "mysql-check", "pgsql-check", "redis-check", "ldap-check",
     "ssl-hello-chk", "spop-check", "external-check"});
constexpr auto kServerSettings =
    std::to_array<std::string_view>({"inter", "fall", "rise", "fastinter", "downinter"});
// The setting that stands for options that a template inserts. They may set anything.
constexpr const char* kInserted = "<<";

// HAProxy reads the digits and the first letters of a unit. Further letters cause only a warning.
void read_time(Given& given) {
  const std::size_t digits =
      std::min(given.value.size(), given.value.find_first_not_of("0123456789"));
  const std::string behind = given.value.substr(digits);
  const std::string unit =
      behind.substr(0, behind.starts_with("ms") || behind.starts_with("us") ? 2 : 1);
  const auto number = parse_count(given.value.substr(0, digits));
  constexpr std::array<std::string_view, 7> kUnits{"", "us", "ms", "s", "m", "h", "d"};
  if (!number.ok() || !is_keyword(kUnits, unit)) {
    given.refusal = "a whole number with us, ms, s, m, h or d, such as 1500ms";
  } else if (unit == "us") {
    constexpr std::int64_t kInMs = 1000;
    given.value = std::to_string(number.value() / kInMs + (number.value() % kInMs > 0 ? 1 : 0));
  } else {
    given.value = given.value.substr(0, digits) + unit;
  }
}

// HAProxy reads the leading digits of a count, and ignores the rest.
void read_count(Given& given) {
  const std::size_t digits = given.value.find_first_not_of("0123456789");
  if (digits > 0) given.value = given.value.substr(0, digits);
}

// The values that the lines so far have set. A line in a branch may or may not take effect.
class Assignments {
 public:
  // An empty value unsets the setting.
  void assign(const Given& given, const Branches& branches) {
    constexpr std::size_t kMost = 16;
    std::vector<Line>& lines = by_name_[given.name];
    std::erase_if(lines, [&](const Line& one) { return lies_within(one.branches, branches); });
    if (lines.size() == kMost) lines.erase(lines.begin());
    lines.push_back({given, branches});
  }

  void take_all_back(const Branches& branches) {
    for (const auto& [name, lines] : by_name_) {
      Given none = lines.back().given;
      none.value = none.refusal = "";
      none.is_variable = false;
      assign(none, branches);
    }
  }

  // The value that applies to a line in `branches`.
  [[nodiscard]] std::optional<Given> find(const std::string& name, const Branches& branches) const {
    const auto lines = by_name_.find(name);
    if (lines == by_name_.end()) return std::nullopt;
    std::optional<Given> out;
    std::vector<std::string> values;
    bool is_decided = false;
    for (auto one = lines->second.rbegin(); one != lines->second.rend() && !is_decided; ++one) {
      if (exclude_each_other(one->branches, branches)) continue;
      is_decided = lies_within(branches, one->branches);
      if (!std::ranges::contains(values, one->given.value))
        values.insert(values.begin(), one->given.value);
      if (!out || out->value.empty()) out = one->given;
    }
    if (!out || out->value.empty()) return std::nullopt;
    if (is_decided && values.size() == 1) return out;
    std::erase(values, "");
    out->value = joined(values, " or ");
    out->is_variable = true;
    out->why_unknown = "stands in a branch, which may or may not be taken";
    return out;
  }

 private:
  struct Line {
    Given given;
    Branches branches;
  };
  std::map<std::string, std::vector<Line>> by_name_;
};

class HaproxyReader {
 public:
  HaproxyReader(const Way& way, const std::vector<Wanted>& wanted) : way_(way), wanted_(wanted) {}

  void read(const std::string& file, const Embedded& part) {
    file_ = file;
    for (const HaproxyLine& line : haproxy_lines(part.text, part.line, choices_)) {
      line_ = std::min(line.number, part.last_line);
      read_line(line.words);
    }
  }

  std::vector<Block> blocks() && {
    end_section();
    // A backend may exist only for its checks, while another one tracks it and has the sessions.
    for (Block& block : checked_) {
      const auto action = of_trackers_.find(block.name.substr(block.name.find(' ') + 1));
      if (action != of_trackers_.end()) block.traits.push_back(action->second);
    }
    // Without any checked server, the defaults are judged.
    return checked_.empty() ? std::move(without_servers_) : std::move(checked_);
  }

 private:
  enum class Section { none, other, defaults, backend };
  struct Server {
    Assignments options;
    Branches branches;
    std::string file;
    int line = 0;
    std::string name = {};
  };

  void read_line(const HaproxyWords& words) {
    const std::string& keyword = words.front().text;
    // HCL, TOML and nginx have the keys "backend", "listen" and "server" too.
    if (words.size() > 1 && (words[1].text.starts_with('=') || words.back().text == "{")) return;
    if (keyword == "defaults" || keyword == "backend" || keyword == "listen")
      return begin_section(words);
    if (is_keyword(kWithoutServers, keyword) && (words.size() <= 2 || keyword == "frontend")) {
      end_section();
      // "global" in a later file begins a separate configuration.
      if (keyword == "global" && defaults_file_ != file_ && !checked_.empty()) last_defaults_ = {};
      section_ = Section::other;
    }
    if (section_ == Section::other) return;
    if (keyword == "default-server") {
      if (head_.file.empty()) head_ = {"", file_, line_, {}};
      read_options(words, 1, now_);
    } else if (keyword == "server" || keyword == "server-template") {
      read_server(words, keyword == "server" ? 2 : 3);
    } else if (words.front().has_variable && section_ != Section::none) {
      note_insertion(words.front(), now_);
    } else if (words.size() > 1 && section_ != Section::none) {
      read_of_section(words);
    } else if (keyword == "disabled") {
      set("disabled", words.front(), now_);
    }
  }

  void read_server(const HaproxyWords& words, std::size_t address) {
    // A template may give the name and the address at once.
    if (words.size() < 2 || (words.size() <= address && !words.back().has_variable)) return;
    while (address > 1 && (address >= words.size() || words[address].text == "check")) --address;
    const std::string& host = words[address].text;
    // Outside a section, "server" may begin an English sentence.
    if (section_ == Section::none && host.find_first_of(":.{$/") == std::string::npos) return;
    Server server{now_, words.front().branches, file_, line_, words[1].text};
    HaproxyWord port = words[address];
    port.text.erase(0, host.rfind(':') + 1);
    port.has_variable = port.has_variable && !parse_count(port.text).ok();
    if (host.find(':') != std::string::npos) set("server_port", port, server.options);
    read_options(words, address + 1, server.options);
    servers_.push_back(std::move(server));
  }

  // Reads a line that applies to all servers of the section, even to those above it.
  void read_of_section(const HaproxyWords& words) {
    const std::string line = words[0].text + " " + words[1].text;
    const auto set_to = [&](const std::string& name, const std::string& value) {
      set(name, {value, false, words[0].branches}, now_);
    };
    if (words[0].text == "timeout" && words.size() > 2) {
      if (words[1].has_variable) return note_insertion(words[1], now_);
      set("timeout_" + words[1].text, words[2], now_);
    } else if (words[0].text == "contimeout") {
      set("timeout_connect", words[1], now_);
    } else if (words[0].text == "option" && words[1].has_variable) {
      set("asks", words[1], now_);
    } else if (words[0].text == "option" && is_keyword(kApplicationChecks, words[1].text)) {
      set_to("asks", words[1].text);
      if (words[1].text != "httpchk") return set_to("path", "");
      if (has_uri_) return;
      set("path",
          words.size() == 2 ? HaproxyWord{"/", false, words[0].branches}
                            : words[std::min<std::size_t>(words.size() - 1, 3)],
          now_);
    } else if (line == "option tcp-check") {
      set_to("asks", "");
      set_to("path", "");
    } else if (line == "tcp-check expect") {
      const auto role = std::ranges::find_if(
          words, [](const HaproxyWord& word) { return word.text.starts_with("role:"); });
      set_to("expects", role != words.end() ? role->text : expected_);
    } else if (line == "http-check send") {
      const auto uri = std::find_if(words.begin(), words.end() - 1,
                                    [](const HaproxyWord& word) { return word.text == "uri"; });
      // Among several requests, a plain health probe does not show which role is checked.
      constexpr std::array<std::string_view, 3> kOfHealth{"/health", "/liveness", "/readiness"};
      if (uri == words.end() - 1 || (has_uri_ && is_keyword(kOfHealth, uri[1].text))) return;
      set("path", uri[1], now_);
      has_uri_ = true;
    }
  }

  void begin_section(const HaproxyWords& words) {
    end_section();
    section_ = words[0].text == "defaults" ? Section::defaults : Section::backend;
    const bool has_base = words.size() >= 3 && words[words.size() - 2].text == "from";
    const bool has_name = words.size() > (has_base ? 3U : 1U);
    section_name_ = has_name ? words[1].text : "";
    now_ = has_base ? defaults_[words.back().text] : last_defaults_;
    if (section_ == Section::defaults && !has_base) now_.take_all_back(words[0].branches);
    head_ = {words[0].text + (has_name ? " " + section_name_ : ""), file_, line_, {}};
    head_branches_ = words[0].branches;
  }

  static bool may_be_checked(const Server& server) {
    return server.options.find("check", server.branches) ||
           server.options.find(kInserted, server.branches);
  }

  // A server without "check" is a slip if its line has settings for checks, and may be one if it
  // takes requests beside checked servers.
  void add_unchecked(const Server& server, bool has_checks) {
    if (server.options.find("is_unused", server.branches)) return;
    const bool has_settings = std::ranges::any_of(kServerSettings, [&](std::string_view name) {
      const auto given = server.options.find(std::string(name), server.branches);
      return given && given->line == server.line && given->file == server.file;
    });
    if (!has_settings && (!has_checks || server.options.find("is_spare", server.branches))) return;
    checked_.emplace_back(block_of(server)).unread = {
        {server.name, "", "is a server without \"check\", so it is never marked DOWN", server.file,
         server.line, has_settings ? Effect::blind : Effect::slower}};
  }

  void end_section() {
    if (section_ == Section::defaults) {
      last_defaults_ = defaults_[section_name_] = now_;
      defaults_file_ = file_;
    }
    const bool has_checks = std::ranges::any_of(servers_, may_be_checked);
    for (const Server& server : servers_) {
      const auto tracked = server.options.find("track", server.branches);
      const auto action = server.options.find("on-marked-down", server.branches);
      if (tracked && action)
        of_trackers_.emplace(tracked->value.substr(0, tracked->value.find('/')), *action);
      const std::optional<Given> is_off = now_.find("disabled", server.branches);
      if (is_off && !is_off->is_variable) continue;
      if (may_be_checked(server)) {
        checked_.push_back(block_of(server));
      } else if (!tracked) {
        add_unchecked(server, has_checks);
      }
    }
    const auto is_set = [&](std::string_view name) {
      return now_.find(std::string(name), head_branches_).has_value();
    };
    if (servers_.empty() && section_ != Section::other &&
        std::ranges::any_of(kServerSettings, is_set))
      without_servers_.push_back(block_of({now_, head_branches_, head_.file, head_.line}));
    servers_.clear();
    expected_ = "anything";
    has_uri_ = false;
  }

  [[nodiscard]] Block block_of(const Server& server) const {
    Block block{head_.name, server.file, server.line, {}};
    const auto find = [&](const std::string& name) {
      const bool is_own =
          is_keyword(kServerSettings, name) || name.ends_with("port") || name.starts_with("on-");
      return (is_own ? server.options : now_).find(name, server.branches);
    };
    for (const Wanted& setting : wanted_) {
      // Without "timeout check", checks ignore "timeout connect".
      if (setting.name == "timeout_connect" && !find("timeout_check")) continue;
      if (const auto given = find(setting.name)) block.settings.push_back(*given);
    }
    for (const Assignments* all : {&server.options, &now_}) {
      if (auto inserted = all->find(kInserted, server.branches)) {
        inserted->value = "a template inserts options";
        block.set(*inserted);
      }
    }
    for (const char* trait : {"path", "expects", "port", "server_port", "on-marked-down",
                              "timeout_client", "timeout_server"}) {
      if (const auto given = find(trait)) block.traits.push_back(*given);
    }
    for (const Unsimulated& rule : way_.unsimulated) {
      for (const std::string& key : rule.keys) {
        const auto given = server.options.find(key, server.branches);
        if (given && given->value != "none")
          block.unread.push_back(
              {key, given->value, rule.why, given->file, given->line, rule.effect});
      }
    }
    if (!find("asks") && !find("expects") && block.find(kInserted) == nullptr) {
      const bool shakes_hands = server.options.find("ssl", server.branches).has_value();
      block.traits.push_back({kOnlyCase, "gone", server.file, server.line});
      if (!shakes_hands)
        block.traits.push_back({kImplied, "exchange=connect", server.file, server.line});
      if (!shakes_hands && !servers_.empty())
        block.traits.push_back({kRemark,
                                "The check only connects, so a server that hangs stays UP. The "
                                "figures are for a host that is gone.",
                                server.file, server.line});
    }
    return block;
  }

  void read_options(const HaproxyWords& words, std::size_t first, Assignments& options) {
    for (std::size_t at = first; at < words.size(); ++at) {
      const HaproxyWord& option = words[at];
      if (option.has_variable) {
        note_insertion(option, options);
      } else if (option.text == "check" || option.text == "no-check") {
        set("check", {option.text == "check" ? "yes" : "", false, option.branches}, options);
      } else if (option.text == "ssl" || option.text == "check-ssl") {
        set("ssl", option, options);
      } else if (option.text == "backup" || option.text == "disabled") {
        set(option.text == "backup" ? "is_spare" : "is_unused", option, options);
      } else if (is_keyword(kWithValue, option.text)) {
        const bool has_value = ++at < words.size();
        if (is_keyword(kServerSettings, option.text) || option.text == "port" ||
            option.text == "track" || option.text == "observe" || option.text == "on-marked-down")
          set(option.text, has_value ? words[at] : HaproxyWord{"nothing", false, option.branches},
              options);
      }
    }
  }

  void note_insertion(const HaproxyWord& word, Assignments& options) {
    // A variable with such a name inserts an option that does not affect the checks.
    for (const char* harmless : {"backup", "send-proxy", "send_proxy", "ansible_managed"}) {
      if (lower_case(word.text).find(harmless) != std::string::npos) return;
    }
    set(kInserted, word, options);
  }

  void set(const std::string& name, const HaproxyWord& word, Assignments& into) {
    Given given{name, word.text, file_, line_, word.has_variable};
    if (name == "expects") expected_ = word.text;
    if (!word.has_variable && (name.ends_with("inter") || name.starts_with("timeout_")))
      read_time(given);
    if (!word.has_variable && (name == "fall" || name == "rise")) read_count(given);
    into.assign(given, word.branches);
  }

  const Way& way_;
  const std::vector<Wanted>& wanted_;
  std::string file_, defaults_file_;
  int line_ = 0, choices_ = 0;
  std::map<std::string, Assignments> defaults_;  // by name
  Assignments last_defaults_, now_;
  Section section_ = Section::none;  // Lines before any section are read as a fragment of one.
  std::string section_name_;
  std::string expected_ = "anything";         // the role that a tcp-check of this section asks for
  bool has_uri_ = false;                      // An http-check of this section names a URI.
  std::map<std::string, Given> of_trackers_;  // on-marked-down, by the backend that is tracked
  Block head_;
  Branches head_branches_;
  std::vector<Server> servers_;
  std::vector<Block> checked_, without_servers_;
};

}  // namespace

std::vector<Block> haproxy_blocks(const std::vector<Text>& files, const Way& way,
                                  const std::vector<Wanted>& wanted) {
  HaproxyReader reader(way, wanted);
  // Read the file with the defaults first. By name, a file of backends may sort before it.
  std::vector<const Text*> ordered;
  ordered.reserve(files.size());
  for (const Text& text : files) ordered.push_back(&text);
  const auto head =
      std::ranges::find_if(ordered, [](const Text* text) { return text->mentions("defaults"); });
  if (head != ordered.end()) std::rotate(ordered.begin(), head, head + 1);
  for (const Text* file : ordered) {
    const Text& text = *file;
    if (!text.is_parsed())
      reader.read(text.file(), {text.content(), 1, std::numeric_limits<int>::max()});
    // In YAML, only the embedded texts are HAProxy's configuration.
    for (const Embedded& one : text.embedded()) reader.read(text.file(), one);
  }
  return std::move(reader).blocks();
}

}  // namespace flatline::config
