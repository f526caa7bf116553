package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.setkeeper.standin.member.Dbpath.Saved;
import io.setkeeper.standin.raft.RaftInterrupted;
import io.setkeeper.standin.raft.RaftNode;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.Node;
import io.setkeeper.standin.replset.Refusal;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.replset.ReplicaSetState;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.store.LogEntry;
import io.setkeeper.standin.store.ObjectIds;
import io.setkeeper.standin.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of the replica set. A single thread reacts to every change: it installs configs, joins
 * and leaves the Raft group, runs for election, leads, and wakes waiting threads.
 */
public final class Member implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Member.class);
  private static final long TICK_MILLIS = 100;

  /**
   * The settings from the process's command line.
   *
   * @param setName {@code --replSet}
   * @param addresses the addresses that it listens on
   * @param port the port that it listens on
   * @param defaultHost the "name:port" that the default config names
   */
  public record Setup(String setName, List<InetAddress> addresses, int port, String defaultHost) {}

  private final Setup setup;
  private final Dbpath dbpath;
  private final Store store = new Store();
  private final Peers peers = new Peers();
  private final Heartbeats heartbeats;
  private final KnownConfig known;
  private final View view;
  private final Participation participation;
  private final Semaphore wakeUps = new Semaphore(0);
  private final Queue<Runnable> orders = new ConcurrentLinkedQueue<>();
  private final AtomicReference<CountDownLatch> nextChange =
      new AtomicReference<>(new CountDownLatch(1));
  private final Thread thread;

  private volatile Node node;
  private volatile boolean shownWritable;
  private volatile boolean switchingOver;
  private final ShutdownSequence departure = new ShutdownSequence(this);
  private volatile boolean closed;
  private final ReentrantLock switchover = new ReentrantLock();
  private Object shown = "";

  private Member(Setup setup, Dbpath dbpath) throws IOException {
    this.setup = setup;
    this.dbpath = dbpath;
    this.node = new Node(setup.setName(), ObjectIds.create(), 0, Instant.now());
    this.view = new View(this, peers);
    this.participation = new Participation(this, view);
    this.heartbeats = new Heartbeats(new HeartbeatHandler(this, peers));
    this.known = new KnownConfig(dbpath, this::isSelf, heartbeats::askFrom, this::sendAll);
    this.thread = Thread.ofPlatform().name("member").daemon().unstarted(this::run);
  }

  /** Starts a member with the state that its data directory holds. */
  public static Member start(Setup setup, Dbpath dbpath) throws IOException {
    var member = new Member(setup, dbpath);
    member.known.search(Instant.now());
    member.thread.start();
    return member;
  }

  private void sendAll() {
    heartbeats.sendAll();
    wake();
  }

  /** The time, as exact as a BSON date. */
  public static Instant now() {
    return Instant.now().truncatedTo(ChronoUnit.MILLIS);
  }

  // --- state for other classes ---

  /** The current state of the set, as this member knows it. */
  public ReplicaSetState state() {
    return view.state();
  }

  /** The reply of this member to a command that it refuses. */
  public Document refuse(Refusal refusal) {
    return Replies.refused(state(), refusal);
  }

  public Document refuse(MongoError error, String message) {
    return refuse(new Refusal(error, message));
  }

  /** The settings from the command line. */
  public Setup setup() {
    return setup;
  }

  /** This member's data. */
  public Store store() {
    return store;
  }

  /** Whether the config lists this member under this "name:port". */
  boolean isOwn(String host) {
    return known.isOwn(host);
  }

  /** Whether a "name:port" leads to this process. This resolves the name, which may take time. */
  public boolean isSelf(String host) {
    return HostPort.parse(host).leadsTo(setup.addresses(), setup.port());
  }

  /** Whether clients may write to this member. */
  public boolean isWritable() {
    return !switchingOver
        && !departure.hasBegun()
        && !closed
        && leadership().filter(Leadership::isReady).isPresent();
  }

  /** The shutdown sequence of the process. */
  public ShutdownSequence departure() {
    return departure;
  }

  /** The content of {@code local.system.replset}. */
  public Optional<Document> storedConfig() {
    return saved().map(now -> now.config().toStoredDocument());
  }

  /** Whether a client that saw this topology is up to date. */
  public boolean isTopology(Optional<ObjectId> process, long counter) {
    var now = node();
    return process.filter(now.processId()::equals).isPresent() && counter == now.topologyCounter();
  }

  /** Waits until this many members have everything that this primary has applied so far. */
  public boolean isReplicatedTo(int members, Duration most) throws InterruptedException {
    var leads = raft();
    if (leads.isEmpty()) {
      return false;
    }
    long index = leads.get().appliedIndex();
    return await(
        () ->
            1 + leads.get().matchIndexes().values().stream().filter(i -> i >= index).count()
                >= members,
        most);
  }

  KnownConfig known() {
    return known;
  }

  Optional<Saved> saved() {
    return known.saved();
  }

  Optional<MemberConfig> self() {
    return known.self();
  }

  Participation participation() {
    return participation;
  }

  Optional<RaftNode> raft() {
    return participation.raft();
  }

  Optional<Leadership> leadership() {
    return participation.leadership();
  }

  /**
   * The topology version that clients compare with their own. Its counter increases at the same
   * moment as writes start to be refused. Otherwise a driver would see the refusal with a counter
   * that it already knows, treat it as outdated, and send the write here again.
   */
  Node node() {
    if (isWritable() != shownWritable) {
      changed();
    }
    return node;
  }

  private synchronized void changed() {
    boolean writable = isWritable();
    if (writable != shownWritable) {
      shownWritable = writable;
      node = node.changed();
      wake();
    }
  }

  /** Increases the topology counter, because hello shows something new. */
  synchronized void countOn() {
    node = node.changed();
  }

  Dbpath dbpath() {
    return dbpath;
  }

  Heartbeats heartbeats() {
    return heartbeats;
  }

  Peers peers() {
    return peers;
  }

  // --- requests from other classes ---

  /**
   * Appends an entry to the log. Fails with {@link RaftInterrupted} if this member is not primary.
   */
  public CompletableFuture<Document> submit(LogEntry entry) {
    var node = raft();
    return isWritable() && node.isPresent()
        ? node.get().submit(entry)
        : CompletableFuture.failedFuture(new RaftInterrupted("not primary"));
  }

  /**
   * Waits until a condition holds, and checks it again after every change. Returns whether it
   * holds.
   */
  public boolean await(BooleanSupplier condition, Duration most) throws InterruptedException {
    long end = System.nanoTime() + most.toNanos();
    for (var change = nextChange.get(); !condition.getAsBoolean(); change = nextChange.get()) {
      long left = end - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      var _ = change.await(Math.min(left, 50_000_000), TimeUnit.NANOSECONDS);
    }
    return true;
  }

  private void wakeWaitingThreads() {
    nextChange.getAndSet(new CountDownLatch(1)).countDown();
  }

  /** Wakes the member's thread because something has changed. */
  void wake() {
    if (wakeUps.availablePermits() == 0) {
      wakeUps.release();
    }
  }

  /** The lock that a thread holds while it transfers the primary role. */
  ReentrantLock switchover() {
    return switchover;
  }

  /** Sets whether the primary role is being transferred. Meanwhile, no client may write. */
  void switchingOver(boolean now) {
    switchingOver = now;
    wake();
  }

  /**
   * Installs a config without asking any other member; see {@link Participation#beginAgain}.
   * Returns whether it was installed.
   */
  CompletableFuture<Boolean> force(ReplicaSetConfig config) {
    var done = new CompletableFuture<Boolean>();
    orders.add(() -> {
      try {
        done.complete(participation.beginAgain(config));
      } catch (IOException | RuntimeException e) {
        done.completeExceptionally(e);
      }
    });
    wake();
    return done;
  }

  // --- the member's thread ---

  private void run() {
    while (!closed) {
      try {
        tick(Instant.now());
        var _ = wakeUps.tryAcquire(TICK_MILLIS, TimeUnit.MILLISECONDS);
        wakeUps.drainPermits();
      } catch (InterruptedException _) {
        return;
      } catch (RuntimeException e) {
        LOG.error("Unexpected error in the member's thread; it continues", e);
      }
    }
  }

  private void tick(Instant now) {
    for (var order = orders.poll(); order != null; order = orders.poll()) {
      order.run();
    }
    known.search(now);
    known.saved().ifPresent(saved -> participation.reconcile(saved, now));
    known.follow(store.config());
    publish();
  }

  /** Wakes waiting threads, and increases the topology counter if hello shows something new. */
  private void publish() {
    var shows = view.shows();
    boolean news = !shows.equals(shown);
    if (news) {
      shown = shows;
      countOn();
      LOG.info("{}", shows);
    }
    wakeWaitingThreads();
    if (news) {
      heartbeats.sendAll();
    }
  }

  @Override
  public void close() {
    closed = true;
    heartbeats.close();
    wake();
    wakeWaitingThreads();
    try {
      thread.join(5_000);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    participation.end();
  }
}
