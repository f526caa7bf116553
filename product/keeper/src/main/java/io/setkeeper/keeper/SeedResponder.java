package io.setkeeper.keeper;

import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.reconcile.SeedAdmission;
import io.setkeeper.core.state.Pod;
import io.setkeeper.keeper.loop.ControlLoop;
import io.setkeeper.kubernetes.history.WatchedObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.DeclaredFileOptions;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.SeedRequests;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/** A listener that answers the seed requests in this pod's mongod. */
record SeedResponder(SeedRequests requests, Policy policy, Supplier<WatchedObjects> watches)
    implements ControlLoop.Listener {
  @Override
  public void taken(Reconciliation step, Instant begun) {
    for (Pod pod : SeedAdmission.asking(step.snapshot())) {
      requests.reply(
          pod,
          options(watches.get(), pod.uid()),
          ids -> SeedAdmission.answer(step.snapshot(), policy, pod, ids));
    }
  }

  /** They come from the pod, whose revision may be neither this pod's nor the template's. */
  static FileOptions options(WatchedObjects objects, String uid) {
    Optional<MongodSpec> member =
        objects.pods().stream()
            .filter(it -> Json.uid(it).equals(uid))
            .findFirst()
            .flatMap(it -> PodTemplate.ofSpec(it.path("spec")).member());
    return member.isPresent() && objects.statefulSet().isPresent()
        ? DeclaredFileOptions.of(objects.statefulSet().get(), member.get())
        : FileOptions.UNKNOWN;
  }
}
