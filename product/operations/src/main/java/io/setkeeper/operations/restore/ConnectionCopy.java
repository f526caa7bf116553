package io.setkeeper.operations.restore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.manifests.users.UserObjects;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The copy of a connection Secret that a container of the members' pods uses, such as an exporter.
 * No sidecar of a restored set writes it, and it must not lead to the original. Pure.
 */
final class ConnectionCopy {
  private static final Pattern NAMESPACE = Pattern.compile("\\.[a-z0-9-]+\\.svc\\.(?![^/]*@)");

  private ConnectionCopy() {}

  /** Points a connection Secret at the members in a namespace. Any other Secret stays as it is. */
  static void redirect(ObjectNode secret, String namespace) {
    if (!Json.text(secret, "type").equals(UserObjects.CONNECTION_TYPE)
        || !Json.has(secret, "metadata", "labels", UserObjects.LABEL)) {
      return;
    }
    ObjectNode data = Json.with(secret, "data");
    data.remove("uri-external");
    for (String key : List.of("uri", "connectionString.standard", "host")) {
      new SecretData(secret)
          .text(key)
          .map(text -> NAMESPACE.matcher(text).replaceAll("." + namespace + ".svc."))
          .ifPresent(
              text -> data.put(key, Base64.getEncoder().encodeToString(text.getBytes(UTF_8))));
    }
  }
}
