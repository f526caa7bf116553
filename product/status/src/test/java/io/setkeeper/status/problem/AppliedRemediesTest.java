package io.setkeeper.status.problem;

import static io.setkeeper.status.problem.Objects.COMMANDS;
import static io.setkeeper.status.problem.Objects.event;
import static io.setkeeper.status.problem.Objects.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is advised after the user has followed the first advice. */
class AppliedRemediesTest {
  private static final String FIRST = "the first remedy";
  private static final String DELETE =
      ": kubectl delete pod tea-0 -n default --kubeconfig /srv/box/kubeconfig";
  private static final String CONTAINER =
      "{name: mongod, image: 'mongo:8.0', args: [--quiet], resources: {limits: {memory: 1Gi}}}";

  private final ObjectNode statefulSet =
      (ObjectNode)
          read(
              """
              metadata: {name: tea, generation: 2}
              spec: {template: {spec: {containers: [%s]}}}
              status: {observedGeneration: 2, updateRevision: first}
              """
                  .formatted(CONTAINER));
  private final JsonNode pod =
      read(
          """
          metadata: {name: tea-0, labels: {controller-revision-hash: first}}
          spec: {containers: [%s], volumes: [{persistentVolumeClaim: {claimName: data-tea-0}}]}
          status:
            containerStatuses:
            - {name: mongod, lastState: {terminated: {finishedAt: '2026-12-01T11:59:00Z'}}}
          """
              .formatted(CONTAINER));
  private final ObjectNode pvc =
      (ObjectNode)
          read(
              """
              metadata: {name: data-tea-0, uid: data}
              spec: {resources: {requests: {storage: 10Gi}}}
              status: {capacity: {storage: 10Gi}}
              """);

  private SetObjects set(ObjectEvent... events) {
    return new SetObjects(statefulSet, List.of(pod), List.of(pvc), List.of(), List.of(events));
  }

  private String remedy(DiagnosticCode code, ObjectEvent... events) {
    Diagnostic problem = code.error("pod/tea-0", "it fails", FIRST).inContainer("mongod");
    return new AppliedRemedies(set(events), COMMANDS).update(problem).remedy();
  }

  private void changeTemplate(String fields) {
    statefulSet.withObject("/spec/template/spec/containers/0").setAll((ObjectNode) read(fields));
    statefulSet.withObject("/status").put("updateRevision", "second");
  }

  @Test
  void aRemedyStaysWhileNothingHasChanged() {
    assertThat(List.of(ExitReason.values())).extracting(it -> remedy(it)).containsOnly(FIRST);
    assertThat(List.of(StatusCode.values())).extracting(it -> remedy(it)).containsOnly(FIRST);
  }

  @Test
  void moreMemoryInTheTemplateNeedsANewPod() {
    changeTemplate("resources: {limits: {memory: 2Gi}}");

    assertThat(remedy(ExitReason.MEMORY)).endsWith(DELETE);
    assertThat(remedy(ExitReason.OOM_KILLED)).endsWith(DELETE);
    assertThat(remedy(ExitReason.DATA_VERSION)).isEqualTo(FIRST);
  }

  @Test
  void anotherStorageClassNeedsANewPvcUnlessTheOldOneHasHadAVolume() {
    Diagnostic unbound =
        StatusCode.PVC_UNBOUND.error("persistentvolumeclaim/data-tea-0", "unbound", FIRST);
    AppliedRemedies remedies = new AppliedRemedies(set(), COMMANDS);
    statefulSet
        .withArray("/spec/volumeClaimTemplates")
        .add(read("{metadata: {name: data}, spec: {storageClassName: standard}}"));
    pvc.withObject("/status").put("phase", "Pending");
    pvc.withObject("/spec").put("storageClassName", "standard");
    assertThat(remedies.update(unbound).remedy()).isEqualTo(FIRST);

    pvc.withObject("/spec").put("storageClassName", "fast");
    assertThat(remedies.update(unbound).remedy())
        .contains(": kubectl delete pvc/data-tea-0 pod/tea-0 -n default");

    pvc.withObject("/status").put("phase", "Lost");
    assertThat(remedies.update(unbound).remedy()).isEqualTo(FIRST);
  }

  @Test
  void anotherImageInTheTemplateNeedsANewPod() {
    changeTemplate("image: 'mongo:7.0'");

    assertThat(remedy(StatusCode.IMAGE_PULL_FAILED)).endsWith(DELETE);
    assertThat(remedy(ExitReason.DATA_VERSION)).endsWith(DELETE);
    assertThat(remedy(ExitReason.MEMORY)).isEqualTo(FIRST);
    assertThat(remedy(StatusCode.PROBE_FAILED)).isEqualTo(FIRST);
  }

  @Test
  void correctedOptionsNeedANewPodUnlessAPartitionKeepsItsTemplate() {
    changeTemplate("args: []");
    assertThat(remedy(ExitReason.OPTIONS)).endsWith(DELETE);

    statefulSet.withObject("/spec/updateStrategy/rollingUpdate").put("partition", 1);
    assertThat(remedy(ExitReason.OPTIONS)).isEqualTo(FIRST);
  }

  @Test
  void aChangeThatMayBeUnrelatedKeepsTheFirstRemedyAsTheAlternative() {
    changeTemplate("env: []");

    assertThat(remedy(StatusCode.POD_UNSCHEDULABLE)).endsWith(DELETE + "\nOtherwise: " + FIRST);
    assertThat(remedy(ExitReason.DATA_FOLDER)).endsWith(DELETE + "\nOtherwise: " + FIRST);
    assertThat(remedy(ExitReason.DAMAGED_DATA)).isEqualTo(FIRST);
  }

  @Test
  void aRequestedExpansionIsFollowedToItsEnd() {
    pvc.withObject("/spec/resources/requests").put("storage", "20Gi");
    assertThat(List.of(StatusCode.DISK_FILLING, StatusCode.DISK_FULL, ExitReason.DISK_FULL))
        .allSatisfy(it -> assertThat(remedy(it)).contains("kubectl describe pvc data-tea-0"));
    assertThat(remedy(StatusCode.DISK_FULL, event("data", "VolumeResizeFailed", "no quota")))
        .contains("can't be expanded: no quota");

    pvc.withArray("/status/conditions").addObject().put("type", "FileSystemResizePending");
    assertThat(remedy(StatusCode.DISK_FULL)).endsWith(DELETE);
  }

  @Test
  void aCrashBeforeAnExpansionNeedsNoSecondOne() {
    assertThat(remedy(ExitReason.DISK_FULL, event("data", "FileSystemResizeSuccessful", "")))
        .endsWith(DELETE);

    ObjectNode annotations = pvc.withObject("/metadata/annotations");
    annotations.put(MaintenanceAnnotations.EXPANDED_AT, "2026-12-01T11:59:30Z");
    assertThat(remedy(ExitReason.DISK_FULL)).endsWith(DELETE);
    annotations.put(MaintenanceAnnotations.EXPANDED_AT, "2026-11-01T00:00:00Z");
    assertThat(remedy(ExitReason.DISK_FULL)).isEqualTo(FIRST);
  }

  @Test
  void aReplacementThatHasBegunIsContinued() {
    ObjectNode annotations = statefulSet.withObject("/metadata/annotations");
    annotations.put(Annotations.REPLACED_MEMBER + 1, "uid");
    assertThat(remedy(StatusCode.MEMBER_TOO_STALE)).isEqualTo(FIRST);

    annotations.put(Annotations.REPLACED_MEMBER + 0, "uid");
    assertThat(remedy(StatusCode.MEMBER_TOO_STALE)).startsWith("Its replacement has begun");
    assertThat(remedy(StatusCode.NODE_FAILED)).startsWith("Its replacement has begun");
    assertThat(remedy(ExitReason.DAMAGED_DATA))
        .startsWith("Its replacement has begun")
        .contains("replace pod/tea-0 --initial-sync");
  }
}
