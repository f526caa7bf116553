package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.setkeeper.fixture.Containers;
import io.setkeeper.fixture.TestSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.bson.Document;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sets that the official image's entry point starts, with their PVCs at {@code /data}. */
@Tag("cluster")
@Tag("long")
@ClusterNeeds({ClusterNeeds.Thing.MONGOD, ClusterNeeds.Thing.KUBELET})
class HiddenVolumeIT {
  @Test
  void statusReportsItNoCommandRestartsAPodAndTheRemedyKeepsTheData() {
    try (TestSet set =
        TestSet.inNamespace("hidden").changingPod(HiddenVolumeIT::hideTheVolume).start()) {
      set.awaitWhole(3, 3);
      set.runOnPrimary(
          Document.parse("{insert: 'kept', documents: [{_id: 1}], writeConcern: {w: 3}}"));
      List<String> old = set.uids();

      // The data is in the container's own volume, which is mounted over the PVC.
      assertThat(exec(set, "cat /proc/self/mounts")).containsSubsequence(" /data ", " /data/db ");
      assertThat(exec(set, "find /data -name WiredTiger -uid 999").strip())
          .isEqualTo("/data/db/WiredTiger");
      assertThat(set.clusterCli().run("status").out())
          .contains("mounted above /data/db", "mongodump");
      for (String command : List.of("replace pod/mongo-1", "spread", "auth on")) {
        assertThat(set.clusterCli().run(command.split(" ", -1)).all())
            .contains("mounted above /data/db");
      }
      assertThat(set.uids()).isEqualTo(old);

      set.edit(it -> {
        moveMount(it.getSpec().getTemplate().getSpec(), "/data", "/data/db");
        return it;
      });
      TestSet.patiently("new pods")
          .until(() -> set.uids().size() == 3 && Collections.disjoint(set.uids(), old));
      set.awaitReady(3);
      set.awaitWhole(3, 3);

      assertThat(set.runOnPrimary(new Document("count", "kept"))).containsEntry("n", 1);
      assertThat(set.clusterCli().run("status").out()).doesNotContain("mounted above");
    }
  }

  private static String exec(TestSet set, String script) {
    return set.kubectl().ok("exec", "mongo-0", "-c", "mongo", "--", "sh", "-c", script);
  }

  /** The entry point adds {@code mongod} and {@code --bind_ip_all} itself. */
  private static void hideTheVolume(PodSpec pod) {
    Container mongod = Containers.named(pod, "mongo");
    List<String> options = new ArrayList<>(mongod.getCommand());
    options.removeAll(List.of("mongod", "--bind_ip_all"));
    mongod.setArgs(options);
    mongod.setCommand(List.of());
    moveMount(pod, "/data/db", "/data");
  }

  private static void moveMount(PodSpec pod, String from, String to) {
    Containers.of(pod)
        .flatMap(it -> it.getVolumeMounts().stream())
        .filter(it -> it.getMountPath().equals(from))
        .forEach(it -> it.setMountPath(to));
  }
}
