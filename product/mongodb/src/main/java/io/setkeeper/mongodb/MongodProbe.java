package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.DefaultWriteConcern;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.mongodb.connection.Commands;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.connection.ReplyCache;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;

/** A probe of one mongod's state. */
public final class MongodProbe {
  /**
   * The reason for a mongod before 5.0 that has no config. No command shows whether it has data.
   * Its serverStatus has no catalogStats (SERVER-55784). While it is in no set, it refuses every
   * command that lists databases, or reads one other than local (13436).
   */
  private static final String UNKNOWN_CONTENTS =
      "it has no config, and no MongoDB before 5.0 shows whether it has data; initiate the set by"
          + " hand, once, with only the first pod: rs.initiate({_id: SET, members: [{_id: 0, host:"
          + " POD.SERVICE.NAMESPACE.svc.DOMAIN:PORT}]}), and add each other pod that is empty:"
          + " rs.add({host: …, votes: 0, priority: 0}); then the sidecars take over";

  /**
   * The reason for an arbiter that requires authentication. Users are data, so an arbiter has none,
   * whatever users the set has. Drivers do not even try to log in there (specifications: auth), nor
   * with the key file.
   */
  private static final String LOCKED_ARBITER =
      "it is an arbiter of a set that requires authentication; an arbiter stores no users, so its config can't be read; the primary's sidecar manages the set";

  private final Commands commands;
  private final VolumeContents stored;
  private final ReplyCache cache;

  private MongodProbe(Commands commands, ReplyCache cache) {
    this.cache = cache;
    this.commands = commands;
    this.stored = new VolumeContents(commands);
  }

  /** Probes a mongod. The state is {@link Mongod.Unknown} if it does not answer. */
  public static Mongod ask(Commands commands) {
    return ask(commands, new ReplyCache());
  }

  /** As above, with the replies of earlier probes of this mongod. */
  public static Mongod ask(Commands commands, ReplyCache cache) {
    try {
      return new MongodProbe(commands, cache).state();
    } catch (MongoException e) {
      return e.getCode() == ErrorCodes.UNAUTHORIZED && commands.isArbiter()
          ? new Mongod.Unknown(LOCKED_ARBITER, false)
          : Failures.unknown(e);
    } catch (RuntimeException e) {
      // MongoDB sends no such document, so its meaning is not known.
      return new Mongod.Unknown("its answer has an unknown format: " + e, false);
    }
  }

  private Mongod state() {
    BsonDocument status;
    try {
      // The progress of an initial sync lists every collection, and could fill the heap.
      status =
          commands.ask(
              "admin",
              new BsonDocument("replSetGetStatus", new BsonInt32(1))
                  .append("initialSync", new BsonInt32(0)));
    } catch (MongoException e) {
      return switch (Failures.answered(e) ? e.getCode() : 0) {
        case ErrorCodes.NOT_YET_INITIALIZED -> withoutConfig();
        case ErrorCodes.INVALID_REPLICA_SET_CONFIG -> removed();
        default -> throw e;
      };
    }
    return member(status);
  }

  private Mongod member(BsonDocument status) {
    int self = Replies.selfId(status).orElse(-1);
    BsonDocument hello = commands.ask("hello");
    boolean writable = Replies.flag(hello, "isWritablePrimary");
    BsonDocument getConfig = new BsonDocument("replSetGetConfig", new BsonInt32(1));
    if (writable) {
      getConfig.append("commitmentStatus", BsonBoolean.TRUE);
    }
    if (commands.isGuest()) {
      String why =
          Replies.flag(hello, "arbiterOnly")
              ? LOCKED_ARBITER
              : "the set has no user yet, so its config can't be read";
      return new Mongod.Unknown(why, false);
    }
    Commands cached = cache.of(commands, status, hello);
    // The commitment of a config changes without a new version, so a primary is always asked.
    BsonDocument config = (writable ? commands : cached).ask("admin", getConfig);
    Set<Integer> newlyAdded =
        writable
            ? new VolumeContents(cached).config().map(Replies::newlyAdded).orElse(Set.of())
            : Set.of();
    List<PeerView> peers = Replies.peers(status);
    DefaultWriteConcern concern =
        writable
            ? new WriteConcernProbe(commands).ask(hello, config.getDocument("config"))
            : DefaultWriteConcern.of(DefaultWriteConcern.Source.UNCHECKED);
    ReplicaSetConfig parsed = Replies.config(config.getDocument("config"), newlyAdded);
    boolean mayHaveOtherFeatures =
        ownState(peers, self) == MemberState.SECONDARY
            && parsed
                .member(self)
                .filter(it -> SiteRole.STANDBY.includes(it) || it.delaySecs() > 0)
                .isPresent();
    return new Mongod.InSet(
        self,
        ownState(peers, self),
        writable,
        Replies.integer(status, "term", -1),
        parsed,
        Replies.flag(config, "commitmentStatus"),
        peers,
        heartbeatInterval(status),
        concern,
        writable || mayHaveOtherFeatures
            ? CompatibilityCommands.ask(commands, cached, config.getDocument("config"), writable)
                .map(it -> writable ? withRole(it, concern) : it)
            : Optional.empty());
  }

  /**
   * A shard has no identity until it is added, but only a shard hides its default write concern.
   */
  private static Compatibility withRole(Compatibility read, DefaultWriteConcern concern) {
    return concern.source() == DefaultWriteConcern.Source.UNCHECKED
        ? new Compatibility(read.release(), read.features(), read.changing(), true)
        : read;
  }

  private static Duration heartbeatInterval(BsonDocument status) {
    return Duration.ofMillis(
        Replies.integer(
            status, "heartbeatIntervalMillis", Mongod.InSet.DEFAULT_HEARTBEAT_INTERVAL.toMillis()));
  }

  private static MemberState ownState(List<PeerView> peers, int self) {
    return peers.stream()
        .filter(p -> p.id() == self)
        .findFirst()
        .map(PeerView::state)
        .orElse(MemberState.UNKNOWN);
  }

  /** The state of a removed member. Its removal is known even if its volume can't be read. */
  private Mongod removed() {
    return new Mongod.Removed(
        VolumeContents.unlessRefused(stored::config)
            .map(config -> Replies.config(config, Set.of())),
        VolumeContents.unlessRefused(() -> Optional.of(stored.written())).orElse(OpTime.NONE));
  }

  /**
   * The state of a mongod that answers 94. A starting mongod does so, too, until it has loaded its
   * config.
   *
   * <p>Under the localhost exception, the volume can't be read (recorded: with_keyfile), but
   * without the exception, no user can be created. Such a mongod has no user, so nothing was ever
   * written to it under authorization. If it still has a config, it refuses replSetInitiate (23,
   * source: repl_coordinator_impl.cpp), whether the config is loaded yet or not. Data that was
   * written earlier without authorization is not seen. So such a mongod can be initiated, which
   * keeps the data, but must not be added to a set.
   */
  private Mongod withoutConfig() {
    if (commands.isGuest()) {
      return new Mongod.Uninitiated(Mongod.Contents.UNSEEN, Optional.empty());
    }
    if (stored.config().isPresent()) {
      return new Mongod.Unknown("it is starting, and has not loaded its config yet", false);
    }
    return stored
        .empty()
        .<Mongod>map(empty -> new Mongod.Uninitiated(empty, Optional.empty()))
        .orElseGet(() -> new Mongod.Unknown(UNKNOWN_CONTENTS, false));
  }
}
