package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobSpec;
import io.setkeeper.fixture.Route;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.fixture.Writes;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Writer;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * The primary's node loses power while a client writes. The set keeps working, gets its third
 * member back by the command that {@code status} gives, and takes no harm when the node returns.
 */
@Tag("long")
@Tag("cluster")
@ClusterNeeds({ClusterNeeds.Thing.WORKERS, ClusterNeeds.Thing.MONGOD})
@Order(0) // It stops the workers, which saves the later tests processor time.
@ResourceLock(Nodes.LOCK)
@ResourceLock(StoragePool.LOCK)
class DeadNodeIT {
  @AfterAll
  static void endTheNodes() {
    Nodes.down();
  }

  @Test
  @ClusterNeeds(ClusterNeeds.Thing.STORAGE)
  void onGlusterfsTheMemberStartsOnAnotherNodeWithItsData(@TempDir Path directory)
      throws Exception {
    try (Nodes nodes = Nodes.up();
        StoragePool pool = StoragePool.start(Target.fromProperties(), directory)) {

      try (TestSet set =
          pool.set("dead-gluster", StoragePool.PLUGIN).changing(Nodes::place).start()) {
        set.awaitConverged();
        try (Writer writer = withShortTimeouts(Route.inside(set)).startWriter("dead-node")) {
          NodeFailure failure = NodeFailure.ofThePrimary(nodes, set);
          writer.awaitMore(20);

          Terminal.open(set, directory)
              .type(
                  failure.advice(
                      "kubectl taint node "
                          + failure.node()
                          + " node.kubernetes.io/out-of-service"));

          assertThat(failure.isSurvived()).doesNotContain(NodeFailure.INITIAL_SYNC);
          writer.awaitMore(50);
          Writes.assertNoneLost("the primary's node is switched off, on GlusterFS", writer);
        }
        GlusterIT.haveMachinesOfTheirOwn(pool, set);
        assertThat(
                Terminal.open(set, directory)
                    .inside(set.target().node().orElseThrow())
                    .type("setkeeper glusterfs volumes --resturl " + pool.url().orElseThrow()))
            .contains(pool.volumes());
      }
      TestSet.patiently("no volume is left").until(() -> pool.volumes().isEmpty());
    }
  }

  /** A CronJob with {@code Forbid} starts no run until the last Job has finished. */
  @Test
  void theJobOfEachCronJobFinishesAlthoughItsNodeIsDead(@TempDir Path directory) throws Exception {
    try (Nodes nodes = Nodes.up();
        TestSet set = TestSet.inNamespace("dead-jobs").emptyFor("shop").start()) {
      Cli offline = set.cli().bare();
      String bucket = "s3:https://s3.example.org/shop";
      offline.ok("create", "shop", "--backup=" + bucket, "-o", directory.toString());
      String manifests =
          Files.readString(directory.resolve("maintenance.yaml"))
              + "\n---\n"
              + Files.readString(directory.resolve("restore-test.yaml"))
              + "\n---\n"
              + offline.ok(
                  "backup",
                  "pull-cronjob",
                  "shop-pull",
                  "--from=" + bucket,
                  "--to=" + bucket + "2");
      String node = nodes.names().getFirst();
      List<Job> jobs =
          set.client().load(new ByteArrayInputStream(manifests.getBytes(UTF_8))).items().stream()
              .flatMap(it -> it instanceof CronJob cron ? Stream.of(cron) : Stream.empty())
              .map(it -> sleeping(it, node, set.target().mongodImage()))
              .toList();
      Job graceful =
          new JobBuilder(jobs.getFirst()).editMetadata().withName("graceful").endMetadata().build();
      graceful.getSpec().getTemplate().getSpec().setTerminationGracePeriodSeconds(1L);
      jobs.forEach(set::apply);
      set.apply(graceful);
      TestSet.patiently("four running pods")
          .until(() -> states(set, "ready"), it -> it.equals("1 1 1 1"));

      nodes.switchOff(node);

      set.kubectl()
          .ok(
              "wait",
              "--for=condition=Failed",
              "--timeout=100s",
              "job/shop-maintain",
              "job/shop-pull",
              "job/shop-restore-test");
      assertThat(states(set, "terminating")).isEqualTo("1 0 0 0");
      assertThat(
              set.kubectl().ok("get", "job/graceful", "-o=jsonpath={.status.conditions[*].type}"))
          .doesNotContain("Failed");
    }
  }

  private static String states(TestSet set, String field) {
    return set.kubectl().ok("get", "jobs", "-o=jsonpath={.items[*].status.%s}".formatted(field));
  }

  /** A run that lasts, and that is evicted without the usual five minutes. */
  private static Job sleeping(CronJob cronJob, String node, String image) {
    JobSpec spec = cronJob.getSpec().getJobTemplate().getSpec();
    spec.getTemplate()
        .setSpec(
            new PodSpecBuilder(spec.getTemplate().getSpec())
                .withNodeName(node)
                .withServiceAccountName("default")
                .withInitContainers(List.of())
                .withVolumes(List.of())
                .withContainers(
                    new ContainerBuilder()
                        .withName("sleep")
                        .withImage(image)
                        .withCommand("sleep", "3600")
                        .build())
                .withTolerations(
                    new Toleration(
                        "NoExecute", "node.kubernetes.io/unreachable", "Exists", 1L, null))
                .build());
    return new JobBuilder()
        .withNewMetadata()
        .withName(cronJob.getMetadata().getName())
        .endMetadata()
        .withSpec(spec)
        .build();
  }

  /** Without time-outs, a client waits for a silent machine as long as its kernel does. */
  private static Route withShortTimeouts(Route route) {
    return new Route(
        route.uri() + "&connectTimeoutMS=2000&socketTimeoutMS=2000",
        route.launcher(),
        route.options(),
        route.proxies());
  }
}
