package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.node.ObjectNode;

class OperationGuardTest {
  /**
   * A row for each requested operation, and a column for each unfinished one. The request waits
   * during a step (D), while the other holds the cluster (H), until it has settled (S), or until it
   * is finished (F).
   */
  private static final String PAIRS =
      """
                                a b c d e f g h i j k l m n o p q r s t u v w
      a UPGRADE                 . . . . . . . . . . . . H . F S S S . F . . H
      b ROLLBACK                . . . . . . . . . . . . H . . S S S . . . . H
      c TLS                     . . . . . . . . . . . . . . F . . . . . . . .
      d AUTHENTICATION          . . . . . . . . . . . . . . F . . . . . . . .
      e KEY_ROTATION            . . . . . . . . . . . . . . F . . . . . . . .
      f PASSWORD_ROTATION       . . . . . . . . . . . . . . F . . . . F . . .
      g USER_PASSWORD_ROTATION  . . . . . . . . . . . . . . F . . . . . . . .
      h CERTIFICATE_ROTATION    . . . . . . . . . . . . . . . . . . . . . . .
      i CA_ROTATION             . . . . . . . . . . . . . . F . . . . . . . .
      j VOLUME_EXPANSION        . . . . . . . . . . . . . . . . . . . . . . .
      k VOLUME_REPLACEMENT      . . . . . . . . . . . . . . S S S S . . . . .
      l MEMBER_REPLACEMENT      . . . . . . . . . . . . . . S S S S . . . . .
      m CONVERSION              F F F F F F . F F F F F . F F . . . . F F . .
      n DRAIN                   H H . . . . . . . . . . H . . . . . . F . . H
      o MIGRATION               . . . . . . . . . . . . . . . . . . . . . . .
      p SITE_SWITCH             . . . . . . . . . . . . . . . . . . . . . . .
      q PROMOTION               . . . . . . . . . . . . . . . . . . . . . . .
      r REJOIN                  . . . . . . . . . . . . . . . . . . . . . . .
      s COLLECTION_RESTORE      . . . . . . . . . . . . . . S . . . . . . . .
      t IN_PLACE_RESTORE        S S S S S S . S S . S S S . F . . . . . . . .
      u REPOSITORY_CHANGE       . . . . . . . . . . . . . . . . . . . . . . .
      v MAINTENANCE             D D D D D D D D D . D D D D D D D D D D D . D
      w EXTERNAL_CHANGE         . . . . . . . . . . . . . . . . . . . . . . .
      """;

  @AutoClose private final ProcedureFixture fixture = new ProcedureFixture();

  @ParameterizedTest
  @CsvSource({
    "'', '', MIGRATING, REPLACE_JOINING_MEMBER",
    "follow, '', MIGRATING, REPLACE_JOINING_MEMBER",
    "follow, old:27017=1.0, MIGRATING, SOURCE_HAS_PRIMARY",
    "take-over, old:27017=1.0, MIGRATING, allowed",
    "finished, '', allowed, allowed"
  })
  void theRecordedPhaseDecidesWhatIsRefused(
      String phase, String voters, String upgrade, String replace) {
    migrating(phase, voters);
    OperationGuard guard =
        new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3, "data"));

    assertThat(result(() -> guard.admit(OperationKind.UPGRADE, "upgrade"))).isEqualTo(upgrade);
    assertThat(result(() -> guard.admitReplacement(1))).isEqualTo(replace);
  }

  @ParameterizedTest
  @CsvSource({
    "'', db, RESTORING_IN_PLACE",
    "orders, orders, RESTORING_IN_PLACE",
    "'', other, allowed"
  })
  void anInPlaceRestoreOfTheSetOrOfItsShardedClusterRefusesAChangeOfTheData(
      String cluster, String restored, String expected) {
    FakeSet set = new FakeSet(fixture, "db", 3);
    if (!cluster.isEmpty()) {
      set.statefulSet.withObject("/metadata/labels").put("setkeeper.io/cluster", cluster);
    }
    fixture.create(Kind.CONFIG_MAP, "shop", "setkeeper-restore-in-place-" + restored, "{}");
    OperationGuard guard = new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3));

    assertThat(result(() -> guard.admit(OperationKind.UPGRADE, "upgrade"))).isEqualTo(expected);
  }

  @ParameterizedTest
  @EnumSource
  void everyPairOfOperationsWaitsAsTheTableSays(OperationKind requested) {
    StepReason step = ProgressReason.REPLACE_PODS.with();
    for (OperationKind other : OperationKind.values()) {
      OperationProgress running = OperationProgress.of(other, step, List.of(step), 0, true);
      OperationProgress interrupted = OperationProgress.of(other, step, List.of(step), 0, false);
      String cell = cell(requested, other);

      assertThat(
              Stream.of(running, interrupted, interrupted.settled())
                  .map(it -> it.blocks(requested)))
          .as("during %s", other)
          .containsExactly("DSF".contains(cell), "SF".contains(cell), cell.equals("F"));
    }
  }

  @ParameterizedTest
  @EnumSource
  void theGuardAppliesTheTableToAMigrationAndToAnInPlaceRestore(OperationKind requested) {
    OperationGuard guard = new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3));
    BooleanSupplier isAllowed = () -> result(() -> guard.admit(requested, "")).equals("allowed");
    String migration = cell(requested, OperationKind.MIGRATION);

    migrating("follow", "");
    assertThat(isAllowed.getAsBoolean()).isEqualTo(migration.equals("."));
    recordPhase("take-over", "old:27017=1.0");
    assertThat(isAllowed.getAsBoolean()).isEqualTo(!migration.equals("F"));
    recordPhase("finished", "");
    assertThat(isAllowed.getAsBoolean()).isTrue();
    fixture.create(Kind.CONFIG_MAP, "shop", "setkeeper-restore-in-place-db", "{}");
    assertThat(isAllowed.getAsBoolean())
        .isEqualTo(cell(requested, OperationKind.IN_PLACE_RESTORE).equals("."));
  }

  @ParameterizedTest
  @CsvSource({
    "upgrade --to 8.3 --finish, UPGRADE",
    "upgrade --back --image mongo:8.0, ROLLBACK",
    "shard statefulset/db, CONVERSION",
    "upgrade of the nodes, EXTERNAL_CHANGE"
  })
  void aClusterHoldNamesItsOperationAndOthersWaitAsTheTableSays(String hold, OperationKind holder) {
    assertThat(OperationMarks.holder(hold)).isEqualTo(holder);
    assertThat(OperationKind.values())
        .allMatch(it -> it.waitsFor(hold) != cell(it, holder).equals("."));
  }

  @ParameterizedTest
  @CsvSource({
    "UPGRADE, allowed, allowed",
    "KEY_ROTATION, allowed, allowed",
    "CA_ROTATION, allowed, allowed",
    "MEMBER_REPLACEMENT, allowed, allowed",
    "VOLUME_REPLACEMENT, allowed, allowed",
    "PASSWORD_ROTATION, allowed, ACTIVE_ONLY",
    "USER_PASSWORD_ROTATION, allowed, ACTIVE_ONLY",
    "COLLECTION_RESTORE, allowed, ACTIVE_ONLY",
    "TLS, NEEDS_REMOVAL, NEEDS_REMOVAL",
    "AUTHENTICATION, NEEDS_REMOVAL, NEEDS_REMOVAL",
    "CONVERSION, NEEDS_REMOVAL, NEEDS_REMOVAL",
    "IN_PLACE_RESTORE, NEEDS_REMOVAL, NEEDS_REMOVAL"
  })
  void theRecordedRoleOfASiteDecidesWhatIsRefused(
      OperationKind kind, String active, String standby) {
    OperationGuard guard = new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3));
    ObjectNode state = Meta.create("v1", "ConfigMap", "shop", "db-setkeeper");
    ObjectNode data =
        state
            .putObject("data")
            .put("state", "initiated")
            .put("replicaSetId", "65aa")
            .put("highestId", "3")
            .put("hasSites", "true");
    fixture.objects().put("/api/v1/namespaces/shop/configmaps/db-setkeeper", state);
    assertThat(result(() -> guard.admit(kind, ""))).isEqualTo(active);
    data.put("join", "follow").put("joinStandby", "true");
    assertThat(result(() -> guard.admit(kind, ""))).isEqualTo(standby);
  }

  private static String cell(OperationKind requested, OperationKind unfinished) {
    int column = PAIRS.indexOf(row(unfinished).charAt(0));
    return row(requested).substring(column, column + 1);
  }

  private static String row(OperationKind kind) {
    return PAIRS.lines().filter(it -> it.contains(" " + kind + " ")).findFirst().orElseThrow();
  }

  /** The StatefulSet keeps its seeds in every phase, as it does if they stay in Git. */
  private void migrating(String phase, String voters) {
    new FakeSet(fixture, "db", 3).annotations().put("join.setkeeper.io/seeds", "old:27017");
    recordPhase(phase, voters);
  }

  private void recordPhase(String phase, String voters) {
    if (!phase.isEmpty()) {
      fixture
          .api()
          .has(
              "/api/v1/namespaces/shop/configmaps/db-setkeeper",
              """
              {"data": {"state": "initiated", "replicaSetId": "65aa", "highestId": "3", "join": "%s", "joinVoters": "%s"}}
              """
                  .formatted(phase, voters));
    }
  }

  private static String result(Runnable check) {
    try {
      check.run();
      return "allowed";
    } catch (BlockedException e) {
      return e.blocked().why().code().name();
    }
  }

  @ParameterizedTest
  @EnumSource
  void noOperationRestartsMembersWhoseVolumeIsHidden(OperationKind kind) {
    FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
    set.mongod().withObject("/volumeMounts/0").put("mountPath", "/data");
    OperationGuard guard = new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3));

    assertThat(result(() -> guard.admit(kind, "")))
        .isEqualTo(kind.restartsMembers() ? "DATA_NOT_ON_VOLUME" : "allowed");
  }

  @Test
  void aCorrectedMountIsRefusedUntilEveryPodHasIt() {
    FakeSet set = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
    ObjectNode mount = set.mongod().withObject("/volumeMounts/0").put("mountPath", "/data");
    ObservedSet before = set.read();
    mount.put("mountPath", "/data/db");
    OperationGuard guard = new OperationGuard(fixture.kube(), FakeSet.described("db", "rs0", 3));

    assertThat(result(() -> guard.admitReplacement(1))).isEqualTo("DATA_NOT_ON_VOLUME");
    assertThat(RollOutChecks.obstacles(before, PodTemplate.of(set.statefulSet)))
        .contains(RollOutChecks.refusal(new HiddenVolume("/data/db")));

    ObservedSet after = set.read();
    assertThat(result(() -> guard.admitReplacement(1))).isEqualTo("allowed");
    assertThat(RollOutChecks.obstacles(after, PodTemplate.of(set.statefulSet)))
        .noneMatch(it -> it.code() == OperationReason.DATA_NOT_ON_VOLUME);
  }

  @Test
  void aHiddenVolumeInAnotherPartRefusesAChangeOfTheShardedCluster() {
    var _ = new FakeSet(fixture, "db", 3).withPvcs("1Gi");
    FakeSet shard = new FakeSet(fixture, "shard", 3).withPvcs("1Gi");
    shard.mongod().withObject("/volumeMounts/0").put("mountPath", "/data");
    MongoSet first = FakeSet.described("db", "rs0", 3);
    OperationGuard guard =
        new OperationGuard(
            fixture.kube(), first, List.of(first, FakeSet.described("shard", "rs1", 3)));

    assertThat(result(() -> guard.admit(OperationKind.UPGRADE, "")))
        .isEqualTo("DATA_NOT_ON_VOLUME");
  }
}
