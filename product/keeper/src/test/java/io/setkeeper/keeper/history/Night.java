package io.setkeeper.keeper.history;

import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.loop.Reconciliation;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Placement;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SidecarMemory;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.history.Bounds;
import io.setkeeper.history.History;
import io.setkeeper.history.Journal;
import io.setkeeper.history.Merge;
import io.setkeeper.keeper.Sets;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.kubernetes.history.WatchedObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.mongodb.backup.BackupReport;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sidecars of one set and their stored history, in virtual time. Each has a clock of its own.
 */
final class Night {
  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  final Map<Integer, Sidecar> sidecars = new TreeMap<>();
  History stored = History.EMPTY;
  Instant now = START;
  long term = 1;
  Duration silence = Duration.ZERO;
  int requests;
  int writes;
  Optional<BackupReport> backups = Optional.empty();
  Decision decision = new Decision.Converged(Reason.of("rule", "Nothing to do", "all is well"));
  private String labels = "";

  final class Sidecar {
    Journal journal = Journal.EMPTY;
    final Instant started = now;
    final InstantSource clock;
    final HistoryObserver observer;

    Sidecar(int ordinal) {
      clock = () -> now.plus(Duration.ofHours(ordinal));
      observer =
          new HistoryObserver(
              Night.this::objects,
              () -> backups,
              news -> journal = journal.with(news),
              clock,
              clock);
    }

    void write(boolean isLast) {
      Merge merge = Merge.of(journal, stored, clock.instant(), now, isLast);
      requests++;
      writes += merge.history().isPresent() ? 1 : 0;
      stored = merge.history().orElse(stored).within(Bounds.USUAL, now);
      journal = merge.rest();
    }
  }

  Sidecar sidecar(int ordinal) {
    return sidecars.computeIfAbsent(ordinal, Sidecar::new);
  }

  Night at(long second) {
    now = START.plusSeconds(second);
    return this;
  }

  /**
   * The truth, a letter for each member: primary, secondary, e for an empty mongod, x for a dead
   * one, d for a dead node.
   */
  Night is(String states) {
    labels = states;
    IntStream.range(0, states.length()).forEach(this::sidecar);
    for (int i = 0; i < states.length(); i++) {
      if (states.charAt(i) == 'd') {
        sidecars.remove(i);
      } else {
        sees(i, states);
      }
    }
    return this;
  }

  /** One pass of one sidecar, whose mongod sees this. With ? it does not answer in time. */
  Night sees(int self, String states) {
    Mongod.InSet in =
        Sets.inSet(self, states.chars().mapToObj(Night::state).toArray(MemberState[]::new));
    List<PeerView> peers =
        in.peers().stream()
            .map(it ->
                it.healthy()
                    ? it
                    : new PeerView(it.id(), it.state(), false, it.applied(), silence, silence))
            .toList();
    Mongod own =
        states.charAt(self) == 'x' || states.charAt(self) == '?'
            ? new Mongod.Unknown("no answer", states.charAt(self) == 'x')
            : new Mongod.InSet(
                self,
                in.state(),
                in.writable(),
                term,
                in.config().withVersion(new ConfigVersion(term, 5)),
                true,
                peers,
                in.heartbeatInterval(),
                false);
    Snapshot snapshot =
        new Snapshot(
            "mongo-" + self,
            Sets.statefulSet(),
            IntStream.range(0, labels.length()).mapToObj(this::pod).toList(),
            List.of(),
            new PersistedState.Initiated("1", "id", 2),
            new LeaseView.Free(),
            Map.of(
                "mongo-" + self,
                states.charAt(self) == 'e' ? new Mongod.Uninitiated(true, Optional.empty()) : own));
    Sidecar sidecar = sidecar(self);
    Optional<Outcome> outcome =
        decision instanceof Decision.Act ? Optional.of(new Outcome.Done()) : Optional.empty();
    sidecar.observer.taken(
        new Reconciliation(snapshot, decision, outcome, SidecarMemory.NONE),
        sidecar.clock.instant());
    return this;
  }

  /** Every sidecar writes what is due, the primary's first. */
  Night write() {
    sidecars.values().stream()
        .sorted(Comparator.comparing(it -> it.journal.sighting().duty()))
        .filter(it -> it.journal.isDue())
        .forEach(it -> it.write(false));
    return this;
  }

  String lane(String member) {
    return stored.lane(member).changes().stream()
        .map(it -> second(it.at()) + " " + it.state().label())
        .collect(Collectors.joining(", "));
  }

  List<String> marks() {
    return stored.marks().stream()
        .map(it -> "%d %s %s".formatted(second(it.at()), it.member(), it.what()))
        .toList();
  }

  private static long second(Instant time) {
    return Duration.between(START, time).toSeconds();
  }

  private Pod pod(int ordinal) {
    Optional<Instant> dead = Optional.of(START).filter(_ -> labels.charAt(ordinal) == 'd');
    return Sets.pod(ordinal)
        .withIsPrimary(labels.charAt(ordinal) == 'P')
        .withPlacement(
            new Placement(
                Optional.of("node-" + ordinal), dead, Optional.empty(), Optional.empty()));
  }

  private WatchedObjects objects() {
    List<ObjectNode> pods = new ArrayList<>();
    for (int i = 0; i < labels.length(); i++) {
      ObjectNode pod = Meta.create("v1", "Pod", "shop", "mongo-" + i);
      Json.with(pod, "metadata")
          .put("uid", "uid-" + i)
          .putObject("labels")
          .put(OwnPod.ROLE, state(labels.charAt(i)).name().toLowerCase(Locale.ROOT));
      pod.withArray("/spec/containers")
          .addObject()
          .put("name", "keeper")
          .put("image", "setkeeper/keeper");
      Optional.ofNullable(sidecars.get(i))
          .ifPresent(it ->
              pod.withArray("/status/containerStatuses")
                  .addObject()
                  .put("name", "keeper")
                  .withObject("/state/running")
                  .put("startedAt", it.started.toString()));
      pods.add(pod);
    }
    return new WatchedObjects(Optional.empty(), pods, true);
  }

  private static MemberState state(int letter) {
    return switch (letter) {
      case 'P' -> MemberState.PRIMARY;
      case 'S' -> MemberState.SECONDARY;
      default -> MemberState.DOWN;
    };
  }
}
