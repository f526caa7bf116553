package io.setkeeper.restore.inplace;

import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.repository.history.Limit;
import io.setkeeper.repository.sharding.ClusterAddresses;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreAttempts;
import io.setkeeper.restore.common.RestoreLogs;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreResources;
import io.setkeeper.restore.common.RestoreSource;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.common.RunningUsers;
import io.setkeeper.restore.common.TargetTime;
import io.setkeeper.restore.inplace.InPlaceState.Part;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The first half of an in-place restore, which fills new volumes while the set runs. */
final class Staging {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** How restic reports a repository that it can't reach. */
  private static final Pattern NETWORK_ERROR =
      Pattern.compile("dial tcp|i/o timeout|no such host|it does not answer");

  /**
   * The variables that a staging pod lacks. It is no member itself, and the last two would read the
   * state of the old replica set.
   */
  private static final Set<String> OMITTED =
      Set.of(
          BackupSettings.RESTORE_AS,
          BackupSettings.RESTORE_PART_AS,
          BackupSettings.RECORDED,
          BackupSettings.COMPLETE);

  private final MongoDeployment deployment;
  private final InPlaceClient client;
  private final RestoreSource source;
  private final TargetTime time;
  private final RestoreRequest request;
  private final RestoreLogs logs;
  private final RestoreResources resources;
  private final RestoreAttempts attempts = new RestoreAttempts(0);

  Staging(
      MongoDeployment deployment,
      InPlaceClient client,
      RestoreSource source,
      RestoreRequest request,
      TargetTime time,
      InstantSource clock) {
    this.deployment = deployment;
    this.client = client;
    this.request = request;
    this.logs = new RestoreLogs(deployment.kube());
    this.source = source;
    this.time = time;
    this.resources = new RestoreResources(deployment.kube(), clock);
  }

  void check() {
    for (MongoSet set : deployment.replicaSets()) {
      Original original = Original.read(deployment.kube(), set);
      original.checkBackups();
      if (!source.isSharded() && original.template().role().isPresent()) {
        original.checkNotSharded();
      }
      original.checkVolumes();
      JsonNode members = original.statefulSet();
      List<String> others =
          StagingSet.otherClaimTemplates(members, original.template().member().orElseThrow());
      if (!others.isEmpty()) {
        throw new BlockedException(InPlaceReason.OTHER_VOLUMES.with(set.name(), others));
      }
      if (StagingSet.hasVariableDirectory(members)) {
        throw new BlockedException(InPlaceReason.VARIABLE_DIRECTORY.with(set.name()));
      }
    }
  }

  /** Returns the chosen point, unless a shard that had data then is missing. */
  RestorePoint accept(TargetTime.Choice choice) {
    List<String> missing =
        setsAt(choice.point()).stream().filter(it -> !names().contains(it)).toList();
    if (choice.isArchived() && !missing.isEmpty()) {
      throw new BlockedException(InPlaceReason.SHARDS_MISSING.with(missing));
    }
    return choice.point();
  }

  /** The StatefulSets that had data at a point: the replica set, or config servers and shards. */
  private List<String> setsAt(RestorePoint point) {
    List<String> names = new ArrayList<>();
    if (source.isSharded()) {
      source
          .archive()
          .cluster()
          .orElseThrow()
          .topology()
          .shardsAt(point.second().getEpochSecond())
          .forEach(it -> names.add(it.statefulSet()));
    }
    if (names.contains(source.set().name())) {
      throw new BlockedException(RestoreReason.CONFIG_SHARD.with());
    }
    names.addFirst(source.set().name());
    return names;
  }

  /** A note for each shard that has no data at a point. */
  List<StepReason> laterShards(RestorePoint point) {
    List<String> restored = setsAt(point);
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
    boolean hasNoRouter = seen.routers().stream().allMatch(it -> it.replicas() == 0);
    List<Part> parts = new ArrayList<>();
    for (MongoSet set : seen.parts().toList()) {
      StatefulSetObject object = seen.statefulSet(set);
      int routers = hasNoRouter ? 1 : set.replicas();
      int replicas = seen.sets().contains(set) ? request.members(object.tree()) : routers;
      parts.add(new Part(Side.RESTORED, set.name(), replicas, object.updateRevision(), Map.of()));
    }
    String id = UUID.randomUUID().toString().substring(0, 6);
    return new InPlaceState(
        id,
        InPlaceState.Target.of(request.to(), point),
        InPlacePhase.STAGING,
        Side.PREVIOUS,
        Side.PREVIOUS,
        parts,
        List.of(),
        epoch,
        Epoch.NONE);
  }

  /** Creates the staging StatefulSets, follows their pods, and records their volumes. */
  StepResult step(InPlaceState state, ObservedRestore seen, boolean anyNode) {
    List<MongoSet> missing =
        seen.sets().stream()
            .filter(it ->
                ObservedRestore.named(seen.statefulSets(), StagingSet.name(it, state)).isEmpty())
            .toList();
    if (!missing.isEmpty()) {
      checkOrigin(state);
      return client.perform(
          create(
              state,
              missing,
              anyNode ? Optional.empty() : Optional.of(client.placement(state, seen))));
    }
    List<StepReason> log = new ArrayList<>();
    shrinkIfStuck(state, seen).ifPresent(log::add);
    List<StepResult> results = new ArrayList<>();
    Map<MongoSet, List<String>> firstLogs = new LinkedHashMap<>();
    for (MongoSet set : seen.sets()) {
      JsonNode staging =
          ObservedRestore.named(seen.statefulSets(), StagingSet.name(set, state)).orElseThrow();
      if (PodTemplate.of(staging).initContainers().stream().noneMatch(Container::isBackup)) {
        continue;
      }
      for (String name : StagingSet.pods(set, state)) {
        RestoringPod pod = RestoringPod.among(seen.pods(), name);
        firstLogs.putIfAbsent(set, logs.follow(pod, StagingSet.member(set, name) + ": ", log::add));
        StepResult result = attempts.result(name, pod);
        results.add(
            result instanceof StepResult.Waiting
                ? result.map(it ->
                    (pod.unscheduled().isPresent()
                            ? InPlaceReason.UNSCHEDULED
                            : InPlaceReason.STAGING_POD)
                        .with(name, it))
                : result.map(Staging::withOwnRemedy));
      }
    }
    if (!log.isEmpty()) {
      return new StepResult.Running(log, Duration.ZERO);
    }
    Optional<StepResult> unfinished = unfinished(results);
    if (unfinished.isPresent()) {
      return unfinished.get();
    }
    client.keep(preparedOplogs(firstLogs, seen, state));
    return client.perform(new SpareVolumes(state, seen).recordStaged());
  }

  /** The oplogs that can be restarted, as the log of each set's first pod tells. */
  private static SwitchOplogs preparedOplogs(
      Map<MongoSet, List<String>> firstLogs, ObservedRestore seen, InPlaceState state) {
    List<Long> ends =
        firstLogs.values().stream()
            .flatMap(List::stream)
            .filter(it -> it.startsWith(RestoreProtocol.OPLOG_END))
            .map(it -> Long.valueOf(it.substring(RestoreProtocol.OPLOG_END.length())))
            .toList();
    Map<String, String> images = new HashMap<>();
    for (MongoSet set : firstLogs.keySet()) {
      List<String> usual =
          PodTemplate.of(seen.statefulSet(set).tree()).initContainers().stream()
              .map(Container::image)
              .toList();
      ObservedRestore.named(seen.statefulSets(), StagingSet.name(set, state)).stream()
          .flatMap(it -> PodTemplate.of(it).initContainers().stream())
          .filter(it -> !it.isBackup() && !usual.contains(it.image()))
          .forEach(it -> images.put(it.name(), it.image()));
    }
    if (ends.isEmpty() || ends.size() < firstLogs.size()) {
      return SwitchOplogs.staged(List.of(), images, 0);
    }
    List<String> sets = firstLogs.keySet().stream().map(MongoSet::name).toList();
    return SwitchOplogs.staged(sets, images, Collections.max(ends));
  }

  /** A command without the credentials must not let the pods read the set's own repository. */
  private void checkOrigin(InPlaceState state) {
    Limit target = state.target().point().limit();
    if (!client.origin().isEmpty()
        && (source.origin().isEmpty() || !time.choose().point().limit().equals(target))) {
      throw new BlockedException(
          InPlaceReason.NEEDS_REPOSITORY.with(target.argument(), client.origin()));
    }
  }

  private Optional<StepReason> shrinkIfStuck(InPlaceState state, ObservedRestore seen) {
    return resources.shrinkIfStuck(
        seen.sets().stream()
            .map(it -> Ref.to(Kind.STATEFUL_SET, it.namespace(), StagingSet.name(it, state)))
            .toList(),
        seen.sets().stream()
            .flatMap(it -> StagingSet.pods(it, state).stream())
            .map(it -> RestoringPod.among(seen.pods(), it))
            .toList());
  }

  /** The usual remedies of these failures fit only a new set. */
  private static StepReason withOwnRemedy(StepReason failure) {
    if (failure.code() == RestoreReason.OTHER_RELEASE) {
      return InPlaceReason.OTHER_VERSION.with(String.valueOf(failure.facts().get("release")));
    }
    if (failure.facts().get("cause") instanceof String cause
        && NETWORK_ERROR.matcher(cause).find()) {
      return InPlaceReason.NO_EGRESS.with(failure, Labels.STAGING);
    }
    return failure;
  }

  /** A failure, or else a pod that has not begun, or else one that is restoring. */
  private static Optional<StepResult> unfinished(List<StepResult> results) {
    return results.stream()
        .filter(StepResult.Blocked.class::isInstance)
        .findFirst()
        .or(() ->
            results.stream()
                .filter(it -> it instanceof StepResult.Waiting wait && !wait.isUnbounded())
                .findFirst())
        .or(() ->
            results.stream()
                .filter(it -> !(it instanceof StepResult.Done))
                .findFirst()
                .map(_ -> new StepResult.Running(List.of(), POLL_INTERVAL)));
  }

  private InPlaceStep create(
      InPlaceState state, List<MongoSet> missing, Optional<VolumePlacement> placement) {
    List<JsonNode> policies = deployment.kube().list(Kind.NETWORK_POLICY, deployment.namespace());
    List<Write> writes = new ArrayList<>();
    List<String> restored = setsAt(state.target().point());
    Ref credentials = client.credentials(state);
    for (MongoSet set : missing) {
      Original original =
          source.withRepository(Original.read(deployment.kube(), set), credentials.name());
      original
          .credentialsSecret()
          .filter(_ -> writes.isEmpty() && deployment.kube().find(credentials).isEmpty())
          .ifPresent(it -> writes.add(new Write.Create(Kind.SECRET, client.owned(it))));
      StagingSet staging = new StagingSet(set, original.statefulSet(), state);
      policies.stream()
          .flatMap(it -> staging.egressPolicy(it).stream())
          .filter(it -> ObservedRestore.named(policies, Json.name(it)).isEmpty())
          .forEach(it -> writes.add(new Write.Create(Kind.NETWORK_POLICY, client.owned(it))));
      ObjectNode statefulSet = staging.statefulSet(container(original, restored, state));
      placement.ifPresent(
          it -> writes.addAll(it.stagingPvcs(set, new StatefulSetObject(statefulSet))));
      writes.add(new Write.Create(Kind.STATEFUL_SET, statefulSet));
    }
    return new InPlaceStep(
        InPlaceReason.STAGING_CREATED.with(
            missing.stream().map(it -> StagingSet.name(it, state)).toList()),
        writes);
  }

  /** An init container that can open a member's volume, with the set's own Secrets. */
  ObjectNode container(MongoSet set, InPlaceState state) {
    return new RestoringContainer(
            Original.read(deployment.kube(), set), request, deployment.namespace())
        .of(state.target().point(), time.zone());
  }

  /**
   * The init container that fills a member's volume in advance, in a pod with another name but the
   * same ordinal. It contacts only the repository, so the old members can still run.
   *
   * @param restored see {@link #setsAt}
   * @return empty for a shard that was added after the target time
   */
  private Optional<ObjectNode> container(
      Original original, List<String> restored, InPlaceState state) {
    ObjectNode container =
        new RestoringContainer(original, request, deployment.namespace())
            .of(state.target().point(), time.zone());
    String epoch = state.staged().term() + "," + state.staged().version();
    PodEditor.env(container)
        .remove(OMITTED::contains)
        .put(PodEditor.variable(RestoreProtocol.STAGING, epoch));
    client
        .users()
        .users(Side.PREVIOUS, original.set().name())
        .ifPresent(it -> RunningUsers.pass(it, container));
    if (source.isSharded()) {
      List<String> addresses =
          deployment.replicaSets().stream()
              .filter(it -> restored.contains(it.name()))
              .map(it -> it.setName() + "/" + it.host(it.podNames().getFirst()))
              .toList();
      ClusterAddresses cluster =
          new ClusterAddresses(addresses.getFirst(), addresses.subList(1, addresses.size()));
      PodEditor.env(container).put(PodEditor.variable(ClusterAddresses.VARIABLE, cluster.text()));
    }
    return Optional.of(container).filter(_ -> restored.contains(original.set().name()));
  }
}
