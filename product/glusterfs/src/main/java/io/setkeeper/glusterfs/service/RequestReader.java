package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.volume.Copies;
import io.setkeeper.glusterfs.volume.VolumeOption;
import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Reads the JSON of requests. Pure. */
final class RequestReader {
  private static final JsonMapper JSON = JsonMapper.shared();

  private RequestReader() {}

  /**
   * Reads the request for a new volume.
   *
   * @param copies for a StorageClass that has no wish
   */
  static VolumeRequest volume(String body, int copies) throws RefusedRequest {
    JsonNode request = parse(body);
    checkCluster(request.path("clusters"));
    JsonNode durability = request.path("durability");
    try {
      return new VolumeRequest(
          Optional.of(request.path("name").asString("")).filter(name -> !name.isEmpty()),
          number(request, "size"),
          request.has("gid") ? number(request, "gid") : 0,
          Copies.of(
              durability.path("type").asString(""),
              durability.path("replicate").path("replica").asInt(0),
              copies),
          options(request.path("glustervolumeoptions")));
    } catch (IllegalArgumentException e) {
      throw RefusedRequest.badRequest(String.valueOf(e.getMessage()));
    }
  }

  /** Reads by how many GiB a volume shall grow. */
  static int growth(String body) throws RefusedRequest {
    int growth = number(parse(body), "expand_size");
    if (growth < 1) {
      throw RefusedRequest.badRequest("A volume grows by 1 GiB or more, not by " + growth);
    }
    return growth;
  }

  private static JsonNode parse(String body) throws RefusedRequest {
    try {
      JsonNode request = JSON.readTree(body);
      if (request.isObject()) {
        return request;
      }
    } catch (JacksonException notJson) {
      // The refusal below says so.
    }
    throw RefusedRequest.badRequest("The request's body is not a JSON object");
  }

  private static int number(JsonNode request, String field) throws RefusedRequest {
    JsonNode number = request.path(field);
    if (!number.isIntegralNumber() || !number.canConvertToInt()) {
      throw RefusedRequest.badRequest("The request needs a whole number as " + field);
    }
    return number.intValue();
  }

  private static List<VolumeOption> options(JsonNode texts) {
    List<VolumeOption> options = new ArrayList<>();
    texts.forEach(text -> options.add(VolumeOption.parse(text.asString(""))));
    return options;
  }

  /** A clusterid is left from heketi, which could have several pools. */
  private static void checkCluster(JsonNode clusters) throws RefusedRequest {
    for (JsonNode cluster : clusters) {
      if (!cluster.asString("").equals(Answers.CLUSTER)) {
        throw RefusedRequest.badRequest(
            "This service has no cluster %s: remove clusterid from the StorageClass"
                .formatted(cluster.asString("")));
      }
    }
  }
}
