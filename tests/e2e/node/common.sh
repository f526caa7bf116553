# The common paths and functions of e2e/cluster. Every script sources this file.
# shellcheck shell=bash disable=SC2034
set -euo pipefail
umask 022

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

# The cache, which is built once: the programs of Kubernetes and the unpacked packages.
cache=${SETKEEPER_KUBERNETES:-${XDG_CACHE_HOME:-$HOME/.cache}/setkeeper/kubernetes}
# The state of the cluster. Inside the node, $state/var is /var and $state/run is /run/cluster.
state=${SETKEEPER_CLUSTER:-${XDG_STATE_HOME:-$HOME/.local/state}/setkeeper-cluster}
# The cluster of `e2e/cluster second` has the number 2.
number=${SETKEEPER_CLUSTER_NUMBER:-1}
second_state=$state-second
# The port of the API server on 127.0.0.1 of this machine.
api_port=${SETKEEPER_CLUSTER_PORT:-16443}
# The cgroup of all pods, below each of cgroup_roots. It has its own name, because the machine may run another kubelet.
cgroup=setkeeper-e2e-$api_port

# The version of Kubernetes. A cluster keeps the one that it was made with. Debian has the source of an old one, and all others
# come from conda-forge.
from_source=1.20.2
# Exported, because the scripts that this one starts no longer have the caller's PATH.
export SETKEEPER_MICROMAMBA=${SETKEEPER_MICROMAMBA-$(command -v micromamba || true)}
micromamba=$SETKEEPER_MICROMAMBA
if [ -e "$state/version" ]; then
  kubernetes=$(cat "$state/version")
elif [ -e "$state/var/lib/etcd" ]; then
  kubernetes=$from_source
else
  kubernetes=${SETKEEPER_KUBERNETES_VERSION:-${micromamba:+1.34.3}}
  kubernetes=${kubernetes:-$from_source}
fi
programs=(kube-apiserver kube-controller-manager kube-scheduler kubelet kube-proxy kubectl)
bin=$cache/$kubernetes/bin
tools=$cache/tools
log=$state/var/log

# The files in etc/, services/ and addons/ use these, too.
node='node-1'
node_ip=10.244.0.1
# The address families of pods and Services, the first one first. A cluster keeps those that it was made with. The node itself
# always has its IPv4 address, which its own components use.
if [ -e "$state/families" ]; then
  families=$(cat "$state/families")
elif [ -e "$state/var/lib/etcd" ]; then
  families=IPv4
else
  families=${SETKEEPER_CLUSTER_FAMILIES:-IPv4}
fi
node_ip6=fd00:10:244::1
# by_family IPV4 IPV6: prints the value of each of the cluster's families, separated by commas.
by_family() {
  local values=${families/IPv4/$1}
  printf '%s\n' "${values/IPv6/$2}"
}
# first_family IPV4 IPV6: prints the value of the cluster's first family.
first_family() { if [ "${families%,*}" = IPv4 ]; then printf '%s\n' "$1"; else printf '%s\n' "$2"; fi; }
# The nodes of `e2e/cluster workers`. Each one's /var is a folder in $disks.
workers=(node-a node-b node-c)
disks=$state/var/lib/workers
# Prints the first three numbers of the addresses of a worker and its pods. Those of node-1 are in 10.244.0.0/17.
network_of() { printf '10.244.%d\n' $((128 + 0x${1#node-} - 9)); }
# The pods' addresses exist only in the node. This route keeps a program of the machine that tries one from sending to the
# machine's gateway. Its metric is the cluster's own, and so high that a real route to the same network wins.
no_way_to_pods=(unreachable 10.244.0.0/16 metric "$api_port")
no_way_to_pods6=(unreachable fd00:10:244::/64 metric "$api_port")

# kubectl finds its plugins on the caller's PATH.
callers_path=$PATH
# Debian's directories come first: only /usr/bin/python3 has the package python3-dnslib.
PATH=$bin:$tools/usr/bin:$tools/usr/sbin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
export PATH

exec 3>&2
say() { printf 'cluster: %s\n' "$*" >&3; }
fail() { say "$*"; exit 1; }
# Ends the script with a message about what the user must change, and how.
refuse() { say "$*"; exit 2; }
# Ends the script because this machine can't run containers, or can't give them a network. No argument changes that.
unable() { say "$*, $else_where"; exit 3; }
else_where='or use a cluster that you have: -Dkubeconfig=FILE (docs/contributing/e2e.md)'

# At the end of a script, in any case: removes its temporary folders, names the step that failed, and runs `at_end`.
temporary=()
running=
at_end=true
leave() {
  local code=$?
  $at_end || true
  [ ${#temporary[@]} -eq 0 ] || rm -rf "${temporary[@]}"
  if [ "$code" -ne 0 ] && [ -n "$running" ]; then
    tail -n 15 "$log/cluster.log" >&3
    say "failed: $running (exit code $code); all of it is in $log/cluster.log"
  fi
}
trap leave EXIT

# Allows only one up or down at a time. The scripts that these start already have the lock.
alone() {
  [ -z "${SETKEEPER_CLUSTER_LOCKED:-}" ] || return 0
  mkdir -p "$(dirname "$state")"
  exec 8>"$state.lock"
  flock --nonblock 8 || refuse 'another e2e/cluster is at work: wait until it has ended'
  export SETKEEPER_CLUSTER_LOCKED=yes
}

# step WHAT COMMAND...: runs a command, logs its output, and prints one line with the time that it took. Don't use it after `if`
# or before `||`: there, bash continues after a command that fails.
step() {
  local start=${EPOCHREALTIME/./} tenths
  running=$1
  shift
  mkdir -p "$log"
  printf '\n=== %s: %s\n' "$(date -u +%FT%TZ)" "$running" >>"$log/cluster.log"
  "$@" >>"$log/cluster.log" 2>&1
  tenths=$(((${EPOCHREALTIME/./} - start) / 100000))
  say "$(printf '%4d.%d s  %s' $((tenths / 10)) $((tenths % 10)) "$running")"
  running=
}

# await SECONDS WHAT COMMAND...: repeats a command until it succeeds. Fails if the node ends meanwhile.
await() {
  local end=$((SECONDS + $1)) what=$2
  shift 2
  until "$@" >/dev/null 2>&1; do
    holder >/dev/null || fail "the node ended while it was to bring up: $what. See $log"
    [ "$SECONDS" -lt "$end" ] || fail "not in time: $what. See $log"
    sleep 0.2
  done
}

# at NODE FUNCTION...: calls a function of this file for another node than node-1.
at() {
  local node=$1
  "${@:2}"
}

holder_file() { if [ "$node" = node-1 ]; then echo "$state/run/holder"; else echo "$state/run/$node"; fi; }

# Finds the process that holds the node's namespaces, as seen from outside. When it ends, everything in them ends.
holder() {
  local pid
  pid=$(cat "$(holder_file)" 2>/dev/null) || return 1
  tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" | grep -qF -- "/node/init $state " || return 1
  printf '%s\n' "$pid"
}

# Finds process 1 of the node, as seen from outside.
init() {
  local pid
  pid=$(holder) || return 1
  [ "$node" = node-1 ] || pid=$(child_of "$pid") || return 1
  child_of "$pid"
}

child_of() {
  local child=
  read -r child _ 2>/dev/null <"/proc/$1/task/$1/children" || true
  [ -n "$child" ] && printf '%s\n' "$child"
}

# power_on: starts process 1 of the node. A worker's processes are below those of node-1, so they end with it.
power_on() {
  local command=(unshare --mount --pid --fork --kill-child --mount-proc "$here/init" "$state" "$node") tries=100
  [ "$node" = node-1 ] || command=(nsenter --target "$(at node-1 init)" --pid -- unshare --net "${command[@]:1}")
  # setsid: the node gets no signals from this terminal.
  setsid "$here/hold" "$(holder_file)" "${command[@]}" >>"$log/node.log" 2>&1 </dev/null &
  until init >/dev/null || [ $((tries--)) -eq 0 ]; do sleep 0.1; done
}

# Prints the roots of the machine's cgroups: one tree, or one for each controller.
cgroup_roots() {
  local root=/sys/fs/cgroup controller
  if [ -e $root/cgroup.controllers ]; then
    echo $root
    return
  fi
  for controller in blkio cpu cpuacct cpuset devices freezer hugetlb memory pids systemd unified; do
    [ ! -d "$root/$controller" ] || echo "$root/$controller"
  done
}

# remove_cgroup NAME: removes a cgroup with all below it. The kernel needs a moment to end the last processes.
remove_cgroup() {
  local root tries
  for root in $(cgroup_roots); do
    tries=50
    while [ -d "$root/$1" ] && [ $((tries--)) -gt 0 ]; do
      find "$root/$1" -depth -type d -exec rmdir {} + 2>/dev/null || sleep 0.1
    done
    [ ! -d "$root/$1" ] || say "$root/$1 could not be removed: a process is still in it"
  done
}

# inside COMMAND...: runs a command in the node, with the node's files, processes and network.
inside() {
  local pid
  pid=$(init) || refuse "the cluster is down: run e2e/cluster up"
  nsenter --target "$pid" --mount --net --pid --wd=/ -- "$@"
}

# Cuts the link to the other cluster, if there is one.
unplug() { ! inside ip link show cable >/dev/null 2>&1 || inside ip link delete cable; }

# Processes in the node find the same programs as here, under the node's paths.
ctr() { inside /run/cluster/tools/usr/bin/ctr --namespace k8s.io "$@"; }
