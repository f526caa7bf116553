package io.setkeeper.restore.common;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.StoredJson;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.restore.state.RestoreState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The state of a deployment's credentials after a restore from an isolated repository. An intruder
 * is assumed to know all that the restore has not replaced. It is stored as JSON, with the names of
 * these components and constants, and has no secret. Pure.
 *
 * @param newPasswords the Secrets of the declared users who have got a new password
 * @param backupSecrets the arguments of {@code kubectl create secret generic} for each Secret of
 *     the backups; empty if the deployment is to make none
 * @param inManifests the repositories' variables that do not come from those Secrets
 */
public record LeakedCredentials(
    List<Part> replaced,
    List<String> newPasswords,
    List<String> backupSecrets,
    List<String> inManifests) {
  /** The detail of a restore's state that has this record. */
  public static final String DETAIL = "leaked";

  private static final String OF_A_REPOSITORY =
      "(SECOND_)?(RESTIC_(REPOSITORY|PASSWORD).*|(AWS|AZURE|B2|GOOGLE)_.*(KEY|SAS|SECRET|CREDENTIALS).*)";

  /** What the members share. */
  public enum Part {
    KEY_FILE,
    SIDECAR_PASSWORD,
    CA
  }

  /** The credentials of a StatefulSet of which nothing was replaced. */
  public static LeakedCredentials of(JsonNode statefulSet) {
    BackupSecrets secrets = BackupSecrets.of(statefulSet);
    return new LeakedCredentials(
        List.of(),
        List.of(),
        Stream.concat(
                arguments(secrets.first(), "NEW_"), arguments(secrets.second(), "NEW_SECOND_"))
            .toList(),
        PodTemplate.of(statefulSet).backup().stream()
            .flatMap(it -> PodEditor.env(it.tree()).names().stream())
            .filter(it -> it.matches(OF_A_REPOSITORY))
            .toList());
  }

  /** The Secrets keep their names, so that the user's manifests find them. */
  private static Stream<String> arguments(List<String> secrets, String prefix) {
    String password = literal(RepositoryVariables.PASSWORD, prefix + RepositoryVariables.PASSWORD);
    String storage =
        literal(RepositoryVariables.ADDRESS, prefix + "REPOSITORY")
            + literal("AWS_ACCESS_KEY_ID", prefix + "AWS_ACCESS_KEY_ID")
            + literal("AWS_SECRET_ACCESS_KEY", prefix + "AWS_SECRET_ACCESS_KEY")
            + (secrets.size() == 1 ? password : "");
    return secrets.stream()
        .map(it -> ShellWord.of(it) + (it.equals(secrets.getFirst()) ? storage : password));
  }

  private static String literal(String key, String variable) {
    return " --from-literal=%s=\"${%s:?}\"".formatted(key, variable);
  }

  /** The credentials that a restore has stored. */
  public static Optional<LeakedCredentials> in(RestoreState state) {
    return state.detail(DETAIL).flatMap(it -> StoredJson.read(it, LeakedCredentials.class));
  }

  /** The stored form. */
  public String json() {
    return Json.MAPPER.writeValueAsString(this);
  }
}
