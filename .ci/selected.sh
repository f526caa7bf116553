# Runs what .ci/changed has selected. Each argument is STAGE=WHAT, where WHAT is a list of tests or modules.
# The first stage that fails ends the run, so the cluster keeps its logs.
# shellcheck shell=bash source=.ci/stages.sh
. "$(dirname "${BASH_SOURCE[0]}")/stages.sh"

declare -A selected=()
for argument; do selected[${argument%%=*}]=${argument#*=}; done
has() { [ -n "${selected[$1]+yes}" ]; }

# run_tests STAGE COMMAND...: runs the command with the selected tests of a stage, if there are any.
run_tests() { ! has "$1" || stage "${@:2}" -Dit.test="${selected[$1]}"; }

check_and_simulate() {
  local modules
  IFS=, read -ra modules <<<"${selected[check]}"
  stage when_idle .ci/check "${modules[@]}"
  ! has simulator || stage simulate
}

if has everything; then
  stage .ci/run
else
  ! has tools || start tools .ci/tools
  rm -rf cli/target/*-reports ./*/*/target/*-reports target/reports
  stage mvn -B verify -Dtest="${selected[verify]}" -Dsurefire.failIfNoSpecifiedTests=false
  stage .ci/report cli/target ./*/*/target
  ! has tools || finish tools
  start checks check_and_simulate
fi

short='!smoke & !long & !packages & !commands'
! has modules || start modules .ci/play "$short" -pl '!tests/e2e,!tests/integration' -Dit.test="${selected[modules]}"
run_tests lifecycle .ci/e2e --releases 8.0 --tags 'lifecycle & !long'
! has modules || finish modules
run_tests cluster .ci/e2e --releases 8.0 --tags '!lifecycle & !long'
run_tests integration .ci/play "$short" -Pintegration
has everything || finish checks

# The tests of changed classes that .ci/run leaves out, with the options of .ci/full.
run_tests long with_current_restic .ci/play long
run_tests sandbox .ci/e2e --sandbox --tags 'long | sandbox'
run_tests long-cluster .ci/e2e --tags 'long & cluster & !sharding & !update'
run_tests sharding .ci/e2e --tags sharding --releases 8.0,8.3
run_tests update .ci/e2e --releases 8.0 --tags update
! has packages || stage packages

print_times
printf '\n=== %d s, exit code 0: .ci/changed\n' "$SECONDS"
