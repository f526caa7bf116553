package io.setkeeper.core.state;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A replica-set config, with the parts that Setkeeper decides on.
 *
 * @param setName {@code _id} of the config: the set's name, as in mongod's {@code --replSet}
 * @param version the (term, version) of the config
 * @param members 1 to 50 members, in the config's order
 * @param replicaSetId {@code settings.replicaSetId}, in hex; empty before the initiation
 * @param failover the settings that decide how long the set waits for a silent member
 */
@RecordBuilder
public record ReplicaSetConfig(
    String setName,
    ConfigVersion version,
    List<Member> members,
    Optional<String> replicaSetId,
    FailoverSettings failover)
    implements ReplicaSetConfigBuilder.With {

  public ReplicaSetConfig {
    members = List.copyOf(members);
  }

  /** A config with MongoDB's default settings. */
  public ReplicaSetConfig(
      String setName, ConfigVersion version, List<Member> members, Optional<String> replicaSetId) {
    this(setName, version, members, replicaSetId, FailoverSettings.MONGODB);
  }

  /** The config that initiates a set. */
  public static ReplicaSetConfig initial(String setName, List<Member> members) {
    return new ReplicaSetConfig(setName, new ConfigVersion(-1, 1), members, Optional.empty());
  }

  public Optional<Member> member(HostPort host) {
    for (Member member : members) {
      if (member.host().equals(host)) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  public Optional<Member> member(int id) {
    for (Member member : members) {
      if (member.id() == id) {
        return Optional.of(member);
      }
    }
    return Optional.empty();
  }

  /** The members whose votes count now. */
  public List<Member> voters() {
    List<Member> voters = new ArrayList<>(members.size());
    for (Member member : members) {
      if (member.voting()) {
        voters.add(member);
      }
    }
    return List.copyOf(voters);
  }

  /** The number of votes that elect a primary, and that acknowledge a majority write. */
  public int majority() {
    return majorityOf(voters().size());
  }

  /**
   * The smallest number of votes for which any two groups of that size share a voter: {@code
   * floor(voters / 2) + 1}.
   */
  public static int majorityOf(int voters) {
    return voters / 2 + 1;
  }

  /** The names of the horizons, sorted. mongod requires that all members have the same. */
  public Set<String> horizons() {
    return members.isEmpty() ? Set.of() : new TreeSet<>(members.getFirst().horizons().keySet());
  }

  /**
   * The seeds of a connection string: the addresses in a horizon of the members that serve clients.
   */
  public List<HostPort> seeds(String horizon) {
    return members.stream()
        .filter(m -> !m.hidden() && !m.arbiterOnly())
        .flatMap(m -> Stream.ofNullable(m.horizons().get(horizon)))
        .toList();
  }

  /** The highest {@code _id}; -1 without members. */
  public int highestId() {
    int highest = -1;
    for (Member member : members) {
      highest = Math.max(highest, member.id());
    }
    return highest;
  }

  /** This config without the members that match. */
  public ReplicaSetConfig without(Predicate<Member> gone) {
    return withMembers(members.stream().filter(gone.negate()).toList());
  }

  /** This config with these members appended. */
  public ReplicaSetConfig plus(List<Member> added) {
    List<Member> all = new ArrayList<>(members);
    all.addAll(added);
    return withMembers(all);
  }

  /** This config with one member changed. */
  public ReplicaSetConfig change(int id, UnaryOperator<Member> to) {
    return changeAll(m -> m.id() == id ? to.apply(m) : m);
  }

  /** This config with every member changed. */
  public ReplicaSetConfig changeAll(UnaryOperator<Member> to) {
    return withMembers(members.stream().map(to).toList());
  }

  /** This config with another version and the same term. */
  public ReplicaSetConfig withVersion(long number) {
    return withVersion(new ConfigVersion(version.term(), number));
  }
}
