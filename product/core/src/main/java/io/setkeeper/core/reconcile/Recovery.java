package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.ConfigDiff;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.join.StandbyPromotion;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.quorum.MemberPods;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StartedRecovery;
import io.setkeeper.core.state.StatefulSetView;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rule that recovers a set whose majority is lost for good. A person asks the set to continue
 * with one survivor, and the survivor's sidecar forces the config once:
 *
 * <pre>
 *   {0 1* 2}, 1 and 2 are lost → {0*}
 * </pre>
 *
 * <p>A forced reconfig can lose writes that a majority has acknowledged, and two of them can form
 * two sets. So no sidecar does it without a request, and the request is checked against everything
 * that can be known:
 *
 * <ul>
 *   <li>It names the survivor, the (term, version) of its config, and the members to give up. A
 *       forced config has another version, so a request can't be carried out twice.
 *   <li>No majority of the config answers. Otherwise MongoDB would elect a primary by itself.
 *   <li>The members to give up don't run: a member that runs might be primary for some clients.
 *       (For a member that is not a pod of this StatefulSet, this can't be checked, and the
 *       person's word counts.)
 *   <li>All other members answer, and no member that answers has more data than the survivor.
 *   <li>The request is in the state ConfigMap before it is carried out. A sidecar that is restarted
 *       in between finds it there, and the version of the config shows whether it was carried out.
 * </ul>
 *
 * <p>All of this is read from the API server itself, right before. On a standby, a recovery is a
 * {@link StandbyPromotion}.
 */
public final class Recovery {
  static final String RULE = "recover-by-order";

  private Recovery() {}

  /** What the survivor's sidecar does about a request for it; empty if there is nothing to do. */
  static Optional<Decision> decide(Snapshot snapshot, StatefulSetView.Known wanted) {
    return ordered(snapshot, wanted).or(() -> withdraw(snapshot, wanted));
  }

  private static Optional<Decision> ordered(Snapshot snapshot, StatefulSetView.Known wanted) {
    return pending(snapshot, wanted)
        .flatMap(order ->
            Survivor.of(snapshot).map(survivor -> decide(snapshot, wanted, order, survivor)));
  }

  /**
   * The request for this sidecar's member, until it is carried out. From then on, the config has
   * another version.
   */
  public static Optional<RecoveryRequest> pending(Snapshot snapshot, StatefulSetView.Known wanted) {
    return wanted
        .annotations()
        .recoverFrom()
        .filter(order -> order.survivor().equals(snapshot.self()))
        .filter(order ->
            Survivor.of(snapshot)
                .filter(survivor -> survivor.config().version().equals(order.version()))
                .isPresent());
  }

  private static Decision decide(
      Snapshot snapshot, StatefulSetView.Known wanted, RecoveryRequest order, Survivor survivor) {
    List<Member> givenUp =
        survivor.config().members().stream()
            .filter(m -> isNamed(snapshot, order, m.host()))
            .toList();
    Optional<String> objection =
        new RecoveryPreconditions(snapshot, wanted, order, survivor, givenUp).objection();
    if (objection.isPresent()) {
      return withdraw(snapshot, wanted)
          .orElseGet(() ->
              new Decision.Refuse(
                  Reason.of(RULE, "Not recovering as requested: " + order, objection.get())));
    }
    if (!wanted.fresh()) {
      return new Decision.ReadAgain(
          Reason.of(
              RULE,
              "Reading everything again before the config is forced",
              "a cache may be out of date"));
    }
    return switch (snapshot.record()) {
      case PersistedState.Unknown(String why) ->
          new Decision.Wait(Reason.of(RULE, "Waiting for the state ConfigMap to be read", why));
      case PersistedState.Initiated record when record.hasBegun(order) ->
          force(snapshot, wanted, survivor, givenUp, record);
      case PersistedState.Initiated record -> writeRecord(record, record.begun(order));
      case PersistedState.None none -> writeRecord(none, adopted(survivor).begun(order));
      case PersistedState.Initiating initiating ->
          writeRecord(initiating, adopted(survivor).begun(order));
    };
  }

  /**
   * Removes a request from the state ConfigMap that was recorded, but not carried out: the person
   * has taken it back, or it no longer fits. Until then, {@link Fencing} keeps the other members
   * out of elections. Only this sidecar could carry out the request, so only this one knows that it
   * will not happen.
   *
   * <p>It does not know that while its member is stalled: mongod may have received the forced
   * config, and installs it when its disk returns. The limit: a stall counts only once this sidecar
   * has detected it. That takes the stall timeout, again after the sidecar's restart, and longer
   * during a checkpoint or an index build.
   */
  private static Optional<Decision> withdraw(Snapshot snapshot, StatefulSetView.Known wanted) {
    if (!(snapshot.record() instanceof PersistedState.Initiated record)
        || record.lastOrder().filter(it -> awaits(it, snapshot)).isEmpty()
        || snapshot.selfPod().filter(Pod::isStalled).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        wanted.fresh()
            ? new Decision.Act(
                new Action.WriteRecord(record, record.withdrawn()),
                Reason.of(
                    RULE,
                    "Recording that the config is not forced",
                    "the recovery request was withdrawn, or no longer matches the state of the"
                        + " set"))
            : new Decision.ReadAgain(
                Reason.of(
                    RULE,
                    "Reading everything again before the recorded request is discarded",
                    "a cache may be out of date")));
  }

  private static boolean awaits(StartedRecovery order, Snapshot snapshot) {
    Optional<ReplicaSetConfig> own =
        switch (snapshot.ownMongod()) {
          case Mongod.InSet in -> Optional.of(in.config());
          case Mongod.Removed removed -> removed.config();
          case Mongod.Uninitiated uninitiated -> Optional.empty();
          case Mongod.Unknown unknown -> Optional.empty();
        };
    return own.filter(config -> order.awaits(snapshot.self(), config)).isPresent();
  }

  static boolean isNamed(Snapshot snapshot, RecoveryRequest order, HostPort host) {
    return order.givenUp().contains(host.toString())
        || MemberNames.presumedPod(snapshot, host).filter(order.givenUp()::contains).isPresent();
  }

  private static PersistedState.Initiated adopted(Survivor survivor) {
    ReplicaSetConfig config = survivor.config();
    return new PersistedState.Initiated("", config.replicaSetId().orElse(""), config.highestId());
  }

  private static Decision writeRecord(PersistedState from, PersistedState.Initiated to) {
    return new Decision.Act(
        new Action.WriteRecord(from, to),
        Reason.of(
            RULE,
            "Recording the recovery request",
            "it matches the state of the set, and is recorded before it is carried out"));
  }

  private static Decision force(
      Snapshot snapshot,
      StatefulSetView.Known wanted,
      Survivor survivor,
      List<Member> givenUp,
      PersistedState.Initiated record) {
    StartedRecovery order = record.lastOrder().orElseThrow();
    ReplicaSetConfig next =
        survivor.configWithout(givenUp, record.highestId()).withVersion(order.forcedVersion());
    // A voter without data would vote for an outdated candidate as well: it loses its vote.
    for (Member member : next.voters()) {
      if (MemberPods.answer(snapshot, survivor.config(), member)
          .filter(in -> in.state() == MemberState.STARTUP2 && in.applied().isNone())
          .isPresent()) {
        next = next.change(member.id(), m -> m.with(0, 0));
      }
    }
    long term = 0;
    Optional<Sites> sites = Sites.of(snapshot, survivor.config());
    if (sites.isPresent()) {
      next = sites.get().tagged(survivor.config(), next);
      if (!sites.get().isIndependent()) {
        next = next.changeAll(SiteRole.ACTIVE::assign);
        next = next.changeAll(it -> StandbyPromotion.withPromotedAt(it, survivor.applied()));
        term =
            snapshot.ownMongod() instanceof Mongod.InSet own
                ? StandbyPromotion.termAfter(snapshot.latestTerm(own))
                : 0;
      }
    }
    return new Decision.Act(
        new Action.ForceReconfig(survivor.config(), next, term),
        Reason.of(
            RULE,
            "Forcing the config, as requested: " + ConfigDiff.between(survivor.config(), next),
            "the majority is permanently lost. Writes that only the abandoned members had are"
                + " lost; this survivor has everything up to "
                + survivor.applied().words()
                + horizonsOf(new HorizonPlan(snapshot, wanted, survivor.config()))
                + pvcsOf(snapshot, wanted, order.order())));
  }

  /** The forced config no longer has the outside addresses of the members that are given up. */
  private static String horizonsOf(HorizonPlan before) {
    return before.namesAll()
        ? ""
        : "; new members need external addresses (" + before.suggestion() + ")";
  }

  private static boolean namesPod(RecoveryRequest order, String pod) {
    return order.givenUp().stream().anyMatch(name -> firstLabel(name).equals(pod));
  }

  private static String firstLabel(String host) {
    return host.split("\\.", 2)[0];
  }

  /**
   * The advice to delete the PVCs of the members that are given up. Their volumes have the old
   * config: see {@link Fencing}.
   */
  private static String pvcsOf(
      Snapshot snapshot, StatefulSetView.Known wanted, RecoveryRequest order) {
    List<String> pvcs =
        snapshot.pvcs().stream()
            .filter(pvc -> namesPod(order, wanted.name() + "-" + pvc.ordinal()))
            .map(Pvc::name)
            .toList();
    return pvcs.isEmpty()
        ? ""
        : "; delete the PVCs of the abandoned members, so that no volume comes back with the"
            + " old config: "
            + KubectlCommands.deletePvcs(wanted, pvcs);
  }

  /**
   * This sidecar's mongod as the survivor.
   *
   * @param self its member; empty if its config does not contain its address
   */
  record Survivor(Pod pod, ReplicaSetConfig config, Optional<Member> self, OpTime applied) {
    static Optional<Survivor> of(Snapshot snapshot) {
      Optional<Pod> pod = snapshot.selfPod();
      return switch (snapshot.ownMongod()) {
        case Mongod.InSet in when in.state().readable() && !in.writable() ->
            pod.map(p -> new Survivor(p, in.config(), in.self(), in.applied()));
        case Mongod.Removed removed ->
            pod.flatMap(p ->
                removed.config().map(c -> new Survivor(p, c, Optional.empty(), removed.written())));
        case Mongod.InSet in -> Optional.empty();
        case Mongod.Uninitiated uninitiated -> Optional.empty();
        case Mongod.Unknown unknown -> Optional.empty();
      };
    }

    /**
     * The config to force: all members that are not given up, with a survivor that can be elected.
     * If the survivor is not in its own config, it is added with its host and a new {@code _id}. It
     * has no horizons then, so no member may have any until {@link Horizons} sets them again.
     */
    ReplicaSetConfig configWithout(List<Member> givenUp, int highestId) {
      ReplicaSetConfig left = config.without(givenUp::contains);
      int unused = Math.max(highestId, config.highestId()) + 1;
      return self.isPresent()
          ? left.change(self.get().id(), Survivor::electable)
          : left.withMembers(left.members().stream().map(m -> m.withHorizons(Map.of())).toList())
              .plus(List.of(Member.voter(unused, pod.host())));
    }

    /** The member with a vote and a priority. It must not be hidden or delayed for that. */
    static Member electable(Member m) {
      return m.with(1, Math.max(1, m.priority()))
          .withHidden(false)
          .withDelaySecs(0)
          .withNewlyAdded(false);
    }
  }
}
