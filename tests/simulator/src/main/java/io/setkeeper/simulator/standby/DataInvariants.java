package io.setkeeper.simulator.standby;

import io.setkeeper.core.invariant.IdsUsedOnce;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.simulator.invariant.AcknowledgedWrites;
import io.setkeeper.simulator.invariant.OverlappingMajorities;
import io.setkeeper.simulator.kubernetes.Names;
import io.setkeeper.simulator.mark.StandbyMarks;
import io.setkeeper.simulator.mongod.Entry;
import io.setkeeper.simulator.mongod.Observer;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.Network;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The invariants about the writes and configs of two sites. A promotion divides their history: a
 * config with a lower version than the forced one is <em>abandoned</em>.
 */
final class DataInvariants implements Observer {
  /** The time for several heartbeats, or for a sidecar's pass whose calls time out. */
  private static final long TO_NOTICE = 15_000;

  private final SitePair pair;
  private final AcknowledgedWrites<Entry> writes = new AcknowledgedWrites<>();
  private final List<Entry> acknowledged = new ArrayList<>();
  private final Set<ReplicaSetConfig> committed = new LinkedHashSet<>();
  private final OverlappingMajorities majorities =
      new OverlappingMajorities(HostPort::host, _ -> false);
  private final Map<Site, Long> lastWrite = new HashMap<>();

  /** Since when an abandoned primary could have known that it is, by the source of that news. */
  private final Map<String, Long> informed = new HashMap<>();

  private IdsUsedOnce ids = new IdsUsedOnce(HostPort::host);
  private Optional<Site> promoted = Optional.empty();
  private long forcedVersion;
  private long newestTerm;

  DataInvariants(SitePair pair) {
    this.pair = pair;
    pair.mongods().observe(this);
  }

  int writesAcknowledged() {
    return acknowledged.size();
  }

  int configsCommitted() {
    return committed.size();
  }

  boolean hasWrittenSince(Site site, long moment) {
    return lastWrite.getOrDefault(site, -1L) >= moment;
  }

  boolean isAbandoned(ReplicaSetConfig config) {
    return config.version().version() < forcedVersion;
  }

  private boolean isAbandoned(SimulatedMongod mongod) {
    return mongod.config().filter(this::isAbandoned).isPresent();
  }

  void checkWrites(SimulatedMongod primary) {
    writes.primary(primary.place(), primary.volume().oplog()::holds).ifPresent(pair::violates);
  }

  @Override
  public void configWritten(
      SimulatedMongod mongod, ReplicaSetConfig from, ReplicaSetConfig to, boolean forced) {
    if (forced && to.members().size() < from.members().size()) {
      notePromotion(mongod, from, to);
    } else if (!isAbandoned(to)) {
      ids.asked(from, to).ifPresent(pair::violates);
    }
  }

  /** Gives up the writes and the configs that have not reached the promoted member. */
  private void notePromotion(SimulatedMongod survivor, ReplicaSetConfig from, ReplicaSetConfig to) {
    pair.marks()
        .reached(promoted.isPresent() ? StandbyMarks.PROMOTED_AGAIN : StandbyMarks.PROMOTED);
    if (from.voters().stream().anyMatch(pair.siteOf(survivor)::includes)) {
      pair.marks().reached(StandbyMarks.PROMOTED_IN_SWITCH);
    }
    promoted = Optional.of(pair.siteOf(survivor));
    forcedVersion = to.version().version();
    newestTerm = 0;
    informed.clear();
    writes.forgiven(survivor.volume().oplog()::holds);
    majorities.recoveredFrom(holder(survivor), to);
    committed.removeIf(it -> it.version().isNewerThan(from.version()));
    ids = new IdsUsedOnce(HostPort::host);
    committed.forEach(ids::committed);
  }

  private String holder(SimulatedMongod mongod) {
    return pair.siteOf(mongod).host(Names.ordinal(mongod.place())).host();
  }

  @Override
  public void configInstalled(SimulatedMongod mongod, ReplicaSetConfig config) {
    if (isAbandoned(config)
        && isPromoted(mongod)
        && majorities.heldBy(holder(mongod)).filter(it -> !isAbandoned(it)).isPresent()) {
      pair.violates(
          "promoted-site-wins",
          "%s returns to the old site's config %s".formatted(mongod.place(), config.version()));
    }
    majorities.installed(holder(mongod), config).ifPresent(pair::violates);
  }

  private boolean isPromoted(SimulatedMongod mongod) {
    return promoted.equals(Optional.of(pair.siteOf(mongod)));
  }

  @Override
  public void configCommitted(SimulatedMongod mongod, ReplicaSetConfig config) {
    if (!isAbandoned(config) && committed.add(config)) {
      ids.committed(config);
    }
  }

  @Override
  public void becamePrimary(SimulatedMongod mongod, long term) {
    if (isAbandoned(mongod)) {
      pair.marks().reached(StandbyMarks.OLD_SITE_ELECTS);
    } else {
      newestTerm = Math.max(newestTerm, term);
    }
  }

  @Override
  public void becameWritable(SimulatedMongod mongod, long term) {
    if (!isAbandoned(mongod) && term >= newestTerm) {
      checkWrites(mongod);
    }
  }

  @Override
  public void acknowledged(SimulatedMongod primary, Entry entry) {
    acknowledged.add(entry);
    if (isAbandoned(primary)) {
      pair.marks().reached(StandbyMarks.OLD_SITE_WRITES);
      checkUninformed(primary);
    } else {
      writes.acknowledged(entry);
      lastWrite.put(pair.siteOf(primary), pair.now());
    }
  }

  private void checkUninformed(SimulatedMongod primary) {
    long since = pair.now() - TO_NOTICE;
    Site site = pair.siteOf(primary);
    ReplicaSetConfig config = primary.config().orElseThrow();
    boolean byMember =
        config.members().stream()
            .flatMap(it -> pair.mongod(it).stream())
            .filter(it -> it.config().isPresent() && !isAbandoned(it) && knewAt(it.place(), since))
            .anyMatch(it ->
                it.hasBeenMemberSince(since)
                    && pair.network()
                        .haveReachedEachOtherSince(primary.place(), it.place(), since));
    boolean bySidecar =
        site.record().filter(it -> it.hasReplaced(config)).isPresent()
            && knewAt(Network.API, since)
            && site.api().hasBeenUpSince(since)
            && site.sidecars()
                .in(primary.place())
                .filter(it -> it.hasRunSince(since) && it.hasWatchedSince(since))
                .isPresent();
    if (primary.hasRunSince(since) && (byMember || bySidecar)) {
      pair.violates(
          "old-site-stops",
          primary.place() + " still acknowledges writes after the sites have met");
    }
  }

  private boolean knewAt(String source, long moment) {
    return informed.computeIfAbsent(source, _ -> pair.now()) <= moment;
  }

  @Override
  public void rolledBack(SimulatedMongod mongod, Entry from, Entry to) {
    if (promoted.isPresent() && !isPromoted(mongod)) {
      acknowledged.stream()
          .filter(it -> from.holds(it) && !to.holds(it))
          .findFirst()
          .ifPresent(it ->
              pair.violates(
                  "old-site-keeps-its-data",
                  "%s rolls back the acknowledged write %s".formatted(mongod.place(), it)));
    }
  }
}
