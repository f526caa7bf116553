package io.setkeeper.server.up;

import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.connect.ChildProcess;
import io.setkeeper.remote.connect.ClientCredentials;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.SandboxTarget;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.AddedAuthentication;
import io.setkeeper.server.manifest.SetManifest;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What an application and its tests need from a deployment. The methods are in the order of their
 * calls.
 *
 * @param variables further environment variables for the connection string
 */
public record ApplicationSetup(
    Optional<String> database,
    PortReservation port,
    List<String> variables,
    boolean auth,
    SeedLoader seed,
    MongodOverrides mongod) {
  /** Refuses values that can't be used, before anything starts. */
  public void check(boolean hasCommand) {
    port.check();
    for (String name : variables) {
      if (!hasCommand) {
        throw new CommandException(
            "--uri-env needs a command",
            "Add -- COMMAND, or set the variable to the output of setkeeper uri");
      }
      if (!name.matches("[A-Za-z_][\\w.-]*") || name.equals(StateDirectory.VARIABLE)) {
        throw new CommandException(
            "--uri-env can't be '%s'".formatted(name),
            "Give only the name of the application's variable, such as DATABASE_URL");
      }
    }
    var _ = mongod.flags();
  }

  /** With {@code --auth}, enables authentication in the files. Returns the objects to create. */
  List<Manifest> withAuthentication(List<Manifest> manifests) {
    List<Manifest> all = new ArrayList<>(manifests);
    for (SetManifest set :
        auth ? SetManifest.targets(manifests, "--auth") : List.<SetManifest>of()) {
      if (set.mongod().requiresAuth()) {
        continue;
      }
      if (set.cluster().isPresent()) {
        throw new CommandException(
            "--auth can't add authentication to the files of the sharded cluster "
                + set.cluster().get(),
            "Use --shards N in place of these files, or write files with authentication:"
                + " setkeeper create NAME --shards N");
      }
      all.add(
          all.indexOf(set.manifest()),
          AddedAuthentication.to(set, Access.of(Environment.ofProcess()).credentials()));
    }
    return all;
  }

  /** Applies the other options to the set or the cluster. */
  void addTo(List<Manifest> manifests) {
    if (seed.isGiven()) {
      var _ = SetManifest.targets(manifests, "--seed");
    }
    if (mongod.isGiven()) {
      SetManifest.targets(manifests, mongod.name()).forEach(mongod::addTo);
    }
  }

  /** Checks that the sandbox can have the set, before any object is created. */
  void beforeCreation(List<Manifest> manifests, Kube kube, SandboxTarget runtime)
      throws InterruptedException {
    if ((auth || mongod.isGiven()) && RecordedMongod.runsStandIn(runtime.directory())) {
      throw new CommandException(
          "%s needs a real mongod, and this sandbox has the stand-in"
              .formatted(auth ? "--auth" : mongod.name()),
          "Specify one for a new sandbox: --mongod 8.0, or --mongod PATH");
    }
    for (SetManifest set : SetManifest.in(manifests)) {
      if (auth
          && set.existing(kube)
              .flatMap(it -> MongoSet.of(kube, it))
              .filter(it -> !it.requiresAuth())
              .isPresent()) {
        throw set.existsWithout("--auth");
      }
      if (mongod.isGiven()) {
        mongod.checkExisting(set, kube);
      }
      if (set.mongod().requiresAuth()) {
        StartupAccess.check(set, kube);
      }
    }
    port.reserve(manifests, kube, runtime);
    SandboxJoin.nameMembers(manifests, kube, runtime.directory(), port);
  }

  /** Fails early if mongod rejected an option. */
  void whileWaiting(Kube kube, MongoSet set) {
    if (mongod.isGiven()) {
      mongod.checkAccepted(kube, set);
    }
  }

  /**
   * Makes a healthy set or cluster ready for clients, and returns their connection string, with the
   * credentials.
   */
  String whenHealthy(
      SandboxTarget runtime,
      MongoDeployment deployment,
      String uri,
      Duration timeout,
      PrintWriter out)
      throws InterruptedException {
    Kube kube = deployment.kube();
    port.await(deployment.servers(), runtime);
    MongoSet set = deployment.users();
    Optional<Credentials> application =
        ClientCredentials.ofApplication(deployment.open(set), database());
    String plain = application.map(user -> ClientCredentials.withDatabaseOf(user, uri)).orElse(uri);
    String usable = plain;
    if (set.requiresAuth()) {
      usable = StartupAccess.await(kube, set, plain, timeout);
      out.printf(
          "%s requires authentication. For a connection string with credentials: setkeeper uri"
              + " %s --login%s%s%n",
          deployment.displayName(),
          deployment.ref(),
          database().map(name -> " --database " + ShellWord.of(name)).orElse(""),
          runtime.options(set.namespace()));
    }
    seed.load(kube, deployment, usable, out);
    return application.isPresent()
        ? StartupAccess.awaitDeclared(set, plain, application.get(), timeout)
        : usable;
  }

  /** The variables that give a command the connection string. */
  Map<String, String> variables(String uri) {
    Map<String, String> all = new HashMap<>(Map.of(ChildProcess.VARIABLE, uri));
    for (String name : variables) {
      all.put(name, uri);
    }
    return all;
  }
}
