package io.setkeeper.kubernetes.history;

import io.setkeeper.core.join.Situation;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.history.Mark;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The marks for operations. They follow the StatefulSet, so they also tell of changes by kubectl,
 * Helm or GitOps. They quote no variable and no command line. Pure.
 */
public final class StatefulSetMarks {
  private static final String RESTART = "kubectl.kubernetes.io/restartedAt";

  private StatefulSetMarks() {}

  /** The mark of a set that a restore has made. */
  public static List<Mark> atFirstSight(JsonNode statefulSet) {
    return Fields.optional(statefulSet, "metadata", "labels", Labels.RESTORED_FROM).stream()
        .map(from ->
            mark(
                    Meta.created(statefulSet),
                    "Restore began",
                    "from the backups of namespace " + from)
                .named(from))
        .toList();
  }

  /** What has changed between two versions of the StatefulSet. */
  public static List<Mark> between(
      JsonNode before, JsonNode after, Situation situation, Instant at) {
    StatefulSetObject old = new StatefulSetObject(before);
    StatefulSetObject set = new StatefulSetObject(after);
    List<Mark> marks = new ArrayList<>();
    if (old.replicas() != set.replicas()) {
      marks.add(mark(at, "Scaled from %d to %d".formatted(old.replicas(), set.replicas()), ""));
    }
    if (!volumes(old).equals(volumes(set))) {
      marks.add(mark(at, "Resize of the volumes", volumes(old) + " -> " + volumes(set)));
    }
    if (!template(before).equals(template(after))) {
      marks.add(mark(at, "Rollout began", rollout(old, set)));
    } else if (!old.currentRevision().equals(old.updateRevision())
        && set.currentRevision().equals(old.updateRevision())) {
      marks.add(mark(at, "Rollout ended", ""));
    }
    String generation = Json.uid(after) + Json.text(after, "metadata", "generation");
    marks.replaceAll(mark -> mark.named(generation + mark.what()));
    changedAnnotations(before, after).stream()
        .filter(key -> !(situation.derivesPhase() && key.equals(Annotations.JOIN_PHASE)))
        .forEach(key -> annotation(key, before, after, at).ifPresent(marks::add));
    return marks;
  }

  private static String rollout(StatefulSetObject old, StatefulSetObject set) {
    List<String> changes = new ArrayList<>();
    Map<String, String> former = settings(old);
    settings(set)
        .forEach((name, value) -> {
          if (!value.equals(former.get(name))) {
            changes.add("%s %s -> %s".formatted(name, former.getOrDefault(name, "none"), value));
          }
        });
    for (String key : changedAnnotations(template(old.tree()), template(set.tree()))) {
      if (key.startsWith(Annotations.ROTATE_PREFIX)) {
        changes.add("rotate " + key.substring(Annotations.ROTATE_PREFIX.length()));
      } else if (key.equals(RESTART)) {
        changes.add("kubectl rollout restart");
      }
    }
    return changes.isEmpty() ? "the pod template has changed" : String.join(", ", changes);
  }

  private static Map<String, String> settings(StatefulSetObject set) {
    Map<String, String> settings = new LinkedHashMap<>();
    PodTemplate template = set.template(ConfigMaps.NONE);
    template
        .member()
        .ifPresent(mongod -> {
          settings.put("TLS", mongod.tlsMode().toString());
          settings.put("login", auth(mongod));
        });
    for (Container container : template.allContainers()) {
      settings.put("image of " + container.name(), container.image());
    }
    return settings;
  }

  private static String auth(MongodSpec mongod) {
    if (mongod.authMode() == AuthMode.TRANSITION) {
      return "optional";
    }
    return mongod.requiresAuth() ? "required" : "off";
  }

  private static Optional<Mark> annotation(
      String key, JsonNode before, JsonNode after, Instant at) {
    String value = Meta.annotation(after, key);
    if (key.equals(Annotations.PAUSED)) {
      return Optional.of(
          mark(at, value.isEmpty() || value.equals("false") ? "Resumed" : "Paused", ""));
    }
    if (key.equals(Annotations.SITE_REQUEST) && value.matches(SiteRequest.PATTERN)) {
      boolean isSwitch = SiteRequest.parse(value).kind() == SiteRequest.Kind.SWITCH;
      return Optional.of(
          mark(
              at,
              isSwitch ? "Switch to this site requested" : "Removal of the standby requested",
              ""));
    }
    if (key.equals(Annotations.JOIN_PHASE)) {
      return Join.Phase.parse(value)
          .map(it -> mark(at, "Migration: %s requested".formatted(it.text()), ""));
    }
    String ordinal = key.substring(key.lastIndexOf('-') + 1);
    String replaced = Annotations.REPLACED_MEMBER + ordinal;
    String spread = Annotations.MOVED_MEMBER + ordinal;
    Set<String> marks = new HashSet<>(annotations(before).keySet());
    marks.addAll(annotations(after).keySet());
    String what;
    if (key.equals(spread)) {
      what = "Move to another node";
    } else if (key.equals(replaced)) {
      what = "Replacement";
    } else if (key.equals(Annotations.HELD_MEMBER + ordinal)
        && !marks.contains(replaced)
        && !marks.contains(spread)) {
      what = "Move to a new volume";
    } else {
      return Optional.empty();
    }
    boolean isThere = annotations(after).containsKey(key);
    if (annotations(before).containsKey(key) == isThere) {
      return Optional.empty();
    }
    what += isThere ? " began" : " ended";
    return Optional.of(
        Mark.of(at, Mark.Kind.OPERATION, Json.name(after) + "-" + ordinal, what, ""));
  }

  private static List<String> changedAnnotations(JsonNode before, JsonNode after) {
    Map<String, String> old = annotations(before);
    Map<String, String> now = annotations(after);
    return Stream.concat(old.keySet().stream(), now.keySet().stream())
        .distinct()
        .sorted()
        .filter(key -> !Objects.equals(old.get(key), now.get(key)))
        .toList();
  }

  private static Map<String, String> annotations(JsonNode object) {
    return Fields.strings(object, "metadata", "annotations");
  }

  private static JsonNode template(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet).templateTree();
  }

  private static String volumes(StatefulSetObject set) {
    return set.claimTemplates().stream()
        .map(it ->
            Json.text(it, "spec", "resources", "requests", "storage")
                + Fields.optional(it, "spec", "storageClassName")
                    .map(" of class "::concat)
                    .orElse(""))
        .collect(Collectors.joining(", "));
  }

  private static Mark mark(Instant at, String what, String why) {
    return Mark.of(at, Mark.Kind.OPERATION, "", what, why);
  }
}
