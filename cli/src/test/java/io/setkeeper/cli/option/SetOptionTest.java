package io.setkeeper.cli.option;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.remote.CommandException;
import io.setkeeper.testkit.FakeApi;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** What a name means in a namespace with a converted set, whose cluster has the same name. */
class SetOptionTest {
  @TempDir private Path directory = Path.of("");

  private static String part(String name, String command) {
    return """
    {"metadata": {"name": "%s", "namespace": "shop", "labels": {"setkeeper.io/cluster": "mongo"}},
     "spec": {"template": {"spec": {"containers": [{"name": "a", "command": ["sh", "-c", "%s"]}]}}}}
    """
        .formatted(name, command);
  }

  private String meant(String name, boolean takesClusters) throws Exception {
    try (FakeApi api = new FakeApi()) {
      api.with(
          "GET /apis/apps/v1/namespaces/shop/statefulsets",
          "{\"items\": %s}"
              .formatted(
                  List.of(
                      part("mongo", "mongod --replSet rs0 --shardsvr"),
                      part("mongo-config", "mongod --replSet c --configsvr"),
                      part("mongo-router", "mongos"))));
      SetOption option =
          CommandLine.populateCommand(
              new SetOption(),
              Stream.of(name, "--kubeconfig=" + api.kubeconfig(directory), "--context=prod")
                  .filter(it -> !it.isEmpty())
                  .toArray(String[]::new));
      return takesClusters
          ? option.withEither("", it -> it.set().name(), it -> it.cluster().toString())
          : option.with("", it -> it.set().name());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "'', cluster/mongo",
    "mongo, cluster/mongo",
    "cluster/mongo, cluster/mongo",
    "sts/mongo, mongo",
    "rs0, mongo",
    "mongo-config, mongo-config"
  })
  void aNameMeansTheClusterUnlessItIsOnlyThatOfASet(String name, String expected) throws Exception {
    assertThat(meant(name, true)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "'', is a sharded cluster",
    "cluster/mongo, is a sharded cluster",
    "mongo-router, has the routers",
    "cluster/other, no sharded cluster"
  })
  void aCommandForOneSetRefusesAnythingElseAndListsTheSets(String name, String why) {
    assertThatThrownBy(() -> meant(name, false))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll(why, "mongo-config");
  }
}
