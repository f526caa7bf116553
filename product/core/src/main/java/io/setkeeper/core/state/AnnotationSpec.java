package io.setkeeper.core.state;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.stall.StallTimeout;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * What the annotations on the StatefulSet ask for ({@link Annotations}).
 *
 * @param paused read and explain, but change nothing
 * @param size the wanted number of members, if it must differ from {@code spec.replicas}
 * @param members the settings of single members, by ordinal
 * @param recoverFrom the request to continue with a survivor
 * @param startAfresh the request to form a new set: the identity of the set, or of the initiation,
 *     that is given up ({@link PersistedState#identity})
 * @param removals members to remove that are not pods, as {@code host:port}
 * @param compatibility the FCV that the set should have
 * @param electionTimeout how long the set waits for a silent primary
 * @param external the horizons that the members should have
 * @param join the replica set to join, and the requested phase
 * @param memberNames the routable names that the members should have
 * @param stallTimeout when a member counts as stalled, and whether the sidecars then act
 * @param initialSync the ordinals of the members that must not be seeded, or {@code all}
 * @param condemned the ordinals of the members whose PVCs a command may delete at any time
 * @param faults annotations that can't be understood, each with the reason and the remedy. Their
 *     meaning is not guessed: see {@link #sizeIsKnown} and {@link #isKnown}
 */
@RecordBuilder
public record AnnotationSpec(
    boolean paused,
    OptionalInt size,
    Map<Integer, MemberSpec> members,
    Optional<RecoveryRequest> recoverFrom,
    Optional<String> startAfresh,
    Set<HostPort> removals,
    CompatibilityRequest compatibility,
    Optional<Duration> electionTimeout,
    Optional<ExternalAccess> external,
    Join.Request join,
    Optional<AddressPattern> memberNames,
    StallTimeout stallTimeout,
    Set<String> initialSync,
    Set<Integer> condemned,
    List<Fault> faults)
    implements AnnotationSpecBuilder.With {

  /** No annotations. */
  public static final AnnotationSpec NONE =
      new AnnotationSpec(
          false,
          OptionalInt.empty(),
          Map.of(),
          Optional.empty(),
          Optional.empty(),
          Set.of(),
          new CompatibilityRequest.Unasked(),
          Optional.empty(),
          Optional.empty(),
          Join.Request.NONE,
          Optional.empty(),
          StallTimeout.DEFAULT,
          Set.of(),
          Set.of(),
          List.of());

  /**
   * An annotation that can't be understood.
   *
   * @param annotation its key
   * @param why what is wrong with it, and what it should be
   */
  public record Fault(String annotation, String why) {}

  public AnnotationSpec {
    members = Map.copyOf(members);
    removals = Set.copyOf(removals);
    initialSync = Set.copyOf(initialSync);
    condemned = Set.copyOf(condemned);
    faults = List.copyOf(faults);
  }

  /** Whether the pods are meant to join a running set, even if its seeds are invalid. */
  public boolean joins() {
    return join.namesSource() || !isUnderstood(Annotations.JOIN_SEEDS);
  }

  /** The settings of the member with this ordinal. With a condemned PVC, it has no vote. */
  public MemberSpec member(int ordinal) {
    MemberSpec declared = members.getOrDefault(ordinal, MemberSpec.NONE);
    return condemned.contains(ordinal) ? declared.withoutVote() : declared;
  }

  public boolean asksForInitialSync(int ordinal) {
    return initialSync.contains("all") || initialSync.contains(String.valueOf(ordinal));
  }

  /** Whether the wanted size is known. A size that can't be read removes no member. */
  public boolean sizeIsKnown() {
    return isUnderstood(Annotations.SIZE);
  }

  /**
   * Whether the settings for this ordinal are known. If they are not, the member stays as it is.
   */
  public boolean isKnown(int ordinal) {
    return isUnderstood(Annotations.MEMBER + ordinal);
  }

  /** Whether the wanted election timeout is known. If it is not, the settings stay as they are. */
  public boolean electionTimeoutIsKnown() {
    return isUnderstood(Annotations.ELECTION_TIMEOUT);
  }

  /** Whether the annotation is valid or absent. */
  public boolean isUnderstood(String annotation) {
    for (Fault fault : faults) {
      if (fault.annotation().equals(annotation)) {
        return false;
      }
    }
    return true;
  }
}
