package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.ResizeStep;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.operations.OldManifestAdvice;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.ReplacementTime;
import io.setkeeper.operations.SetClient;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Ref;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.node.ObjectNode;

/**
 * What {@code setkeeper resize} does with one set, and what it tells.
 *
 * @param changed the set
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record ResizeCommand(SetClient changed, Duration patience, Consumer<String> out) {

  /** Changes the volumes of the set's members. */
  public void resize(ResizeOrder order, boolean dryRun) throws InterruptedException {
    ObservedSet now = changed.look();
    WantedVolume wanted = order.of(now.statefulSet());
    if (!dryRun) {
      new StatefulSetRecreation(changed.kube(), changed.statefulSet(), wanted, patience).finish();
    }
    Resizer resizer = new Resizer(changed, wanted, order.anew(), patience);
    MemberVolumes volumes = resizer.volumes(now);
    List<ResizeStep> left = resizer.left(volumes);
    if (left.isEmpty()) {
      out.accept(
          "There is nothing to do: the volumes of %s have %s"
              .formatted(changed.set().setName(), wanted));
      return;
    }
    Optional<StoredData> data = order.anew() ? changed.storedData(now) : Optional.empty();
    List<Refusal> obstacles = obstacles(order, volumes, data);
    if (dryRun) {
      tell(volumes, left, obstacles, data);
      return;
    }
    if (!obstacles.isEmpty()) {
      throw obstacles.getFirst();
    }
    if (order.anew()) {
      data.map(InitialSync::new).ifPresent(sync -> out.accept("Note: " + sync));
    }
    new OldRunner(changed::look, Pace.of(patience), out).run(resizer);
    end(wanted);
  }

  private List<Refusal> obstacles(
      ResizeOrder order, MemberVolumes volumes, Optional<StoredData> data) {
    ObservedSet now = volumes.set();
    List<Refusal> found = new ArrayList<>();
    if (!volumes.wanted().isIn(now.statefulSet())) {
      found.addAll(
          Ownership.obstacles(
              now.statefulSet(), order.suspended(), command(order.optionsSuspended())));
    }
    Requirements requirements =
        new Requirements(volumes, this::storageClass, command(order.optionsAnew()));
    found.addAll(
        order.anew()
            ? requirements.obstaclesToRenewal(changed.template(now), data)
            : requirements.obstaclesToGrowth());
    return List.copyOf(found);
  }

  /**
   * A StorageClass. Many accounts may not read these, because they belong to no namespace. Then the
   * API server says whether a volume can grow.
   */
  private Optional<ObjectNode> storageClass(String name) {
    try {
      return changed.kube().find(Ref.to(Kind.STORAGE_CLASS, "", name));
    } catch (ApiRefusal e) {
      if (e.code() == HttpURLConnection.HTTP_FORBIDDEN) {
        return Optional.of(Json.object().put("allowVolumeExpansion", true));
      }
      throw e;
    }
  }

  private void tell(
      MemberVolumes volumes,
      List<ResizeStep> steps,
      List<Refusal> obstacles,
      Optional<StoredData> data) {
    obstacles.forEach(obstacle -> out.accept("First: " + obstacle.getMessage()));
    PlanText text =
        new PlanText(volumes, ReplacementTime.time(changed.pods()), data.map(InitialSync::new));
    for (int i = 0; i < steps.size(); i++) {
      out.accept("%d. %s".formatted(i + 1, text.of(steps.get(i))));
    }
    out.accept(
        "Each step begins when the set is healthy; only volumes also grow before. If a member does"
            + " not come back, the change stops there, and the other members go on");
  }

  private void end(WantedVolume wanted) {
    ObservedSet now = changed.look();
    out.accept("The volumes of %s have %s".formatted(changed.set().setName(), wanted));
    out.accept(
        OldManifestAdvice.ofFixed(
            now,
            "statefulset/%s, volumeClaimTemplates, %s: storage: %s%s"
                .formatted(
                    changed.set().name(),
                    wanted.template(),
                    wanted.size(),
                    wanted.storageClass().map(name -> ", storageClassName: " + name).orElse("")),
            "the size %s%s (in Setkeeper's chart: storage.size%s)"
                .formatted(
                    wanted.size(),
                    wanted.storageClass().map(name -> " and the class " + name).orElse(""),
                    wanted.storageClass().map(_ -> " and storage.className").orElse(""))));
  }

  private String command(String options) {
    return changed.commands().resize(changed.set().name(), options);
  }
}
