package io.setkeeper.manifests.sharding;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ConfigDb;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSets of a sharded cluster, derived from that of a replica set: with its images, port,
 * authentication, TLS and backups. {@link PartFile} adds the objects around each. Pure.
 *
 * <p>Each method throws {@link UnusableManifest} if the model can't be copied safely.
 *
 * @param model the StatefulSet, from a file or from an API server. It may have a role already
 * @param configMaps those that may have its config file
 */
public record ClusterParts(
    String namespace, String cluster, JsonNode model, ConfigMaps configMaps) {
  /** More config servers than these add nothing that a cluster needs. */
  public static final int CONFIG_SERVERS = 3;

  /** With two, clients always have a router while the other restarts. */
  public static final int ROUTERS = 2;

  public PartNames names() {
    return new PartNames(cluster);
  }

  /** The config servers for shards of so many members. They declare no users yet. */
  public ObjectNode configServers(int shardMembers) {
    return new MemberPod(this, ClusterRole.CONFIG)
        .fill(
            new StatefulSetSkeleton(this, names().config())
                .of(Math.min(CONFIG_SERVERS, shardMembers)));
  }

  /** The same with the users and roles that the model declares. */
  public ObjectNode configServersWithUsers(int shardMembers) {
    ObjectNode config = configServers(shardMembers);
    copyAnnotations(config, Annotations.USERS, Annotations.ROLES);
    return config;
  }

  /** An empty shard. */
  public ObjectNode shard(int number, int members) {
    return new MemberPod(this, ClusterRole.SHARD)
        .fill(new StatefulSetSkeleton(this, names().shard(number)).of(members));
  }

  /** An empty shard with these names of its StatefulSet and its replica set. */
  public ObjectNode shard(String name, String setName, int members) {
    return new MemberPod(this, ClusterRole.SHARD)
        .fill(new StatefulSetSkeleton(this, name).of(members), setName);
  }

  /**
   * The routers.
   *
   * @param config the StatefulSet of the config servers; it may be the model
   */
  public ObjectNode routers(JsonNode config, int replicas) {
    String address = ConfigDb.of(new StatefulSetObject(config), configMaps, namespace).seeds();
    return new RouterPod(this, address)
        .fill(new StatefulSetSkeleton(this, names().router()).of(replicas));
  }

  void copyAnnotations(ObjectNode part, String... keys) {
    for (String key : keys) {
      Fields.optional(model, "metadata", "annotations", key)
          .ifPresent(value -> Json.with(part, "metadata", "annotations").put(key, value));
    }
  }

  /** The mongod in a copy of the model's pod. A change of its container changes that pod. */
  MongodSpec mongodIn(JsonNode pod) {
    MongodSpec mongod =
        new PodTemplate(pod, configMaps)
            .member()
            .orElseThrow(
                () -> unusable("it runs no mongod with --replSet", "Specify a replica set"));
    if (!mongod.gaps().isEmpty()) {
      throw hiddenOptions(mongod.gaps().getFirst());
    }
    return mongod;
  }

  UnusableManifest hiddenOptions(String why) {
    return unusable(why, "Write mongod and its options as items of the container's command");
  }

  UnusableManifest unusable(String why, String remedy) {
    return new UnusableManifest(
        "The parts of a sharded cluster can't be derived from statefulset/%s: %s"
            .formatted(Json.name(model), why),
        remedy);
  }
}
