package io.setkeeper.manifests.rule;

import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.Step;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The rule that gives existing pods the settings that {@code create} writes into new ones.
 *
 * @param pullSecrets the Secrets to add to those with which the nodes pull the images
 * @param env mongod's variables
 * @param cpu mongod's request
 * @param memory its request and its limit
 */
public record RequestedSettings(
    List<String> pullSecrets,
    Map<String, String> env,
    Optional<String> cpu,
    Optional<String> memory)
    implements Rule.OfSet {
  public RequestedSettings {
    pullSecrets = List.copyOf(pullSecrets);
    env = Collections.unmodifiableMap(new TreeMap<>(env));
  }

  @Override
  public Stream<Step> due(DeclaredSet set, Bundle bundle, ModernizeOptions options) {
    Optional<String> cache = memory.flatMap(set.member()::cacheAbove);
    if (cache.isPresent()) {
      throw new UnusableManifest(
          "--memory %s has no room for the cache of %s GB of %s"
              .formatted(memory.orElseThrow(), cache.get(), set.item()),
          "Lower or remove --wiredTigerCacheSizeGB in %s first".formatted(set.item().file()));
    }
    return Stream.of(
            PodEditor.step(
                set,
                this::addPullSecrets,
                "imagePullSecrets",
                "requested with --image-pull-secret"),
            PodEditor.step(
                set,
                editor -> setVariables(set, editor),
                "the variables " + String.join(", ", env.keySet()),
                "requested with --mongod-env"),
            PodEditor.step(
                set,
                editor -> setResources(set, editor),
                "mongod's resources",
                "requested with --cpu or --memory"))
        .filter(it -> !it.edits().isEmpty());
  }

  private void addPullSecrets(PodEditor editor) {
    PodEditor.NamedList list = new PodEditor.NamedList(editor.spec(), "imagePullSecrets");
    for (String name : pullSecrets) {
      if (!list.names().contains(name)) {
        list.add(PodEditor.named(name));
      }
    }
  }

  /** The routers and the backups' mongods need the kernel's workaround too, and no other. */
  private void setVariables(DeclaredSet set, PodEditor editor) {
    for (Container container : editor.pod().containers()) {
      boolean isServer = container.name().equals(set.mongod().name());
      for (Map.Entry<String, String> it : env.entrySet()) {
        boolean needsIt =
            it.getKey().equals(MongodSpec.TUNABLES)
                ? isServer || container.isBackup()
                : isServer && !set.is(ClusterRole.ROUTER);
        if (needsIt) {
          setVariable(container, it.getKey(), it.getValue());
        }
      }
    }
  }

  /** A variable keeps its place, because later ones may refer to it. */
  private static void setVariable(Container container, String name, String value) {
    List<ObjectNode> present =
        container.env().stream().filter(it -> Json.text(it, "name").equals(name)).toList();
    present.forEach(it -> it.put("value", value).remove("valueFrom"));
    if (present.isEmpty()) {
      PodEditor.env(container.tree()).add(PodEditor.variable(name, value));
    }
  }

  private void setResources(DeclaredSet set, PodEditor editor) {
    for (Container container : editor.pod().containers()) {
      if (container.name().equals(set.mongod().name()) && !set.is(ClusterRole.ROUTER)) {
        ObjectNode mongod = container.tree().asObject();
        cpu.ifPresent(it -> Json.with(mongod, "resources", "requests").put("cpu", it));
        for (String side : List.of("requests", "limits")) {
          memory.ifPresent(it -> Json.with(mongod, "resources", side).put("memory", it));
        }
      }
    }
  }
}
