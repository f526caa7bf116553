package io.setkeeper.cli.connect;

import io.setkeeper.cli.option.CommandAfterDashes;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.remote.connect.ClientCredentials;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.remote.connect.Connect;
import io.setkeeper.remote.connect.ConnectReporter;
import io.setkeeper.remote.connect.ProxyPorts;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper connect}. */
@Command(
    name = "connect",
    description = {
      "Opens a proxy on this machine for each member of a replica set in a cluster, and prints the"
          + " connection string for clients on this machine. A sharded cluster gets a proxy for"
          + " each router.",
      "Each proxy is a port on 127.0.0.1. All traffic goes through the API server's port-forward."
          + " Clients follow the set through failovers and scaling.",
      "Runs until Ctrl-C. With -- COMMAND, it runs that command with the connection string in"
          + " MONGODB_URI, and exits with it. The string has the credentials of --user, or those in MONGODB_USERNAME and MONGODB_PASSWORD, or else those of the first declared user.",
      "With -o json, it prints one line when the proxies are open, and one for each change.",
      "Works on the current context's cluster by default. A sandbox has its own proxies: setkeeper"
          + " uri.",
      "If the mongods require TLS, this command makes the TLS connections."
          + " It takes the CA from the members' Secret, unless its environment has"
          + " MONGO_SSL_ENABLED, MONGO_TLS_CA and so on."
    },
    preprocessor = CommandAfterDashes.class,
    exitCodeList = {
      "130:stopped by Ctrl-C; with a command, the exit code is the command's",
      "1:no mongod reported a replica set in time, or no router answered",
      "2:failed; the message says why"
    })
public final class ConnectCommand implements Callable<Integer>, CommandAfterDashes.Receiver {
  @Mixin private Streams streams = new Streams();
  @Mixin private FormatOption format = new FormatOption();
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description =
          "The port of pod 0's proxy. Pod 1 gets the next one, and so on. By default, free ports.")
  private Optional<Integer> port = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description = "How long to wait until a member reports the replica set. The default is 120s.")
  private Duration timeout = Duration.ofMinutes(2);

  @Mixin private CredentialsOption credentials = new CredentialsOption();

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "Gives COMMAND the credentials of this declared user: its name, NAME@DATABASE, or its Secret's name.")
  private Optional<String> user = Optional.empty();

  private List<String> command = List.of();

  @Override
  public void runs(List<String> after) {
    command = after;
  }

  @Override
  public Integer call() throws InterruptedException {
    credentials.check();
    if (user.isPresent() && credentials.isDeclined()) {
      throw new CommandException("--user can't be combined with --no-login", "Remove one of them");
    }
    if (!command.isEmpty()) {
      ChildProcess.check(command, streams.environment());
    } else if (user.isPresent()) {
      throw new CommandException(
          "--user needs a command",
          "Add -- COMMAND; setkeeper uri --user NAME prints the user and the password");
    } else if (credentials.isRequested()) {
      throw new CommandException(
          "--login needs a command",
          "Add -- COMMAND; setkeeper uri --login prints the user and the password");
    }
    try (KubeSession opened = set.runtime().openCluster()) {
      return opened.run(KubernetesPermissions.TO_CONNECT, at -> connect(set.select(at)));
    }
  }

  private int connect(MongoDeployment deployment) throws InterruptedException {
    ClientUri.bypassWarning(deployment, "connect").ifPresent(streams.err()::println);
    MongoSet servers = deployment.servers();
    if (deployment instanceof MongoDeployment.Sharded it && it.cluster().routers().size() > 1) {
      streams
          .err()
          .printf(
              "%s has several StatefulSets of routers. The proxies connect to those of %s.%n",
              it.ref(), servers.name());
    }
    MongoDeployment.ReplicaSet opened = deployment.open(deployment.users());
    // A wrong name is refused before the wait for the members.
    user.ifPresent(it -> ClientCredentials.named(opened, it));
    ProxyPorts ports = new ProxyPorts(port);
    MongodAccess access = deployment.open(opened.set().withoutAuth()).access();
    if (opened.set().demandsTls() && access.tls().isEmpty()) {
      throw new CommandException(
          "The mongods of statefulset/%s require TLS, which a proxy can't read"
              .formatted(opened.set().name()),
          "Let the proxies make the TLS connections: set MONGO_SSL_ENABLED=true and"
              + " MONGO_TLS_CA=FILE (clients connect to the proxies without TLS), or get"
              + " permission to read the members' Secret");
    }
    ConnectReporter reporter = reporter();
    try (Connect connect = Connect.open(deployment, access, ports)) {
      String uri = connect.untilReady(timeout, reporter);
      reporter.ready();
      OpenProxies proxies = new OpenProxies(connect, reporter);
      if (!command.isEmpty()) {
        return proxies.run(command, forCommand(uri, opened), () -> {});
      }
      proxies.stay();
      return ExitCode.OK;
    } catch (IllegalArgumentException e) {
      throw Access.unusable(e);
    }
  }

  /** Without {@code --login}, missing credentials are no error: the command may have its own. */
  private String forCommand(String uri, MongoDeployment.ReplicaSet opened) {
    if (credentials.isRequested() || user.isPresent()) {
      return ClientCredentials.addTo(uri, opened, Optional.empty(), user);
    }
    if (!opened.set().requiresAuth() || !credentials.appliesTo(command)) {
      return uri;
    }
    try {
      return ClientCredentials.addTo(uri, opened, Optional.empty(), user);
    } catch (CommandException | UnusableManifest _) {
      streams
          .err()
          .println(
              "Warning: MONGODB_URI has no credentials, because no valid Secret of a declared user can be read. Set MONGODB_USERNAME and MONGODB_PASSWORD, or add --no-login.");
      streams.err().flush();
      return uri;
    }
  }

  /** With a command, the standard output belongs to that command. */
  private ConnectReporter reporter() {
    PrintWriter out = command.isEmpty() && !format.isJson() ? streams.out() : streams.err();
    return new ConnectReporter(
        out, format.isJson() ? Optional.of(streams.out()) : Optional.empty(), command.isEmpty());
  }
}
