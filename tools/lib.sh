# Shared by the scripts in tools: what the build needs, and the build. To be sourced, from bash.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

say() { printf '%s\n' "$*"; }
die() {
  printf '%s\n' "$*" >&2
  exit 1
}

# Debian 12, Debian 13 and Ubuntu 24.04 have these packages under these names; others that use apt probably too.
# A command that is there counts, wherever it came from; of libraries only the package is known.
needed_commands=(cmake:cmake ninja:ninja-build ccache:ccache python3:python3)
needed_libraries=(libboost-program-options-dev libboost-dev libeigen3-dev nlohmann-json3-dev libfmt-dev catch2 zlib1g-dev
  libyaml-dev)
notebook_packages=(python3-nbclient python3-nbformat python3-ipykernel python3-pandas python3-matplotlib)
slurm_packages=(slurm-wlm munge)
product_packages=(corosync default-jdk-headless erlang-base etcd-client etcd-server frr galera-4 haproxy iproute2
  keepalived mariadb-server nats-server patroni postgresql procps prometheus python3-etcd rabbitmq-server redis-server
  serf zookeeper)
lint_commands=(clang-tidy:clang-tidy flake8:flake8 mypy:mypy shellcheck:shellcheck git:git
  eslint:eslint tsc:node-typescript)
playground_commands=(emcmake:emscripten node:nodejs xz:xz-utils bzip2:bzip2)

is_installed() { [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]; }

as_root() {
  if [ "$(id -u)" -eq 0 ]; then
    "$@"
  elif command -v sudo >/dev/null; then
    sudo "$@"
  else
    die "this needs root, and there is no sudo: $*"
  fi
}

# install PACKAGE...: says what, then installs. Gives back apt's exit code.
install() {
  say "installing with apt-get: $*"
  # With no lists at all, or old ones, the packages may not be found.
  as_root apt-get update -q &&
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@"
}

# install_stopped PACKAGE...: as install, but a temporary policy-rc.d tells the packages not to start their services.
install_stopped() (
  policy=/usr/sbin/policy-rc.d
  if [ -e "$policy" ] || [ -L "$policy" ]; then
    say "$policy is there already, and decides whether the new services start"
  else
    trap 'as_root rm -f "$policy"' EXIT
    printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null && as_root chmod 755 "$policy" || exit
  fi
  install "$@" || exit
  say "Debian enables new services for the next boot; systemctl disable turns off those that you do not want"
)

# prepare COMPILER [WISH]: makes sure that everything is there to build with COMPILER. The wish "notebooks" adds what
# executes the notebooks, "slurm" a Slurm to test with, "products" the products that judge the lines to paste, "lint"
# the linters, "playground" what builds the page, and "browser" Chromium.
prepare() {
  local compiler=$1 wish=${2:-} missing=() pair name=unknown installer=install
  case $compiler in
    g++*) needed_commands+=("$compiler:g++") ;;
    clang++*) needed_commands+=("$compiler:clang") ;;
    *) needed_commands+=("$compiler:$compiler") ;;
  esac
  case $wish in
    notebooks) needed_libraries+=("${notebook_packages[@]}") ;;
    slurm) needed_libraries+=("${slurm_packages[@]}") ;;
    products)
      needed_libraries+=("${product_packages[@]}")
      installer=install_stopped
      ;;
    playground) needed_commands+=("${playground_commands[@]}") ;;
    browser) needed_commands+=(chromium:chromium) ;;
    lint) needed_commands+=("${lint_commands[@]}") ;;
  esac
  for pair in "${needed_commands[@]}"; do
    command -v "${pair%%:*}" >/dev/null || missing+=("${pair#*:}")
  done
  [ -r /etc/os-release ] && name=$(. /etc/os-release && printf '%s' "${PRETTY_NAME:-unknown}")

  if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
    say "this system ($name) has no apt-get; what is needed, by its Debian name:"
    say "  ${needed_commands[*]#*:} ${needed_libraries[*]}"
    [ "${#missing[@]}" -eq 0 ] || die "not found: ${missing[*]}"
    return
  fi
  case $name in
    "Debian GNU/Linux 12"* | "Debian GNU/Linux 13"* | "Ubuntu 24.04"*) ;;
    *) say "$name is not one of the systems this was written for (Debian 12, 13, Ubuntu 24.04); trying all the same" ;;
  esac
  for name in "${needed_libraries[@]}"; do
    is_installed "$name" || missing+=("$name")
  done
  if [ "${#missing[@]}" -gt 0 ]; then
    "$installer" "${missing[@]}" || die "apt-get could not install: ${missing[*]}"
  fi
}

# How many cores this process may use.
cores() { nproc 2>/dev/null || echo 1; }

# configure PRESET COMPILER [FOLDER]: sets build_folder. Benchmarks only with FLATLINE_BENCH=ON. Several sources at once
# (a unity build) are quicker from nothing, and CMake leaves out of them the sources that are being edited.
configure() {
  local preset=$1 compiler=$2 options=(-DCMAKE_UNITY_BUILD=ON "-DFLATLINE_BENCH=${FLATLINE_BENCH:-OFF}")
  build_folder=$root/build/${3:-${preset/quick/release}}
  [ "$compiler" = g++ ] || build_folder+=-$(basename "$compiler")
  say "building into ${build_folder#"$root"/} ($preset, $compiler)"
  # CMake would forget the other options if it got another name for the compiler that it has.
  [ -e "$build_folder/CMakeCache.txt" ] || options+=("-DCMAKE_CXX_COMPILER=$compiler")
  cmake -S "$root" --preset "$preset" -B "$build_folder" "${options[@]}" >/dev/null
}

# build TARGET...: in the folder that was configured last.
build() { cmake --build "$build_folder" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(cores)}" --target "$@"; }

# Users pass the one file on, so all of it is optimised.
standalone_program=$root/build/one-file/standalone/flatline
build_standalone() { configure release g++ one-file && build flatline_standalone; }

# find_or_build WISH: sets flatline to the program that FLATLINE names, or to a quick build. The build prints one
# line of progress on a terminal, and all of its output only if it fails.
find_or_build() {
  if [ -n "${FLATLINE:-}" ]; then
    flatline=$(command -v "$FLATLINE") || die "FLATLINE is $FLATLINE, which is no program"
    flatline=$(realpath "$flatline")
    return
  fi
  local log=$root/build/build.log line
  flatline=$root/build/release/flatline
  prepare g++ "$1"
  mkdir -p "$root/build"
  [ -t 1 ] || [ -x "$flatline" ] || say "building, which takes some minutes; ${log#"$root"/} shows how far it is"
  { configure quick g++ && build flatline; } 2>&1 | tee "$log" | while read -r line; do
    if [ -t 1 ] && [[ $line == \[*/*\]* ]]; then printf '\r\033[Kbuilding: %s]' "${line%%]*}"; fi
  done || die "$(cat "$log")"
  if [ -t 1 ]; then printf '\r\033[K'; fi
}
