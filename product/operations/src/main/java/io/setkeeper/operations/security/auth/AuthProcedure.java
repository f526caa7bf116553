package io.setkeeper.operations.security.auth;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.core.plan.AuthStep;
import io.setkeeper.core.plan.AuthTransition;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.KeyDelivery;
import io.setkeeper.manifests.pod.PodAuthentication;
import io.setkeeper.manifests.template.PodTemplate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The change of a set to another authentication mode, as {@link AuthTransition} decides it. */
final class AuthProcedure implements SetProcedure {
  private final AuthMembers members;
  private final StatefulSetPatches patches;
  private final AuthSecret secret;
  private final AuthRequest request;
  private final AuthMode target;
  private boolean isFirstStep = true;

  /** What is read for one decision. */
  private record State(
      ObservedSet set,
      PodTemplate template,
      List<PodTemplate> pods,
      SidecarUser user,
      AuthTransition plan) {}

  /** What the members' answers mean for the next step. */
  private record Findings(List<StepReason> obstacles, List<StepReason> notes) {}

  AuthProcedure(
      AuthMembers members,
      StatefulSetPatches patches,
      AuthSecret secret,
      AuthRequest request,
      AuthMode target) {
    this.members = members;
    this.patches = patches;
    this.secret = secret;
    this.request = request;
    this.target = target;
  }

  @Override
  public ObservedSet read() {
    return members.read();
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    return checks(state(set)).notes();
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    AuthMode mode = PodAuthentication.modeOf(members.template(set));
    List<StepReason> notes = new ArrayList<>();
    if (mode != target) {
      notes.addAll(SideEffects.ofRestarts(List.of(set)));
    }
    if (mode.compareTo(target) < 0) {
      notes.addAll(SideEffects.ofNewCredentials(set));
    }
    return notes;
  }

  @Override
  public Plan plan(ObservedSet set) {
    State now = state(set);
    List<StepReason> state = List.of(AuthReason.STATE.with(options(now.plan().template())));
    boolean isShard = now.template().role().equals(Optional.of(ClusterRole.SHARD));
    List<Plan.Step> steps =
        now.plan().steps().stream()
            // The config servers create the Secret of a sharded cluster.
            .filter(step -> !(step instanceof AuthStep.CreateSecret && isShard))
            .map(step -> new Plan.Step(described(now, step)))
            .toList();
    if (steps.isEmpty()) {
      return new Plan(
          state, steps, List.of(), List.of(), List.of(OperationReason.NOTHING_TO_DO.with()));
    }
    List<StepReason> obstacles = new ArrayList<>(checks(now).obstacles());
    List<StepReason> notes = new ArrayList<>(checks(now).notes());
    Findings found =
        ask(now).orElseGet(() -> new Findings(List.of(), List.of(AuthReason.NO_ANSWER.with())));
    obstacles.addAll(found.obstacles());
    notes.addAll(found.notes());
    notes.addAll(members.warnings(set));
    return new Plan(state, steps, obstacles, notes, List.of(AuthReason.STEPS_BEGIN_HEALTHY.with()));
  }

  private StepReason described(State now, AuthStep step) {
    Duration time = now.set().rollOutTime();
    return switch (step) {
      case AuthStep.CreateSecret _ -> AuthReason.CREATE_SECRET.with(secret.name());
      case AuthStep.CreateUser _ -> AuthReason.CREATE_USER.with(now.user().name());
      case AuthStep.ReplacePods(AuthMode mode) when restartsTogether(now, mode) ->
          AuthReason.REPLACE_ROUTERS.with(options(mode), meaning(mode));
      case AuthStep.ReplacePods(AuthMode mode) ->
          AuthReason.REPLACE_PODS.with(options(mode), time, meaning(mode));
    };
  }

  /** A new call gives a pod that has failed another try: the user may have fixed the Secret. */
  @Override
  public StepResult step(ObservedSet set) {
    State now = state(set);
    Next<AuthStep> next = now.plan().next(set.forPlan(), now.plan().steps());
    if (isFirstStep && next instanceof Next.Halt<AuthStep>) {
      next = Next.<AuthStep>retrying(set.forPlan()).orElse(next);
    }
    isFirstStep = false;
    return carryOut(
        next, set, patches, step -> checkAndApply(now, step), () -> summary(now.template()));
  }

  /**
   * A replacement of pods is turned around without the members' answers: one of them is
   * unavailable.
   */
  private StepResult checkAndApply(State now, AuthStep step) {
    boolean isTurn = now.set().isRollingOut();
    Optional<Findings> found = isTurn ? Optional.of(new Findings(List.of(), List.of())) : ask(now);
    List<StepReason> obstacles =
        new ArrayList<>(isTurn ? checks(now).dangers() : checks(now).obstacles());
    found.map(Findings::obstacles).ifPresent(obstacles::addAll);
    if (!obstacles.isEmpty()) {
      return StepResult.Blocked.before(obstacles, AuthReason.CANT_BEGIN::with);
    }
    if (found.isEmpty()) {
      return new StepResult.Waiting(AuthReason.NO_ANSWER.with());
    }
    return apply(
        now,
        step,
        Stream.concat(found.get().notes().stream(), members.warnings(now.set()).stream()).toList());
  }

  private StepResult apply(State now, AuthStep step, List<StepReason> notes) {
    return switch (step) {
      case AuthStep.CreateSecret _ -> {
        secret.create();
        yield new StepResult.Applied(AuthReason.SECRET_CREATED.with(secret.name()));
      }
      case AuthStep.CreateUser _ -> createUser(now);
      case AuthStep.ReplacePods(AuthMode mode) -> {
        boolean together = restartsTogether(now, mode);
        if (together) {
          members.shortenQuiescing(now.set());
        }
        KeyDelivery delivery =
            KeyDelivery.of(now.pods().stream().findFirst().orElse(now.template()));
        patches.replacePods(
            now.set(),
            new PodAuthentication(secret.name(), delivery).patch(now.template(), mode),
            AnnotationPatch.NONE);
        if (together) {
          deleteRouters(now, mode);
        }
        AuthReason code = together ? AuthReason.REPLACING_ROUTERS : AuthReason.REPLACING;
        yield new StepResult.Applied(code.with(options(mode)), notes);
      }
    };
  }

  /**
   * Whether the pods are routers that begin or cease to require authentication. A driver uses all
   * routers in turn, and those of the two modes must not serve it at the same time:
   *
   * <ul>
   *   <li>One that requires authentication rejects the unsigned cluster time that the driver has
   *       from the other, so requests fail with KeyNotFound.
   *   <li>They assign a session to different users, so a write that is retried on the other is
   *       applied twice.
   * </ul>
   *
   * <p>So all are deleted at once. Drivers stop selecting a router at SIGTERM, its running writes
   * finish while it quiesces, and its successor starts with a later cluster time than any client
   * has. The config servers and shards have just restarted with the same key and options, so the
   * new pods are unlikely to fail.
   */
  private static boolean restartsTogether(State now, AuthMode mode) {
    return now.set().isRouter()
        && (mode == AuthMode.REQUIRED
            || (mode == AuthMode.TRANSITION && now.plan().template() == AuthMode.REQUIRED));
  }

  /** When a rollout is reversed, the routers that it has not reached keep running. */
  private void deleteRouters(State now, AuthMode mode) {
    for (JsonNode pod : now.set().podObjects()) {
      PodTemplate running = new PodObject(pod).template(now.template().configMaps());
      if (!Json.terminating(pod) && PodAuthentication.modeOf(running) != mode) {
        patches.deletePod(now.set(), Json.name(pod));
      }
    }
  }

  private StepResult createUser(State now) {
    String name = now.user().name();
    return switch (members
        .createUser(now.set(), now.user().credentials().orElseThrow())
        .orElse(new Outcome.Unknown(""))) {
      case Outcome.Done _ -> new StepResult.Applied(AuthReason.USER_CREATED.with(name));
      case Outcome.Refused(String why, _) ->
          StepResult.Blocked.refused(AuthReason.USER_REFUSED.with(name, why));
      case Outcome.Stale _, Outcome.Unknown _ ->
          new StepResult.Waiting(AuthReason.NO_ANSWER.with());
    };
  }

  /** Asks the members about the sidecars' user and the clients; empty if one does not answer. */
  private Optional<Findings> ask(State now) {
    Optional<List<StepReason>> ofUser =
        now.user().obstacles(credentials -> members.accepts(now.set(), credentials));
    if (target != AuthMode.REQUIRED || ofUser.filter(List::isEmpty).isEmpty()) {
      return ofUser.map(obstacles -> new Findings(obstacles, List.of()));
    }
    return members
        .connections(now.set())
        .map(all -> findings(new ClientAccessCheck(all, now.user().users().orElseThrow())));
  }

  private Findings findings(ClientAccessCheck clients) {
    List<StepReason> notes = new ArrayList<>(clients.permissions().stream().toList());
    if (request.shutOut()) {
      notes.addAll(clients.obstacles());
      return new Findings(List.of(), notes);
    }
    return new Findings(
        clients.obstacles().stream().map(AuthReason.WOULD_SHUT_OUT::with).toList(), notes);
  }

  private State state(ObservedSet set) {
    PodTemplate template = members.template(set);
    AuthMode mode = PodAuthentication.modeOf(template);
    AuthChecks.requirePossible(set, template, target);
    List<PodTemplate> pods = set.podSpecs(template.configMaps()).toList();
    SidecarUser user = SidecarUser.NONE;
    if (target.compareTo(mode) > 0) {
      boolean isNew = mode == AuthMode.OFF && !set.isRouter();
      user =
          new SidecarUser(
              isNew ? secret.read() : members.sidecarUser(template), isNew, members.roles(set));
    }
    List<AuthMode> modes = pods.stream().map(PodAuthentication::modeOf).toList();
    return new State(
        set,
        template,
        pods,
        user,
        new AuthTransition(target, mode, modes, user.lacksSecret(), user.isMissing()));
  }

  private AuthChecks checks(State now) {
    return new AuthChecks(now.set(), now.template(), now.plan(), request);
  }

  @Override
  public int progress(ObservedSet set) {
    return -PodAuthentication.modeOf(members.template(set)).distance(target);
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    return List.of(
        switch (request.change()) {
          case ON, REQUIRE ->
              AuthReason.RUN_AGAIN_OR_RETURN.with(
                  PodAuthentication.modeOf(members.template(set)) == AuthMode.REQUIRED
                      ? "off --for-clients"
                      : "off");
          case OFF, OFF_FOR_CLIENTS -> OperationReason.RUN_AGAIN.with();
        });
  }

  @Override
  public void close() {
    members.close();
  }

  /** mongod's options in a mode. */
  private static StepReason options(AuthMode mode) {
    return switch (mode) {
      case OFF -> AuthReason.WITHOUT_KEY.with();
      case TRANSITION -> AuthReason.WITH_TRANSITION.with();
      case REQUIRED -> AuthReason.WITH_KEY.with();
    };
  }

  /** What a mode means for members and clients. */
  private static StepReason meaning(AuthMode mode) {
    return switch (mode) {
      case OFF -> AuthReason.NOBODY_LOGS_IN.with();
      case TRANSITION -> AuthReason.MEMBERS_LOG_IN.with();
      case REQUIRED -> AuthReason.CLIENTS_LOG_IN.with();
    };
  }

  /** What a set has reached, and what a person should do next. */
  private static List<StepReason> summary(PodTemplate template) {
    AuthMode mode = PodAuthentication.modeOf(template);
    List<StepReason> lines =
        new ArrayList<>(List.of(AuthReason.REACHED.with(options(mode), meaning(mode))));
    if (mode != AuthMode.OFF) {
      lines.add(
          (mode == AuthMode.TRANSITION ? AuthReason.REQUIRE_NEXT : AuthReason.WAY_BACK).with());
    }
    return lines;
  }
}
