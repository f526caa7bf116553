package io.setkeeper.manifests.pod;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.template.Container;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/**
 * The part of the backup container that proves a {@link CloudIdentity}. Pure. The chart has the
 * same rules.
 *
 * <p>The clouds' webhooks would give the token to every container, and need annotations that a
 * restore does not copy. So the pod requests the token itself, and only the backup container mounts
 * it. Every container that is derived from that one inherits it. GKE needs no token: its metadata
 * server answers all containers of the pod.
 */
public final class BackupIdentity {
  /** The audience of the token for AWS. */
  public static final String AWS_AUDIENCE = "sts.amazonaws.com";

  /** The audience of the token for Azure. */
  public static final String AZURE_AUDIENCE = "api://AzureADTokenExchange";

  static final String VOLUME = "backup-identity";

  private static final String DIRECTORY = "/etc/setkeeper/backup-identity";
  private static final String TOKEN = DIRECTORY + "/token";
  private static final String PROJECT = "GOOGLE_PROJECT_ID";
  private static final String AWS_TOKEN = "AWS_WEB_IDENTITY_TOKEN_FILE";
  private static final String AZURE_TOKEN = "AZURE_FEDERATED_TOKEN_FILE";
  private static final Set<String> VARIABLES =
      Set.of(PROJECT, "AWS_ROLE_ARN", AWS_TOKEN, "AZURE_TENANT_ID", "AZURE_CLIENT_ID", AZURE_TOKEN);

  private BackupIdentity() {}

  /** Gives a pod's backup container an identity, in place of another. */
  public static void addTo(PodEditor editor, CloudIdentity identity) {
    Container backup = editor.pod().backup().orElseThrow();
    List<ObjectNode> wanted = variables(identity);
    Optional<String> audience = audience(identity);
    if (backup.env().containsAll(wanted)
        && audience.isPresent() == editor.pod().volume(VOLUME).isPresent()) {
      return;
    }
    removeFrom(editor);
    wanted.forEach(PodEditor.env(backup.tree())::add);
    if (audience.isPresent()) {
      PodEditor.mounts(backup.tree()).add(PodEditor.readOnlyMount(VOLUME, DIRECTORY));
      editor.volumes().add(volume(audience.get()));
    }
  }

  /** Takes the identity from a pod's backup container. */
  public static void removeFrom(PodEditor editor) {
    editor
        .pod()
        .backup()
        .ifPresent(backup -> {
          PodEditor.env(backup.tree()).remove(VARIABLES::contains);
          PodEditor.mounts(backup.tree()).remove(VOLUME::equals);
          editor.volumes().remove(VOLUME::equals);
        });
  }

  /** How the addresses begin that a container's identity opens; empty if it has none of ours. */
  public static Optional<String> storage(Container backup) {
    if (backup.variable(AWS_TOKEN).equals(Optional.of(TOKEN))) {
      return Optional.of("s3:");
    }
    if (backup.variable(AZURE_TOKEN).equals(Optional.of(TOKEN))) {
      return Optional.of("azure:");
    }
    // A container with a key names the project too.
    boolean hasKey =
        backup.hasVariable("GOOGLE_APPLICATION_CREDENTIALS")
            || backup.hasVariable("GOOGLE_ACCESS_TOKEN");
    return hasKey ? Optional.empty() : backup.variable(PROJECT).map(_ -> "gs:");
  }

  private static List<ObjectNode> variables(CloudIdentity identity) {
    return switch (identity) {
      case CloudIdentity.Aws aws ->
          List.of(
              PodEditor.variable("AWS_ROLE_ARN", aws.text()), PodEditor.variable(AWS_TOKEN, TOKEN));
      case CloudIdentity.Google google -> List.of(PodEditor.variable(PROJECT, google.project()));
      case CloudIdentity.Azure azure ->
          List.of(
              PodEditor.variable("AZURE_TENANT_ID", azure.tenant()),
              PodEditor.variable("AZURE_CLIENT_ID", azure.client()),
              PodEditor.variable(AZURE_TOKEN, TOKEN));
    };
  }

  private static Optional<String> audience(CloudIdentity identity) {
    return switch (identity) {
      case CloudIdentity.Aws _ -> Optional.of(AWS_AUDIENCE);
      case CloudIdentity.Google _ -> Optional.empty();
      case CloudIdentity.Azure _ -> Optional.of(AZURE_AUDIENCE);
    };
  }

  private static ObjectNode volume(String audience) {
    ObjectNode volume = PodEditor.named(VOLUME);
    Json.list(Json.with(volume, "projected"), "sources")
        .addObject()
        .putObject("serviceAccountToken")
        .put("path", "token")
        .put("audience", audience)
        .put("expirationSeconds", 3600);
    return volume;
  }
}
