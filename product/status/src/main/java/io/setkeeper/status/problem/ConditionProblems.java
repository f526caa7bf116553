package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.reconcile.StallRecovery;
import io.setkeeper.core.stall.DiskFailovers;
import io.setkeeper.core.stall.MemberCondition;
import io.setkeeper.kubernetes.OwnPod;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.RestartProbe;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The problems that the sidecars report of their own members. Pure. */
record ConditionProblems(SetObjects set, RemedyCommands commands) {
  Optional<Diagnostic> of(PodObject pod) {
    return OwnPod.condition(pod)
        .map(it ->
            code(it.kind())
                .error(
                    "pod/" + pod.name(),
                    "%s (since %s)".formatted(it.kind().cause(), it.since()),
                    remedy(pod, it.kind()) + limit(pod, it)));
  }

  private static StatusCode code(MemberCondition.Kind kind) {
    return switch (kind) {
      case LOCKED -> StatusCode.MEMBER_LOCKED;
      case DISK_STALLED -> StatusCode.DISK_STALLED;
      case NOT_RESPONDING -> StatusCode.MEMBER_NOT_RESPONDING;
      case DISK_FULL -> StatusCode.DISK_FULL;
      case NO_CONNECTIONS -> StatusCode.CONNECTIONS_EXHAUSTED;
      case DISK_SLOW -> StatusCode.DISK_SLOW;
      case DISK_SATURATED -> StatusCode.DISK_SATURATED;
    };
  }

  private String remedy(PodObject pod, MemberCondition.Kind kind) {
    return switch (kind) {
      case DISK_FULL -> new MongodRemedies(set, commands).expand(pod).orElse(kind.remedy());
      case LOCKED ->
          "%s\nOr restart the member, which also releases the lock: %s"
              .formatted(
                  kind.remedy(),
                  commands.restartMembers(List.of(pod.name()), pod.template(ConfigMaps.NONE)));
      case DISK_STALLED, NOT_RESPONDING ->
          Stream.of(Optional.of(kind.remedy()), decision(pod), manualRestart(pod))
              .flatMap(Optional::stream)
              .collect(Collectors.joining("\n"));
      case NO_CONNECTIONS, DISK_SLOW, DISK_SATURATED -> kind.remedy();
    };
  }

  private static String limit(PodObject pod, MemberCondition condition) {
    boolean isOfDisk =
        condition.kind() == MemberCondition.Kind.DISK_STALLED
            || condition.kind() == MemberCondition.Kind.DISK_SLOW;
    return isOfDisk && OwnPod.diskFailovers(pod).limit(condition)
        ? "\nFailovers are limited, as %s: a slow primary stays, and a stalled one is replaced after two minutes"
            .formatted(DiskFailovers.LIMIT_TEXT)
        : "";
  }

  private static Optional<String> decision(PodObject pod) {
    return Optional.of("Its sidecar: " + Meta.annotation(pod.tree(), Annotations.DECISION))
        .filter(_ -> Meta.annotation(pod.tree(), Annotations.RULE).equals(StallRecovery.RULE));
  }

  private Optional<String> manualRestart(PodObject pod) {
    return pod.template(ConfigMaps.NONE)
        .member()
        .filter(it -> !RestartProbe.isIn(it.container()))
        .filter(_ -> HiddenVolume.in(pod.tree(), ConfigMaps.NONE).isEmpty())
        .map(_ ->
            "It lacks the restart probe, which setkeeper modernize adds. Once another member is primary, restart it yourself:  "
                + commands.deletePods(List.of(pod.name()))
                + " --grace-period=1");
  }
}
