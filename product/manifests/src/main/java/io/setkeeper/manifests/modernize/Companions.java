package io.setkeeper.manifests.modernize;

import io.setkeeper.manifests.backup.SnapshotObjects;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.rule.Rule;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Yaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The objects that {@code create} writes beside a StatefulSet, apart from keys and passwords. */
public final class Companions {
  private Companions() {}

  /**
   * Generates the governing Service, the permissions, the primary Service, the PodDisruptionBudget,
   * the NetworkPolicy, the empty connection Secrets and the CronJobs, in the order of their
   * creation.
   *
   * @param configMaps one of them may have mongod's port and role
   */
  public static List<ObjectNode> of(JsonNode statefulSet, ConfigMaps configMaps) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    String namespace = Json.namespace(statefulSet);
    List<JsonNode> given = new ArrayList<>(List.of(service(set, configMaps)));
    List<String> names =
        new PodReferences(PodTemplate.of(statefulSet).spec())
            .all()
            .filter(it -> it.kind() == Kind.CONFIG_MAP)
            .map(PodReferences.Reference::name)
            .distinct()
            .toList();
    for (String name : names) {
      configMaps
          .find(name)
          .filter(it -> it.has("data"))
          .ifPresent(it ->
              given.add(
                  Meta.create("v1", "ConfigMap", namespace, name).set("data", it.path("data"))));
    }
    given.add(statefulSet);
    Source source =
        new Source(
            set.name(),
            given.stream()
                .map(it -> "---\n" + Yaml.block(it) + "\n")
                .collect(Collectors.joining()));
    Result result =
        Modernizer.applyOnly(
            Stream.concat(Rule.COMPANIONS.stream(), Stream.of(Rule.CRON_JOB, Rule.RESTORE_TEST))
                .toList(),
            source,
            options(set, Optional.empty(), List.of()));
    return ParsedFile.of(set.name(), result.files().getFirst().text()).trees().stream()
        .filter(it -> !List.of("StatefulSet", "ConfigMap").contains(Meta.kind(it)))
        .map(it -> it.deepCopy().asObject())
        .toList();
  }

  /**
   * The options with which the rules leave the containers of a StatefulSet unchanged.
   *
   * @param ports further ports that the NetworkPolicy allows
   */
  public static ModernizeOptions options(
      StatefulSetObject set, Optional<KubernetesVersion> kubernetes, List<Integer> ports) {
    return new ModernizeOptions("", false, kubernetes, Optional.empty(), Json.namespace(set.tree()))
        .withSnapshotClass(
            set.template(ConfigMaps.NONE)
                .backup()
                .flatMap(it -> it.variable(SnapshotObjects.CLASS)))
        .withNetwork(new NetworkSettings(false, false, ports));
  }

  /** The governing Service. */
  public static ObjectNode service(StatefulSetObject set, ConfigMaps configMaps) {
    ObjectNode service = Meta.create("v1", "Service", Json.namespace(set.tree()), set.service());
    ObjectNode spec =
        service.putObject("spec").put("clusterIP", "None").put("publishNotReadyAddresses", true);
    spec.putArray("ports")
        .addObject()
        .put("name", "mongodb")
        .put("port", set.template(configMaps).server().orElseThrow().port());
    (set.selector().isEmpty() ? set.podLabels() : set.selector())
        .forEach(spec.putObject("selector")::put);
    return service;
  }
}
