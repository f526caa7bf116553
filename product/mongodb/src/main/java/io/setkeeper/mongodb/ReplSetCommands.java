package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.Connection;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonInt64;

/** The commands that change one mongod or its set. Each is sent once. */
final class ReplSetCommands {
  private static final int STEP_DOWN_SECONDS = 60;
  private static final int CATCH_UP_SECONDS = 8;
  private static final Duration CATCH_UP_FROM_STALLED = Duration.ofSeconds(2);
  private static final Duration POLL = Duration.ofMillis(50);

  private enum Mode {
    SAFE,
    FORCED,
    FENCE
  }

  private ReplSetCommands() {}

  static Outcome initiate(Commands mongod, ReplicaSetConfig config, boolean configServer) {
    BsonDocument command =
        new BsonDocument("replSetInitiate", ConfigDocuments.initial(config, configServer));
    return mongod.attempt(command, Failures::outcome);
  }

  static Outcome reconfig(Commands mongod, ReplicaSetConfig from, ReplicaSetConfig to) {
    BsonDocument current;
    try {
      current = config(mongod);
    } catch (MongoException e) {
      return unreadable(e);
    }
    return reconfig(mongod, current, from, to, Mode.SAFE);
  }

  /**
   * Forces a config on a secondary, or on a removed member. A removed member may refuse
   * replSetGetConfig, but has the config on its volume.
   *
   * <p>A fence has no {@code maxTimeMS}, so mongod continues after the sidecar has stopped waiting.
   * MongoDB 5.0.3 first connects to every member of a new config, and waits 30 s for one that does
   * not answer (measured). With a limit, the fence would fail after each wait, and mongod could win
   * an election between two attempts. A late fence is safe: during a reconfig, mongod does not run
   * for election and accepts no other config. A recovery keeps the limit, because a person may
   * withdraw the request.
   */
  static Outcome forceReconfig(Commands mongod, Action.ForceReconfig action) {
    Mode mode = action.isFence() ? Mode.FENCE : Mode.FORCED;
    Optional<BsonDocument> current;
    try {
      current =
          VolumeContents.unlessRefused(() -> Optional.of(config(mongod)))
              .or(new VolumeContents(mongod)::config);
    } catch (MongoException e) {
      return unreadable(e);
    }
    return current
        .map(document -> reconfig(mongod, document, action.from(), action.to(), mode))
        .orElseGet(() -> new Outcome.Stale("it has no config any more"));
  }

  private static BsonDocument config(Commands mongod) {
    return mongod.ask("replSetGetConfig").getDocument("config");
  }

  private static Outcome unreadable(MongoException e) {
    return new Outcome.Stale("the config can't be read again: " + Failures.words(e));
  }

  private static Outcome reconfig(
      Commands mongod,
      BsonDocument current,
      ReplicaSetConfig from,
      ReplicaSetConfig to,
      Mode mode) {
    ReplicaSetConfig installed = Replies.config(current, Set.of());
    if (from.replicaSetId().isPresent() && !installed.replicaSetId().equals(from.replicaSetId())) {
      return new Outcome.Stale("the mongod now belongs to another set");
    }
    ConfigVersion now = installed.version();
    if (!now.equals(from.version())) {
      return new Outcome.Stale("the config is now %s, not %s".formatted(now, from.version()));
    }
    BsonDocument next = ConfigDocuments.next(current, from, to);
    BsonDocument command = new BsonDocument("replSetReconfig", next);
    if (mode != Mode.SAFE) {
      // The term of a forced config belongs to no election. mongod drops it, and adds to the
      // version (recorded).
      next.remove("term");
      next.put(
          "version",
          new BsonInt64(Math.max(to.version().version(), Replies.integer(next, "version", 1))));
      command.append("force", BsonBoolean.TRUE);
    }
    if (mode != Mode.FENCE) {
      command.append("maxTimeMS", timeLimit(to));
    }
    return mongod.attempt(command, Failures::reconfigOutcome);
  }

  /** The quorum check follows the settings of the new config. */
  private static BsonInt64 timeLimit(ReplicaSetConfig next) {
    return new BsonInt64(next.failover().reconfigTimeout().toMillis());
  }

  /**
   * Requests a dry-run vote that no member grants. The mongod adopts its term anyway (measured),
   * which is as safe as any lost election.
   */
  static Outcome raiseTerm(Connection mongod, long term) {
    BsonDocument never = BsonDocument.parse("{ts: Timestamp(0, 0), t: NumberLong(-1)}");
    BsonDocument command =
        BsonDocument.parse(
                "{replSetRequestVotes: 1, dryRun: true, candidateIndex: 0, configVersion: -1, configTerm: -1}")
            .append("term", new BsonInt64(term))
            .append("lastAppliedOpTime", never)
            .append("lastWrittenOpTime", never);
    try {
      command.append("setName", config(mongod).getString("_id"));
    } catch (MongoException e) {
      return unreadable(e);
    }
    try {
      var _ = mongod.execute("admin", command);
      return new Outcome.Done();
    } catch (MongoException e) {
      return Failures.outcome(e);
    }
  }

  /**
   * A jump of the version is no compare-and-set, so it may undo a concurrent reconfig. mongod
   * checks it like any other, and the sidecar repeats its change.
   */
  static Outcome raiseConfigVersion(Commands mongod, long version) {
    try {
      BsonDocument current = config(mongod);
      BsonDocument command =
          new BsonDocument(
                  "replSetReconfig", current.clone().append("version", new BsonInt64(version)))
              .append("maxTimeMS", timeLimit(Replies.config(current, Set.of())));
      return mongod.attempt(command, Failures::reconfigOutcome);
    } catch (MongoException e) {
      return unreadable(e);
    }
  }

  /** Makes the mongod run for election. It answers 125 if it lost (recorded). */
  static Outcome stepUp(Commands mongod) {
    BsonDocument command = new BsonDocument("replSetStepUp", new BsonInt32(1));
    return mongod.attempt(
        command,
        e ->
            e.getCode() == ErrorCodes.COMMAND_FAILED
                ? new Outcome.Stale("the election was lost: " + Failures.words(e))
                : Failures.outcome(e));
  }

  /**
   * Makes the mongod run for election against a stalled primary. The winner first fetches the
   * writes that only that member has, and would wait for them for as long as it answers heartbeats.
   * So the catch-up is aborted after a moment. A majority has acknowledged none of these writes.
   */
  static Outcome takeOver(Commands mongod) {
    Outcome election = stepUp(mongod);
    if (election instanceof Outcome.Done) {
      // If this fails, the next pass sees the catch-up.
      var _ = abortCatchUp(mongod);
    }
    return election;
  }

  /**
   * Aborts the catch-up of a new primary, unless it finishes in a moment. The mongod answers 20 if
   * it is not catching up (measured).
   */
  static Outcome abortCatchUp(Commands mongod) {
    Outcome finished = new Outcome.Stale("it is not catching up");
    long end = System.nanoTime() + CATCH_UP_FROM_STALLED.toNanos();
    try {
      while (System.nanoTime() - end < 0) {
        if (Replies.flag(mongod.ask("hello"), "isWritablePrimary")) {
          return finished;
        }
        Thread.sleep(POLL);
      }
    } catch (MongoException e) {
      return new Outcome.Stale("it does not answer: " + Failures.words(e));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Outcome.Stale("the sidecar is stopping");
    }
    return mongod.attempt(
        new BsonDocument("replSetAbortPrimaryCatchUp", new BsonInt32(1)),
        e -> e.getCode() == ErrorCodes.ILLEGAL_OPERATION ? finished : Failures.outcome(e));
  }

  /**
   * Makes the primary step down, never by force. This fails without an electable secondary that has
   * caught up.
   */
  static Outcome stepDown(Commands mongod) {
    BsonDocument command =
        new BsonDocument("replSetStepDown", new BsonInt32(STEP_DOWN_SECONDS))
            .append("secondaryCatchUpPeriodSecs", new BsonInt32(CATCH_UP_SECONDS));
    return mongod.attempt(
        command,
        e ->
            e.getCode() == ErrorCodes.EXCEEDED_TIME_LIMIT
                ? new Outcome.Refused("no electable secondary caught up: " + Failures.words(e))
                : Failures.outcome(e));
  }

  /**
   * Keeps the mongod from running for election during a period. A primary can't be frozen (95), so
   * it first steps down by force, because it must not be primary. A period of zero allows elections
   * again, so a primary stays primary.
   */
  static Outcome freeze(Commands mongod, Duration period) {
    BsonInt64 seconds = new BsonInt64(period.toSeconds());
    BsonDocument command = new BsonDocument("replSetFreeze", seconds);
    return mongod.attempt(
        command,
        e -> {
          if (e.getCode() != ErrorCodes.NOT_SECONDARY) {
            return Failures.outcome(e);
          }
          return period.isZero() ? new Outcome.Done() : forceDown(mongod, seconds);
        });
  }

  private static Outcome forceDown(Commands mongod, BsonInt64 seconds) {
    BsonDocument command =
        new BsonDocument("replSetStepDown", seconds)
            .append("secondaryCatchUpPeriodSecs", new BsonInt32(0))
            .append("force", BsonBoolean.TRUE);
    return mongod.attempt(command, Failures::outcome);
  }
}
