package io.setkeeper.server.manifest;

import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.RepositoryAddress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * The permission of a sandbox's sets to use repositories on other machines. With production's
 * manifests, they would add backups under production's name, and prune its own.
 *
 * @param file exists if the user has given it
 */
public record RemoteBackups(Path file) {
  public static final String OPTION = "--remote-backups";

  /** Whether any of these variables may name a repository on another machine. */
  public static boolean areIn(Map<String, String> variables) {
    return variables.entrySet().stream()
        .anyMatch(it ->
            it.getKey().endsWith(RepositoryVariables.ADDRESS + "_FILE")
                || (it.getKey().endsWith(RepositoryVariables.ADDRESS) && isRemote(it.getValue())));
  }

  private static boolean isRemote(String address) {
    return address.equals(ContainerVariables.UNKNOWN)
        || !new RepositoryAddress(address.strip()).isOnThisMachine();
  }

  public boolean areAllowed() {
    return Files.exists(file);
  }

  public void allow() {
    try {
      Files.writeString(file, "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
