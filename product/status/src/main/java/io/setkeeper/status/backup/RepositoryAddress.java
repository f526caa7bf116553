package io.setkeeper.status.backup;

import io.setkeeper.repository.restic.RepositoryVariables;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The address of a repository, as restic takes it. Pure.
 *
 * @param text may have a password
 */
public record RepositoryAddress(String text) {
  /** The variables of each kind of storage. A pod gets no credentials for another one. */
  private static final Map<String, String> VARIABLES =
      Map.of(
          "s3",
              "AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|(DEFAULT_)?REGION)|RESTIC_AWS_.*",
          "gs", "GOOGLE_(PROJECT_ID|APPLICATION_CREDENTIALS|ACCESS_TOKEN)",
          "azure", "AZURE_(ACCOUNT_.*|ENDPOINT_SUFFIX|TENANT_ID|CLIENT_ID|CLIENT_SECRET)",
          "b2", "B2_ACCOUNT_.*",
          "swift", "(OS|ST)_.*",
          "rest", "RESTIC_REST_.*",
          "sftp", "SSH_AUTH_SOCK",
          "rclone", "RCLONE_.*");

  private static final String FOR_TLS = "RESTIC_(CACERT|TLS_CLIENT_CERT)";
  private static final String OF_THIS_MACHINE =
      "(?i)(https?|no)_proxy|AWS_(PROFILE|SHARED_CREDENTIALS_FILE)";

  /** The address that a user has typed. That of a directory is made absolute. */
  public static RepositoryAddress of(String typed) {
    RepositoryAddress address = new RepositoryAddress(typed);
    return address
        .directory()
        .map(it -> new RepositoryAddress(it.toAbsolutePath().normalize().toString()))
        .orElse(address);
  }

  private String kind() {
    return text.substring(0, Math.max(0, text.indexOf(':')));
  }

  /** The directory; empty if the repository is in a storage. */
  public Optional<Path> directory() {
    return VARIABLES.containsKey(kind())
        ? Optional.empty()
        : Optional.of(Path.of(text.replaceFirst("^local:", "")));
  }

  /** Whether it is a directory, or a server on loopback. */
  public boolean isOnThisMachine() {
    return directory().isPresent()
        || text.matches(
            "(s3|rest):(https?://)?([^/]*@)?(127(\\.\\d+){3}|localhost|\\[::1])(:\\d+)?(/.*)?");
  }

  /** Whether restic reaches it over a network, without another program. */
  public boolean isReachedByResticAlone() {
    return directory().isEmpty() && !List.of("sftp", "rclone").contains(kind());
  }

  /**
   * Whether restic needs a variable for this storage.
   *
   * @param isLocal whether restic runs on the machine that has the variable
   */
  public boolean uses(String variable, boolean isLocal) {
    return directory().isEmpty()
        && (variable.matches(VARIABLES.getOrDefault(kind(), ""))
            || variable.matches(FOR_TLS)
            || variable.equals(RepositoryVariables.OPTIONS)
            || (isLocal && variable.matches(OF_THIS_MACHINE)));
  }

  /** Whether the value of a variable is a file that a pod needs a copy of. */
  public static boolean namesFile(String variable) {
    return variable.matches(FOR_TLS) || variable.equals("GOOGLE_APPLICATION_CREDENTIALS");
  }

  /** The address without a password. */
  @Override
  public String toString() {
    return text.replaceFirst("(://[^:/@]*):.*@", "$1:***@");
  }
}
