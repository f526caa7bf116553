package io.setkeeper.remote.connect;

import io.setkeeper.core.plan.UserRotation;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
   * @param userName that of a declared user, which takes precedence over the variables
   * @throws CommandException if the set requires one, and none is known
   */
  public static String addTo(
      String uri,
      MongoDeployment.ReplicaSet opened,
      Optional<String> database,
      Optional<String> userName) {
    Optional<Credentials> declared =
        userName.isPresent()
            ? Optional.of(named(opened, userName.get()))
            : ofApplication(opened, database).or(() -> ofVariables(opened));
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
              .flatMap(first ->
                  database.map(name ->
                      "The user %s has no role in the database %s".formatted(first.user(), name)))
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
        .map(ClientCredentials::of);
  }

  /**
   * The declared user with this name or Secret. The name may have {@code @DATABASE}, and stays
   * valid when a rotation changes it.
   *
   * @throws CommandException unless exactly one readable Secret declares it
   */
  public static Credentials named(MongoDeployment.ReplicaSet opened, String name) {
    List<Declaration.User> all = declared(opened);
    List<Declaration.User> found =
        Stream.<Predicate<Declaration.User>>of(
                it -> it.secret().equals(name),
                it -> isCalled(it.principal(), name),
                it -> isCalled(UserRotation.other(it.principal()), name))
            .map(it -> all.stream().filter(it).toList())
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(List.of());
    if (found.size() == 1) {
      return of(found.getFirst());
    }
    if (!found.isEmpty()) {
      throw new CommandException(
          "--user %s matches several declared users of %s".formatted(name, opened.ref()),
          "Use one of " + names(found));
    }
    List<String> unusable = new ArrayList<>(secrets(opened.kube(), opened.set()));
    all.forEach(it -> unusable.remove(it.secret()));
    String problem = "--user %s is not a declared user of %s".formatted(name, opened.ref());
    String other = "set MONGODB_USERNAME, MONGODB_PASSWORD and MONGODB_DATABASE instead";
    if (!unusable.isEmpty()) {
      throw new CommandException(
          "%s, unless it is in Secret %s, which is missing, invalid or forbidden"
              .formatted(problem, String.join(", ", unusable)),
          "Check setkeeper status and your permission to read Secrets, or " + other);
    }
    throw new CommandException(
        problem,
        (all.isEmpty() ? "Declare it (docs/security/users.md)" : "Use one of " + names(all))
            + ", or "
            + other);
  }

  private static boolean isCalled(Principal user, String name) {
    return user.name().equals(name) || user.toString().equals(name);
  }

  private static String names(List<Declaration.User> users) {
    return users.stream().map(it -> it.principal().toString()).collect(Collectors.joining(", "));
  }

  /**
   * The variables' user, if it is a declared one, whose database need not be set then. The password
   * tells it from a user of the same name in another database.
   */
  private static Optional<Credentials> ofVariables(MongoDeployment.ReplicaSet opened) {
    Credentials given = Access.of(opened.environment()).credentials().orElse(null);
    if (given == null || given.isCertificate() || !opened.set().requiresAuth()) {
      return Optional.empty();
    }
    String database = opened.environment().get("MONGODB_DATABASE").orElse("");
    return declared(opened).stream()
        .map(ClientCredentials::of)
        .filter(it -> it.user().equals(given.user()) && it.password().equals(given.password()))
        .filter(it -> database.isEmpty() || database.equals(it.authSource()))
        .map(it -> new Credentials(it.user(), it.password(), it.authSource(), given.mechanism()))
        .findFirst();
  }

  private static List<Declaration.User> declared(MongoDeployment.ReplicaSet opened) {
    return Declarations.users(
        secrets(opened.kube(), opened.set()),
        SidecarSecrets.readable(opened.kube(), opened.namespace()));
  }

  private static Credentials of(Declaration.User user) {
    return new Credentials(
        user.principal().name(), user.password(), user.principal().database(), Optional.empty());
  }

  /** Only a role of the database admin can have privileges in another database. */
  private static boolean mayReach(List<Principal> roles, String database) {
    return roles.stream()
        .anyMatch(it ->
            it.database().equals(database)
                || (it.database().equals("admin") && !LIMITED_ROLES.contains(it.name())));
  }

  /** The Secret of the set's first declared user. */
  public static Optional<String> firstSecret(Kube kube, MongoSet set) {
    return secrets(kube, set).stream().findFirst();
  }

  private static List<String> secrets(Kube kube, MongoSet set) {
    return SidecarSecrets.readable(kube, set.namespace())
        .find(Kind.STATEFUL_SET, set.name())
        .map(Declarations::userSecrets)
        .orElse(List.of());
  }

  /** Adds a declared user's database to a connection string that names none. */
  public static String withDatabaseOf(Credentials declared, String uri) {
    return ClientUri.withDatabase(uri, declared.authSource());
  }
}
