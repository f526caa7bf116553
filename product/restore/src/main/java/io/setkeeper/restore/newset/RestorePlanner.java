package io.setkeeper.restore.newset;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SideEffectReason;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.certificate.SetNames;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.restore.common.DerivedParts;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoreTarget;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.repository.LentCredentials;
import io.setkeeper.restore.repository.NewCredentials;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The checks, the target time and the objects of a restore. It only reads.
 *
 * <p>For a sharded cluster, the command chooses the time, never a pod: with one shard two seconds
 * late, half of a transaction is missing, and nothing shows it (measured). All parts get the config
 * servers' image, because a router works with no older shard.
 *
 * @param original the replica set, or the config servers
 */
record RestorePlanner(
    Destination destination,
    RestoreSource source,
    Original original,
    RestoreRequest request,
    TargetTime time) {
  /** Makes the checks that don't depend on the time, and returns what the user should know. */
  List<StepReason> check() {
    request.into().ifPresent(it -> destination.checkNoRestore(it, original.set().name()));
    if (!source.isSharded()) {
      original.checkNotSharded();
    }
    return checks(original).pass();
  }

  /** The StatefulSets to create: the replica set; or the config servers, shards and routers. */
  List<RestoredPart> parts(TargetTime.Choice choice) {
    List<RestoredPart> parts = copies(choice);
    parts.forEach(part -> part.manifests().manifests().forEach(it -> source.adapt(it.object())));
    return parts;
  }

  private List<RestoredPart> copies(TargetTime.Choice choice) {
    RestorePoint point = choice.point();
    if (choice.topology().isPresent()) {
      return clusterParts(choice.topology().get(), point);
    }
    String namespace = request.namespace(original.set().name(), point, time.zone());
    Original part = withCredentials(List.of(original), namespace).getFirst();
    RestoreManifests objects =
        withOneBudget(RestoreManifests.of(part, request, point, time.zone()));
    return List.of(new RestoredPart(part, withAllowedMaintenance(objects), request));
  }

  private List<RestoredPart> clusterParts(Topology topology, RestorePoint point) {
    String namespace = request.namespace(topology.cluster(), point, time.zone());
    List<Original> sets = new ArrayList<>(List.of(source.read()));
    sets.addAll(source.shards(topology.shardsAt(point.second().getEpochSecond())));
    for (Original set : sets) {
      var _ = checks(set).pass();
      if (ShardedCluster.among(List.of(set.statefulSet()), _ -> set.template()).isEmpty()) {
        throw new BlockedException(RestoreReason.NO_ROLE.with(set.set().name()));
      }
    }
    List<Original> routers =
        Optional.of(source.routers())
            .filter(it -> !it.isEmpty())
            .orElseGet(
                () -> List.of(new DerivedParts(topology.cluster(), sets.getFirst()).routers()));
    if (request.into().isPresent() && destination.isRunning()) {
      routers.forEach(it -> checks(it).checkNamespace(namespace));
      checkAlone(topology.cluster(), namespace);
    }
    String image = sets.getFirst().template().member().orElseThrow().container().image();
    List<Original> all =
        withCredentials(Stream.concat(sets.stream(), routers.stream()).toList(), namespace);
    ShardedManifests cluster =
        new ShardedManifests(
            all.subList(0, sets.size()),
            all.subList(sets.size(), all.size()),
            request.forParts(namespace, image),
            this::existing);
    List<RestoreManifests> objects =
        cluster.at(point, time.zone()).stream()
            .map(this::withOneBudget)
            .map(this::withAllowedMaintenance)
            .toList();
    List<Original> parts = cluster.parts();
    return IntStream.range(0, parts.size())
        .mapToObj(i -> new RestoredPart(parts.get(i), objects.get(i), cluster.request()))
        .toList();
  }

  private Optional<ObjectNode> existing(Ref ref) {
    return request.into().flatMap(_ -> destination.find(ref));
  }

  /** The parts with the credentials that their restored pods get. */
  private List<Original> withCredentials(List<Original> all, String namespace) {
    List<String> hosts =
        all.stream()
            .map(it -> SetNames.wildcard(it.set().service(), namespace, it.set().domain()))
            .toList();
    List<Original> parts =
        request.wantsBackups() ? all : all.stream().map(LentCredentials::separate).toList();
    if (request.readOnly()) {
      return parts.stream().map(new NewCredentials(parts, hosts, time.asked())::giveTo).toList();
    }
    return parts.stream()
        .map(
            it -> new RestoredCertificate(it, namespace).issue(this::existing, hosts, time.asked()))
        .toList();
  }

  /**
   * Kubernetes evicts no pod that has two PodDisruptionBudgets. A user without permissions for them
   * must still get the data back.
   */
  private RestoreManifests withOneBudget(RestoreManifests part) {
    if (request.readOnly() || !destination.isRunning()) {
      return part;
    }
    Map<String, String> labels = new StatefulSetObject(part.statefulSet()).podLabels();
    boolean isMissing =
        destination
            .kube()
            .listIfAllowed(Kind.POD_DISRUPTION_BUDGET, part.namespace())
            .filter(all ->
                request.into().isEmpty()
                    || all.stream()
                        .noneMatch(
                            it -> PodSelector.matches(Json.at(it, "spec", "selector"), labels)))
            .isPresent();
    return isMissing ? part : part.without(Kind.POD_DISRUPTION_BUDGET);
  }

  /** A user who can't read CronJobs could neither plan nor abort a restore that has one. */
  private RestoreManifests withAllowedMaintenance(RestoreManifests part) {
    boolean isForbidden =
        !part.maintenance().isEmpty()
            && destination.isRunning()
            && destination.kube().listIfAllowed(Kind.CRON_JOB, part.namespace()).isEmpty();
    return isForbidden ? part.withoutMaintenance() : part;
  }

  /** A later shard of the original would take the restored config servers for its own. */
  private void checkAlone(String cluster, String namespace) {
    List<String> left = new ArrayList<>();
    for (Kind kind : List.of(Kind.STATEFUL_SET, Kind.POD)) {
      destination.kube().list(kind, namespace).stream()
          .filter(it -> cluster.equals(Meta.labels(it).get(Labels.CLUSTER)))
          .forEach(it -> left.add(Ref.to(kind, namespace, Json.name(it)).toString()));
    }
    if (!left.isEmpty()) {
      throw new BlockedException(RestoreReason.PARTS_LEFT.with(namespace, cluster, left));
    }
  }

  private RestoreChecks checks(Original part) {
    return new RestoreChecks(destination, part, request);
  }

  /** The steps of the whole restore. A time that is not archived yet is planned as if it were. */
  Plan plan() {
    List<StepReason> notes = new ArrayList<>(check());
    TargetTime.Choice choice = time.choose();
    notes.addAll(choice.notes());
    RestorePoint point = choice.point();
    List<RestoredPart> parts = parts(choice);
    List<StepReason> steps = new ArrayList<>();
    if (!destination.isRunning()) {
      steps.add(RestoreReason.START_SANDBOX.with());
    }
    if (!choice.isArchived()) {
      steps.add(RestoreReason.AWAIT_ARCHIVE.with());
    }
    planObjects(parts, steps, notes);
    notes.addAll(RestoredPart.faultTolerance(parts));
    notes.addAll(sideEffects(parts));
    boolean isOpenEnded =
        point.orLater() || (!choice.isArchived() && request.to() instanceof RestoreTarget.Latest);
    steps.add(
        isOpenEnded
            ? RestoreReason.RESTORE_LATEST.with()
            : RestoreReason.RESTORE_DATA.with(time.words(point)));
    if (!request.readOnly()) {
      steps.add(RestoreReason.AWAIT_HEALTH.with());
    }
    credentials(parts).forEach(it -> steps.add(RestoreReason.DELETE_CREDENTIALS.with(it)));
    if (request.readOnly()) {
      steps.add(RestoreReason.SERVE.with());
    }
    List<StepReason> closing = List.of(RestoreReason.ORIGINAL_STAYS.with());
    return new Plan(List.of(), List.of(), List.of(), notes, closing).after(steps);
  }

  /** The Secrets that the restore lends to its pods. One that the namespace has already stays. */
  List<Ref> credentials(List<RestoredPart> parts) {
    return parts.stream()
        .flatMap(it -> it.credentials().stream())
        .distinct()
        .filter(it -> existing(it).isEmpty())
        .toList();
  }

  /** See {@link SideEffects}. They follow from the objects, and so from the chosen time. */
  List<StepReason> sideEffects(List<RestoredPart> parts) {
    List<StepReason> notes = new ArrayList<>();
    if (request.readOnly()) {
      return List.copyOf(notes);
    }
    for (RestoredPart part : parts) {
      Original from = part.original();
      JsonNode restored = part.manifests().statefulSet();
      notes.addAll(SideEffects.ofRestoredSet(from.statefulSet(), restored));
      part.request()
          .storage()
          .ifPresent(it -> notes.addAll(SideEffects.ofVolumeSize(restored, from.template(), it)));
    }
    notes.add(SideEffectReason.STREAMS_NOT_RESTORED.with());
    return notes.stream().distinct().toList();
  }

  private void planObjects(
      List<RestoredPart> parts, List<StepReason> steps, List<StepReason> notes) {
    RestoreManifests first = parts.getFirst().manifests();
    boolean exists = destination.reuses(first);
    steps.add(
        (exists ? RestoreReason.USE_NAMESPACE : RestoreReason.CREATE_NAMESPACE)
            .with(first.namespace()));
    for (RestoredPart part : parts) {
      List<Ref> missing = new ArrayList<>();
      for (Manifest object : part.manifests().manifests()) {
        if (exists && destination.find(object.ref()).isPresent()) {
          notes.add(RestoreReason.KEEP_OBJECT.with(object.ref()));
        } else {
          missing.add(object.ref());
        }
      }
      steps.add(RestoreReason.CREATE_OBJECTS.with(missing));
    }
  }
}
