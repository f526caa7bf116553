package io.setkeeper.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The StatefulSet keeps its seeds in every phase, as it does if they stay in Git. */
class MigrationGuardTest {
  private static final MongoSet SET =
      new MongoSet(
          "shop",
          "db",
          "rs0",
          3,
          0,
          "db",
          "cluster.local",
          "mongo",
          27017,
          true,
          true,
          List.of("data"));

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    "'', '', MIGRATING, REPLACE_JOINING_MEMBER",
    "follow, '', MIGRATING, REPLACE_JOINING_MEMBER",
    "follow, old:27017=1.0, MIGRATING, SOURCE_HAS_PRIMARY",
    "take-over, old:27017=1.0, MIGRATING, allowed",
    "finished, '', allowed, allowed"
  })
  void theRecordedPhaseDecidesWhatIsRefused(
      String phase, String voters, String upgrade, String replace) throws IOException {
    try (FakeApi api = api(phase, voters);
        Kube kube = Kube.open(api.kubeconfig(folder))) {
      MigrationGuard guard = new MigrationGuard(kube, SET);

      assertThat(result(() -> guard.requireFinished("upgrade"))).isEqualTo(upgrade);
      assertThat(result(() -> guard.requireTakeOverToReplace(1))).isEqualTo(replace);
    }
  }

  private static FakeApi api(String phase, String voters) throws IOException {
    FakeApi api =
        new FakeApi()
            .with(
                "GET " + Trial.SET,
                "{\"metadata\": {\"annotations\": {\"join.setkeeper.io/seeds\": \"old:27017\"}}}");
    return phase.isEmpty()
        ? api
        : api.with(
            "GET /api/v1/namespaces/shop/configmaps/db-setkeeper",
            """
        {"data": {"state": "initiated", "replicaSetId": "65aa", "highestId": "3", "join": "%s", "joinVoters": "%s"}}
        """
                .formatted(phase, voters));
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
