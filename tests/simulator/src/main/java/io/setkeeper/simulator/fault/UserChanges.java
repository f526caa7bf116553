package io.setkeeper.simulator.fault;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.simulator.run.SimulatedCluster;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.HashMap;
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
    cluster.api().order("unpaused", StatefulSetEdits.annotate(StatefulSetEdits.paused(false)));
    cluster
        .api()
        .order(
            "invalid annotations removed",
            StatefulSetEdits.annotate(StatefulSetEdits.faults(Optional.empty())));
    takeBack();
    if (beforeZero > 0) {
      scale(beforeZero);
    }
    int replicas = cluster.api().state().statefulSet().replicas();
    OptionalInt size = cluster.api().state().statefulSet().annotations().size();
    if (size.isPresent() && size.getAsInt() > replicas) {
      cluster
          .api()
          .order(
              "size annotation removed",
              StatefulSetEdits.annotate(StatefulSetEdits.size(OptionalInt.empty())));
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
    beforeZero = cluster.api().state().statefulSet().replicas();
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
    context.trace("a rollout with a mistake starts");
    context.later(15_000, 60_000, this::takeBack);
  }

  private void takeBack() {
    context.trace("a rollout with a mistake is reverted");
    cluster.nodes().takeBack();
  }

  void size() {
    int replicas = cluster.api().state().statefulSet().replicas();
    OptionalInt wanted =
        random.happens(0.3) || replicas < 1 || !mayScale.getAsBoolean()
            ? OptionalInt.empty()
            : OptionalInt.of((int) random.between(1, replicas));
    cluster
        .api()
        .order(
            wanted.isPresent()
                ? "size annotation: " + wanted.getAsInt()
                : "size annotation removed",
            StatefulSetEdits.annotate(StatefulSetEdits.size(wanted)));
  }

  void pause() {
    cluster.api().order("paused", StatefulSetEdits.annotate(StatefulSetEdits.paused(true)));
    context.later(
        1_000,
        40_000,
        () ->
            cluster
                .api()
                .order("unpaused", StatefulSetEdits.annotate(StatefulSetEdits.paused(false))));
  }

  void annotateMember(int ordinal) {
    int choice = (int) random.between(1, 4);
    MemberSpec settings =
        switch (choice == 2 && ordinal == 0 ? 1 : choice) {
          case 1 -> settings(OptionalInt.empty(), OptionalDouble.of(5), Optional.empty(), Map.of());
          case 2 ->
              settings(OptionalInt.empty(), OptionalDouble.of(0), Optional.of(true), Map.of());
          case 3 ->
              settings(
                  OptionalInt.empty(),
                  OptionalDouble.empty(),
                  Optional.empty(),
                  new HashMap<>(Map.of("use", "report")));
          default -> MemberSpec.NONE;
        };
    cluster
        .api()
        .order(
            "settings of mongo-%d: %s".formatted(ordinal, settings),
            StatefulSetEdits.annotate(StatefulSetEdits.member(ordinal, settings)));
  }

  private static MemberSpec settings(
      OptionalInt votes,
      OptionalDouble priority,
      Optional<Boolean> hidden,
      Map<String, String> tags) {
    return new MemberSpec(votes, priority, hidden, OptionalLong.empty(), false, tags);
  }

  void badAnnotation(int ordinal) {
    AnnotationSpec.Fault fault =
        random.happens(0.5)
            ? StatefulSetEdits.badSize()
            : new AnnotationSpec.Fault(Annotations.MEMBER + ordinal, "it is not a JSON object");
    cluster
        .api()
        .order(
            "invalid annotation " + fault,
            StatefulSetEdits.annotate(StatefulSetEdits.faults(Optional.of(fault))));
    context.later(
        2_000,
        30_000,
        () ->
            cluster
                .api()
                .order(
                    "invalid annotation removed",
                    StatefulSetEdits.annotate(StatefulSetEdits.faults(Optional.empty()))));
  }
}
