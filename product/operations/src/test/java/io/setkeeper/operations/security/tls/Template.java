package io.setkeeper.operations.security.tls;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A pod template as Setkeeper's chart makes it with authentication, and what patches make of it.
 */
final class Template {
  static final TlsSecret SECRET = new TlsSecret("mongo-tls", "tls-combined.pem", "ca.crt");

  private static final String PLAIN =
      """
      {"spec": {
        "containers": [
          {"name": "mongo", "image": "mongo",
           "command": ["mongod", "--replSet", "rs0", "--bind_ip_all",
                       "--keyFile", "/etc/mongod/key/key", "--wiredTigerCacheSizeGB", "2"],
           "volumeMounts": [{"name": "data", "mountPath": "/data/db"},
                            {"name": "key", "mountPath": "/etc/mongod/key", "readOnly": true}]},
          {"name": "setkeeper", "image": "setkeeper/keeper", "readinessProbe": {},
           "env": [{"name": "MONGO_SIDECAR_POD_LABELS", "value": "role=mongo"},
                   {"name": "MONGODB_USERNAME", "value": "keeper"},
                   {"name": "SETKEEPER_LOG_FORMAT", "value": "json"}]}],
        "volumes": [{"name": "key", "secret": {"secretName": "users"}}]}}
      """;

  private Template() {}

  /** A new template without TLS. */
  static ObjectNode plain() {
    return Json.parse(PLAIN);
  }

  static PodTemplate read(JsonNode template) {
    return new PodTemplate(template.path("spec"), ConfigMaps.NONE);
  }

  static List<String> command(JsonNode template) {
    return template.at("/spec/containers/0/command").valueStream().map(JsonNode::asString).toList();
  }
}
