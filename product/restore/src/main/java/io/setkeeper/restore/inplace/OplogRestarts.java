package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.SwitchOplogs.Progress;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The steps that make old resume tokens fail after a switch: see {@link SwitchOplogs}. */
final class OplogRestarts {
  private final InPlaceClient client;
  private final Staging staging;
  private final InstantSource clock;
  private Optional<Instant> waitsSince = Optional.empty();

  OplogRestarts(InPlaceClient client, Staging staging, InstantSource clock) {
    this.client = client;
    this.staging = staging;
    this.clock = clock;
  }

  /**
   * Records the beginning of a switch with the next save of the state.
   *
   * @throws BlockedException if the restored data should not start yet
   */
  void beforeSwitch(InPlaceState state, Side goal, ObservedRestore seen) {
    SwitchOplogs oplogs = client.oplogs();
    if (goal == Side.PREVIOUS) {
      client.keep(oplogs.reversed());
      return;
    }
    // While the volumes move for the other data, no pod can mount the restored ones.
    if (state.phase() != InPlacePhase.RESERVING && state.phase() != InPlacePhase.BINDING) {
      return;
    }
    // If the way back is closed, the first member's data is whole, and the others can copy it.
    if (oplogs.isPartial()
        && state.volumesOf(Side.PREVIOUS).stream()
            .allMatch(
                it -> seen.volume(it.name()).filter(pv -> !Json.terminating(pv)).isPresent())) {
      throw new BlockedException(InPlaceReason.BACK_UNFINISHED.with());
    }
    client.keep(oplogs.in(Progress.OMITTED));
  }

  /** The next step while all members are stopped; empty if no pod has anything left to do. */
  Optional<StepResult> whileStopped(InPlaceState state, ObservedRestore seen) {
    SwitchOplogs oplogs = client.oplogs();
    boolean isRunning = oplogs.progress() == Progress.RUNNING;
    if (state.goal() != Side.RESTORED || !(oplogs.isWaiting() || isRunning)) {
      return Optional.empty();
    }
    SwitchPods pods = new SwitchPods("oplog", state, Side.RESTORED, seen, oplogs.images());
    if (!pods.hasAllPvcs()) {
      client.keep(oplogs.in(Progress.OMITTED));
      return Optional.of(save(state, InPlaceReason.TOKENS_MAY_RESUME.with()));
    }
    if (isRunning) {
      return Optional.of(run(state, pods, oplogs));
    }
    client.keep(oplogs.runningAt(client.serverTime().orElseGet(clock::instant)));
    return Optional.of(save(state, InPlaceReason.RESTARTING_OPLOGS.with()));
  }

  /**
   * Without the first member's new oplog, the others would be ahead of their primary. A further
   * member without one is only too stale, and has no vote.
   */
  private StepResult run(InPlaceState state, SwitchPods pods, SwitchOplogs oplogs) {
    Map<String, String> task = Map.of(RestoreProtocol.OPLOG_START, Long.toString(oplogs.second()));
    List<ObjectNode> wanted = new ArrayList<>();
    List<ObjectNode> first = new ArrayList<>();
    for (String name : oplogs.sets()) {
      List<ObjectNode> members =
          pods.statefulSets(name, set -> staging.container(set, state), task);
      wanted.addAll(members);
      first.addAll(members.stream().limit(1).toList());
    }
    Optional<InPlaceStep> create = pods.create(wanted, InPlaceReason.OPLOG_PODS_CREATED.with());
    if (create.isPresent()) {
      return client.perform(create.get());
    }
    List<RestoringPod> unfinished = pods.unfinished(wanted);
    waitsSince = waitsSince.or(() -> Optional.of(clock.instant()));
    Duration waited = Duration.between(waitsSince.orElseThrow(), clock.instant());
    if (!unfinished.stream().allMatch(it -> SwitchPods.isStuck(it, waited))) {
      return new StepResult.Running(List.of(), InPlaceProcedure.POLL_INTERVAL);
    }
    Optional<StepReason> obstacle = SwitchPods.obstacle(pods.unfinished(first));
    if (obstacle.isPresent()) {
      // The next command creates them again, from a template that may have been corrected.
      var _ = new SpareVolumes(state, pods.seen()).removeStaging().map(client::perform);
      return StepResult.Blocked.unhealthy(InPlaceReason.OPLOG_NOT_RESTARTED.with(obstacle.get()));
    }
    client.keep(oplogs.in(Progress.DONE));
    return save(
        state,
        SwitchPods.obstacle(unfinished)
            .map(InPlaceReason.MEMBER_LEFT_BEHIND::with)
            .orElse(InPlaceReason.OPLOGS_RESTARTED.with()));
  }

  private StepResult save(InPlaceState state, StepReason what) {
    return client.perform(InPlaceStep.saving(state, what));
  }

  /** What the last switch means for the consumers of change streams. */
  StepReason summary() {
    return client.oplogs().progress() == Progress.DONE
        ? InPlaceReason.TOKENS_FAIL.with()
        : InPlaceReason.TOKENS_MAY_RESUME.with();
  }
}
