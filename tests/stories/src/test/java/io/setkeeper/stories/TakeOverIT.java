package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Orders;
import io.setkeeper.fixture.SandboxSetup.BackupsBy;
import io.setkeeper.fixture.Status;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import tools.jackson.databind.JsonNode;

/** A set is deleted by hand, and restored from its repository into the same namespace. */
@Needs({Need.MONGOD, Need.RESTIC, Need.KUBECTL})
@Tag("long")
class TakeOverIT {
  @RegisterExtension
  private final TestSet set = TestSet.inSandbox().secured().backups(BackupsBy.MODERNIZE).build();

  private final Orders orders = set.orders().in("default");
  private final String repository = set.backups().repository().toString();

  @Test
  void theRestoredSetGetsTheOldNamesAndBackupsAndTheOldVolumesStay() {

    String second = orders.add("wanted").toString();
    var _ = orders.add("accident");
    Cli setkeeper =
        set.clusterCli()
            .with(
                Map.of("RESTIC_PASSWORD", set.secret("mongo-backup-password", "RESTIC_PASSWORD")));

    rehearse(setkeeper, second);
    List<String> oldVolumes = keepTheVolumes();
    deleteTheOldSet();
    setkeeper.ok(
        "restore",
        "--from=" + repository,
        "--repository-in-cluster=" + repository,
        "--to=" + second,
        "--into=default",
        "--timeout=4m");
    assertThat(orders.ids()).containsExactly("wanted");
    assertThat(set.kubectl().ok("get", "secrets")).doesNotContain("mongo-restore-repository");
    applyTheManifests();

    Instant written = orders.add("new");
    JsonNode status =
        Status.awaitHealthy(
            set.cli(), it -> it.at("/backup/earlier").size() == 1 && hasCopy(it, written));
    assertThat(status.path("members")).hasSize(3);
    assertThat(orders.ids()).containsExactlyInAnyOrder("wanted", "new");
    assertThat(oldVolumes)
        .hasSize(3)
        .allSatisfy(
            volume -> {
              String path =
                  set.kubectl().ok("get", "pv", volume, "-o=jsonpath={.spec.hostPath.path}");
              assertThat(Path.of(path, "WiredTiger.wt")).isNotEmptyFile();
            });
  }

  /** The old set's windows end before the new set's write. */
  private static boolean hasCopy(JsonNode status, Instant written) {
    return status.at("/backup/restorable/to").asLong(0) >= written.getEpochSecond();
  }

  private void rehearse(Cli setkeeper, String second) {
    setkeeper.ok("restore", "--to=" + second, "--into=trial", "--replicas=1", "--timeout=4m");
    assertThat(set.orders().in("trial").ids()).containsExactly("wanted");
    assertThat(setkeeper.ok("backups")).contains("what the pods report", "can be restored");
    assertThat(setkeeper.bare().ok("backups", "--from", repository)).contains("format 2");
    set.kubectl().ok("delete", "namespace", "trial", "--wait=false");
  }

  private List<String> keepTheVolumes() {
    List<String> volumes =
        set.kubectl()
            .ok("get", "pvc", "-l", "role=mongo", "-o=jsonpath={.items[*].spec.volumeName}")
            .transform(names -> List.of(names.split(" ", -1)));
    for (String volume : volumes) {
      set.kubectl()
          .ok(
              "patch",
              "pv",
              volume,
              "-p",
              "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}");
    }
    return volumes;
  }

  private void deleteTheOldSet() {
    set.kubectl().ok("delete", "statefulset", "mongo", "--cascade=foreground");
    set.kubectl().ok("delete", "pvc", "-l", "role=mongo");
    set.kubectl().ok("delete", "configmap", "mongo-setkeeper");
  }

  private void applyTheManifests() {
    set.kubectl().ok("delete", "statefulset", "mongo", "--cascade=orphan");
    set.kubectl().ok("apply", "-f", set.folder().resolve("manifests").toString());
    set.kubectl().ok("rollout", "status", "statefulset/mongo");
  }
}
