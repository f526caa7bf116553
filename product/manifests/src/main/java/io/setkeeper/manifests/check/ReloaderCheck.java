package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodPaths;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check that Stakater's Reloader restarts no pod for a change that Setkeeper makes. A Reloader
 * that watches all workloads leaves no trace in the manifests.
 */
final class ReloaderCheck implements Check {
  private static final String AUTO = "reloader.stakater.com/auto";
  private static final String RELOAD = "reloader.stakater.com/reload";

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    Stream<String> state =
        Stream.of(DeclaredSet.recordName(set.name()))
            .filter(it -> new PodReferences(set.pod()).contains("ConfigMap", it));
    Stream<String> secrets =
        changedSecrets(set.template())
            .filter(name ->
                scope
                    .objects()
                    .find("Secret", name, set.item())
                    .filter(it ->
                        Meta.annotation(it.tree(), WellKnownKeys.RELOADER_IGNORE).equals("true"))
                    .isEmpty());
    return Stream.concat(
        finding(
            set,
            "configmap",
            state,
            "Reloader before July 2025 restarts the pods forever, because each restart changes the ConfigMap %s"),
        finding(
            set,
            "secret",
            secrets,
            "Reloader restarts the pods during each rotation and certificate renewal, without the checks that Setkeeper makes first, because they use the Secret %s"));
  }

  private static Stream<String> changedSecrets(PodTemplate pod) {
    Stream<SecretEntry> files =
        Stream.of(
                "--keyFile",
                "--tlsCertificateKeyFile",
                "--sslPEMKeyFile",
                "--tlsCAFile",
                "--sslCAFile")
            .flatMap(it -> pod.serverFile(it).stream());
    Stream<SecretEntry> passwords =
        pod.sidecars().stream().flatMap(it -> SecretEntry.ofPassword(it).stream());
    return Stream.concat(
        Stream.concat(files, passwords).map(SecretEntry::secret),
        ActiveTlsSecret.of(pod).stream().flatMap(it -> Stream.of(it.issued(), it.name())));
  }

  /** Reloader reads the exclusions only from the StatefulSet itself. */
  private static Stream<Diagnostic> finding(
      DeclaredSet set, String kind, Stream<String> names, String cause) {
    String key = kind + "s.exclude." + RELOAD;
    List<String> excluded = list(Meta.annotation(set.item().tree(), key));
    List<String> watched =
        names.distinct().filter(it -> !excluded.contains(it) && watches(set, kind, it)).toList();
    String value = String.join(",", Stream.concat(excluded.stream(), watched.stream()).toList());
    return watched.isEmpty()
        ? Stream.empty()
        : Stream.of(
            CheckCode.RELOADER.warning(
                set.item(),
                cause.formatted(String.join(" and ", watched)),
                "Add this annotation to the StatefulSet: %s: %s".formatted(key, value)));
  }

  /** The pod template's annotations count only if the StatefulSet has none for this kind. */
  private static boolean watches(DeclaredSet set, String kind, String name) {
    List<String> keys =
        List.of(AUTO, kind + "." + AUTO, kind + "." + RELOAD, "reloader.stakater.com/search");
    JsonNode statefulSet = set.item().tree();
    JsonNode owner =
        keys.stream().anyMatch(it -> Json.has(statefulSet, "metadata", "annotations", it))
            ? statefulSet
            : statefulSet.at(PodPaths.TEMPLATE);
    return Stream.of(AUTO, kind + "." + AUTO)
            .anyMatch(it -> Meta.annotation(owner, it).matches("(?i)true|t|1"))
        || list(Meta.annotation(owner, kind + "." + RELOAD)).stream()
            .anyMatch(it -> matches(name, it));
  }

  private static boolean matches(String name, String pattern) {
    try {
      return name.matches(pattern);
    } catch (PatternSyntaxException _) {
      return false;
    }
  }

  private static List<String> list(String value) {
    return Stream.of(value.split(",", -1)).map(String::strip).filter(it -> !it.isEmpty()).toList();
  }
}
