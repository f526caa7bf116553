package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.backup.SnapshotAnswer;
import io.setkeeper.core.backup.SnapshotAnswer.State;
import io.setkeeper.core.backup.SnapshotRequest;
import io.setkeeper.kubernetes.snapshot.VolumeSnapshots;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.kubernetes.ApiResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The steps of a base backup from a VolumeSnapshot, with a fake API server. */
class VolumeSnapshotsTest {
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String POD = CORE + "pods/mongo-snapshot";
  private static final String PVC = CORE + "persistentvolumeclaims/mongo-snapshot";
  private static final String SNAPSHOT =
      "/apis/snapshot.storage.k8s.io/v1/namespaces/default/volumesnapshots/mongo-snapshot";

  @AutoClose private final FakeApi api = FakeApi.withStore();
  @AutoClose private final KubernetesClient client = ReadingProgram.client(api);

  VolumeSnapshotsTest() {
    for (String pod : List.of("mongo-1", "mongo-2")) {
      api.has(
              CORE + "pods/" + pod,
              """
              {"metadata": {"name": "POD", "uid": "uid-POD"},
               "spec": {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data-POD"}}],
                 "containers": [{"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF"}],
                   "volumeMounts": [{"name": "data", "mountPath": "/data/db"}]}]}}\
              """
                  .replace("POD", pod))
          .has(
              CORE + "persistentvolumeclaims/data-" + pod,
              "{\"metadata\": {\"name\": \"data-%s\"}}".formatted(pod));
    }
  }

  private SnapshotAnswer take(String pod, String request) {
    return new VolumeSnapshots(client, "default", pod)
        .take(SnapshotRequest.parse(request).orElseThrow());
  }

  private SnapshotAnswer take(String request) {
    return take("mongo-2", request);
  }

  private void status(String path, String yaml) {
    api.objects().get(path).set("status", Yaml.object("status: " + yaml).path("status"));
  }

  private List<String> existing() {
    return Stream.of(SNAPSHOT, PVC, POD).filter(api.stored()::contains).toList();
  }

  private void started() {
    take("CUT a class");
    take("START a 1 snapshot");
  }

  @Test
  void eachStepWaitsForKubernetesAndNothingIsLeftAtTheEnd() {
    assertThat(take("PREPARE a class")).isEqualTo(SnapshotAnswer.DONE);
    assertThat(existing()).isEmpty();
    assertThat(take("CUT a class").state()).isEqualTo(State.WAITING);
    status(SNAPSHOT, "{creationTime: noon, readyToUse: false}");
    assertThat(take("CUT a class")).isEqualTo(SnapshotAnswer.DONE);
    assertThat(take("READY a").state()).isEqualTo(State.WAITING);
    status(SNAPSHOT, "{creationTime: noon, readyToUse: true}");
    assertThat(take("READY a")).isEqualTo(SnapshotAnswer.DONE);
    assertThat(take("START a 1 snapshot").state()).isEqualTo(State.WAITING);
    status(POD, "{containerStatuses: [{name: backup, state: {running: {}}}]}");
    assertThat(take("START a 1 snapshot")).isEqualTo(SnapshotAnswer.DONE);
    assertThat(take("FINISH a").state()).isEqualTo(State.WAITING);
    status(POD, "{containerStatuses: [{name: backup, state: {terminated: {exitCode: 0}}}]}");
    assertThat(take("FINISH a")).isEqualTo(SnapshotAnswer.DONE);
    assertThat(existing()).hasSize(3);
    take("REMOVE a");
    assertThat(existing()).isEmpty();
  }

  @Test
  void theSnapshotOfAnotherAttemptIsNeverTaken() {
    take("CUT earlier class");
    status(SNAPSHOT, "{creationTime: noon, readyToUse: true}");

    assertThat(List.of("CUT a class", "READY a", "START a 1 snapshot", "FINISH a"))
        .allSatisfy(request -> assertThat(take(request).state()).isEqualTo(State.FAILED));
    assertThat(existing()).containsExactly(SNAPSHOT);
  }

  @Test
  void anotherMemberDeletesTheObjectsOnlyBeforeItsOwnCopy() {
    started();

    take("mongo-1", "REMOVE b");
    assertThat(existing()).hasSize(3);
    assertThat(take("mongo-1", "PREPARE b class").state()).isEqualTo(State.WAITING);
    assertThat(existing()).isEmpty();
  }

  @Test
  void aPvcOfAUserWithThatNameIsNeitherDeletedNorMounted() {
    api.has(PVC, "{\"metadata\": {\"name\": \"mongo-snapshot\"}}");

    assertThat(take("PREPARE a class").detail()).contains("already exists");
    started();
    assertThat(existing()).doesNotContain(POD);
    take("REMOVE a");
    assertThat(existing()).containsExactly(PVC);
  }

  @Test
  void aMissingRightIsFoundBeforeTheLock() {
    api.forbidding("create pods");

    SnapshotAnswer answer = take("PREPARE a class");

    assertThat(answer.state()).isEqualTo(State.FAILED);
    assertThat(answer.detail()).contains("cannot create resource \"pods\"");
  }

  @Test
  void aClusterWithoutSnapshotsIsFoundBeforeTheLock() {
    api.with("create volumesnapshots", ApiResponse.NOT_FOUND);

    SnapshotAnswer answer = take("PREPARE a class");

    assertThat(answer.state()).isEqualTo(State.FAILED);
    assertThat(answer.detail()).contains("install their CRDs");
  }

  @Test
  void anErrorOfTheStorageOrOfTheConnectionMayPass() {
    take("CUT a class");
    status(SNAPSHOT, "{error: {message: too many snapshots}}");

    assertThat(take("CUT a class"))
        .isEqualTo(
            SnapshotAnswer.troubled(
                "the storage system has not taken the snapshot: too many snapshots"));
    api.close();
    assertThat(take("REMOVE a").state()).isEqualTo(State.TROUBLED);
  }

  @Test
  void aPodSaysWhyItWaitsOrHasFailed() {
    started();

    status(POD, "{conditions: [{type: PodScheduled, message: no node has room}]}");
    assertThat(take("START a 1 snapshot").detail()).endsWith("has not started: no node has room");
    status(POD, "{phase: Failed, message: the node is short of memory}");
    assertThat(take("FINISH a").detail()).endsWith("has failed: the node is short of memory");
    status(
        POD,
        "{containerStatuses: [{name: backup, state: {terminated: {exitCode: 1, message: \"a\\nfull\"}}}]}");
    assertThat(take("FINISH a"))
        .isEqualTo(SnapshotAnswer.failed("pod/mongo-snapshot has failed: full"));
  }

  @Test
  void aPendingPvcIsReplacedByOneOfTheSnapshotsSize() {
    assertThat(sizeAfterASmallerRequest("Pending")).isEqualTo("2Gi");
  }

  @Test
  void aBoundPvcKeepsItsSize() {
    assertThat(sizeAfterASmallerRequest("Bound")).isEqualTo("3Gi");
  }

  private String sizeAfterASmallerRequest(String phase) {
    take("CUT a class");
    status(SNAPSHOT, "{restoreSize: 2Gi}");
    take("START a %d snapshot".formatted(3L << 30));
    status(PVC, "{phase: %s}".formatted(phase));
    for (int i = 0; i < 3; i++) {
      assertThat(take("START a 0 snapshot").state()).isEqualTo(State.WAITING);
    }
    assertThat(existing()).hasSize(3);
    return api.objects().get(PVC).at("/spec/resources/requests/storage").asString();
  }
}
