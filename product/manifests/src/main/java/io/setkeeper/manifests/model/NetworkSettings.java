package io.setkeeper.manifests.model;

import io.setkeeper.core.state.ExternalAccess;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;

/**
 * What the user says about the pods' network.
 *
 * @param ipv6 whether the user asks that mongod use IPv6, too
 * @param ipv6Cluster whether IPv6 is the first family of the cluster
 * @param ports further ports of the pods that mongod's clients may use
 * @param external the access from outside
 * @param externalType the type of the pods' Services; if empty, it follows from the pattern
 * @param memberNames the routable names of the members
 */
@RecordBuilder
public record NetworkSettings(
    boolean ipv6,
    boolean ipv6Cluster,
    List<Integer> ports,
    Optional<ExternalAccess> external,
    Optional<ExternalServices.Type> externalType,
    Optional<RoutableNames> memberNames)
    implements NetworkSettingsBuilder.With {
  /** Only the files decide. */
  public static final NetworkSettings NONE = new NetworkSettings(false, false, List.of());

  /** Copies the list. */
  public NetworkSettings {
    ports = List.copyOf(ports);
  }

  /** Settings that say nothing about access from outside. */
  public NetworkSettings(boolean ipv6, boolean ipv6Cluster, List<Integer> ports) {
    this(ipv6, ipv6Cluster, ports, Optional.empty(), Optional.empty(), Optional.empty());
  }

  /** The same settings with access from outside. */
  public NetworkSettings withExternal(
      Optional<ExternalAccess> access, Optional<ExternalServices.Type> type) {
    return with().external(access).externalType(type).build();
  }

  /** The outside names that the certificate of so many new pods needs. */
  public List<String> certificateNames(int pods) {
    return external
        .map(it -> it.certificateNames(0, pods))
        .or(() ->
            memberNames.flatMap(RoutableNames::pattern).map(it -> it.certificateNames(0, pods)))
        .orElseGet(List::of);
  }

  /** The same settings without a request for external access. */
  public NetworkSettings withoutExternal() {
    return withExternal(Optional.empty(), Optional.empty());
  }

  /** The option with which the user asks for access from outside. */
  public String externalOption() {
    return memberNames.isPresent() ? "--member-names" : "--external";
  }
}
