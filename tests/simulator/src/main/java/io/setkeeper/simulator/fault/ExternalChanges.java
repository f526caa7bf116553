package io.setkeeper.simulator.fault;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.reconcile.Horizons;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.keeper.SidecarObserver;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.mongod.SimulatedMongod;
import io.setkeeper.simulator.time.SeededRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A user who opens the set to clients outside, changes the addresses, and closes it again, with the
 * invariants of that. Each mongod gets its authentication, TLS and names at times of its own, often
 * after the annotation, and in one run of four never all of them.
 */
public final class ExternalChanges implements SidecarObserver {
  private static final List<ExternalAccess> VALUES =
      Stream.of(
              "office=m-{ordinal}.example.org;vpn=none",
              "office=db.example.org:{30000+ordinal};vpn=none",
              "office=m-{ordinal}.example.org;vpn=m-{ordinal}.example.net",
              "none")
          .map(ExternalAccess::parse)
          .toList();

  /** The time in milliseconds within which a whole set gets its horizons. */
  private static final long LATEST = 30_000;

  private final SimulatedCluster cluster;
  private final SeededRandom random;
  private final FaultContext context;
  private final boolean lacksName;
  private final long slowest;
  private final Map<String, Long> since = new HashMap<>();

  /**
   * @param quiet the time before the first change, in milliseconds
   */
  public ExternalChanges(SimulatedCluster cluster, SeededRandom random, long quiet) {
    this.cluster = cluster;
    this.random = random;
    this.context = new FaultContext(cluster, random);
    this.lacksName = random.happens(0.25);
    this.slowest = random.oneOf(List.of(0L, 0L, 40_000L, 120_000L));
    cluster.mongods().protect(this::protection);
    cluster.observe(this);
    context.later(quiet, quiet + 20_000, this::change);
  }

  private Protection protection(String pod) {
    Set<String> names =
        lacksName ? Set.of("*.example.org") : Set.of("*.example.org", "*.example.net");
    return new Protection(has(pod, "login"), has(pod, "tls"), has(pod, "names") ? names : Set.of());
  }

  private boolean has(String pod, String what) {
    return cluster.timeline().now()
        >= since.computeIfAbsent(pod + " " + what, _ -> random.between(0, slowest));
  }

  private void change() {
    annotate(random.happens(0.2) ? Optional.empty() : Optional.of(random.oneOf(VALUES)));
    context.later(5_000, 90_000, this::change);
  }

  private void annotate(Optional<ExternalAccess> value) {
    cluster.annotate(
        "outside addresses: " + value.map(ExternalAccess::toString).orElse("annotation removed"),
        it -> it.withExternal(value));
  }

  /** Ends the changes. The annotation comes back, because the set can't grow without it. */
  public void end() {
    context.end();
    if (cluster.statefulSet().annotations().external().isEmpty()) {
      annotate(Optional.of(VALUES.getFirst()));
    }
  }

  /** Checks that a set that is whole in the end has the horizons of its annotation. */
  public void checkEnd() {
    if (!lacksName
        && !hasHorizons()
        && cluster.runUntil(cluster.timeline().now() + LATEST)
        && !hasHorizons()) {
      cluster.violates(
          new Violation("whole-in-the-end", "the members lack the horizons of the annotation"));
    }
  }

  private boolean hasHorizons() {
    StatefulSetView.Known set = cluster.statefulSet();
    Map<String, AddressPattern> patterns =
        set.annotations().external().orElseThrow().patterns(Set.of());
    return cluster.primary().flatMap(SimulatedMongod::config).stream()
        .flatMap(it -> it.members().stream())
        .allMatch(member ->
            member.horizons().keySet().equals(patterns.keySet())
                && patterns.entrySet().stream()
                    .allMatch(it ->
                        it.getValue()
                            .address(set.ordinalOf(member.host()).orElse(0))
                            .equals(Optional.ofNullable(member.horizons().get(it.getKey())))));
  }

  @Override
  public void decided(Snapshot snapshot, Decision decision) {
    if (Horizons.isRefusal(decision)) {
      cluster.marks().reached(ExpectedMarks.HORIZONS_REFUSED);
    }
  }

  @Override
  public void acts(Snapshot snapshot, Action action, long readStart) {
    if (!(action instanceof Action.Reconfig(var from, var to))) {
      return;
    }
    for (String name : from.horizons()) {
      if (!to.horizons().contains(name)
          && cluster.api().wantedSince(readStart).stream()
              .flatMap(it -> it.annotations().external().stream())
              .noneMatch(it -> it.removes(name))) {
        cluster.violates(
            new Violation(
                "horizons-removed-on-request", "nobody has asked to remove the horizon " + name));
      }
    }
    for (Member member : to.members()) {
      from.member(member.id())
          .filter(it -> !it.arbiterOnly())
          .ifPresent(before -> checkProtected(before, member));
    }
  }

  private void checkProtected(Member before, Member after) {
    String pod = after.host().host().split("\\.", 2)[0];
    for (HostPort address : new TreeMap<>(after.horizons()).values()) {
      Protection now = protection(pod);
      boolean isNamed = now.names().contains(address.host().replaceFirst("^[^.]+", "*"));
      if (!before.horizons().containsValue(address)
          && !(now.requiresAuth() && now.tls() && isNamed)) {
        cluster.violates(
            new Violation(
                "horizons-protected",
                "%s gets the address %s without a login, TLS or that name"
                    .formatted(pod, address)));
      }
    }
  }

  @Override
  public void done(Snapshot snapshot, Action action, Outcome outcome) {
    if (action instanceof Action.Reconfig(var from, var to)
        && outcome instanceof Outcome.Done
        && !from.horizons().isEmpty()) {
      if (to.horizons().isEmpty()) {
        cluster.marks().reached(ExpectedMarks.HORIZONS_REMOVED);
      } else if (to.members().size() > from.members().size()) {
        cluster.marks().reached(ExpectedMarks.ADDED_WITH_HORIZONS);
      }
    }
  }
}
