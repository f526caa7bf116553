package io.setkeeper.core.reconcile;

import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.RecoveryRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/** Annotations for tests, each with one request. */
public final class Asked {
  private Asked() {}

  public static AnnotationSpec pause() {
    return annotations(true, OptionalInt.empty(), Map.of());
  }

  static AnnotationSpec size(int size) {
    return annotations(false, OptionalInt.of(size), Map.of());
  }

  static AnnotationSpec member(int ordinal, MemberSpec settings) {
    return members(Map.of(ordinal, settings));
  }

  static AnnotationSpec members(Map<Integer, MemberSpec> settings) {
    return annotations(false, OptionalInt.empty(), settings);
  }

  public static AnnotationSpec votes(int ordinal, int votes) {
    return member(
        ordinal, settings(OptionalInt.of(votes), OptionalDouble.empty(), Optional.empty(), false));
  }

  static AnnotationSpec priority(int ordinal, double priority) {
    return member(ordinal, priority(priority));
  }

  static MemberSpec priority(double priority) {
    return settings(OptionalInt.empty(), OptionalDouble.of(priority), Optional.empty(), false);
  }

  public static AnnotationSpec hidden(int ordinal, boolean hidden) {
    return member(
        ordinal, settings(OptionalInt.empty(), OptionalDouble.empty(), Optional.of(hidden), false));
  }

  static AnnotationSpec delay(int ordinal, long seconds) {
    return delay(ordinal, seconds, OptionalInt.empty());
  }

  static AnnotationSpec delayedVoter(int ordinal, long seconds) {
    return delay(ordinal, seconds, OptionalInt.of(1));
  }

  private static AnnotationSpec delay(int ordinal, long seconds, OptionalInt votes) {
    return member(
        ordinal,
        new MemberSpec(
            votes,
            OptionalDouble.empty(),
            Optional.empty(),
            OptionalLong.of(seconds),
            false,
            Map.of()));
  }

  static AnnotationSpec arbiter(int ordinal) {
    return member(
        ordinal, settings(OptionalInt.empty(), OptionalDouble.empty(), Optional.empty(), true));
  }

  static AnnotationSpec tag(int ordinal, String key, String value) {
    return member(
        ordinal,
        new MemberSpec(
            OptionalInt.empty(),
            OptionalDouble.empty(),
            Optional.empty(),
            OptionalLong.empty(),
            false,
            Map.of(key, value)));
  }

  public static AnnotationSpec recoverFrom(String order) {
    return orders(Optional.of(RecoveryRequest.parse(order)), Optional.empty(), Set.of());
  }

  public static AnnotationSpec startAfresh(String identity) {
    return orders(Optional.empty(), Optional.of(identity), Set.of());
  }

  public static AnnotationSpec removalOf(String host) {
    return orders(Optional.empty(), Optional.empty(), Set.of(HostPort.parse(host)));
  }

  static AnnotationSpec removalOfArbiter(int ordinal, String host) {
    return AnnotationSpec.NONE
        .withMembers(arbiter(ordinal).members())
        .withRemovals(Set.of(HostPort.parse(host)));
  }

  public static AnnotationSpec unreadable(String annotation) {
    return AnnotationSpec.NONE.withFaults(
        List.of(new AnnotationSpec.Fault(annotation, "it is no JSON")));
  }

  private static MemberSpec settings(
      OptionalInt votes, OptionalDouble priority, Optional<Boolean> hidden, boolean arbiter) {
    return new MemberSpec(votes, priority, hidden, OptionalLong.empty(), arbiter, Map.of());
  }

  private static AnnotationSpec annotations(
      boolean paused, OptionalInt size, Map<Integer, MemberSpec> members) {
    return AnnotationSpec.NONE.withPaused(paused).withSize(size).withMembers(members);
  }

  private static AnnotationSpec orders(
      Optional<RecoveryRequest> recover, Optional<String> afresh, Set<HostPort> removals) {
    return AnnotationSpec.NONE
        .withRecoverFrom(recover)
        .withStartAfresh(afresh)
        .withRemovals(removals);
  }
}
