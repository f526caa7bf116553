package io.setkeeper.server.up;

import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Databases;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.settings.AccessSettings;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.remote.connect.ClientUri;
import io.setkeeper.server.manifest.SetManifest;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The credentials and TLS with which {@code up} waits for a set, and those for its clients. */
final class StartupAccess {
  private static final Duration PAUSE = Duration.ofMillis(100);
  private static final Duration POD_START = Duration.ofSeconds(20);
  private static final Duration USER_CREATION = Duration.ofSeconds(30);

  private StartupAccess() {}

  /**
   * Checks a set whose mongods require authentication, before it is created. An existing set is not
   * refused, because only a running sandbox lets its owner correct it.
   *
   * @throws CommandException if its sidecar or this command would have none
   */
  static void check(SetManifest set, Kube kube) {
    if (set.mongod().has("--transitionToAuth") || set.existing(kube).isPresent()) {
      return;
    }
    PodTemplate template = set.template();
    ContainerVariables.Sources sources =
        (kind, name) -> kube.find(set.ref(kind, name)).or(() -> set.find(kind, name));
    template.sidecars().stream()
        .findFirst()
        .ifPresent(sidecar -> checkSidecar(set, sidecar, sources));
    if (Access.of(Environment.ofProcess()).credentials().isEmpty()
        && SetCredentials.of(template, sources).preferred().isEmpty()) {
      throw new CommandException(
          ("%s: mongod requires authentication, and no Secret has the sidecar's user or the key"
                  + " file")
              .formatted(set),
          "Add the Secret to the files, or set MONGODB_USERNAME and MONGODB_PASSWORD in this"
              + " command's environment");
    }
  }

  private static void checkSidecar(
      SetManifest set, Container sidecar, ContainerVariables.Sources sources) {
    String start =
        "%s: mongod requires authentication, and container %s ".formatted(set, sidecar.name());
    ContainerVariables variables = ContainerVariables.of(sidecar.tree(), sources);
    for (ContainerVariables.Variable variable : variables.all()) {
      if (variable instanceof ContainerVariables.NoSource(var _, var source)
          && !source.isOptional()) {
        throw new CommandException(
            start
                + "needs the %s %s, which is missing"
                    .formatted(source.kind().kind(), source.name()),
            "Specify its file too: -f FILE");
      }
      if (variable instanceof ContainerVariables.NoKey(var _, var source, String key)
          && !source.isOptional()) {
        throw new CommandException(
            start
                + "needs the key %s, which %s %s lacks"
                    .formatted(key, source.kind().kind(), source.name()),
            "Add the key, or correct its name");
      }
    }
    Map<String, String> values = variables.values(Map.of(), _ -> Optional.empty());
    if (AccessSettings.credentials(values).isEmpty() && !values.containsKey("SETKEEPER_KEY_FILE")) {
      throw new CommandException(
          start + "has no credentials",
          "Give it MONGODB_USERNAME and MONGODB_PASSWORD from a Secret, or the key file as"
              + " SETKEEPER_KEY_FILE");
    }
  }

  /** The access to mongods that have just read their key file. The key is valid before any user. */
  static MongodAccess atStart(Kube kube, MongoSet set, MongodAccess usual) {
    return new MongodAccess(SetCredentials.of(kube, set).key().or(usual::credentials), usual.tls());
  }

  /**
   * Returns the connection string with the credentials of a declared user, once the set accepts it.
   *
   * @throws CommandException if the sidecar does not create the user
   */
  static String awaitDeclared(MongoSet set, String uri, Credentials user, Duration timeout)
      throws InterruptedException {
    String withCredentials = ClientUri.withCredentials(uri, user);
    if (!Poll.of(PAUSE, Collections.min(List.of(timeout, USER_CREATION)))
        .until(() -> Databases.acceptCredentials(withCredentials))) {
      throw CommandException.notHealthy(
          "%s rejects the credentials of its declared user %s".formatted(set.setName(), user),
          "setkeeper status says why the sidecar has not created it");
    }
    return withCredentials;
  }

  /**
   * Returns the connection string of a healthy set with credentials that it accepts. The sidecar
   * may still have to create its user.
   *
   * @throws CommandException if the set refuses the credentials
   */
  static String await(Kube kube, MongoSet set, String uri, Duration timeout)
      throws InterruptedException {
    SetCredentials own = SetCredentials.of(kube, set);
    Optional<Credentials> found =
        Access.of(Environment.ofProcess()).credentials().or(own::preferred);
    if (found.isEmpty() || found.get().isCertificate()) {
      return uri;
    }
    Credentials credentials = found.get();
    String withCredentials = ClientUri.withCredentials(uri, credentials);
    boolean isOwn =
        own.preferred()
            .filter(it ->
                it.user().equals(credentials.user())
                    && it.password().equals(credentials.password())
                    && it.authSource().equals(credentials.authSource()))
            .isPresent();
    if (Poll.of(PAUSE, isOwn ? Collections.min(List.of(timeout, USER_CREATION)) : Duration.ZERO)
        .until(() -> Databases.acceptCredentials(withCredentials))) {
      return withCredentials;
    }
    String what = "%s rejects the credentials of %s from ".formatted(set.setName(), credentials);
    // With --detach the sandbox then keeps running, so that its owner can correct the set.
    throw isOwn
        ? CommandException.notHealthy(
            what + "its manifests",
            "Set MONGODB_USERNAME and MONGODB_PASSWORD to the credentials of an existing user")
        : new CommandException(
            what + "this command's environment",
            "Correct MONGODB_USERNAME, MONGODB_PASSWORD and MONGODB_DATABASE, or unset them to"
                + " use the credentials in the manifests");
  }

  /**
   * Reads the access to a new set until it has the TLS that the members need. The CA comes from a
   * pod's files, which exist only when the first pod starts.
   */
  static MongodAccess awaitTls(boolean needsTls, Supplier<MongodAccess> read)
      throws InterruptedException {
    Poll poll = Poll.of(PAUSE, POD_START);
    MongodAccess access = read.get();
    while (needsTls && access.tls().isEmpty() && poll.pause()) {
      access = read.get();
    }
    return access;
  }
}
