package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.engine.FakeSet;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.status.SetStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A set {@code db} whose pods have PVCs of 100Gi from the template {@code data}. */
final class AnySet {
  static final StepReason REQUEST =
      new ResizeRequest(Quantity.parse("200Gi"), Optional.empty(), Optional.empty(), false, false)
          .asFact();

  private AnySet() {}

  /** The set with these annotations on its StatefulSet, in JSON. */
  static ObservedSet of(List<Member> members, String annotations) {
    ObjectNode statefulSet =
        Json.parse(
            """
            {"metadata": {"name": "db", "namespace": "shop", "annotations": %s},
             "spec": {"replicas": %d, "updateStrategy": {"type": "RollingUpdate"},
               "volumeClaimTemplates": [%s]}}
            """
                .formatted(annotations, members.size(), pvc("data")));
    Snapshot snapshot = FakeSet.snapshot(members);
    return new ObservedSet(statefulSet, "mongo", snapshot, SetStatus.unknown("rs0"), List.of());
  }

  static ObservedSet ofVoters(int size) {
    return of(FakeSet.voters(size), "{}");
  }

  /** The set's volumes, with a StorageClass {@code disks}. */
  static MemberVolumes volumes(ObservedSet set, DesiredVolume wanted) {
    return new MemberVolumes(
        set,
        wanted,
        IntStream.range(0, set.pods())
            .mapToObj(ordinal -> "data-db-" + ordinal)
            .collect(Collectors.toMap(name -> name, AnySet::pvc)));
  }

  private static JsonNode pvc(String name) {
    return Json.parse(
        """
        {"metadata": {"name": "%s"},
         "spec": {"storageClassName": "disks", "resources": {"requests": {"storage": "100Gi"}}},
         "status": {"capacity": {"storage": "100Gi"}}}
        """
            .formatted(name));
  }
}
