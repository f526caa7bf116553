package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * A StatefulSet whose pods are the members of a replica set. {@link #ofRouters} gives routers the
 * same view, for the rules and checks that apply to them too.
 *
 * @param member what its mongod does
 * @param keeper the first container that maintains the set, old or new; empty if it is maintained
 *     by hand
 * @param labels the labels of the pods
 * @param selector the labels by which the StatefulSet selects its pods
 */
public record DeclaredSet(
    Item item,
    PodTemplate template,
    MongodSpec member,
    Optional<Container> keeper,
    SortedMap<String, String> labels,
    SortedMap<String, String> selector) {
  /**
   * The replica set of a StatefulSet. Empty if its pods do not run MongoDB, or form no replica set.
   */
  public static Optional<DeclaredSet> of(Item item, Bundle bundle) {
    PodTemplate template = template(item, bundle);
    return template.member().map(member -> of(item, template, member));
  }

  /** The members or the routers of a StatefulSet that is known to have them. */
  public static DeclaredSet of(Item item, ConfigMaps configMaps) {
    PodTemplate template = new StatefulSetObject(item.tree()).template(configMaps);
    return of(item, template, template.server().orElseThrow());
  }

  private static DeclaredSet of(Item item, PodTemplate template, MongodSpec member) {
    SortedMap<String, String> labels = sorted(new StatefulSetObject(item.tree()).podLabels());
    SortedMap<String, String> selector = sorted(new StatefulSetObject(item.tree()).selector());
    return new DeclaredSet(
        item,
        template,
        member,
        template.sidecars().stream().findFirst(),
        labels,
        selector.isEmpty() ? labels : selector);
  }

  /** The routers of a StatefulSet. Empty if its pods run no mongos, or also a member. */
  public static Optional<DeclaredSet> ofRouters(Item item, Bundle bundle) {
    PodTemplate template = template(item, bundle);
    return template
        .router()
        .filter(_ -> template.member().isEmpty())
        .map(router -> of(item, template, router));
  }

  private static PodTemplate template(Item item, Bundle bundle) {
    return new StatefulSetObject(item.tree())
        .template(name -> bundle.find("ConfigMap", name, item).map(Item::tree));
  }

  /** The name of the sharded cluster whose label the StatefulSet has. */
  public Optional<String> cluster() {
    return new StatefulSetObject(item.tree()).cluster();
  }

  /** Whether it has the label of a sharded cluster, and this role. */
  public boolean is(ClusterRole role) {
    return cluster().isPresent() && template.role().equals(Optional.of(role));
  }

  /**
   * Whether clients reach it only through routers. Those of a converted set may not have moved yet.
   */
  public boolean isBehindRouters() {
    return (is(ClusterRole.CONFIG) || is(ClusterRole.SHARD))
        && !Meta.annotation(item.tree(), Annotations.DIRECT_CLIENTS).equals("true");
  }

  /** The name of its sharded cluster, or else its own. */
  public String deploymentName() {
    return cluster().orElse(name());
  }

  /** The name of the Secret with the repository. The sets of a cluster share it. */
  public String backupSecret() {
    return deploymentName() + "-backup";
  }

  private static SortedMap<String, String> sorted(Map<String, String> labels) {
    return Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /** The container that runs mongod. */
  public Container mongod() {
    return member.container();
  }

  /** The StatefulSet's name. */
  public String name() {
    return item.name();
  }

  /** The number of pods. */
  public int replicas() {
    return new StatefulSetObject(item.tree()).replicas();
  }

  /** The pod's spec. */
  public JsonNode pod() {
    return template.spec();
  }

  /**
   * The labels that select these pods and no others: those of the selector, with the label that
   * tells sets of the same labels apart.
   */
  public Map<String, String> ownLabels() {
    Map<String, String> own = new TreeMap<>(selector());
    Optional.ofNullable(labels().get(Labels.STATEFUL_SET))
        .ifPresent(name -> own.put(Labels.STATEFUL_SET, name));
    return own;
  }

  /** The ServiceAccount of the pods, if one is named. */
  public Optional<String> account() {
    return Stream.of("serviceAccountName", "serviceAccount")
        .map(field -> Json.text(pod(), field))
        .filter(name -> !name.isEmpty() && !name.equals("default"))
        .findFirst();
  }

  /** The name for objects that are added for the set and have no name of their own. */
  public String addedName() {
    return recordName(name());
  }

  /** The name of the state ConfigMap and the Lease of a StatefulSet. */
  public static String recordName(String statefulSet) {
    return statefulSet + "-setkeeper";
  }

  /** The governing Service's name; empty if none is named. */
  public String service() {
    return new StatefulSetObject(item.tree()).service();
  }

  /** The port of the mongods. */
  public int port() {
    return member.port();
  }

  /** The port of the sidecars; 0 if they do not listen. */
  public int keeperPort() {
    return is(ClusterRole.ROUTER) ? 0 : SidecarContract.httpPort(keeper);
  }

  /** The templates of the PVCs. */
  public List<? extends JsonNode> pvcs() {
    return new StatefulSetObject(item.tree()).claimTemplates();
  }

  /** Whether a PVC has the empty class, so that nothing provisions it. */
  public boolean hasStaticStorage() {
    return pvcs().stream().anyMatch(it -> PvcStorageClasses.of(it).equals(Optional.of("")));
  }
}
