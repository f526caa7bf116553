package io.setkeeper.core.quorum;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.Optional;
import java.util.OptionalInt;

/** The mapping from a member's host to its pod's name. */
public final class MemberNames {
  private MemberNames() {}

  /**
   * The ordinal of a host that is a pod of this StatefulSet; empty for every other host. The first
   * label of the name is not enough: {@code mongo-3.example.com} may be a machine, or a pod in
   * another namespace, that a person added.
   */
  public static OptionalInt ordinal(
      Snapshot snapshot, StatefulSetView.Known wanted, HostPort host) {
    OptionalInt inCluster =
        isNamedLikeOurs(snapshot, host) ? wanted.ordinalOf(host) : OptionalInt.empty();
    return inCluster.isPresent()
        ? inCluster
        : wanted
            .annotations()
            .memberNames()
            .filter(_ -> snapshot.join().filter(it -> it.seeds().contains(host)).isEmpty())
            .map(it -> it.ordinalOf(host, wanted.firstOrdinal()))
            .orElseGet(OptionalInt::empty);
  }

  /**
   * The name of the pod that a host is or was. The first label counts for a host of another domain
   * too, because volumes may have moved. It does not while the set joins a source or has a standby,
   * whose pods may have the same names.
   */
  public static Optional<String> presumedPod(Snapshot snapshot, HostPort host) {
    if (snapshot.statefulSet() instanceof StatefulSetView.Known set) {
      OptionalInt ordinal = ordinal(snapshot, set, host);
      if (ordinal.isPresent()) {
        return Optional.of(set.name() + "-" + ordinal.getAsInt());
      }
    }
    return snapshot
        .pod(host)
        .map(Pod::name)
        .or(() -> Optional.of(host.host().split("\\.", 2)[0]).filter(_ -> !isShared(snapshot)));
  }

  private static boolean isShared(Snapshot snapshot) {
    return snapshot.join().isPresent()
        || snapshot.mongods().values().stream()
            .anyMatch(it -> it instanceof Mongod.InSet in && SiteRole.isUsedIn(in.config()));
  }

  /** The ordinal of the {@link #presumedPod}. */
  public static OptionalInt presumedOrdinal(
      Snapshot snapshot, StatefulSetView.Known set, HostPort host) {
    return presumedPod(snapshot, host)
        .map(pod -> set.ordinalOf(new HostPort(pod, host.port())))
        .orElseGet(OptionalInt::empty);
  }

  /** The name of a member for a person: its pod's name if it is a pod, or else its host. */
  public static String of(Snapshot snapshot, Member member) {
    return snapshot.pod(member.host()).map(Pod::name).orElseGet(() -> member.host().toString());
  }

  /** Whether the member is the pod with this name. The pod need not exist any more. */
  public static boolean isPod(Snapshot snapshot, Member member, String name) {
    return presumedPod(snapshot, member.host()).filter(name::equals).isPresent();
  }

  /**
   * Whether the host has the domain of this sidecar's pod, in full or shortened as pods may write
   * it.
   */
  private static boolean isNamedLikeOurs(Snapshot snapshot, HostPort host) {
    Optional<Pod> self = snapshot.selfPod();
    int domain = host.host().indexOf('.') + 1;
    return domain > 0
        && self.isPresent()
        && self.get().clusterHost().port() == host.port()
        && begins(self.get().clusterHost().host(), host.host(), domain);
  }

  /** Whether the pod's domain is equal to the other host's domain, or continues after it. */
  private static boolean begins(String ours, String other, int domain) {
    int begin = ours.indexOf('.') + 1;
    int end = begin + other.length() - domain;
    return begin > 0
        && ours.regionMatches(begin, other, domain, other.length() - domain)
        && (end == ours.length() || ours.charAt(end) == '.');
  }
}
