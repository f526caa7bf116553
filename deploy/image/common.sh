# The functions that the scripts for images and releases share. Like those scripts, they work with the bash 3.2 and the BSD
# tools of macOS.
# shellcheck shell=bash

refuse() {
  printf '%s: %s\n' "$0" "$*" >&2
  exit 2
}

# Prints the comment at the top of the script.
print_help() { sed -n -e '/^[^#]/q' -e '2,$s/^# \{0,1\}//p' "$0"; }

# require PROGRAM DESCRIPTION
require() { command -v "$1" >/dev/null || refuse "there is no $1 on the PATH: install $2"; }

absolute() {
  case $1 in
    /*) printf '%s\n' "${1%/}" ;;
    *) printf '%s\n' "$PWD/${1%/}" ;;
  esac
}

own_architecture() {
  case $(uname -m) in
    aarch64 | arm64) echo arm64 ;;
    x86_64) echo amd64 ;;
    *) uname -m ;;
  esac
}

# is_native ARCHITECTURE: whether this machine's own JDK and C library can go into an image for that architecture.
is_native() { [ "$(uname -s)" = Linux ] && [ "$1" = "$(own_architecture)" ]; }

# build image|release LOG [MAVEN'S OPTIONS...]: runs that module's program, in the root of a checkout. The program reports a
# user's mistake itself, with exit code 2. Maven's report of that exit code would hide the message.
build() {
  local module=$1 log=$2
  shift 2
  mkdir -p "$(dirname "$log")"
  if ! SETKEEPER_CHECKS=no mvn -B -q "-P$module" -pl "deploy/$module" -am -Dmaven.test.skip "$@" package 2>&1 | tee "$log" | until_error; then
    ! grep -q "setkeeper-$module.*Exit value: 2" "$log" || exit 2
    sed -n '/\[ERROR\]/,$p' "$log" >&2
    exit 1
  fi
}

until_error() {
  local line
  while IFS= read -r line && [[ $line != *'[ERROR]'* ]]; do printf '%s\n' "$line"; done
  cat >/dev/null
}
