package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.ExternalAccess;
import java.util.Locale;
import java.util.Optional;

/**
 * The value of {@link Annotations#MEMBER_NAMES}.
 *
 * <pre>
 *   PATTERN           the members' hosts in the config
 *   standby:PATTERN   Services and certificate have these names, and the members don't use them
 *   none              only the pods' DNS names
 * </pre>
 *
 * <p>Replication needs both the old and the new names while members are renamed. So a running set
 * passes through {@code standby}, in both directions.
 */
public record RoutableNames(Optional<AddressPattern> pattern, boolean isStandby) {
  public static final RoutableNames NONE = new RoutableNames(Optional.empty(), false);
  public static final String DOCS = "docs/deploy/member-names.md";

  private static final String STANDBY = "standby:";

  /**
   * Reads the value.
   *
   * @throws IllegalArgumentException with the fault and the remedy
   */
  public static RoutableNames parse(String written) {
    String text = written.strip().toLowerCase(Locale.ROOT);
    if (text.equals(ExternalAccess.NONE)) {
      return NONE;
    }
    boolean isStandby = text.startsWith(STANDBY);
    String pattern = isStandby ? text.substring(STANDBY.length()) : text;
    return new RoutableNames(Optional.of(AddressPattern.parseMemberNames(pattern)), isStandby);
  }

  /** The pattern that names the members; empty if they have their pods' DNS names. */
  public Optional<AddressPattern> inUse() {
    return pattern.filter(_ -> !isStandby);
  }

  /** The same routes, which the members don't use. */
  public RoutableNames standby() {
    return new RoutableNames(pattern, true);
  }

  @Override
  public String toString() {
    return pattern.map(it -> (isStandby ? STANDBY : "") + it).orElse(ExternalAccess.NONE);
  }
}
