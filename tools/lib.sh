# Shared by the scripts in tools: what the build needs, and the build. To be sourced, from bash 3.2 or later.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

say() { printf '%s\n' "$*"; }
die() {
  printf '%s\n' "$*" >&2
  exit 1
}

# Debian 12, Debian 13 and Ubuntu 24.04 have these packages under these names; others that use apt probably too.
# A command that is there counts, wherever it came from; of libraries only the package is known.
needed_commands=(ninja:ninja-build python3:python3)
optional_commands=(ccache:ccache) # They are installed only where apt can be used.
needed_libraries=(libboost-program-options-dev libboost-dev libeigen3-dev nlohmann-json3-dev catch2 zlib1g-dev
  libyaml-dev rapidjson-dev libutf8proc-dev)
notebook_packages=(python3-nbclient python3-nbformat python3-ipykernel python3-pandas python3-matplotlib)
slurm_packages=(slurm-wlm munge)
product_packages=(corosync default-jdk-headless erlang-base etcd-client etcd-server frr galera-4 haproxy iproute2
  keepalived mariadb-server nats-server patroni postgresql procps prometheus python3-etcd rabbitmq-server redis-server
  serf zookeeper)
lint_commands=(clang-format-22:clang-format-22 clang-tidy-22:clang-tidy-22 clang++-22:clang-22 flake8:flake8 mypy:mypy
  shellcheck:shellcheck git:git eslint:eslint tsc:node-typescript)
playground_commands=(xz:xz-utils bzip2:bzip2)
conda_prefix= # The environment that the build uses, if any.

has() { command -v "$1" >/dev/null; }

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

conda_program() {
  local name
  for name in "${MAMBA_EXE:-micromamba}" micromamba mamba "${CONDA_EXE:-conda}" conda "${CONDA:+$CONDA/bin/conda}"; do
    command -v "$name" && return
  done
}

# is_at_least VERSION LEAST: compares the first two numbers of each.
is_at_least() {
  local major minor least_major least_minor
  IFS=. read -r major minor _ <<<"$1"
  IFS=. read -r least_major least_minor _ <<<"$2"
  ((1000 * ${major:-0} + ${minor:-0} >= 1000 * least_major + ${least_minor:-0}))
}

has_new_gcc() { has g++ && is_at_least "$(g++ -dumpversion)" 16; }
has_new_cmake() { has cmake && is_at_least "$(cmake --version | sed -n 's/^cmake[0-9]* version //p')" 4.4; }

# has_libraries PREFIX: whether a conda environment has the libraries of environment.yml.
has_libraries() {
  local name
  for name in boost/program_options.hpp eigen3 nlohmann catch2 zlib.h yaml.h rapidjson utf8proc.h; do
    [ -e "$1/include/$name" ] || return 1
  done
}

# make_environment FOLDER PACKAGE...: from conda-forge, unless the folder has these packages already.
make_environment() {
  local folder=$1 conda
  shift
  [ "$(cat "$folder/flatline-packages" 2>/dev/null)" != "$*" ] || return 0
  conda=$(conda_program) || die "this needs micromamba, mamba or conda, to install: $*"
  say "installing from conda-forge into ${folder#"$root"/}: $*" | fold -s -w 80
  rm -rf "$folder"
  "$conda" create --yes --quiet --prefix "$folder" --override-channels --channel conda-forge "$@" ||
    die "$conda could not install these packages"
  say "$*" >"$folder/flatline-packages"
}

# write_commands FOLDER MACHINE: the tools of that conda environment under their usual names, in FOLDER/commands.
write_commands() {
  local name
  mkdir -p "$1/commands"
  ln -sf ../bin/cmake ../bin/ctest ../bin/cpack "$1/commands"
  for name in ar ranlib strip gcov; do ln -sf "../bin/$2-conda-linux-gnu-$name" "$1/commands/$name"; done
  # conda's compiler makes every program search its folder. One with a static libstdc++ is passed on, and must not.
  sed -i 's/-rpath [^}]*//' "$1"/lib/gcc/*/*/specs
  for name in cc c++ gcc g++; do
    cat >"$1/commands/$name" <<TEXT
#!/usr/bin/env bash
top=$(printf %q "$1")
[[ " \$* " == *" -static"* ]] || set -- "\$@" "-Wl,-rpath,\$top/lib"
exec "\$top/bin/$2-conda-linux-gnu-$name" --sysroot=/ -B/usr/lib/$2-linux-gnu -idirafter /usr/include/$2-linux-gnu "\$@"
TEXT
    chmod +x "$1/commands/$name"
  done
}

# Some systems, such as Ubuntu 26.04, have GCC 16 only as g++-16. Links give it the usual names.
use_second_gcc() {
  local folder=$root/build/second-gcc name
  if ! has g++-16; then
    ! conda_program >/dev/null && has_root && as_root apt-get update -q >/dev/null &&
      apt-cache show g++-16 >/dev/null 2>&1 && install g++-16 || return 1
  fi
  mkdir -p "$folder"
  for name in c++:g++ g++:g++ cc:gcc gcc:gcc; do ln -sf "$(command -v "${name#*:}-16")" "$folder/${name%:*}"; done
  export PATH=$folder:$PATH
}

# Puts GCC 16 and CMake 4.4 on the PATH. Where the system's are older, conda-forge's build with the system's libraries.
use_toolchain() {
  local folder=$root/build/toolchain machine
  if has_new_cmake && { has_new_gcc || use_second_gcc; }; then return; fi
  [ -e "$folder/flatline-packages" ] || conda_program >/dev/null ||
    die "flatline needs GCC 16 and CMake 4.4, or later; g++ or cmake is older, or missing.
Put micromamba, mamba or conda on the PATH, and this command fetches both."
  is_installed libc6-dev || install libc6-dev || die "apt-get could not install: libc6-dev"
  machine=$(uname -m)
  make_environment "$folder" "gxx_impl_linux-${machine/x86_/}>=16" 'cmake>=4.4'
  [ -x "$folder/commands/g++" ] || write_commands "$folder" "$machine"
  export PATH=$folder/commands:$PATH
}

# Takes the active environment if it has what the build needs. Otherwise makes one, and leaves the active one alone.
use_conda() {
  conda_prefix=${CONDA_PREFIX:-}
  if ! has_active_environment; then
    local packages
    conda_prefix=$root/build/conda
    packages=$(sed '1,/^dependencies:/d; s/^ *- //; s/#.*//; s/ //g' "$root/environment.yml")
    [[ $OSTYPE != darwin* ]] || packages=${packages/gxx>=16/clangxx>=22}
    # shellcheck disable=SC2086
    make_environment "$conda_prefix" $packages
    unset CXX CXXFLAGS LDFLAGS
  fi
  export PATH=$conda_prefix/bin:$PATH CMAKE_PREFIX_PATH=$conda_prefix
}

has_active_environment() {
  local PATH=${CONDA_PREFIX:-}/bin:$PATH
  [ -n "${CONDA_PREFIX:-}" ] && has_libraries "$CONDA_PREFIX" && has_new_cmake && has ninja && has python3 &&
    has "${CXX:-c++}" && is_at_least "$("${CXX:-c++}" -dumpversion)" 16
}

has_apt() { has apt-get && has dpkg-query; }
has_root() { [ "$(id -u)" -eq 0 ] || sudo -n true 2>/dev/null; }

# packages_for COMMAND:PACKAGE...: the packages of the commands that are missing.
packages_for() {
  local pair
  for pair in "$@"; do has "${pair%%:*}" || printf '%s ' "${pair#*:}"; done
}

# prepare COMPILER [WISH]: makes sure that everything is there to build with COMPILER. The wish "notebooks" adds what
# executes the notebooks, "slurm" a Slurm to test with, "products" the products that judge the lines to paste, "lint"
# the linters, "playground" what builds the page, "browser" Chromium, "debian" what makes the package, and "arm64"
# qemu. Only apt has these.
# FLATLINE_PACKAGES=apt or conda says where the packages of a plain build come from.
prepare() {
  local compiler=$1 wish=${2:-} source=${FLATLINE_PACKAGES:-} missing optional name installer=install
  case $compiler in
    g++) ;;
    clang++*) needed_commands+=("$compiler:${compiler/++/}") ;;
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
    debian) needed_commands+=(dpkg-shlibdeps:dpkg-dev file:file) ;;
    lint)
      needed_commands+=("${lint_commands[@]}")
      needed_libraries+=(libc++-19-dev)
      ;;
    arm64) needed_commands+=(qemu-aarch64:qemu-user) ;;
  esac
  missing=$(packages_for "${needed_commands[@]}")
  for name in "${needed_libraries[@]}"; do
    if has_apt && ! is_installed "$name"; then missing+="$name "; fi
  done
  case $source in
    '' | apt | conda) ;;
    *) die "FLATLINE_PACKAGES is $source; expected apt or conda" ;;
  esac
  if [ -z "$source$wish" ]; then
    if has_active_environment || [ -e "$root/build/conda/flatline-packages" ]; then
      source=conda
    elif ! has_apt || { [ -n "$missing" ] && ! has_root; }; then
      if conda_program >/dev/null; then source=conda; fi
    fi
  fi

  if [ "$source" = conda ]; then
    use_conda
  elif [ -n "$missing" ] && ! { has_apt && { has_root || has sudo; }; }; then
    die "These packages are missing, by their Debian names: ${missing% }
Install them$([ -n "$wish" ] || printf ', or put micromamba, mamba or conda on the PATH: conda needs no root')."
  elif ! has_apt; then
    say "There is no apt and no conda, so all that environment.yml lists must be there."
  else
    use_toolchain
    optional=$(packages_for "${optional_commands[@]}")
    # shellcheck disable=SC2086
    if [ -n "$missing" ]; then
      "$installer" $missing $optional || die "apt-get could not install: $missing"
    elif [ -n "$optional" ] && has_root; then
      install $optional || say "going on without: $optional"
    fi
  fi
}

# How many cores this process may use.
cores() { nproc 2>/dev/null || getconf _NPROCESSORS_ONLN 2>/dev/null || echo 1; }

# configure PRESET COMPILER [FOLDER]: sets build_folder. Benchmarks only with FLATLINE_BENCH=ON. Several sources at once
# (a unity build) are quicker from nothing, and CMake leaves out of them the sources that are being edited.
# FLATLINE_DEVELOPER=ON makes warnings errors. That is not the default, because a newer compiler may have new warnings.
configure() {
  local preset=$1 compiler=$2 options=(-DCMAKE_UNITY_BUILD=ON "-DFLATLINE_BENCH=${FLATLINE_BENCH:-OFF}")
  [ "$preset" = dev ] || options+=("-DFLATLINE_DEVELOPER=${FLATLINE_DEVELOPER:-OFF}")
  build_folder=$root/build/${3:-${preset/quick/release}}
  [ "$compiler" = g++ ] || build_folder+=-$(basename "$compiler")
  if [ -n "$conda_prefix" ] && [ "$compiler" = g++ ]; then compiler=${CXX:-c++}; fi
  say "building into ${build_folder#"$root"/} ($preset, $(basename "$compiler")${conda_prefix:+, with conda})"
  # CMake keeps the compiler and the libraries that it found first. It would forget the other options if it got another
  # name for that compiler.
  local cache=$build_folder/CMakeCache.txt toolchain
  toolchain=$conda_prefix:$(command -v "$compiler"):$("$compiler" -dumpversion)
  if [ ! -e "$cache" ] || [ "$(sed -n 's/^FLATLINE_TOOLCHAIN:[A-Z]*=//p' "$cache")" != "$toolchain" ]; then
    options+=(--fresh -Wno-unused-cli "-DCMAKE_CXX_COMPILER=$compiler" "-DFLATLINE_TOOLCHAIN=$toolchain")
  fi
  cmake -S "$root" --preset "$preset" -B "$build_folder" "${options[@]}" >/dev/null
}

# build TARGET...: in the folder that was configured last.
build() { cmake --build "$build_folder" --parallel "${CMAKE_BUILD_PARALLEL_LEVEL:-$(cores)}" --target "$@"; }

# Users pass the one file on, so all of it is optimised.
standalone_program=$root/build/one-file/standalone/flatline
build_standalone() { configure release g++ one-file && build flatline_standalone; }

# show_progress WHAT: turns the lines of a build into one line on a terminal, and into one for each tenth in a pipe.
show_progress() {
  local line step='^\[([0-9]+)/([0-9][0-9]+)\]' shown=0 percent
  while read -r line; do
    [[ $line =~ $step ]] || continue
    percent=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
    if [ -t 1 ]; then
      printf '\r\033[Kbuilding %s: %d %%' "$1" "$percent"
    elif [ $((percent / 10)) -gt "$shown" ]; then
      shown=$((percent / 10))
      say "building $1: $percent %"
    fi
  done
  if [ -t 1 ]; then printf '\r\033[K'; fi
}

# find_or_build WISH [TARGET WHAT]: sets flatline to the program that FLATLINE names, or to a quick build of TARGET. The
# build shows its progress, and all of its output only if it fails.
find_or_build() {
  if [ -n "${FLATLINE:-}" ]; then
    flatline=$(command -v "$FLATLINE") || die "FLATLINE is $FLATLINE, which is no program"
    [[ $flatline == /* ]] || flatline=$PWD/$flatline
    return
  fi
  local log=$root/build/build.log target=${2:-flatline} what=${3:-flatline}
  if [ -z "${build_folder:-}" ]; then
    prepare g++ "$1"
    mkdir -p "$root/build"
    configure quick g++ >"$log" 2>&1 || die "$(cat "$log")"
  fi
  flatline=$build_folder/$target
  [ -x "$flatline" ] || say "building $what, which takes some minutes (${log#"$root"/})"
  NINJA_STATUS='[%f/%t] ' build "$target" 2>&1 | tee -a "$log" | show_progress "$what" || die "$(cat "$log")"
}
