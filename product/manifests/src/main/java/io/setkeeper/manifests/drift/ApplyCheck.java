package io.setkeeper.manifests.drift;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The check of what an apply would undo or break in a Kubernetes cluster. What may be an intended
 * and safe change is a warning.
 *
 * @param fix the command that copies the live values into the files
 */
public record ApplyCheck(Bundle files, Function<String, LiveNamespace> namespaces, String fix) {
  /** The findings for all replica sets and routers in the files. */
  public List<Diagnostic> findings() {
    return files.setsAndRouters().flatMap(this::findings).distinct().toList();
  }

  private Stream<Diagnostic> findings(DeclaredSet set) {
    String namespace = files.namespace(set.item());
    LiveNamespace live = namespaces.apply(namespace);
    Optional<ObjectNode> running = live.find(Kind.STATEFUL_SET, set.name());
    if (running.isEmpty()) {
      return Stream.of(
          CheckCode.APPLY_NEW.warning(
              set.item(),
              "it does not exist in namespace '%s', so an apply would create it"
                  .formatted(namespace),
              "If it should exist already, check --context and --namespace"));
    }
    ConfigMaps configMaps =
        name ->
            files
                .find("ConfigMap", name, set.item())
                .map(Item::tree)
                .or(() -> live.find(Kind.CONFIG_MAP, name));
    ApplyEffects effects =
        new ApplyEffects(
            new StatefulSetObject(set.item().tree()).template(configMaps),
            live.template(running.get()),
            fix);
    return Stream.of(
            Stream.of(Aspect.values())
                .flatMap(aspect -> Drift.of(aspect, files, running.get(), live).stream())
                .flatMap(it -> effects.of(it).stream()),
            immutable(set, running.get(), effects),
            backups(set, running.get(), effects),
            retention(set, effects))
        .flatMap(it -> it);
  }

  private static Stream<Diagnostic> immutable(DeclaredSet set, JsonNode live, ApplyEffects pods) {
    Map<String, String> declared = immutableFields(set.item().tree(), pods.declared());
    return immutableFields(live, pods.live()).entrySet().stream()
        .filter(it -> !declared.getOrDefault(it.getKey(), it.getValue()).equals(it.getValue()))
        .map(it ->
            CheckCode.APPLY_IMMUTABLE.error(
                set.item(),
                "an apply would change %s to '%s', but it can't be changed"
                    .formatted(it.getKey(), declared.get(it.getKey())),
                "Set it back to '%s'".formatted(it.getValue())));
  }

  private static Map<String, String> immutableFields(JsonNode tree, PodTemplate pod) {
    StatefulSetObject set = new StatefulSetObject(tree);
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("spec.serviceName", set.service());
    if (Json.has(tree, "spec", "selector")) {
      fields.put("spec.selector", new TreeMap<>(set.selector()).toString());
    }
    fields.put(
        "spec.podManagementPolicy",
        Fields.optional(tree, "spec", "podManagementPolicy").orElse("OrderedReady"));
    fields.put(
        "spec.volumeClaimTemplates",
        set.claimTemplates().stream()
            .map(it -> Json.name(it) + " " + Fields.texts(it, "spec", "accessModes"))
            .collect(Collectors.joining(", ")));
    pod.member().flatMap(MongodSpec::setName).ifPresent(it -> fields.put("mongod's --replSet", it));
    return fields;
  }

  /** kubectl removes only a container that it has applied. */
  private static Stream<Diagnostic> backups(DeclaredSet set, JsonNode live, ApplyEffects pods) {
    PodTemplate applied =
        new StatefulSetObject(PatchText.lastApplied(live).orElse(live)).template(ConfigMaps.NONE);
    return hasBackups(pods.live()) && hasBackups(applied) && !hasBackups(pods.declared())
        ? Stream.of(
            CheckCode.APPLY_BACKUP.warning(
                set.item(),
                "an apply would remove the backup container, and backups would stop",
                "To keep them, add it to the files with setkeeper modernize --in-place --backup REPOSITORY"))
        : Stream.empty();
  }

  private static Stream<Diagnostic> retention(DeclaredSet set, ApplyEffects pods) {
    Optional<Retention> live = retention(pods.live());
    Optional<Retention> declared = retention(pods.declared());
    if (live.isEmpty() || declared.isEmpty() || declared.get().covers(live.get())) {
      return Stream.empty();
    }
    return Stream.of(
        CheckCode.APPLY_BACKUP.warning(
            set.item(),
            "an apply would shorten the retention of the backups from %s to %s"
                .formatted(live.get(), declared.get()),
            "To keep it, set %s=%s in the container backup. The shorter one applies only after: setkeeper backup acknowledge --retention %s"
                .formatted(Retention.VARIABLE, live.get(), declared.get())));
  }

  /** Empty without backups, and if the value is invalid or comes from another object. */
  private static Optional<Retention> retention(PodTemplate pod) {
    Optional<Container> backup = pod.containers().stream().filter(Container::isBackup).findFirst();
    if (backup.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          Fields.objects(backup.get().tree(), "env").stream()
              .filter(it -> Json.text(it, "name").equals(Retention.VARIABLE))
              .findFirst()
              .map(it -> Retention.parse(Json.text(it, "value")))
              .orElse(Retention.DEFAULT));
    } catch (IllegalArgumentException unknown) {
      return Optional.empty();
    }
  }

  private static boolean hasBackups(PodTemplate pod) {
    return pod.containers().stream().anyMatch(Container::isBackup);
  }
}
