package io.setkeeper.operations.rotate;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.ReplacementTime;
import io.setkeeper.operations.SetClient;
import io.setkeeper.operations.OldStuckPod;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.status.StatusReader;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A set whose members accept another login, or have another certificate, during the change. Before
 * each look it finds out how to connect to them. Used by one thread.
 */
final class RotationClient implements AutoCloseable {
  private final RotationTarget target;
  private final Supplier<MongodAccess> access;
  private Optional<Opened> opened = Optional.empty();

  private record Opened(MongodAccess access, SetClient set) {}

  /**
   * @param access what all members accept now
   */
  RotationClient(RotationTarget target, Supplier<MongodAccess> access) {
    this.target = target;
    this.access = access;
  }

  /** Reads the present state. */
  ObservedSet look() {
    return now().look();
  }

  /** The set, with connections that the members accept now. */
  SetClient now() {
    MongodAccess wanted = access.get();
    if (opened.filter(it -> it.access().equals(wanted)).isEmpty()) {
      close();
      opened = Optional.of(new Opened(wanted, open(wanted)));
    }
    return opened.orElseThrow().set();
  }

  Replacer replacer() {
    SetClient set = now();
    return new Replacer(set.patches(), new OldStuckPod(set.kube(), set.statefulSet()));
  }

  /** The step that replaces the pods, with the time that it takes. */
  String replacement(ObservedSet seen) {
    return "Replace the %d pods, one by one (%s)"
        .formatted(seen.pods(), PlanText.time(ReplacementTime.time(now().pods()), seen.pods()));
  }

  /**
   * Whether the last step of a rotation is under way: some pods have another mark than new ones
   * get.
   *
   * @param annotation the annotation with the mark
   */
  boolean isEnding(ObservedSet seen, String annotation) {
    String mark = Replacer.mark(seen, annotation);
    return !mark.isEmpty()
        && now().pods().stream()
            .anyMatch(pod -> !Json.text(pod, "metadata", "annotations", annotation).equals(mark));
  }

  private SetClient open(MongodAccess wanted) {
    try {
      StatusReader observer = StatusReader.of(target.kube(), target.place(), target.set(), wanted);
      return new SetClient(target.kube(), target.place(), target.set(), observer);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  @Override
  public void close() {
    opened.ifPresent(it -> it.set().observer().close());
    opened = Optional.empty();
  }
}
