package io.setkeeper.manifests.desired;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.text.ParsedFile;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects that a set should have beside its StatefulSet, in the order of their creation. Keys
 * and passwords are not among them. Pure.
 *
 * @param bundle has the other parts of a sharded cluster, and the user's own objects
 */
public record DesiredObjects(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
  /**
   * Those of a StatefulSet that is in no file.
   *
   * @param configMaps one of them may have mongod's port and role
   */
  public static DesiredObjects of(JsonNode statefulSet, ConfigMaps configMaps) {
    String namespace = Json.namespace(statefulSet);
    Bundle alone = new Bundle(List.of(ParsedFile.ofLive("", List.of(statefulSet))), namespace);
    return new DesiredObjects(
        DeclaredSet.of(alone.items().getFirst(), configMaps),
        alone,
        ModernizeOptions.unchanged(namespace));
  }

  /** The whole desired state. */
  public Stream<Desired> all() {
    return Stream.concat(ofStatefulSet(), ofDeployment());
  }

  /** What does not depend on the set's features: its permissions, Services and policies. */
  public Stream<Desired> basic() {
    Stream<Desired> ofMembers =
        set.is(ClusterRole.ROUTER)
            ? Stream.empty()
            : Stream.concat(
                new Permissions(set, bundle).ofSidecar(),
                RelatedObjects.primaryService(set, bundle).stream());
    return concat(
        ofMembers,
        Stream.of(RelatedObjects.budget(set, bundle, options), ClientAccess.policy(set, bundle)),
        new ExternalRoutes(set, bundle, options.network()).desired());
  }

  /** What each part of a sharded cluster has for itself. */
  public Stream<Desired> ofStatefulSet() {
    if (set.is(ClusterRole.ROUTER)) {
      return basic();
    }
    Permissions permissions = new Permissions(set, bundle);
    return concat(
        basic(),
        new UserPermissions(set, bundle).desired(),
        permissions.ofActiveTls(),
        // They allow much, so only a request adds them. The user's may be in other files.
        permissions.ofSnapshots().map(it -> it.withIsCovered(options.snapshotClass().isEmpty())),
        new MaintenancePermissions(set, bundle).desired(),
        new MaintenanceCronJob(set, bundle, options).unwanted());
  }

  /** The CronJobs. In a sharded cluster, only the config servers have them. */
  public Stream<Desired> ofDeployment() {
    if (set.is(ClusterRole.ROUTER) || set.is(ClusterRole.SHARD)) {
      return Stream.empty();
    }
    return concat(
        new MaintenanceCronJob(set, bundle, options).desired(),
        new RestoreTestCronJob(set, bundle, options).desired());
  }

  /** The governing Service and all objects, as new trees. */
  public List<ObjectNode> trees() {
    return Stream.concat(Stream.of(governingService()), objects(all()).map(DesiredObject::tree))
        .toList();
  }

  /** The objects that must exist. */
  public static Stream<DesiredObject> objects(Stream<Desired> desired) {
    return desired.filter(DesiredObject.class::isInstance).map(DesiredObject.class::cast);
  }

  /** The governing Service. It is not added to a user's files, because theirs may be elsewhere. */
  public ObjectNode governingService() {
    ObjectNode service = DesiredObject.head("v1", "Service", set.service(), set);
    ObjectNode spec =
        service.putObject("spec").put("clusterIP", "None").put("publishNotReadyAddresses", true);
    spec.putArray("ports").addObject().put("name", "mongodb").put("port", set.port());
    StatefulSetObject object = new StatefulSetObject(set.item().tree());
    (object.selector().isEmpty() ? object.podLabels() : object.selector())
        .forEach(spec.putObject("selector")::put);
    return service;
  }

  @SafeVarargs
  private static Stream<Desired> concat(Stream<? extends Desired>... parts) {
    Stream<Desired> all = Stream.empty();
    for (Stream<? extends Desired> part : parts) {
      all = Stream.concat(all, part);
    }
    return all;
  }
}
