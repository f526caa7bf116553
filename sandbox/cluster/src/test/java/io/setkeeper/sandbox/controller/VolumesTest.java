package io.setkeeper.sandbox.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.Yaml;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

class VolumesTest {
  private static final String PROVISIONER = "kubernetes.io/glusterfs";
  private static final Path ROOT = Path.of("/state/volumes");
  private static final ObjectNode GLUSTER =
      Yaml.parse(
          "{kind: StorageClass, metadata: {name: fast}, provisioner: kubernetes.io/glusterfs}");

  private static ObjectNode pvc() {
    return Yaml.parse(
        """
        kind: PersistentVolumeClaim
        metadata:
          name: data-mongo-0
          namespace: default
          uid: 12345678-abcd
          annotations: {volume.beta.kubernetes.io/storage-class: fast}
        spec:
          accessModes: [ReadWriteOnce]
          resources: {requests: {storage: 100Gi}}
        """);
  }

  private static ObjectNode volume(String policy) {
    return Yaml.parse(
        """
        kind: PersistentVolume
        metadata:
          name: pvc-12345678-abcd
          annotations: {pv.kubernetes.io/provisioned-by: kubernetes.io/glusterfs}
        spec:
          accessModes: [ReadWriteOnce]
          capacity: {storage: 100Gi}
          claimRef: {name: data-mongo-0, namespace: default, uid: 12345678-abcd}
          hostPath: {path: /state/volumes/default/data-mongo-0}
          persistentVolumeReclaimPolicy: %s
        status: {phase: Bound}
        """
            .formatted(policy));
  }

  private static List<Change> decide(
      List<ObjectNode> pvcs,
      List<ObjectNode> volumes,
      List<ObjectNode> classes,
      List<ObjectNode> pods) {
    return Volumes.decide(new VolumeView(pvcs, volumes, classes, pods, ROOT, ""));
  }

  @Test
  void aPvcWithAnExistingClassGetsADirectory() {
    assertThat(decide(List.of(pvc()), List.of(), List.of(GLUSTER), List.of()).getFirst())
        .isEqualTo(new Change.MakeDirectory(ROOT.resolve("default/data-mongo-0"), PROVISIONER));
  }

  @Test
  void theEventSaysThatADirectoryStandsInForGluster() {
    assertThat(decide(List.of(pvc()), List.of(), List.of(GLUSTER), List.of()).getLast())
        .isInstanceOfSatisfying(
            Change.Create.class,
            create ->
                assertThat(create.notes().getFirst().message())
                    .endsWith("a directory stands in for Gluster"));
  }

  @Test
  void withAStorageForGlusterNoDirectoryStandsInForIt() {
    VolumeView view =
        new VolumeView(List.of(pvc()), List.of(), List.of(GLUSTER), List.of(), ROOT, PROVISIONER);
    assertThat(Volumes.decide(view).getLast())
        .isInstanceOfSatisfying(
            Change.Create.class,
            create -> assertThat(create.notes().getFirst().message()).doesNotContain("stands in"));
  }

  @Test
  void aPvcWithAnUnknownClassWaitsAndNamesIt() {
    assertThat(decide(List.of(pvc()), List.of(), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.Say.class,
            say -> assertThat(say.note().message()).contains("\"fast\" not found"));
  }

  @Test
  void aPvcThatHasAVolumeIsBoundToIt() {
    ObjectNode pvc = pvc();
    assertThat(decide(List.of(pvc), List.of(volume("Delete")), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.Update.class,
            update ->
                assertThat(Json.text(update.object(), "spec", "volumeName"))
                    .isEqualTo("pvc-12345678-abcd"));
    Json.with(pvc, "spec").put("volumeName", "pvc-12345678-abcd");
    assertThat(decide(List.of(pvc), List.of(volume("Delete")), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.UpdateStatus.class,
            update -> assertThat(Json.text(update.object(), "status", "phase")).isEqualTo("Bound"));
  }

  @Test
  void aPvcThatAsksForMoreGetsItAfterItsVolume() {
    ObjectNode pvc = pvc();
    Json.with(pvc, "spec").put("volumeName", "pvc-12345678-abcd");
    Json.with(pvc, "spec", "resources", "requests").put("storage", "200Gi");
    Json.with(pvc, "status").put("phase", "Bound").putObject("capacity").put("storage", "100Gi");
    ObjectNode volume = volume("Delete");

    assertThat(decide(List.of(pvc), List.of(volume), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.Update.class,
            update ->
                assertThat(Json.text(update.object(), "spec", "capacity", "storage"))
                    .isEqualTo("200Gi"));
    Json.with(volume, "spec", "capacity").put("storage", "200Gi");
    assertThat(decide(List.of(pvc), List.of(volume), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.UpdateStatus.class,
            update ->
                assertThat(Json.text(update.object(), "status", "capacity", "storage"))
                    .isEqualTo("200Gi"));
  }

  @Test
  void theDirectoryIsDeletedWithThePvc() {
    assertThat(decide(List.of(), List.of(volume("Delete")), List.of(), List.of()))
        .first()
        .isEqualTo(new Change.DeleteDirectory(ROOT.resolve("default/data-mongo-0"), PROVISIONER));
  }

  @ParameterizedTest
  @ValueSource(strings = {"/home/me/data", "/state/volumes/../secrets", "/state/volumes", ""})
  void aDirectoryOfTheUsersIsNeverDeleted(String path) {
    ObjectNode foreign = volume("Delete");
    Json.with(foreign, "spec", "hostPath").put("path", path);

    assertThat(decide(List.of(), List.of(foreign), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.UpdateStatus.class,
            update ->
                assertThat(Json.text(update.object(), "status", "phase")).isEqualTo("Failed"));
  }

  @Test
  void aVolumeReservedForAFuturePvcIsKept() {
    ObjectNode reserved = volume("Delete");
    Json.with(reserved, "spec", "claimRef").remove("uid");

    assertThat(decide(List.of(), List.of(reserved), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.UpdateStatus.class,
            update ->
                assertThat(Json.text(update.object(), "status", "phase")).isEqualTo("Available"));
  }

  @Test
  void aPvcGetsTheVolumeThatIsReservedForItsNameInsteadOfANewOne() {
    ObjectNode reserved = volume("Retain");
    Json.with(reserved, "spec", "claimRef").remove("uid");

    assertThat(decide(List.of(pvc()), List.of(reserved), List.of(GLUSTER), List.of()))
        .noneMatch(Change.MakeDirectory.class::isInstance)
        .anyMatch(it ->
            it instanceof Change.Update update
                && Json.text(update.object(), "spec", "claimRef", "uid").equals(Json.uid(pvc())));
  }

  @Test
  void aRetainedVolumeIsOnlyReleased() {
    assertThat(decide(List.of(), List.of(volume("Retain")), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.UpdateStatus.class,
            update ->
                assertThat(Json.text(update.object(), "status", "phase")).isEqualTo("Released"));
  }

  @Test
  void theDirectoryOfARetainedVolumeIsNotGivenToAnotherPvc() {
    ObjectNode other = pvc();
    Json.with(other, "metadata").put("uid", "87654321-abcd");
    assertThat(decide(List.of(other), List.of(volume("Retain")), List.of(GLUSTER), List.of()))
        .contains(
            new Change.MakeDirectory(ROOT.resolve("default/data-mongo-0-87654321"), PROVISIONER));
  }

  @Test
  void aDeletedPvcStaysWhileAPodUsesIt() {
    ObjectNode pvc = pvc();
    Json.with(pvc, "metadata").put("deletionTimestamp", "2026-11-23T10:00:00Z");
    Json.list(Json.with(pvc, "metadata"), "finalizers").add(Volumes.IN_USE);
    ObjectNode pod =
        Yaml.parse(
            """
            metadata: {name: mongo-0, namespace: default}
            spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: data-mongo-0}}]}
            """);
    assertThat(decide(List.of(pvc), List.of(volume("Delete")), List.of(), List.of(pod))).isEmpty();
    assertThat(decide(List.of(pvc), List.of(volume("Delete")), List.of(), List.of()))
        .singleElement()
        .isInstanceOfSatisfying(
            Change.Update.class, update -> assertThat(Meta.finalizers(update.object())).isEmpty());
  }

  @Test
  void aClassThatBindsLateWaitsForAPod() {
    ObjectNode late = GLUSTER.deepCopy().put("volumeBindingMode", "WaitForFirstConsumer");
    assertThat(decide(List.of(pvc()), List.of(), List.of(late), List.of()))
        .singleElement()
        .isInstanceOf(Change.Say.class);
  }
}
