package io.setkeeper.core.reconcile;

import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.HostPort;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The pattern that the addresses of existing members follow. It is proposed, and never applied. */
final class DerivedPattern {
  private static final Pattern NUMBER = Pattern.compile("\\d{1,5}");

  private DerivedPattern() {}

  /** A pattern that gives each of these ordinals its address; a list if they follow no other. */
  static AddressPattern of(SortedMap<Integer, HostPort> known) {
    if (known.isEmpty()) {
      return new AddressPattern(",");
    }
    return candidates(known)
        .filter(text -> text.contains("{"))
        .map(AddressPattern::new)
        .filter(
            pattern ->
                known.entrySet().stream()
                    .allMatch(
                        it -> pattern.address(it.getKey()).equals(Optional.of(it.getValue()))))
        .findFirst()
        .orElseGet(() -> list(known));
  }

  /** The first address, with a placeholder for a number in its host, for its port, or for both. */
  private static Stream<String> candidates(SortedMap<Integer, HostPort> known) {
    int ordinal = known.firstKey();
    HostPort first = known.firstEntry().getValue();
    String host = first.host();
    Stream<String> hosts =
        NUMBER
            .matcher(host)
            .results()
            .flatMap(
                it ->
                    placeholder(Integer.parseInt(it.group()) - ordinal, known.size())
                        .map(
                            text ->
                                host.substring(0, it.start()) + text + host.substring(it.end())));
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
