package io.setkeeper.restore.common;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects of a StatefulSet that was backed up. Pure.
 *
 * @param statefulSet its container for backups becomes the one that restores, with the same
 *     variables and mounts
 * @param around what its pods need, in the order of creation
 * @param credentials the Secret with the user's credentials for the repository, if the restore
 *     creates one
 * @param related what only a writable set gets, such as the Secrets of its users and of its CA
 * @param backup the container with which the restored set can make backups
 */
public record Original(
    MongoSet set,
    ObjectNode statefulSet,
    List<Manifest> around,
    Optional<String> credentials,
    List<Manifest> related,
    Optional<ObjectNode> backup) {
  public Original(
      MongoSet set, ObjectNode statefulSet, List<Manifest> around, Optional<String> credentials) {
    this(set, statefulSet, around, credentials, List.of(), BackupContainer.in(statefulSet));
  }

  public Original(MongoSet set, ObjectNode statefulSet, List<Manifest> around) {
    this(set, statefulSet, around, Optional.empty());
  }

  /** With authentication, sidecars without the key file can't see that a new mongod is empty. */
  public boolean sidecarsAddMembers() {
    return !set.requiresAuth()
        || template().sidecars().stream().allMatch(it -> it.hasVariable(SidecarContract.KEY_FILE));
  }

  /**
   * Reads a set for a restore in its own namespace. Nothing is copied, so only the ConfigMaps that
   * may have mongod's options are read.
   */
  public static Original read(Kube kube, MongoSet set) {
    ObjectNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    new VolumeSizes(statefulSet)
        .growToPvcs(kube.list(Kind.PERSISTENT_VOLUME_CLAIM, set.namespace()));
    return new Original(
        set,
        statefulSet,
        kube.list(Kind.CONFIG_MAP, set.namespace()).stream()
            .map(it -> manifest(Kind.CONFIG_MAP, it.asObject()))
            .toList());
  }

  /** Refuses a set without backups. */
  public void checkBackups() {
    if (BackupContainer.in(statefulSet).isEmpty()) {
      throw new BlockedException(RestoreReason.NO_BACKUPS.with(set.name()));
    }
  }

  /**
   * {@code ShardedData} says why no part of a sharded cluster is restored alone, and finds the sets
   * whose manifests do not show their role.
   */
  public void checkNotSharded() {
    template()
        .member()
        .flatMap(member -> member.option("--shardsvr", "--configsvr"))
        .ifPresent(role -> {
          throw new BlockedException(RestoreReason.SHARDED_ROLE.with(role.flag()));
        });
  }

  /** The same with other objects. */
  public Original with(List<Manifest> otherAround, List<Manifest> otherRelated) {
    return new Original(set, statefulSet, otherAround, credentials, otherRelated, backup);
  }

  /** The names of the Secrets that belong to a set, although its pods don't refer to them. */
  public static List<String> relatedSecrets(JsonNode statefulSet, List<Manifest> around) {
    return Stream.concat(
            UserAnnotations.of(Fields.strings(statefulSet, "metadata", "annotations"))
                .declarations()
                .stream(),
            caSecrets(statefulSet, around))
        .distinct()
        .toList();
  }

  /** One of the objects that the pods need. */
  public Optional<ObjectNode> find(Kind type, String name) {
    return around.stream()
        .filter(it -> it.ref().type().equals(type) && it.ref().name().equals(name))
        .map(Manifest::object)
        .findFirst();
  }

  /** The Secret of {@link #credentials}. */
  public Optional<ObjectNode> credentialsSecret() {
    return credentials.flatMap(it -> find(Kind.SECRET, it));
  }

  /** The pod template, with mongod's config file if that is in a ConfigMap. */
  public PodTemplate template() {
    return new StatefulSetObject(statefulSet).template(name -> find(Kind.CONFIG_MAP, name));
  }

  /** The tag of its snapshots. */
  public String of() {
    return set.namespace() + "/" + set.name();
  }

  /** Only the name, because the objects have secrets. */
  @Override
  public String toString() {
    return of();
  }

  /** The Secrets that may have the CA's key, whether Setkeeper or cert-manager has created it. */
  private static Stream<String> caSecrets(JsonNode statefulSet, List<Manifest> around) {
    return Stream.concat(
            around.stream().map(it -> Meta.annotation(it.object(), Annotations.CA_SECRET)),
            Stream.of(owner(statefulSet) + "-ca"))
        .filter(name -> !name.isEmpty());
  }

  /** The name of a StatefulSet's sharded cluster, or else its own. */
  public static String owner(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet).cluster().orElse(Json.name(statefulSet));
  }

  /**
   * A PVC gets a new volume in each namespace. A directory of a node or of a server is the same.
   */
  public void checkVolumes() {
    MongodSpec member = template().member().orElseThrow();
    List<String> pvcs =
        new StatefulSetObject(statefulSet).claimTemplates().stream().map(Json::name).toList();
    String data = member.dataDirectory();
    Stream<String> below = member.container().mountPaths().filter(it -> it.startsWith(data + "/"));
    if (!Stream.concat(Stream.of(data), below)
        .flatMap(path -> volumeOf(path).stream())
        .allMatch(pvcs::contains)) {
      throw new BlockedException(RestoreReason.SHARED_VOLUME.with(set.name()));
    }
  }

  /** The name of the volume with the data directory. */
  public Optional<String> dataVolume() {
    return volumeOf(template().member().orElseThrow().dataDirectory());
  }

  private Optional<String> volumeOf(String path) {
    PodTemplate pod = template();
    return pod.mount(pod.member().orElseThrow().container(), path)
        .map(it -> Json.text(it.mount(), "name"));
  }

  public static Manifest manifest(Kind type, ObjectNode object) {
    return new Manifest(
        "the original's copy", Ref.to(type, Json.namespace(object), Json.name(object)), object);
  }
}
