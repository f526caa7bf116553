# The parts of .ci/full. CONTRIBUTING.md describes them, and tests/benchmarks/README.md has their times.
# Each should fit an hour on a slow machine. The word before the first hyphen is a part's group.
# shellcheck shell=bash disable=SC2034,SC2154 # .ci/full reads `parts`, and stages.sh sets the numbers of seeds.
parts=(
  integration-{modules,sharding,other}
  backups-{agent,other}
  cluster-{nodes,maintenance,migration,security,storage,lifecycle,other}
  lifecycle-{chart,migrated,sharded-short,sharded-long}
  sandbox
  releases-{5.0,8.3}
  oldest sharding standby packages
  seeds-{fixed,new,properties}
  random update
)
random_minutes=40

# Classes, as Maven takes them. A class that is not named here runs in the part `modules` or `other` of its group.
backup_modules='io/setkeeper/backup/**/*IT,io/setkeeper/repository/**/*IT'
without_restic=TimeSeriesLogIT,UndoMutantsIT
backup_agent='io/setkeeper/backup/agent/*IT'
# A sandbox uses the restic of the user's machine, so these tests run only with the current one.
sandbox_backups='io/setkeeper/integration/*Backup*IT,SecuredRestoreIT,UndoCommandIT'
sandbox_sharding=ClusterDayTwoIT,ClusterStatusIT,ClusterUpgradeAndRestoreIT,RouterIT,ShardedRehearsalIT,ShardedRestoreIT,ShardedSecurityIT,ShardedUndoIT,StuckRoutersIT,UpShardsIT
declare -A cluster=(
  [nodes]='BusyDiskIT,BusyNodeIT,DeadNodeIT,HistoryIT,NodeIT,WorkersIT'
  [maintenance]='RehearsalIT,SpreadIT,UnattendedIT'
  [migration]='AdoptionIT,MigrationIT,MoveIT'
  [security]='IntruderIT,NewCaIT,PermissionsIT,RolesIT,TlsIT'
  [storage]='CloudStorageIT,GlusterIT,InPlaceIT,LostNamespaceIT,SeedingIT,SnapshotIT'
  [lifecycle]='HelmDefaultsIT,HelmReleaseIT,HelmSecretsIT,LifecycleIT,PublishedReleaseIT'
)

# except CLASSES...: prints what excludes these classes from a list.
except() { printf ',!%s' "${@//,/,!}"; }

# part NAME: runs a part.
part() {
  local on_cluster='long & (cluster | both) & !sharding & !standby & !random & !update'
  case $1 in
    integration-modules)
      # The CLI uses the restic of the user's machine, so the repository is also tested with Debian's. ObjectStoresIT needs a newer one.
      .ci/play long -pl '!tests/e2e,!tests/integration' -Dit.test="*IT$(except 'io/setkeeper/backup/**/*IT' ObjectStoresIT "$without_restic")"
      ;;
    integration-sharding) .ci/play long -Pintegration -Dit.test="$sandbox_sharding" ;;
    integration-other) .ci/play long -Pintegration -Dit.test="*IT$(except "$sandbox_sharding" "$sandbox_backups")" ;;
    backups-agent) with_current_restic .ci/play any -Dit.test="$backup_agent,$sandbox_backups" ;;
    backups-other) with_current_restic .ci/play any -Dit.test="$backup_modules$(except "$backup_agent")" ;;
    cluster-other)
      .ci/e2e --tags "$on_cluster" -Dit.test="*IT$(except "${cluster[@]}")" &&
        .ci/e2e --tags standin --mongod deploy/image/target/setkeeper-standin.tar
      ;;
    cluster-storage) with_current_restic .ci/e2e --tags "$on_cluster" -Dit.test="${cluster[storage]}" ;;
    cluster-*) .ci/e2e --tags "$on_cluster" -Dit.test="${cluster[${1#*-}]}" ;;
    lifecycle-chart) .ci/e2e --tags chart -Dit.test=LifecycleIT -De2e.lifecycle=chart ;;
    lifecycle-migrated) .ci/e2e --tags migrated -Dit.test=LifecycleIT -De2e.lifecycle=bitnami ;;
    lifecycle-sharded-short) .ci/e2e --tags '!long' -Dit.test=LifecycleIT -De2e.lifecycle=sharded ;;
    lifecycle-sharded-long) .ci/e2e --tags long -Dit.test=LifecycleIT -De2e.lifecycle=sharded ;;
    sandbox) .ci/e2e --sandbox ;;
    releases-5.0) .ci/e2e --tags upgrade --releases 5.0,6.0,7.0,8.0 && with_version 5.0 ;;
    releases-8.3) with_version 8.3 ;;
    oldest)
      # It has a cluster of its own, because a cluster keeps its version.
      SETKEEPER_KUBERNETES_VERSION=1.20.2 SETKEEPER_CLUSTER=${SETKEEPER_CLUSTER:-${XDG_STATE_HOME:-$HOME/.local/state}/setkeeper-cluster}-1.20 \
        .ci/e2e --releases 5.0 -Dit.test=RecipeIT,AdoptionIT,DeployIT,PermissionsIT
      ;;
    sharding) .ci/e2e --tags sharding --releases 8.0,8.3 ;;
    standby) .ci/e2e --tags standby ;;
    packages) packages ;;
    seeds-fixed)
      ./setkeeper simulate --seeds $((20000 - fixed_seeds)) --seed $((fixed_seeds + 1)) &&
        ./setkeeper simulate --standby --seeds 20000 --seed 1 &&
        ./setkeeper simulate --spread --seeds 5000 --seed 1 &&
        ./setkeeper simulate --mutants
      ;;
    seeds-new) ./setkeeper simulate --minutes 30 --seed $(($(first_new_seed) + new_seeds)) ;;
    seeds-properties) properties ;;
    random) .ci/e2e --tags random -De2e.historyMinutes="$random_minutes" ;;
    update) .ci/e2e --releases 8.0 --tags update ;;
    *) return 1 ;;
  esac
}

with_version() {
  local mongod
  mongod=$(.ci/tools --mongod "$1") && .ci/e2e --tags releases --releases "$1" && .ci/play releases -Dintegration.mongod="$mongod"
}

# Runs the unit tests that take their seeds from one of these options.
properties() {
  local tests core seeds=(-Dproperty.firstSeed="$SRANDOM" -Dmaintenance.seeds=50 -Dbackup.seeds=5000)
  tests=$(grep -rlE --include='*Test.java' 'Property\.sample|"(property\.firstSeed|maintenance\.seeds)"' cli/src/test ./*/*/src/test |
    sed 's|.*/src/test/java/||' | paste -sd ,)
  echo "The seeds of this run: ${seeds[*]}"
  rm -rf cli/target/*-reports ./*/*/target/*-reports
  # The threads of the backup simulation take turns, which is four times as fast on one core.
  core=$(awk '/^Cpus_allowed_list/ { print $2 + 0 }' /proc/self/status)
  # Maven would skip the modules after a failed one, so .ci/report decides. jar:jar tells later modules where each jar is.
  SETKEEPER_CHECKS=no taskset -c "$core" mvn -B -q -Dtest="$tests" -Dsurefire.failIfNoSpecifiedTests=false -Dmaven.test.failure.ignore "${seeds[@]}" \
    initialize jar:jar jar:test-jar@fixtures surefire:test && .ci/report cli/target ./*/*/target
}
