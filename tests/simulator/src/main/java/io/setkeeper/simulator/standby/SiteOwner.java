package io.setkeeper.simulator.standby;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.reconcile.SiteRules;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.simulator.fault.StatefulSetEdits;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mark.StandbyMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.mongod.Volume;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The user of two sites, who writes the annotations that the commands write. Requests for a switch
 * or a removal are never deleted, as if each command had been killed.
 */
final class SiteOwner {
  /** Two step-downs of 60 s each, and the votes of both sites. */
  static final long DEADLINE = 240_000;

  /** The time after which the user looks for voters that were scaled down too early. */
  private static final long PATIENCE = 60_000;

  /** The time for which the sites must stay converged: more than a sidecar's longest wait. */
  private static final long STABLE = 6_000;

  private final SitePair pair;
  private final DataInvariants data;
  private final Set<Site> fenced = new HashSet<>();
  private boolean hasStandby;

  SiteOwner(SitePair pair, DataInvariants data) {
    this.pair = pair;
    this.data = data;
    for (Site site : pair.sites()) {
      site.observe(new ActionInvariants(pair, site));
      site.observe(
          new SidecarObserver() {
            @Override
            public void decided(Snapshot snapshot, Decision decision) {
              if (decision.reason().rule().equals(SiteRules.FENCED)) {
                fenced.add(site);
              }
            }
          });
    }
  }

  /** Creates the standby as soon as the first site has converged. */
  void createStandby(int replicas) {
    pair.await(DEADLINE, () -> lacks().isEmpty());
    List<HostPort> seeds =
        pair.east().statefulSet().dataOrdinals().mapToObj(pair.east()::host).toList();
    pair.west()
        .annotate(
            "is to be a standby", it -> it.withJoin(it.join().withSeeds(seeds).withStandby(true)));
    pair.west().scale(replicas);
    hasStandby = true;
  }

  /** Requests a switch until the tags call this site active. Returns whether they do. */
  boolean switchTo(Site site, long timeout) {
    return requestUntil(
        site, SiteRequest.Kind.SWITCH, timeout, it -> pair.activeIn(it).equals(site));
  }

  void announce(Site site, boolean visible) {
    site.annotate(
        "announce: " + visible,
        it ->
            it.withJoin(
                it.join().withPhase(Optional.of(Join.Phase.ANNOUNCE).filter(_ -> visible))));
  }

  /** Requests the standby's removal on either site. Returns whether it has happened. */
  boolean removeStandby(Site site, long timeout) {
    hasStandby = false;
    return requestUntil(
        site,
        SiteRequest.Kind.REMOVE,
        timeout,
        it ->
            !SiteRole.isUsedIn(it)
                && pair.primary().orElseThrow().ask() instanceof Mongod.InSet in
                && in.committed());
  }

  private boolean requestUntil(
      Site site, SiteRequest.Kind kind, long timeout, Predicate<ReplicaSetConfig> isDone) {
    return await(
        timeout,
        () -> {
          Optional<ReplicaSetConfig> config = pair.config();
          config
              .filter(isDone.negate())
              .map(it -> new SiteRequest(kind, it.version().version()))
              .ifPresent(request ->
                  site.annotate(
                      "requests " + request,
                      it -> it.withJoin(it.join().withSite(Optional.of(request)))));
          return config.filter(isDone).isPresent();
        });
  }

  /** Requests a promotion until this site acknowledges a write. Returns whether it has. */
  boolean promote(Site site, long timeout) {
    long since = pair.now() + 2_000;
    boolean writes =
        await(
            timeout,
            () -> {
              site.mongods()
                  .filter(it -> it.state().readable())
                  .max(Comparator.comparing(it -> it.volume().oplog().at()))
                  .ifPresent(it -> requestPromotion(site, it));
              return data.hasWrittenSince(site, since);
            });
    withdrawPromotion(site);
    return writes;
  }

  private void requestPromotion(Site site, SimulatedMongod survivor) {
    ReplicaSetConfig config = survivor.config().orElseThrow();
    if (data.isAbandoned(config)
        || (pair.activeIn(config).equals(site)
            && config.voters().stream().allMatch(site::includes))) {
      return;
    }
    RecoveryRequest request =
        new RecoveryRequest(
            Names.podAt(survivor.place()),
            config.version(),
            config.members().stream()
                .filter(it -> !site.includes(it) || site.nodes().pod(site.ordinal(it)).isEmpty())
                .map(it -> it.host().toString())
                .toList());
    site.annotate("requests " + request, StatefulSetEdits.recoverFrom(Optional.of(request)));
  }

  private static void withdrawPromotion(Site site) {
    site.annotate("recovery request removed", StatefulSetEdits.recoverFrom(Optional.empty()));
  }

  boolean isFenced(Site site) {
    return fenced.contains(site);
  }

  /** Empties the volumes that are not members, once a sidecar asks for that. */
  private void rejoin(Site site, ReplicaSetConfig config) {
    if (!fenced.remove(site) || data.isAbandoned(config)) {
      return;
    }
    pair.marks().reached(StandbyMarks.REJOINED);
    for (int i = 0; i < Site.MAX_REPLICAS; i++) {
      Optional<Volume> volume = site.nodes().volume(i).filter(it -> !it.isEmpty());
      if (volume.isPresent() && config.member(site.host(i)).isEmpty()) {
        site.nodes().pod(i).ifPresentOrElse(site.nodes()::wipe, volume.get()::wipe);
      }
    }
  }

  /** Follows the sidecars' advice until the sites have converged. Returns whether they have. */
  boolean repair(long timeout) {
    return await(
        timeout,
        () -> {
          for (Site site : pair.sites()) {
            announce(site, false);
            withdrawPromotion(site);
            pair.config().ifPresent(it -> rejoin(site, it));
          }
          return lacks().isEmpty();
        });
  }

  /** Checks that the sites converge, stay so, and have all writes. */
  void converge() {
    long end = pair.now() + DEADLINE;
    while (repair(end - pair.now()) && pair.await(STABLE, () -> lacks().isPresent())) {
      // A request or a fault had a late effect.
    }
    lacks().ifPresent(it -> pair.violates("whole-in-the-end", it));
    pair.primary().ifPresent(data::checkWrites);
  }

  private Optional<String> lacks() {
    return new ConvergedSites(pair).lacks(hasStandby);
  }

  private boolean await(long timeout, BooleanSupplier condition) {
    if (pair.await(Math.min(timeout, PATIENCE), condition)) {
      return true;
    }
    if (timeout > PATIENCE) {
      pair.sites().forEach(this::bringBackVoters);
    }
    return pair.await(timeout - PATIENCE, condition);
  }

  /** Scales up if the pod of a voter or of the newest data was scaled down without a primary. */
  private void bringBackVoters(Site site) {
    site.nodes().volumes().stream()
        .flatMap(it -> it.config().stream())
        .flatMap(it -> it.members().stream())
        .mapToInt(it -> site.ordinal(it) + 1)
        .filter(it -> it > site.statefulSet().replicas())
        .max()
        .ifPresent(site::scale);
  }
}
