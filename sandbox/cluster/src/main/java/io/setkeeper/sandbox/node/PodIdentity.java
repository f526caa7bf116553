package io.setkeeper.sandbox.node;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.template.VariableReferences;
import io.setkeeper.sandbox.image.ContainerRequest;
import io.setkeeper.sandbox.kinds.Kinds;
import io.setkeeper.sandbox.store.ObjectStore;
import io.setkeeper.sandbox.store.ResourceType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod that the node runs.
 *
 * @param pod the pod as it was when it was assigned to the node, with its address in the status
 * @param address the pod's address
 * @param directory the pod's own directory
 * @param context the node's context
 */
record PodIdentity(ObjectNode pod, String address, Path directory, NodeContext context) {
  private static final Logger LOG = LoggerFactory.getLogger(PodIdentity.class);

  /**
   * The machine's environment variables that containers inherit, because programs need them. No
   * other variable is passed on.
   */
  private static final List<String> INHERITED =
      List.of("PATH", "HOME", "LANG", "LC_ALL", "LC_CTYPE", "TMPDIR", "TZ", "JAVA_HOME", "USER");

  static PodIdentity of(ObjectNode pod, String address, NodeContext context) {
    ObjectNode copy = pod.deepCopy();
    Json.with(copy, "status").put("podIP", address).put("hostIP", context.address());
    Path directory = PodData.of(context.settings().state(), pod).directory();
    return new PodIdentity(copy, address, directory, context);
  }

  String key() {
    return Meta.key(pod);
  }

  String uid() {
    return Json.uid(pod);
  }

  Duration grace() {
    return new PodObject(pod).specifiedGrace();
  }

  Path serviceAccount() {
    return directory.resolve("serviceaccount");
  }

  /** The data for starting a container, for any image. */
  ContainerRequest request(ObjectNode container) {
    Map<String, String> environment = environment(container);
    String name = Json.text(container, "name");
    new FilePermissions(pod, this::find).check(name);
    return new ContainerRequest(
        Json.namespace(pod),
        Json.name(pod),
        address,
        name,
        Json.text(container, "image"),
        VariableReferences.expand(Fields.texts(container, "command"), environment),
        VariableReferences.expand(Fields.texts(container, "args"), environment),
        environment,
        new PodDirectories(directory).mounts(pod, container, this::find),
        directory.resolve(name));
  }

  /** Writes the pod's copies of a Secret again. What the Secret lacks stays as it was. */
  void update(String secret) {
    try {
      new PodDirectories(directory).update(pod, secret, this::find);
    } catch (ConfigMissingException e) {
      LOG.info("{} keeps the former files of Secret {}: {}", key(), secret, e.getMessage());
    }
  }

  /** The complete environment of a container. */
  Map<String, String> environment(ObjectNode container) {
    Map<String, String> base = new LinkedHashMap<>();
    Map<String, String> machine = new HashMap<>(System.getenv());
    machine.keySet().retainAll(INHERITED);
    base.putAll(machine);
    base.put("HOSTNAME", Fields.optional(pod, "spec", "hostname").orElse(Json.name(pod)));
    base.putAll(Environment.services(services()));
    base.put("SETKEEPER_SERVICE_ACCOUNT_DIR", serviceAccount().toString());
    base.put("SETKEEPER_MONGOD_HOST", address);
    return Environment.of(pod, container, base, this::find);
  }

  private List<ObjectNode> services() {
    boolean links =
        !Json.has(pod, "spec", "enableServiceLinks")
            || Fields.flag(pod, "spec", "enableServiceLinks");
    return store().all(Kinds.SERVICE, "").stream()
        .filter(s ->
            Meta.key(s).equals("default/kubernetes")
                || (links && Json.namespace(s).equals(Json.namespace(pod))))
        .toList();
  }

  private Optional<ObjectNode> find(ResourceType type, String name) {
    return store().find(type, type.namespaced() ? Json.namespace(pod) : "", name);
  }

  private ObjectStore store() {
    return context.store();
  }
}
