package io.setkeeper.restore.newset;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.restore.common.RestorePoint;
import io.setkeeper.restore.common.RestoreReason;
import io.setkeeper.restore.common.RestoringContainer;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.repository.NewCredentials;
import io.setkeeper.restore.state.Invocation;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.restore.state.ResumeReason;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A restore into a new set, as the Kubernetes cluster shows it. It needs neither the original nor
 * the repository, so it is the same for the command that started the restore and for a later one.
 */
public record StartedRestore(Kube kube, RestoreState state) {
  private static final String SETS = "sets";
  private static final String CLAIM_TEMPLATES = "claimTemplates.";
  private static final String DOMAIN = "domain";
  private static final String CREDENTIALS = "credentials";

  /** The state of a restore that is about to create these parts. */
  static RestoreState describe(
      List<RestoredPart> parts, List<Ref> credentials, RestorePoint point, Invocation by) {
    RestoredPart first = parts.getFirst();
    List<MongoSet> sets =
        parts.stream().filter(RestoredPart::hasData).map(it -> it.original().set()).toList();
    Map<String, String> details = new HashMap<>();
    details.put(Invocation.PROCESS, by.process());
    details.put(SETS, join(sets.stream().map(MongoSet::name)));
    details.put(RestoreState.PODS, join(sets.stream().map(it -> it.podNames().getFirst())));
    sets.forEach(
        it -> details.put(CLAIM_TEMPLATES + it.name(), join(it.claimTemplates().stream())));
    // Only the sidecar says what the cluster's domain is, and a read-only set has none.
    details.put(DOMAIN, sets.getFirst().domain());
    details.put(CREDENTIALS, join(credentials.stream().map(Ref::name)));
    return new RestoreState(
        RestoreState.newId(),
        first.request().readOnly() ? RestoreState.Mode.AT : RestoreState.Mode.NEW_SET,
        sets.getFirst().namespace(),
        new StatefulSetObject(first.original().statefulSet())
            .cluster()
            .filter(_ -> parts.size() > 1)
            .map("cluster/"::concat)
            .orElse("statefulset/" + sets.getFirst().name()),
        first.manifests().namespace(),
        point.second(),
        by.command(),
        parts.stream()
            .flatMap(it -> it.manifests().manifests().stream())
            .map(it -> it.ref().path())
            .distinct()
            .toList(),
        details);
  }

  private static String join(Stream<String> names) {
    return names.distinct().collect(Collectors.joining(","));
  }

  /** Whether all objects were created. Otherwise no application can have used the set. */
  public boolean isCreated() {
    return new RestoreStore(kube).hasStarted(state)
        || statefulSets().stream().allMatch(it -> kube.find(it).filter(state::owns).isPresent());
  }

  /** The StatefulSets, including those of routers. They need not exist. */
  List<Ref> statefulSets() {
    return state.objects(Kind.STATEFUL_SET);
  }

  /**
   * Reads the replica sets, the config servers first.
   *
   * @throws BlockedException if one was deleted
   */
  List<MongoSet> sets() {
    return state.names(SETS).stream().map(name -> set(ref(Kind.STATEFUL_SET, name))).toList();
  }

  private MongoSet set(Ref ref) {
    StepReason deleted = ResumeReason.DELETED.with(ref, state.namespace());
    MongoSet set =
        kube.find(ref)
            .flatMap(it -> MongoSet.of(kube, it))
            .orElseThrow(
                () -> new BlockedException(new StepResult.Blocked(deleted, true, List.of())));
    return state.detail(DOMAIN).map(set::inDomain).orElse(set);
  }

  /** Reads the pods of all StatefulSets. */
  public List<JsonNode> pods() {
    List<String> names = statefulSets().stream().map(Ref::name).toList();
    return kube.list(Kind.POD, state.namespace()).stream()
        .filter(it -> names.contains(withoutOrdinal(Json.name(it))))
        .toList();
  }

  /** Whether a PVC has the name of one that a StatefulSet creates. */
  boolean isPvcOf(String statefulSet, String pvc) {
    return state.names(CLAIM_TEMPLATES + statefulSet).stream()
        .anyMatch(it -> withoutOrdinal(pvc).equals(it + "-" + statefulSet));
  }

  /** What precedes the ordinal in a name; empty if it has none. */
  static String withoutOrdinal(String name) {
    return name.matches(".*-[0-9]+") ? name.substring(0, name.lastIndexOf('-')) : "";
  }

  /** Whether the first pod of a set has finished its restore, or the set has formed since. */
  boolean hasData(String firstPod) {
    return hasFormed(withoutOrdinal(firstPod))
        || kube.find(ref(Kind.POD, firstPod))
            .filter(it -> new RestoringPod(it).isDone())
            .isPresent();
  }

  boolean hasFormed(String statefulSet) {
    return kube.find(stateConfigMap(statefulSet)).isPresent();
  }

  Ref stateConfigMap(String statefulSet) {
    return ref(Kind.CONFIG_MAP, DeclaredSet.recordName(statefulSet));
  }

  /** A sharded cluster accepts writes once its config servers and one shard run. */
  boolean mayHaveWrites() {
    List<String> first = state.names(RestoreState.PODS);
    return state.mode() == RestoreState.Mode.NEW_SET
        && isCreated()
        && first.stream().filter(this::hasData).count() >= Math.min(2, first.size());
  }

  /** Looks for a pod whose volume had data before. */
  Optional<StepReason> otherData(List<JsonNode> pods) {
    return pods.stream()
        .filter(it -> new RestoringPod(it).hasOtherData())
        .findFirst()
        .map(it -> otherDataIn(Json.name(it)));
  }

  private StepReason otherDataIn(String pod) {
    return RestoreReason.OTHER_DATA.with(withoutOrdinal(pod), state.namespace(), pod);
  }

  /** Ends the pods' check for {@link #otherData}, and returns whether that succeeded. */
  boolean complete() {
    try {
      for (Manifest map : completions()) {
        var _ = new RestoreStore(kube).create(state, map.ref(), map.object());
      }
      return true;
    } catch (ApiException e) {
      return false;
    }
  }

  boolean isComplete() {
    return completions().stream().anyMatch(it -> kube.find(it.ref()).isPresent());
  }

  /** Routers have no init container that restores, and manifests that were applied remove it. */
  private List<Manifest> completions() {
    return statefulSets().stream()
        .flatMap(it -> kube.find(it).stream())
        .filter(it -> restoring(it).isPresent())
        .map(it -> new RestoreManifests(state.namespace(), it, List.of()).completion(it))
        .toList();
  }

  private static Optional<Container> restoring(JsonNode statefulSet) {
    return PodTemplate.of(statefulSet).initContainers().stream()
        .filter(it -> it.name().equals(RestoringContainer.NAME))
        .findFirst();
  }

  /**
   * Authentication and TLS for the restored members, from their Secrets unless the user gives them.
   * The restoring container has the sidecar's credentials, also in a set without a sidecar.
   */
  public MongodAccess access(RuntimeTarget runtime, MongodAccess given) {
    MongoSet set = sets().getFirst();
    MongodAccess found = runtime.access(set, () -> given);
    Optional<Credentials> user =
        kube.find(set.ref())
            .filter(_ -> set.requiresAuth() && given.credentials().isEmpty())
            .flatMap(StartedRestore::restoring)
            .flatMap(
                it -> SetCredentials.userOf(it, SidecarSecrets.readable(kube, set.namespace())));
    return new MongodAccess(user.or(found::credentials), found.tls(), found.keyFile()).onLoopback();
  }

  /**
   * The same for the set of {@code at}. It has its own CA and its own password for the sidecar's
   * user, so the user's settings count only for another user.
   *
   * @param directory gets the files for TLS
   */
  public MongodAccess temporaryAccess(
      RuntimeTarget runtime, MongodAccess given, PrivateDirectory directory) {
    MongoSet set = sets().getFirst();
    ObjectNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    MongodAccess own =
        NewCredentials.access(
            statefulSet,
            restoring(statefulSet).orElseThrow(),
            SidecarSecrets.readable(kube, set.namespace()),
            directory);
    Optional<Credentials> user =
        given
            .credentials()
            .filter(it -> !it.isCertificate())
            .filter(it -> !own.credentials().map(Credentials::user).equals(Optional.of(it.user())))
            .or(own::credentials);
    return runtime.access(set, () -> new MongodAccess(user, own.tls())).onLoopback();
  }

  /** The Secrets with credentials for the repository that a healthy set does not need. */
  List<Ref> credentials() {
    return state.names(CREDENTIALS).stream().map(it -> ref(Kind.SECRET, it)).toList();
  }

  /** Deletes these Secrets, and returns those that are left. */
  List<Ref> deleteCredentials() {
    List<Ref> left = new ArrayList<>();
    for (Ref secret : credentials()) {
      try {
        kube.find(secret).filter(state::owns).ifPresent(it -> kube.deleteIfSame(secret.path(), it));
      } catch (ApiException e) {
        left.add(secret);
      }
    }
    return left;
  }

  public Ref ref(Kind kind, String name) {
    return Ref.to(kind, state.namespace(), name);
  }
}
