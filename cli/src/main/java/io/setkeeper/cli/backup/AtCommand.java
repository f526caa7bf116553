package io.setkeeper.cli.backup;

import io.setkeeper.cli.connect.CredentialsOption;
import io.setkeeper.cli.connect.OpenProxies;
import io.setkeeper.cli.option.CommandAfterDashes;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.remote.connect.Connect;
import io.setkeeper.remote.connect.ConnectReporter;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.newset.RestoredDeployment;
import io.setkeeper.server.mongod.ReadOnlyMember;
import io.setkeeper.system.ShutdownSignal;
import java.io.PrintWriter;
import java.io.Writer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper at}. */
@Command(
    name = "at",
    description = {
      "Opens the data as it was at a point in time, in a temporary read-only replica set, and"
          + " prints its connection string. Deletes that set on exit.",
      "A restored sharded cluster accepts writes, but they do not affect the original.",
      "Runs until Ctrl-C. With -- COMMAND, it runs that command with the connection string in"
          + " MONGODB_URI, and exits with it. The string has the credentials from MONGODB_USERNAME and MONGODB_PASSWORD, or else those of the sidecar's user.",
      "The set has its own key file, certificates and password for the sidecar's user. The repository's credentials are deleted once the data is restored.",
      "The replica set must have backups, as for restore. With --from, it needs only the repository, to which it writes nothing."
    },
    preprocessor = CommandAfterDashes.class,
    exitCodeList = {
      "130:stopped by Ctrl-C; with a command, the exit code is the command's",
      "2:failed; the message says why"
    })
public final class AtCommand implements Callable<Integer>, CommandAfterDashes.Receiver {

  @Mixin private Streams streams = new Streams();

  @Parameters(index = "0", paramLabel = "TIME", description = RestoreOptions.TIME)
  private String time = "";

  @Mixin private SetOption set = new SetOption();
  @Mixin private RestoreOptions options = new RestoreOptions();

  @Mixin private CredentialsOption credentials = new CredentialsOption();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description =
          "How long to wait for the temporary set once its data is restored. The default is 10m.")
  private Duration timeout = Duration.ofMinutes(10);

  private List<String> command = List.of();

  @Override
  public void runs(List<String> after) {
    command = after;
  }

  @Override
  public Integer call() throws InterruptedException {
    credentials.check();
    if (!command.isEmpty()) {
      ChildProcess.check(command, streams.environment());
    }
    RestoreRequest request = options.request(time, true, Optional.empty());
    // With a command, the standard output belongs to that command.
    PrintWriter out = command.isEmpty() ? streams.out() : streams.err();
    return options.run(
        set,
        request,
        () -> {},
        out,
        (restored, delete) -> {
          try {
            restored.deleteCredentials().forEach(streams.err()::println);
            return use(restored, delete, out);
          } finally {
            if (!ShutdownSignal.received()) {
              delete.run();
            }
          }
        });
  }

  private int use(RestoredDeployment restored, Runnable delete, PrintWriter out)
      throws InterruptedException {
    // The restored set is expected to have no primary.
    ConnectReporter reporter =
        new ConnectReporter(new PrintWriter(Writer.nullWriter()), Optional.empty(), false);
    boolean isSharded = restored.isSharded();
    try (Connect connect = restored.connect(restored.deployment())) {
      OpenProxies proxies = new OpenProxies(connect, reporter);
      String uri;
      try (ShutdownSignal.Action _ = ShutdownSignal.then("delete", delete)) {
        uri = connect.untilReady(timeout, reporter);
        if (isSharded) {
          awaitShards(restored, reporter);
        } else {
          uri = onceReadable(ReadOnlyMember.of(uri));
        }
        if (restored.set().requiresAuth()) {
          uri = withCredentials(uri, restored.access(), out);
        }
        if (command.isEmpty()) {
          out.println(uri);
          out.println(
              isSharded
                  ? "Writes change only this restored cluster. Ctrl-C deletes it."
                  : "The restored data is read-only. Ctrl-C deletes it.");
          out.flush();
          proxies.stay();
        }
      }
      return command.isEmpty() ? ExitCode.OK : proxies.run(command, uri, delete);
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  /**
   * The default is the sidecar's user: it is the only one whose password is known, and it can read
   * every database.
   */
  private String withCredentials(String uri, MongodAccess access, PrintWriter out) {
    if (!credentials.appliesTo(command)) {
      if (command.isEmpty()) {
        out.println(
            "Authenticate with a password that was valid at the target time, or add --login for a connection string with credentials.");
      }
      return uri;
    }
    Optional<Credentials> user = access.credentials().filter(it -> !it.isCertificate());
    if (user.isEmpty()) {
      out.println(
          "Warning: the connection string has no credentials, because the sidecar has no password. Set MONGODB_USERNAME and MONGODB_PASSWORD.");
      out.flush();
    }
    return user.map(it -> ClientUri.withCredentials(uri, it)).orElse(uri);
  }

  private String onceReadable(ReadOnlyMember member) throws InterruptedException {
    if (!member.awaitSecondary(timeout)) {
      throw new CommandException(
          "The restored mongod can't be read after %d s".formatted(timeout.toSeconds()),
          "Wait longer: --timeout TIME");
    }
    return member.uri();
  }

  /** A router answers before the shards do. */
  private void awaitShards(RestoredDeployment restored, ConnectReporter reporter)
      throws InterruptedException {
    for (MongoDeployment shard : restored.shards()) {
      try (Connect connect = restored.connect(shard)) {
        var _ = connect.untilReady(timeout, reporter);
      }
    }
  }
}
