package io.setkeeper.simulator.fault;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BooleanSupplier;

/** The changes that users make to a StatefulSet at any time, and later undo or correct. */
final class UserChanges {
  private static final int MOST_REPLICAS = 9;

  private final FaultContext context;
  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final BooleanSupplier mayScale;
  private int beforeZero;

  /**
   * @param mayScale whether users scale now; they don't while they repair a loss
   */
  UserChanges(FaultContext context, BooleanSupplier mayScale) {
    this.context = context;
    this.cluster = context.cluster();
    this.random = context.random();
    this.mayScale = mayScale;
  }

  /** Undoes or completes every change that is still in effect. */
  void end() {
    cluster.annotate("unpaused", StatefulSetEdits.paused(false));
    cluster.annotate("invalid annotations removed", StatefulSetEdits.faults(Optional.empty()));
    takeBack();
    if (beforeZero > 0) {
      scale(beforeZero);
    }
    int replicas = cluster.statefulSet().replicas();
    OptionalInt size = cluster.statefulSet().annotations().size();
    if (size.isPresent() && size.getAsInt() > replicas) {
      cluster.annotate("size annotation removed", StatefulSetEdits.size(OptionalInt.empty()));
    }
  }

  void scaleAnywhere() {
    if (mayScale.getAsBoolean() && beforeZero == 0) {
      scale((int) random.between(1, MOST_REPLICAS));
    }
  }

  private void scale(int replicas) {
    cluster.api().order("scaled to " + replicas, StatefulSetEdits.scaleTo(replicas));
  }

  void scaleToZero() {
    if (!mayScale.getAsBoolean() || beforeZero > 0) {
      return;
    }
    beforeZero = cluster.statefulSet().replicas();
    scale(0);
    context.later(
        3_000,
        40_000,
        () -> {
          scale(beforeZero);
          beforeZero = 0;
        });
  }

  void rollOutBadly() {
    cluster.nodes().rollOutBadly();
    cluster.traceFault("a rollout with a mistake starts");
    context.later(15_000, 60_000, this::takeBack);
  }

  private void takeBack() {
    cluster.traceFault("a rollout with a mistake is reverted");
    cluster.nodes().takeBack();
  }

  void size() {
    int replicas = cluster.statefulSet().replicas();
    OptionalInt wanted =
        random.happens(0.3) || replicas < 1 || !mayScale.getAsBoolean()
            ? OptionalInt.empty()
            : OptionalInt.of((int) random.between(1, replicas));
    cluster.annotate(
        wanted.isPresent() ? "size annotation: " + wanted.getAsInt() : "size annotation removed",
        StatefulSetEdits.size(wanted));
  }

  void pause() {
    cluster.annotate("paused", StatefulSetEdits.paused(true));
    context.later(
        1_000, 40_000, () -> cluster.annotate("unpaused", StatefulSetEdits.paused(false)));
  }

  void annotateMember(int ordinal) {
    int choice = (int) random.between(1, 4);
    MemberSpec settings =
        switch (choice == 2 && ordinal == 0 ? 1 : choice) {
          case 1 -> settings(OptionalDouble.of(5), Optional.empty(), Map.of());
          case 2 -> settings(OptionalDouble.of(0), Optional.of(true), Map.of());
          case 3 -> settings(OptionalDouble.empty(), Optional.empty(), Map.of("use", "report"));
          default -> MemberSpec.NONE;
        };
    cluster.annotate(
        "settings of mongo-%d: %s".formatted(ordinal, settings),
        StatefulSetEdits.member(ordinal, settings));
  }

  /** Gives a member the highest priority. */
  void prefer(int ordinal) {
    MemberSpec settings = settings(OptionalDouble.of(9), Optional.empty(), Map.of());
    cluster.annotate(
        "mongo-%d is preferred".formatted(ordinal), StatefulSetEdits.member(ordinal, settings));
  }

  private static MemberSpec settings(
      OptionalDouble priority, Optional<Boolean> hidden, Map<String, String> tags) {
    return new MemberSpec(OptionalInt.empty(), priority, hidden, OptionalLong.empty(), false, tags);
  }

  void badAnnotation(int ordinal) {
    AnnotationSpec.Fault fault =
        random.happens(0.5)
            ? StatefulSetEdits.badSize()
            : new AnnotationSpec.Fault(Annotations.MEMBER + ordinal, "it is not a JSON object");
    cluster.annotate("invalid annotation " + fault, StatefulSetEdits.faults(Optional.of(fault)));
    context.later(
        2_000,
        30_000,
        () ->
            cluster.annotate(
                "invalid annotation removed", StatefulSetEdits.faults(Optional.empty())));
  }
}
