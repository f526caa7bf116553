package io.setkeeper.glusterfs.provisioner;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A request for a new volume, as the volume service understands it.
 *
 * @param size in GiB
 */
record ProvisionRequest(
    String name,
    int size,
    int gid,
    Durability durability,
    List<String> clusters,
    List<String> options,
    double snapFactor) {
  Map<String, Object> json() {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("size", size);
    json.put("name", name);
    json.put("durability", durability.json());
    json.put("gid", gid);
    json.put("snapshot", Map.of("enable", true, "factor", snapFactor));
    if (!clusters.isEmpty()) {
      json.put("clusters", clusters);
    }
    if (!options.isEmpty()) {
      json.put("glustervolumeoptions", options);
    }
    return json;
  }
}
