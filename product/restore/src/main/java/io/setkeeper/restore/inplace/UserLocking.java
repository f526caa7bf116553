package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.mongodb.UserSnapshot;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.SwitchUsers.Progress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The steps that keep revoked users out after a switch: see {@link SwitchUsers}. */
final class UserLocking {
  private final MongoDeployment deployment;
  private final InPlaceClient client;
  private final Servers servers;
  private final Staging staging;
  private final InstantSource clock;
  private final List<StepReason> locked = new ArrayList<>();
  private Optional<Instant> waitsSince = Optional.empty();
  private boolean mayLockAfterStart;

  UserLocking(
      MongoDeployment deployment,
      InPlaceClient client,
      Servers servers,
      Staging staging,
      InstantSource clock) {
    this.deployment = deployment;
    this.client = client;
    this.servers = servers;
    this.staging = staging;
    this.clock = clock;
  }

  void mayLockAfterStart() {
    mayLockAfterStart = true;
  }

  /** Records the present users with the next save of the state. */
  void record(Side side) {
    for (MongoSet set : secured()) {
      servers
          .users(set)
          .ifPresent(it -> client.keep(client.users().recording(side, set.name(), it)));
    }
  }

  /**
   * Records the users of a side that has just started for the first time. Clients connect long
   * before the set may be healthy, and what is revoked meanwhile must not count as its initial
   * state.
   *
   * @return empty if there is nothing to record, or no member answers yet
   */
  Optional<StepResult> recordFirst(InPlaceState state) {
    for (MongoSet set : secured()) {
      if (client.users().users(state.active(), set.name()).isPresent()) {
        continue;
      }
      Optional<UserSnapshot> now = servers.users(set);
      if (now.isPresent()) {
        client.keep(client.users().recording(state.active(), set.name(), now.get()));
        return Optional.of(
            client.perform(
                InPlaceStep.saving(state, InPlaceReason.USERS_RECORDED.with(set.name()))));
      }
    }
    return Optional.empty();
  }

  /**
   * Reads what was revoked on the running side, for the next save of the state.
   *
   * @return the step that begins to lock users; empty if the switch can begin
   */
  Optional<InPlaceStep> beforeSwitch(InPlaceState state, Side goal) {
    for (MongoSet set : secured()) {
      Optional<UserSnapshot> now = servers.users(set);
      SwitchUsers users = client.users();
      client.keep(
          now.isPresent()
              ? users.leaving(
                  state.active(), goal, set.name(), now.get(), servers.sidecarUsers(set))
              : users.leavingUnasked(state.active(), goal, set.name()));
    }
    return client.users().locking(goal).isEmpty()
        ? Optional.empty()
        : Optional.of(InPlaceStep.saving(state, InPlaceReason.USERS_REVOKED.with()));
  }

  /**
   * The next step of the pods that lock users on the spare volumes, while the members still run on
   * the others. So no member ever accepts these users.
   *
   * @return empty if none are due
   */
  Optional<StepResult> onVolumes(InPlaceState state, Side goal, ObservedRestore seen) {
    List<SwitchUsers.Part> due = client.users().locking(goal);
    if (due.isEmpty() || state.phase().isMovingVolumes()) {
      return Optional.empty();
    }
    SwitchPods pods = new SwitchPods("lock", state, goal, seen, client.oplogs().images());
    List<ObjectNode> wanted =
        due.stream()
            .flatMap(it ->
                pods
                    .statefulSets(it.set(), set -> staging.container(set, state), task(it))
                    .stream())
            .toList();
    Optional<InPlaceStep> create =
        pods.create(wanted, InPlaceReason.LOCKING_USERS.with(goal.word()));
    if (create.isPresent()) {
      return create.map(client::perform);
    }
    List<RestoringPod> unfinished = pods.unfinished(wanted);
    waitsSince = waitsSince.or(() -> Optional.of(clock.instant()));
    Duration waited = Duration.between(waitsSince.orElseThrow(), clock.instant());
    if (!unfinished.stream().allMatch(it -> SwitchPods.isStuck(it, waited))) {
      return Optional.of(new StepResult.Running(List.of(), InPlaceProcedure.POLL_INTERVAL));
    }
    Optional<StepReason> obstacle = SwitchPods.obstacle(unfinished);
    if (obstacle.isPresent() && !mayLockAfterStart) {
      // The next command creates them again.
      var _ = new SpareVolumes(state, seen).removeStaging().map(client::perform);
      return Optional.of(
          StepResult.Blocked.unhealthy(InPlaceReason.LOCKING_FAILED.with(obstacle.get())));
    }
    client.keep(
        client
            .users()
            .lockedAhead(goal, unfinished.isEmpty() ? Progress.ON_VOLUMES : Progress.FAILED));
    StepReason what =
        obstacle
            .map(InPlaceReason.USERS_NOT_LOCKED::with)
            .orElse(InPlaceReason.USERS_LOCKED.with(goal.word()));
    return Optional.of(client.perform(InPlaceStep.saving(state, what)));
  }

  private static Map<String, String> task(SwitchUsers.Part part) {
    return Map.of(
        RestoreProtocol.REVOKED,
        String.join(",", part.revoked()),
        RestoreProtocol.REVOKED_SINCE,
        part.since());
  }

  /** Lets a primary lock its revoked users; empty if none is due, or none can do so now. */
  Optional<StepResult> onPrimary(InPlaceState state) {
    for (MongoSet set : deployment.replicaSets()) {
      SwitchUsers.Part part = client.users().part(state.active(), set.name());
      Optional<List<String>> lines = part.hasRevoked() ? servers.lock(set, part) : Optional.empty();
      if (lines.isPresent()) {
        lines.get().stream()
            .map(InPlaceReason.LOCKED_USER::with)
            .filter(it -> !locked.contains(it))
            .forEach(locked::add);
        client.keep(client.users().locked(part));
        return Optional.of(
            client.perform(
                InPlaceStep.saving(state, InPlaceReason.LOCKS_REPLICATED.with(set.name()))));
      }
    }
    return Optional.empty();
  }

  /** Whom this command has locked. */
  List<StepReason> summary() {
    return List.copyOf(locked);
  }

  private List<MongoSet> secured() {
    return deployment.replicaSets().stream().filter(MongoSet::requiresAuth).toList();
  }
}
