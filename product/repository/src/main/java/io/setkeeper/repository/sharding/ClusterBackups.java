package io.setkeeper.repository.sharding;

import io.setkeeper.mongodb.backup.RestoreTestResult;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.mongodb.backup.Window;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The backups of a sharded cluster. A second can be restored if the config servers and all shards
 * of that second have it, and the cluster was not changing. Pure.
 *
 * <pre>
 *   config servers   ──────────────────────
 *   shard a          ──────────────x           removed
 *   shard b               +   ───────────      added, and then copied
 *   restorable       ─────    ───── ─────
 * </pre>
 *
 * @param config the StatefulSet of the config servers
 * @param sets by the name of their StatefulSet
 */
public record ClusterBackups(String config, Topology topology, Map<String, Saved> sets) {
  /** The seconds of one set, and its last restore test. */
  public record Saved(
      List<Window> windows,
      Optional<RestoreTestResult> restoreTest,
      boolean isRestoreTestDisabled) {
    static final Saved NOTHING = new Saved(List.of(), Optional.empty());

    public Saved(List<Window> windows, Optional<RestoreTestResult> restoreTest) {
      this(windows, restoreTest, false);
    }
  }

  public ClusterBackups {
    sets = Map.copyOf(sets);
  }

  /** What a repository has of the cluster of these config servers. */
  public static ClusterBackups of(StoredSet config, Topology topology, List<StoredSet> all) {
    return new ClusterBackups(
        config.name(),
        topology,
        all.stream()
            .filter(it -> it.namespace().equals(config.namespace()))
            .collect(
                Collectors.toMap(
                    StoredSet::name,
                    it -> new Saved(it.backups().clearWindows(), it.backups().lastRestoreTest()))));
  }

  /** The same, given the StatefulSets whose restore test is turned off. */
  public ClusterBackups withoutRestoreTests(Predicate<String> isDisabled) {
    Map<String, Saved> all = new HashMap<>(sets);
    all.replaceAll(
        (name, it) -> isDisabled.test(name) ? new Saved(it.windows(), Optional.empty(), true) : it);
    return new ClusterBackups(config, topology, all);
  }

  /** The seconds that can be restored, in order. */
  public List<Window> windows() {
    List<Window> own = saved(config).windows();
    List<Window> holes =
        new ArrayList<>(
            Window.without(own, topology.shards().stream().map(Topology.Shard::member).toList()));
    topology
        .shards()
        .forEach(it -> holes.addAll(Window.without(List.of(it.member()), windowsOf(it))));
    topology.changes().forEach(it -> holes.add(it.seconds()));
    return Window.without(own, holes);
  }

  /** Why a second can't be restored; empty if it can. */
  public Optional<String> obstacle(long second) {
    List<Topology.Shard> shards = topology.shardsAt(second);
    List<String> lacking = new ArrayList<>();
    if (!has(saved(config).windows(), second)) {
      lacking.add(config);
    }
    shards.stream()
        .filter(it -> !has(windowsOf(it), second))
        .forEach(it -> lacking.add(it.statefulSet()));
    if (change(second).isPresent()) {
      return change(second);
    }
    if (!lacking.isEmpty()) {
      return Optional.of(
          "the backups of %s do not cover the target time".formatted(String.join(", ", lacking)));
    }
    return Optional.of("it had no shard yet").filter(_ -> shards.isEmpty());
  }

  /** The message for a second that can't be restored. */
  public String refusal(Instant second, ReportText text) {
    return "cluster/%s can't be restored to %s%s"
        .formatted(
            topology.cluster(),
            text.words(second),
            obstacle(second.getEpochSecond()).map(": "::concat).orElse(""));
  }

  /** Its remedy. A converted set has seconds from before the cluster. */
  public String instead(Instant second, ReportText text) {
    long at = second.getEpochSecond();
    return text.instead(windows())
        + topology.shards().stream()
            .filter(it -> topology.shardsAt(at).isEmpty() && has(windowsOf(it), at))
            .findFirst()
            .map(it ->
                ". For the replica set before it became a shard, add: statefulset/%s --from REPOSITORY"
                    .formatted(it.statefulSet()))
            .orElse("");
  }

  /** What the cluster was doing in a second that no archive will make restorable. */
  public Optional<String> change(long second) {
    return topology.changes().stream()
        .filter(it -> it.seconds().has(second))
        .map(Topology.Change::what)
        .findFirst();
  }

  /** Whether each set of a second has a base backup from before it. */
  public boolean hasBaseBackupsFor(long second) {
    List<Topology.Shard> shards = topology.shardsAt(second);
    return !shards.isEmpty()
        && Stream.concat(Stream.of(saved(config).windows()), shards.stream().map(this::windowsOf))
            .allMatch(windows -> windows.stream().anyMatch(it -> it.from() <= second));
  }

  /** The present sets whose archive does not reach a second. */
  public List<String> behind(long second) {
    return present()
        .filter(name -> saved(name).windows().stream().allMatch(it -> it.to() < second))
        .toList();
  }

  /**
   * The restore tests of the present sets as one: the first that has failed, or else the oldest.
   * Empty while a set has none.
   */
  public Optional<RestoreTestResult> restoreTest() {
    Optional<RestoreTestResult> failed =
        present()
            .flatMap(name ->
                saved(name).restoreTest().stream()
                    .filter(it -> !it.fault().isEmpty())
                    .map(it ->
                        new RestoreTestResult(it.ended(), it.took(), name + ": " + it.fault())))
            .findFirst();
    return failed.isPresent() || !unverified().isEmpty()
        ? failed
        : present()
            .flatMap(name -> saved(name).restoreTest().stream())
            .min(Comparator.comparing(RestoreTestResult::ended));
  }

  /** What can be restored, and what the restore tests have said. */
  public String sentence(ReportText text) {
    List<Window> windows = windows();
    List<String> behind = behind(text.now().minus(ReportText.SILENCE).getEpochSecond());
    Optional<String> trouble =
        behind.isEmpty()
            ? change(Topology.OPEN)
            : Optional.of("there is no recent backup of " + String.join(", ", behind));
    if (windows.isEmpty()) {
      return "The cluster %s can't be restored yet: %s."
          .formatted(
              topology.cluster(),
              trouble.orElse("the backups of its replica sets have no point in time in common"));
    }
    return "The cluster %s can be restored to any point in time %s%s. %s."
        .formatted(
            topology.cluster(),
            text.words(windows.getLast()),
            trouble.map(", but not to a later time: "::concat).orElse(""),
            restoreTest()
                .map(it ->
                    it.fault().isEmpty()
                        ? "The last restore test of every replica set found identical data; the oldest ran "
                            + text.words(it.ended())
                        : "A restore test FAILED: " + it.fault())
                .orElseGet(this::whyUnverified));
  }

  private String whyUnverified() {
    List<String> due =
        unverified().stream().filter(it -> !saved(it).isRestoreTestDisabled()).toList();
    return due.isEmpty()
        ? "The restore test is disabled for " + String.join(", ", unverified())
        : "No restore test yet for " + String.join(", ", due);
  }

  private List<String> unverified() {
    return present().filter(name -> saved(name).restoreTest().isEmpty()).toList();
  }

  private Stream<String> present() {
    return Stream.concat(
        Stream.of(config),
        topology.shardsAt(Topology.OPEN).stream().map(Topology.Shard::statefulSet));
  }

  private Saved saved(String statefulSet) {
    return sets.getOrDefault(statefulSet, Saved.NOTHING);
  }

  private List<Window> windowsOf(Topology.Shard shard) {
    List<Window> own = saved(shard.statefulSet()).windows();
    return own.isEmpty() ? shard.saved() : own;
  }

  private static boolean has(List<Window> windows, long second) {
    return windows.stream().anyMatch(it -> it.has(second));
  }
}
