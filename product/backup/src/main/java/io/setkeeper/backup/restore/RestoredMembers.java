package io.setkeeper.backup.restore;

import io.setkeeper.backup.mongod.RestoredSet;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.BaseBackup;
import io.setkeeper.repository.sharding.ClusterAddresses;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The members of a restored set, and this pod's place among them, as the CLI has described them.
 * Pure.
 *
 * @param hosts the data-bearing members that are known, beginning with the first
 * @param self the member whose volume this pod has; empty if it is none of them
 */
record RestoredMembers(
    BackupSettings settings, List<HostPort> hosts, Optional<HostPort> self, RestoredSet.Use use) {

  static RestoredMembers of(BackupSettings settings) {
    List<HostPort> all = hostsIn(settings, RestoreProtocol.HOSTS);
    List<HostPort> hosts =
        all.isEmpty()
            ? Stream.concat(
                    Stream.of(settings.restoreAs()),
                    hostsIn(settings, RestoreProtocol.MEMBERS).stream())
                .toList()
            : all;
    UnaryOperator<String> key =
        settings.environment().containsKey(RestoreProtocol.STAGING)
            ? pod -> pod.substring(pod.lastIndexOf('-') + 1)
            : pod -> pod;
    Optional<HostPort> self =
        hosts.stream()
            .filter(it -> key.apply(RestoredSet.podOf(it)).equals(key.apply(settings.pod())))
            .findFirst();
    if (settings.isReadOnly()) {
      // A sharded cluster needs its primaries even for reads.
      boolean isSharded = ClusterAddresses.in(settings.environment()).isPresent();
      return new RestoredMembers(
          settings, hosts, self, isSharded ? RestoredSet.Use.OTHER : RestoredSet.Use.READ_ONLY);
    }
    return new RestoredMembers(
        settings, hosts, self, all.isEmpty() ? RestoredSet.Use.OTHER : RestoredSet.Use.SERVICE);
  }

  /** A temporary set of one electable member. */
  static RestoredMembers only(BackupSettings settings, HostPort host) {
    return new RestoredMembers(
        settings, List.of(host), Optional.of(host), RestoredSet.Use.INTERNAL);
  }

  private static List<HostPort> hostsIn(BackupSettings settings, String variable) {
    return Stream.of(settings.environment().getOrDefault(variable, "").split(",", -1))
        .filter(it -> !it.isEmpty())
        .map(HostPort::parse)
        .toList();
  }

  boolean isFirst() {
    return self.equals(Optional.of(hosts.getFirst()));
  }

  /** Whether the hosts still belong to the old replica set. */
  boolean isStaging() {
    return settings.environment().containsKey(RestoreProtocol.STAGING);
  }

  /** Whether all pods have the same target. Otherwise each takes the latest time that it finds. */
  boolean isPinned() {
    return !Boolean.parseBoolean(settings.environment().get(RestoreProtocol.LATEST));
  }

  /**
   * Whether a further member may restore its volume. One that is added or replaced later may not.
   */
  boolean mayRestore() {
    return use == RestoredSet.Use.SERVICE
        && self.isPresent()
        && settings.environment().containsKey(RestoreProtocol.ID)
        && !settings.isComplete()
        && (isPinned() || !isStaging());
  }

  /** Whether this is the first member of a new set, whose other pods may not exist yet. */
  boolean isFirstOfNewSet() {
    return isFirst() && hosts.size() > 1 && mayRestore() && !isStaging();
  }

  /** Whether the further members restore a base backup of this size. */
  boolean allRestore(long bytes) {
    return bytes >= settings.smallestRestored() || isStaging();
  }

  /** The set that is restored from a base backup of this size. */
  RestoredSet set(BaseBackup from, long bytes) {
    String restore =
        settings.environment().getOrDefault(RestoreProtocol.ID, UUID.randomUUID().toString());
    String[] above =
        settings.environment().getOrDefault(RestoreProtocol.STAGING, "0,0").split(",", 2);
    return new RestoredSet(
        restore + "/" + from.set(),
        hosts,
        allRestore(bytes) || !hostsIn(settings, RestoreProtocol.MEMBERS).isEmpty(),
        use,
        new ConfigVersion(Long.parseLong(above[0]), Long.parseLong(above[1])));
  }
}
