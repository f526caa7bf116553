package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.ClusterPlanReason;
import io.setkeeper.engine.ToleranceNotes;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.desired.RestoreTestFields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.repository.LentCredentials;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** One StatefulSet that a restore creates: a replica set, or routers, which have no data. Pure. */
record RestoredPart(Original original, RestoreManifests manifests, RestoreRequest request) {

  boolean hasData() {
    return original.template().member().isPresent();
  }

  /** What the restored sets will tolerate. A read-only one is not meant to stay. */
  static List<StepReason> faultTolerance(List<RestoredPart> parts) {
    return parts.stream()
        .filter(it -> it.hasData() && !it.request.readOnly())
        .map(it -> ToleranceNotes.declared(it.manifests.statefulSet(), false))
        .flatMap(set ->
            set.whenRestored().stream()
                .map(it -> parts.size() > 1 ? ClusterPlanReason.IN_PART.with(set.name(), it) : it))
        .toList();
  }

  /** The objects with the changes that the user has requested. */
  RestoreManifests requested() {
    ObjectNode statefulSet = manifests.statefulSet().deepCopy();
    request.applyTo(statefulSet);
    return new RestoreManifests(
        manifests.namespace(),
        statefulSet,
        manifests.others().stream().map(it -> withImageOf(statefulSet, it)).toList());
  }

  /** The restore test's CronJob has mongod's image. */
  private static Manifest withImageOf(ObjectNode statefulSet, Manifest other) {
    if (RestoreTestCronJob.container(other.object()).isEmpty()) {
      return other;
    }
    Patch patch =
        RestoreTestFields.IMAGE_AND_SECRETS.compare(
            other.object(), RestoreTestCronJob.imageAndSecrets(statefulSet));
    return new Manifest(other.file(), other.ref(), patch.result().asObject());
  }

  /** The Secrets with credentials for the repository that a healthy set does not need. */
  List<Ref> credentials() {
    Stream<String> copied =
        LentCredentials.secrets(manifests.statefulSet()).stream()
            .filter(name -> original.find(Kind.SECRET, name).isPresent());
    return Stream.concat(original.credentials().stream(), copied)
        .distinct()
        .map(name -> Ref.to(Kind.SECRET, manifests.namespace(), name))
        .toList();
  }
}
