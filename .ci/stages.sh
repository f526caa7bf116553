# The functions that .ci/run, .ci/full and .ci/changed share. It changes to the root of the checkout.
# shellcheck shell=bash
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."

# Each stage, test class and test appends a line to this file: its seconds, its kind and its name.
# At the end, so does each program, with its processor time.
export SETKEEPER_TIMES=$PWD/target/times.tsv
mkdir -p target
: >"$SETKEEPER_TIMES"
.ci/cpu "$SETKEEPER_TIMES" &
sampler=$!

# Linux divides the processors between sessions, and each container of a sandbox has its own. All tests, their clients and
# their commands share this one, so it gets the weight of three until the run ends. Only root may raise it.
session_nice=$(awk '{ print $NF }' /proc/self/autogroup 2>/dev/null) || true
renice_session() { [ -z "$session_nice" ] || [ "$(id -u)" -ne 0 ] || echo "$1" >/proc/self/autogroup || true; }
renice_session -5

logs=$(mktemp -d)
declare -A beside=()

# Stops the stages that still run, and waits for their processes, which hold the lock on their log.
clean_up() {
  local name
  for name in "${!beside[@]}"; do kill -- "-${beside[$name]}" 2>/dev/null || true; done
  for name in "${!beside[@]}"; do flock --wait 30 "$logs/$name" true || echo "A process of the stage $name still runs" >&2; done
  { kill "$sampler" && wait "$sampler"; } 2>/dev/null || true
  rm -rf "$logs"
  renice_session "$session_nice"
}
trap clean_up EXIT

# stage COMMAND...: runs a command, and prints how long it took. If it fails, the run ends.
stage() {
  local start=$SECONDS code=0
  printf '\n=== %s\n' "$*"
  "$@" || code=$?
  printf '=== %d s, exit code %d: %s\n' $((SECONDS - start)) "$code" "$*"
  printf '%d\tstage\t%s\n' $((SECONDS - start)) "$*" >>"$SETKEEPER_TIMES"
  [ "$code" -eq 0 ] || exit "$code"
}

# start NAME COMMAND...: starts a stage beside the following ones, in a process group of its own. `finish NAME` prints its output.
start() {
  {
    flock 1
    set -m
    (stage "${@:2}") 2>&1 </dev/null &
    set +m
  } >"$logs/$1"
  beside[$1]=$!
}

finish() {
  local code=0
  wait "${beside[$1]}" || code=$?
  unset "beside[$1]"
  cat "$logs/$1"
  [ "$code" -eq 0 ] || {
    printf '\nFailed: %s\n' "$1"
    grep -a -m 24 -E '^(failed:|failed at|skipped, and not in) ' "$logs/$1" || tail -n 20 "$logs/$1"
  } >>"$logs/failures"
  return "$code"
}

# Ends the recording of processor time, and prints the stages and the programs that took the most.
print_times() {
  { kill "$sampler" && wait "$sampler"; } || echo '.ci/cpu has failed, so the processor times are missing' >&2
  printf '\nThe stages (target/times.tsv also has each test):\n'
  awk -F '\t' '$2 == "stage" { printf "%6d s  %s\n", $1, $3 }' "$SETKEEPER_TIMES"
  printf '\nProcessor time:\n'
  awk -F '\t' '$2 == "cpu" && ++n <= 20 { printf "%6d s  %s\n", $1, $3 }' "$SETKEEPER_TIMES"
}

# Repeats why the stages of `finish` failed, because a CI service may show only the end of a log.
print_failures() {
  [ ! -e "$logs/failures" ] || cat "$logs/failures"
}

# Runs a command at the lowest priority. Linux divides the processors between sessions first, and `nice` counts only within one.
# The containers of sandboxes and of the cluster are outside this session, so the command needs its own.
when_idle() {
  if [ -w /proc/self/autogroup ]; then
    setsid --wait setpriv --pdeathsig TERM sh -c 'echo 19 >/proc/self/autogroup; exec nice -n 19 "$@"' sh "$@"
  else
    nice -n 19 "$@"
  fi
}

# Runs a command with the current restic, MinIO and Azurite, which some long tests of the backups need.
with_current_restic() {
  local restic
  .ci/tools --storage && restic=$(.ci/tools --restic) && PATH=$restic:$PATH "$@"
}

# The first of the seeds that belong to this state of the control loop and the simulator. A change elsewhere keeps it.
first_new_seed() {
  local hash
  hash=$(find product/core/src/main tests/simulator/src/main -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum | sha256sum)
  echo $((16#${hash:0:12}))
}

# The numbers of fixed and of new seeds that .ci/run plays. .ci/full goes on after them.
fixed_seeds=500 new_seeds=100

simulate() {
  when_idle ./setkeeper simulate --seeds "$fixed_seeds" --seed 1 &&
    when_idle ./setkeeper simulate --seeds "$new_seeds" --seed "$(first_new_seed)" &&
    when_idle ./setkeeper simulate --standby --seeds 150 --seed 1 &&
    when_idle ./setkeeper simulate --spread --seeds 75 --seed 1
}

packages() {
  mvn -B -q -Prelease -pl deploy/release -am -Dmaven.main.skip -Dmaven.resources.skip -Dmaven.test.skip package &&
    .ci/play packages
}
