package io.setkeeper.operations.sharding.convert;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.sharding.Conversion;
import io.setkeeper.core.plan.sharding.ConversionStep;
import io.setkeeper.core.sharding.ClusterReconciler;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.Routing;
import io.setkeeper.status.SetStatus;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far a conversion has come, by what the set and the cluster show. Pure.
 *
 * @param certificate empty for a set without TLS
 * @param cluster empty until config servers and routers exist
 */
record ObservedConversion(
    ObservedSet set,
    ConversionManifests wanted,
    Optional<ClusterCertificate> certificate,
    Optional<ClusterStatus> cluster) {
  Conversion forPlan() {
    return new Conversion(
        Stream.of(ConversionStep.values()).filter(this::isDone).collect(Collectors.toSet()),
        cluster.flatMap(this::partsLack),
        cluster.flatMap(this::notAdded),
        cluster.flatMap(_ -> usersLack()));
  }

  boolean isDone(ConversionStep step) {
    return switch (step) {
      case BEGIN -> set.annotation(Annotations.CONVERSION).isPresent();
      case EXTEND_CERTIFICATE -> certificate.stream().allMatch(ClusterCertificate::coversAll);
      case CREATE_PARTS -> cluster.isPresent();
      case GIVE_ROLE -> wanted.template().role().isPresent() && set.view().cluster().isPresent();
      case ADMIT ->
          cluster
              .filter(it ->
                  !it.routing()
                      .hold()
                      .equals(Optional.of(ConversionManifests.hold(set.view().name()))))
              .isPresent();
      case MOVE_USERS -> isDone(ConversionStep.GIVE_ROLE) && !isDone(ConversionStep.BEGIN);
    };
  }

  /** The config servers, once they exist. */
  ShardedCluster.Part config() {
    return cluster.orElseThrow().cluster().parts(ClusterRole.CONFIG).getFirst();
  }

  /** The versions of the config servers and routers that answer. */
  List<String> versionsOfParts() {
    return cluster.stream()
        .flatMap(it ->
            Stream.concat(
                configStatus().mongodb().versions().stream(),
                it.routers().stream().flatMap(router -> router.version().stream())))
        .toList();
  }

  private SetStatus configStatus() {
    return cluster.orElseThrow().set(config().name()).orElseThrow().status();
  }

  private Optional<String> partsLack(ClusterStatus status) {
    Routing routing = status.routing();
    Optional<String> fault =
        Stream.concat(configStatus().problems().stream(), routing.podProblems().stream())
            .filter(Diagnostic::lasting)
            .findFirst()
            .map(it -> it.object() + ": " + it.cause());
    if (!configStatus().healthy()) {
      return fault.or(() -> Optional.of(config().name() + ": " + configStatus().obstacle()));
    }
    return routing.servingRouters() < routing.wantedRouters()
        ? fault.or(() ->
            Optional.of(
                "%d of %d routers answer"
                    .formatted(routing.servingRouters(), routing.wantedRouters())))
        : Optional.empty();
  }

  private Optional<String> notAdded(ClusterStatus status) {
    String name = set.view().name();
    return status.snapshot().shard(name).isPresent()
        ? Optional.empty()
        : Optional.of(ClusterReconciler.decide(status.snapshot(), name).reason().why());
  }

  /** The declarations that the config servers have. */
  UserAnnotations movedUsers() {
    return UserAnnotations.of(Fields.strings(config().statefulSet(), "metadata", "annotations"));
  }

  private Optional<String> usersLack() {
    List<UserStatus> users = configStatus().users();
    if (users.isEmpty() && !movedUsers().declarations().isEmpty()) {
      return Optional.of("the config servers have not reported their users");
    }
    return users.stream()
        .filter(
            it -> it.state() == UserStatus.State.PENDING || it.state() == UserStatus.State.PROBLEM)
        .findFirst()
        .map(UserStatus::text);
  }
}
