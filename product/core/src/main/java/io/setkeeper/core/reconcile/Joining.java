package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourceMembers;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.AnnotatedSettings;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The decisions of a sidecar during a migration, unless its own mongod is primary. They replace
 * {@link Initiation}, so a StatefulSet that joins a set never forms a second one.
 *
 * <p>The source's identity is recorded before anything is changed. From then on only a primary with
 * that {@code replicaSetId} gets commands, even if an emptied seed initiates a set of the same
 * name.
 *
 * <p>A primary in the source has no sidecar, so one pod's sidecar applies the rules of {@link
 * PrimaryReconciler} for it. Safety does not depend on there being only one: of two reconfigs that
 * are based on the same version, mongod accepts only the first.
 */
final class Joining {

  static final String RULE = "join-source";

  private Joining() {}

  /**
   * Records the migration, for a StatefulSet that has no state ConfigMap. Empty if the pods already
   * form a set of their own, such as a restored one, which is adopted as usual.
   */
  static Optional<Decision> begin(Snapshot snapshot, StatefulSetView.Known wanted, Join join) {
    Optional<Pod> self = snapshot.selfPod();
    if (self.isEmpty()) {
      return Optional.of(
          waits(
              "Waiting to join " + source(snapshot), "the API server does not show this pod yet"));
    }
    return switch (snapshot.ownMongod()) {
      case Mongod.InSet own ->
          SourceMembers.of(snapshot, own.config()).isEmpty()
              ? Optional.empty()
              : Optional.of(record(snapshot, wanted, join));
      case Mongod.Unknown _ -> Optional.empty();
      case Mongod.Uninitiated own when own.contents() == Mongod.Contents.DATA ->
          Optional.of(
              refuses(
                  "this pod's mongod has databases, which an initial sync would delete; save them, and empty the volume"));
      case Mongod.Uninitiated _, Mongod.Removed _ ->
          Optional.of(
              self.get().ordinal() == wanted.firstOrdinal()
                  ? record(snapshot, wanted, join)
                  : waits(
                      "Waiting to join " + source(snapshot),
                      "the sidecar of the lowest ordinal writes the state ConfigMap first"));
    };
  }

  private static Decision record(Snapshot snapshot, StatefulSetView.Known wanted, Join join) {
    AnnotationSpec annotations = wanted.annotations();
    if (!annotations.isUnderstood(Annotations.JOIN_SEEDS)
        || !annotations.isUnderstood(Annotations.JOIN_ID)
        || !annotations.isUnderstood(Annotations.JOIN_STANDBY)) {
      return ConvergenceStatus.faulty(annotations);
    }
    List<String> ids =
        idOf(snapshot.ownMongod())
            .or(() -> annotations.join().replicaSetId())
            .map(List::of)
            .orElseGet(() ->
                SourceMembers.answers(snapshot)
                    .flatMap(it -> idOf(it.getValue()).stream())
                    .distinct()
                    .toList());
    if (ids.size() > 1) {
      return refuses(
          "the seeds belong to different replica sets (%s); correct %s"
              .formatted(answers(snapshot), Annotations.JOIN_SEEDS));
    }
    return ids.isEmpty()
        ? waitsForSource(snapshot)
        : new Decision.Act(
            new Action.WriteRecord(
                snapshot.record(), new PersistedState.Initiated("", ids.getFirst(), 0).with(join)),
            Reason.of(
                RULE,
                "Recording that the pods join set " + ids.getFirst(),
                "the StatefulSet has the annotation " + Annotations.JOIN_SEEDS));
  }

  private static Optional<String> idOf(Mongod mongod) {
    return mongod instanceof Mongod.InSet in ? in.config().replicaSetId() : Optional.empty();
  }

  static Decision decide(
      Snapshot snapshot, StatefulSetView.Known wanted, Policy policy, Instant now) {
    Optional<HostPort> namesake = namesake(snapshot, wanted);
    if (namesake.isPresent()) {
      return refuses(
          "its member %s has a name that a pod of this StatefulSet could have; choose other names in %s or, if it is left from an earlier migration, remove it with rs.remove()"
              .formatted(namesake.get(), Annotations.MEMBER_NAMES));
    }
    Optional<SourcePrimary> managed = SourcePrimary.managedBy(snapshot);
    if (managed.isPresent()) {
      return manage(snapshot, wanted, managed.get(), policy, now);
    }
    Optional<HostPort> primary =
        snapshot.sources().isEmpty()
            ? SourceMembers.primarySeenBy(snapshot, snapshot.ownMongod()).map(Member::host)
            : SourcePrimary.of(snapshot).map(SourcePrimary::address);
    if (primary.isPresent()) {
      return new Decision.Wait(
          Reason.of(
              SecondaryReconciler.RULE,
              primary.get() + " is primary",
              "it belongs to %s, so the sidecar of the first available pod changes the set"
                  .formatted(source(snapshot))));
    }
    if (StandbyPromotion.isFenced(snapshot)) {
      return new Decision.Wait(
          Reason.of(
              StandbyPromotion.AWAITED,
              "Staying out of the replica set: the other site was promoted",
              "setkeeper standby rejoin makes this site the standby"
                  + (snapshot.sources().isEmpty() ? "" : ", but " + answers(snapshot))));
    }
    if (snapshot.ownMongod() instanceof Mongod.InSet own) {
      // A member that is cut off from the source's voters must not suggest a forced recovery.
      List<Member> source = SourceMembers.of(snapshot, own.config());
      return own.primary()
              .map(source::contains)
              .orElseGet(() -> source.stream().anyMatch(Member::voting))
          ? waitsForSource(snapshot)
          : SecondaryReconciler.follow(snapshot, wanted, own);
    }
    if (snapshot.ownMongod() instanceof Mongod.Unknown unknown) {
      return waits("Waiting for this pod's mongod to answer", unknown.why());
    }
    return snapshot.pods().stream().anyMatch(Pod::isPrimary)
        ? waits("Waiting to be added by the primary's sidecar", "this pod's mongod is not a member")
        : waitsForSource(snapshot);
  }

  /**
   * A member with a pod's name, before any pod has joined. It would lose its vote, or be removed as
   * scaled down. Members that a sidecar has just added have its tag.
   */
  private static Optional<HostPort> namesake(Snapshot snapshot, StatefulSetView.Known wanted) {
    if (snapshot.join().filter(it -> it.added().isEmpty()).isEmpty()
        || snapshot.mongods().values().stream().anyMatch(Mongod.InSet.class::isInstance)) {
      return Optional.empty();
    }
    return SourceMembers.answers(snapshot)
        .flatMap(it ->
            it.getValue() instanceof Mongod.InSet in && in.writable()
                ? in.config().members().stream()
                : Stream.empty())
        .filter(it -> !(it.hidden() && it.tags().containsKey(AnnotatedSettings.TAG)))
        .filter(it -> !SiteRole.STANDBY.includes(it))
        .map(Member::host)
        .filter(it -> MemberNames.ordinal(snapshot, wanted, it).isPresent())
        .findFirst();
  }

  private static Decision manage(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      SourcePrimary primary,
      Policy policy,
      Instant now) {
    String name = primary.answer().config().setName();
    if (!name.equals(policy.setName())) {
      return refuses(
          "its name is %s, but this pod's mongod has --replSet %s; correct that option, and delete the pods"
              .formatted(name, policy.setName()));
    }
    if (primary.answer().compatibility().filter(Compatibility::sharded).isPresent()) {
      return refuses("it is part of a sharded cluster; see docs/deploy/migrate.md");
    }
    Decision decision =
        PrimaryReconciler.apply(new PrimaryView(snapshot, wanted, primary.answer(), policy), now);
    return decision instanceof Decision.Act(Action action, Reason reason)
            && !(action instanceof Action.WriteRecord)
        ? new Decision.Act(new Action.OnSource(primary.address(), action), reason)
        : decision;
  }

  private static Decision waitsForSource(Snapshot snapshot) {
    List<String> ids =
        snapshot.sources().values().stream().flatMap(it -> idOf(it).stream()).toList();
    if (snapshot.record() instanceof PersistedState.Initiated record
        && !ids.isEmpty()
        && !ids.contains(record.replicaSetId())) {
      return refuses(
          "the state ConfigMap names set %s, but %s; correct %s or, if the ConfigMap is wrong, correct %s and delete the ConfigMap"
              .formatted(
                  record.replicaSetId(),
                  answers(snapshot),
                  Annotations.JOIN_SEEDS,
                  Annotations.JOIN_ID));
    }
    return waits(
        "Waiting for %s's primary".formatted(source(snapshot)),
        snapshot.sources().isEmpty() ? "this pod's mongod does not see one" : answers(snapshot));
  }

  private static String answers(Snapshot snapshot) {
    return SourceMembers.answers(snapshot)
        .map(it -> it.getKey() + " " + describe(it.getValue()))
        .collect(Collectors.joining("; "));
  }

  private static String describe(Mongod mongod) {
    return switch (mongod) {
      case Mongod.Unknown unknown -> "can't be asked: " + unknown.why();
      case Mongod.Uninitiated _ -> "is not initiated";
      case Mongod.Removed _ -> "was removed from its set";
      case Mongod.InSet in ->
          "is %s in %s"
              .formatted(
                  in.state(),
                  idOf(in)
                      .map(id -> "set " + id)
                      .orElse("a set without a replicaSetId, which can't be managed"));
    };
  }

  private static Decision refuses(String why) {
    return new Decision.Refuse(Reason.of(RULE, "Not joining the replica set", why));
  }

  private static String source(Snapshot snapshot) {
    return Situation.of(snapshot).sourceName();
  }

  private static Decision waits(String what, String why) {
    return new Decision.Wait(Reason.of(RULE, what, why));
  }
}
