package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.state.StatefulSetView;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.core.users.UsersView.Binding;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What the primary's sidecar knows of the users, as it writes it on its pod. With it, a command
 * applies the sidecar's rule, and reads no Secret.
 *
 * @param annotations those of the StatefulSet for which it was made
 * @param term the election term in which it was made
 */
public record UserReport(UserAnnotations annotations, long term, UsersView view) {

  /** The report as JSON. */
  public String text() {
    ObjectNode json = Json.object().put("term", term);
    annotations.texts().forEach(json.putObject("annotations")::put);
    switch (view) {
      case UsersView.None _ -> {}
      case UsersView.Pending(String why) -> json.put("pending", why);
      case UsersView.Unavailable(String why) -> json.put("unavailable", why);
      case UsersView.Known known -> {
        known.declared().forEach(it -> put(add(json, "declared", it.principal()), it));
        known
            .unusable()
            .forEach(it ->
                Json.list(json, "unusable")
                    .addObject()
                    .put("kind", it.kind().word())
                    .put("secret", it.secret())
                    .put("why", it.why()));
        known
            .stored()
            .forEach(it ->
                add(json, "stored", it.principal())
                    .put("id", it.id())
                    .put("secret", it.secret().orElse("")));
        known
            .failures()
            .forEach((principal, why) -> add(json, "failures", principal).put("why", why));
      }
    }
    return json.toString();
  }

  private static void put(ObjectNode json, UsersView.Declared declared) {
    json.put("secret", declared.secret());
    declared.warning().ifPresent(it -> json.put("warning", it));
    declared.roles().forEach(it -> add(json, "roles", it));
    declared.missingRoles().forEach(it -> add(json, "missingRoles", it));
    declared.differences().forEach(it -> Json.list(json, "differences").add(it));
    switch (declared.binding()) {
      case Binding.Current(Optional<String> options) ->
          options.ifPresent(it -> json.put("recommendedOptions", it));
      case Binding.Outdated(boolean committed) -> json.put("committed", committed);
      case Binding.Unwritable(String why) -> json.put("unwritable", why);
    }
  }

  private static ObjectNode add(ObjectNode json, String list, Principal principal) {
    return Json.list(json, list)
        .addObject()
        .put(principal.kind().word(), principal.name())
        .put("db", principal.database());
  }

  /** The reports of the pods that have one, by pod name. */
  static Map<String, UserReport> ofPods(List<ObjectNode> pods) {
    Map<String, UserReport> reports = new HashMap<>();
    pods.forEach(pod ->
        Fields.optional(pod, "metadata", "annotations", Annotations.USERS_REPORT)
            .flatMap(UserReport::parse)
            .ifPresent(it -> reports.put(Json.name(pod), it)));
    return reports;
  }

  /** Reads a report; empty if the text is none. */
  static Optional<UserReport> parse(String text) {
    try {
      JsonNode json = Json.MAPPER.readTree(text);
      UserAnnotations annotations = new UserAnnotations(Fields.strings(json, "annotations"));
      UsersView view =
          Fields.optional(json, "pending")
              .<UsersView>map(UsersView.Pending::new)
              .or(() -> Fields.optional(json, "unavailable").map(UsersView.Unavailable::new))
              .orElseGet(() -> known(annotations, json));
      return Optional.of(new UserReport(annotations, Json.number(json, -1, "term"), view));
    } catch (JacksonException e) {
      return Optional.empty();
    }
  }

  private static UsersView known(UserAnnotations annotations, JsonNode json) {
    Map<Principal, String> failures = new HashMap<>();
    Fields.objects(json, "failures")
        .forEach(it -> failures.put(principal(it), Json.text(it, "why")));
    return new UsersView.Known(
        annotations,
        each(json, "declared", UserReport::declared),
        each(
            json,
            "unusable",
            it ->
                new UsersView.Unusable(
                    Json.text(it, "kind").equals("user")
                        ? Principal.Kind.USER
                        : Principal.Kind.ROLE,
                    Json.text(it, "secret"),
                    Json.text(it, "why"))),
        each(
            json,
            "stored",
            it ->
                new UsersView.Stored(
                    principal(it), Json.text(it, "id"), Fields.optional(it, "secret"))),
        failures);
  }

  private static UsersView.Declared declared(JsonNode json) {
    Binding binding =
        json.has("committed")
            ? new Binding.Outdated(Fields.flag(json, "committed"))
            : Fields.optional(json, "unwritable")
                .<Binding>map(Binding.Unwritable::new)
                .orElseGet(() -> new Binding.Current(Fields.optional(json, "recommendedOptions")));
    return new UsersView.Declared(
        Json.text(json, "secret"),
        principal(json),
        each(json, "roles", UserReport::principal),
        each(json, "missingRoles", UserReport::principal),
        Fields.texts(json, "differences"),
        binding,
        Fields.optional(json, "warning"));
  }

  private static Principal principal(JsonNode json) {
    Principal.Kind kind = json.has("user") ? Principal.Kind.USER : Principal.Kind.ROLE;
    return new Principal(kind, Json.text(json, kind.word()), Json.text(json, "db"));
  }

  private static <T> List<T> each(JsonNode json, String list, Function<JsonNode, T> read) {
    return Fields.objects(json, list).stream().map(read).toList();
  }

  /**
   * What a reader outside the pods knows of the users. A report counts only for its annotations and
   * its term. A reader that can't ask the primary takes the latest one. Within a term, that is the
   * first pod's: another one acts for a foreign primary only while that pod is down.
   */
  public static UsersView view(Snapshot snapshot, Map<String, UserReport> byPod) {
    if (!(snapshot.statefulSet() instanceof StatefulSetView.Known set) || set.users().isAbsent()) {
      return UsersView.NONE;
    }
    long term =
        snapshot.ownMongod() instanceof Mongod.InSet own && own.writable() ? own.term() : -1;
    return byPod.entrySet().stream()
        .filter(
            it -> term < 0 || (it.getKey().equals(snapshot.self()) && it.getValue().term() == term))
        .min(
            Comparator.comparingLong((Map.Entry<String, UserReport> it) -> -it.getValue().term())
                .thenComparing(Map.Entry::getKey))
        .map(Map.Entry::getValue)
        .filter(it -> it.annotations().equals(set.users()))
        .map(UserReport::view)
        .orElse(
            new UsersView.Pending(
                term < 0
                    ? "their state is unknown until a primary answers"
                    : "the primary's sidecar has not reported them yet"));
  }
}
