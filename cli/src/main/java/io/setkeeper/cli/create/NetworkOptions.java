package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.KubernetesFacts;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.manifests.model.ExternalServices;
import io.setkeeper.manifests.model.NetworkSettings;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of {@code modernize} for the pods' network. */
final class NetworkOptions {
  private static final int HIGHEST_PORT = 65_535;

  @Option(
      names = "--ipv6",
      description =
          "Lets mongod use IPv6, too. This is the default if IPv6 is the first family of one of its"
              + " Services, or of the context's cluster.")
  private boolean ipv6;

  @Option(
      names = "--allow-port",
      paramLabel = "PORT",
      split = ",",
      description = "An additional pod port that the NetworkPolicy allows for mongod's clients.")
  private List<Integer> ports = new ArrayList<>();

  @Option(
      names = "--external",
      paramLabel = "PATTERN",
      description =
          "Lets clients outside the cluster connect, with a Service for each member or router. Their"
              + " external addresses are, for example, 'mongo-{ordinal}.db.example.org:27017' or"
              + " 'db.example.org:{30000+ordinal}'. Needs TLS and authentication. 'none' disables"
              + " external access.")
  private Optional<String> pattern = Optional.empty();

  @Option(
      names = "--member-names",
      paramLabel = "PATTERN",
      description =
          "Gives the members routable names and a Service each, for replication with members outside the cluster. The pattern is as for --external, and may have IPv4 addresses. 'standby:PATTERN' only prepares the names, and 'none' removes them.")
  private Optional<String> memberNames = Optional.empty();

  @Option(
      names = "--external-service",
      paramLabel = "TYPE",
      description =
          "The type of these Services: LoadBalancer, NodePort or ClusterIP. By default, it follows"
              + " from the pattern.")
  private Optional<ExternalServices.Type> type = Optional.empty();

  /**
   * What the options and the cluster ask for.
   *
   * @throws CommandException for a number that is no port
   */
  NetworkSettings wish(Optional<KubernetesFacts> cluster) {
    for (int port : ports) {
      if (port < 1 || port > HIGHEST_PORT) {
        throw new CommandException(
            "--allow-port: %d is not a port".formatted(port),
            "Specify a number from 1 to " + HIGHEST_PORT);
      }
    }
    return new NetworkSettings(ipv6, cluster.filter(KubernetesFacts::ipv6).isPresent(), ports)
        .withExternal(access(), type)
        .withMemberNames(names());
  }

  private Optional<RoutableNames> names() {
    if (memberNames.isPresent() && pattern.isPresent()) {
      throw new CommandException(
          "--member-names and --external can't be combined",
          "Omit --external, because external clients can use the members' names too");
    }
    try {
      return memberNames.map(RoutableNames::parse);
    } catch (IllegalArgumentException e) {
      throw new CommandException("--member-names: " + e.getMessage(), "See " + RoutableNames.DOCS);
    }
  }

  /**
   * What {@code --external} asks for.
   *
   * @throws CommandException if it can't be read
   */
  private Optional<ExternalAccess> access() {
    if (pattern.isEmpty() && memberNames.isEmpty() && type.isPresent()) {
      throw new CommandException(
          "--external-service needs --external",
          "Specify the members' external addresses: --external PATTERN");
    }
    try {
      return pattern.map(ExternalAccess::parse);
    } catch (IllegalArgumentException e) {
      throw new CommandException(
          "--external: " + e.getMessage(), "See docs/deploy/external-access.md");
    }
  }
}
