package io.setkeeper.sandbox.controller;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The controller that publishes the cluster's CA certificate in every namespace, as the ConfigMap
 * {@code kube-root-ca.crt}.
 */
final class RootCertificates {
  private static final String NAME = "kube-root-ca.crt";

  private RootCertificates() {}

  /**
   * The changes that are due now.
   *
   * @param certificate the cluster's CA certificate in PEM
   */
  static List<Change> decide(
      List<ObjectNode> namespaces, List<ObjectNode> configMaps, String certificate) {
    return namespaces.stream()
        .filter(namespace -> !Json.terminating(namespace))
        .flatMap(namespace -> one(Json.name(namespace), configMaps, certificate).stream())
        .toList();
  }

  private static List<Change> one(
      String namespace, List<ObjectNode> configMaps, String certificate) {
    ObjectNode wanted = Meta.create("v1", "ConfigMap", namespace, NAME);
    Json.with(wanted, "data").put("ca.crt", certificate);
    for (ObjectNode there : configMaps) {
      if (Meta.key(there).equals(Meta.key(wanted))) {
        return Json.same(there.path("data"), wanted.path("data"))
            ? List.of()
            : List.of(new Change.Update(wanted));
      }
    }
    return List.of(new Change.Create(wanted, List.of()));
  }
}
