package io.setkeeper.operations.security.user;

import io.setkeeper.core.join.Sites;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.UserCensus;
import io.setkeeper.core.plan.UserRotation;
import io.setkeeper.core.plan.UserRotationStep;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.SiteRole;
import io.setkeeper.core.state.Snapshot;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.core.users.UsersView;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.Operation;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.SetClient;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.cluster.DeploymentClient;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.ClientConnection;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.PasswordCheck;
import io.setkeeper.operations.security.rotate.RotationReason;
import io.setkeeper.operations.security.rotate.SecretInput;
import io.setkeeper.operations.security.rotate.SecretOwner;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The procedure of a {@link UserRotation}. It replaces no pod, so it needs a primary and no healthy
 * set.
 */
public final class UserPasswordProcedure implements SetProcedure {
  private final OperationTarget target;
  private final UserPasswordRequest request;
  private final Optional<String> password;
  private final String name;
  private final SetClient client;
  private final DeploymentClient deployment;
  private boolean hasSwitched;

  private UserPasswordProcedure(OperationTarget target, UserPasswordRequest request) {
    this.target = target;
    this.request = request;
    this.password = request.password().map(SecretInput::asPassword);
    if (password.filter(it -> !PasswordCheck.isAllowed(it)).isPresent()) {
      throw new BlockedException(UserPasswordReason.BAD_PASSWORD.with());
    }
    this.name = UserSecret.find(target, request.user());
    this.deployment = DeploymentClient.asUser(target);
    this.client = deployment.client(target.set());
  }

  /**
   * The operation that a request asks for. A sharded cluster's config servers declare its users.
   */
  public static Operation of(OperationTarget target, UserPasswordRequest request) {
    return new Operation(() -> {
      target.admit(OperationKind.USER_PASSWORD_ROTATION, "rotate password");
      return new UserPasswordProcedure(target, request);
    });
  }

  @Override
  public ObservedSet read() {
    ObservedSet set = client.read();
    if (set.status().mongodb().standIn()) {
      throw new BlockedException(RotationReason.STAND_IN.with());
    }
    if (set.snapshot().statefulSet().paused()) {
      throw new BlockedException(UserPasswordReason.PAUSED.with());
    }
    return set;
  }

  @Override
  public Plan plan(ObservedSet set) {
    if (set.primary().isEmpty()) {
      throw BlockedException.unhealthy(noPrimary(set));
    }
    UserSecret secret = UserSecret.read(target, name);
    UserRotation now = state(set, secret);
    List<StepReason> obstacles =
        next(now, secret) instanceof Next.Refuse<UserRotationStep>(StepReason why)
            ? List.of(why)
            : List.of();
    if (!request.finish()) {
      return new Plan(
          now.hasBegun() ? List.of(UserPasswordReason.BEGUN.with(now.user())) : List.of(),
          now.hasBegun()
              ? List.of()
              : List.of(
                  new Plan.Step(
                      UserPasswordReason.SWITCH.with(UserRotation.other(now.user()), name))),
          obstacles,
          begin(set),
          List.of(UserPasswordReason.MOVE_CLIENTS.with(name)));
    }
    if (now.former().isEmpty() && now.mark().isEmpty() && now.spentOrders().isEmpty()) {
      return new Plan(List.of(), List.of(), obstacles, List.of(), summary(now));
    }
    StepReason step =
        now.former().isEmpty()
            ? UserPasswordReason.TIDY.with()
            : UserPasswordReason.DROP.with(former(now));
    return new Plan(
        List.of(),
        List.of(new Plan.Step(step)),
        obstacles,
        List.of(UserPasswordReason.SHORT_CONNECTIONS.with()),
        List.of());
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    String copy =
        new RemedyCommands(target.runtime(), target.set().namespace())
            .copyToStandby(name, "username", "password");
    return set.sites().map(_ -> SiteReason.COPY_USER.with(name, copy)).stream().toList();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    return SideEffects.ofNewCredentials(set);
  }

  @Override
  public StepResult step(ObservedSet set) {
    if (set.primary().isEmpty()) {
      return set.waiting(noPrimary(set));
    }
    UserSecret secret = UserSecret.read(target, name);
    UserRotation now = state(set, secret);
    return carryOut(
        next(now, secret),
        set,
        target.patches(),
        step -> apply(step, now, secret, set),
        () -> summary(now));
  }

  private static StepReason noPrimary(ObservedSet set) {
    return UserPasswordReason.NO_PRIMARY.with(set.status().obstacle());
  }

  private UserRotation state(ObservedSet set, UserSecret secret) {
    return new UserRotation(
        name,
        secret.user().principal(),
        secret.secret().annotation(Annotations.USER_MARK),
        UserAnnotations.of(Fields.strings(set.statefulSet(), "metadata", "annotations"))
            .orders(Principal.Kind.USER),
        set.snapshot().users(),
        census(set),
        request.force());
  }

  private UserCensus census(ObservedSet set) {
    UserCensusReader reader = new UserCensusReader();
    reader.askMembers(client.observer(), set.snapshot(), set.primary().orElseThrow());
    deployment.routerPods().forEach(pod -> reader.askRouter(deployment, pod));
    return reader.census(
        target.isSharded()
            ? deployment.unmanaged(set).routers(_ -> true).isPresent()
            : set.versions().filter(Compatibility::sharded).isPresent());
  }

  private Next<UserRotationStep> next(UserRotation now, UserSecret secret) {
    if (request.finish()) {
      return now.finish();
    }
    Optional<StepReason> obstacle =
        now.hasBegun()
            ? password
                .filter(it -> !it.equals(secret.user().password()))
                .map(_ -> UserPasswordReason.OTHER_PASSWORD.with(name))
            : SecretOwner.obstacle(
                secret.secret(),
                UserPasswordReason.BY_HAND.with(UserRotation.other(now.user()).name(), name));
    return obstacle
        .<Next<UserRotationStep>>map(Next.Refuse::new)
        .orElseGet(() -> now.begin(hasSwitched));
  }

  private StepResult apply(
      UserRotationStep step, UserRotation now, UserSecret secret, ObservedSet set) {
    return new StepResult.Applied(
        switch (step) {
          case SWITCH_USER -> {
            Principal next = UserRotation.other(now.user());
            secret.switchTo(next, password.orElseGet(RandomSecrets::password));
            hasSwitched = true;
            yield UserPasswordReason.SWITCHED.with(next, name);
          }
          case ORDER_DROP -> {
            writeOrders(
                set,
                Stream.concat(
                    now.orders().stream(), now.former().stream().map(UsersView.Stored::order)));
            yield UserPasswordReason.ORDERED.with(former(now));
          }
          case REMOVE_ORDERS -> {
            writeOrders(set, now.orders().stream().filter(it -> !now.spentOrders().contains(it)));
            yield UserPasswordReason.ORDERS_REMOVED.with();
          }
          case REMOVE_MARK -> {
            secret.removeMark();
            yield UserPasswordReason.MARK_REMOVED.with(name);
          }
        });
  }

  private void writeOrders(ObservedSet set, Stream<String> orders) {
    Optional<String> value = orders.distinct().reduce((all, one) -> all + "," + one);
    target.patches().annotate(set, AnnotationPatch.setOrRemove(Annotations.DROP_USERS, value));
  }

  private static List<Principal> former(UserRotation now) {
    return now.former().stream().map(UsersView.Stored::principal).toList();
  }

  private List<StepReason> summary(UserRotation now) {
    if (request.finish()) {
      return List.of(UserPasswordReason.FINISHED.with(name, now.user()));
    }
    return List.of(
        UserPasswordReason.BOTH_WORK.with(
            UserAnnotations.connectionOf(name), now.user(), UserRotation.other(now.user())),
        UserPasswordReason.UPDATE_MANIFEST.with(
            name,
            now.user().name(),
            new RemedyCommands(target.runtime(), target.set().namespace())
                .secret(name, "password")),
        UserPasswordReason.MOVE_CLIENTS.with(name));
  }

  @Override
  public void close() {
    deployment.close();
  }

  /**
   * The reader of every member's users, and of the connections to members and routers. Used once.
   */
  private static final class UserCensusReader {
    private final Map<String, Set<String>> users = new HashMap<>();
    private final Map<String, Set<String>> clients = new HashMap<>();
    private final Map<String, Set<String>> credentials = new HashMap<>();
    private final Set<String> silent = new LinkedHashSet<>();

    /**
     * A member that is no pod of the StatefulSet can't be asked, and counts as silent. A standby
     * has no clients of its own.
     */
    void askMembers(StatusReader reader, Snapshot snapshot, Mongod.InSet primary) {
      for (Member member :
          primary.config().members().stream()
              .filter(it -> !it.arbiterOnly())
              .filter(it -> Sites.isAnnounced(it) || !SiteRole.STANDBY.includes(it))
              .toList()) {
        String name = snapshot.pod(member.host()).map(Pod::name).orElse(member.host().toString());
        Optional<Pod> pod =
            snapshot
                .pod(member.host())
                .filter(it -> !(snapshot.mongod(it.name()) instanceof Mongod.Unknown));
        add(
            name,
            pod.flatMap(it -> reader.send(it, UserCensusReader::connections)),
            pod.flatMap(it -> reader.send(it, UserCensusReader::recent)));
        pod.filter(_ -> !member.hidden() && member.delaySecs() == 0)
            .flatMap(it -> reader.send(it, (mongods, at) -> mongods.authCommands(at).roles()))
            .ifPresent(roles -> users.put(name, roles.keySet()));
      }
    }

    /** A router has the users of the config servers, so only its clients count. */
    void askRouter(DeploymentClient cluster, JsonNode pod) {
      add(
          Json.name(pod),
          cluster.toRouter(pod, UserCensusReader::connections),
          cluster.toRouter(pod, UserCensusReader::recent));
    }

    /**
     * The answers so far.
     *
     * @param hasOtherRouters whether clients may log in at a router that was not asked
     */
    UserCensus census(boolean hasOtherRouters) {
      return new UserCensus(users, clients, credentials, List.copyOf(silent), hasOtherRouters);
    }

    private void add(
        String name,
        Optional<List<ClientConnection>> open,
        Optional<Map<String, Set<String>>> recent) {
      if (open.isEmpty() || recent.isEmpty()) {
        silent.add(name);
      }
      for (ClientConnection it : open.orElse(List.of())) {
        it.user()
            .ifPresent(
                user -> clients.computeIfAbsent(user, _ -> new HashSet<>()).add(it.client()));
      }
      recent
          .orElse(Map.of())
          .forEach((user, hosts) ->
              credentials.computeIfAbsent(user, _ -> new HashSet<>()).addAll(hosts));
    }

    private static Optional<List<ClientConnection>> connections(Mongods mongods, HostPort at) {
      return mongods.authCommands(at).connections();
    }

    private static Optional<Map<String, Set<String>>> recent(Mongods mongods, HostPort at) {
      return mongods.authCommands(at).recent(UserCensus.RECENT);
    }
  }
}
