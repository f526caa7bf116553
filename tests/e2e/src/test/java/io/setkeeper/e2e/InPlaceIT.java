package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoCollection;
import io.setkeeper.fixture.IdleConsumer;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * {@code restore --in-place} on the reference set, under an application that is never restarted.
 */
@Tag("cluster")
@Tag("long")
@Needs({Need.PYMONGO, Need.S3})
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.BACKUPS})
@ResourceLock(Nodes.LOCK)
class InPlaceIT {
  private static final Page PAGE = new Page("docs/backup/restore-in-place.md");
  private static final String APPLY = "kubectl apply -f shop";

  private final Target target = Target.fromProperties();
  private final String back = PAGE.command("--back");
  @TempDir private Path directory;

  private interface Recovery {
    void run(ReferenceSet shop, Terminal terminal, String restore);
  }

  @Test
  void aReplicaSetKeepsBothDataSetsAlthoughTheCommandIsKilledAtEachStep() throws Exception {
    afterAnAccident(
        "shop",
        "",
        (shop, terminal, restore) -> {
          List<String> previous = volumes(shop);
          killAtEachStep(terminal, restore, "The switch stops");
          Run unconfirmed = terminal.run(restore);
          assertThat(unconfirmed.exitCode()).isEqualTo(2);
          assertServes(shop, "after");
          IdleConsumer consumer = IdleConsumer.of(orders(shop));

          String confirmed = Printed.command(unconfirmed.err(), "setkeeper restore", "--yes");
          assertThat(killAtEachStep(terminal, confirmed, "is restored to"))
              .contains("Replacing the PVCs");
          assertServes(shop, "before");
          consumer.assertCannotResume(orders(shop));
          assertThat(volumes(shop)).hasSize(6).containsAll(previous);

          terminal.command(back).killAt("Replacing the state ConfigMap");
          terminal.type(APPLY);
          terminal.command(back).killAt("Replacing the PVCs");
          terminal.command(confirmed).killAt("Reserving the volumes");
          terminal.type(back);
          assertServes(shop, "after");

          terminal.type(PAGE.command("--finish"));
          TestSet.patiently("the deletion of the restored volumes")
              .until(() -> volumes(shop), previous::equals);
        });
  }

  @Test
  @Tag("sharding")
  void aShardedClusterSwitchesAsAWholeAndBack() throws Exception {
    afterAnAccident(
        "shop-shard-0",
        "--shards 1 --routers 1",
        (shop, terminal, restore) -> {
          assertThat(terminal.run(restore).exitCode()).isEqualTo(2);
          IdleConsumer consumer = IdleConsumer.of(orders(shop));
          terminal.command(restore + " --yes").killAt("Created a pod for each restored volume");
          terminal.type(back);
          assertServes(shop, "after");

          terminal.command(restore + " --yes").killAt("All pods have stopped");
          terminal.type(APPLY);
          terminal.type(restore + " --yes");
          assertServes(shop, "before");
          consumer.assertCannotResume(orders(shop));

          terminal.type(back);
          assertServes(shop, "after");
        });
  }

  private void afterAnAccident(String members, String options, Recovery recovery) throws Exception {
    ReferenceSet shop = ReferenceSet.of(TestSet.in(target, "in-place-" + members, members));
    try (Nodes _ = Nodes.up();
        Bucket bucket = new Bucket(target.node().orElseThrow(), directory);
        TestSet set = shop.members()) {
      Terminal terminal = Terminal.open(set, directory);
      new Installation.Created(terminal, bucket, options).install(target);
      new ApplicationPod(set).loadImage(directory);
      shop.awaitRollouts();
      var _ = new Application(set).start();
      orders(shop).insertOne(new Document("item", "before"));
      shop.awaitArchive(Instant.now());
      Instant time = Instant.now().minusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
      orders(shop).replaceOne(new Document(), new Document("item", "after"));
      String restore = PAGE.command("--to").replaceFirst("'[^']*'", time.toString());
      List<String> declared = shop.declared();

      recovery.run(shop, terminal, restore);

      assertThat(shop.declared()).isEqualTo(declared);
    }
  }

  /** Kills a command whenever it prints a new step, until it prints a text. Returns the steps. */
  private static List<String> killAtEachStep(Terminal terminal, String command, String end) {
    List<String> steps = new ArrayList<>();
    Predicate<String> isNewStep =
        line -> !line.matches("( |Waiting|shop-\\d: ).*") && !steps.contains(line);
    while (steps.stream().noneMatch(it -> it.contains(end))) {
      List<String> lines = terminal.command(command).linesUntil(isNewStep, Run.LONG);
      assertThat(lines).as("after %s: %s", steps, lines).anyMatch(isNewStep);
      steps.add(lines.getLast());
      System.out.println("Killed at: " + lines.getLast());
    }
    return steps;
  }

  /** Asserts which order the data has, and that the application writes to it. */
  private static void assertServes(ReferenceSet shop, String item) {
    var database = shop.database("shop");
    assertThat(orders(shop).distinct("item", String.class)).containsExactly(item);
    long visits = database.getCollection("visits").countDocuments();
    TestSet.patiently("the application's writes")
        .until(() -> database.getCollection("visits").countDocuments() > visits);
  }

  private static MongoCollection<Document> orders(ReferenceSet shop) {
    return shop.database("shop").getCollection("orders");
  }

  private static List<String> volumes(ReferenceSet shop) {
    TestSet set = shop.members();
    return set.client().persistentVolumes().list().getItems().stream()
        .filter(it ->
            it.getSpec().getClaimRef() != null
                && set.namespace().equals(it.getSpec().getClaimRef().getNamespace()))
        .filter(it -> "Bound".equals(it.getStatus().getPhase()))
        .map(it -> it.getMetadata().getName())
        .sorted()
        .toList();
  }
}
