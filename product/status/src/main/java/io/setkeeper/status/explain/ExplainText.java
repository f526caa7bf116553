package io.setkeeper.status.explain;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.reconcile.DesiredMembers;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.status.UserOutput;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** The text output of {@code explain}. Pure. */
public final class ExplainText {
  private static final String INDENT = "  ";

  private ExplainText() {}

  /** The lines, without line ends. */
  public static List<String> lines(SetExplanation account) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Replica set %s of %s, at %s"
            .formatted(
                account.setName(),
                account.runtime(),
                account.at().truncatedTo(ChronoUnit.SECONDS)));
    lines.addAll(SnapshotText.lines(account));
    lines.add("");
    lines.addAll(wanted(account));
    lines.addAll(UserOutput.lines(UserStatus.of(account.snapshot().users())));
    lines.addAll(warnings(account));
    lines.add("");
    lines.addAll(next(account));
    return List.copyOf(lines);
  }

  private static List<String> wanted(SetExplanation account) {
    return account
        .explanation()
        .endState()
        .map(end -> wanted(account, end))
        .orElseGet(
            () -> List.of("Desired: unknown, because no reachable mongod is in a replica set."));
  }

  private static List<String> wanted(SetExplanation account, DesiredMembers end) {
    long votes = end.members().stream().filter(wanted -> wanted.member().votes() > 0).count();
    String sum =
        "Desired: %s, %s"
            .formatted(Plural.of(end.members().size(), "member"), Plural.of(votes, "vote"));
    if (account.explanation().toTheEnd().isEmpty()) {
      return List.of(sum + ", as in the current config.");
    }
    List<String> lines = new ArrayList<>(List.of(sum + ". The remaining changes:"));
    account.explanation().toTheEnd().forEach(change -> lines.add(INDENT + change));
    end.members().stream()
        .filter(DesiredMembers.Wanted::isUnmanaged)
        .forEach(wanted -> lines.add(INDENT + wanted.member().host() + " is " + wanted.why()));
    return List.copyOf(lines);
  }

  private static List<String> warnings(SetExplanation account) {
    List<Member> fleeting =
        account.config().map(ReplicaSetConfig::members).orElse(List.of()).stream()
            .filter(account::isNamedByAddress)
            .toList();
    return fleeting.isEmpty()
        ? List.of()
        : List.of(
            "",
            "WARNING: the config identifies %s by pod IP. A pod that is replaced gets a new IP:"
                    .formatted(Plural.of(fleeting.size(), "member"))
                + " change each member's host to its pod's DNS name before a majority becomes"
                + " unreachable.",
            INDENT
                + "Setkeeper's sidecars do this automatically. If the pods run another sidecar,"
                + " do it before you switch, with rs.reconfig, one member at a time.");
  }

  private static List<String> next(SetExplanation account) {
    List<String> lines = new ArrayList<>();
    if (account.paused()) {
      lines.add("Paused by annotation: no sidecar changes anything. Without the annotation:");
    }
    lines.add(
        "Next, by %s: %s"
            .formatted(
                account.sidecar().map("the sidecar of "::concat).orElse("nobody (there is no pod)"),
                account.reason().what()));
    lines.add(
        INDENT + "because %s [%s]".formatted(account.reason().why(), account.reason().rule()));
    lines.add(
        account.explanation().diff().isEmpty()
            ? "Config: unchanged."
            : "Config changes of this step:");
    account.explanation().diff().forEach(change -> lines.add(INDENT + change));
    account.before().ifPresent(before -> lines.add("Quorum: " + quorum(account, before)));
    lines.add("Nothing was changed.");
    return lines;
  }

  private static String quorum(SetExplanation account, Quorum before) {
    return account
        .after()
        .map(after -> "before: %s; after: %s".formatted(before, after))
        .orElse(before + "; unchanged by this step");
  }
}
