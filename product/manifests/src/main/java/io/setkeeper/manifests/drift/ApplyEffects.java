package io.setkeeper.manifests.drift;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.Diagnostic.Severity;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Patch;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The effect of applying a manifest that differs from the live object.
 *
 * @param fix the command that copies the live values into the files
 */
record ApplyEffects(PodTemplate declared, PodTemplate live, String fix) {
  private record Effect(Severity severity, String text) {}

  Optional<Diagnostic> of(Drift drift) {
    if (drift.item().is("CronJob")) {
      // The StatefulSet has the finding if it differs, too.
      boolean isAlone =
          drift.aspect() == Aspect.VERSION
              ? version().isEmpty()
              : BackupSecrets.of(declared).first().equals(BackupSecrets.of(live).first());
      return finding(
          CheckCode.APPLY_BACKUP,
          drift,
          fields(drift, Severity.WARNING, "change the restore test's").filter(_ -> isAlone));
    }
    return switch (drift.aspect()) {
      case REPLICAS -> finding(CheckCode.APPLY_REPLICAS, drift, replicas(drift));
      case VERSION ->
          finding(
              CheckCode.APPLY_VERSION,
              drift,
              version().or(() -> fields(drift, Severity.WARNING, "change")));
      case STORAGE -> finding(CheckCode.APPLY_STORAGE, drift, storage(drift));
      case TLS ->
          finding(
              CheckCode.APPLY_TLS,
              drift,
              mode(drift, "TLS", List.of(TlsMode.values()), MongodSpec::tlsMode));
      case AUTHENTICATION ->
          finding(
              CheckCode.APPLY_AUTHENTICATION,
              drift,
              mode(
                  drift,
                  "authentication",
                  List.of("off", "transition", "required"),
                  it -> it.authMode().name().toLowerCase(Locale.ROOT)));
      case SHARDING ->
          finding(
              CheckCode.APPLY_SHARDING,
              drift,
              fields(drift, Severity.ERROR, "change its role in the sharded cluster:"));
      case JOIN ->
          finding(
              CheckCode.APPLY_JOIN,
              drift,
              fields(
                  drift,
                  Severity.WARNING,
                  "add annotations that make a recreated set wait for the set that it once joined:"));
      case REPOSITORIES ->
          finding(
              CheckCode.APPLY_BACKUP,
              drift,
              BackupSecrets.of(declared).first().equals(BackupSecrets.of(live).first())
                  ? fields(
                      drift,
                      Severity.WARNING,
                      "change the second backup repository or its password:")
                  : fields(drift, Severity.ERROR, "change the backup repository or its password:"));
      case KEY_FILE, PASSWORD, CERTIFICATES, USER_PASSWORDS ->
          finding(
              CheckCode.APPLY_CREDENTIALS,
              drift,
              drift.item().is("Secret")
                  ? fields(drift, Severity.ERROR, "overwrite credentials that are in use:")
                  : fields(drift, Severity.WARNING, "restart the pods to change"));
    };
  }

  private Optional<Diagnostic> finding(CheckCode code, Drift drift, Optional<Effect> effect) {
    String remedy =
        !drift.isWritable()
            ? "It has placeholder values. Remove the Secret from the files that you apply"
            : drift.patch().changes()
                ? "To copy the live values into the files: " + fix
                : "Correct mongod's config file";
    return effect.map(
        it -> code.of(it.severity(), drift.item(), "an apply would " + it.text(), remedy));
  }

  private static Optional<Effect> effect(boolean isError, String text) {
    return Optional.of(new Effect(isError ? Severity.ERROR : Severity.WARNING, text));
  }

  private static Optional<Effect> fields(Drift drift, Severity severity, String text) {
    return Optional.of(drift.patch())
        .filter(Patch::changes)
        .map(it ->
            new Effect(severity, text + " " + String.join(", ", PatchText.changedFields(it))));
  }

  /** Without the field, an apply keeps the number, unless the last apply had the field. */
  private static Optional<Effect> replicas(Drift drift) {
    int from = new StatefulSetObject(drift.live()).replicas();
    int to = new StatefulSetObject(drift.item().tree()).replicas();
    boolean isApplied =
        Stream.concat(Stream.of(drift.item().tree()), PatchText.lastApplied(drift.live()).stream())
            .anyMatch(it -> Json.has(it, "spec", "replicas"));
    return effect(to < from, "scale it from %d to %d replicas".formatted(from, to))
        .filter(_ -> isApplied && from != to);
  }

  private static Optional<Effect> storage(Drift drift) {
    return effect(
            true,
            "fail, because volumeClaimTemplates are immutable: the file has %s, and the live StatefulSet has %s"
                .formatted(volumes(drift.item().tree()), volumes(drift.live())))
        .filter(_ -> drift.patch().changes());
  }

  private static String volumes(JsonNode statefulSet) {
    return new StatefulSetObject(statefulSet)
        .claimTemplates().stream()
            .map(it ->
                Json.text(it, "spec", "resources", "requests", "storage")
                    + PvcStorageClasses.of(it).map(" of class "::concat).orElse(""))
            .collect(Collectors.joining(" and "));
  }

  private Optional<Effect> version() {
    String from = live.server().map(it -> it.container().image()).orElse("");
    String to = declared.server().map(it -> it.container().image()).orElse("");
    if (from.equals(to)) {
      return Optional.empty();
    }
    String images = " from %s to %s".formatted(from, to);
    Optional<MongoVersion> running = ImageVersion.inTag(from);
    Optional<MongoVersion> wanted = ImageVersion.inTag(to);
    if (running.isPresent() && wanted.isPresent()) {
      int order = wanted.get().compareTo(running.get());
      if (order > 0) {
        return effect(
            !wanted.get().opens(running.get()),
            "upgrade MongoDB" + images + " without the steps of setkeeper upgrade");
      }
      if (order < 0 || patchLevel(to).orElse(Integer.MAX_VALUE) < patchLevel(from).orElse(0)) {
        return effect(true, "downgrade MongoDB" + images);
      }
    }
    return effect(false, "change the image" + images);
  }

  private static Optional<Integer> patchLevel(String image) {
    return Pattern.compile(":v?\\d+\\.\\d+\\.(\\d{1,4})")
        .matcher(image)
        .results()
        .findFirst()
        .map(it -> Integer.valueOf(it.group(1)));
  }

  /** Members reach each other during a rolling update only if their modes are adjacent. */
  private <T> Optional<Effect> mode(
      Drift drift, String feature, List<T> ascending, Function<MongodSpec, T> mode) {
    T from = live.server().map(mode).orElse(ascending.getFirst());
    T to = declared.server().map(mode).orElse(ascending.getFirst());
    int steps = ascending.indexOf(to) - ascending.indexOf(from);
    if (steps == 0) {
      return fields(
          drift, Severity.WARNING, "restart the pods with other %s settings:".formatted(feature));
    }
    String text = "change %s from %s to %s".formatted(feature, from, to);
    return effect(
        steps != 1,
        Math.abs(steps) > 1 ? text + ", and restarted members could not reach the others" : text);
  }
}
