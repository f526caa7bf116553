package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.RestoreLogs;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Phase;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import tools.jackson.databind.JsonNode;

/** The first half of an in-place restore, which fills new volumes while the set runs. */
final class Staging {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final MongoDeployment deployment;
  private final InPlaceClient client;
  private final StagingJobs jobs;
  private final RestoreRequest request;
  private final RestoreLogs logs;

  Staging(
      MongoDeployment deployment,
      InPlaceClient client,
      RestoreSource source,
      RestoreRequest request,
      Clock clock) {
    this.deployment = deployment;
    this.client = client;
    this.request = request;
    this.logs = new RestoreLogs(deployment.kube());
    this.jobs = new StagingJobs(source, request, clock.instant(), clock.getZone());
  }

  void check() {
    for (MongoSet set : deployment.replicaSets()) {
      jobs.check(deployment.kube(), set);
      JsonNode members = deployment.kube().find(set.ref()).orElseThrow(set::gone);
      List<String> others =
          StagingSet.otherClaimTemplates(
              members, MongoSet.template(deployment.kube(), members).member().orElseThrow());
      if (!others.isEmpty()) {
        throw new BlockedException(InPlaceReason.OTHER_VOLUMES.with(set.name(), others));
      }
      if (StagingSet.hasVariableDirectory(members)) {
        throw new BlockedException(InPlaceReason.VARIABLE_DIRECTORY.with(set.name()));
      }
    }
  }

  /** Chooses the point to restore; empty while it is not archived yet. */
  Optional<RestorePoint> choose(Instant now) {
    Optional<RestorePoint> point = jobs.choose(now);
    List<String> missing =
        point.map(jobs::setsAt).orElse(List.of()).stream()
            .filter(it -> !names().contains(it))
            .toList();
    if (!missing.isEmpty()) {
      throw new BlockedException(InPlaceReason.SHARDS_MISSING.with(missing));
    }
    return point;
  }

  /** A note for each shard that has no data at a point. */
  List<StepReason> laterShards(RestorePoint point) {
    List<String> restored = jobs.setsAt(point);
    return names().stream()
        .filter(it -> !restored.contains(it))
        .map(it -> InPlaceReason.LATER_SHARD.with(it))
        .toList();
  }

  private List<String> names() {
    return deployment.replicaSets().stream().map(MongoSet::name).toList();
  }

  /** The state of a new restore. */
  InPlaceState newState(RestorePoint point, Epoch epoch, ObservedRestore seen) {
    Map<MongoSet, Integer> replicas = new LinkedHashMap<>();
    jobs(point, epoch).forEach(it -> replicas.put(it.set(), it.members()));
    seen.routers()
        .forEach(
            it ->
                replicas.put(
                    it,
                    seen.routers().stream().allMatch(all -> all.replicas() == 0)
                        ? 1
                        : it.replicas()));
    List<Part> parts = new ArrayList<>();
    replicas.forEach(
        (set, count) ->
            parts.add(
                new Part(
                    Side.RESTORED,
                    set.name(),
                    count,
                    seen.statefulSet(set).updateRevision(),
                    Map.of())));
    String id = UUID.randomUUID().toString().substring(0, 6);
    return new InPlaceState(
        id,
        InPlaceState.Target.of(request.to(), point),
        Phase.STAGING,
        Side.PREVIOUS,
        Side.PREVIOUS,
        parts,
        List.of(),
        epoch,
        Epoch.NONE);
  }

  private List<StagingJobs.Job> jobs(RestorePoint point, Epoch epoch) {
    return jobs.of(
        deployment.kube(), deployment.replicaSets(), point, epoch.term(), epoch.version());
  }

  /** Creates the staging StatefulSets, follows their pods, and records their volumes. */
  StepResult step(InPlaceState state, ObservedRestore seen) {
    List<MongoSet> missing =
        seen.sets().stream()
            .filter(
                it ->
                    ObservedRestore.named(seen.statefulSets(), StagingSet.name(it, state))
                        .isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      return client.perform(create(state, missing));
    }
    List<StepReason> log = new ArrayList<>();
    List<StepResult> results = new ArrayList<>();
    for (MongoSet set : seen.sets()) {
      JsonNode staging =
          ObservedRestore.named(seen.statefulSets(), StagingSet.name(set, state)).orElseThrow();
      if (PodTemplate.of(staging).initContainers().stream().noneMatch(Container::isBackup)) {
        continue;
      }
      for (String name : StagingSet.pods(set, state)) {
        JsonNode pod = ObservedRestore.named(seen.pods(), name).orElseGet(Json::object);
        String member = set.name() + name.substring(name.lastIndexOf('-'));
        var _ = logs.follow(new RestoringPod(pod), member + ": ", log::add);
        StepResult result = StagingJobs.result(pod);
        results.add(
            result instanceof StepResult.Waiting
                ? result.map(it -> InPlaceReason.STAGING_POD.with(name, it))
                : result.map(Staging::withOwnRemedy));
      }
    }
    return log.isEmpty()
        ? unfinished(results)
            .orElseGet(() -> client.perform(new SpareVolumes(state, seen).recordStaged()))
        : new StepResult.Running(log, Duration.ZERO);
  }

  /** The usual remedies of these failures are options that only a new set has. */
  private static StepReason withOwnRemedy(StepReason failure) {
    if (failure.code() == RestoreReason.OTHER_RELEASE) {
      return InPlaceReason.OTHER_VERSION.with(String.valueOf(failure.facts().get("release")));
    }
    return failure.code() == RestoreReason.OLD_BACKUP_IMAGE
        ? InPlaceReason.OLD_IMAGE.with()
        : failure;
  }

  /** A failure, or else a pod that has not begun, or else one that is restoring. */
  private static Optional<StepResult> unfinished(List<StepResult> results) {
    return results.stream()
        .filter(StepResult.Blocked.class::isInstance)
        .findFirst()
        .or(
            () ->
                results.stream()
                    .filter(it -> it instanceof StepResult.Waiting wait && !wait.isUnbounded())
                    .findFirst())
        .or(
            () ->
                results.stream()
                    .filter(it -> !(it instanceof StepResult.Done))
                    .findFirst()
                    .map(_ -> new StepResult.Running(List.of(), POLL_INTERVAL)));
  }

  private InPlaceStep create(InPlaceState state, List<MongoSet> missing) {
    List<JsonNode> policies = deployment.kube().list(Kind.NETWORK_POLICY, deployment.namespace());
    List<Write> writes = new ArrayList<>();
    for (StagingJobs.Job job : jobs(state.target().point(), state.staged())) {
      if (missing.contains(job.set())) {
        StagingSet staging = new StagingSet(job.set(), job.statefulSet(), state);
        policies.stream()
            .flatMap(it -> staging.egressPolicy(it).stream())
            .filter(it -> ObservedRestore.named(policies, Json.name(it)).isEmpty())
            .forEach(it -> writes.add(new Write.Create(Kind.NETWORK_POLICY, client.owned(it))));
        writes.add(new Write.Create(Kind.STATEFUL_SET, staging.statefulSet(job.restore())));
      }
    }
    return new InPlaceStep(
        InPlaceReason.STAGING_CREATED.with(
            missing.stream().map(it -> StagingSet.name(it, state)).toList()),
        writes);
  }
}
