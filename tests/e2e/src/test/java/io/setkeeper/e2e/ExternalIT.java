package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.setkeeper.fixture.Access;
import io.setkeeper.fixture.Manifests;
import io.setkeeper.fixture.Mongods;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Authority;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests of horizons. The client runs on this machine, where no pod's name or IP works. */
@ClusterNeeds(ClusterNeeds.Thing.MONGOD)
class ExternalIT {
  /** Kubernetes gives out the lowest node ports last. */
  private static final int PORT = 30_040;

  private static final String PATTERN = "localhost:{" + PORT + "+ordinal}";

  private final Authority authority = Authority.rsa();
  @TempDir Path directory;

  @Test
  @Tag("cluster")
  @ClusterNeeds(ClusterNeeds.Thing.NODE)
  void aDriverOutsideFollowsAScaleUpAndAFailover() throws Exception {
    try (TestSet set = twoMembers("external");
        NodePorts _ = new NodePorts(set.target().node().orElseThrow(), directory, PORT, 3)) {
      Cli setkeeper =
          set.clusterCli()
              .with(Map.of("MONGODB_USERNAME", Access.USER, "MONGODB_PASSWORD", Access.PASSWORD));
      open(set);
      set.awaitWhole(2, 2);
      String uri =
          TestSet.patiently("addresses that work")
              .until(() -> setkeeper.run("uri", "--external", "--login"), it -> it.exitCode() == 0)
              .out()
              .strip();
      assertThat(uri).contains("@localhost:30040,localhost:30041/", "tls=true");

      try (Writer writer =
          new Route(uri, List.of(), authority.clientOptions(directory), Optional.empty())
              .startWriter("outside")) {
        assertThat(setkeeper.run("scale", "statefulset/mongo", "--replicas=3").succeeded().err())
            .contains("No Service exposes mongo-2");
        set.awaitWhole(3, 3);
        Run unrouted = setkeeper.run("uri", "--external");
        assertThat(unrouted.exitCode()).isEqualTo(1);
        assertThat(unrouted.err()).contains("30041  ok", "30042  the port is open, but");
        open(set);

        // The connection string does not name this member.
        set.annotate("setkeeper.io/member-2", "{\"priority\": 2}");
        TestSet.patiently("the new member as primary").until(set::primary, "mongo-2"::equals);
        writer.awaitMore(20);

        set.delete("mongo-2");
        TestSet.patiently("another primary").until(() -> !set.primary().equals("mongo-2"));
        writer.awaitMore(20);
        Writes.assertFlawless("outside", writer);
      }
    }
  }

  @Test
  @Tag("long")
  void aSetWithTwoHorizonsOfItsOwnGrowsByThePrintedAnnotation() throws Exception {
    try (TestSet set = twoMembers("horizons")) {
      Cli setkeeper = set.clusterCli();
      set.awaitWhole(2, 2);
      Status.pollUntilHealthy(setkeeper);
      Document config = config(set);
      for (Document member : config.getList("members", Document.class)) {
        int id = member.getInteger("_id");
        member.put(
            "horizons",
            new Document("office", "localhost:" + (PORT + id))
                .append("vpn", "db%d.vpn.test".formatted(id + 1)));
      }
      config.put("version", Mongods.number(config, "version") + 1);
      set.runOnPrimary(new Document("replSetReconfig", config));

      set.scale(3);
      String value = "office=" + PATTERN + ";vpn=db{1+ordinal}.vpn.test:27017";
      assertThat(awaitStatus(setkeeper, "Can't add mongo-2"))
          .contains("setkeeper.io/external='" + value + "'");
      set.annotate("setkeeper.io/external", value);
      set.awaitWhole(3, 3);
      assertThat(config(set).toJson()).contains("localhost:30042", "db3.vpn.test:27017");

      set.annotate("setkeeper.io/external", "vpn=db{ordinal}.other.test");
      assertThat(Status.pollUntilHealthy(setkeeper).at("/risks/external").toString())
          .containsPattern("not set: the certificate of mongo-. lacks the name db..other.test")
          .contains("No Service exposes mongo-0");
      assertThat(setkeeper.run("tls", "off").all()).contains("setkeeper.io/external=none");

      set.annotate("setkeeper.io/external", "none");
      TestSet.patiently("no horizons").until(() -> !config(set).toJson().contains("\"office\""));
      assertThat(setkeeper.run("uri", "--external").err()).contains("has no external addresses");
    }
  }

  private TestSet twoMembers(String namespace) {
    return TestSet.inNamespace(namespace)
        .secured(authority, "localhost", "*.vpn.test")
        .replicas(2)
        .start();
  }

  /**
   * Applies the annotation and the new Services that modernize writes. The pods stay as they are.
   */
  private void open(TestSet set) throws IOException {
    Path files = Files.createTempDirectory(directory, "live");
    Files.writeString(
        files.resolve("mongo.yaml"),
        set.kubectl().ok("get", "statefulsets,services,networkpolicies", "-o", "yaml"));
    Cli.launcher().ok("modernize", "--in-place", "--external", PATTERN, files.toString());
    for (HasMetadata object : Manifests.read(set.client(), files)) {
      if (object instanceof StatefulSet) {
        set.annotate(
            "setkeeper.io/external",
            object.getMetadata().getAnnotations().getOrDefault("setkeeper.io/external", ""));
      } else if (object.getMetadata().getName().endsWith("-external")
          && set.client().resource(object).inNamespace(set.namespace()).get() == null) {
        set.apply(object);
      }
    }
  }

  private static Document config(TestSet set) {
    return set.runOnPrimary(new Document("replSetGetConfig", 1)).get("config", Document.class);
  }

  private static String awaitStatus(Cli setkeeper, String text) {
    return TestSet.patiently(text)
        .until(() -> setkeeper.run("status").out(), it -> it.contains(text));
  }
}
