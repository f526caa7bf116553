package io.setkeeper.simulator.mongod;

import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules that mongod applies to horizons (measured with 8.0). The checks return null if nothing
 * is wrong.
 */
final class HorizonRules {
  private HorizonRules() {}

  /** What mongod refuses when it reads a member. */
  static @Nullable String wrongMember(Member member) {
    if (member.horizons().isEmpty()) {
      return null;
    }
    if (member.horizons().containsKey("__default") || member.horizons().containsKey("")) {
      return "The name of a horizon is reserved or empty";
    }
    long hosts = addresses(member).map(HostPort::host).distinct().count();
    return hosts > member.horizons().size() ? null : "Duplicate horizon member found";
  }

  /** What it refuses when it compares the members. */
  static @Nullable String wrongWhole(List<Member> members) {
    if (members.stream().map(m -> m.horizons().keySet()).distinct().count() > 1) {
      return "Saw a replica set member with a different horizon mapping";
    }
    if (members.stream()
        .flatMap(m -> m.horizons().values().stream())
        .anyMatch(it -> it.host().matches("[0-9.]+"))) {
      return "Found split horizon configuration using IP address";
    }
    List<HostPort> all = members.stream().flatMap(HorizonRules::addresses).toList();
    return Set.copyOf(all).size() == all.size()
        ? null
        : "Hostnames are not unique across all horizons";
  }

  private static Stream<HostPort> addresses(Member member) {
    return Stream.concat(Stream.of(member.host()), member.horizons().values().stream());
  }
}
