package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.quorum.MemberNames;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The horizons that {@link Annotations#EXTERNAL} gives the members. A member keeps what the
 * annotation does not decide: horizons that it does not name, and all addresses of a member that is
 * no pod.
 */
record HorizonPlan(Snapshot snapshot, StatefulSetView.Known set, ReplicaSetConfig config) {
  static HorizonPlan of(PrimaryView view) {
    return new HorizonPlan(view.snapshot(), view.wanted(), view.config());
  }

  /** Empty unless the snapshot has the StatefulSet and a config. */
  static Optional<HorizonPlan> of(Snapshot snapshot) {
    return snapshot.statefulSet() instanceof StatefulSetView.Known set
            && snapshot.ownMongod() instanceof Mongod.InSet own
        ? Optional.of(new HorizonPlan(snapshot, set, own.config()))
        : Optional.empty();
  }

  /** The config with these horizons. It may have a {@link #fault}. */
  ReplicaSetConfig desired() {
    return set.annotations().external().isEmpty()
        ? config
        : config.withMembers(config.members().stream().map(this::desired).toList());
  }

  private Member desired(Member member) {
    return withoutRemoved(member.withHorizons(addresses(member)));
  }

  /**
   * The config to which members are added. A horizon that is to be removed has no address for them,
   * so it goes now, even if the rest of the annotation is refused.
   */
  ReplicaSetConfig beforeAddition() {
    return config.withMembers(config.members().stream().map(this::withoutRemoved).toList());
  }

  private Member withoutRemoved(Member member) {
    Map<String, HostPort> horizons = new HashMap<>(member.horizons());
    set.annotations().external().ifPresent(access -> horizons.keySet().removeIf(access::removes));
    return member.withHorizons(horizons);
  }

  /** A new member with the horizons that the set has now, and no others. */
  Member joining(Member member) {
    Map<String, HostPort> horizons = addresses(member);
    horizons.keySet().retainAll(config.horizons());
    return member.withHorizons(horizons);
  }

  private Map<String, HostPort> addresses(Member member) {
    Map<String, HostPort> horizons = new HashMap<>(member.horizons());
    ordinal(member)
        .ifPresent(ordinal ->
            patterns()
                .forEach((name, pattern) ->
                    pattern.address(ordinal).ifPresent(it -> horizons.put(name, it))));
    return horizons;
  }

  private Map<String, AddressPattern> patterns() {
    return set.annotations().external().map(it -> it.patterns(config.horizons())).orElse(Map.of());
  }

  private OptionalInt ordinal(Member member) {
    return MemberNames.ordinal(snapshot, set, member.host());
  }

  /** Why mongod would refuse the horizons of a config, with the remedy; empty if it takes them. */
  Optional<String> fault(ReplicaSetConfig next) {
    Set<String> names = new TreeSet<>();
    Map<HostPort, Member> owners = new HashMap<>();
    for (Member member : next.members()) {
      names.addAll(member.horizons().keySet());
      owners.put(member.host(), member);
    }
    for (Member member : next.members()) {
      Set<String> hosts = new HashSet<>(Set.of(member.host().host()));
      for (String name : names) {
        HostPort address = member.horizons().get(name);
        if (address == null) {
          return Optional.of(lacks(member, name));
        }
        if (!hosts.add(address.host())) {
          return Optional.of(
              "%s would have the host %s twice, and mongod tells horizons apart only by their hosts; write another host in %s, or remove a horizon there with NAME=none (the set has: %s)"
                  .formatted(
                      name(member),
                      address.host(),
                      Annotations.EXTERNAL,
                      config.horizons().isEmpty()
                          ? "no horizon"
                          : String.join(", ", config.horizons())));
        }
        Member other = owners.put(address, member);
        if (other != null) {
          return Optional.of(
              "%s and %s would both have the address %s; correct %s%s"
                  .formatted(
                      name(other),
                      name(member),
                      address,
                      Annotations.EXTERNAL,
                      ordinal(other).isEmpty() ? ", or " + removal(other) : ""));
        }
      }
    }
    return Optional.empty();
  }

  private String lacks(Member member, String horizon) {
    String needs = "every member needs an address in the horizon '%s', and ".formatted(horizon);
    if (ordinal(member).isEmpty()) {
      return needs
          + "%s is not a pod of this StatefulSet; give all members their horizons once with rs.reconfig(), or %s"
              .formatted(member.host(), removal(member));
    }
    String remedy =
        patterns().containsKey(horizon)
            ? "add it there, or write a pattern with {ordinal}"
            : suggestion();
    return needs + "%s has none for %s; %s".formatted(Annotations.EXTERNAL, name(member), remedy);
  }

  private String removal(Member member) {
    return "remove %s: %s"
        .formatted(
            member.host(),
            KubectlCommands.annotate(set, Annotations.REMOVE_MEMBERS, member.host().toString()));
  }

  /** Whether the annotation says what becomes of each horizon of the set. */
  boolean namesAll() {
    return config.horizons().stream()
        .allMatch(name ->
            patterns().containsKey(name)
                || set.annotations().external().filter(it -> it.removes(name)).isPresent());
  }

  /** The command that writes an annotation for all horizons. It changes no member's address. */
  String suggestion() {
    Map<String, AddressPattern> all = new LinkedHashMap<>(patterns());
    for (String name : config.horizons()) {
      SortedMap<Integer, HostPort> known = new TreeMap<>();
      for (Member member : config.members()) {
        ordinal(member)
            .ifPresent(ordinal ->
                Optional.ofNullable(member.horizons().get(name))
                    .ifPresent(it -> known.put(ordinal, it)));
      }
      all.putIfAbsent(name, DerivedPattern.of(known));
    }
    String value =
        all.entrySet().stream()
            .map(it -> it.getKey() + "=" + it.getValue())
            .collect(Collectors.joining(";"));
    return (all.values().stream().anyMatch(AddressPattern::isList)
            ? "add the address of each new pod to the list, in the order of the ordinals, and run: "
            : "run: ")
        + KubectlCommands.annotate(set, Annotations.EXTERNAL, value);
  }

  private String name(Member member) {
    return MemberNames.of(snapshot, member);
  }

  /**
   * The pattern that the addresses of existing members follow. It is proposed, and never applied.
   */
  private static final class DerivedPattern {
    private static final Pattern NUMBER = Pattern.compile("\\d{1,5}");

    /** A pattern that gives each of these ordinals its address; a list if they follow no other. */
    static AddressPattern of(SortedMap<Integer, HostPort> known) {
      if (known.isEmpty()) {
        return new AddressPattern(",");
      }
      return candidates(known)
          .filter(text -> text.contains("{"))
          .map(AddressPattern::new)
          .filter(pattern ->
              known.entrySet().stream()
                  .allMatch(it -> pattern.address(it.getKey()).equals(Optional.of(it.getValue()))))
          .findFirst()
          .orElseGet(() -> list(known));
    }

    /**
     * The first address, with a placeholder for a number in its host, for its port, or for both.
     */
    private static Stream<String> candidates(SortedMap<Integer, HostPort> known) {
      int ordinal = known.firstKey();
      HostPort first = known.firstEntry().getValue();
      String host = first.host();
      Stream<String> hosts =
          NUMBER
              .matcher(host)
              .results()
              .flatMap(it ->
                  placeholder(Integer.parseInt(it.group()) - ordinal, known.size())
                      .map(
                          text -> host.substring(0, it.start()) + text + host.substring(it.end())));
      List<String> ports =
          Stream.concat(
                  Stream.of(Integer.toString(first.port())),
                  placeholder(first.port() - ordinal, known.size()))
              .toList();
      return Stream.concat(hosts, Stream.of(host))
          .flatMap(it -> ports.stream().map(port -> it + ":" + port));
    }

    /** A single member is no evidence of an offset. */
    private static Stream<String> placeholder(int offset, int members) {
      if (offset == 0) {
        return Stream.of("{ordinal}");
      }
      return offset > 0 && members > 1 ? Stream.of("{" + offset + "+ordinal}") : Stream.empty();
    }

    private static AddressPattern list(SortedMap<Integer, HostPort> known) {
      return new AddressPattern(
          IntStream.rangeClosed(0, known.lastKey())
              .mapToObj(ordinal -> Objects.toString(known.get(ordinal), "") + ",")
              .collect(Collectors.joining()));
    }
  }
}
