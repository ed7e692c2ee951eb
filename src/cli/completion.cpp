// flatline completion: scripts for shells. They ask the program what could come next, so that they
// know every option, product and setting that it has.

#include <iostream>

#include "cli/candidates.hpp"
#include "cli/core/command.hpp"

namespace flatline::cli {

namespace po = boost::program_options;

namespace {

// How scripts ask: flatline completion candidates WORD...
constexpr const char* kAsk = "candidates";

constexpr const char* kBash =
    R"(# Completion of flatline for bash, made by: flatline completion bash
_flatline() {
  local line=${COMP_LINE:0:COMP_POINT} words also word breaks kept=""
  read -ra words <<< "$line"
  [[ $line == *[[:space:]] ]] && words+=("")
  word=${words[-1]}
  # Where bash ends words at = and :, it replaces only what comes after them.
  breaks=${COMP_WORDBREAKS//[^=:]/}
  [[ -n $breaks && $word == *["$breaks"]* ]] && kept=${word%"${word##*["$breaks"]}"}
  COMPREPLY=()
  {
    read -r also
    while IFS=$'\t' read -r word _; do COMPREPLY+=("${word#"$kept"}"); done
  } < <("${1/#\~/$HOME}" completion candidates "${words[@]:1}" 2> /dev/null)
  word=${words[-1]#"$kept"}
  case $also in
    files) mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen -f -- "$word") ;;
    folders) mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen -d -- "$word") ;;
  esac
  [[ $also == words ]] || compopt -o filenames 2> /dev/null
  [[ ${#COMPREPLY[@]} == 1 && ${COMPREPLY[0]} == *= ]] && compopt -o nospace 2> /dev/null
  return 0
}
complete -F _flatline flatline
)";

constexpr const char* kZsh = R"(#compdef flatline
# Completion of flatline for zsh, made by: flatline completion zsh
_flatline() {
  local -a lines whole open
  local line word
  lines=("${(@f)$(${(Q)words[1]} completion candidates "${(@Q)words[2,CURRENT-1]}" "${(Q)PREFIX}" 2> /dev/null)}")
  for line in "${(@)lines[2,-1]}"; do
    word=${line%%$'\t'*}
    line=${word//:/\\:}:${line#*$'\t'}
    if [[ $word == *= ]]; then open+=("$line"); else whole+=("$line"); fi
  done
  (( $#whole )) && _describe -t words flatline whole
  (( $#open )) && _describe -t settings setting open -S ''
  case $lines[1] in
    files) _files ;;
    folders) _files -/ ;;
  esac
}
if [[ $funcstack[1] == _flatline ]]; then _flatline "$@"; else compdef _flatline flatline; fi
)";

constexpr const char* kFish =
    R"(# Completion of flatline for fish, made by: flatline completion fish
function __flatline_candidates
    set -l words (commandline -opc)
    set -l program $words[1]
    set -e words[1]
    set -l word (commandline -ct)
    set -l lines ($program completion candidates $words "$word" 2> /dev/null)
    switch "$lines[1]"
        case files
            __fish_complete_path "$word"
        case folders
            __fish_complete_directories "$word"
    end
    set -e lines[1]
    printf '%s\n' $lines
end
complete -c flatline -f -a '(__flatline_candidates)'
)";

int completion_command(const Command& command, const Arguments& arguments) {
  if (!arguments.empty() && arguments.front() == kAsk) {
    const Candidates found = candidates_for({arguments.begin() + 1, arguments.end()});
    std::cout << found.also << "\n";
    for (const Candidate& one : found.words) std::cout << one.word << "\t" << one.meaning << "\n";
    return kOk;
  }
  po::options_description options("Options");
  po::variables_map values;
  if (!parse(command, arguments, options, {"shell"}, values)) return kOk;
  const std::string shell = required(values, "shell", command);
  if (shell != "bash" && shell != "zsh" && shell != "fish")
    fail(kUsage, "no completion for \"" + shell + "\"; expected bash, zsh or fish");
  std::cout << (shell == "bash" ? kBash : shell == "zsh" ? kZsh : kFish);
  return kOk;
}

}  // namespace

const Command commands::completion{
    "completion", "print the script that completes commands, options and names in a shell",
    "completion bash|zsh|fish",
    "  source <(flatline completion bash)                  for this shell; the same in zsh\n  "
    "flatline completion bash > ~/.local/share/bash-completion/completions/flatline\n  flatline "
    "completion fish > ~/.config/fish/completions/flatline.fish\n",
    completion_command};

}  // namespace flatline::cli
