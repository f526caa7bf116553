package io.setkeeper.restore.newset;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.option.MongodOptionEdit;
import io.setkeeper.manifests.option.OptionEditor;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.RestoreReason;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The options that a restore adds to mongod or mongos. The objects are edited in place, and
 * repeating an edit changes nothing.
 *
 * @param statefulSet the restored StatefulSet
 * @param others the other restored objects, which can include a ConfigMap with the start script
 */
record ServerOptions(ObjectNode statefulSet, Collection<Manifest> others) {
  private static final String ANY_HOST_OPTION = "--tlsAllowInvalidHostnames";
  private static final String ANY_HOST_VARIABLE = "MONGO_SSL_ALLOW_INVALID_HOSTNAMES";
  static final String NO_TTL = "ttlMonitorEnabled=false";
  static final String NO_TTL_OPTION = "--setParameter=" + NO_TTL;

  /** Makes the server and its sidecar accept certificates with the original's host names. */
  void acceptCertificatesOf(MongoSet original) {
    if (Json.namespace(statefulSet).equals(original.namespace())
        || !(original.demandsTls() || server().has("--tlsMode", "--sslMode"))) {
      return;
    }
    add(ANY_HOST_OPTION, server -> server.has(ANY_HOST_OPTION, "--sslAllowInvalidHostnames"));
    for (Container sidecar : template().sidecars()) {
      PodEditor.env(sidecar.tree()).put(PodEditor.variable(ANY_HOST_VARIABLE, "true"));
    }
  }

  /** Keeps TTL indexes from deleting documents. */
  void disableTtlMonitor() {
    // mongod refuses a parameter that is set twice.
    removeParameter("ttlMonitorEnabled=(true|1)");
    add(
        NO_TTL_OPTION,
        server -> server.options().stream().anyMatch(it -> it.value().equals(NO_TTL)));
  }

  /** Lets TTL indexes work, if it is an earlier restore that has paused them in the original. */
  void resumeTtlMonitor(JsonNode original) {
    if (Meta.labels(original).containsKey(RestoreManifests.LABEL)) {
      removeParameter(NO_TTL);
    }
  }

  private void removeParameter(String regex) {
    server().options().stream()
        .filter(it -> it.value().matches(regex))
        .findFirst()
        .flatMap(it -> new OptionEditor(template(), server()).remove(it))
        .ifPresent(this::apply);
  }

  /**
   * Adds an option, and verifies the result if the manifests show the whole command line. A script
   * inside the image is expected to pass its arguments on.
   */
  private void add(String option, Predicate<MongodSpec> hasIt) {
    if (hasIt.test(server())) {
      return;
    }
    new OptionEditor(template(), server())
        .add(option)
        .ifPresentOrElse(
            this::apply,
            () -> Json.list((ObjectNode) server().container().tree(), "args").add(option));
    if (!hasIt.test(server()) && server().gaps().isEmpty()) {
      throw new BlockedException(
          RestoreReason.OPTION_NOT_ADDED.with(option, Json.name(statefulSet)));
    }
  }

  private void apply(MongodOptionEdit change) {
    ObjectNode object = change.configMap().flatMap(this::configMap).orElse(statefulSet);
    change.edits().forEach(edit -> object.setAll((ObjectNode) edit.applied(object)));
  }

  private MongodSpec server() {
    return template().server().orElseThrow();
  }

  private PodTemplate template() {
    return new StatefulSetObject(statefulSet).template(this::configMap);
  }

  private Optional<ObjectNode> configMap(String name) {
    return others.stream()
        .filter(it -> it.ref().type().equals(Kind.CONFIG_MAP) && it.ref().name().equals(name))
        .map(Manifest::object)
        .findFirst();
  }
}
