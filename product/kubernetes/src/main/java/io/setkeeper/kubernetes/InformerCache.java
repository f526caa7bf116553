package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.loop.LeaseAge;
import io.setkeeper.core.loop.PersistedStateCache;
import io.setkeeper.core.loop.StatefulSetCache;
import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Pvc;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.kubernetes.exit.MongodTermination;
import io.setkeeper.kubernetes.history.WatchedObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The cached objects of a replica set. Watches keep the StatefulSet, the pods and the state
 * ConfigMap up to date. PVCs and Lease are as old as the last full read: only the initiation of a
 * set uses them, and it reads everything again before it acts.
 */
public final class InformerCache implements AutoCloseable {
  private final ClusterReader cluster;
  private final SetScope scope;
  private final Informer statefulSet;
  private final Informer pods;
  private final Informer configMap;
  private final MappedObjects<StatefulSetView> mappedStatefulSet;
  private final MappedObjects<Pods> mappedPods;
  private final MappedObjects<PersistedState> mappedRecord;
  private volatile List<Pvc> pvcs = List.of();
  private volatile LeaseView lease = new LeaseView.Free();
  private volatile LeaseAge leaseAge = LeaseAge.UNREAD;
  private volatile PersistedStateCache record = PersistedStateCache.EMPTY;
  private final StatefulSetCache statefulSetCache = new StatefulSetCache();

  /** The pods, their mongods' last failures, and the names of the pods that make backups. */
  private record Pods(
      List<Pod> all, Map<String, MongodTermination> ends, List<String> withBackup) {}

  /**
   * Opens the watches. Their objects arrive later.
   *
   * @param onChange called from any thread when something changed
   */
  public InformerCache(KubernetesClient client, SetScope scope, Runnable onChange) {
    this(client, scope, System::nanoTime, onChange);
  }

  /**
   * As above, with a clock.
   *
   * @param nanos as {@link System#nanoTime}
   */
  InformerCache(KubernetesClient client, SetScope scope, LongSupplier nanos, Runnable onChange) {
    NamespacedApi api = new NamespacedApi(client, scope.namespace());
    this.cluster = new ClusterReader(client, scope);
    this.scope = scope;
    this.statefulSet =
        new Informer(
            Kind.STATEFUL_SET,
            api,
            api.informer(Kind.STATEFUL_SET, scope.statefulSet()),
            nanos,
            () -> {
              statefulSetCache.watched();
              onChange.run();
            });
    this.pods = new Informer(Kind.POD, api, api.informer(scope.pods()), nanos, onChange);
    this.configMap =
        new Informer(
            Kind.CONFIG_MAP,
            api,
            api.informer(Kind.CONFIG_MAP, scope.recordName()),
            nanos,
            onChange);
    this.mappedStatefulSet =
        new MappedObjects<>(
            statefulSet::objects,
            objects -> StateMapper.statefulSet(objects.stream().findFirst(), false));
    this.mappedPods = new MappedObjects<>(pods::objects, this::mapPods);
    this.mappedRecord =
        new MappedObjects<>(
            configMap::objects,
            objects ->
                objects.stream()
                    .findFirst()
                    .map(StateConfigMaps::read)
                    .orElseGet(PersistedState.None::new));
    watches().forEach(Informer::start);
  }

  private Pods mapPods(List<ObjectNode> objects) {
    return new Pods(
        StateMapper.pods(objects, scope, cluster.zones()::of),
        Map.copyOf(Containers.ends(objects)),
        objects.stream()
            .map(PodObject::new)
            .filter(Containers::hasBackup)
            .map(PodObject::name)
            .toList());
  }

  /**
   * Everything as the watches show it. Only the zone of a new node takes a request. If the
   * StatefulSet or the pods can't be watched, nothing is known. If the state ConfigMap can't be
   * watched, only the state ConfigMap is unknown.
   */
  public ClusterView cached() {
    Optional<Informer> missing =
        Stream.of(statefulSet, pods).filter(watch -> !watch.synced()).findFirst();
    if (missing.isPresent()) {
      return ClusterReader.unknown(missing.get().problem());
    }
    Pods watched = mappedPods.get();
    return new ClusterView(
        statefulSetCache.newest(mappedStatefulSet.get(), statefulSet.deafFor()),
        watched.all(),
        watched.ends(),
        pvcs,
        record(),
        lease,
        Map.of());
  }

  /** The last failure of a pod's mongod, as the watch shows it. */
  public Optional<MongodTermination> mongodEnd(String pod) {
    return Optional.ofNullable(mappedPods.get().ends().get(pod));
  }

  /** Whether a process beside a pod's mongod makes backups, as the watch shows the pod. */
  public boolean hasBackup(String pod) {
    return mappedPods.get().withBackup().contains(pod);
  }

  /** The StatefulSet itself, as the watch shows it. */
  public Optional<ObjectNode> statefulSet() {
    return statefulSet.objects().stream().findFirst();
  }

  /** An annotation of the StatefulSet, as the watch shows it. A missing one has no text. */
  public Optional<String> annotation(String name) {
    return statefulSet.objects().stream()
        .findFirst()
        .map(object -> Json.text(object, "metadata", "annotations", name));
  }

  /** The StatefulSet and the pods themselves, as the watches show them. */
  public WatchedObjects objects() {
    return statefulSet.synced() && pods.synced()
        ? new WatchedObjects(
            statefulSet.objects().stream().findFirst(), pods.objects(), !isBroken())
        : WatchedObjects.NONE;
  }

  /** Reads everything as the API server has it now. */
  public ClusterView fresh() {
    ClusterView view = cluster.read();
    mappedPods.invalidate(); // this read may have found a zone that was unknown
    pvcs = view.pvcs();
    lease = measured(view.lease(), Instant.now());
    if (!(view.record() instanceof PersistedState.Unknown)) {
      wrote(view.record()); // the watch may be behind this read, too
    }
    return view.with(lease);
  }

  /** The Lease that was just read, with its end by this sidecar's clock ({@link LeaseAge}). */
  LeaseView measured(LeaseView read, Instant now) {
    leaseAge = leaseAge.after(read, now);
    return leaseAge.measured(read);
  }

  /**
   * Why a reconfig that was decided on this view of the StatefulSet must be dropped; empty if it
   * may be made ({@link StatefulSetCache}).
   */
  public Optional<String> outdated(StatefulSetView decidedOn) {
    return StatefulSetCache.mustBeRead(decidedOn, statefulSet.deafFor())
        ? statefulSetCache.objection(decidedOn, cluster.statefulSet())
        : Optional.empty();
  }

  boolean isBroken() {
    return StatefulSetCache.isOld(statefulSet.deafFor());
  }

  /** Stores a state ConfigMap that was just written, or read from the API server. */
  void wrote(PersistedState written) {
    record = record.with(watchedRecord(), written);
  }

  private PersistedState record() {
    PersistedState watched = watchedRecord();
    record = record.after(watched);
    return record.newest(watched);
  }

  private PersistedState watchedRecord() {
    if (!configMap.synced()) {
      return new PersistedState.Unknown(configMap.problem());
    }
    return mappedRecord.get();
  }

  private Stream<Informer> watches() {
    return Stream.of(statefulSet, pods, configMap);
  }

  @Override
  public void close() {
    watches().forEach(Informer::close);
  }

  /**
   * A value that is mapped from an informer's objects, and mapped again only when they have
   * changed. Each call compares the objects, so the value is never older than the informer's cache.
   * That is cheap, because an unchanged object is the same tree as before.
   */
  static final class MappedObjects<T> {
    private final Supplier<List<ObjectNode>> objects;
    private final Function<List<ObjectNode>, T> mapping;
    private Optional<Mapped<T>> last = Optional.empty();

    private record Mapped<T>(List<ObjectNode> from, T value) {}

    MappedObjects(Supplier<List<ObjectNode>> objects, Function<List<ObjectNode>, T> mapping) {
      this.objects = objects;
      this.mapping = mapping;
    }

    synchronized T get() {
      List<ObjectNode> now = objects.get();
      T value =
          last.isPresent() && last.get().from().equals(now)
              ? last.get().value()
              : mapping.apply(now);
      last = Optional.of(new Mapped<>(now, value));
      return value;
    }

    /** Drops the value, because something else that the mapping reads may have changed. */
    synchronized void invalidate() {
      last = Optional.empty();
    }
  }
}
