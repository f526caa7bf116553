package io.setkeeper.core.invariant;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * No {@code _id} is used twice. MongoDB's safety rules don't see a change of voters if one member
 * is removed and another is added under the same {@code _id}.
 *
 * <p>In detail: a reconfig <em>assigns</em> an {@code _id} to a member if the config that it
 * changes does not have that member under this {@code _id}.
 *
 * <ul>
 *   <li>An {@code _id} that was in a committed config, and is missing from a later committed one,
 *       is never assigned again.
 *   <li>An {@code _id} of a committed config is assigned only to the pod that has it (a rename).
 *   <li>An {@code _id} that was only in an uncommitted config, which no other config followed, does
 *       not count as used.
 *   <li>A member that keeps its {@code _id} is not assigned one. A sidecar that was suspended can
 *       ask for a change of an old config, but mongod's compare-and-set refuses it.
 * </ul>
 */
public final class IdsUsedOnce {
  private static final String NAME = "ids-used-once";

  private final Function<HostPort, String> holderOf;
  private final Map<Integer, String> used = new HashMap<>();
  private final Set<Integer> retired = new HashSet<>();
  private String set = "";

  /**
   * @param holderOf maps a member's host to its pod
   */
  public IdsUsedOnce(Function<HostPort, String> holderOf) {
    this.holderOf = holderOf;
  }

  /** Records a committed config. The config of another set starts a new history. */
  public void committed(ReplicaSetConfig config) {
    String id = config.replicaSetId().orElse("");
    if (!id.equals(set)) {
      set = id;
      used.clear();
      retired.clear();
    }
    used.keySet().stream().filter(known -> config.member(known).isEmpty()).forEach(retired::add);
    for (Member member : config.members()) {
      used.putIfAbsent(member.id(), holderOf.apply(member.host()));
    }
  }

  /** Checks the request for a reconfig. */
  public Optional<Violation> asked(ReplicaSetConfig from, ReplicaSetConfig to) {
    for (Member member : to.members()) {
      String pod = holderOf.apply(member.host());
      boolean keepsIt =
          from.member(member.id())
              .filter(before -> holderOf.apply(before.host()).equals(pod))
              .isPresent();
      String before = used.getOrDefault(member.id(), pod);
      if (!keepsIt && retired.contains(member.id())) {
        return Optional.of(
            new Violation(
                NAME,
                "_id %d is given to %s, and was another member's"
                    .formatted(member.id(), member.host())));
      }
      if (!keepsIt && !before.equals(pod)) {
        return Optional.of(
            new Violation(
                NAME, "_id %d goes from %s to %s".formatted(member.id(), before, member.host())));
      }
    }
    return Optional.empty();
  }
}
