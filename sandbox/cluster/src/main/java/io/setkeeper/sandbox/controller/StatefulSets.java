package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.model.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The StatefulSet controller. It follows {@code pkg/controller/statefulset} of Kubernetes.
 *
 * <p>First it creates missing pods in the order of their ordinals. Each pod must be Running, Ready
 * and available before the next is created. Then it deletes the pods beyond {@code replicas}, from
 * the highest ordinal down. Last it rolls out an update, also from the highest ordinal down.
 *
 * <p>With {@code podManagementPolicy: Parallel}, creation and scaling don't wait for other pods.
 * The rolling update still does.
 */
final class StatefulSets {
  private static final String COMPONENT = "statefulset-controller";

  private final SetView view;
  private final Revisions revisions;
  private final List<Change> changes = new ArrayList<>();

  private StatefulSets(SetView view) {
    this.view = view;
    this.revisions = Revisions.of(view);
  }

  /**
   * The changes that are due now. The set's status comes after the changes of its pods. A set that
   * is being deleted gets no changes.
   */
  static List<Change> decide(SetView view) {
    if (Json.terminating(view.set())) {
      return List.of();
    }
    return new StatefulSets(view).decide();
  }

  private List<Change> decide() {
    if (!view.services().contains(view.service())) {
      changes.add(new Change.Say(noService()));
    }
    revisions.missing(view).ifPresent(r -> changes.add(new Change.Create(r, List.of())));
    revisions.orphans(view).forEach(this::adopt);
    List<ObjectNode> orphans = orphans();
    if (orphans.isEmpty()) {
      changes.addAll(PvcRetention.changes(view));
      if (replicate() && condemn() && view.rolling()) {
        roll();
      }
    } else {
      orphans.forEach(this::adopt);
    }
    SetStatus.changed(view, revisions).ifPresent(s -> changes.add(new Change.UpdateStatus(s)));
    revisions.outdated(view).forEach(r -> changes.add(new Change.Delete(r, List.of())));
    return List.copyOf(changes);
  }

  private Note noService() {
    return Note.warning(
        view.set(),
        COMPONENT,
        "NoGoverningService",
        "service %s, set in spec.serviceName, does not exist in namespace %s: the pods have no host"
                .formatted(view.service(), Json.namespace(view.set()))
            + " names until it is created");
  }

  /**
   * Pods without a controller whose name and labels match this set. They remain when a set is
   * deleted with propagation Orphan.
   */
  private List<ObjectNode> orphans() {
    var wanted = Fields.strings(view.set(), "spec", "selector", "matchLabels");
    return view.pods().stream()
        .filter(p -> Meta.controller(p).isEmpty() && !Json.terminating(p))
        .filter(p -> view.ordinal(p).isPresent() && Fields.matches(wanted, Meta.labels(p)))
        .toList();
  }

  private void adopt(ObjectNode orphan) {
    ObjectNode owned = orphan.deepCopy();
    Json.with(owned, "metadata").withArray("ownerReferences").add(Meta.reference(view.set(), true));
    changes.add(new Change.Update(owned));
  }

  /** Creates missing pods. Returns whether the next phase may start. */
  private boolean replicate() {
    for (int i = view.start(); i < view.start() + view.replicas(); i++) {
      Optional<ObjectNode> pod = view.pod(i);
      boolean satisfied = pod.isPresent() ? settle(pod.get()) : create(i);
      if (!satisfied && view.ordered()) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the next pod may follow this one. Deletes a pod that has ended, so that it is
   * created again.
   */
  private boolean settle(ObjectNode pod) {
    if (Json.terminating(pod)) {
      return false;
    }
    if (new PodObject(pod).hasEnded()) {
      Note note =
          note(
              Note.Type.Warning,
              "RecreatingFailedPod",
              "StatefulSet %s is recreating failed Pod %s"
                  .formatted(Meta.key(view.set()), Json.name(pod)));
      changes.add(new Change.Delete(pod, List.of(note)));
      return false;
    }
    if (new PodObject(pod).isRunningAndReady() && !SetStatus.available(view, pod)) {
      changes.add(new Change.Requeue(SetStatus.availableAt(view, pod)));
    }
    return SetStatus.available(view, pod);
  }

  /**
   * Creates the pod of an ordinal and its PVCs. Returns false, because a new pod is not ready yet.
   */
  private boolean create(int ordinal) {
    if (view.pods().stream().anyMatch(p -> Json.name(p).equals(view.podName(ordinal)))) {
      changes.add(new Change.Say(taken(ordinal)));
      return false;
    }
    for (ObjectNode template : view.claimTemplates()) {
      String pvc = view.claimName(template, ordinal);
      Optional<ObjectNode> there = Optional.ofNullable(view.pvcs().get(pvc));
      if (there.map(Json::terminating).orElse(false)) {
        return false;
      }
      if (there.isEmpty()) {
        changes.add(createPvc(template, ordinal));
      }
    }
    Note created = note(Note.Type.Normal, "SuccessfulCreate", done("create", ordinal));
    Replica replica = new Replica(view.set(), ordinal);
    ObjectNode pod =
        view.rolling() && ordinal < view.firstToUpdate()
            ? replica.pod(revisions.currentTemplate(), revisions.current())
            : replica.pod(view.template(), revisions.update());
    changes.add(new Change.Create(pod, List.of(created)));
    return false;
  }

  private Change createPvc(ObjectNode template, int ordinal) {
    String message =
        "create Claim %s Pod %s in StatefulSet %s success"
            .formatted(view.claimName(template, ordinal), view.podName(ordinal), view.name());
    return new Change.Create(
        new Replica(view.set(), ordinal).pvc(template),
        List.of(note(Note.Type.Normal, "SuccessfulCreate", message)));
  }

  private Note taken(int ordinal) {
    return Note.warning(
        view.set(),
        COMPONENT,
        "FailedCreate",
        "create Pod %s in StatefulSet %s failed: a pod with this name exists and does not belong to the set"
            .formatted(view.podName(ordinal), view.name()));
  }

  /** Deletes the pods beyond {@code replicas}. Returns whether the next phase may start. */
  private boolean condemn() {
    List<ObjectNode> condemned =
        view.own().stream()
            .filter(p -> !view.wants(ordinal(p)))
            .sorted(Comparator.comparingInt(this::ordinal).reversed())
            .toList();
    Optional<ObjectNode> firstUnhealthy =
        condemned.stream().filter(p -> !healthy(p)).min(Comparator.comparingInt(this::ordinal));
    for (ObjectNode pod : condemned) {
      // An unready pod is not deleted while a pod below it is unhealthy. Until then it blocks the
      // pods below it.
      boolean held =
          !new PodObject(pod).isRunningAndReady() && !firstUnhealthy.equals(Optional.of(pod));
      if (!Json.terminating(pod) && !(view.ordered() && held)) {
        changes.add(new Change.Delete(pod, List.of(deleted(pod))));
      }
      if (view.ordered()) {
        return false;
      }
    }
    return condemned.isEmpty();
  }

  /** Replaces the highest pod that has an old revision, once all pods above it are healthy. */
  private void roll() {
    for (int i = view.start() + view.replicas() - 1; i >= view.firstToUpdate(); i--) {
      Optional<ObjectNode> pod = view.pod(i);
      if (pod.isEmpty() || !healthyOrOld(pod.get())) {
        return;
      }
      if (!Revisions.of(pod.get()).equals(revisions.update())) {
        changes.add(new Change.Delete(pod.get(), List.of(deleted(pod.get()))));
        return;
      }
    }
  }

  private boolean healthyOrOld(ObjectNode pod) {
    boolean old = !Revisions.of(pod).equals(revisions.update());
    return old ? !Json.terminating(pod) : healthy(pod) && SetStatus.available(view, pod);
  }

  private static boolean healthy(ObjectNode pod) {
    return new PodObject(pod).isRunningAndReady() && !Json.terminating(pod);
  }

  private int ordinal(ObjectNode pod) {
    return view.ordinal(pod).orElse(-1);
  }

  private Note deleted(ObjectNode pod) {
    return note(Note.Type.Normal, "SuccessfulDelete", done("delete", ordinal(pod)));
  }

  private String done(String action, int ordinal) {
    return "%s Pod %s in StatefulSet %s successful"
        .formatted(action, view.podName(ordinal), view.name());
  }

  private Note note(Note.Type type, String reason, String message) {
    return Note.happened(view.set(), COMPONENT, type, reason, message);
  }

  /** The status of a StatefulSet, computed from its pods. */
  private static final class SetStatus {

    /** The set with its new status; empty if the status has not changed. */
    static Optional<ObjectNode> changed(SetView view, Revisions revisions) {
      ObjectNode set = view.set().deepCopy();
      JsonNode before = Json.at(view.set(), "status");
      ObjectNode status = Json.with(set, "status");
      fill(status, view, revisions);
      return status.equals(before) ? Optional.empty() : Optional.of(set);
    }

    private static void fill(ObjectNode status, SetView view, Revisions revisions) {
      List<ObjectNode> pods = view.own();
      List<ObjectNode> live = pods.stream().filter(p -> !Json.terminating(p)).toList();
      int replicas = pods.size();
      int ready = count(pods, it -> new PodObject(it).isRunningAndReady());
      int updated = count(live, p -> Revisions.of(p).equals(revisions.update()));
      int current = count(live, p -> Revisions.of(p).equals(revisions.current()));
      // The update is complete when all pods are ready and have the new revision. That revision
      // then
      // becomes the current one.
      boolean complete = view.rolling() && updated == replicas && ready == replicas;
      status.put("observedGeneration", Fields.number(view.set(), 1, "metadata", "generation"));
      status.put("replicas", replicas);
      status.put("readyReplicas", ready);
      status.put("availableReplicas", count(pods, p -> available(view, p)));
      status.put("currentReplicas", complete ? updated : current);
      status.put("updatedReplicas", updated);
      status.put("currentRevision", complete ? revisions.update() : revisions.current());
      status.put("updateRevision", revisions.update());
      status.put("collisionCount", 0);
    }

    /** Whether the pod has been ready for at least {@code minReadySeconds}. */
    static boolean available(SetView view, JsonNode pod) {
      return new PodObject(pod).isRunningAndReady() && !availableAt(view, pod).isAfter(view.now());
    }

    /** The time from which a ready pod counts as available. */
    static Instant availableAt(SetView view, JsonNode pod) {
      Duration wanted = Duration.ofSeconds(view.minReadySeconds());
      return new PodObject(pod).readySince().orElse(Instant.EPOCH).plus(wanted);
    }

    private static int count(List<ObjectNode> pods, Predicate<ObjectNode> which) {
      return (int) pods.stream().filter(which).count();
    }
  }
}
