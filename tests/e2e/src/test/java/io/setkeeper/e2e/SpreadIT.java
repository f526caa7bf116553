package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Two of three votes come to be on one node, and the set is spread again while a client writes. */
@Tag("long")
@Tag("cluster")
@Needs({Need.PYMONGO, Need.RESTIC, Need.S3})
@ClusterNeeds({
  ClusterNeeds.Thing.WORKERS,
  ClusterNeeds.Thing.MONGOD,
  ClusterNeeds.Thing.BACKUPS,
  ClusterNeeds.Thing.POD_SECURITY
})
@ResourceLock(Nodes.LOCK)
class SpreadIT {
  private static final String WAIT = "setkeeper status -n shop --context prod --wait --timeout 10m";
  private static final String CROWDED = "has 2 of 3 votes";

  private final Target target = Target.fromProperties();
  private Nodes nodes;

  @SuppressWarnings("NullAway.Init")
  private TestSet set;

  @SuppressWarnings("NullAway.Init")
  private Terminal terminal;

  @BeforeEach
  void startTheNodes() {
    nodes = Nodes.up();
  }

  @AfterEach
  void restoreTheNodes() {
    try (Nodes _ = nodes) {
      nodes.names().forEach(it -> target.kubectl().ok("uncordon", it));
    }
  }

  @Test
  void theReferenceSetIsSpreadByThePrintedCommandOrByItsCronJobAndThenSurvivesTheNode(
      @TempDir Path directory) throws Exception {
    try (Bucket bucket =
            new Bucket(
                target.node().orElseThrow(), Files.createDirectory(directory.resolve("s3")));
        TestSet members = TestSet.in(target, "spread", "shop")) {
      ReferenceSet shop = ReferenceSet.of(members);
      set = shop.members();
      terminal = Terminal.open(set, directory);
      Installation files = new Installation.Created(terminal, bucket, "");
      files.install(target);
      new ApplicationPod(set).loadImage(directory);
      type(WAIT);
      Application application = new Application(set);
      var _ = application.start();

      replaceAMemberAndSpreadByHand();
      files.applyAgain();
      passAVoteToASpareMember();
      application.awaitWrites();

      type("setkeeper modernize --in-place shop --auto-spread --maintenance-schedule '* * * * *'");
      type("kubectl apply -f shop");
      String cordoned = replaceWhileItsNodeIsCordoned("shop-2");
      String crowded = nodes.nodeOf(set.pod("shop-2"));
      type("kubectl uncordon " + cordoned);
      TestSet.patiently("the CronJob's move").until(() -> !shop.events("MemberMoved").isEmpty());
      elect(crowded);
      NodeFailure.awaitQuickFailover(nodes, set);
      application.awaitWrites();
      print("two replacements, three moves", application.takeLongestStall());

      nodes.switchOff(crowded);
      for (int i = 0; i < 10; i++) {
        application.awaitWrites();
      }
      print("the node is off, with the primary", application.takeLongestStall());
      nodes.switchOn(crowded);
      type(WAIT);
      application.stop();
      assertThat(application.missingIn(shop.database("shop"))).as("lost writes").isEmpty();
      assertThat(shop.events("MemberMoveStarted")).hasSize(1);
      assertThat(type("setkeeper history -n shop")).contains("Move to another node began");
    }
  }

  private void replaceAMemberAndSpreadByHand() {
    String cordoned = replaceWhileItsNodeIsCordoned("shop-2");
    String spread = Printed.command(type(WAIT), "setkeeper spread");
    assertThat(type("setkeeper maintain shop --dry-run -n shop --context prod")).contains(spread);
    List<String> pods = set.uids();

    Run refused = terminal.run(spread);
    System.out.println(refused.all());
    assertThat(refused.exitCode()).isOne();
    assertThat(refused.all()).contains("needs room in 1 ", "unschedulable");
    assertThat(set.uids()).isEqualTo(pods);
    assertThat(placeholders()).isEmpty();

    type("kubectl uncordon " + cordoned);
    assertThat(type(spread + " --dry-run")).contains("Delete the volume");
    terminal.command(spread).killAt("Deleting the pod");
    assertThat(type(spread)).contains("or of any node or zone").doesNotContain("pod/shop-spread");
    assertSpread("shop-0", "shop-1", "shop-2");
  }

  /** A fourth member shares a node. It gets the vote of a member that has a node of its own. */
  private void passAVoteToASpareMember() {
    type("setkeeper scale statefulset/shop --replicas 4 -n shop --context prod");
    type(WAIT);
    String shared = nodes.nodeOf(set.pod("shop-3"));
    String alone =
        Stream.of("shop-0", "shop-1", "shop-2")
            .filter(it -> !nodes.nodeOf(set.pod(it)).equals(shared))
            .findFirst()
            .orElseThrow();
    String annotation =
        "kubectl annotate -n shop statefulset/shop setkeeper.io/member-" + alone.charAt(5);
    type(annotation + "='{\"votes\": 0}'");
    TestSet.patiently("a crowded node").until(() -> terminal.run(WAIT).out().contains(CROWDED));
    type(annotation + "-");
    List<String> pods = set.uids();

    assertThat(type(Printed.command(type(WAIT), "setkeeper spread")))
        .contains("Another member has the vote", "or of any node or zone");

    assertThat(type(WAIT)).doesNotContain(CROWDED);
    assertThat(set.uids()).isEqualTo(pods);
    type("setkeeper scale statefulset/shop --replicas 3 -n shop --context prod");
    var _ = set.awaitWhole(3, 3);
    TestSet.patiently("three pods").until(() -> set.pods().size() == 3);
  }

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.STORAGE)
  @ResourceLock(StoragePool.LOCK)
  void threeMembersOnOneNodeMoveWithTheirNetworkVolumesIfBothOtherNodesHaveRoom(
      @TempDir Path directory) throws Exception {
    target.kubectl().ok("cordon", "node-b", "node-c");
    try (StoragePool pool = StoragePool.start(target, directory);
        TestSet members =
            pool.set("spread-gluster", StoragePool.PLUGIN).changing(Nodes::place).start()) {
      set = members;
      terminal = Terminal.open(set, directory);
      var _ = set.awaitConverged();
      List<String> pvcs = new Volumes(set).claimUids();
      List<String> pods = set.uids();
      String spread = Printed.command(type(WAIT), "setkeeper spread");

      type("kubectl uncordon node-b");
      assertThat(terminal.run(spread).all()).contains("needs room in 2 ");
      assertThat(set.uids()).isEqualTo(pods);

      type("kubectl uncordon node-c");
      try (Writer writer = set.startWriter("spread")) {
        type(spread);
        writer.awaitMore(20);
        Writes.assertFlawless("two pods move with their volumes", writer);
      }
      assertSpread(
          set.pods().stream().map(it -> it.getMetadata().getName()).toArray(String[]::new));
      assertThat(new Volumes(set).claimUids()).isEqualTo(pvcs);
    }
  }

  /** Makes the member on a node the primary, which is the worst case for that node's loss. */
  private void elect(String node) {
    String pod =
        set.pods().stream()
            .filter(it -> nodes.nodeOf(it).equals(node))
            .map(it -> it.getMetadata().getName())
            .findFirst()
            .orElseThrow();
    set.annotate(pod.replace("shop-", "setkeeper.io/member-"), "{\"priority\": 2}");
    TestSet.patiently("the primary on " + node).until(() -> set.primary().equals(pod));
    type(WAIT);
  }

  /** Returns the node, which stays cordoned. */
  private String replaceWhileItsNodeIsCordoned(String pod) {
    String cordoned = nodes.nodeOf(set.pod(pod));
    type("kubectl cordon " + cordoned);
    assertThat(type("setkeeper replace pod/%s -n shop --context prod".formatted(pod)))
        .contains(CROWDED);
    return cordoned;
  }

  private void assertSpread(String... pods) {
    assertThat(pods)
        .extracting(it -> nodes.nodeOf(set.pod(it)))
        .containsExactlyInAnyOrderElementsOf(nodes.names());
    assertThat(placeholders()).isEmpty();
  }

  private List<Pod> placeholders() {
    return set.client()
        .pods()
        .inNamespace(set.namespace())
        .withLabel("spread.setkeeper.io/placeholder-of")
        .list()
        .getItems();
  }

  private String type(String command) {
    String said = terminal.type(command);
    System.out.println("$ " + command + "\n" + said);
    return said;
  }

  private static void print(String scenario, Duration stall) {
    System.out.printf("Figures: spread: %s: longest stall %d ms%n", scenario, stall.toMillis());
  }
}
