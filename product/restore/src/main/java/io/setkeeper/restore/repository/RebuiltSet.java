package io.setkeeper.restore.repository;

import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.Original;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A lost replica set with all that its pods need.
 *
 * @param notes what the user should know
 * @param credentials the sidecar's variables for authentication and TLS that name no file
 * @param files those that name a file, with its content
 */
public record RebuiltSet(
    Original original, Notes notes, Map<String, String> credentials, Map<String, String> files) {

  /**
   * What differs from the lost replica set.
   *
   * @param leftOut the names of containers
   * @param password where the new password of the sidecar's user is
   * @param authority where the certificate of the new authority is
   * @param users the Secrets of the declared users who get a new password
   * @param storedKeys the Secret in which the backups keep the command's storage credentials
   * @param hasNewPolicy whether its NetworkPolicy is generated
   * @param replaced what the members share, as far as it is new
   * @param leaked present if the repository is an isolated one
   */
  public record Notes(
      List<String> leftOut,
      Optional<SecretEntry> password,
      Optional<SecretEntry> authority,
      List<String> users,
      Optional<String> storedKeys,
      boolean hasNewPolicy,
      List<LeakedCredentials.Part> replaced,
      Optional<LeakedCredentials> leaked) {}

  /** The name of the sidecar's user; empty if it has none. */
  public Optional<String> user() {
    return CredentialsGenerator.first(credentials, CredentialsGenerator.USER);
  }

  /** Authentication and TLS as the restored sidecars have them. The directory gets their files. */
  public MongodAccess access(PrivateDirectory directory) {
    Map<String, String> all = new HashMap<>(credentials);
    files.forEach((name, content) -> all.put(name, directory.write(name, content).toString()));
    return Access.of(new Environment(all));
  }

  /** Only the name, because the rest has secrets. */
  @Override
  public String toString() {
    return original.of();
  }
}
