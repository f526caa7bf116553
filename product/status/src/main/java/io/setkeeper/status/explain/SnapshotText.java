package io.setkeeper.status.explain;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.OpTime;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.status.problem.DisplayedState;
import io.setkeeper.system.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The short text for a snapshot. Pure. */
final class SnapshotText {
  private static final String UNKNOWN = "-";

  private SnapshotText() {}

  /**
   * The lines: StatefulSet, record, Lease, pods with each mongod's answer, and the config with its
   * members.
   */
  static List<String> lines(SetExplanation account) {
    List<String> lines = new ArrayList<>();
    lines.addAll(
        Columns.aligned(
            List.of(
                List.of(
                    "StatefulSet",
                    "%s/%s: %s%s"
                        .formatted(
                            account.namespace(),
                            account.statefulSet(),
                            StateText.of(account.snapshot().statefulSet()),
                            account.paused() ? ", paused by annotation" : "")),
                List.of("State ConfigMap", StateText.of(account.snapshot().record())),
                List.of("Lease", StateText.of(account.snapshot().lease(), account.at())))));
    if (account.snapshot().statefulSet() instanceof StatefulSetView.Known known) {
      known
          .annotations()
          .faults()
          .forEach(
              fault -> lines.add("invalid annotation: " + fault.annotation() + ": " + fault.why()));
    }
    lines.add("");
    lines.addAll(pods(account));
    lines.add("");
    lines.addAll(
        account
            .config()
            .map(config -> members(account, config))
            .orElseGet(() -> List.of("No mongod reports a config.")));
    return List.copyOf(lines);
  }

  private static List<String> pods(SetExplanation account) {
    if (account.snapshot().pods().isEmpty()) {
      return List.of("No pods.");
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("POD", "MONGOD", "ADDRESS", "ANSWER"));
    for (Pod pod : account.snapshot().pods()) {
      rows.add(
          List.of(
              pod.name(),
              StateText.of(pod),
              pod.address().orElse(UNKNOWN),
              StateText.of(account.snapshot().mongod(pod.name()))));
    }
    return Columns.aligned(rows);
  }

  private static List<String> members(SetExplanation account, ReplicaSetConfig config) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("_ID", "HOST", "POD", "STATE", "VOTES", "PRIORITY", "LAG", ""));
    List<Member> otherSite =
        Sites.of(account.snapshot(), config).map(Sites::other).orElse(List.of());
    for (Member member : config.members()) {
      Optional<PeerView> peer = account.seen().flatMap(in -> in.peer(member.id()));
      rows.add(
          List.of(
              Integer.toString(member.id()),
              member.host().toString(),
              account
                  .pod(member)
                  .map(Pod::name)
                  .orElse(otherSite.contains(member) ? "other site" : "no pod"),
              peer.map(_ -> DisplayedState.of(account.snapshot(), member).name()).orElse(UNKNOWN),
              Integer.toString(member.votes()),
              StateText.priority(member.priority()),
              peer.flatMap(p -> lag(account, p)).orElse(UNKNOWN),
              StateText.marks(member)));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "Config of %s %s%s".formatted(config.setName(), config.version(), committed(account)));
    lines.addAll(Columns.aligned(rows));
    return lines;
  }

  /** Whether the config is committed. Only a primary knows this. */
  private static String committed(SetExplanation account) {
    return account
        .seen()
        .filter(Mongod.InSet::writable)
        .map(in -> in.committed() ? ", committed" : ", not committed yet")
        .orElse("");
  }

  private static Optional<String> lag(SetExplanation account, PeerView peer) {
    return account
        .seen()
        .flatMap(in ->
            in.peers().stream()
                .filter(p -> p.healthy() && p.state() == MemberState.PRIMARY)
                .map(PeerView::applied)
                .findFirst())
        .filter(_ -> peer.healthy() && peer.applied().compareTo(OpTime.NONE) > 0)
        .map(head -> peer.applied().secondsBehind(head) + "s");
  }
}
