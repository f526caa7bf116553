package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.ClusterStatus;
import io.setkeeper.status.vitals.CertificateStatus;
import io.setkeeper.status.vitals.SetVitals;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The content of the panel with the vital signs. Pure. */
final class VitalsJson {
  private VitalsJson() {}

  /** A row for each member. */
  static ObjectNode of(SetVitals set) {
    return panel(
        set.certificate(),
        set.buildLines(),
        set.members().stream().map(it -> new Row(it.pod(), it.diskText(), it.oplogText())));
  }

  /** A row for each replica set, with its fullest disk and its shortest oplog window. */
  static ObjectNode of(ClusterStatus cluster) {
    return panel(
        cluster.certificate(),
        cluster.buildLines(),
        cluster.sets().stream()
            .filter(it -> !it.state().vitals().members().isEmpty())
            .map(it ->
                new Row(
                    it.name(), it.state().vitals().diskText(), it.state().vitals().oplogText())));
  }

  private static ObjectNode panel(
      CertificateStatus certificate, List<String> builds, Stream<Row> rows) {
    ObjectNode json = Json.object();
    builds.forEach(it -> Json.list(json, "indexBuilds").add(it));
    certificate.expiry().ifPresent(it -> json.put("certificateExpiry", it.getEpochSecond()));
    return json.set("rows", Json.MAPPER.valueToTree(rows.toList()));
  }

  record Row(String name, String disk, String oplog) {}
}
