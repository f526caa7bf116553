package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.storage.Recreation;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replacement of a StatefulSet by one with other claim templates, as {@link Recreation} plans
 * it. The pods stay.
 *
 * <p>Its steps need no StatefulSet, and each one returns the same wait until the last. So a front
 * end's timeout holds for the whole replacement, also if another program creates the old
 * StatefulSet again and again.
 */
final class StatefulSetRecreation {

  private final Kube kube;
  private final Ref statefulSet;
  private final ResizeGoal goal;
  private Phase phase = Phase.FINISHING;

  private enum Phase {
    /**
     * An interrupted call may have left a replacement behind. What it has saved could bring the set
     * back after somebody has deleted it.
     */
    FINISHING,
    REPLACING,
    IDLE
  }

  /** What there is, as the API server has it. */
  private record Seen(
      Optional<ObjectNode> there, Optional<ObjectNode> saved, Recreation.State state) {}

  StatefulSetRecreation(Kube kube, Ref statefulSet, ResizeGoal goal) {
    this.kube = kube;
    this.statefulSet = statefulSet;
    this.goal = goal;
  }

  /** Lets the next steps replace the StatefulSet. */
  StepResult begin() {
    phase = Phase.REPLACING;
    return waiting();
  }

  /** Makes one step; empty if no replacement is in progress. */
  Optional<StepResult> step() {
    if (phase == Phase.IDLE) {
      return Optional.empty();
    }
    try {
      Seen seen = read();
      Recreation.Step step =
          phase == Phase.FINISHING
              ? Recreation.finishing(seen.state())
              : Recreation.next(seen.state());
      apply(step, seen);
      return result(step, seen);
    } catch (ApiException | CommandException e) {
      if (!mayWorkLater(e) && isThere()) {
        throw e;
      }
      return Optional.of(
          e instanceof ApiException refusal && refusal.isConflict()
              ? waiting()
              : new StepResult.Waiting(
                  VolumeReason.REPLACEMENT_FAILS.with(
                      String.valueOf(e.getMessage()), saved().howToCreate())));
    }
  }

  private Optional<StepResult> result(Recreation.Step step, Seen seen) {
    return switch (step) {
      case SAVE, RELEASE_PVCS, DELETE, AWAIT_END, CREATE -> Optional.of(waiting());
      case LOST -> Optional.of(StepResult.Blocked.refused(VolumeReason.STATEFUL_SET_LOST.with()));
      case FORGET, DONE -> {
        boolean isNews = step == Recreation.Step.FORGET || phase == Phase.REPLACING;
        phase = Phase.IDLE;
        yield seen.there()
            .filter(_ -> isNews)
            .map(
                live -> new StepResult.Applied(VolumeReason.REPLACED.with(goal.of(live).asFact())));
      }
    };
  }

  private StepResult waiting() {
    return new StepResult.Waiting(VolumeReason.NOT_REPLACED.with(saved().howToCreate()));
  }

  private static boolean mayWorkLater(RuntimeException e) {
    return e instanceof ApiException refusal && refusal.isTransient();
  }

  /**
   * Whether the StatefulSet certainly exists, and stays. Otherwise no error may end the operation.
   */
  private boolean isThere() {
    try {
      return kube.find(statefulSet).filter(live -> !Json.terminating(live)).isPresent();
    } catch (ApiException | CommandException unknown) {
      return false;
    }
  }

  private void apply(Recreation.Step step, Seen seen) {
    switch (step) {
      case SAVE -> {
        ObjectNode next = successor(seen.there().orElseThrow());
        askToCreate(next);
        saved().save(next);
      }
      case RELEASE_PVCS -> release(seen.there().orElseThrow());
      case DELETE -> delete(seen.there().orElseThrow(), seen.saved().orElseThrow());
      case CREATE -> saved().create(seen.saved().orElseThrow());
      case FORGET -> {
        returnFields(seen.there().orElseThrow(), seen.saved().orElseThrow());
        saved().forget();
      }
      case AWAIT_END, DONE, LOST -> {}
    }
  }

  private Seen read() {
    Optional<ObjectNode> there = kube.find(statefulSet);
    Optional<ObjectNode> saved = saved().read();
    return new Seen(
        there,
        saved,
        new Recreation.State(
            there.isPresent(),
            there.filter(Json::terminating).isPresent(),
            there.filter(live -> goal.of(live).isIn(live)).isPresent(),
            there.filter(this::ownsPvcs).isPresent(),
            saved
                .map(manifest -> there.filter(live -> !isNext(manifest, live)).isEmpty())
                .map(isNext -> isNext ? Recreation.Saved.CURRENT : Recreation.Saved.OUTDATED)
                .orElse(Recreation.Saved.NOTHING)));
  }

  private boolean isNext(JsonNode manifest, JsonNode live) {
    return NewStatefulSet.same(manifest, successor(live));
  }

  private ObjectNode successor(JsonNode live) {
    return NewStatefulSet.of(live, goal.of(live));
  }

  private SavedStatefulSet saved() {
    return new SavedStatefulSet(kube, statefulSet);
  }

  private boolean ownsPvcs(JsonNode live) {
    return NewStatefulSet.deletesPvcs(live)
        || kube.list(Kind.PERSISTENT_VOLUME_CLAIM, statefulSet.namespace()).stream()
            .anyMatch(new StatefulSetObject(live)::owns);
  }

  /** The controller then takes the StatefulSet from the PVCs' owners. */
  private void release(JsonNode live) {
    if (NewStatefulSet.deletesPvcs(live)) {
      kube.patch(statefulSet, NewStatefulSet.releasing(live));
    }
  }

  /**
   * Deletes the old StatefulSet, after the API server has said again that it would create the new
   * one.
   */
  private void delete(JsonNode live, JsonNode next) {
    askToCreate(next);
    kube.deleteAlone(statefulSet, live);
  }

  /**
   * Asks whether the API server would create the new StatefulSet. The question names another
   * object, because the old one is still there.
   */
  private void askToCreate(JsonNode next) {
    ObjectNode trial = (ObjectNode) next.deepCopy();
    String name = statefulSet.name() + "-trial";
    Json.with(trial, "metadata").put("name", name).remove("managedFields");
    kube.askToCreate(Ref.to(Kind.STATEFUL_SET, statefulSet.namespace(), name), trial);
  }

  /**
   * Gives the fields back to the managers that they had, such as Helm or {@code kubectl apply
   * --server-side}. Otherwise their next change would be in conflict with this client. If the API
   * server does not take that, they have to take the fields over, and nothing else is wrong.
   */
  private void returnFields(JsonNode live, JsonNode saved) {
    JsonNode managers = Json.at(saved, "metadata", "managedFields");
    if (managers.isEmpty()) {
      return;
    }
    ObjectNode patch = Kube.patchOf(live);
    Json.with(patch, "metadata").set("managedFields", managers.deepCopy());
    try {
      kube.patch(statefulSet, patch);
    } catch (ApiException e) {
      if (mayWorkLater(e)) {
        throw e;
      }
    }
  }
}
