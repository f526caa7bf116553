package io.setkeeper.operations.security.auth;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Pod;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.AuthCommands;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SetCredentials;
import io.setkeeper.status.problem.CredentialsProblem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The client of members that change their authentication mode. It authenticates only while a pod,
 * or the template, requires that. All members have the key then. Used by one thread.
 */
final class AuthClient implements AuthMembers {
  private final OperationTarget target;
  private final MongodAccess given;
  private MongodAccess access;
  private SetClient client;

  AuthClient(OperationTarget target) {
    this.target = target;
    this.given = target.access();
    this.access = accessNow();
    this.client = target.openAsUser(access);
  }

  /** Reads the template, and then the pods. */
  static List<PodTemplate> templateAndPods(OperationTarget target) {
    PodTemplate template = target.template();
    return Stream.concat(
            Stream.of(template),
            target.set().pods(target.kube()).stream()
                .map(pod -> new PodTemplate(pod.path("spec"), template.configMaps())))
        .toList();
  }

  private MongodAccess accessNow() {
    return templateAndPods(target).stream()
        .filter(pod -> PodAuthentication.modeOf(pod) == AuthMode.REQUIRED)
        .findFirst()
        .map(this::accessTo)
        .orElseGet(() -> new MongodAccess(Optional.empty(), given.tls()));
  }

  private SetCredentials credentialsOf(PodTemplate pod) {
    return SetCredentials.of(
        pod, (kind, name) -> target.kube().find(Ref.to(kind, target.set().namespace(), name)));
  }

  @Override
  public Optional<Credentials> sidecarUser(PodTemplate template) {
    return credentialsOf(template).user().filter(Credentials::canBeCreated);
  }

  private MongodAccess accessTo(PodTemplate pod) {
    SetCredentials own = credentialsOf(pod);
    return new MongodAccess(own.key().or(given::credentials).or(own::user), given.tls());
  }

  @Override
  public ObservedSet read() {
    MongodAccess wanted = accessNow();
    if (!wanted.equals(access)) {
      client.close();
      client = target.openAsUser(wanted);
      access = wanted;
    }
    ObservedSet seen = client.read();
    // A pod may have begun to require authentication during the read.
    Diagnostic problem = CredentialsProblem.of(target.set());
    if (seen.status().problems().contains(problem) && accessNow().equals(access)) {
      throw new BlockedException(
          OperationReason.NO_CREDENTIALS.with(problem.object(), problem.cause(), problem.remedy()));
    }
    return seen;
  }

  @Override
  public PodTemplate template(ObservedSet seen) {
    return client.template(seen);
  }

  @Override
  public List<StepReason> warnings(ObservedSet seen) {
    return client.warnings(seen);
  }

  @Override
  public Optional<Map<String, List<String>>> roles(ObservedSet seen) {
    return seen.isRouter()
        ? seen.snapshot().pods().stream()
            .flatMap(pod -> ask(client, pod, AuthCommands::roles).stream())
            .findFirst()
        : askPrimary(client, seen, AuthCommands::roles);
  }

  @Override
  public Optional<Boolean> accepts(ObservedSet seen, Credentials credentials) {
    try (SetClient asUser =
        target.openAsUser(new MongodAccess(Optional.of(credentials), given.tls()))) {
      return askPrimary(asUser, seen, AuthCommands::isAccepted);
    }
  }

  @Override
  public Optional<List<ClientConnection>> connections(ObservedSet seen) {
    List<ClientConnection> all = new ArrayList<>();
    boolean isBehindRouters = seen.view().cluster().isPresent() && !seen.isRouter();
    for (Pod pod : seen.snapshot().pods()) {
      if (isArbiter(seen, pod)) {
        continue;
      }
      Optional<List<ClientConnection>> found =
          isBehindRouters ? client.directClients(pod) : ask(client, pod, AuthCommands::connections);
      if (found.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(found.get());
    }
    return Optional.of(all);
  }

  /** An arbiter lists no connections, and serves no data to clients. */
  private static boolean isArbiter(ObservedSet seen, Pod pod) {
    return seen.primary()
        .flatMap(it -> it.config().member(pod.host()))
        .filter(Member::arbiterOnly)
        .isPresent();
  }

  @Override
  public Optional<Outcome> createUser(ObservedSet seen, Credentials user) {
    return askPrimary(client, seen, commands -> Optional.of(commands.createRoot(user)));
  }

  /** A router that does not answer only takes longer to exit. */
  @Override
  public void shortenQuiescing(ObservedSet routers) {
    for (Pod pod : routers.snapshot().pods()) {
      var _ = client.send(pod, (mongods, at) -> Optional.of(mongods.router(at).shortenQuiescing()));
    }
  }

  private static <T> Optional<T> askPrimary(
      SetClient client, ObservedSet seen, Function<AuthCommands, Optional<T>> request) {
    return client.toPrimary(seen, (mongods, at) -> request.apply(mongods.authCommands(at)));
  }

  private static <T> Optional<T> ask(
      SetClient client, Pod pod, Function<AuthCommands, Optional<T>> request) {
    return client.send(pod, (mongods, at) -> request.apply(mongods.authCommands(at)));
  }

  @Override
  public void close() {
    client.close();
  }
}
