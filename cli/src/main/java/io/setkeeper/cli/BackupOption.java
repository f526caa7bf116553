package io.setkeeper.cli;

import io.setkeeper.manifests.backup.BackupContainer;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.status.backup.BackupFolder;
import io.setkeeper.status.backup.SetBackups;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** The options of {@code up} for backups. */
final class BackupOption {
  private static final Duration SHORTEST = Duration.ofMinutes(1);
  private static final Duration DAILY = Duration.ofDays(1);
  private static final int FIRST_MAJOR = 5;

  @Option(
      names = "--backup",
      paramLabel = "DIR",
      description =
          "Backs up the replica set into this folder: setkeeper restore can then restore any second."
              + " Needs a real mongod and restic.")
  private Optional<Path> path = Optional.empty();

  @Option(
      names = "--backup-every",
      paramLabel = "TIME",
      converter = Timeout.class,
      description =
          "The time between two copies of the data. The default is 24h, which means at 03:00.")
  private Optional<Duration> every = Optional.empty();

  boolean isGiven() {
    return path.isPresent();
  }

  private Optional<BackupFolder> folder() {
    return path.map(it -> new BackupFolder(it.toAbsolutePath().normalize()));
  }

  /**
   * Adds the container that makes backups to the replica sets in the files.
   *
   * @throws Refusal if there can be no backups of them
   */
  void addTo(List<Manifest> manifests) {
    if (folder().isEmpty()) {
      if (every.isPresent()) {
        throw new Refusal("--backup-every needs --backup", "Name the folder: --backup DIR");
      }
      return;
    }
    if (every.filter(time -> time.compareTo(SHORTEST) < 0).isPresent()) {
      throw new Refusal("--backup-every is less than a minute", "Use 1m or more");
    }
    boolean added = false;
    for (Manifest manifest : manifests) {
      if (manifest.ref().type().equals(Kind.STATEFUL_SET)) {
        String namespace = manifest.ref().namespace();
        added |=
            BackupContainer.addForSandbox(
                manifest.object(),
                namespace,
                configMaps(manifests, namespace),
                folder().get().variables(every.orElse(DAILY)));
      }
    }
    if (!added) {
      throw new Refusal("--backup is for replica sets, and the files have none", "Omit --backup");
    }
  }

  private static ConfigMaps configMaps(List<Manifest> manifests, String namespace) {
    return name ->
        manifests.stream()
            .filter(m -> m.ref().equals(Ref.to(Kind.CONFIG_MAP, namespace, name)))
            .map(Manifest::object)
            .findFirst();
  }

  /**
   * Prepares the folder.
   *
   * @param mongod the program that the sandbox runs
   * @throws Refusal if it can't have backups
   */
  void prepare(MongodProgram mongod) throws InterruptedException {
    if (folder().isPresent()) {
      check(mongod);
      folder().get().prepare(Environment.ofProcess());
    }
  }

  private static void check(MongodProgram mongod) {
    switch (mongod) {
      case MongodProgram.StandIn() ->
          throw new Refusal(
              "--backup needs a real mongod: the stand-in has no oplog",
              "Name one: --mongod 8.0, or --mongod PATH");
      case MongodProgram.Native(_, String version) -> {
        if (Integer.parseInt(version.replaceFirst("\\..*", "")) < FIRST_MAJOR) {
          throw new Refusal(
              "--backup needs MongoDB 5.0 or later, and this mongod is " + version,
              "Name another one: --mongod PATH");
        }
      }
    }
  }

  /**
   * Checks that the sandbox's StatefulSets have the container. Those that existed before stay as
   * they are.
   *
   * @param find finds an object of the sandbox
   * @throws Refusal if one of them is not backed up into this folder
   */
  void checkExisting(List<Manifest> manifests, Function<Ref, Optional<? extends JsonNode>> find) {
    for (Manifest manifest : manifests) {
      Optional<BackupFolder> wanted = SetBackups.folder(manifest.object());
      Optional<? extends JsonNode> there =
          wanted.isPresent() ? find.apply(manifest.ref()) : Optional.empty();
      if (there.isPresent() && !SetBackups.folder(there.get()).equals(wanted)) {
        throw new Refusal(
            "%s was created without backups into this folder, and stays as it is"
                .formatted(Json.name(manifest.object())),
            "Start a new sandbox with --backup: --state DIR");
      }
      if (every.isPresent() && there.isPresent() && !SetBackups.every(there.get()).equals(every)) {
        throw new Refusal(
            "%s was created with another --backup-every, and stays as it is"
                .formatted(Json.name(manifest.object())),
            "Omit --backup-every, or start a new sandbox: --state DIR");
      }
    }
  }
}
