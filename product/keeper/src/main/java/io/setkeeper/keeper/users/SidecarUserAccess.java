package io.setkeeper.keeper.users;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserChange;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.core.users.UsersView.Binding;
import io.setkeeper.kubernetes.SecretCache;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.users.Declarations;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.mongodb.StoredUsers;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The sidecar's access to the users from inside its pod. */
public final class SidecarUserAccess implements UserAccess {
  /** A new primary or a busy node may miss an answer or two. That is not reported as a problem. */
  private static final int TOLERATED_MISSES = 3;

  private static final Timeouts TIMEOUTS = Timeouts.NEAR.polledEvery(Duration.ofSeconds(30));

  private final SecretCache secrets;
  private final String statefulSet;
  private final Function<HostPort, String> nameOf;
  private final HostPort mongod;
  private final MongodAccess credentials;
  private final FailedChanges failures;
  private final PasswordCheck passwords = new PasswordCheck();
  private Optional<Mongods> opened = Optional.empty();
  private List<UsersView.Stored> marked = List.of();
  private int misses;

  private record Reading(
      UsersView view,
      List<Declaration> declarations,
      StoredUsers stored,
      ConnectionSecrets connections) {
    boolean isDue(UserChange change) {
      return UserStatus.of(view).stream().anyMatch(it -> it.change().equals(Optional.of(change)));
    }

    Outcome apply(UserChange change) {
      return switch (change.type()) {
        case CREATE, UPDATE -> stored.put(declaration(change));
        case PUBLISH -> connections.write((Declaration.User) declaration(change));
        case DROP -> stored.drop(change.principal());
      };
    }

    private Declaration declaration(UserChange change) {
      return declarations.stream()
          .filter(it ->
              it.secret().equals(change.secret()) && it.principal().equals(change.principal()))
          .findFirst()
          .orElseThrow();
    }
  }

  /**
   * @param nameOf the host name in a mongod's certificate
   * @param mongod the address of this pod's mongod
   * @param credentials the sidecar's own
   */
  public SidecarUserAccess(
      SecretCache secrets,
      String statefulSet,
      Function<HostPort, String> nameOf,
      HostPort mongod,
      MongodAccess credentials,
      InstantSource steady) {
    this.secrets = secrets;
    this.statefulSet = statefulSet;
    this.nameOf = nameOf;
    this.mongod = mongod;
    this.credentials = credentials;
    this.failures = new FailedChanges(steady);
  }

  @Override
  public UsersView read(UserTask task) {
    try {
      UsersView view = reading(task).view();
      misses = 0;
      return view;
    } catch (IOException e) {
      String why = "the users can't be read: " + e.getMessage();
      return ++misses > TOLERATED_MISSES
          ? new UsersView.Unavailable(why)
          : new UsersView.Pending(why);
    }
  }

  /**
   * mongod has no compare-and-set for users, so the rule is applied once more to a fresh reading.
   */
  @Override
  public Outcome perform(UserTask task, UserChange change) {
    (change.type() == UserChange.Type.DROP ? names(task) : List.of(change.secret()))
        .forEach(secrets::invalidate);
    Outcome outcome =
        new Outcome.Stale(
            "a Secret or the %s has changed".formatted(change.principal().kind().word()));
    try {
      Reading before = reading(task);
      if (before.isDue(change)) {
        outcome = before.apply(change);
      }
      if (outcome instanceof Outcome.Done) {
        Reading after = reading(task);
        if (after.isDue(change) && after.declarations().equals(before.declarations())) {
          // Without a pause, the sidecar would repeat this change as fast as it can.
          outcome =
              new Outcome.Refused(
                  ("the change does not persist. Check whether another tool undoes it, or whether"
                          + " mongod stores different values than Secret %s declares")
                      .formatted(change.secret()));
        }
      }
    } catch (IOException e) {
      outcome = new Outcome.Unknown(String.valueOf(e.getMessage()));
    }
    failures.note(change.principal(), outcome);
    return outcome;
  }

  @Override
  public void release() {
    secrets.close();
    opened.ifPresent(Mongods::close);
    opened = Optional.empty();
    marked = List.of();
  }

  /**
   * The connection is not that of the control loop. A connection that changes from the key file to
   * the user closes its client, and that would fail a command of the other thread.
   */
  private Mongods mongods() {
    if (opened.isEmpty()) {
      opened = Optional.of(new Mongods(credentials, TIMEOUTS, nameOf, () -> {}));
    }
    return opened.get();
  }

  private Reading reading(UserTask task) throws IOException {
    secrets.keepOnly(names(task));
    List<Declaration> declarations = new ArrayList<>();
    List<UsersView.Unusable> unusable = new ArrayList<>();
    Map<String, String> warnings = new HashMap<>();
    for (Principal.Kind kind : Principal.Kind.values()) {
      for (String name : task.annotations().secrets(kind)) {
        try {
          JsonNode secret = secret(kind, name);
          declarations.add(declaration(kind, secret));
          Declarations.unknownKeys(kind, secret)
              .ifPresent(it -> warnings.put(name, it.cause() + ". " + it.remedy()));
        } catch (UnusableManifest e) {
          unusable.add(new UsersView.Unusable(kind, name, e.what() + ". " + e.remedy()));
        } catch (IOException e) {
          unusable.add(new UsersView.Unusable(kind, name, String.valueOf(e.getMessage())));
        }
      }
    }
    HostPort primary = task.source().orElse(mongod);
    mongods().keepOnly(Set.of(primary));
    StoredUsers stored = mongods().users(primary, declarations, passwords);
    ConnectionSecrets connections =
        new ConnectionSecrets(
            secrets, statefulSet, task.address(), mongods().trustedCertificates());
    marked =
        stored.reclaim(
            declarations,
            marked,
            it -> connections.state(it, () -> false) instanceof Binding.Current);
    UsersView view =
        beforeFirstUser(credentials, stored.hasUsers())
            .orElseGet(() ->
                new UsersView.Known(
                    task.annotations(),
                    declarations.stream()
                        .map(it -> compared(it, stored, connections, warnings))
                        .toList(),
                    unusable,
                    stored.all(),
                    failures.resting(declarations)));
    return new Reading(
        task.isStandby() && view instanceof UsersView.Known known ? StandbyUsers.of(known) : view,
        declarations,
        stored,
        connections);
  }

  /**
   * The first user or role of a set with authentication ends the localhost exception. So it must be
   * an administrator, and not a declared one.
   */
  static Optional<UsersView> beforeFirstUser(MongodAccess credentials, boolean hasUsers) {
    if (hasUsers || (credentials.credentials().isEmpty() && credentials.keyFile().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        credentials.credentials().filter(Credentials::canBeCreated).isPresent()
            ? new UsersView.Pending("the sidecar creates its own user first")
            : new UsersView.Unavailable(
                "the set has no user yet, and the first one must be an administrator. Create one,"
                    + " or give the sidecar MONGODB_USERNAME and MONGODB_PASSWORD"));
  }

  private JsonNode secret(Principal.Kind kind, String name) throws IOException {
    return secrets
        .get(name)
        .orElseThrow(() ->
            new UnusableManifest(
                "Secret %s does not exist".formatted(name),
                "Create it, or take it out of the annotation " + kind.declaredBy()));
  }

  private Declaration declaration(Principal.Kind kind, JsonNode secret) {
    Declaration declaration = Declarations.read(kind, secret);
    String name = declaration.secret();
    if (declaration instanceof Declaration.User user && !PasswordCheck.isAllowed(user.password())) {
      throw new UnusableManifest(
          ("the password in Secret %s has characters that SCRAM authentication does not allow"
                  + " (RFC 4013)")
              .formatted(name),
          "Choose another one");
    }
    if (credentials
        .credentials()
        .filter(own -> Principal.user(own.user(), own.authSource()).equals(declaration.principal()))
        .isPresent()) {
      throw new UnusableManifest(
          "Secret %s declares the sidecar's own user".formatted(name), "Use another username");
    }
    return declaration;
  }

  private static UsersView.Declared compared(
      Declaration wanted,
      StoredUsers stored,
      ConnectionSecrets connections,
      Map<String, String> warnings) {
    Binding binding =
        wanted instanceof Declaration.User user
            ? connections.state(user, () -> stored.isCommitted(user.principal()))
            : new Binding.Current();
    return new UsersView.Declared(
        wanted.secret(),
        wanted.principal(),
        wanted.roles(),
        stored.missingRoles(wanted),
        stored.differences(wanted),
        binding,
        Optional.ofNullable(warnings.get(wanted.secret())));
  }

  private static List<String> names(UserTask task) {
    return Stream.concat(
            task.annotations().declarations().stream(), task.annotations().connections().stream())
        .toList();
  }
}
