package io.setkeeper.remote.connect;

import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.SidecarSecrets;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The credentials in the connection strings that the command gives to clients. */
public final class ClientCredentials {
  /** The built-in roles that give no access to documents outside their own database. */
  private static final Set<String> LIMITED_ROLES =
      Set.of(
          "read",
          "readWrite",
          "dbAdmin",
          "dbOwner",
          "userAdmin",
          "enableSharding",
          "clusterAdmin",
          "clusterManager",
          "clusterMonitor",
          "hostManager",
          "dbAdminAnyDatabase",
          "userAdminAnyDatabase");

  private ClientCredentials() {}

  /**
   * Adds the login for {@code --login}. A cluster's administrator is never handed out.
   *
   * @throws CommandException if the set requires one, and none is known
   */
  public static String addTo(
      String uri, MongoDeployment.ReplicaSet opened, Optional<String> database) {
    Optional<Credentials> declared = ofApplication(opened, database);
    if (declared.isPresent()) {
      return ClientUri.withCredentials(withDatabaseOf(declared.get(), uri), declared.get());
    }
    Environment environment = opened.environment();
    MongodAccess access =
        opened.runtime().isLocal()
            ? Access.at(opened.runtime(), opened.set(), environment)
            : Access.of(environment);
    Optional<Credentials> user = access.credentials().filter(it -> !it.isCertificate());
    if (user.isEmpty() && opened.set().requiresAuth()) {
      throw new CommandException(
          ofApplication(opened, Optional.empty())
              .flatMap(
                  first ->
                      database.map(
                          name ->
                              "The user %s has no role in the database %s"
                                  .formatted(first.user(), name)))
              .orElse("--login finds no password for " + opened.set().setName()),
          "Set MONGODB_USERNAME and MONGODB_PASSWORD in this command's environment");
    }
    return user.map(it -> ClientUri.withCredentials(uri, it)).orElse(uri);
  }

  /**
   * The set's first declared user. Empty if the variables name a user, if it has no role in the
   * database, or if its Secret can't be read.
   */
  public static Optional<Credentials> ofApplication(
      MongoDeployment.ReplicaSet opened, Optional<String> database) {
    Kube kube = opened.kube();
    MongoSet set = opened.set();
    if (!set.requiresAuth() || Access.of(opened.environment()).credentials().isPresent()) {
      return Optional.empty();
    }
    return firstSecret(kube, set)
        .flatMap(name -> SidecarSecrets.readable(kube, set.namespace()).find(Kind.SECRET, name))
        .map(Declarations::user)
        .filter(it -> database.isEmpty() || mayReach(it.roles(), database.get()))
        .map(
            it ->
                new Credentials(
                    it.principal().name(),
                    it.password(),
                    it.principal().database(),
                    Optional.empty()));
  }

  /** Only a role of the database admin can have privileges in another database. */
  private static boolean mayReach(List<Principal> roles, String database) {
    return roles.stream()
        .anyMatch(
            it ->
                it.database().equals(database)
                    || (it.database().equals("admin") && !LIMITED_ROLES.contains(it.name())));
  }

  /** The Secret of the set's first declared user. */
  public static Optional<String> firstSecret(Kube kube, MongoSet set) {
    return SidecarSecrets.readable(kube, set.namespace())
        .find(Kind.STATEFUL_SET, set.name())
        .map(it -> UserAnnotations.of(Fields.strings(it, "metadata", "annotations")))
        .flatMap(it -> it.secrets(Principal.Kind.USER).stream().findFirst());
  }

  /** Adds a declared user's database to a connection string that names none. */
  public static String withDatabaseOf(Credentials declared, String uri) {
    return ClientUri.withDatabase(uri, declared.authSource());
  }
}
