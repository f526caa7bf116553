package io.setkeeper.operations.maintain;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.history.Mark;
import io.setkeeper.kubernetes.Events;
import io.setkeeper.kubernetes.HistoryStore;
import io.setkeeper.kubernetes.SetScopes;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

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
    kube.find(ref(statefulSet))
        .ifPresent(object -> {
          HistoryStore store =
              new HistoryStore(kube.client(), SetScopes.of(new StatefulSetObject(object)), clock);
          String id = message + clock.instant();
          HistoryStore.Change change =
              (stored, now) ->
                  Optional.of(
                      stored.with(
                          List.of(
                              Mark.of(now, Mark.Kind.OPERATION, "", what, message)
                                  .warning(type == Events.Type.WARNING)
                                  .named(id))));
          // A sidecar may write at the same moment. The mark's name prevents a duplicate.
          var _ = IntStream.range(0, 3).anyMatch(_ -> store.update(change) instanceof Outcome.Done);
        });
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
