package io.setkeeper.status.view;

import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.sharding.ClusterDecision;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.SizeText;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.status.ClusterSet;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.Findings;
import io.setkeeper.status.RouterStatus;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.ShardStatus;
import io.setkeeper.status.UserOutput;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.risk.MissingSafeguards;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.system.Columns;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The tables for the status of a sharded cluster: its sets, routers and shards. Pure. */
public final class ClusterTable {
  private static final String NONE = "-";

  private ClusterTable() {}

  /** The lines, with advice below the users. */
  public static List<String> render(ClusterStatus status, Colours colours, List<String> advice) {
    if (status.isStopped()) {
      return Problems.lines(status.problems());
    }
    List<String> lines = new ArrayList<>(tables(status, colours));
    lines.addAll(health(status, colours));
    lines.addAll(Problems.lines(status.problems()));
    ShardStatus.all(status).forEach(it -> it.progress().ifPresent(lines::add));
    ClusterDecision next = status.routing().decision();
    if (status.healthy() && !(next instanceof ClusterDecision.Converged)) {
      lines.add("Next: %s (%s)".formatted(next.reason().what(), next.reason().why()));
    }
    // The unfinished operations follow these lines, and name an upgrade with its hold.
    status
        .routing()
        .hold()
        .filter(it -> !OperationMarks.holder(it).changesVersion())
        .ifPresent(
            it -> lines.add("No shard is added or drained until this operation finishes: " + it));
    lines.addAll(status.buildLines());
    Findings findings = Findings.of(status);
    lines.addAll(SetTable.warnings(findings.stateWarnings(), colours));
    lines.addAll(SetTable.warnings(findings.risks(), colours));
    MissingSafeguards.line(findings.open()).ifPresent(lines::add);
    lines.addAll(UserOutput.lines(status.users()));
    lines.addAll(advice);
    status.restorable(ZoneId.systemDefault()).ifPresent(lines::add);
    status.certificate().line().ifPresent(lines::add);
    status
        .snapshot()
        .known()
        .ifPresent(it ->
            lines.add(
                "%s, FCV %s, balancer %s"
                    .formatted(status.mongodb(), it.features(), status.routing().balancer())));
    status.connection().ifPresent(lines::add);
    return List.copyOf(lines);
  }

  /** The tables that have rows, with an empty line after each. */
  private static List<String> tables(ClusterStatus status, Colours colours) {
    return Stream.of(
            table(
                List.of(
                    "SET",
                    "ROLE",
                    "READY",
                    "HEALTH",
                    "PRIMARY",
                    "VERSION",
                    heading("DISK", status, SetVitals::diskText),
                    heading("OPLOG", status, SetVitals::oplogText)),
                status.sets().stream().map(ClusterTable::set),
                colours),
            table(
                List.of("ROUTER", "READY", "STATUS", "RESTARTS", "VERSION"),
                status.routers().stream().map(ClusterTable::router),
                colours),
            table(
                List.of("SHARD", "STATE", "DATA", "CHUNKS", "DATABASES"),
                ShardStatus.all(status).stream().map(ClusterTable::shard),
                colours))
        .flatMap(it -> it)
        .toList();
  }

  private static String heading(
      String name, ClusterStatus status, Function<SetVitals, String> value) {
    return SetTable.heading(
        name,
        status.sets().stream()
            .map(it -> value.apply(it.state().vitals()))
            .collect(Collectors.joining()));
  }

  private static Stream<String> table(
      List<String> head, Stream<List<String>> rows, Colours colours) {
    List<String> lines =
        Columns.aligned(
            Stream.concat(Stream.of(head), rows).toList(),
            (word, padded) -> SetTable.coloured(word, padded, colours));
    return lines.size() == 1 ? Stream.empty() : Stream.concat(lines.stream(), Stream.of(""));
  }

  private static List<String> health(ClusterStatus status, Colours colours) {
    if (status.healthy()) {
      return List.of(colours.good(healthy(status)));
    }
    return Stream.concat(
            Stream.of(colours.waiting(status.cluster() + " is not healthy")),
            status.symptoms().map("  "::concat))
        .toList();
  }

  private static List<String> set(ClusterSet set) {
    List<String> versions = set.status().mongodb().versions();
    return List.of(
        set.name(),
        set.roleLabel(),
        set.ready() + "/" + set.state().wanted(),
        set.health(),
        set.status().primary().orElse(NONE),
        versions.isEmpty() ? NONE : String.join(",", versions),
        set.state().vitals().diskText(),
        set.state().vitals().oplogText());
  }

  private static List<String> router(RouterStatus router) {
    PodInfo pod = router.pod();
    return List.of(
        pod.name(),
        pod.readiness(),
        pod.status(),
        Integer.toString(pod.restarts()),
        router.version().orElse(NONE));
  }

  private static List<String> shard(ShardStatus shard) {
    return List.of(
        shard.name()
            + shard
                .statefulSet()
                .filter(it -> !it.equals(shard.name()))
                .map(" (%s)"::formatted)
                .orElse(""),
        shard.state(),
        shard.bytes().map(SizeText::of).orElse(NONE),
        shard.listed().map(it -> Long.toString(it.chunks())).orElse(NONE),
        shard.listed().map(it -> Long.toString(it.databases().count())).orElse(NONE));
  }

  /** The line for a cluster that is healthy. It counts the shards that the routers list. */
  public static String healthy(ClusterStatus status) {
    return "%s is healthy: %s, %s"
        .formatted(
            status.cluster(),
            Plural.of(status.routing().listedShards().orElseThrow(), "shard"),
            Plural.of(status.routers().size(), "router"));
  }

  /** The text of {@code explain}. */
  public static List<String> explanation(ClusterStatus status, RuntimeTarget runtime) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Sharded cluster %s of %s, at %s"
            .formatted(
                status.cluster().name(), runtime, status.at().truncatedTo(ChronoUnit.SECONDS)));
    lines.add("");
    lines.addAll(tables(status, Colours.NONE));
    lines.add(
        "The sidecars of each set (details: %s):"
            .formatted(status.routing().command("explain", "NAME")));
    for (ClusterSet set : status.sets()) {
      SetStatus.SidecarStatus next = set.status().keeper();
      lines.add("  %s: %s (%s)".formatted(set.name(), next.decision(), next.reason()));
    }
    if (status.snapshot().known().isPresent()) {
      lines.add("The coordinator, for each shard:");
      for (ShardStatus shard : ShardStatus.all(status)) {
        lines.add(
            "  %s: %s (%s)"
                .formatted(
                    shard.name(), shard.next().reason().what(), shard.next().reason().why()));
        shard.left().ifPresent(it -> lines.add("    left: " + it));
      }
    }
    lines.add("Balancer: " + status.routing().balancer());
    status.routing().hold().ifPresent(it -> lines.add("Operation in progress: " + it));
    lines.add("");
    Reason next = status.routing().decision().reason();
    lines.add(
        "Next, by %s: %s"
            .formatted(
                status
                    .coordinator()
                    .map("the sidecar of "::concat)
                    .orElse("nobody (no primary of the config servers answers)"),
                next.what()));
    lines.add("  because %s [%s]".formatted(next.why(), next.rule()));
    lines.add("Nothing was changed.");
    return List.copyOf(lines);
  }
}
