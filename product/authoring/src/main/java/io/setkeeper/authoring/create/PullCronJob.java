package io.setkeeper.authoring.create;

import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.text.Scalars;
import io.setkeeper.manifests.text.Yaml;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.status.backup.RepositoryAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The manifests of the CronJob that pulls backups into an isolated repository. Its pod runs the
 * backup process in mongod's image, as a member does, and has no token. Pure.
 *
 * @param variables the settings of the pull, without secrets
 * @param size that of the work volume, which also keeps restic's cache from run to run
 * @param isOpenShift whether the platform assigns the user and the group
 */
public record PullCronJob(
    String name,
    Map<String, String> variables,
    String schedule,
    String mongodImage,
    String backupImage,
    String size,
    Optional<String> storageClass,
    boolean isOpenShift) {
  /** Refuses a repository that a manifest can't name. */
  public static void check(RepositoryAddress address) {
    if (!address.isReachedByResticAlone()) {
      throw new CommandException(
          "A pod can't reach the repository " + address,
          "Name storage such as s3:https://s3.example.org/shop, or run backup pull from cron on a machine");
    }
    if (!address.toString().equals(address.text())) {
      throw new CommandException(
          "The address %s has a password, which would be in the manifest".formatted(address),
          "Remove it, and put RESTIC_REST_USERNAME and RESTIC_REST_PASSWORD into the Secret");
    }
  }

  /** The YAML documents. It fails if a value is invalid. */
  public String text() {
    require(
        "NAME",
        name,
        name.matches("[a-z]([-a-z0-9]{0,50}[a-z0-9])?"),
        "up to 52 lower-case letters, digits and '-'");
    require(
        "--schedule",
        schedule,
        MaintenanceAnnotations.error(MaintenanceAnnotations.SCHEDULE, schedule).isEmpty(),
        "a cron schedule, such as '0 * * * *'");
    require(
        "--work-volume",
        size,
        Quantity.parse(size).filter(it -> it.bytes() >= 1L << 30).isPresent(),
        "a size of at least 1Gi");
    require("--mongodb-image", mongodImage, mongodImage.matches("[\\w./:@-]+"), "NAME:TAG");
    require("--backup-image", backupImage, backupImage.matches("[\\w./:@-]+"), "NAME:TAG");
    Map<String, String> all = new LinkedHashMap<>(variables);
    if (Platform.dependsOnKernel(mongodImage)) {
      all.put(MongodSpec.TUNABLES, Platform.KERNEL_WORKAROUND);
    }
    return template()
        .formatted(
            name,
            Scalars.text(name),
            storageClass.map(it -> "\n  storageClassName: " + Scalars.text(it)).orElse(""),
            size,
            Scalars.text(schedule),
            Yaml.item(BackupContainer.installation(backupImage)).indent(12).strip(),
            Scalars.text(mongodImage),
            PullProtocol.COMMAND,
            all.entrySet().stream()
                .map(it ->
                    "- name: %s\n  value: %s"
                        .formatted(it.getKey(), Scalars.text(it.getValue().replace("$", "$$"))))
                .collect(Collectors.joining("\n"))
                .indent(12)
                .stripTrailing(),
            PullProtocol.ISOLATED,
            "false".equals(variables.get(PullProtocol.RESTORE_TEST))
                ? BackupContainer.MEMORY_WITHOUT_TEST
                : BackupContainer.MEMORY,
            isOpenShift ? "" : "\n          securityContext:\n            fsGroup: 999",
            isOpenShift ? "" : "\n              runAsUser: 999");
  }

  private static String template() {
    try (InputStream in =
        Objects.requireNonNull(PullCronJob.class.getResourceAsStream("pull.yaml"))) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void require(String option, String value, boolean isValid, String allowed) {
    if (!isValid) {
      throw new CommandException("%s can't be '%s'".formatted(option, value), "Use " + allowed);
    }
  }
}
