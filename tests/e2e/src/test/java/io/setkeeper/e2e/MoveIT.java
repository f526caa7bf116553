package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A set with authentication and TLS moves to a new one of the same name, while its application
 * writes.
 */
@Tag("cluster")
@Tag("long")
@Needs(Need.PYMONGO)
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.NODE, ClusterNeeds.Thing.BACKUPS})
class MoveIT {
  private static final AtomicInteger RUNS = new AtomicInteger();
  private static final Page DOCS = new Page("docs/deploy/member-names.md");
  private static final String SECRETS = "shop/private/secrets.yaml";
  private static final String APPLY = "kubectl apply -f shop\nsetkeeper status -n shop --wait";
  private static final String INSTALL = "kubectl create -f " + SECRETS + "\n" + APPLY;

  private final Target target = Target.fromProperties();
  private final TestSet oldSet;
  private final TestSet newSet;
  private final Terminal from;
  private final Terminal to;
  private final Bookkeeper oldClient;
  private final Path directory;

  MoveIT(@TempDir Path directory) throws IOException {
    this.directory = directory;
    String namespace = "move-%d-".formatted(RUNS.incrementAndGet());
    oldSet = TestSet.in(target, namespace + "old", "shop");
    newSet = TestSet.in(target, namespace + "new", "shop");
    from = Terminal.open(oldSet, Files.createDirectory(directory.resolve("old")));
    to = Terminal.open(newSet, Files.createDirectory(directory.resolve("new")));
    oldClient = new Bookkeeper(oldSet, "old-client");
    new ApplicationPod(oldSet).loadImage(directory);
  }

  @AfterEach
  void close() {
    try (oldSet) {
      newSet.close();
    }
  }

  @Test
  @Needs(Need.S3)
  void aSetMovesToAnotherNamespaceWithItsUserWhileBothSidesTakeBackups() throws IOException {
    try (Bucket bucket = new Bucket(target.node().orElseThrow(), directory)) {
      String backups = " --backup " + bucket.addressInCluster();
      from.type(create() + backups + "/old");
      bucket.addKeysTo(from.shell().directory().resolve(SECRETS));
      from.type(INSTALL);
      oldClient.start("shop-app-connection");

      assertThat(pause(join() + backups + "/old")).contains("uses the repository of --backup");
      String said = to.type(join() + backups + "/new");
      bucket.addKeysTo(to.shell().directory().resolve(SECRETS));
      to.type(Printed.command(said, "kubectl label namespace"));
      to.type(INSTALL);
      said = to.type(Printed.command(said, "setkeeper migrate"));
      from.type("setkeeper backup now -n shop --context prod");
      said = to.type(Printed.command(said, "setkeeper migrate", "--finish"));
      to.type(Printed.command(said, "kubectl scale"));
      to.type(Printed.command(said, "kubectl delete configmap"));

      assertThatBothClientsWrite();
    }
  }

  /** Both sides use only node ports, as they would in two Kubernetes clusters. */
  @Test
  void aSetMovesThroughRoutableNamesAndThenReturnsToClusterNames() {
    String oldNames = "10.244.0.1:{30200+ordinal}";
    String newNames = "10.244.0.1:{30300+ordinal}";
    String rename = "setkeeper modernize --in-place shop --member-names '%s'\n" + APPLY;
    from.type(create() + " --replicas 2\n" + INSTALL);
    oldClient.start("shop-app-connection");
    from.type(rename.formatted("standby:" + oldNames));
    from.type("setkeeper rotate certificates -n shop --context prod");
    from.type(rename.formatted(oldNames));

    String join = join() + " --replicas 3 --join-context setkeeper-e2e";
    assertThat(pause(join)).contains("--member-names");
    String said = to.type(join + " --member-names '%s'".formatted(newNames));
    to.type(INSTALL);
    said = to.type(Printed.command(said, "setkeeper migrate"));
    assertThat(said).contains("10.244.0.1:30200", "10.244.0.1:30302");
    String uri = Printed.command(to.type("setkeeper status -n shop"), "setkeeper uri");
    assertThat(to.inside(target.node().orElseThrow()).type(uri)).contains("10.244.0.1:30300");
    to.type(Printed.command(said, "setkeeper migrate", "--finish"));
    from.type(
        "kubectl delete statefulset shop -n shop\nkubectl label namespace shop setkeeper.io/client=true");
    to.type(
        DOCS.block("sh", "--member-names none")
            .replaceFirst("standby:[^']+", "standby:" + newNames));

    assertThatBothClientsWrite();
  }

  private String create() {
    return "setkeeper create shop -n shop --context prod --sidecar-image %s --mongodb-image %s --cpu 20m --memory 512Mi"
        .formatted(target.keeperImage(), target.mongodImage());
  }

  private String join() {
    return create() + " --join %s/statefulset/shop".formatted(oldSet.namespace());
  }

  /** Pauses the source as a refused command says, and returns that refusal. */
  private String pause(String command) {
    Run refusal = to.run(command);
    assertThat(refusal.exitCode()).as("%s", refusal).isEqualTo(2);
    to.type(Printed.command(refusal.err(), "kubectl annotate"));
    return refusal.err();
  }

  private void assertThatBothClientsWrite() {
    new Bookkeeper(newSet, "new-client").start("shop-app-connection");
    oldClient.awaitProgress();
    assertThat(to.type(APPLY)).contains("3 members, 3 votes");
  }
}
