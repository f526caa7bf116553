package io.setkeeper.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.model.Kind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OperationGuardTest {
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

    assertThat(result(() -> guard.requireNoMigration("upgrade"))).isEqualTo(upgrade);
    assertThat(result(() -> guard.requireTakeOverToReplace(1))).isEqualTo(replace);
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

    assertThat(result(() -> guard.requireNoInPlaceRestore("upgrade"))).isEqualTo(expected);
  }

  /** The StatefulSet keeps its seeds in every phase, as it does if they stay in Git. */
  private void migrating(String phase, String voters) {
    new FakeSet(fixture, "db", 3).annotations().put("join.setkeeper.io/seeds", "old:27017");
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
}
