package io.setkeeper.manifests.backup;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.ExpandedStorage;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A StatefulSet as the repository of its backups keeps it. Pure.
 *
 * <p>It has nothing that the API server has added, so it changes only if a user changes it. A
 * variable whose value looks like a secret refers to a Secret instead, and so does a password in a
 * command line. A restore treats that Secret like any other one that is lost. Probes, hooks and
 * annotations can't refer to a Secret, so one with a password is left out.
 */
public final class KeptStatefulSet {
  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i).*(PASS|PWD|SECRET|TOKEN|CREDENTIAL|_SAS|KEY).*");

  private static final Pattern OF_A_FILE =
      Pattern.compile(".*_(FILE|PATH|DIR)|MONGO_TLS_KEY|GOOGLE_APPLICATION_CREDENTIALS");

  /** A value that has nothing but other variables. */
  private static final Pattern REFERENCES = Pattern.compile("(\\$\\(\\w+\\))*");

  private static final List<String> PROBES =
      List.of("startupProbe", "readinessProbe", "livenessProbe");
  private static final Pattern KEY_PASSWORD = Pattern.compile("--(tls|ssl)\\w*Password");

  private KeptStatefulSet() {}

  /** What is kept; empty while the StatefulSet is being deleted or scaled to 0. */
  public static Optional<ObjectNode> of(JsonNode live) {
    if (Json.terminating(live) || new StatefulSetObject(live).replicas() == 0) {
      return Optional.empty();
    }
    Kind kind = Kind.STATEFUL_SET;
    ObjectNode kept =
        Meta.create(kind.apiVersion(), kind.kind(), Json.namespace(live), Json.name(live));
    Meta.labels(live)
        .forEach((key, value) -> Json.with(kept, "metadata", "labels").put(key, value));
    Fields.strings(live, "metadata", "annotations").entrySet().stream()
        .filter(it ->
            it.getKey().startsWith(Annotations.PREFIX)
                || it.getKey().startsWith(Annotations.MAINTAIN_PREFIX)
                || it.getKey().startsWith(Annotations.OPLOG_PREFIX)
                || it.getKey().equals(Annotations.RESTORE_TEST_VOLUME)
                || it.getKey().equals(Annotations.APPLIED_VALUES))
        .forEach(it -> Json.with(kept, "metadata", "annotations").put(it.getKey(), it.getValue()));
    kept.set("spec", ServerFields.without(live).path("spec").deepCopy());
    ExpandedStorage.of(live).ifPresent(it -> it.annotate(kept));
    BackupContainer.removeRestore(kept);
    for (Container container : PodTemplate.of(kept).allContainers()) {
      hideIn(container.tree().asObject(), Json.name(live) + "-variables");
    }
    kept.findValues("annotations").forEach(KeptStatefulSet::dropWithPassword);
    return Optional.of(kept);
  }

  private static void hideIn(ObjectNode container, String secret) {
    Fields.objects(container, "env").stream()
        .filter(KeptStatefulSet::isSecret)
        .forEach(variable -> hide(variable, secret));
    hideInCommand(container, secret);
    dropWithPassword(container.path("lifecycle"));
    container.remove(PROBES.stream().filter(it -> hasPassword(container.path(it))).toList());
  }

  /** The kubelet puts a variable's value in the place of {@code $(NAME)}. */
  private static void hideInCommand(ObjectNode container, String secret) {
    List<String> command = Fields.texts(container, "command");
    List<String> all =
        Stream.concat(command.stream(), Fields.texts(container, "args").stream()).toList();
    String prefix =
        "PASSWORD_" + Json.text(container, "name").toUpperCase(Locale.ROOT).replace('-', '_') + "_";
    List<String> names = new ArrayList<>();
    List<String> words =
        Passwords.replaced(
            all,
            _ -> {
              names.add(prefix + (names.size() + 1));
              return "$(" + names.getLast() + ")";
            });
    for (int i = 0; i < words.size(); i++) {
      boolean isArgument = i >= command.size();
      Json.list(container, isArgument ? "args" : "command")
          .set(isArgument ? i - command.size() : i, words.get(i));
    }
    // A restore makes a key without a password, and mongod ignores the option then.
    boolean isOfKey = all.stream().filter(KEY_PASSWORD.asPredicate()).count() == names.size();
    for (String name : names) {
      ObjectNode variable = Json.list(container, "env").addObject().put("name", name);
      hide(variable, secret);
      if (isOfKey) {
        Json.with(variable, "valueFrom", "secretKeyRef").put("optional", true);
      }
    }
  }

  private static void dropWithPassword(JsonNode fields) {
    if (fields instanceof ObjectNode object) {
      object.removeIf(KeptStatefulSet::hasPassword);
    }
  }

  /** Whether a text, a probe or a hook has one. */
  private static boolean hasPassword(JsonNode value) {
    return Passwords.areIn(Fields.texts(value, "exec", "command"))
        || Passwords.areIn(List.of(Json.text(value, "httpGet", "path")))
        || Fields.objects(value, "httpGet", "httpHeaders").stream()
            .map(header -> Json.text(header, "name"))
            .anyMatch(SECRET_NAME.asMatchPredicate().or("Authorization"::equalsIgnoreCase))
        || (value.isString() && Passwords.areIn(List.of(value.asString())));
  }

  private static boolean isSecret(JsonNode variable) {
    String name = Json.text(variable, "name");
    String value = Json.text(variable, "value");
    boolean isPath = OF_A_FILE.matcher(name).matches() && value.startsWith("/");
    return Passwords.areIn(List.of(value))
        || (SECRET_NAME.matcher(name).matches() && !isPath && !REFERENCES.matcher(value).matches());
  }

  private static void hide(ObjectNode variable, String secret) {
    String name = Json.text(variable, "name");
    variable.setAll(PodEditor.secretVariable(name, secret, name)).remove("value");
  }
}
