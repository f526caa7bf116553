package io.setkeeper.engine.cluster;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.ClusterReason;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationKind;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.mongodb.ClusterRegistry;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The StatefulSets that an operation changes together: a replica set, or a sharded cluster.
 *
 * @param first the replica set, or the config servers
 */
public record DeploymentTarget(OperationTarget first, Optional<ClusterTarget> cluster) {

  /** The target of a command for a replica set. A part of a sharded cluster is refused. */
  public static DeploymentTarget of(OperationTarget set, OperationKind kind, String command) {
    ClusterTarget.refusePart(set, ClusterReason.ONLY_TOGETHER, command);
    OperationGuard.of(set).admit(kind, command);
    return new DeploymentTarget(set, Optional.empty());
  }

  /** The target for a sharded cluster. An unfinished conversion is refused. */
  public static DeploymentTarget of(ClusterTarget cluster) {
    cluster.refuseHalfConverted();
    return new DeploymentTarget(cluster.config(), Optional.of(cluster));
  }

  /** The name of the StatefulSet, or of the sharded cluster. */
  public String name() {
    return cluster.map(it -> it.cluster().name()).orElse(first.set().name());
  }

  /** Reads the StatefulSets, beginning with {@link #first}. */
  public List<OperationTarget> all() {
    return cluster.map(it -> it.parts().stream().map(this::target).toList()).orElse(List.of(first));
  }

  /** Routers have no sidecar with credentials, and accept those of the config servers. */
  private OperationTarget target(ShardedCluster.Part part) {
    Supplier<MongodAccess> access =
        part.role() == ClusterRole.ROUTER ? first::access : first.login();
    return new OperationTarget(first.kube(), first.place(), part.set(), access, first.clock());
  }

  /** Opens a procedure for each StatefulSet, and joins them in a {@link LockstepProcedure}. */
  public SetProcedure inLockstep(Function<OperationTarget, SetProcedure> open) {
    return cluster.isEmpty()
        ? open.apply(first)
        : new LockstepProcedure(parts(cluster.get(), open));
  }

  private LockstepProcedure.Parts parts(
      ClusterTarget sharded, Function<OperationTarget, SetProcedure> open) {
    Map<String, SetProcedure> opened = new HashMap<>();
    return new LockstepProcedure.Parts() {
      private Optional<ClusterRegistry> registry = Optional.empty();

      @Override
      public List<LockstepProcedure.Part> read() {
        return sharded.parts().stream()
            .map(it -> LockstepProcedure.naming(it.name(), () -> read(it)))
            .toList();
      }

      private LockstepProcedure.Part read(ShardedCluster.Part part) {
        SetProcedure procedure = opened.computeIfAbsent(part.name(), _ -> open.apply(target(part)));
        return new LockstepProcedure.Part(
            part.role() == ClusterRole.ROUTER
                ? ObservedRouters.read(target(part))
                : procedure.read(),
            procedure);
      }

      @Override
      public List<StepReason> unmanaged() {
        try (ClusterClient client = ClusterClient.asUser(sharded)) {
          UnmanagedParts others =
              registry
                  .map(client::unmanaged)
                  .orElseGet(() -> client.unmanaged(client.client(all().getFirst().set()).read()));
          registry = Optional.of(others.registry());
          return others.all();
        }
      }

      @Override
      public void close() {
        opened.values().forEach(SetProcedure::close);
      }
    };
  }
}
