package io.setkeeper.cli;

import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.proxy.ConnectionString;
import io.setkeeper.proxy.MemberAddress;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.ClientUri;
import io.setkeeper.server.SandboxPlace;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper uri}. */
@Command(
    name = "uri",
    description = {
      "Prints the connection string of a replica set. In the sandbox, it is for any client on this"
          + " machine.",
      "In a cluster, its names resolve only inside the cluster. For this machine: setkeeper"
          + " connect.",
      ClusterRights.WHICH_CLUSTER_TO_READ
    },
    mixinStandardHelpOptions = true)
final class UriVerb implements Callable<Integer> {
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
          "Uses the members' addresses for clients outside the cluster, and checks from this"
              + " machine that each leads to its member. The exit code is 1 if one does not.")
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
  private boolean login;

  @Override
  public Integer call() throws InterruptedException {
    if (external || horizon.isPresent()) {
      if (internal) {
        throw new Refusal(
            "--internal can't be combined with --external or --horizon", "Give one of them");
      }
      return option.reading(ClusterRights.TO_READ, this::printExternal);
    }
    streams.println(
        option.reading(ClusterRights.TO_NAME_MEMBERS, opened -> uri(opened, members(opened))));
    return ExitCode.OK;
  }

  private int printExternal(SetOption.Opened opened) {
    ExternalUri outside = ExternalUri.read(opened, horizon);
    streams.println(uri(opened, outside.text()));
    return outside.check(streams.err()) ? ExitCode.OK : ExitCode.NOT_HEALTHY;
  }

  private String uri(SetOption.Opened opened, String members) {
    String uri = database.name().map(name -> ClientUri.withDatabase(members, name)).orElse(members);
    return login ? ClientLogin.addTo(uri, opened, database.name()) : uri;
  }

  private String members(SetOption.Opened opened) {
    MongoSet set = opened.set();
    List<String> pods = set.pods(opened.kube()).stream().map(Json::name).toList();
    if (opened.place() instanceof SandboxPlace sandbox) {
      return internal ? inside(set, pods) : outside(sandbox, set, pods);
    }
    if (!internal) {
      hint(set);
      ClientLogin.firstSecret(opened.kube(), set)
          .map(UserAnnotations::connectionOf)
          .ifPresent(
              secret ->
                  streams
                      .err()
                      .println(
                          "For a pod, the Secret %s has the complete string.".formatted(secret)));
    }
    return inside(set, pods);
  }

  /** Goes to standard error, because scripts read the connection string from standard output. */
  private void hint(MongoSet set) {
    streams
        .err()
        .printf(
            "These names resolve inside the cluster. For this machine: setkeeper connect -n %s"
                + " statefulset/%s%n",
            set.namespace(), set.name());
  }

  private static String outside(SandboxPlace sandbox, MongoSet set, List<String> pods) {
    Map<MemberAddress, Integer> proxies = sandbox.proxies(set, pods);
    if (proxies.isEmpty()) {
      throw noPods(set);
    }
    return ConnectionString.outside(set.setName(), proxies);
  }

  static String inside(MongoSet set, List<String> pods) {
    List<MemberAddress> members =
        pods.stream().flatMap(pod -> MemberAddress.parse(set.host(pod)).stream()).toList();
    if (members.isEmpty()) {
      throw noPods(set);
    }
    return ConnectionString.inside(set.setName(), members) + (set.demandsTls() ? "&tls=true" : "");
  }

  private static Refusal noPods(MongoSet set) {
    return new Refusal(
        "No pod of the replica set %s can be reached yet".formatted(set.setName()),
        "Wait for it (setkeeper status --watch), or scale statefulset/%s up".formatted(set.name()));
  }
}
