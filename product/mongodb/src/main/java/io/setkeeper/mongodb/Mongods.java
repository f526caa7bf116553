package io.setkeeper.mongodb;

import com.mongodb.MongoException;
import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.join.StandbySync;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.mongodb.backup.ArchiveRequest;
import io.setkeeper.mongodb.connection.Connection;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.KeyFile;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.MongodAddress;
import io.setkeeper.mongodb.connection.Replies;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.survey.SurveyProbe;
import io.setkeeper.mongodb.tls.CertificateReader;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.mongodb.tls.Pem;
import io.setkeeper.mongodb.tls.TlsContext;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.vitals.ProgressProbe;
import io.setkeeper.mongodb.vitals.RollbackProbe;
import io.setkeeper.mongodb.vitals.VitalsProbe;
import io.setkeeper.mongodb.vitals.WorkloadProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bson.BsonDocument;

/**
 * The mongods of a replica set, with a connection to each that is kept as long as it is used. Every
 * address is one to connect to, as seen from here: a pod's IP, not the member's name in the config.
 * No method throws if a server refuses something or does not answer. Each method returns within
 * seconds.
 */
public final class Mongods implements AutoCloseable {
  private final Map<MongodAddress, Connection> connections = new ConcurrentHashMap<>();
  private final Map<Credentials, BsonDocument> acceptedIn = new ConcurrentHashMap<>();
  private final Optional<Credentials> credentials;
  private final Optional<TlsContext> tls;
  private final Optional<Path> keyFile;
  private final Timeouts timeouts;
  private final Function<HostPort, String> nameOf;
  private final Runnable onChange;

  /**
   * Connects to mongods in the same cluster.
   *
   * @param access authentication and TLS for the mongods
   * @param nameOf the host name that the certificate of the mongod at an address must have, if the
   *     mongods use TLS: the member's name in the config, because pods are reached by their IP
   * @param onChange called from any thread when a connected mongod starts or stops answering, or
   *     reports a change in its set, so that another pass is due
   * @throws IllegalArgumentException if the key file or one of the TLS settings is invalid; the
   *     message names it and the fault
   */
  public Mongods(MongodAccess access, Function<HostPort, String> nameOf, Runnable onChange) {
    this(access, Timeouts.NEAR, nameOf, onChange);
  }

  /** As above, with other time-outs. */
  public Mongods(
      MongodAccess access,
      Timeouts timeouts,
      Function<HostPort, String> nameOf,
      Runnable onChange) {
    this.timeouts = timeouts;
    this.credentials = access.credentials();
    this.keyFile = access.keyFile().filter(file -> !KeyFile.readCredentials(file).isEmpty());
    this.tls = access.tls().map(TlsContext::of);
    this.nameOf = nameOf;
    this.onChange = onChange;
  }

  /** Connects to mongods that require neither authentication nor TLS. */
  public Mongods(Runnable onChange) {
    this(MongodAccess.OPEN, HostPort::host, onChange);
  }

  /** Probes a mongod with a few commands, each within the time-out for an answer. */
  public Mongod ask(HostPort address) {
    Connection mongod = connection(address);
    return MongodProbe.ask(mongod, mongod.replyCache());
  }

  /** Asks a mongod for the name of its replica set. */
  public SetName setName(HostPort address) {
    return SetNameProbe.ask(connection(address));
  }

  /** Asks a mongod for its version, such as 8.0.23; empty if it does not report it. */
  public Optional<String> version(HostPort address) {
    return CompatibilityCommands.version(connection(address));
  }

  /** Asks a mongod whether it is too stale to catch up; empty if it does not answer. */
  public Optional<Boolean> isTooStale(HostPort address) {
    return SyncSource.isTooStale(connection(address));
  }

  /** Asks a mongod for the {@code _id} of each member's sync source, by the member's own. */
  public Optional<Map<Integer, Integer>> syncSources(HostPort address) {
    return syncStatus(address).map(StandbySync.Status::sources);
  }

  /** The same, with the progress of its initial sync. */
  public Optional<StandbySync.Status> syncStatus(HostPort address) {
    return SyncSource.status(connection(address));
  }

  /** The probe of a server that new members are to join. */
  public SurveyProbe survey(HostPort address) {
    return new SurveyProbe(connection(address));
  }

  /** Asks a mongod for the size of its data; empty if it does not report it. */
  public Optional<StoredData> storedData(HostPort address) {
    return StoredDataProbe.ask(connection(address));
  }

  /**
   * Runs {@code replSetInitiate}.
   *
   * @param configServer whether to set {@code configsvr: true}
   */
  public Outcome initiate(HostPort address, ReplicaSetConfig config, boolean configServer) {
    return ReplSetCommands.initiate(connection(address), config, configServer);
  }

  /**
   * Runs {@code replSetReconfig}, if the config still has the (term, version) of {@code from}. It
   * changes what differs between the two, and keeps everything else in the config. It takes at most
   * 15 s, or 23 s with a long {@code heartbeatTimeoutSecs}.
   */
  public Outcome reconfig(HostPort address, ReplicaSetConfig from, ReplicaSetConfig to) {
    return ReplSetCommands.reconfig(connection(address), from, to);
  }

  /**
   * Runs {@code replSetReconfig} with {@code force}, if the config still has the (term, version) of
   * the action's {@code from}. This skips every safety rule of mongod, so it needs an explicit
   * order from a person. It does not raise the term.
   */
  public Outcome forceReconfig(HostPort address, Action.ForceReconfig action) {
    return ReplSetCommands.forceReconfig(connection(address), action);
  }

  /**
   * Runs {@code replSetStepUp}: the mongod runs for election now. Stale if it did not win. A mongod
   * that a backup has locked would hang (recorded), so it is unlocked first.
   */
  public Outcome stepUp(HostPort address) {
    var _ = endBackupLock(address, true);
    return ReplSetCommands.stepUp(connection(address));
  }

  /**
   * Makes a secondary run for election against a stalled primary, without waiting for its oplog.
   */
  public Outcome takeOver(HostPort address) {
    return ReplSetCommands.takeOver(connection(address));
  }

  /** Lets a new primary accept writes without the newer oplog entries of other members. */
  public Outcome abortCatchUp(HostPort address) {
    return ReplSetCommands.abortCatchUp(connection(address));
  }

  /** Tells a primary of a higher term, so that it steps down. It needs the key file's user. */
  public Outcome raiseTerm(HostPort address, long term) {
    return ReplSetCommands.raiseTerm(connection(address), term);
  }

  /** Runs {@code replSetReconfig} with the current config and a higher version. */
  public Outcome raiseConfigVersion(HostPort address, long version) {
    return ReplSetCommands.raiseConfigVersion(connection(address), version);
  }

  /** Runs {@code replSetStepDown} for 60 s, never forced. */
  public Outcome stepDown(HostPort address) {
    return ReplSetCommands.stepDown(connection(address));
  }

  /** Does the same when its writes have ended. Only for a mongod whose pod terminates. */
  public WriteDrain.Result drainAndStepDown(HostPort address) {
    return WriteDrain.stepDown(connection(address), WriteDrain.LONGEST);
  }

  /** The probe of a mongod's vital signs. */
  public VitalsProbe vitals(HostPort address) {
    return new VitalsProbe(connection(address));
  }

  /** The probe of what a mongod or a mongos spends its time on. */
  public WorkloadProbe workload(HostPort address) {
    return new WorkloadProbe(connection(address));
  }

  /** The commands about a member's oplog. */
  public OplogCommands oplog(HostPort address) {
    return new OplogCommands(connection(address));
  }

  /** The probe of a mongod's progress. */
  public ProgressProbe progress(HostPort address) {
    Connection mongod = connection(address);
    return new ProgressProbe(
        mongod, () -> new BackupLock(mongod::ask).state() != BackupLock.State.NONE);
  }

  /** The probe of a member's rollbacks. */
  public RollbackProbe rollbacks(HostPort address) {
    return new RollbackProbe(connection(address));
  }

  /** The requests of empty members to a mongod's sidecar. */
  public SeedRequests seedRequests(HostPort address) {
    return new SeedRequests((database, command) -> connection(address).ask(database, command));
  }

  /** The commands about collections. */
  public CollectionCommands collections(HostPort address) {
    return new CollectionCommands(connection(address));
  }

  /** The commands to a mongos. */
  public Router router(HostPort address) {
    return new Router(connection(address));
  }

  /** The commands about a mongod's part in a sharded cluster. */
  public ClusterMember inCluster(HostPort address) {
    return new ClusterMember(connection(address));
  }

  /** Asks a config server for the shards and routers of its cluster. */
  public Optional<ClusterRegistry> registry(HostPort address) {
    return ClusterRegistry.read(connection(address));
  }

  /** The commands before a set becomes a shard, or stops being one. */
  public ShardCommands shard(HostPort address) {
    return new ShardCommands(connection(address));
  }

  /** The commands about who logs in to a mongod. */
  public AuthCommands authCommands(HostPort address) {
    return new AuthCommands(connection(address));
  }

  /**
   * Runs {@code replSetFreeze}: the mongod does not run for election during the period. Zero ends
   * it.
   */
  public Outcome freeze(HostPort address, Duration period) {
    return ReplSetCommands.freeze(connection(address), period);
  }

  /** Runs {@code setFeatureCompatibilityVersion}, which every member then follows. */
  public Outcome raiseCompatibility(HostPort address, MongoVersion to) {
    return CompatibilityCommands.raise(connection(address), to);
  }

  /**
   * Unlocks a mongod that a backup has locked.
   *
   * @param inUse whether to do so while the backup still runs. It then notices, and drops the base
   *     backup.
   * @return whether the mongod was locked
   */
  public boolean endBackupLock(HostPort address, boolean inUse) {
    Connection mongod = connection(address);
    BackupLock lock = new BackupLock(mongod::ask);
    try {
      return switch (lock.state()) {
        case NONE -> {
          new CheckpointHold(mongod::ask).releaseIfAbandoned(Instant.now());
          yield false;
        }
        case HELD -> inUse && lock.release();
        case ABANDONED -> lock.release();
      };
    } catch (MongoException e) {
      return false; // the caller tries again
    }
  }

  /**
   * Shortens the time for which the mongod runs on after SIGTERM, from 15 s to a moment. Refused
   * while a client runs a long operation.
   */
  public Outcome shortenQuiescing(HostPort address) {
    return QuiesceTime.shorten(connection(address));
  }

  /**
   * Makes a secondary sync from another member. Empty if its sync source is not the member with the
   * {@code _id} {@code from}.
   */
  public Optional<Outcome> changeSyncSource(HostPort address, int from, HostPort to) {
    return SyncSource.change(connection(address), from, to);
  }

  /** Moves a member without a vote to a sync source. Its replication pauses for a second. */
  public Outcome insistOnSyncSource(HostPort address, HostPort to) {
    return SyncSource.insist(connection(address), to);
  }

  /**
   * Watches a mongod without sending it commands. From now on, {@code onChange} is called when it
   * starts or stops answering: at once if its process ends or its sockets are closed, after 10 s if
   * it just falls silent. The watch lasts until {@link #keepOnly} leaves the address out.
   */
  public void watch(HostPort address) {
    connection(address);
  }

  /** Whether a mongod that is watched or probed answered the last time. */
  public boolean isConnected(HostPort address) {
    return open(address).anyMatch(Connection::isConnected);
  }

  /**
   * Whether the mongod requires authentication and did not know the user in the last probe. That
   * probe used the key file or, on loopback, the localhost exception. Under the exception, the
   * mongod has no user at all. If it is the writable primary, {@link #ensureUser} can create the
   * user now. An arbiter never knows a user, and needs none.
   */
  public boolean lacksUser(HostPort address) {
    return open(address).anyMatch(c -> !c.isArbiter() && (c.isGuest() || c.isPeer()));
  }

  /**
   * Why a mongod that is watched or probed refuses the credentials; empty if it accepts them. The
   * credentials are tried again after a pause that grows to a minute, and at once when the mongod
   * was restarted, its set has changed, or the key file has another content.
   */
  public Optional<Mongod.Unknown> authRefusal(HostPort address) {
    return open(address).flatMap(c -> c.authRefusal().stream()).findFirst();
  }

  /** Whether one of the mongods requires authentication, and the access has no credentials. */
  public boolean lacksCredentials() {
    return connections.values().stream().anyMatch(Connection::lacksCredentials);
  }

  /**
   * Whether a mongod that is watched or probed has said that it is an arbiter, as of its last
   * answer. It says so without authentication, too.
   */
  public boolean isArbiter(HostPort address) {
    return open(address).anyMatch(Connection::isArbiter);
  }

  /**
   * Creates the user of the credentials, with the role root, if the mongod is the writable primary
   * of a set without users. It uses the key file or MongoDB's localhost exception. Done if the
   * credentials are accepted already. Stale if there is no primary yet.
   */
  public Outcome ensureUser(HostPort address) {
    return createUser(user -> Users.ensure(connection(address), user));
  }

  /** Creates that user on the primary of a migration's source, which has other users. */
  public Outcome addUser(HostPort address) {
    return createUser(user -> Users.add(connection(address), user));
  }

  private Outcome createUser(Function<Credentials, Outcome> create) {
    Optional<Outcome> outcome = credentials.map(create);
    if (outcome.filter(o -> o instanceof Outcome.Done).isPresent()) {
      retryUser();
    }
    return outcome.orElseGet(
        () -> new Outcome.Refused("there is no user to create: MONGODB_USERNAME is not set"));
  }

  /**
   * Gives the sidecars' user another password, on the writable primary. A missing one is created.
   *
   * @param next the user with the new password
   */
  public Outcome changePassword(HostPort address, Credentials next) {
    return sidecarUser(address, next).rotate(Instant.now());
  }

  /** The commands about the sidecars' user. */
  public SidecarUserCommands sidecarUser(HostPort address, Credentials user) {
    return new SidecarUserCommands(connection(address), user);
  }

  /** Makes the connections that use the key file try the user again. */
  public void retryUser() {
    connections.values().forEach(Connection::userIsCreated);
  }

  /**
   * Reads the certificate that a mongod shows to new clients, over a connection of its own. Empty
   * if the mongods do not use TLS, or this one does not answer.
   */
  public Optional<CertificateView> servedCertificate(HostPort address) {
    return tls.flatMap(context ->
        CertificateProbe.read(
            new MongodAddress(address, nameOf.apply(address)), context.settings(), timeouts));
  }

  /**
   * Asks a mongod for its authentication mode, its TLS mode and the names in its certificate; empty
   * without an answer.
   */
  public Optional<Protection> protection(HostPort address) {
    TlsSettings settings = tls.map(TlsContext::settings).orElse(TlsSettings.DEFAULT);
    return ProtectionProbe.ask(
        connection(address),
        () ->
            CertificateProbe.read(
                new MongodAddress(address, nameOf.apply(address)), settings, timeouts));
  }

  /** Reads the certificates that a server presents. This needs no CA, and sends no credentials. */
  public Optional<CertificateText> servedChain(HostPort address) {
    return CertificateProbe.chain(
        new MongodAddress(address, nameOf.apply(address)),
        tls.map(TlsContext::settings).orElse(TlsSettings.DEFAULT),
        timeouts);
  }

  /** Whether a server rejects these credentials. They are tried on a separate connection. */
  public boolean rejects(HostPort address, Credentials tried) {
    return authenticate(address, tried).filter(Failures::isAuthFailure).isPresent();
  }

  /**
   * Whether a server is known to accept a key or the password of a user in admin. A success is
   * reused for as long as nothing that decides it has changed.
   */
  public boolean accepts(HostPort address, Credentials tried) {
    Optional<BsonDocument> state = Users.authenticationState(connection(address), tried);
    boolean accepts =
        state.filter(it -> it.equals(acceptedIn.get(tried))).isPresent()
            || authenticate(address, tried).isEmpty();
    state.filter(_ -> accepts).ifPresent(it -> acceptedIn.put(tried, it));
    return accepts;
  }

  private Optional<MongoException> authenticate(HostPort address, Credentials tried) {
    return Users.authenticate(
        new MongodAddress(address, nameOf.apply(address)), timeouts, tried, tls);
  }

  /** Reads the certificate in the file of the TLS settings; empty if there is none. */
  public Optional<CertificateView> certificateInFile() {
    return tls.flatMap(context -> CertificateReader.inFile(context.settings()));
  }

  /**
   * Reads the certificates in the CA's file of the TLS settings, without any key that it has.
   *
   * @throws IOException if the file can't be read
   */
  public Optional<String> trustedCertificates() throws IOException {
    try {
      return tls.flatMap(context -> context.settings().ca())
          .map(file ->
              Pem.read(file).stream()
                  .filter(it -> it.label().equals("CERTIFICATE"))
                  .map(Pem::text)
                  .collect(Collectors.joining()));
    } catch (IllegalArgumentException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Reads the users and roles that are declared, or that a sidecar has made.
   *
   * @throws IOException if the mongod does not tell them; the message has the reason
   */
  public StoredUsers users(HostPort address, List<Declaration> declared, PasswordCheck passwords)
      throws IOException {
    return StoredUsers.read(connection(address), declared, passwords);
  }

  /** Asks a member for its users; empty if it does not list them. */
  public Optional<UserSnapshot> userSnapshot(HostPort address) {
    return Replies.answer(() -> UserSnapshot.read(connection(address)));
  }

  /** Sends an {@link ArchiveRequest} to a primary; empty if it does not take it. */
  public Optional<BsonDocument> requestArchive(HostPort address) {
    return Replies.answer(() -> connection(address).execute("admin", ArchiveRequest.command()));
  }

  /** The lock of a primary's users. */
  public UserLock userLock(HostPort address) {
    return new UserLock(connection(address)::execute);
  }

  /** Runs {@code rotateCertificates}: the mongod reads its files for TLS again. */
  public Outcome rotateCertificates(HostPort address) {
    return RotateCertificatesCommand.rotate(connection(address));
  }

  /**
   * Closes the connections to all other mongods, without waiting. The driver first ends its
   * sessions, which takes its whole read timeout if the mongod has just fallen silent.
   */
  public void keepOnly(Set<HostPort> addresses) {
    connections
        .values()
        .removeIf(connection -> {
          boolean unused = !addresses.contains(connection.address());
          if (unused) {
            Thread.ofVirtual().name("disconnect").start(connection::close);
          }
          return unused;
        });
  }

  @Override
  public void close() {
    connections.values().forEach(Connection::close);
    connections.clear();
  }

  private Stream<Connection> open(HostPort address) {
    return connections.values().stream().filter(c -> c.address().equals(address));
  }

  private Connection connection(HostPort address) {
    return connections.computeIfAbsent(
        new MongodAddress(address, nameOf.apply(address)),
        target ->
            new Connection(
                target, timeouts, credentials, tls.map(TlsContext::renewed), keyFile, onChange));
  }
}
