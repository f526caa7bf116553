package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.join.Sites;
import io.setkeeper.core.state.PersistedState;
import java.util.Optional;

/**
 * The rule that brings the persisted state up to date before anything else is changed.
 *
 * <p>No {@code _id} is ever used twice. Those that a sidecar assigns are in the persisted state
 * before ({@link MemberIdReservation}). One that somebody else has assigned is recorded before the
 * next reconfig, and so before its member can be removed. If the persisted state names another set,
 * nothing is changed: then this primary does not belong to the set that was formed here.
 *
 * <p>The persisted state also has the version of the set's newest config. It is written when
 * nothing else is to be changed. A volume that comes back with an older config can meet others that
 * were emptied in the meantime, and be a majority with them. {@link Fencing} keeps them from
 * electing a primary.
 *
 * <p>A set that was initiated before MongoDB 3.2 has no {@code settings.replicaSetId}, and no
 * reconfig can add one, forced or not (source: repl_set_config_checks.cpp, "New and old
 * configurations differ in replica set ID"). The persisted state could not distinguish it from
 * another set with the same name, or a new member with its data from a member of another set. So
 * such a set is not managed.
 */
final class PersistedStateMaintenance {
  private static final String RULE = "record-first";

  private PersistedStateMaintenance() {}

  static Optional<Decision> decide(PrimaryView view) {
    if (view.config().replicaSetId().isEmpty()) {
      return Optional.of(hasNoIdentity());
    }
    String id = view.config().replicaSetId().get();
    return switch (view.snapshot().record()) {
      case PersistedState.Unknown(String why) ->
          Optional.of(
              new Decision.Wait(
                  Reason.of(RULE, "Waiting for the state ConfigMap to be read", why)));
      case PersistedState.None none ->
          write(
              view,
              none,
              adopted(id),
              "the set has no state ConfigMap yet, and is adopted with the config that it has");
      case PersistedState.Initiating initiating ->
          write(view, initiating, adopted(id), "mongod has given the set its replicaSetId");
      case PersistedState.Initiated record when !record.replicaSetId().equals(id) ->
          Optional.of(
              new Decision.Refuse(
                  Reason.of(
                      RULE,
                      "Changing nothing: this is not the set that the state ConfigMap names",
                      ("the state ConfigMap names %s, but the primary's config %s; delete the"
                                  + " volume of the wrong set or,")
                              .formatted(record.replicaSetId(), id)
                          + " if the ConfigMap is wrong, delete it")));
      case PersistedState.Initiated record
          when record.highestId() < Sites.highestId(view.config()) ->
          write(view, record, record, "a higher _id is in use");
      case PersistedState.Initiated record -> Optional.empty();
    };
  }

  /**
   * Records the current config, which replaces all configs before it. It is recorded again if an
   * older sidecar has dropped the part of the state that it does not know.
   */
  static Optional<Decision> noteConfig(PrimaryView view) {
    if (!(view.snapshot().record() instanceof PersistedState.Initiated record)
        || record.havingCommitted(view.config()).equals(record)) {
      return Optional.empty();
    }
    return Optional.of(
        new Decision.Act(
            new Action.WriteRecord(record, record.havingCommitted(view.config())),
            Reason.of(
                RULE,
                "Recording config " + view.config().version(),
                "a majority has it, so no member may be elected under an older one")));
  }

  private static PersistedState.Initiated adopted(String replicaSetId) {
    return new PersistedState.Initiated("", replicaSetId, 0);
  }

  private static Decision hasNoIdentity() {
    return new Decision.Refuse(
        Reason.of(
            RULE,
            "Changing nothing: the set has no replicaSetId that could be recorded",
            "the set was initiated before MongoDB 3.2, so its config has no settings.replicaSetId, and no reconfig can add one; to manage the set, form a new one from its data: start one member's mongod without --replSet and drop its database local, start it with --replSet again, run rs.initiate() there, and empty the volumes of the others"));
  }

  private static Optional<Decision> write(
      PrimaryView view, PersistedState from, PersistedState.Initiated known, String why) {
    int highest = Sites.highestId(view.config());
    return Optional.of(
        new Decision.Act(
            new Action.WriteRecord(from, known.havingUsedIds(highest)),
            Reason.of(
                RULE,
                "Recording set %s, highest _id %d".formatted(known.replicaSetId(), highest),
                why)));
  }
}
