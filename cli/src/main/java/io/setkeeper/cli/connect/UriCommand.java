package io.setkeeper.cli.connect;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.connect.ClientCredentials;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.status.external.ExternalUri;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper uri}. */
@Command(
    name = "uri",
    description = {
      "Prints the connection string of a replica set, or of the routers of a sharded cluster. In the"
          + " sandbox, it is for any client on this machine.",
      "In a cluster, its names resolve only inside the cluster. For this machine: setkeeper"
          + " connect.",
      KubernetesPermissions.WHICH_CLUSTER_TO_READ
    })
public final class UriCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption option = new SetOption();

  @Option(
      names = "--internal",
      description =
          "Uses the names that resolve inside the sandbox, for its pods. In a cluster, this is"
              + " always so.")
  private boolean internal;

  @Option(
      names = "--external",
      description =
          "Uses the addresses for clients outside the cluster, and checks from this"
              + " machine that each reaches its member, or a router. The exit code is 1 if one does not.")
  private boolean external;

  @Option(
      names = "--horizon",
      paramLabel = "NAME",
      description = "The same as --external, for one of several horizons.")
  private Optional<String> horizon = Optional.empty();

  @Mixin private DatabaseOption database = new DatabaseOption();

  @Option(
      names = "--login",
      description =
          "Adds the user and the password, if the set requires them: those in MONGODB_USERNAME and"
              + " MONGODB_PASSWORD, or else its first declared user, or else, in the sandbox, the"
              + " sidecar's.")
  private boolean withCredentials;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "Adds the credentials of this declared user: its name, NAME@DATABASE, or its Secret's name.")
  private Optional<String> user = Optional.empty();

  @Override
  public Integer call() throws InterruptedException {
    if (external || horizon.isPresent()) {
      if (internal) {
        throw new CommandException(
            "--internal can't be combined with --external or --horizon", "Use only one of them");
      }
      return option.readingAny(KubernetesPermissions.TO_READ, this::printExternal);
    }
    return option.readingAny(KubernetesPermissions.TO_NAME_MEMBERS, this::print);
  }

  private int print(MongoDeployment deployment) {
    ClientUri.bypassWarning(deployment, "uri").ifPresent(streams.err()::println);

    ClientUri.migrationNote(deployment).ifPresent(streams.err()::println);
    boolean isSandbox = deployment.runtime().isLocal();
    if (!internal && !isSandbox) {
      hint(deployment);
    }
    String servers = ClientUri.of(deployment, internal || !isSandbox);
    streams.println(uri(deployment.open(deployment.users()), servers));
    return ExitCode.OK;
  }

  private int printExternal(MongoDeployment deployment) {
    ClientUri.bypassWarning(deployment, "uri").ifPresent(streams.err()::println);
    ExternalUri outside = ExternalUri.read(deployment, horizon);
    streams.println(uri(deployment.open(deployment.users()), outside.text()));
    return outside.check(streams.err()) ? ExitCode.OK : ExitCode.NOT_HEALTHY;
  }

  private String uri(MongoDeployment.ReplicaSet opened, String members) {
    String uri = database.name().map(name -> ClientUri.withDatabase(members, name)).orElse(members);
    return withCredentials || user.isPresent()
        ? ClientCredentials.addTo(uri, opened, database.name(), user)
        : uri;
  }

  /** Goes to standard error, because scripts read the connection string from standard output. */
  private void hint(MongoDeployment deployment) {
    streams
        .err()
        .printf(
            "These names resolve inside the cluster. For this machine: setkeeper connect -n %s %s%n",
            deployment.servers().namespace(), deployment.ref());
    ClientCredentials.firstSecret(deployment.kube(), deployment.users())
        .map(UserAnnotations::connectionOf)
        .map("For a pod, the Secret %s has the complete connection string."::formatted)
        .ifPresent(streams.err()::println);
  }
}
