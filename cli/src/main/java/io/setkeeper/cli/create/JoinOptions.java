package io.setkeeper.cli.create;

import io.setkeeper.authoring.create.JoinPurpose;
import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.authoring.join.JoinRequest;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import java.io.Console;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that name a running MongoDB for the new members to join. */
public final class JoinOptions {
  @Mixin private Streams streams = new Streams();

  @Option(
      names = "--join",
      paramLabel = "SOURCE",
      description =
          "Joins a running replica set, to migrate it: a connection string, [NAMESPACE/]statefulset/NAME or [NAMESPACE/]deployment/NAME. The source decides the version, volume size, authentication and TLS.")
  private Optional<String> source = Optional.empty();

  @Option(
      names = "--standby-of",
      paramLabel = "SOURCE",
      description =
          "Makes the new members the standby of a Setkeeper set: [NAMESPACE/]statefulset/NAME, or for up, another sandbox's directory. The --join-* options apply.")
  private Optional<String> active = Optional.empty();

  @Option(
      names = "--join-key-from",
      paramLabel = "REF",
      description =
          "The source's key file. REF is a file, env:VARIABLE or [NAMESPACE/]secret/NAME/KEY. By default, keys, passwords and the CA come from the workload's Secrets.")
  private Optional<String> key = Optional.empty();

  @Option(
      names = "--join-user",
      paramLabel = "USER",
      description = "A user with the role root, to read a source without its key file.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--join-password-from",
      paramLabel = "REF",
      description = "That user's password. By default, you are prompted.")
  private Optional<String> password = Optional.empty();

  @Option(
      names = "--join-ca-from",
      paramLabel = "REF",
      description =
          "The source's CA file. Repeat it for the CA's key, to issue the new members' certificate.")
  private List<String> authorities = List.of();

  @Option(
      names = "--join-certificate-from",
      paramLabel = "REF",
      description = "An existing certificate for the new members. Repeat it for a separate key.")
  private List<String> certificate = List.of();

  @Option(
      names = "--join-allow",
      paramLabel = "CIDR",
      description = "A network from which the source's members connect. It can be repeated.")
  private List<String> networks = List.of();

  @Option(names = "--join-anyway", description = "Accepts risks, such as a short oplog.")
  private boolean acceptsRisks;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  public Optional<String> standbyOf() {
    return active;
  }

  /** The names of all options on the command line. */
  List<String> given() {
    return command.commandLine().getParseResult().matchedOptions().stream()
        .map(OptionSpec::longestName)
        .toList();
  }

  /** What the options ask for, for a new set in this namespace; empty without a source. */
  public Optional<JoinRequest> request(
      String namespace, Optional<String> context, Function<String, JoinAddress> activeSite) {
    if (source.isPresent() && active.isPresent()) {
      throw new CommandException("--join and --standby-of can't be combined", "Use only one");
    }
    for (String option : given()) {
      if (source.isEmpty() && active.isEmpty() && option.matches("--join-.*|--chart-values")) {
        throw new CommandException(
            option + " needs --join or --standby-of", "Name the running MongoDB: --join SOURCE");
      }
    }
    return source
        .map(it -> JoinAddress.parse(it, namespace))
        .or(() -> active.map(activeSite))
        .map(it ->
            new JoinRequest(
                it,
                active.isPresent() ? JoinPurpose.STANDBY : JoinPurpose.MIGRATION,
                context,
                user,
                password,
                key,
                authorities,
                certificate,
                networks,
                acceptsRisks,
                given().contains("--mongodb-image"),
                given().contains("--storage"),
                streams.environment(),
                JoinOptions::prompt));
  }

  private static Optional<String> prompt(String user) {
    return Optional.ofNullable(System.console())
        .filter(Console::isTerminal)
        .map(it -> it.readPassword("Password of %s: ", user))
        .map(String::new);
  }
}
