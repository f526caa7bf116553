package io.setkeeper.engine;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.RollingUpdate;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.HiddenVolume;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.ShellOfMongo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** What must hold before the pods of a set are replaced one by one. Pure. */
public final class RollOutChecks {
  /** A pod can take longer than usual: its image is pulled, or its node is full. */
  private static final int MARGIN = 20;

  /** MongoDB's shell, as a program of the command or in a script. */
  private static final Pattern SHELL = Pattern.compile("(^|[\\s/;&|`(\"'])mongo(sh)?(\\s|$)");

  private RollOutChecks() {}

  /** What keeps the pods from being replaced safely. */
  public static List<StepReason> obstacles(ObservedSet set, PodTemplate template) {
    List<StepReason> found = new ArrayList<>();
    JsonNode strategy = Json.at(set.statefulSet(), "spec", "updateStrategy");
    if (Json.text(strategy, "type").equals("OnDelete")
        || Json.at(strategy, "rollingUpdate", "partition").asInt(0) > 0) {
      found.add(OperationReason.MANUAL_UPDATE_STRATEGY.with());
    }
    severalAtATime(set).ifPresent(found::add);
    HiddenVolume.in(template, set.podObjects()).map(RollOutChecks::refusal).ifPresent(found::add);
    if (set.isRouter()) {
      if (template
          .router()
          .filter(it -> Json.has(it.container().tree(), "readinessProbe"))
          .isEmpty()) {
        found.add(OperationReason.NO_ROUTER_PROBE.with());
      }
      return List.copyOf(found);
    }
    // Only Setkeeper's sidecar keeps a pod from being ready while its member can't join.
    if (template.allContainers().stream()
        .filter(Container::isSetkeeper)
        .noneMatch(container -> Json.has(container.tree(), "readinessProbe"))) {
      found.add(OperationReason.NO_SIDECAR.with());
    }
    return List.copyOf(found);
  }

  /** The obstacle that a restart erases a member. */
  public static StepReason refusal(HiddenVolume volume) {
    return OperationReason.DATA_NOT_ON_VOLUME.with(volume.directory(), volume.remedy());
  }

  /** The obstacle that Kubernetes may replace several pods at a time. */
  public static Optional<StepReason> severalAtATime(ObservedSet set) {
    return RollingUpdate.ofSeveralPods(set.statefulSet())
        .map(it -> OperationReason.SEVERAL_PODS_AT_A_TIME.with(it.maxUnavailable(), it.pods()));
  }

  /**
   * What a person should know before, although it blocks nothing.
   *
   * @param oplog the time that the primary's oplog covers; empty or zero if it is not known
   */
  static List<StepReason> warnings(ObservedSet set, Optional<Duration> oplog) {
    List<StepReason> found = new ArrayList<>();
    if (set.isRouter() && set.pods() == 1) {
      found.add(OperationReason.ONE_ROUTER.with());
    }
    int voters = set.primary().map(primary -> primary.config().voters().size()).orElse(0);
    if (voters == 1 || voters == 2) {
      found.add((voters == 1 ? OperationReason.ONE_VOTER : OperationReason.TWO_VOTERS).with());
    }
    Duration needed = set.podRestartTime().multipliedBy(MARGIN);
    oplog
        .filter(covered -> covered.isPositive() && covered.compareTo(needed) < 0)
        .ifPresent(covered -> found.add(OperationReason.SHORT_OPLOG.with(covered.toMinutes())));
    return List.copyOf(found);
  }

  /**
   * The probes and hooks that call MongoDB's shell without something that the new pods need.
   *
   * @param code has the name of the probe or hook, and that of its container, as facts
   */
  public static List<StepReason> shellsWithout(
      Pattern needed, PodTemplate template, StepReason.Code code) {
    return template.allContainers().stream()
        .flatMap(container ->
            ShellOfMongo.calls(container)
                .filter(call -> lacks(String.join(" ", call.command()), needed))
                .map(call -> code.with(call.name(), container.name())))
        .toList();
  }

  private static boolean lacks(String command, Pattern needed) {
    return SHELL.matcher(command).find() && !needed.matcher(command).find();
  }
}
