package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests of rollouts: a restart, mistakes that keep mongod from starting, and an uninstall. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class RolloutIT {
  private static final String NOT_RUNNING = "this pod's mongod does not answer";

  @RegisterExtension private static final TestSet set = TestSet.inNamespace("rollout").build();

  @BeforeEach
  void isWhole() {
    set.awaitConverged();
  }

  /** This comes first, because it expects only one rollout in the history. */
  @Test
  @Order(1)
  void theHistoryOutlivesEveryPodAndIsNotWrittenWhileNothingHappens() {
    Cli setkeeper = set.clusterCli();

    set.edit(it -> {
      it.getSpec()
          .getTemplate()
          .getMetadata()
          .setAnnotations(Map.of("kubectl.kubernetes.io/restartedAt", "now"));
      return it;
    });
    List<String> old = set.uids();
    TestSet.patiently("new pods")
        .until(() -> set.uids().size() == 3 && Collections.disjoint(set.uids(), old));
    set.awaitReady(3);
    Supplier<Lease> lease =
        set.client().leases().inNamespace(set.namespace()).withName("mongo-setkeeper")::get;
    AtomicReference<Lease> last = new AtomicReference<>();
    TestSet.patiently("no further write")
        .during(Duration.ofSeconds(10))
        .until(() -> Objects.equals(last.getAndSet(lease.get()), last.get()));

    String history = setkeeper.ok("history");
    System.out.println(history);
    assertThat(history)
        .containsSubsequence(
            "Initiating rs0",
            "Rollout began: kubectl rollout restart",
            "Stepping down",
            "Rollout ended")
        .doesNotContain("Not known", "so far");
    for (String pod : List.of("mongo-0", "mongo-1", "mongo-2")) {
      assertThat(history)
          .containsOnlyOnce(pod + "  Pod ends: it is replaced by a pod of the new template");
    }
  }

  @Test
  void anOptionThatMongodDoesNotKnowStopsTheRollout() throws Exception {
    List<String> command = mongod().getCommand();
    new BadRollout(set)
        .stopsAtItsFirstPod(
            () ->
                change(it ->
                    it.setCommand(
                        Stream.concat(command.stream(), Stream.of("--no-such-option")).toList())),
            NOT_RUNNING,
            () -> change(it -> it.setCommand(command)));
  }

  @Test
  @Tag("cluster") // a sandbox runs the command mongod in any image
  void anImageThatDoesNotExistStopsTheRollout() throws Exception {
    String image = mongod().getImage();
    new BadRollout(set)
        .stopsAtItsFirstPod(
            () -> change(it -> it.setImage("localhost/setkeeper/no-such-image:1")),
            NOT_RUNNING,
            () -> change(it -> it.setImage(image)));
  }

  /** The steps are those of docs/deploy/adopt.md, under "Remove Setkeeper". */
  @Test
  @Order(Integer.MAX_VALUE)
  void aSetKeepsRunningWithoutItsSidecars() throws Exception {
    Seen before = set.awaitWhole(3, 3);
    try (Writer writer = set.startWriter("uninstalled")) {
      set.edit(Legacy::withoutSidecar);
      TestSet.patiently("three pods without a sidecar")
          .until(() ->
              set.pods().size() == 3
                  && set.pods().stream()
                      .allMatch(pod -> Containers.of(pod.getSpec()).count() == 1));
      set.awaitWhole(3, 3);
      writer.awaitMore(20);
      assertThat(writer.finish().missing()).isEmpty();
    }
    assertThat(set.awaitWhole(3, 3).setId()).isEqualTo(before.setId());
    assertThat(set.client().configMaps().inNamespace(set.namespace()).withName("mongo-setkeeper"))
        .as("the record, for a later sidecar")
        .returns(true, record -> record.get() != null);
  }

  private Container mongod() {
    return Containers.named(set.statefulSet().get().getSpec().getTemplate().getSpec(), "mongo");
  }

  private void change(Consumer<Container> how) {
    set.edit(it -> {
      how.accept(Containers.named(it.getSpec().getTemplate().getSpec(), "mongo"));
      return it;
    });
  }
}
