package io.setkeeper.operations.maintain;

import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.kubernetes.Events;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.history.OperationHistory;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * The writer of a run's Events, history and annotations. Only an annotation that can't be written
 * is an error.
 */
record RunRecorder(Kube kube, String namespace, InstantSource clock) {
  private static final int LONGEST_FAILURE = 1024;

  /**
   * Writes an Event and an entry of the history.
   *
   * @param what a few words, from which the Event's reason is made
   */
  void action(String statefulSet, Events.Type type, String what, String message) {
    event(statefulSet, type, what, message);
    var _ =
        new OperationHistory(kube, ref(statefulSet), clock)
            .add(message + clock.instant(), what, message, type == Events.Type.WARNING);
  }

  void event(String statefulSet, Events.Type type, String what, String message) {
    var _ =
        new Events(kube.client(), namespace, "maintain", clock)
            .onStatefulSet(statefulSet, type, what.replace(' ', '-'), message);
  }

  /** Records the end of a run, for the sidecars' metrics and for {@code status}. */
  void finished(String statefulSet, List<String> failures) {
    String text = String.join("; ", failures);
    Optional<String> failure =
        Optional.of(text.substring(0, Math.min(text.length(), LONGEST_FAILURE)))
            .filter(it -> !it.isEmpty());
    String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
    annotate(
        statefulSet,
        AnnotationPatch.set(MaintenanceAnnotations.LAST_RUN, now)
            .and(AnnotationPatch.setOrRemove(MaintenanceAnnotations.FAILURE, failure)));
    failures.forEach(it -> action(statefulSet, Events.Type.WARNING, "Maintenance failed", it));
  }

  /** Records the size that new volumes need, if it has changed. */
  void storage(MaintainedSet read) {
    Optional<String> size = read.expandedStorage().map(ExpandedStorage::toString);
    if (!size.equals(read.set().annotation(ExpandedStorage.KEY))) {
      annotate(read.set().name(), AnnotationPatch.setOrRemove(ExpandedStorage.KEY, size));
    }
  }

  private void annotate(String statefulSet, AnnotationPatch annotations) {
    kube.patch(ref(statefulSet), annotations.addTo(Json.object()));
  }

  private Ref ref(String statefulSet) {
    return Ref.to(Kind.STATEFUL_SET, namespace, statefulSet);
  }
}
