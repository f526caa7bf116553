package io.setkeeper.restore.newset;

import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.Replica;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.restore.state.ResumeReason;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The start of a restored set's other pods while the first one still restores its volume.
 *
 * <p>With {@code OrderedReady}, the controller would create each pod only when the previous one is
 * ready. That policy is immutable, and must match the user's manifests. So this creates the pods
 * and PVCs that the controller would create later, with the StatefulSet as the pods' owner.
 *
 * <p>Why this is safe: the result is the state that {@code Parallel} leads to. The StatefulSet does
 * not change, and its controller creates whatever an interrupted or refused start has left out.
 */
record ParallelStart(StartedRestore restore) {
  /**
   * Creates the missing pods of a StatefulSet.
   *
   * @return {@code Waiting} if it must be repeated, or else {@code Done} with what to report
   */
  StepResult run(String name) {
    Optional<ObjectNode> found =
        restore
            .kube()
            .find(restore.ref(Kind.STATEFUL_SET, name))
            .filter(it -> restore.state().owns(it) && !Json.terminating(it));
    if (found.isEmpty()) {
      return new StepResult.Done(List.of());
    }
    StatefulSetObject set = new StatefulSetObject(found.get());
    if (!set.isSeenByController() || set.updateRevision().isEmpty()) {
      return new StepResult.Waiting(OperationReason.CONFLICT.with());
    }
    try {
      for (int index = 1; index < set.replicas(); index++) {
        Replica replica = new Replica(set.tree(), set.firstOrdinal() + index);
        if (restore.kube().find(restore.ref(Kind.POD, replica.podName())).isEmpty()) {
          set.claimTemplates().forEach(it -> create(Kind.PERSISTENT_VOLUME_CLAIM, replica.pvc(it)));
          ObjectNode pod = replica.pod(set.templateTree(), set.updateRevision());
          // On OpenShift, this field needs a permission for the StatefulSet's finalizers.
          Fields.objects(pod, "metadata", "ownerReferences")
              .forEach(it -> it.remove("blockOwnerDeletion"));
          create(Kind.POD, pod);
        }
      }
      return new StepResult.Done(List.of());
    } catch (ApiException e) {
      if (e.isTransient()) {
        throw e;
      }
      return new StepResult.Done(
          List.of(ResumeReason.ONE_AT_A_TIME.with(String.valueOf(e.getMessage()))));
    }
  }

  private void create(Kind kind, ObjectNode object) {
    try {
      restore.kube().create(restore.ref(kind, Json.name(object)), object);
    } catch (ApiException e) {
      if (!e.isConflict()) {
        throw e;
      }
    }
  }
}
