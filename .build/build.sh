# The part of ./setkeeper that only a checkout needs: it builds the program when its sources have changed, and the whole
# release for `setkeeper install`. It sets dist, the folder that the program runs from. It keeps nothing outside the target
# folders; two of them at once build once.

dist=$here/cli/target/dist
log=$here/target/build.log

# Whether to build the release. For `install --help`, and for a mistake, the program itself is enough.
case "$*" in
  install | 'install --prefix'?*) wanted=release ;;
  *) wanted=program ;;
esac

up_to_date() {
  local newer
  [ -f "$dist/built" ] || return 1
  newer=$(cd "$here" && find pom.xml {cli,product/*,sandbox/*,tests/simulator}/{pom.xml,src/main} examples/mongo deploy/chart/monitoring \
    deploy/admission-policy.yaml -newer "$dist/built" -print 2>/dev/null | head -n 1)
  [ -z "$newer" ]
}

find_maven() {
  local version
  command -v mvn >/dev/null || fail "building it takes Maven 3.10 or later, and no mvn is on the PATH." \
    "Install it: sdk install maven, brew install maven, or https://maven.apache.org/install.html"
  version=$(JAVA_HOME=$jdk mvn --version 2>/dev/null | sed -n 's/.*Apache Maven \([0-9][0-9.]*\).*/\1/p')
  case $version in
    '') fail "$(command -v mvn) --version does not say that it is Apache Maven." \
      "Install Maven 3.10 or later: https://maven.apache.org/install.html" ;;
    [012].* | 3.[0-9] | 3.[0-9].*) fail "building it takes Maven 3.10 or later, and $(command -v mvn) is $version." \
      "Install a newer one and put it first on the PATH: https://maven.apache.org/install.html" ;;
  esac
}

# Shows the module that is being built and the elapsed time: a line for each module, or on a terminal one line that is redrawn.
report() {
  local line module='' began=$SECONDS terminal=
  [ -t 2 ] && terminal=yes
  printf 'setkeeper: building it from its sources (the first time takes one or two minutes)\n' >&2
  while IFS= read -r line; do
    case $line in
      *'] Building Setkeeper: '*) # [INFO] Building Setkeeper: core 0.1.0   [2/14]
        module=${line##*Building Setkeeper: }
        module="${module%% *} [${line##*[}"
        ;;
      *'(train) @'*) module='class caches' ;;
      '') [ -n "$terminal" ] || continue ;;
      *) continue ;;
    esac
    if [ -n "$terminal" ]; then
      printf '\r\033[K%4d s  %s' $((SECONDS - began)) "$module" >&2
    else
      printf '%4d s  %s\n' $((SECONDS - began)) "$module" >&2
    fi
  done
  [ -z "$terminal" ] || printf '\r\033[K' >&2
}

# Runs Maven, and adds an empty line each second, so that the elapsed time moves while Maven is silent.
# Tests are neither compiled nor run. Maven runs on the JDK that was found here.
maven() {
  local code
  while sleep 1 >/dev/null; do echo || exit; done 2>/dev/null &
  (cd "$here" && JAVA_HOME=$jdk PATH=$jdk/bin:$PATH SETKEEPER_CHECKS=no \
    mvn -B -ntp "$@" -am -Dmaven.test.skip=true package 2>&1 </dev/null) | tee "$log"
  code=$?
  kill $! 2>/dev/null
  return $code
}

build() { # the arguments name what Maven builds
  find_maven
  set -o pipefail
  if ! maven "$@" | report; then
    grep -E '^\[ERROR\]' "$log" | sed 's/ -> \[Help [0-9]*\]$//' |
      grep -vE '^\[ERROR\] *(\[Help [0-9]+\].*|To see the full stack trace.*|Re-run Maven.*|For more information.*)?$' |
      uniq | head -n 30 >&2
    fail "the build failed; Maven's full output is in $log"
  fi
  grep -E 'setkeeper: warning' "$log" >&2
  return 0
}

build_wanted() { # run again under the lock by whoever got it: the other may have built meanwhile
  case $1 in
    release) build -Prelease -pl deploy/release -Drelease.archives=no -Daot=no ;; # the release gets caches of its own
    *) up_to_date || build -pl cli ;;
  esac
}

if [ "${1:-}" = --build-under-lock ]; then
  build_wanted "$2"
  exit
fi
if [ $wanted = release ] || ! up_to_date; then
  mkdir -p "$here/target" 2>/dev/null && [ -w "$here/target" ] || fail "can't write to $here/target: build it as the owner of the checkout."
  if command -v flock >/dev/null; then
    flock "$here/target/build.lock" "$here/setkeeper" --build-under-lock $wanted || exit 2
  elif command -v lockf >/dev/null; then
    lockf -k "$here/target/build.lock" "$here/setkeeper" --build-under-lock $wanted || exit 2
  else
    build_wanted $wanted
  fi
fi
if [ $wanted = release ]; then # from the release that was just built
  dist=$here/deploy/release/target/setkeeper
  jdk=$dist/java
fi
