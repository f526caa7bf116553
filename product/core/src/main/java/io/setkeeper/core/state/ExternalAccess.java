package io.setkeeper.core.state;

import io.setkeeper.core.keys.Annotations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The value of {@link Annotations#EXTERNAL}: the horizons that the members should have.
 *
 * <pre>
 *   PATTERN                   the set's only horizon, or else the one named "external"
 *   office=PATTERN;vpn=none   horizons by name; "none" removes one
 *   none                      removes all horizons
 * </pre>
 *
 * <p>A horizon that the value does not name stays as it is.
 */
public record ExternalAccess(List<Horizon> horizons) {
  /** The word that removes horizons. */
  public static final String NONE = "none";

  /** The name of a new horizon that the annotation gives no name. */
  public static final String DEFAULT_NAME = "external";

  /**
   * One part of the value.
   *
   * @param pattern empty if the horizon is to be removed
   */
  public record Horizon(Optional<String> name, Optional<AddressPattern> pattern) {
    @Override
    public String toString() {
      return name.map(it -> it + "=").orElse("") + pattern.map(AddressPattern::text).orElse(NONE);
    }
  }

  public ExternalAccess {
    horizons = List.copyOf(horizons);
  }

  /**
   * Reads the annotation's value.
   *
   * @throws IllegalArgumentException with the fault and the remedy
   */
  public static ExternalAccess parse(String text) {
    List<Horizon> horizons =
        Stream.of(text.split(";", -1))
            .filter(it -> !it.isBlank())
            .map(ExternalAccess::horizon)
            .toList();
    if (horizons.isEmpty()) {
      throw new IllegalArgumentException(
          "it is empty; write a pattern such as mongo-{ordinal}.db.example.org:27017, or none to"
              + " remove the horizons");
    }
    if (horizons.size() > 1
        && horizons.stream().flatMap(it -> it.name().stream()).distinct().count()
            < horizons.size()) {
      throw new IllegalArgumentException(
          "each of several horizons needs its own name; write NAME=PATTERN;NAME=PATTERN");
    }
    return new ExternalAccess(horizons);
  }

  private static Horizon horizon(String text) {
    // A pasted connection string has '=' in its options.
    int equals = text.contains("://") ? -1 : text.lastIndexOf('=');
    Optional<String> name =
        equals < 0 ? Optional.empty() : Optional.of(text.substring(0, equals).strip());
    if (name.filter(it -> it.isEmpty() || it.equals("__default") || it.contains("=")).isPresent()) {
      throw new IllegalArgumentException(
          "'%s' can't be the name of a horizon; write NAME=PATTERN, with ';' between horizons"
              .formatted(name.get()));
    }
    String pattern = text.substring(equals + 1).strip();
    return new Horizon(
        name,
        pattern.equalsIgnoreCase(NONE)
            ? Optional.empty()
            : Optional.of(AddressPattern.parse(pattern)));
  }

  /** The first pattern, which the Services and the connection string follow; empty for "none". */
  public Optional<AddressPattern> pattern() {
    return horizons.stream().flatMap(it -> it.pattern().stream()).findFirst();
  }

  /** The names that the members' certificate needs for all horizons. */
  public List<String> certificateNames(int firstOrdinal, int replicas) {
    return horizons.stream()
        .flatMap(it -> it.pattern().stream())
        .flatMap(it -> it.certificateNames(firstOrdinal, replicas).stream())
        .distinct()
        .toList();
  }

  /** The patterns by the names of their horizons, in their order, for a set with these horizons. */
  public Map<String, AddressPattern> patterns(Set<String> present) {
    String unnamed = present.size() == 1 ? present.iterator().next() : DEFAULT_NAME;
    Map<String, AddressPattern> patterns = new LinkedHashMap<>();
    horizons.forEach(it -> it.pattern().ifPresent(p -> patterns.put(it.name().orElse(unnamed), p)));
    return patterns;
  }

  /** Whether all horizons are to be removed. */
  public boolean removesAll() {
    return horizons.stream().anyMatch(it -> it.pattern().isEmpty() && it.name().isEmpty());
  }

  /** Whether the horizon with this name is to be removed. */
  public boolean removes(String name) {
    return horizons.stream()
        .anyMatch(it -> it.pattern().isEmpty() && it.name().orElse(name).equals(name));
  }

  /**
   * The horizon that a connection string uses by default: the annotation's first that the config
   * has, or else the config's first. Empty if the config has none.
   */
  public static Optional<String> mainHorizon(
      ReplicaSetConfig config, Optional<ExternalAccess> annotation) {
    Set<String> present = config.horizons();
    return Stream.concat(
            annotation.stream().flatMap(it -> it.patterns(present).keySet().stream()),
            present.stream())
        .filter(present::contains)
        .findFirst();
  }

  @Override
  public String toString() {
    return horizons.stream().map(Horizon::toString).collect(Collectors.joining(";"));
  }
}
