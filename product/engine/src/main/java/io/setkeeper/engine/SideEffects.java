package io.setkeeper.engine;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.quorum.FaultTolerance;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.DeclaredMember;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.SpareMember;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.problem.StatusCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * What a change costs the things that a set can have beside ordinary members: delayed, hidden and
 * non-voting members, arbiters, backups, a standby, change streams, and the oplog's settings. Each
 * note also says how to avoid the loss. Pure.
 *
 * <p>The methods are named after kinds of change, which several operations share. {@link
 * Procedure#sideEffects} returns them, and {@code SideEffectsTableTest} has the table.
 */
public final class SideEffects {
  private SideEffects() {}

  /** The pods of these StatefulSets restart one at a time. */
  public static List<StepReason> ofRestarts(List<ObservedSet> sets) {
    List<StepReason> notes = new ArrayList<>();
    for (ObservedSet set : sets) {
      if (set.primary().filter(it -> delaysMajorityWrites(it.config())).isPresent()) {
        notes.add(set.about(SideEffectReason.MAJORITY_WRITES_WAIT.with()));
      }
      forgottenRetention(set.statefulSet()).map(set::about).ifPresent(notes::add);
    }
    return notes;
  }

  /** {@link RollOutChecks} warns of one or two voters. */
  private static boolean delaysMajorityWrites(ReplicaSetConfig config) {
    return config.voters().size() > 2 && FaultTolerance.needsEveryCurrentVoter(config);
  }

  private static Optional<StepReason> forgottenRetention(JsonNode statefulSet) {
    return PodTemplate.of(statefulSet)
        .member()
        .flatMap(OplogAnnotations.of(statefulSet)::missingOption)
        .map(SideEffectReason.RETENTION_FORGOTTEN::with);
  }

  /** A user is created, or gets another password. */
  public static List<StepReason> ofNewCredentials(ObservedSet set) {
    return set.delayed().stream()
        .map(it -> SideEffectReason.USERS_LATE.with(it.pod(), it.delay()))
        .toList();
  }

  /** These pods get empty volumes, and the other members keep their oplogs. */
  public static List<StepReason> ofNewVolumes(ObservedSet set, List<String> pods) {
    List<StepReason> notes = ofNewOplogs(set, pods, SideEffectReason.STREAMS_ON_MEMBER.with(pods));
    set.delayed().stream()
        .filter(it -> !pods.contains(it.pod()))
        .forEach(it -> notes.add(SideEffectReason.DELAYED_NEEDS_OPLOG.with(it.pod(), it.delay())));
    return notes;
  }

  private static List<StepReason> ofNewOplogs(
      ObservedSet set, List<String> pods, StepReason streams) {
    List<StepReason> notes = new ArrayList<>();
    set.delayed().stream()
        .filter(it -> pods.contains(it.pod()))
        .forEach(it -> notes.add(SideEffectReason.PAST_DATA_LOST.with(it.pod(), it.delay())));
    notes.add(streams);
    retention(set.statefulSet(), pods).ifPresent(notes::add);
    return notes;
  }

  /** These pods get empty volumes, and then no member of this site has its old oplog. */
  public static List<StepReason> ofLastOldVolumes(ObservedSet set, List<String> pods) {
    List<StepReason> notes = ofNewOplogs(set, pods, SideEffectReason.STREAMS_END.with());
    if (!set.isStandby()
        && set.status().standbyWarnings().stream()
            .anyMatch(it ->
                it.is(
                    StatusCode.STANDBY_DEGRADED,
                    StatusCode.STANDBY_DISCONNECTED,
                    StatusCode.STANDBY_LAGGING))) {
      notes.add(SideEffectReason.STANDBY_BEHIND.with());
    }
    return notes;
  }

  /** All volumes of a site are replaced while its members are in no config. */
  public static List<StepReason> ofRejoin(JsonNode statefulSet) {
    List<StepReason> notes = new ArrayList<>(ofRestoreInPlace(statefulSet));
    List<String> pods = names(DeclaredMember.allOf(statefulSet));
    notes.add(SideEffectReason.STREAMS_ON_MEMBER.with(pods));
    retention(statefulSet, pods).ifPresent(notes::add);
    return notes;
  }

  /** All members get the same restored data. */
  public static List<StepReason> ofRestoreInPlace(JsonNode statefulSet) {
    return DeclaredMember.allOf(statefulSet).stream()
        .filter(it -> it.delay() > 0)
        .map(it -> SideEffectReason.PAST_DATA_LOST.with(it.pod(), Duration.ofSeconds(it.delay())))
        .toList();
  }

  private static List<String> names(List<DeclaredMember> members) {
    return members.stream().filter(it -> !it.arbiter()).map(DeclaredMember::pod).toList();
  }

  private static Optional<StepReason> retention(JsonNode statefulSet, List<String> pods) {
    return OplogAnnotations.of(statefulSet)
        .spec()
        .minRetention()
        .filter(it -> it.isPositive() && !pods.isEmpty())
        .map(it -> SideEffectReason.RETENTION_RESTARTS.with(pods, it));
  }

  /** The members get volumes of this size. The limit is that of {@code check}. */
  public static List<StepReason> ofVolumeSize(
      JsonNode statefulSet, PodTemplate template, Quantity volume) {
    Optional<Long> declared = OplogAnnotations.of(statefulSet).spec().mebibytes();
    String setting = declared.isPresent() ? Annotations.OPLOG_SIZE : "mongod's --oplogSize";
    return declared
        .or(() ->
            template
                .member()
                .flatMap(it -> it.value("--oplogSize"))
                .filter(it -> it.matches("\\d{1,10}"))
                .map(Long::valueOf))
        .map(mebibytes -> Quantity.of(mebibytes << 20))
        .filter(oplog -> oplog.bytes() > volume.bytes() / 2)
        .map(oplog -> SideEffectReason.OPLOG_TOO_LARGE.with(oplog, volume, setting))
        .stream()
        .toList();
  }

  /** A StatefulSet gets another number of replicas. */
  public static List<StepReason> ofScaling(JsonNode before, JsonNode after, Situation situation) {
    List<DeclaredMember> old = DeclaredMember.allOf(before);
    List<DeclaredMember> next = DeclaredMember.allOf(after);
    List<StepReason> notes = new ArrayList<>();
    if (old.equals(next)) {
      return notes;
    }
    if (next.isEmpty()) {
      situation.role().map(SideEffects::ofStop).ifPresent(notes::add);
      forgottenRetention(before).ifPresent(notes::add);
      return notes;
    }
    old.stream()
        .skip(next.size())
        .flatMap(it -> special(it).stream())
        .forEach(it -> notes.add(SideEffectReason.MEMBER_LEAVES.with(it)));
    if (next.stream().noneMatch(DeclaredMember::isOrdinary)) {
      notes.add(SideEffectReason.NO_ELECTABLE_MEMBER.with());
    }
    if (situation.timeWithoutVotes().isEmpty()) {
      notes.addAll(ofOwnVotes(after));
    }
    if (!old.isEmpty()) {
      retention(after, names(next.stream().skip(old.size()).toList())).ifPresent(notes::add);
    }
    return notes;
  }

  private static StepReason ofStop(SiteRole site) {
    return site == SiteRole.ACTIVE
        ? SideEffectReason.ACTIVE_SITE_STOPS.with()
        : SideEffectReason.STANDBY_STOPS.with();
  }

  /** The pods of this StatefulSet will have all the votes. Without a vote, any can be backed up. */
  public static List<StepReason> ofOwnVotes(JsonNode statefulSet) {
    return SpareMember.missingIn(statefulSet).map(SideEffectReason.BASE_BACKUPS_END::with).stream()
        .toList();
  }

  /**
   * These members of a migration's source or of a standby are removed. All of them are hidden and
   * without a vote by then, so only a delay shows.
   */
  public static List<StepReason> ofRemoval(Snapshot snapshot, List<Member> members) {
    return members.stream()
        .filter(it -> it.delaySecs() > 0)
        .map(it -> SideEffectReason.DELAYED.with(MemberNames.of(snapshot, it)))
        .map(SideEffectReason.MEMBER_LEAVES::with)
        .toList();
  }

  /** A writable set is restored beside, or instead of, its original. */
  public static List<StepReason> ofRestoredSet(JsonNode original, JsonNode restored) {
    List<DeclaredMember> members = DeclaredMember.allOf(restored);
    List<StepReason> notes = new ArrayList<>();
    DeclaredMember.allOf(original).stream()
        .limit(members.size())
        .filter(it -> !members.contains(it))
        .flatMap(it -> special(it).stream())
        .forEach(it -> notes.add(SideEffectReason.MEMBER_NOT_RESTORED.with(it)));
    notes.addAll(ofOwnVotes(restored));
    if (PodTemplate.of(original).backup().isPresent()
        && PodTemplate.of(restored).backup().isEmpty()) {
      notes.add(SideEffectReason.BACKUPS_NOT_RESTORED.with());
    }
    return notes;
  }

  private static Optional<StepReason> special(DeclaredMember member) {
    if (member.isOrdinary()) {
      return Optional.empty();
    }
    SideEffectReason kind =
        member.arbiter()
            ? SideEffectReason.ARBITER
            : member.delay() > 0
                ? SideEffectReason.DELAYED
                : member.hidden() ? SideEffectReason.HIDDEN : SideEffectReason.NON_VOTING;
    return Optional.of(kind.with(member.pod()));
  }
}
