package io.setkeeper.simulator.fault;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.RecoveryOrder;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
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
    return w -> w.pausing(paused);
  }

  public static UnaryOperator<AnnotationSpec> size(OptionalInt size) {
    return w ->
        new AnnotationSpec(
            w.paused(),
            size,
            w.members(),
            w.recoverFrom(),
            w.startAfresh(),
            w.removals(),
            w.compatibility(),
            w.faults());
  }

  public static UnaryOperator<AnnotationSpec> member(int ordinal, MemberSpec settings) {
    return w -> {
      Map<Integer, MemberSpec> members = new HashMap<>(w.members());
      members.put(ordinal, settings);
      return new AnnotationSpec(
          w.paused(),
          w.size(),
          members,
          w.recoverFrom(),
          w.startAfresh(),
          w.removals(),
          w.compatibility(),
          w.faults());
    };
  }

  /** Makes the member of this ordinal an arbiter. */
  public static UnaryOperator<AnnotationSpec> arbiter(int ordinal) {
    MemberSpec none = MemberSpec.NONE;
    return member(
        ordinal,
        new MemberSpec(
            none.votes(), none.priority(), none.hidden(), none.delaySecs(), true, none.tags()));
  }

  public static UnaryOperator<AnnotationSpec> recoverFrom(Optional<RecoveryOrder> order) {
    return w ->
        new AnnotationSpec(
            w.paused(),
            w.size(),
            w.members(),
            order,
            w.startAfresh(),
            w.removals(),
            w.compatibility(),
            w.faults());
  }

  public static UnaryOperator<AnnotationSpec> removal(HostPort host) {
    return w -> {
      Set<HostPort> removals = new HashSet<>(w.removals());
      removals.add(host);
      return new AnnotationSpec(
          w.paused(),
          w.size(),
          w.members(),
          w.recoverFrom(),
          w.startAfresh(),
          removals,
          w.compatibility(),
          w.faults());
    };
  }

  public static UnaryOperator<AnnotationSpec> startAfresh(String identity) {
    return w ->
        new AnnotationSpec(
            w.paused(),
            w.size(),
            w.members(),
            w.recoverFrom(),
            Optional.of(identity),
            w.removals(),
            w.compatibility(),
            w.faults());
  }

  /** Sets an invalid annotation, or removes it. */
  public static UnaryOperator<AnnotationSpec> faults(Optional<AnnotationSpec.Fault> fault) {
    List<AnnotationSpec.Fault> all = fault.stream().toList();
    return w ->
        new AnnotationSpec(
            w.paused(),
            w.size(),
            w.members(),
            w.recoverFrom(),
            w.startAfresh(),
            w.removals(),
            w.compatibility(),
            all);
  }

  /** An invalid size annotation. */
  public static AnnotationSpec.Fault badSize() {
    return new AnnotationSpec.Fault(Annotations.SIZE, "'many' is not a number from 1 to 50");
  }
}
