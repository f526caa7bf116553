package io.setkeeper.operations.rotate;

import io.setkeeper.core.state.LeaseView;
import io.setkeeper.core.state.SetRecord;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.Trial;
import io.setkeeper.status.MongodVersion;
import io.setkeeper.status.SetStatus;
import io.setkeeper.testkit.FakeApi;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The Secret {@code access} and the StatefulSet of a healthy set. The set follows each patch at
 * once.
 */
final class ObedientObjects {
  private static final String SECRET = "/api/v1/namespaces/shop/secrets/access";

  private final FakeApi api;
  private final List<String> history = new ArrayList<>();
  private final ObjectNode secret = Json.parse("{\"metadata\": {\"resourceVersion\": \"7\"}}");
  private final ObjectNode statefulSet =
      Json.parse(
          """
          {"metadata": {"name": "db", "namespace": "shop", "resourceVersion": "1", "generation": 1},
           "spec": {"replicas": 1, "template": {}},
           "status": {"observedGeneration": 1, "currentRevision": "a", "updateRevision": "a",
                      "updatedReplicas": 1}}
          """);
  private int handled;

  ObedientObjects(FakeApi api, String key, String text) {
    this.api = api;
    secret.putObject("data").put(key, base64(text));
    serve();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private void serve() {
    api.with("GET " + SECRET, secret.toString()).with("PATCH " + SECRET, "{}");
  }

  /** What was changed, in order: the Secret's texts, and {@code pods}. */
  List<String> history() {
    return history;
  }

  /** The texts in the Secret. */
  Map<String, String> texts() {
    Map<String, String> texts = new TreeMap<>();
    Fields.strings(secret, "data")
        .forEach(
            (key, base64) ->
                texts.put(
                    key, new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8)));
    return texts;
  }

  /** Carries out the patches that have come since the last look. */
  ObservedSet look() {
    List<String> patches =
        api.requests().stream().filter(request -> request.startsWith("PATCH")).toList();
    for (; handled < patches.size(); handled++) {
      ObjectNode patch = Json.parse(patches.get(handled).replaceFirst("^[^{]*", ""));
      if (patches.get(handled).startsWith("PATCH " + Trial.SET)) {
        merge(Json.with(statefulSet, "spec", "template"), Json.at(patch, "spec", "template"));
        history.add("pods");
      } else {
        merge(secret, patch);
        history.add(texts().toString());
      }
    }
    serve();
    return new ObservedSet(statefulSet.deepCopy(), "mongo", snapshot(), status());
  }

  private static void merge(ObjectNode into, JsonNode patch) {
    patch
        .properties()
        .forEach(
            entry -> {
              if (entry.getValue().isNull()) {
                into.remove(entry.getKey());
              } else if (entry.getValue().isObject()) {
                merge(Json.with(into, entry.getKey()), entry.getValue());
              } else {
                into.set(entry.getKey(), entry.getValue());
              }
            });
  }

  private static Snapshot snapshot() {
    return new Snapshot(
        "db-0",
        new StatefulSetView.Absent(),
        List.of(),
        List.of(),
        new SetRecord.None(),
        new LeaseView.Free(),
        Map.of());
  }

  private static SetStatus status() {
    return new SetStatus(
        "rs0",
        true,
        List.of(),
        Optional.of("db-0"),
        Optional.empty(),
        List.of(),
        new SetStatus.Keeping(Optional.of("db-0"), "Nothing to do", ""),
        List.of(),
        MongodVersion.UNKNOWN,
        List.of());
  }
}
