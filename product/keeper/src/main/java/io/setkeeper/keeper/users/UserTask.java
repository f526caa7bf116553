package io.setkeeper.keeper.users;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.join.SourcePrimary;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.mongodb.connection.SetAddress;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that the work on users takes from a snapshot. When it changes, the users are read again.
 *
 * @param term the election term of the primary
 * @param source the primary of a migration's source; empty if this pod's mongod is primary
 */
public record UserTask(
    UserAnnotations annotations,
    long term,
    SetAddress address,
    Optional<HostPort> source,
    boolean isStandby) {
  private static final int SEEDS = 3;

  /**
   * The task; empty unless this sidecar manages the primary of a set that declares users.
   *
   * <p>The seeds are the first three pods, whether they exist or not, so scaling never changes a
   * connection string. Their names come from this sidecar's own StatefulSet and not from the
   * config, which a copied volume brings along from its original.
   */
  public static Optional<UserTask> of(Snapshot snapshot, SetScope scope, boolean tls) {
    Optional<SourcePrimary> source = SourcePrimary.managedBy(snapshot);
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set
        && !set.users().isAbsent()
        && source.<Mongod>map(SourcePrimary::answer).orElse(snapshot.ownMongod())
            instanceof Mongod.InSet own
        && own.writable())) {
      return Optional.empty();
    }
    boolean sharded = own.compatibility().filter(Compatibility::sharded).isPresent();
    List<String> seeds =
        IntStream.range(0, sharded ? 0 : SEEDS)
            .mapToObj(i -> scope.host(set.name() + "-" + (set.firstOrdinal() + i)).toString())
            .toList();
    List<String> outside =
        ExternalAccess.mainHorizon(own.config(), set.annotations().external())
            .map(it -> own.config().seeds(it).stream())
            .orElseGet(() -> routableSeeds(set).filter(_ -> tls))
            .limit(SEEDS)
            .map(HostPort::toString)
            .toList();
    String primary =
        "%s-primary.%s.svc.%s".formatted(set.name(), scope.namespace(), scope.domain());
    return Optional.of(
        new UserTask(
            set.users(),
            own.term(),
            new SetAddress(own.config().setName(), seeds, primary, scope.port(), outside, tls),
            source.map(SourcePrimary::address),
            !Situation.of(snapshot).changesUsers()));
  }

  private static Stream<HostPort> routableSeeds(StatefulSetView.Known set) {
    return set.annotations().memberNames().stream()
        .flatMap(
            names -> IntStream.range(0, SEEDS).mapToObj(i -> names.address(set.firstOrdinal() + i)))
        .flatMap(Optional::stream);
  }

  /**
   * The task of config servers, whose clients connect to these routers; none are known just after
   * an election.
   */
  public UserTask through(List<HostPort> routers, List<HostPort> external) {
    return new UserTask(
        annotations,
        term,
        routers.isEmpty()
            ? address.withoutSeeds()
            : SetAddress.ofRouters(routers, external, address.tls()),
        source,
        isStandby);
  }
}
