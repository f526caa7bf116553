# What the checks of the cluster and of its workers have in common. They source this file after common.sh.
# shellcheck shell=bash disable=SC2154

[ -e "$state/run/ready" ] && holder >/dev/null || refuse 'the cluster is down: run e2e/cluster up'
export KUBECONFIG=$state/kubeconfig
failed=0 begin=$SECONDS

# try WHAT COMMAND...: the command must succeed within two minutes. kubelet 1.20 may need one minute to release a pod.
try() {
  local what=$1 start=$SECONDS answer
  shift
  until answer=$("$@" 2>&1); do
    if [ $((SECONDS - start)) -ge 120 ]; then
      printf 'FAIL  %s\n%s\n' "$what" "$(tail -n 5 <<<"$answer" | sed 's/^/      /')"
      failed=$((failed + 1))
      return
    fi
    sleep 0.2
  done
  printf 'ok %3d s  %s\n' $((SECONDS - start)) "$what"
}
# says TEXT COMMAND...: the output of the command must be exactly TEXT. has: one of its lines must match.
says() { [ "$("${@:2}")" = "$1" ]; }
has() { "${@:2}" | grep -E -- "$1" >/dev/null; } # not -q: the command would fail once its output is no longer read

verdict() {
  [ "$failed" -eq 0 ] || fail "$failed of the checks failed; see $log"
  say "all well after $((SECONDS - begin)) s"
}
