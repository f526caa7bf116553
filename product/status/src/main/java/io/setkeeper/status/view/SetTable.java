package io.setkeeper.status.view;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.BackupStatus;
import io.setkeeper.status.Findings;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.Symptoms;
import io.setkeeper.status.UserOutput;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.risk.MissingSafeguards;
import io.setkeeper.status.vitals.MemberVitals;
import io.setkeeper.status.vitals.SetVitals;
import io.setkeeper.system.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The table for a snapshot. Pure. */
public final class SetTable {
  private SetTable() {}

  /** The lines, with advice below the users. */
  public static List<String> render(StatusSnapshot snapshot, Colours colours, List<String> advice) {
    if (snapshot.isStopped() && snapshot.pods().isEmpty()) {
      return Problems.lines(snapshot.problems());
    }
    SetVitals vitals = snapshot.vitals();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of(
            "NAME",
            "READY",
            "STATUS",
            "RESTARTS",
            "VOLUME",
            "MEMBER",
            "VOTES",
            "LAG",
            heading("DISK", vitals.diskText()),
            heading("OPLOG", vitals.oplogText())));
    snapshot.pods().forEach(pod -> rows.add(row(snapshot, pod)));
    snapshot.status().members().stream()
        .filter(member -> member.pod().isEmpty())
        .forEach(member -> rows.add(orphan(member, snapshot.status().origin(member.host()))));
    List<String> lines =
        new ArrayList<>(Columns.aligned(rows, (word, padded) -> coloured(word, padded, colours)));
    if (!snapshot.status().whole()
        && snapshot.wanted() > 0
        && new Symptoms(snapshot).obstacle().isPresent()) {
      lines.add(colours.waiting(waiting(snapshot)));
    }
    if (snapshot.status().healthy()) {
      lines.add(colours.good(Changes.health(snapshot)));
    } else if (!snapshot.status().issues().isEmpty()) {
      lines.add(colours.waiting(Changes.health(snapshot)));
    }
    lines.addAll(Problems.lines(snapshot.status().problems()));
    snapshot.status().migration().map(MigrationStatus::lines).ifPresent(lines::addAll);
    snapshot.status().standby().ifPresent(it -> lines.add(it.title()));
    lines.addAll(vitals.buildLines());
    lines.addAll(warnings(Findings.of(snapshot).stateWarnings(), colours));
    snapshot.status().risks().lines().forEach(line -> lines.add(colours.waiting(line)));
    MissingSafeguards.line(snapshot.status().open()).ifPresent(lines::add);
    lines.addAll(UserOutput.lines(snapshot.status().users()));
    lines.addAll(advice);
    snapshot.status().backup().map(BackupStatus::lines).ifPresent(lines::addAll);
    vitals.certificate().line().ifPresent(lines::add);
    if (!snapshot.status().mongodb().toString().isEmpty()) {
      lines.add(snapshot.status().mongodb().toString());
    }
    snapshot
        .status()
        .cluster()
        .map("This set is a part of cluster/%s. Clients connect to its routers."::formatted)
        .or(snapshot::connection)
        .ifPresent(lines::add);
    return List.copyOf(lines);
  }

  /** A column without values has no heading. */
  static String heading(String name, String values) {
    return values.isEmpty() ? "" : name;
  }

  /** A line for each warning, with its remedy below it. */
  static List<String> warnings(List<Diagnostic> all, Colours colours) {
    return all.stream()
        .flatMap(it ->
            Stream.concat(
                Stream.of(colours.waiting("Warning: " + it.cause())),
                it.remedy().lines().map("  "::concat)))
        .toList();
  }

  private static String waiting(StatusSnapshot snapshot) {
    SetStatus status = snapshot.status();
    return "%s: %s"
        .formatted(
            status.set(),
            status.keeper().decision().isEmpty() ? "waiting for its pods" : status.keeper().text());
  }

  private static List<String> row(StatusSnapshot snapshot, PodInfo pod) {
    Optional<SetStatus.MemberStatus> member = snapshot.member(pod.name());
    Optional<MemberVitals> vitals = snapshot.vitals().member(pod.name());
    return List.of(
        pod.name(),
        pod.readiness(),
        pod.status(),
        Integer.toString(pod.restarts()),
        snapshot.volume(pod.name()),
        snapshot.status().isSeeding(pod.name())
            ? "SEEDING"
            : member.map(SetStatus.MemberStatus::state).orElse(""),
        member.map(m -> Integer.toString(m.votes())).orElse(""),
        member.map(m -> lag(m.lagSeconds())).orElse(""),
        vitals.map(MemberVitals::diskText).orElse(""),
        vitals.map(MemberVitals::oplogText).orElse(""));
  }

  private static List<String> orphan(SetStatus.MemberStatus member, String origin) {
    return List.of(
        member.host(),
        "",
        origin,
        "",
        "",
        member.state(),
        Integer.toString(member.votes()),
        lag(member.lagSeconds()),
        "",
        "");
  }

  private static String lag(OptionalLong seconds) {
    return seconds.isPresent() ? seconds.getAsLong() + "s" : "";
  }

  static String coloured(String word, String padded, Colours colours) {
    if (Set.of("PRIMARY", "SECONDARY", "healthy").contains(word)) {
      return colours.good(padded);
    }
    boolean bad =
        Stream.of("BackOff", "Error", "ErrImage", "DOWN", "unhealthy").anyMatch(word::contains);
    return bad ? colours.bad(padded) : padded;
  }
}
