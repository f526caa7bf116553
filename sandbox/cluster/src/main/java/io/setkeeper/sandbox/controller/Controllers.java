package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.kube.DisruptionBudget;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.ResourceType;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** All controllers. Each runs a loop of its own and watches the kinds that it reads. */
public final class Controllers implements AutoCloseable {
  private final ObjectStore store;
  private final Clock clock;
  private final List<Loop> loops = new ArrayList<>();

  private Controllers(ObjectStore store, Clock clock) {
    this.store = store;
    this.clock = clock;
  }

  /**
   * Starts the controllers.
   *
   * @param volumes the directory that contains the volumes' directories
   * @param storage the storage for the volumes of one provisioner
   * @param certificate the cluster's CA certificate in PEM
   */
  public static Controllers start(
      ObjectStore store,
      Recorder recorder,
      Clock clock,
      Path volumes,
      Optional<VolumeStorage> storage,
      String certificate) {
    Controllers all = new Controllers(store, clock);
    Writer writer = new Writer(store, recorder, storage);
    String stored = storage.map(VolumeStorage::provisioner).orElse("");
    all.add(
        writer,
        "statefulset",
        List.of(
            Kinds.STATEFUL_SET,
            Kinds.POD,
            Kinds.PERSISTENT_VOLUME_CLAIM,
            Kinds.CONTROLLER_REVISION,
            Kinds.SERVICE),
        all::statefulSets);
    all.add(
        writer,
        "volumes",
        List.of(
            Kinds.PERSISTENT_VOLUME_CLAIM, Kinds.PERSISTENT_VOLUME, Kinds.STORAGE_CLASS, Kinds.POD),
        () -> List.of(Volumes.decide(all.volumes(volumes, stored))));
    all.add(
        writer,
        "endpoints",
        List.of(Kinds.SERVICE, Kinds.POD, Kinds.ENDPOINTS, Kinds.ENDPOINT_SLICE),
        () -> List.of(all.endpoints()));
    all.add(
        writer,
        "disruption",
        List.of(Kinds.POD_DISRUPTION_BUDGET, Kinds.POD, Kinds.STATEFUL_SET),
        all::budgets);
    all.add(
        writer,
        "certificates",
        List.of(Kinds.NAMESPACE, Kinds.CONFIG_MAP),
        () ->
            List.of(
                RootCertificates.decide(
                    store.all(Kinds.NAMESPACE, ""), store.all(Kinds.CONFIG_MAP, ""), certificate)));
    return all;
  }

  private void add(Writer writer, String name, List<ResourceType> kinds, Loop.Decision decision) {
    loops.add(Loop.start(store, name, kinds, decision, writer::apply));
  }

  private List<List<Change>> statefulSets() {
    List<List<Change>> changes = new ArrayList<>();
    for (ObjectNode set : store.all(Kinds.STATEFUL_SET, "")) {
      String namespace = Json.namespace(set);
      Map<String, ObjectNode> pvcs =
          store.all(Kinds.PERSISTENT_VOLUME_CLAIM, namespace).stream()
              .collect(Collectors.toMap(Json::name, Function.identity()));
      changes.add(
          StatefulSets.decide(
              new SetView(
                  set,
                  store.all(Kinds.POD, namespace),
                  pvcs,
                  store.all(Kinds.CONTROLLER_REVISION, namespace),
                  store.all(Kinds.SERVICE, namespace).stream()
                      .map(Json::name)
                      .collect(Collectors.toSet()),
                  clock.instant())));
    }
    return changes;
  }

  private VolumeView volumes(Path root, String stored) {
    return new VolumeView(
        store.all(Kinds.PERSISTENT_VOLUME_CLAIM, ""),
        store.all(Kinds.PERSISTENT_VOLUME, ""),
        store.all(Kinds.STORAGE_CLASS, ""),
        store.all(Kinds.POD, ""),
        root,
        stored);
  }

  private List<Change> endpoints() {
    return EndpointLists.decide(
        new EndpointView(
            store.all(Kinds.SERVICE, ""),
            store.all(Kinds.POD, ""),
            store.all(Kinds.ENDPOINTS, ""),
            store.all(Kinds.ENDPOINT_SLICE, "")));
  }

  private List<List<Change>> budgets() {
    return store.all(Kinds.POD_DISRUPTION_BUDGET, "").stream()
        .map(budget ->
            BudgetStatus.decide(
                budget,
                store.all(Kinds.POD, Json.namespace(budget)),
                store.all(Kinds.STATEFUL_SET, Json.namespace(budget))))
        .toList();
  }

  /** Stops the controllers. No controller makes a change after this returns. */
  @Override
  public void close() {
    loops.forEach(Loop::close);
  }

  /** The controller that publishes each PodDisruptionBudget's count in its status. */
  static final class BudgetStatus {

    /** The changes that are due now. */
    static List<Change> decide(ObjectNode budget, List<ObjectNode> pods, List<ObjectNode> sets) {
      DisruptionBudget count = DisruptionBudget.of(budget, pods, sets);
      ObjectNode changed = budget.deepCopy();
      changed
          .putObject("status")
          .put("observedGeneration", Json.number(budget, 1, "metadata", "generation"))
          .put("expectedPods", count.expected())
          .put("desiredHealthy", count.desired())
          .put("currentHealthy", count.healthy())
          .put("disruptionsAllowed", count.allowed());
      return Json.same(changed, budget) ? List.of() : List.of(new Change.UpdateStatus(changed));
    }
  }

  /**
   * The controller that publishes the cluster's CA certificate in every namespace, as the ConfigMap
   * {@code kube-root-ca.crt}.
   */
  private static final class RootCertificates {
    private static final String NAME = "kube-root-ca.crt";

    /**
     * The changes that are due now.
     *
     * @param certificate the cluster's CA certificate in PEM
     */
    static List<Change> decide(
        List<ObjectNode> namespaces, List<ObjectNode> configMaps, String certificate) {
      return namespaces.stream()
          .filter(namespace -> !Json.terminating(namespace))
          .flatMap(namespace -> one(Json.name(namespace), configMaps, certificate).stream())
          .toList();
    }

    private static List<Change> one(
        String namespace, List<ObjectNode> configMaps, String certificate) {
      ObjectNode wanted = Meta.create("v1", "ConfigMap", namespace, NAME);
      Json.with(wanted, "data").put("ca.crt", certificate);
      for (ObjectNode there : configMaps) {
        if (Meta.key(there).equals(Meta.key(wanted))) {
          return Json.same(there.path("data"), wanted.path("data"))
              ? List.of()
              : List.of(new Change.Update(wanted));
        }
      }
      return List.of(new Change.Create(wanted, List.of()));
    }
  }
}
