package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.storage.Resize;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.progress.ProgressReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.model.PvcStorageClasses;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The progress of a resize. Between two members, the PVCs do not show whether the volumes grow or
 * are replaced. No command is given then, because the wrong one would delete volumes. Pure.
 */
public final class ResizeProgress {
  private ResizeProgress() {}

  /** The resize that has begun, given the PVCs of the namespace. */
  public static Optional<OperationProgress> of(ObservedSet set, List<JsonNode> pvcs) {
    Map<String, JsonNode> byName = pvcs.stream().collect(Collectors.toMap(Json::name, it -> it));
    List<MemberVolumes> all =
        set.view().claimTemplates().stream()
            .map(it ->
                new MemberVolumes(
                    set,
                    new DesiredVolume(Json.name(it), Pvcs.requested(it), PvcStorageClasses.of(it)),
                    byName))
            .toList();
    return Stream.<Function<MemberVolumes, Optional<OperationProgress>>>of(
            ResizeProgress::renewal, ResizeProgress::growth, ResizeProgress::unequal)
        .flatMap(kind -> all.stream().flatMap(volumes -> kind.apply(volumes).stream()))
        .findFirst();
  }

  private static Optional<OperationProgress> renewal(MemberVolumes volumes) {
    ObservedSet set = volumes.set();
    List<Resize.Volume> all = volumes.renewing();
    if (all.stream()
        .noneMatch(it -> set.isMarked(it.ordinal(), OperationKind.VOLUME_REPLACEMENT))) {
      return Optional.empty();
    }
    if (set.view().claimTemplates().size() > 1) {
      List<StepReason> held =
          all.stream()
              .filter(Resize.Volume::held)
              .map(it -> ProgressReason.MOVE.with(volumes.pod(it.ordinal())))
              .toList();
      return Optional.of(
          OperationProgress.of(
                  OperationKind.VOLUME_REPLACEMENT, ProgressReason.RENEWAL.with(), held, 0, true)
              .noting(ProgressReason.SAME_COMMAND));
    }
    Predicate<Resize.Volume> isDone = it -> it.fits() && !it.held();
    List<StepReason> steps =
        all.reversed().stream()
            .sorted(
                Comparator.comparing((Resize.Volume it) -> !isDone.test(it))
                    .thenComparing(it -> !it.held())
                    .thenComparing(Resize.Volume::primary))
            .map(it -> ProgressReason.MOVE.with(volumes.pod(it.ordinal())))
            .toList();
    List<String> options =
        new ArrayList<>(List.of("--new-volumes", "--storage", volumes.wanted().size().text()));
    volumes
        .wanted()
        .storageClass()
        .ifPresent(name -> options.addAll(List.of("--storage-class", name)));
    return Optional.of(
        OperationProgress.of(
                OperationKind.VOLUME_REPLACEMENT,
                ProgressReason.RENEWAL.with(),
                steps,
                (int) all.stream().filter(isDone).count(),
                true)
            .continuedBy("resize", options.toArray(String[]::new)));
  }

  private static Optional<OperationProgress> growth(MemberVolumes volumes) {
    return volumes.ofPods().stream()
        .filter(it ->
            Json.has(it, "status", "capacity")
                && DesiredVolume.capacity(it).compareTo(Pvcs.requested(it)) < 0)
        .map(Pvcs::requested)
        .max(Comparator.naturalOrder())
        .map(size -> {
          String template = volumes.wanted().template();
          List<Resize.Volume> all =
              new MemberVolumes(
                      volumes.set(),
                      new DesiredVolume(template, size, Optional.empty()),
                      volumes.pvcs())
                  .growing();
          List<StepReason> steps =
              Stream.concat(
                      all.stream()
                          .sorted(Comparator.comparing(it -> !it.fits()))
                          .map(it -> ProgressReason.GROW.with(volumes.pod(it.ordinal()))),
                      Stream.of(ProgressReason.REPLACE_STATEFUL_SET.with()))
                  .toList();
          return OperationProgress.of(
                  OperationKind.VOLUME_EXPANSION,
                  ProgressReason.GROWTH.with(size),
                  steps,
                  (int) all.stream().filter(Resize.Volume::fits).count(),
                  true)
              .continuedBy("resize", "--storage", size.text(), "--claim", template);
        });
  }

  private static Optional<OperationProgress> unequal(MemberVolumes volumes) {
    List<StepReason> kinds =
        volumes.ofPods().stream()
            .filter(it -> Json.has(it, "status", "capacity"))
            .map(it -> new DesiredVolume("", Pvcs.requested(it), PvcStorageClasses.of(it)).asFact())
            .distinct()
            .toList();
    return kinds.size() > 1
        ? Optional.of(
            OperationProgress.of(
                    OperationKind.EXTERNAL_CHANGE,
                    ProgressReason.UNEQUAL_VOLUMES.with(kinds),
                    List.of(),
                    0,
                    false)
                .noting(ProgressReason.MAYBE_RESIZE))
        : Optional.empty();
  }
}
