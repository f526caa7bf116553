package io.setkeeper.status.view;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Plural;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.status.SetStatus;
import io.setkeeper.status.StatusSnapshot;
import io.setkeeper.status.Symptoms;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.problem.Problems;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.standby.StandbyStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The changes between two snapshots, one line each, for logs and pipes. Pure. */
public final class Changes {
  private Changes() {}

  /** The lines; none if no change is worth a line. */
  public static List<String> between(StatusSnapshot before, StatusSnapshot now) {
    List<String> lines = new ArrayList<>();
    now.pvcs().entrySet().stream()
        .sorted(java.util.Map.Entry.comparingByKey())
        .filter(pvc -> !pvc.getValue().equals(before.pvcs().get(pvc.getKey())))
        .forEach(pvc ->
            lines.add("persistentvolumeclaim/%s %s".formatted(pvc.getKey(), pvc.getValue())));
    now.pods().forEach(pod -> pod(before, pod).ifPresent(lines::add));
    before.pods().stream()
        .filter(pod -> find(now, pod.name()).isEmpty())
        .forEach(pod -> lines.add("pod/%s gone".formatted(pod.name())));
    members(before.status(), now.status(), lines);
    if (!now.status().keeper().decision().isEmpty()
        && !now.status().whole()
        && !now.status().keeper().equals(before.status().keeper())) {
      lines.add("%s: %s".formatted(now.status().set(), now.status().keeper().text()));
    }
    now.status().syncs().stream()
        .filter(it -> !before.status().syncs().contains(it))
        .forEach(it -> lines.add(now.status().set() + ": " + it.text()));
    lines.addAll(health(before, now));
    now.status()
        .migration()
        .filter(it ->
            !before
                .status()
                .migration()
                .map(MigrationStatus::stage)
                .equals(Optional.of(it.stage())))
        .ifPresent(it -> lines.addAll(it.lines()));
    now.status()
        .standby()
        .filter(it ->
            !before
                .status()
                .standby()
                .map(StandbyStatus::summary)
                .equals(Optional.of(it.summary())))
        .ifPresent(it -> lines.add(it.title()));
    lines.addAll(problems(before, now));
    lines.addAll(SetTable.warnings(newWarnings(before, now), Colours.NONE));
    return List.copyOf(lines);
  }

  private static List<Diagnostic> newWarnings(StatusSnapshot before, StatusSnapshot now) {
    return now.operationalWarnings().stream()
        .filter(it -> before.operationalWarnings().stream().noneMatch(known -> repeats(it, known)))
        .toList();
  }

  /**
   * The figures in most warnings change all the time, so only a few are compared by their cause.
   */
  private static boolean repeats(Diagnostic warning, Diagnostic known) {
    return warning.is(
            StatusCode.MAINTENANCE_FAILED,
            StatusCode.CA_SWITCH_PENDING,
            StatusCode.STANDBY_DISCONNECTED,
            StatusCode.CERTIFICATE_NOT_ACTIVATED)
        ? warning.is(known.code()) && withoutFigures(warning).equals(withoutFigures(known))
        : warning.is(known.code()) && warning.object().equals(known.object());
  }

  private static String withoutFigures(Diagnostic warning) {
    return warning.object() + warning.cause().replaceAll("\\d", "");
  }

  /** The texts for problems that are new. */
  static List<String> problems(StatusSnapshot before, StatusSnapshot now) {
    List<Diagnostic> known = Problems.grouped(before.status().problems());
    return Problems.grouped(now.status().problems()).stream()
        .filter(text -> known.stream().noneMatch(k -> k.cause().equals(text.cause())))
        .flatMap(text -> text.lines().stream())
        .toList();
  }

  /** The lines about a change of the set's health, with the connection string. */
  static List<String> health(StatusSnapshot before, StatusSnapshot now) {
    // A member's lag changes all the time, so it is reported once.
    boolean changed =
        now.status().healthy() != before.status().healthy()
            || (now.status().whole() && !before.status().whole());
    return changed
        ? Stream.concat(
                Stream.of(health(now)),
                now.connection().filter(_ -> now.status().healthy()).stream())
            .toList()
        : List.of();
  }

  private static Optional<String> pod(StatusSnapshot before, PodInfo pod) {
    String now = words(pod);
    return find(before, pod.name()).map(Changes::words).filter(now::equals).isPresent()
        ? Optional.empty()
        : Optional.of(line(pod));
  }

  /** The line about a pod. */
  public static String line(PodInfo pod) {
    return "pod/%s %s".formatted(pod.name(), words(pod));
  }

  private static String words(PodInfo pod) {
    String restarts = pod.restarts() == 0 ? "" : " (restarts: %d)".formatted(pod.restarts());
    return pod.readiness() + " " + pod.status() + restarts;
  }

  static Optional<PodInfo> find(StatusSnapshot snapshot, String pod) {
    return snapshot.pods().stream().filter(p -> p.name().equals(pod)).findFirst();
  }

  private static void members(SetStatus before, SetStatus now, List<String> lines) {
    for (SetStatus.MemberStatus member : now.members()) {
      Optional<String> was = state(before, member.id());
      if (was.filter(words(member)::equals).isEmpty()) {
        lines.add("%s: %s %s".formatted(now.set(), name(member), words(member)));
      }
    }
    for (SetStatus.MemberStatus member : before.members()) {
      if (!now.members().isEmpty() && state(now, member.id()).isEmpty()) {
        lines.add("%s: %s is no longer a member".formatted(now.set(), name(member)));
      }
    }
  }

  private static Optional<String> state(SetStatus status, int id) {
    return status.members().stream()
        .filter(member -> member.id() == id)
        .map(Changes::words)
        .findFirst();
  }

  private static String words(SetStatus.MemberStatus member) {
    return member.state() + (member.votes() == 0 ? ", without vote" : "");
  }

  private static String name(SetStatus.MemberStatus member) {
    return member.pod().orElse(member.host());
  }

  /** The line about the set's health. */
  static String health(StatusSnapshot snapshot) {
    SetStatus status = snapshot.status();
    if (!status.healthy()) {
      List<String> left = new Symptoms(snapshot).issues();
      String issues = left.isEmpty() ? "" : ": " + String.join("; ", left);
      return "%s is not healthy%s".formatted(status.set(), issues);
    }
    return "%s is healthy: %s, %s, primary %s, config version %d"
        .formatted(
            status.set(),
            Plural.of(status.siteMembers().size(), "member"),
            Plural.of(
                status.siteMembers().stream().mapToInt(SetStatus.MemberStatus::votes).sum(),
                "vote"),
            status.primaryName().orElse("none"),
            status.config().map(v -> v.version()).orElse(0L));
  }
}
