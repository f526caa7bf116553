package io.setkeeper.operations.rebuild;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.rule.SidecarRights;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects beside a StatefulSet that have no secrets: its Service, the sidecar's rights, and the
 * policies. Those from the user's files are taken. A Service and rights that the files lack are
 * made anew. Pure.
 */
record Companions(ObjectNode statefulSet, List<ObjectNode> given) {

  /**
   * The objects, in the order in which they can be created. Those that were made may have mongod's
   * config file.
   */
  List<ObjectNode> all(int port, List<ObjectNode> made) {
    JsonNode pod = Json.at(statefulSet, "spec", "template", "spec");
    String account = Fields.optional(pod, "serviceAccountName").orElse("default");
    List<ObjectNode> all = new ArrayList<>();
    all.addAll(named(Kind.NAMESPACE, Json.namespace(statefulSet)).stream().toList());
    String service = Json.text(statefulSet, "spec", "serviceName");
    all.add(named(Kind.SERVICE, service).orElseGet(() -> service(service, port)));
    // Each namespace gets the account "default" by itself.
    if (!account.equals("default")) {
      all.add(
          named(Kind.SERVICE_ACCOUNT, account)
              .orElseGet(() -> Meta.create("v1", "ServiceAccount", "", account)));
    }
    List<ObjectNode> configMaps =
        Stream.concat(given.stream(), made.stream())
            .filter(it -> Meta.kind(it).equals(Kind.CONFIG_MAP.kind()))
            .map(ObjectNode::deepCopy)
            .toList();
    configMaps.forEach(
        it -> Json.with(it, "metadata").put("namespace", Json.namespace(statefulSet)));
    all.addAll(SidecarRights.of(statefulSet, account, configMaps));
    Map<String, String> labels =
        Fields.strings(statefulSet, "spec", "template", "metadata", "labels");
    of(Kind.NETWORK_POLICY).filter(it -> PodSelector.policyAppliesTo(it, labels)).forEach(all::add);
    return all;
  }

  private ObjectNode service(String name, int port) {
    ObjectNode service = Meta.create("v1", "Service", "", name);
    ObjectNode spec = service.putObject("spec");
    spec.put("clusterIP", "None").put("publishNotReadyAddresses", true);
    spec.putArray("ports").addObject().put("name", "mongodb").put("port", port);
    ObjectNode selector = spec.putObject("selector");
    Fields.strings(statefulSet, "spec", "template", "metadata", "labels").forEach(selector::put);
    return service;
  }

  private Stream<ObjectNode> of(Kind kind) {
    return given.stream().filter(it -> Meta.kind(it).equals(kind.kind()));
  }

  private Optional<ObjectNode> named(Kind kind, String name) {
    return of(kind).filter(it -> Json.name(it).equals(name)).findFirst();
  }
}
