package io.setkeeper.cli.create;

import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.rule.RequestedBackups;
import io.setkeeper.manifests.rule.RequestedParameters;
import io.setkeeper.manifests.rule.RequestedSettings;
import io.setkeeper.manifests.rule.RequestedUser;
import io.setkeeper.manifests.rule.Rule;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options with which {@code modernize} adds what {@code create} writes from the start. */
final class AdditionOptions {
  @Option(
      names = "--image-pull-secret",
      paramLabel = "SECRET",
      description = "Adds a Secret for a private registry. It can be repeated.")
  private List<String> pullSecrets = List.of();

  @Option(
      names = "--mongod-env",
      paramLabel = "NAME=VALUE",
      description = "Sets an environment variable of each mongod. It can be repeated.")
  private Map<String, String> env = Map.of();

  @Option(
      names = "--set-parameter",
      paramLabel = "NAME=VALUE",
      description =
          "Sets a server parameter of each mongod. An empty VALUE removes it. It can be repeated.")
  private Map<String, String> parameters = Map.of();

  @Option(names = "--cpu", paramLabel = "CORES", description = "Sets each mongod's CPU request.")
  private Optional<String> cpu = Optional.empty();

  @Option(
      names = "--memory",
      paramLabel = "SIZE",
      description = "Sets each mongod's memory request and limit.")
  private Optional<String> memory = Optional.empty();

  @Option(
      names = "--user",
      paramLabel = "USER",
      description = "Declares an application's user, with a new password and a connection Secret.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--database",
      paramLabel = "DATABASE",
      description = "That user's database. The default is the name of the set or sharded cluster.")
  private Optional<String> database = Optional.empty();

  @Option(
      names = "--roles",
      paramLabel = "ROLES",
      description =
          "Its roles. The default is readWrite, and in a sharded cluster also enableSharding.")
  private Optional<String> roles = Optional.empty();

  boolean hasUser() {
    return user.isPresent();
  }

  /**
   * The rules that the options ask for.
   *
   * @param kept the Secrets that are kept apart from the manifests
   * @throws CommandException for a value that can't be used
   */
  List<Rule> rules(Bundle kept) {
    CreateCommand.checkPullSecrets(pullSecrets);
    MemberOptions.checkVariables(env);
    parameters.forEach((name, value) ->
        CreateCommand.require(
            "--set-parameter",
            name + "=" + value,
            "[\\w.]+=[\\w.,:/+-]*",
            "NAME=VALUE, with letters, digits and _.,:/+- in the value"));
    cpu.ifPresent(MemberOptions::checkCpu);
    if (user.isEmpty() && (database.isPresent() || roles.isPresent())) {
      throw new CommandException("--database and --roles need --user", "Add --user USER");
    }
    user.ifPresent(it ->
        CreateCommand.require(
            "--user",
            it,
            "[A-Za-z0-9]([\\w.@+-]{0,61}[A-Za-z0-9])?",
            "up to 63 letters, digits and _.@+-, with a letter or digit at both ends"));
    database.ifPresent(CreateCommand::checkDatabase);
    roles.ifPresent(CreateCommand::checkRoles);
    Optional<String> size = memory.map(it -> MemberOptions.memory(it).text());
    List<Rule> rules = new ArrayList<>();
    rules.add(Rule.withRouters(new RequestedSettings(pullSecrets, env, cpu, size)));
    rules.add(Rule.each(new RequestedParameters(parameters)));
    rules.add(Rule.each(new RequestedBackups(kept)));
    user.map(it -> new RequestedUser(it, RandomSecrets.password(), database, roles, kept))
        .ifPresent(it -> rules.add(Rule.each(it)));
    return rules;
  }
}
