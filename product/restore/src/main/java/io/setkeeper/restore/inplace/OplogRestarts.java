package io.setkeeper.restore.inplace;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.restore.InPlacePhase;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.StepResult;
import io.setkeeper.repository.RestoreProtocol;
import io.setkeeper.restore.common.RestoringPod;
import io.setkeeper.restore.inplace.InPlaceState.Side;
import io.setkeeper.restore.inplace.SwitchOplogs.Progress;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The steps that make old resume tokens fail after a switch: see {@link SwitchOplogs}. */
record OplogRestarts(InPlaceClient client, Staging staging, InstantSource clock) {
  /**
   * Records the beginning of a switch with the next save of the state.
   *
   * @throws BlockedException if the restored data can't start yet
   */
  void beforeSwitch(InPlaceState state, Side goal, ObservedRestore seen) {
    SwitchOplogs oplogs = client.oplogs();
    if (goal == Side.PREVIOUS) {
      client.keep(oplogs.reversed());
      return;
    }
    // While the volumes move for the other data, no pod can mount the restored ones.
    boolean lacksPvcs =
        state.phase() == InPlacePhase.RESERVING
            || state.phase() == InPlacePhase.BINDING
            || !pods(state, seen).hasAllPvcs();
    if (lacksPvcs && oplogs.progress() == Progress.INTERRUPTED) {
      throw new BlockedException(InPlaceReason.BACK_UNFINISHED.with());
    }
    if (lacksPvcs) {
      client.keep(oplogs.in(Progress.OMITTED));
    }
  }

  /** The next step while all members are stopped; empty if the switch can continue. */
  Optional<StepResult> whileStopped(InPlaceState state, ObservedRestore seen) {
    SwitchOplogs oplogs = client.oplogs();
    if (state.goal() == Side.RESTORED && oplogs.isWaiting()) {
      client.keep(oplogs.runningAt(client.serverTime().orElseGet(clock::instant)));
      return Optional.of(save(state, InPlaceReason.RESTARTING_OPLOGS.with()));
    }
    if (oplogs.progress() == Progress.RUNNING) {
      return Optional.of(run(state, seen, oplogs));
    }
    return new SpareVolumes(state, seen).removeStaging().map(client::perform);
  }

  /**
   * Without the first member's new oplog, the others would be ahead of their primary. A further
   * member without one is only too stale, and has no vote.
   */
  private StepResult run(InPlaceState state, ObservedRestore seen, SwitchOplogs oplogs) {
    SwitchPods pods = pods(state, seen);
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
    if (!unfinished.stream().allMatch(it -> pods.isStuck(it, wanted, clock.instant()))) {
      return new StepResult.Running(List.of(), InPlaceProcedure.POLL_INTERVAL);
    }
    Optional<StepReason> obstacle = SwitchPods.obstacle(pods.unfinished(first));
    if (obstacle.isPresent()) {
      return StepResult.Blocked.unhealthy(InPlaceReason.OPLOG_NOT_RESTARTED.with(obstacle.get()));
    }
    client.keep(oplogs.in(Progress.DONE));
    return save(
        state,
        SwitchPods.obstacle(unfinished)
            .map(InPlaceReason.MEMBER_LEFT_BEHIND::with)
            .orElse(InPlaceReason.OPLOGS_RESTARTED.with()));
  }

  private SwitchPods pods(InPlaceState state, ObservedRestore seen) {
    return new SwitchPods("oplog", state, Side.RESTORED, seen, client.oplogs().images());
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
