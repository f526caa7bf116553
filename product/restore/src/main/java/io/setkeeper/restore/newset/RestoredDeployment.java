package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.ToleranceReader;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PodInfo;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.remote.connect.Connect;
import io.setkeeper.remote.connect.ProxyPorts;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.status.DeploymentReader;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.StatusSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** A replica set or sharded cluster whose data is restored, and whose members are starting. */
public final class RestoredDeployment {

  private final Kube kube;
  private final RuntimeTarget runtime;
  private final MongodAccess access;
  private final RestoreWatch watch;
  private final List<MongoSet> sets;

  RestoredDeployment(RuntimeTarget runtime, MongodAccess access, RestoreWatch watch) {
    this.kube = watch.restore().kube();
    this.runtime = runtime;
    this.access = access;
    this.watch = watch;
    this.sets = watch.restore().sets();
  }

  /** The replica set, or the config servers. */
  public MongoSet set() {
    return sets.getFirst();
  }

  public RestoreState state() {
    return watch.restore().state();
  }

  public MongodAccess access() {
    return access;
  }

  public boolean isSharded() {
    return cluster().isPresent();
  }

  private Optional<ShardedCluster> cluster() {
    return ShardedCluster.of(kube, set());
  }

  /**
   * Completes the restore once all members are healthy, and returns warnings. Until then a new
   * first volume may be restored again, which needs the credentials for the repository.
   */
  public List<String> complete() {
    List<String> warnings = new ArrayList<>();
    if (!watch.restore().complete()) {
      warnings.add(wording().of(RestoreReason.NOT_COMPLETED.with()));
    }
    warnings.addAll(deleteCredentials());
    watch.finish();
    return warnings;
  }

  /** Deletes the credentials for the repository, and returns warnings. */
  public List<String> deleteCredentials() {
    return credentialsOf(watch.restore().deleteCredentials());
  }

  /** The warnings for a restore that is not completed. */
  public List<String> remainingCredentials() {
    return credentialsOf(watch.restore().credentials());
  }

  /** The connection string of a healthy replica set, which is the last line of the output. */
  public List<String> summary(StatusSnapshot healthy) {
    List<String> pods = healthy.pods().stream().map(PodInfo::name).toList();
    return healthy
        .connection()
        .map(List::of)
        .orElseGet(() -> List.of(connectHint(), ClientUri.inside(set(), pods)));
  }

  /** The shards and the connection string of a healthy sharded cluster. */
  public List<String> summary(ShardedCluster cluster) {
    List<String> shards = cluster.shards().stream().map(MongoSet::name).toList();
    String healthy = cluster + " is healthy, with the shards " + String.join(", ", shards);
    return runtime
        .connection(cluster)
        .map(uri -> List.of(healthy, uri))
        .orElseGet(() -> List.of(healthy, connectHint(), ClientUri.inside(cluster).orElseThrow()));
  }

  /**
   * What the healthy sets tolerate.
   *
   * @param first has just read {@link #set}
   */
  public List<String> faultTolerance(StatusReader first) {
    ToleranceReader tolerance = new ToleranceReader(deployment());
    if (!isSharded()) {
      return tolerance.now(first).stream().map(wording()::of).toList();
    }
    try (DeploymentReader all = DeploymentReader.open(deployment(), _ -> access)) {
      var _ = all.read();
      return tolerance.now(all).stream().map(wording()::of).toList();
    }
  }

  private String connectHint() {
    return wording().of(RestoreReason.CONNECT.with());
  }

  /**
   * Whether the first member answers.
   *
   * @throws CommandException if it rejects the credentials. It has its users from the start, so no
   *     wait helps.
   */
  public boolean answers(StatusReader reader) {
    String first = set().podName(0);
    var _ = reader.read();
    if (!(reader.snapshot().mongod(first) instanceof Mongod.Unknown unknown)) {
      return true;
    }
    if (unknown.access().isLasting()) {
      StepReason why = RestoreReason.ACCESS_DENIED.with(first, unknown.why());
      throw wording().refusal(new StepResult.Blocked(why, true, List.of()));
    }
    return false;
  }

  /**
   * Reads the other members, and passes the new lines of their logs on.
   *
   * @return what those wait for that are restoring their data or pulling an image
   * @throws CommandException if one has a volume with other data
   */
  public List<StepResult.Waiting> followMembers(Consumer<String> out) {
    List<StepResult.Waiting> waits = watch.readOtherPods(line -> out.accept(wording().of(line)));
    Optional<StepReason> found = watch.otherData();
    if (found.isPresent()) {
      throw wording().refusal(StepResult.Blocked.refused(found.get()));
    }
    return waits;
  }

  private List<String> credentialsOf(List<Ref> secrets) {
    return secrets.stream()
        .map(it -> wording().of(RestoreReason.CREDENTIALS_STAY.with(it.namespace(), it.name())))
        .toList();
  }

  private Wording wording() {
    return new Wording(runtime, set());
  }

  /** Opens the proxies of the members, or of the routers. */
  public Connect connect(MongoDeployment part) {
    return Connect.open(part, access, new ProxyPorts(Optional.empty()));
  }

  public MongoDeployment deployment() {
    return cluster()
        .<MongoDeployment>map(it -> new MongoDeployment.Sharded(kube, runtime, it))
        .orElseGet(() -> new MongoDeployment.ReplicaSet(kube, runtime, set()));
  }

  public List<MongoDeployment.ReplicaSet> shards() {
    return cluster().orElseThrow().shards().stream().map(deployment()::open).toList();
  }
}
