package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.repository.BackupSettings;
import io.setkeeper.repository.isolated.PullProtocol;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.server.Dist;
import io.setkeeper.server.mongod.MongodChoice;
import io.setkeeper.server.mongod.MongodProgram;
import io.setkeeper.status.backup.DirectRepositoryReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper backup pull}. It runs the same backup process as the CronJob does. */
@Command(
    name = "pull",
    description = {
      "Copies backups into an isolated repository, for which production has no credentials, and verifies them there. Run it from cron, on a machine that production can't reach. It needs restic, and no Kubernetes API.",
      "restic's variables, such as RESTIC_PASSWORD and AWS_ACCESS_KEY_ID, open the source. The same names with the prefix ISOLATED_ open the isolated repository."
    },
    exitCodeList = {
      "0:everything is copied, and nothing is wrong; or another pull is running",
      "1:the source has stopped, looks tampered with or can't be read, or a copy or verification failed. Nothing has expired",
      "2:the options or variables are wrong"
    })
final class BackupPullCommand implements Callable<Integer> {
  /** restic runs in another directory. */
  private static final String FILES =
      "(ISOLATED_)?(RESTIC_(PASSWORD_FILE|CACERT|TLS_CLIENT_CERT)|GOOGLE_APPLICATION_CREDENTIALS|AWS_SHARED_CREDENTIALS_FILE)";

  @Mixin private Streams streams = new Streams();
  @Mixin private PullOptions options = new PullOptions();

  @Option(
      names = "--mongod",
      paramLabel = "PATH|VERSION",
      description =
          "The mongod for restore tests. A version, such as 8.0, is downloaded once. The default is the one on the PATH.")
  private Optional<String> mongod = Optional.empty();

  @Option(
      names = "--work-dir",
      paramLabel = "DIR",
      description =
          "The directory for restic's cache and for restore tests, which need room for a member's files. The default is in ~/.cache/setkeeper.")
  private Optional<Path> work = Optional.empty();

  @Option(
      names = "--verify",
      description =
          "Runs the restore tests, the integrity check and the retention now, even if they are not due.")
  private boolean verify;

  @Option(
      names = "--acknowledge",
      description =
          "Accepts the source as it is now, and any failed restore test, so that backups can expire again. With --keep, it also accepts a shorter retention. It copies nothing.")
  private boolean acknowledge;

  @Override
  public Integer call() throws InterruptedException {
    if (verify && acknowledge) {
      throw new CommandException(
          "--verify and --acknowledge can't be combined", "Use only one of them");
    }
    Environment environment = streams.environment();
    Map<String, String> variables = new HashMap<>(options.variables());
    environment.variables().keySet().stream()
        .filter(it -> it.matches(FILES))
        .forEach(it ->
            environment.get(it).ifPresent(file -> variables.put(it, absolute(Path.of(file)))));
    variables.put(
        RepositoryVariables.PASSWORD,
        new DirectRepositoryReader(options.source().text(), environment).password());
    // The process ignores empty variables.
    List.of(
            "RESTIC_PASSWORD_FILE",
            "RESTIC_PASSWORD_COMMAND",
            "RESTIC_REPOSITORY_FILE",
            "ISOLATED_RESTIC_REPOSITORY_FILE")
        .forEach(it -> variables.put(it, ""));
    if (!options.hasRetention()) {
      // An acknowledgement of something else must not shorten the retention.
      variables.put(PullProtocol.KEEP, "");
    }
    variables.put(PullProtocol.VERIFY, String.valueOf(verify));
    variables.put(PullProtocol.ACKNOWLEDGE, String.valueOf(acknowledge));
    variables.put(PullProtocol.WORK, absolute(work.orElseGet(() -> usualWork(environment))));
    if (options.hasRestoreTest() && !acknowledge) {
      variables.put(BackupSettings.PROGRAM, program(environment).toString());
    }
    List<String> command = new ArrayList<>(Dist.ofProcess().command(Dist.Program.BACKUP));
    command.add(PullProtocol.COMMAND);
    try (ChildProcess process = ChildProcess.start(command, variables, () -> {})) {
      return process.await();
    }
  }

  private static String absolute(Path path) {
    return path.toAbsolutePath().toString();
  }

  private Path usualWork(Environment environment) {
    byte[] address = options.isolated().toString().getBytes(StandardCharsets.UTF_8);
    return environment
        .cacheHome()
        .resolve("pull")
        .resolve(UUID.nameUUIDFromBytes(address).toString());
  }

  /**
   * The version is never taken from the backups, which would let the source choose an unsafe one.
   */
  private Path program(Environment environment) {
    Optional<MongodProgram> program =
        mongod
            .or(() -> environment.onPath("mongod").map(BackupPullCommand::absolute))
            .map(it -> new MongodChoice(it).resolve(environment, streams::println));
    if (program.isPresent() && program.get() instanceof MongodProgram.Native real) {
      return real.binary();
    }
    throw new CommandException(
        "The restore test needs a real mongod",
        "Specify the set's version, such as --mongod 8.0, or a path; or add --no-restore-test");
  }
}
