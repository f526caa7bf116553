package io.setkeeper.simulator.invariant;

import io.setkeeper.core.invariant.Violation;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.ReplicaSetConfig;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Two configs that can both elect a primary never have disjoint majorities.
 *
 * <p>Not all committed configs in the life of a set need to share majorities: it can have one
 * voter, and later three others. Only the configs that are <em>active</em> at the same moment must
 * overlap. A config is active while a majority of its voters hold it or an older one, because these
 * voters would follow a candidate that has it. A newer committed config ends that, because a
 * majority of the old config then holds the newer one. So the exact rule is: if two configs are on
 * some volumes and active at the same moment, every majority of the one shares a member with every
 * majority of the other. This is MongoDB's own argument for its reconfig ("Design and Analysis of a
 * Logless Dynamic Reconfiguration Protocol", Schultz et al. 2021, where it is called
 * ActiveConfigsOverlap).
 *
 * <p>A config from before a recovery order can have a majority that does not include the survivor:
 * that is why the recovery was ordered. Such a config must satisfy a stronger rule: nobody is ever
 * elected under it. This can be checked exactly, because a forced config has a higher version than
 * all configs before it. So the config of every primary has at least the version of the last forced
 * one.
 *
 * <p>Emptied volumes also break the overlap, because a member without a config of the set takes the
 * first one that it receives. So the stronger rule applies as well to a config that the set's
 * record marks as replaced.
 */
public final class OverlappingMajorities {
  private static final String NAME = "overlapping-majorities";

  private final Function<HostPort, String> holderOf;
  private final Predicate<ReplicaSetConfig> recordedAsReplaced;
  private final Map<String, ReplicaSetConfig> held = new HashMap<>();
  private Optional<ReplicaSetConfig> forced = Optional.empty();

  /**
   * @param holderOf maps a member's host to the holder of its volume
   * @param recordedAsReplaced whether the state ConfigMap has a newer config
   */
  public OverlappingMajorities(
      Function<HostPort, String> holderOf, Predicate<ReplicaSetConfig> recordedAsReplaced) {
    this.holderOf = holderOf;
    this.recordedAsReplaced = recordedAsReplaced;
  }

  /** Records the new config of a volume, and checks all active configs. */
  public Optional<Violation> installed(String holder, ReplicaSetConfig config) {
    held.put(holder, config);
    List<ReplicaSetConfig> active =
        held.values().stream().distinct().filter(this::isActive).toList();
    for (int i = 0; i < active.size(); i++) {
      for (int k = 0; k < i; k++) {
        if (mayDisagree(voters(active.get(i)), voters(active.get(k)))) {
          return Optional.of(
              new Violation(
                  NAME,
                  "configs %s and %s can both elect a primary"
                      .formatted(active.get(k).version(), active.get(i).version())));
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Checks a volume that is deleted on purpose. If an active config gives its member a vote, two
   * majorities may have only this member in common, and it would forget what the first one wrote.
   */
  public Optional<Violation> deletesVolumeOf(String holder) {
    return givingVoteTo(holder)
        .map(config ->
            new Violation(
                "voters-keep-their-volumes",
                "the volume of %s is deleted, which votes in config %s"
                    .formatted(holder, config.version())));
  }

  /** Returns an active config in which the holder votes. */
  public Optional<ReplicaSetConfig> givingVoteTo(String holder) {
    return held.values().stream()
        .filter(config -> isActive(config) && voters(config).contains(holder))
        .findFirst();
  }

  /** Records that a volume was emptied or is gone. */
  public void emptied(String holder) {
    held.remove(holder);
  }

  /**
   * Records a recovery order: the set continues with this config, and with the survivor's volume
   * only.
   */
  public void recoveredFrom(String survivor, ReplicaSetConfig config) {
    forced = Optional.of(config); // its version is higher than that of any before
    held.keySet().removeIf(holder -> !holder.equals(survivor));
  }

  /** Checks the config under which a member is elected. */
  public Optional<Violation> elected(String who, ReplicaSetConfig config) {
    return isReplaced(config)
        ? Optional.of(
            new Violation(
                NAME,
                "%s is elected under config %s, which was replaced"
                    .formatted(who, config.version())))
        : Optional.empty();
  }

  private boolean isReplaced(ReplicaSetConfig config) {
    return forced
            .filter(last -> last.replicaSetId().equals(config.replicaSetId()))
            .filter(last -> config.version().version() < last.version().version())
            .isPresent()
        || recordedAsReplaced.test(config);
  }

  /** The config on a volume. */
  public Optional<ReplicaSetConfig> heldBy(String holder) {
    return Optional.ofNullable(held.get(holder));
  }

  /** The configs on all volumes, by holder. */
  public Map<String, ReplicaSetConfig> held() {
    return Map.copyOf(held);
  }

  /** Whether a majority of the config's voters hold it, which means that it is committed. */
  public boolean isHeldByMajority(ReplicaSetConfig config) {
    Set<String> voters = voters(config);
    long holding =
        voters.stream()
            .filter(voter -> heldBy(voter).filter(has -> same(has, config)).isPresent())
            .count();
    return holding >= ReplicaSetConfig.majorityOf(voters.size());
  }

  private boolean isActive(ReplicaSetConfig config) {
    if (isReplaced(config)) {
      return false; // nobody may be elected under it: elected() checks that
    }
    Set<String> voters = voters(config);
    long following =
        voters.stream()
            .filter(voter ->
                heldBy(voter)
                    .filter(has -> !has.version().isNewerThan(config.version()))
                    .isPresent())
            .count();
    return following >= ReplicaSetConfig.majorityOf(voters.size());
  }

  private static boolean same(ReplicaSetConfig one, ReplicaSetConfig other) {
    return one.version().equals(other.version()) && one.replicaSetId().equals(other.replicaSetId());
  }

  private Set<String> voters(ReplicaSetConfig config) {
    Set<String> voters = new HashSet<>();
    for (Member member : config.members()) {
      if (member.voting()) {
        voters.add(holderOf.apply(member.host()));
      }
    }
    return voters;
  }

  /**
   * Whether two majorities, one of each group, can have no member in common. Each takes as many
   * members as possible from those that the other group does not have. What both still need must
   * fit into the common members.
   */
  static boolean mayDisagree(Set<String> one, Set<String> other) {
    int common = (int) one.stream().filter(other::contains).count();
    int needsOfCommon =
        Math.max(0, ReplicaSetConfig.majorityOf(one.size()) - (one.size() - common));
    int otherNeeds =
        Math.max(0, ReplicaSetConfig.majorityOf(other.size()) - (other.size() - common));
    return needsOfCommon + otherNeeds <= common;
  }
}
