package io.setkeeper.operations.sharding.drain;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.sharding.Drain;
import io.setkeeper.core.plan.sharding.ShardPlanReason;
import io.setkeeper.core.sharding.Catalog;
import io.setkeeper.core.sharding.ClusterPart;
import io.setkeeper.core.sharding.Shard;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Plural;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.vitals.DiskUse;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.operations.storage.rescue.RescueOptions;
import io.setkeeper.operations.storage.rescue.UnarchivedOplog;
import io.setkeeper.operations.storage.rescue.VolumeRescue;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.ClusterStatusReader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The drain of a shard, as {@link Drain} decides it. */
public final class DrainProcedure implements SetProcedure {
  private final OperationTarget target;
  private final ShardedCluster cluster;
  private final DrainRequest request;
  private final ClusterStatusReader reader;
  private final VolumeRescue rescue;
  private Optional<StepReason> lastWait = Optional.empty();
  private Instant waitsSince = Instant.EPOCH;

  private DrainProcedure(
      OperationTarget target, ShardedCluster cluster, DrainRequest request, RescueOptions options) {
    this.target = target;
    this.cluster = cluster;
    this.request = request;
    this.reader = target.reader(cluster, target::access);
    this.rescue = VolumeRescue.of(target, options);
  }

  /** The operation for the target, which is a shard of this cluster. */
  public static Operation of(
      OperationTarget target, ShardedCluster cluster, DrainRequest request, RescueOptions options) {
    return new Operation(() -> {
      // The coordinator continues a drain that has begun, with or without this command.
      if (target.kube().find(target.set().ref()).filter(DrainProcedure::isRequested).isEmpty()) {
        OperationGuard.of(target).admit(OperationKind.DRAIN, "drain shard");
      }
      return new DrainProcedure(target, cluster, request, options);
    });
  }

  /** The drain that a set's StatefulSet orders. Only the routers know how far it has come. */
  public static Optional<OperationProgress> inProgress(ObservedSet set) {
    return Optional.of(set.statefulSet())
        .filter(DrainProcedure::isRequested)
        .map(_ ->
            OperationProgress.of(
                    OperationKind.DRAIN,
                    DrainReason.IN_PROGRESS.with(),
                    List.of(DrainReason.MOVE.with(), DrainReason.DELETION.with()),
                    0,
                    false)
                .continuedBy("drain shard"));
  }

  private static boolean isRequested(JsonNode statefulSet) {
    return Meta.annotation(statefulSet, Annotations.DRAIN).equals("true");
  }

  @Override
  public ObservedSet read() {
    return client().read();
  }

  /** It shares the reader, so it is not closed. */
  private SetClient client() {
    return new SetClient(target.kube(), target.set(), reader.reader(target.set()));
  }

  private Drain drain() {
    return new Drain(reader.routing().snapshot(), target.set().name());
  }

  @Override
  public Plan plan(ObservedSet set) {
    Drain drain = drain();
    Next<Drain.Step> next = drain.next();
    if (next instanceof Next.Refuse<Drain.Step>(StepReason why)) {
      throw new BlockedException(why);
    }
    if (drain.cluster().shard(drain.statefulSet()).isEmpty()) {
      return Plan.withoutSteps(
          next instanceof Next.Wait<Drain.Step>(StepReason why)
              ? List.of(why)
              : summary(set, rescue.plan(set.podObjects())));
    }
    Shard shard = drain.shard();
    DrainChecks.Findings findings =
        next instanceof Next.Do ? check(drain) : DrainChecks.Findings.NONE;
    return new Plan(
        List.of(
            DrainReason.STATE.with(
                cluster.toString(),
                Plural.of(shard.chunks(), "chunk"),
                Plural.of(shard.databases().count(), "database"))),
        Stream.of(DrainReason.ORDER, DrainReason.MOVE, lastStep(drain))
            .skip(drain.isOrdered() ? 1 : 0)
            .map(it -> new Plan.Step(it.with()))
            .toList(),
        switch (next) {
          case Next.Do<Drain.Step> _ -> findings.obstacles();
          case Next.Halt<Drain.Step>(StepReason why)
              when why.code() != ShardPlanReason.REMOVAL_HELD ->
              List.of(why);
          default -> List.of();
        },
        notes(drain, findings),
        List.of(DrainReason.DELETES_NOTHING.with()));
  }

  @Override
  public StepResult step(ObservedSet set) {
    Drain drain = drain();
    Next<Drain.Step> next = drain.next();
    if (drain.isOrdered()
        && !(next instanceof Next.Finished)
        && !(next instanceof Next.Refuse)
        && holdsRemoval(drain) != drain.holdsRemoval()) {
      annotate(set, drain);
      return new StepResult.Applied(lastStep(drain).with());
    }
    return next instanceof Next.Wait<Drain.Step>(StepReason why)
        ? new StepResult.Waiting(why, drain.explains(standstill(why), this::cleanupDelay))
        : carryOut(
            next,
            set,
            target.patches(),
            _ -> order(set, drain),
            () -> summary(set, rescue.save(set.podObjects())));
  }

  /** How long the drain has waited for this same reason, which counts what is left. */
  private Duration standstill(StepReason why) {
    Instant now = target.clock().instant();
    if (!lastWait.equals(Optional.of(why))) {
      lastWait = Optional.of(why);
      waitsSince = now;
    }
    return Duration.between(waitsSince, now);
  }

  private StepResult order(ObservedSet set, Drain drain) {
    DrainChecks.Findings findings = check(drain);
    if (!findings.obstacles().isEmpty()) {
      return StepResult.Blocked.before(findings.obstacles(), UnaryOperator.identity());
    }
    annotate(set, drain);
    return new StepResult.Applied(DrainReason.ORDERED.with(), notes(drain, findings));
  }

  /** One patch has both annotations, so the coordinator never sees the request without its hold. */
  private void annotate(ObservedSet set, Drain drain) {
    AnnotationPatch hold =
        AnnotationPatch.setOrRemove(
            Annotations.HOLD_REMOVAL, Optional.of("true").filter(_ -> holdsRemoval(drain)));
    target.patches().annotate(set, AnnotationPatch.set(Annotations.DRAIN, "true").and(hold));
  }

  /** Without an option, an earlier choice stands. */
  private boolean holdsRemoval(Drain drain) {
    return request.removes().map(it -> !it).orElseGet(drain::holdsRemoval);
  }

  private DrainReason lastStep(Drain drain) {
    return holdsRemoval(drain) ? DrainReason.HOLD : DrainReason.REMOVE;
  }

  private Optional<Duration> cleanupDelay(ClusterPart shard) {
    return shard.pods().stream()
        .flatMap(pod ->
            send(shard.name(), pod, (mongods, at) -> mongods.shard(at).orphanCleanupDelay())
                .stream())
        .max(Comparator.naturalOrder());
  }

  private DrainChecks.Findings check(Drain drain) {
    return new DrainChecks(
            request,
            shards -> reader.send((mongods, at) -> mongods.router(at).collectionsOn(shards)),
            databases -> reader.send((mongods, at) -> mongods.router(at).immovableIn(databases)),
            () -> reader.send((mongods, at) -> mongods.router(at).changeStreams()),
            this::freeBytes)
        .run(drain);
  }

  /** An arbiter gets no data. */
  private Optional<Long> freeBytes(String statefulSet, Pod pod) {
    return send(
        statefulSet,
        pod,
        (mongods, at) ->
            mongods
                .vitals(at)
                .disk()
                .map(DiskUse::freeBytes)
                .or(() -> Optional.of(Long.MAX_VALUE).filter(_ -> mongods.isArbiter(at))));
  }

  private <T> Optional<T> send(
      String statefulSet, Pod pod, BiFunction<Mongods, HostPort, Optional<T>> command) {
    return cluster.part(statefulSet).flatMap(it -> reader.reader(it.set()).send(pod, command));
  }

  private List<StepReason> notes(Drain drain, DrainChecks.Findings findings) {
    Catalog.Known catalog = drain.cluster().known().orElseThrow();
    List<StepReason> notes = new ArrayList<>(List.of(DrainReason.NO_WAY_BACK.with()));
    if (drain.shard().chunks() > 0 && !catalog.balancer().on()) {
      notes.add(DrainReason.BALANCER_OFF.with());
    }
    if (catalog.features().isSince(8, 0)) {
      notes.add(DrainReason.MOVES_BLOCK_DDL.with());
    }
    notes.addAll(findings.warnings());
    if (!holdsRemoval(drain)) {
      notes.add(DrainReason.STREAMS_END.with());
    }
    return notes;
  }

  /** The commands that delete the volumes are printed only if that loses nothing. */
  private List<StepReason> summary(ObservedSet set, VolumeRescue.Findings files) {
    MongoSet shard = target.set();
    OptionalInt ordinal = StatefulSetObject.ordinal(shard.name(), cluster.name() + "-shard");
    String record = DeclaredSet.recordName(shard.name());
    Stream<String> pvcs =
        target.kube().list(Kind.PERSISTENT_VOLUME_CLAIM, shard.namespace()).stream()
            .map(Json::name)
            .filter(shard::ownsPvc)
            .map("pvc/"::concat);
    List<String> pods = set.podObjects().stream().map(Json::name).toList();
    VolumeRescue.Findings oplog =
        rescue.unarchived(set, pods, UnarchivedOplog.Starts.askedBy(client()));
    List<StepReason> lines = new ArrayList<>(files.and(oplog).notesOrRefuse());
    lines.add(DrainReason.REMOVED.with(cluster.toString()));
    lines.add(
        ChartValues.release(set.statefulSet())
            .map(it ->
                ordinal.isPresent()
                    ? DrainReason.DELETE_BY_HELM.with(it, ordinal.getAsInt())
                    : DrainReason.KEEP_RELEASE.with(it))
            .orElse(DrainReason.DELETE.with()));
    lines.add(
        DrainReason.DELETE_DATA.with(
            Stream.concat(pvcs, Stream.of("configmap/" + record, "lease/" + record))
                .collect(Collectors.joining(" "))));
    set.status().backup().ifPresent(_ -> lines.add(DrainReason.KEEP_BACKUPS.with()));
    return lines;
  }

  @Override
  public int progress(ObservedSet set) {
    return inProgress(set).isPresent() ? 1 : 0;
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(
        inProgress(set).isPresent()
            ? DrainReason.CONTINUES.with()
            : OperationReason.SET_STAYS.with());
  }

  @Override
  public void close() {
    reader.close();
  }
}
