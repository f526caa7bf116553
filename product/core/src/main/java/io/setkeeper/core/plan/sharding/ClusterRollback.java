package io.setkeeper.core.plan.sharding;

import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.Rollback;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import java.util.List;
import java.util.Optional;

/**
 * The plan of the way back from a {@link ClusterUpgrade}: a {@link Rollback} of the routers, the
 * shards and the config servers, so that no router is ever newer than a mongod.
 *
 * <p>It is refused as soon as any set has begun to raise its FCV. It does not wait for the health
 * of parts that are back, and in an unhealthy cluster not for the balancer: both may depend on the
 * pod that is the reason for going back. The note of the former image stays until the hold is
 * released.
 *
 * @param parts config servers, shards, routers. Routers have the versions of the config servers
 */
public record ClusterRollback(List<Part> parts, ClusterHold hold) {
  /** A StatefulSet of the cluster, and its own way back. */
  public record Part(String name, SetState state, Rollback rollback) {
    private List<Rollback.Step> left() {
      return rollback.left().stream().filter(it -> it != Rollback.Step.REMOVE_NOTES).toList();
    }

    private Next<ClusterStep<Rollback.Step>> next() {
      return ClusterStep.of(name, rollback.next(state, left()));
    }
  }

  /** Why the cluster can't go back; empty if it can, or nobody knows. */
  public Optional<StepReason> refusal() {
    return hold.refusal()
        .or(() ->
            parts.stream().flatMap(it -> it.rollback().refusal(it.state()).stream()).findFirst());
  }

  /** Decides what to do next. The last step is always the release, which removes the notes. */
  public Next<ClusterStep<Rollback.Step>> next() {
    Optional<StepReason> refusal = refusal();
    if (refusal.isPresent()) {
      return new Next.Refuse<>(refusal.get());
    }
    Optional<Part> unhealthy =
        parts.stream().filter(it -> it.state().obstacle().isPresent()).findFirst();
    Next<ClusterStep<Rollback.Step>> next =
        parts.reversed().stream()
            .filter(it -> !it.left().isEmpty() || it.state().rollOut().isPresent())
            .findFirst()
            .or(() -> unhealthy)
            .map(Part::next)
            .orElseGet(Next.Finished::new);
    if (next instanceof Next.Do<?>) {
      return hold.<Rollback.Step>before(unhealthy.isPresent()).orElse(next);
    }
    if (next instanceof Next.Finished<?>) {
      return hold.hasBegun() ? hold.after() : ClusterHold.take(ClusterHold.Step.RELEASE);
    }
    return next;
  }
}
