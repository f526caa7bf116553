package io.setkeeper.simulator.standby;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.simulator.cluster.SimulationSettings;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.KeeperMutation;
import io.setkeeper.simulator.kubernetes.Nodes;
import io.setkeeper.simulator.mark.Marks;
import io.setkeeper.simulator.mark.StandbyMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Timing;
import io.setkeeper.simulator.time.SeededRandom;
import io.setkeeper.simulator.trace.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A run with two sites. The standby joins, and one or two operations follow among random faults.
 * After each one the faults end, and the sites must converge.
 */
public final class StandbyRun {
  private final SeededRandom random;
  private final SitePair pair;
  private final DataInvariants data;
  private final SiteOwner owner;
  private final SiteFaults faults;
  private final boolean hasArbiter;
  private long convergedAfter;

  public StandbyRun(long seed, KeeperMutation mutation, Trace trace) {
    random = new SeededRandom(seed);
    hasArbiter = random.happens(0.08);
    SimulationSettings settings =
        new SimulationSettings(
            replicas(),
            random.happens(0.3),
            hasArbiter
                ? StatefulSetEdits.arbiter(2).apply(AnnotationSpec.NONE)
                : AnnotationSpec.NONE,
            new Nodes.Settings(Duration.ofSeconds(30), random.happens(0.8), 200, 2_000, 0),
            Timing.DEFAULT,
            random.happens(0.5) ? 0 : 120_000,
            mutation);
    pair = new SitePair(settings, random.split(), trace);
    data = new DataInvariants(pair);
    owner = new SiteOwner(pair, data);
    faults = new SiteFaults(pair, random.split());
    if (seed % 5 == 0) {
      pair.sites()
          .forEach(site ->
              site.annotate("is to relay the oplog", it -> it.withJoin(it.join().withRelay(true))));
    }
    if (random.happens(0.05)) {
      pair.sites().forEach(it -> it.nodes().showNames());
      pair.mongods().useQuickFetcher();
    }
  }

  private int replicas() {
    return hasArbiter ? 3 : random.oneOf(List.of(1, 1, 2, 3, 3, 3));
  }

  /** Runs to the end, or to the first violation. */
  public Optional<Violation> run() {
    owner.createStandby(replicas());
    if (random.happens(0.15)) {
      faults.begin();
      pause(30_000);
      faults.end();
    }
    if (!owner.repair(SiteOwner.DEADLINE)) {
      converge();
    }
    operate(this::switchOrLose);
    if (random.happens(0.3)) {
      operate(this::switchOrLose);
    }
    if (random.happens(0.1)) {
      operate(this::remove);
    }
    return pair.violation();
  }

  public Marks marks() {
    return pair.marks();
  }

  public long virtualMillis() {
    return pair.now();
  }

  /** The milliseconds from the end of the last faults to the end of the run. */
  public long convergedAfter() {
    return convergedAfter;
  }

  public int writesAcknowledged() {
    return data.writesAcknowledged();
  }

  public int configsCommitted() {
    return data.configsCommitted();
  }

  private void operate(Consumer<Site> onStandby) {
    if (pair.violation().isEmpty()) {
      Site standby = pair.other(pair.activeIn(pair.config().orElseThrow()));
      faults.begin();
      pause(8_000);
      onStandby.accept(standby);
      converge();
    }
  }

  private void switchOrLose(Site standby) {
    if (random.happens(0.4)) {
      lose(pair.other(standby));
      return;
    }
    owner.announce(standby, random.happens(0.7));
    pause(1_000);
    owner.switchTo(standby, 20_000);
    pause(random.oneOf(List.of(300L, 3_000L, 12_000L)));
    if (random.happens(0.3)) {
      lose(random.oneOf(pair.sites()));
    } else if (random.happens(0.4)) {
      owner.switchTo(pair.other(standby), 20_000);
      pause(10_000);
    }
  }

  /** A site is lost, or seems so. The other one is promoted, and the first one returns. */
  private void lose(Site lost) {
    Site left = pair.other(lost);
    boolean isPartial = random.happens(0.15);
    pair.traceFault(lost + " is lost");
    Runnable heal =
        isPartial ? partitionAllButOne(lost) : pair.partition(lost.places(), left.places());
    Runnable powerOn = !isPartial && random.happens(0.5) ? lost.powerOff() : () -> {};
    boolean insists = !isPartial && random.happens(0.8);
    if (!owner.promote(left, random.between(8_000, 35_000)) && insists) {
      faults.end();
      if (!owner.promote(left, SiteOwner.DEADLINE)) {
        pair.violates("promotion-completes", left + " acknowledges no write");
      }
      faults.begin();
    }
    powerOn.run();
    for (long i = random.oneOf(List.of(0L, 0L, 1L, 3L)); i > 0; i--) {
      lost.pods().stream()
          .filter(it -> it.mongod().filter(SimulatedMongod::writable).isPresent())
          .forEach(lost.nodes()::crashMongod);
      pause(10_000);
    }
    if (random.happens(0.25)) {
      Runnable healRest = partitionAllButOne(lost);
      heal.run();
      pause(30_000);
      healRest.run();
    } else {
      heal.run();
    }
    pause(5_000);
    owner.repair(random.between(0, 10_000));
  }

  private Runnable partitionAllButOne(Site site) {
    List<String> places = new ArrayList<>(site.places());
    places.remove((int) random.between(0, site.statefulSet().replicas() - 1));
    return pair.partition(places, pair.other(site).places());
  }

  private void remove(Site standby) {
    Site site = random.oneOf(pair.sites());
    owner.removeStandby(site, 15_000);
    faults.end();
    if (owner.removeStandby(site, SiteOwner.DEADLINE)) {
      pair.marks().reached(site.equals(standby) ? StandbyMarks.LEFT : StandbyMarks.REMOVED);
    }
  }

  private void pause(long longest) {
    pair.pass(random.between(0, longest));
  }

  private void converge() {
    faults.end();
    long start = pair.now();
    owner.converge();
    convergedAfter = pair.violation().isEmpty() ? pair.now() - start : -1;
  }
}
