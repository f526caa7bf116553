package io.setkeeper.simulator.fault;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The changes that users make to a StatefulSet. */
public final class StatefulSetEdits {
  private StatefulSetEdits() {}

  public static UnaryOperator<StatefulSetView.Known> scaleTo(int replicas) {
    return set -> set.scaledTo(replicas);
  }

  public static UnaryOperator<StatefulSetView.Known> annotate(
      UnaryOperator<AnnotationSpec> change) {
    return set -> set.withAnnotations(change.apply(set.annotations()));
  }

  public static UnaryOperator<AnnotationSpec> paused(boolean paused) {
    return w -> w.withPaused(paused);
  }

  public static UnaryOperator<AnnotationSpec> size(OptionalInt size) {
    return edit(draft -> draft.size = size);
  }

  public static UnaryOperator<AnnotationSpec> member(int ordinal, MemberSpec settings) {
    return edit(draft -> draft.members.put(ordinal, settings));
  }

  /** Makes the member of this ordinal an arbiter. */
  public static UnaryOperator<AnnotationSpec> arbiter(int ordinal) {
    MemberSpec none = MemberSpec.NONE;
    return member(
        ordinal,
        new MemberSpec(
            none.votes(), none.priority(), none.hidden(), none.delaySecs(), true, none.tags()));
  }

  public static UnaryOperator<AnnotationSpec> recoverFrom(Optional<RecoveryRequest> order) {
    return edit(draft -> draft.recoverFrom = order);
  }

  public static UnaryOperator<AnnotationSpec> removal(HostPort host) {
    return edit(draft -> draft.removals.add(host));
  }

  public static UnaryOperator<AnnotationSpec> startAfresh(String identity) {
    return edit(draft -> draft.startAfresh = Optional.of(identity));
  }

  /** Sets an invalid annotation, or removes it. */
  public static UnaryOperator<AnnotationSpec> faults(Optional<AnnotationSpec.Fault> fault) {
    return edit(draft -> draft.faults = fault.stream().toList());
  }

  /** An invalid size annotation. */
  public static AnnotationSpec.Fault badSize() {
    return new AnnotationSpec.Fault(Annotations.SIZE, "'many' is not a number from 1 to 50");
  }

  private static UnaryOperator<AnnotationSpec> edit(Consumer<Draft> change) {
    return before -> {
      Draft draft = new Draft(before);
      change.accept(draft);
      return new AnnotationSpec(
          before.paused(),
          draft.size,
          draft.members,
          draft.recoverFrom,
          draft.startAfresh,
          draft.removals,
          before.compatibility(),
          before.electionTimeout(),
          before.external(),
          before.join(),
          before.memberNames(),
          before.stallTimeout(),
          before.initialSync(),
          before.condemned(),
          draft.faults);
    };
  }

  /** A mutable copy of the annotations. */
  private static final class Draft {
    final Map<Integer, MemberSpec> members;
    final Set<HostPort> removals;
    OptionalInt size;
    Optional<RecoveryRequest> recoverFrom;
    Optional<String> startAfresh;
    List<AnnotationSpec.Fault> faults;

    Draft(AnnotationSpec of) {
      members = new HashMap<>(of.members());
      removals = new HashSet<>(of.removals());
      size = of.size();
      recoverFrom = of.recoverFrom();
      startAfresh = of.startAfresh();
      faults = of.faults();
    }
  }
}
