package io.setkeeper.history;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.ConfigDiff;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.quorum.NodeFailure;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The marks that a pass of the control loop gives rise to, compared with the pass before. */
public final class PassMarks {
  private PassMarks() {}

  /**
   * What this sidecar has done or refused. Its notes in the state ConfigMap and the Lease are left
   * out.
   */
  public static List<Mark> own(Optional<Reconciliation> before, Reconciliation pass, Instant at) {
    Reason reason = pass.decision().reason();
    if (before
        .filter(it ->
            it.decision().getClass() == pass.decision().getClass()
                && it.decision().reason().what().equals(reason.what())
                && it.outcome().equals(pass.outcome()))
        .isPresent()) {
      return List.of();
    }
    if (pass.decision() instanceof Decision.Refuse) {
      return List.of(
          Mark.of(at, Mark.Kind.REFUSAL, pass.snapshot().self(), reason.what(), reason.why())
              .warning(true));
    }
    if (!(pass.decision() instanceof Decision.Act(Action action, _))
        || action instanceof Action.TakeLease
        || action instanceof Action.WriteRecord) {
      return List.of();
    }
    Mark.Kind kind = isReconfig(action) ? Mark.Kind.RECONFIG : Mark.Kind.ACTION;
    String self = pass.snapshot().self();
    Optional<Mark> mark =
        pass.outcome()
            .flatMap(outcome ->
                switch (outcome) {
                  case Outcome.Done _ ->
                      Optional.of(
                          Mark.of(at, kind, self, reason.what(), reason.why())
                              .warning(action instanceof Action.ForceReconfig));
                  case Outcome.Stale _ -> Optional.empty();
                  case Outcome.Refused(String why, _) ->
                      Optional.of(
                          Mark.of(at, kind, self, reason.what() + " (refused)", why).warning(true));
                  case Outcome.Unknown _ ->
                      Optional.of(
                          Mark.of(
                                  at,
                                  kind,
                                  self,
                                  reason.what() + " (outcome not known)",
                                  reason.why())
                              .warning(true));
                });
    return mark.stream().map(it -> it.named(self + at)).toList();
  }

  private static boolean isReconfig(Action action) {
    return action instanceof Action.Reconfig
        || action instanceof Action.OnSource(_, Action.Reconfig _)
        || action instanceof Action.ForceReconfig
        || action instanceof Action.Initiate;
  }

  /** An election, and a reconfig that no sidecar has made. */
  public static List<Mark> common(Reconciliation before, Reconciliation pass, Instant at) {
    if (!(pass.snapshot().ownMongod() instanceof Mongod.InSet own)) {
      return List.of();
    }
    return Stream.concat(
            election(before.snapshot().ownMongod(), own, pass.snapshot(), at).stream(),
            foreignReconfig(before, own, at).stream())
        .toList();
  }

  private static Optional<Mark> election(
      Mongod before, Mongod.InSet own, Snapshot snapshot, Instant at) {
    boolean isSelf = own.state() == MemberState.PRIMARY;
    // A mongod that has just come back learns of an election that may be days old.
    boolean isNews =
        switch (before) {
          case Mongod.InSet in ->
              in.term() < own.term()
                  || (elected(in).isEmpty()
                      && (isSelf || in.config().version().term() < own.term()));
          case Mongod.Unknown unknown -> isSelf && unknown.refused();
          case Mongod.Uninitiated _, Mongod.Removed _ -> isSelf;
        };
    return elected(snapshot)
        .filter(_ -> isNews)
        .map(primary -> election(at, primary, own.config().replicaSetId().orElse(""), own.term()));
  }

  static Mark election(Instant at, String member, String replicaSetId, long term) {
    return Mark.of(at, Mark.Kind.ELECTION, member, "Elected primary", "term " + term)
        .named(replicaSetId + "/" + term);
  }

  /** The name of the primary of the own mongod's term. */
  static Optional<String> elected(Snapshot snapshot) {
    return snapshot.ownMongod() instanceof Mongod.InSet own
        ? elected(own).map(it -> MemberStates.name(snapshot, own, it))
        : Optional.empty();
  }

  /** The primary of a mongod's term. Each new primary writes a config with its term. */
  private static Optional<Member> elected(Mongod.InSet in) {
    if (in.state() == MemberState.PRIMARY) {
      return in.self();
    }
    return in.config().version().term() == in.term()
            && in.peers().stream().filter(it -> it.state() == MemberState.PRIMARY).count() == 1
        ? in.primary()
        : Optional.empty();
  }

  private static Optional<Mark> foreignReconfig(
      Reconciliation before, Mongod.InSet own, Instant at) {
    if (!(before.snapshot().ownMongod() instanceof Mongod.InSet old)
        || !old.writable()
        || old.term() != own.term()
        || old.config().version().equals(own.config().version())
        || (before.decision() instanceof Decision.Act act && isReconfig(act.action()))) {
      return Optional.empty();
    }
    List<String> changes = ConfigDiff.between(old.config(), own.config());
    return changes.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Mark.of(
                    at,
                    Mark.Kind.RECONFIG,
                    "",
                    isByOtherSite(old.config(), own.config())
                        ? "The other site changed the config"
                        : "The config was changed outside Setkeeper",
                    String.join("; ", changes))
                .named(own.config().version().toString()));
  }

  /** The other site changes the standby's members, and during a switch also the votes. */
  private static boolean isByOtherSite(ReplicaSetConfig from, ReplicaSetConfig to) {
    List<Member> before = from.members().stream().filter(SiteRole.STANDBY::includes).toList();
    List<Member> after = to.members().stream().filter(SiteRole.STANDBY::includes).toList();
    return !before.equals(after) || after.stream().anyMatch(Member::voting);
  }

  /** The nodes that have failed since the pass before. */
  public static List<Mark> nodes(List<NodeFailure> before, List<NodeFailure> failures, Instant at) {
    return failures.stream()
        .filter(it -> !before.contains(it))
        .map(it ->
            Mark.of(
                    at,
                    Mark.Kind.NODE,
                    it.pod(),
                    switch (it.state()) {
                      case SILENT -> "Node failed";
                      case RUNNING -> "Node stopped reporting";
                      case STRANDED -> "Volume is unreachable";
                    },
                    it.cause())
                .warning(true)
                .named(it.pod() + it.since() + it.state()))
        .toList();
  }
}
