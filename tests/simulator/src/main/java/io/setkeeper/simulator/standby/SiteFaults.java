package io.setkeeper.simulator.standby;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.kubernetes.PodRun;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The random faults of a run with two sites. Each run draws its own kinds. */
final class SiteFaults {
  private enum Fault {
    PARTITION,
    ONE_WAY,
    PARTIAL,
    ISOLATED_POD,
    SLOW_NETWORK,
    POWER_LOSS,
    API_DOWN,
    STALE_CACHES,
    MONGOD_CRASH,
    SIDECAR_CRASH,
    SIDECAR_FREEZE,
    CRASH_IN_ACTION,
    POD_DELETED,
    SCALE
  }

  private static final long LONGEST = 25_000;

  private final SitePair pair;
  private final SeededRandom random;
  private final List<Fault> kinds;
  private final long slowest;
  private final List<Runnable> repairs = new ArrayList<>();
  private boolean enabled;

  SiteFaults(SitePair pair, SeededRandom random) {
    this.pair = pair;
    this.random = random;
    double share = random.oneOf(List.of(0.0, 0.15, 0.3, 0.3, 0.5, 1.0));
    kinds = Stream.of(Fault.values()).filter(_ -> random.happens(share)).toList();
    slowest = random.oneOf(List.of(5_000L, 12_000L, 25_000L));
    if (kinds.contains(Fault.CRASH_IN_ACTION)) {
      pair.sites().forEach(this::crashInActions);
    }
    next();
  }

  void begin() {
    enabled = true;
  }

  /** Repairs everything, and causes no more faults until {@link #begin}. */
  void end() {
    enabled = false;
    pair.traceFault("the faults end");
    repairs.forEach(Runnable::run);
    repairs.clear();
  }

  private void next() {
    pair.after(
        random.between(200, slowest),
        () -> {
          Site site = random.oneOf(pair.sites());
          if (enabled && !kinds.isEmpty() && !site.pods().isEmpty()) {
            inject(random.oneOf(kinds), site, random.oneOf(site.pods()));
          }
          next();
        });
  }

  private void crashInActions(Site site) {
    site.observe(
        new SidecarObserver() {
          @Override
          public void acts(Snapshot snapshot, Action action, long readStart) {
            if (enabled && random.happens(action instanceof Action.ForceReconfig ? 0.5 : 0.05)) {
              Fault fault = random.oneOf(List.of(Fault.SIDECAR_CRASH, Fault.MONGOD_CRASH));
              site.nodes()
                  .pod(Names.ordinal(snapshot.self()))
                  .ifPresent(
                      pod -> pair.after(random.between(0, 10), () -> inject(fault, site, pod)));
            }
          }
        });
  }

  private void inject(Fault fault, Site site, PodRun pod) {
    pair.traceFault(fault + " at " + pod.place());
    List<String> others = pair.other(site).places();
    switch (fault) {
      case PARTITION -> repairLater(pair.partition(site.places(), others));
      case ONE_WAY -> repairLater(pair.cut(site.places(), others));
      case PARTIAL -> repairLater(pair.partition(some(site.places()), some(others)));
      case ISOLATED_POD -> repairLater(pair.partition(List.of(pod.place()), site.places()));
      case SLOW_NETWORK -> {
        pair.network().degrade(0.03, random.oneOf(List.of(50L, 500L)));
        repairLater(() -> pair.network().degrade(0, 5));
      }
      case POWER_LOSS -> repairLater(site.powerOff());
      case API_DOWN -> repairLater(site.stopApi());
      case STALE_CACHES ->
          site.sidecars()
              .in(pod.place())
              .ifPresent(it -> it.stallInformers(pair.now() + random.between(1_000, LONGEST)));
      case MONGOD_CRASH -> site.nodes().crashMongod(pod);
      case SIDECAR_CRASH -> site.nodes().crashSidecar(pod);
      case SIDECAR_FREEZE ->
          pod.sidecar()
              .ifPresent(it -> {
                it.freeze();
                repairLater(it::thaw);
              });
      case CRASH_IN_ACTION -> {} // see crashInActions
      case POD_DELETED -> {
        if (site.api().isUp()) {
          site.nodes().delete(pod.name());
        }
      }
      case SCALE ->
          site.scale(
              (int)
                  random.between(
                      site.statefulSet().annotations().member(2).arbiter() ? 3 : 1,
                      Site.MAX_REPLICAS));
    }
  }

  private List<String> some(List<String> places) {
    return places.stream().filter(_ -> random.happens(0.6)).toList();
  }

  private void repairLater(Runnable repair) {
    repairs.add(repair);
    pair.after(
        random.between(1_000, LONGEST),
        () -> {
          if (repairs.remove(repair)) {
            repair.run();
          }
        });
  }
}
