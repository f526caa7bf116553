package io.setkeeper.cli.sandbox;

import io.setkeeper.cli.connect.DatabaseOption;
import io.setkeeper.cli.option.BackupKeepOption;
import io.setkeeper.server.up.ApplicationSetup;
import io.setkeeper.server.up.DeploymentSize;
import io.setkeeper.server.up.MongodOverrides;
import io.setkeeper.server.up.PortReservation;
import io.setkeeper.server.up.SandboxBackups;
import io.setkeeper.server.up.SeedLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code up} that change the deployment in the files. */
final class DeploymentOptions {
  @Mixin private DatabaseOption database = new DatabaseOption();
  @Mixin private BackupKeepOption keep = new BackupKeepOption();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "The number of members of a new replica set, or of each shard, instead of the file's. The"
              + " config servers get as many, but at most 3.")
  private Optional<Integer> replicas = Optional.empty();

  @Option(
      names = "--shards",
      paramLabel = "N",
      description =
          "Runs a sharded cluster with N copies of the replica set as its shards. Without files and"
              + " without --backup, each has one member. Needs a real mongod.")
  private Optional<Integer> shards = Optional.empty();

  @Option(
      names = "--routers",
      paramLabel = "N",
      description =
          "The number of routers of a new sharded cluster. The default is 2, or the file's.")
  private Optional<Integer> routers = Optional.empty();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The port of the first member or router on 127.0.0.1. The others get the next ones. By default,"
              + " free ports are found.")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--uri-env",
      paramLabel = "NAME",
      description =
          "Gives the command the connection string in this variable too, such as DATABASE_URL. It"
              + " can be repeated.")
  private List<String> variables = List.of();

  @Option(
      names = "--auth",
      description =
          "Enables authentication on a new replica set, with the credentials in MONGODB_USERNAME"
              + " and MONGODB_PASSWORD, or else as root with a random password. The command's"
              + " connection string includes them.")
  private boolean auth;

  @Option(
      names = "--seed",
      paramLabel = "FILE|DIR",
      description =
          "Loads seed data into an empty replica set from mongodump output, from JSON, CSV and TSV"
              + " exports, and from scripts: *.js for mongosh, and *.sh. It can be repeated.")
  private List<Path> seeds = List.of();

  @Option(
      names = "--mongod-option",
      paramLabel = "NAME[=VALUE]",
      description =
          "An option for the mongods of a new replica set, such as notablescan or profile=2. It can"
              + " be repeated.")
  private List<String> mongodOptions = List.of();

  @Option(
      names = "--set-parameter",
      paramLabel = "NAME=VALUE",
      description =
          "A server parameter for the mongods of a new replica set, such as"
              + " enableTestCommands=1. It can be repeated.")
  private List<String> parameters = List.of();

  @Option(
      names = "--backup",
      paramLabel = "DIR",
      description =
          "Backs up the replica set into this directory, for point-in-time recovery with"
              + " setkeeper restore. Needs a real mongod and restic.")
  private Optional<Path> backup = Optional.empty();

  @Option(
      names = "--backup-every",
      paramLabel = "TIME",
      description = "The interval between base backups. The default is 24h, which means at 03:00.")
  private Optional<Duration> backupEvery = Optional.empty();

  @Option(
      names = "--backup-archive-every",
      paramLabel = "TIME",
      description = "The interval at which the oplog is archived, from 10s to the default of 1m.")
  private Optional<Duration> archiveEvery = Optional.empty();

  @Option(
      names = "--backup-pause-writes",
      description =
          "Lets base backups briefly pause the writes while the set has only one or two members.")
  private boolean pausesWrites;

  DeploymentSize size() {
    return new DeploymentSize(replicas, shards, routers);
  }

  ApplicationSetup setup() {
    return new ApplicationSetup(
        database.name(),
        new PortReservation(port),
        variables,
        auth,
        SeedLoader.find(seeds, database.name()),
        new MongodOverrides(mongodOptions, parameters));
  }

  SandboxBackups backups() {
    return new SandboxBackups(backup, backupEvery, archiveEvery, keep.value(), pausesWrites);
  }
}
