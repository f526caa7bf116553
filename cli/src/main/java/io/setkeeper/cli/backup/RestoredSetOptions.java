package io.setkeeper.cli.backup;

import io.setkeeper.manifests.template.BackupImageName;
import io.setkeeper.operations.storage.resize.ResizeRequest;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.RestoreTime;
import io.setkeeper.restore.repository.Overrides;
import io.setkeeper.server.Dist;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The values of the options by which {@code restore}, {@code at} and {@code rehearse} describe the
 * restored set. Each command declares the options itself, because their help differs.
 */
record RestoredSetOptions(
    Optional<String> image,
    Optional<String> into,
    Optional<String> account,
    Optional<Integer> replicas,
    Optional<String> storage) {
  private static final Pattern NAMESPACE = Pattern.compile("[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?");
  private static final Pattern ACCOUNT = Pattern.compile("[a-z0-9]([-.a-z0-9]{0,251}[a-z0-9])?");
  private static final int MOST_MEMBERS = 50;

  /** Refuses the values that can't be used. */
  RestoredSetOptions {
    checkName("--into", into, NAMESPACE);
    checkName("--service-account", account, ACCOUNT);
    if (account.isPresent() && into.isEmpty()) {
      throw new CommandException(
          "--service-account needs --into",
          "Specify the ServiceAccount's namespace: --into NAMESPACE");
    }
    if (replicas.filter(count -> count < 1 || count > MOST_MEMBERS).isPresent()) {
      throw new CommandException(
          "A replica set can't have %d members".formatted(replicas.get()),
          "Use --replicas 1 to " + MOST_MEMBERS);
    }
  }

  /**
   * The request for this set.
   *
   * @param time as the user has typed it
   */
  RestoreRequest request(String time, boolean readOnly, Environment environment) {
    return new RestoreRequest(
        RestoreTime.target(time, Instant.now(), ZoneId.systemDefault()),
        readOnly,
        image,
        into,
        account,
        replicas,
        storage.map(ResizeRequest::parseSize),
        isAnyway(environment));
  }

  static boolean isAnyway(Environment environment) {
    return environment.get(BackupSettings.ANYWAY).filter(Boolean::parseBoolean).isPresent();
  }

  /** The changes of the stored manifests. The backup image follows the sidecar's by default. */
  static Overrides overrides(
      Optional<String> storageClass,
      Optional<String> sidecarImage,
      Optional<String> backupImage,
      boolean anyNode) {
    return new Overrides(
        storageClass,
        sidecarImage,
        backupImage.or(() -> sidecarImage.map(RestoredSetOptions::backupImageBeside)),
        anyNode);
  }

  private static String backupImageBeside(String sidecar) {
    return BackupImageName.beside(sidecar, Dist.ofProcess().version())
        .orElseThrow(() ->
            new CommandException(
                "The backup image can't be derived from --sidecar-image " + sidecar,
                "Specify the image that you pushed: --backup-image IMAGE"
                    + " (docs/deploy/images.md#push-the-images)"));
  }

  private static void checkName(String option, Optional<String> name, Pattern valid) {
    if (name.filter(valid.asMatchPredicate().negate()).isPresent()) {
      throw new CommandException(
          "%s '%s' is not a valid Kubernetes name".formatted(option, name.get()),
          "Use lowercase letters, digits and '-'");
    }
  }
}
