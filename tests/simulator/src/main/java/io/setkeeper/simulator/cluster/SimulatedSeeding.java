package io.setkeeper.simulator.cluster;

import io.setkeeper.core.backup.SeedAnswer;
import io.setkeeper.core.backup.SeedSafety;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.keeper.SeedFlaw;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.Nodes;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.mark.SeedingMarks;
import io.setkeeper.simulator.mongod.Ack;
import io.setkeeper.simulator.mongod.Backup;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The init container that seeds an empty volume. It asks a sidecar, restores a backup, and lets the
 * production {@link SeedSafety} decide. It leaves out the real container's early checks, so that
 * the final one meets every hazard.
 */
public final class SimulatedSeeding implements Nodes.InitContainer, Observer {
  private static final long POLL = 500;
  private static final long FOR_A_PRIMARY = 10_000;
  private static final long PATIENCE = 60_000;
  private static final long CONFIRMATION = 20_000;
  private static final long BACKUP_INTERVAL = 7_000;
  private static final String NO_PRIMARY = "the set has no primary";

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final SeedFlaw flaw;
  private final Supplier<Optional<Backup>> repository;
  private final LongSupplier restoreMillis;
  private final Set<String> seeded = new HashSet<>();

  /** Gives the pods the container from now on. */
  public SimulatedSeeding(
      SimulatedCluster cluster,
      SeededRandom random,
      SeedFlaw flaw,
      Supplier<Optional<Backup>> repository,
      LongSupplier restoreMillis) {
    this.cluster = cluster;
    this.random = random;
    this.flaw = flaw;
    this.repository = repository;
    this.restoreMillis = restoreMillis;
    cluster.nodes().use(this);
    cluster.mongods().observe(this);
  }

  /**
   * Backs the set up, and seeds from the newest backup, any earlier one, or one that has diverged.
   */
  public static void withRandomBackups(
      SimulatedCluster cluster, SeededRandom random, SeedFlaw flaw) {
    List<Backup> backups = new ArrayList<>();
    backUp(cluster, backups);
    new SimulatedSeeding(
        cluster,
        random,
        flaw,
        () -> choose(backups, random),
        () -> random.between(200, random.happens(0.5) ? 3_000 : 30_000));
  }

  private static void backUp(SimulatedCluster cluster, List<Backup> backups) {
    cluster.primary().flatMap(it -> it.volume().backUp()).ifPresent(backups::add);
    cluster.after(BACKUP_INTERVAL, () -> backUp(cluster, backups));
  }

  private static Optional<Backup> choose(List<Backup> backups, SeededRandom random) {
    if (backups.isEmpty()) {
      return Optional.empty();
    }
    Backup backup = random.happens(0.5) ? backups.getLast() : random.oneOf(backups);
    return Optional.of(random.happens(0.05) ? backup.diverged() : backup);
  }

  @Override
  public void run(PodRun pod, BooleanSupplier alive, Runnable exit) {
    seeded.remove(pod.place());
    repository.get().ifPresentOrElse(it -> new Attempt(pod, alive, exit, it).begin(), exit);
  }

  @Override
  public void becameWritable(SimulatedMongod mongod, long term) {
    if (seeded.contains(mongod.place())) {
      cluster.marks().reached(SeedingMarks.PRIMARY);
    }
  }

  /** One run of the container. */
  private final class Attempt {
    private final PodRun pod;
    private final BooleanSupplier alive;
    private final Runnable exit;
    private final Backup backup;
    private long deadline;
    private long firstTerm;
    private boolean hadVote;

    Attempt(PodRun pod, BooleanSupplier alive, Runnable exit, Backup backup) {
      this.pod = pod;
      this.alive = alive;
      this.exit = exit;
      this.backup = backup;
    }

    void begin() {
      within(siblings().isEmpty() ? 0 : FOR_A_PRIMARY, this::findPrimary);
    }

    private void findPrimary() {
      Optional<SimulatedMongod> primary = primary();
      if (primary.isPresent()) {
        firstTerm = primary.get().term();
        hadVote =
            primary
                .get()
                .config()
                .flatMap(it -> it.member(Names.host(pod.ordinal())))
                .filter(Member::voting)
                .isPresent();
        within(PATIENCE, this::ask);
      } else if (flaw == SeedFlaw.NEEDS_NO_PRIMARY) {
        store(backup.config(), backup.oplog().at().term());
      } else {
        retry(NO_PRIMARY, this::findPrimary);
      }
    }

    private void ask() {
      Optional<SeedAnswer> answer =
          requests().flatMap(it -> it.computeIfAbsent(pod.uid(), _ -> Optional.empty()));
      switch (answer.orElse(null)) {
        case null -> retry("no sidecar answers", this::ask);
        case SeedAnswer.Refused _ -> end(SeedingMarks.REFUSED);
        case SeedAnswer.Granted(HostPort host) ->
            after(restoreMillis.getAsLong(), () -> within(PATIENCE, () -> check(host)));
      }
    }

    private void check(HostPort self) {
      Optional<SimulatedMongod> primary = primary();
      if (primary.isEmpty()) {
        retry(NO_PRIMARY, () -> check(self));
        return;
      }
      Mongod answer = primary.get().ask();
      Entry oplog = primary.get().volume().oplog();
      boolean continues = oplog.holds(backup.oplog()) || flaw == SeedFlaw.IGNORES_THE_HISTORY;
      Optional<String> obstacle =
          SeedSafety.obstacle(
              answer,
              flaw == SeedFlaw.IGNORES_ITS_VOTE ? new HostPort("nobody", 1) : self,
              backup.config().replicaSetId().orElseThrow(),
              backup.oplog().at(),
              continues);
      if (obstacle.isEmpty()) {
        confirm(primary.get(), (Mongod.InSet) answer, () -> check(self));
      } else if (continues) {
        retry(obstacle.get(), () -> check(self));
      } else {
        end(SeedingMarks.initialSync(obstacle.get()));
      }
    }

    /** A linearizable read: the primary waits until a majority has an entry that it writes now. */
    private void confirm(SimulatedMongod primary, Mongod.InSet answer, Runnable again) {
      AtomicBoolean over = new AtomicBoolean();
      Consumer<Ack> then =
          ack -> {
            if (over.getAndSet(true) || !alive.getAsBoolean()) {
              return;
            }
            if (ack == Ack.ACKNOWLEDGED
                && reaches(primary)
                && primary.term() == answer.term()
                && primary.config().orElseThrow().version().equals(answer.config().version())) {
              store(
                  flaw == SeedFlaw.KEEPS_THE_CONFIG ? backup.config() : answer.config(),
                  answer.term());
            } else {
              retry("no majority confirms the primary", again);
            }
          };
      primary.write(0, then);
      cluster.after(CONFIRMATION, () -> then.accept(Ack.INTERRUPTED));
    }

    /** The set may change between the check and the move of the files. */
    private void store(ReplicaSetConfig config, long term) {
      cluster.checker().admitsSeed(pod.place(), backup.oplog(), config, cluster.primary());
      after(
          random.between(100, 5_000),
          () -> {
            if (backup.oplog().features().compareTo(pod.release()) > 0) {
              end(SeedingMarks.initialSync("its mongod can't open the files"));
              return;
            }
            pod.volume().seed(backup.oplog(), config, term);
            cluster.checker().seeded(pod.place(), config);
            seeded.add(pod.place());
            if (term > firstTerm) {
              cluster.marks().reached(SeedingMarks.FAILOVER);
            }
            if (hadVote) {
              cluster.marks().reached(SeedingMarks.FORMER_VOTER);
            }
            end(
                config.member(Names.host(pod.ordinal())).isEmpty()
                    ? SeedingMarks.NEWCOMER
                    : SeedingMarks.MEMBER);
          });
    }

    private void end(String mark) {
      cluster.marks().reached(mark);
      cluster
          .trace()
          .add(
              cluster.timeline().now(),
              "pod/" + pod.place(),
              Trace.Kind.POD,
              pod.place() + " " + mark);
      requests().ifPresent(it -> it.remove(pod.uid()));
      exit.run();
    }

    /** The first mongod that claims to be primary. It may have a successor. */
    private Optional<SimulatedMongod> primary() {
      return Stream.concat(
              siblings().stream(), cluster.source().running().stream().filter(this::reaches))
          .filter(SimulatedMongod::writable)
          .findFirst();
    }

    private Optional<Map<String, Optional<SeedAnswer>>> requests() {
      return siblings().stream()
          .max(Comparator.comparing(SimulatedMongod::writable))
          .map(it -> it.volume().seedRequests());
    }

    private List<SimulatedMongod> siblings() {
      return cluster.nodes().pods().stream()
          .flatMap(it -> it.mongod().stream())
          .filter(it -> reaches(it) && it.state().readable())
          .toList();
    }

    private boolean reaches(SimulatedMongod mongod) {
      return mongod.takesConnections()
          && cluster.network().reaches(pod.place(), mongod.place())
          && cluster.network().reaches(mongod.place(), pod.place());
    }

    private void within(long millis, Runnable step) {
      deadline = cluster.timeline().now() + millis;
      step.run();
    }

    private void retry(String why, Runnable step) {
      if (cluster.timeline().now() < deadline) {
        after(POLL, step);
      } else {
        end(SeedingMarks.initialSync(why));
      }
    }

    private void after(long millis, Runnable step) {
      cluster.after(
          millis,
          () -> {
            if (alive.getAsBoolean()) {
              step.run();
            } else {
              cluster.marks().reached(SeedingMarks.INTERRUPTED);
            }
          });
    }
  }
}
