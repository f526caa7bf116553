package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.Recreation;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.ApiRefusal;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.SavedStatefulSet;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The replacement of a StatefulSet by one with other claim templates, as {@link Recreation} plans
 * it. The pods stay.
 */
record StatefulSetRecreation(Kube kube, Ref statefulSet, WantedVolume wanted, Duration patience) {
  private static final Duration PAUSE = Duration.ofMillis(100);

  /** The code of a request without an answer. It may have been carried out. */
  private static final int NO_ANSWER = 0;

  private static final int TOO_MANY_REQUESTS = 429;

  /** What there is, as the API server has it. */
  private record Seen(
      Optional<ObjectNode> there, Optional<ObjectNode> saved, Recreation.State state) {}

  /**
   * Replaces the StatefulSet completely.
   *
   * @throws Refusal if that does not get on; then the next call continues
   */
  void run() throws InterruptedException {
    Instant end = Instant.now().plus(patience);
    Optional<RuntimeException> failure = Optional.empty();
    while (Instant.now().isBefore(end)) {
      Recreation.Step step = Recreation.Step.AWAIT_END;
      try {
        step = step();
        failure = Optional.empty();
      } catch (ApiRefusal | Refusal e) {
        if (!mayWorkLater(e) && isThere()) {
          throw e;
        }
        failure = Optional.of(e);
      }
      if (step == Recreation.Step.DONE) {
        return;
      }
      if (step == Recreation.Step.LOST) {
        throw new Refusal(
            statefulSet + " no longer exists", "Somebody else has deleted it a moment ago");
      }
      Thread.sleep(PAUSE);
    }
    throw Refusal.notHealthy(
        "%s is not replaced yet%s"
            .formatted(statefulSet, failure.map(e -> ": " + e.getMessage()).orElse("")),
        "Run the same command again. If there is no %s, you can create it, too: %s"
            .formatted(statefulSet, saved().howToCreate()));
  }

  private static boolean mayWorkLater(RuntimeException e) {
    return e instanceof ApiRefusal refusal
        && (refusal.code() == HttpURLConnection.HTTP_CONFLICT
            || refusal.code() == NO_ANSWER
            || refusal.code() == TOO_MANY_REQUESTS
            || refusal.code() >= HttpURLConnection.HTTP_INTERNAL_ERROR);
  }

  /**
   * Whether the StatefulSet certainly exists, and stays. Otherwise no error may end the command
   * before its time is over.
   */
  private boolean isThere() {
    try {
      return kube.find(statefulSet).filter(live -> !Json.terminating(live)).isPresent();
    } catch (ApiRefusal | Refusal unknown) {
      return false;
    }
  }

  /**
   * Ends what an interrupted call has left behind, if the StatefulSet is as wanted. Otherwise the
   * saved one could come back after somebody has deleted the set.
   */
  void finish() {
    if (Recreation.next(look().state()) == Recreation.Step.FORGET) {
      step();
    }
  }

  /** Makes one step, and returns it. */
  Recreation.Step step() {
    Seen seen = look();
    Recreation.Step step = Recreation.next(seen.state());
    switch (step) {
      case SAVE -> {
        ObjectNode next = NewStatefulSet.of(seen.there().orElseThrow(), wanted);
        askToCreate(next);
        saved().save(next);
      }
      case RELEASE_CLAIMS -> release(seen.there().orElseThrow());
      case DELETE -> delete(seen.there().orElseThrow(), seen.saved().orElseThrow());
      case CREATE -> saved().create(seen.saved().orElseThrow());
      case FORGET -> {
        returnFields(seen.there().orElseThrow(), seen.saved().orElseThrow());
        saved().forget();
      }
      case AWAIT_END, DONE, LOST -> {}
    }
    return step;
  }

  private Seen look() {
    Optional<ObjectNode> there = kube.find(statefulSet);
    Optional<ObjectNode> saved = saved().read();
    return new Seen(
        there,
        saved,
        new Recreation.State(
            there.isPresent(),
            there.filter(Json::terminating).isPresent(),
            there.filter(wanted::isIn).isPresent(),
            there.filter(this::ownsClaims).isPresent(),
            saved
                .map(manifest -> there.filter(live -> !isNext(manifest, live)).isEmpty())
                .map(isNext -> isNext ? Recreation.Saved.CURRENT : Recreation.Saved.OUTDATED)
                .orElse(Recreation.Saved.NOTHING)));
  }

  private boolean isNext(JsonNode manifest, JsonNode live) {
    return NewStatefulSet.same(manifest, NewStatefulSet.of(live, wanted));
  }

  private SavedStatefulSet saved() {
    return new SavedStatefulSet(kube, statefulSet);
  }

  private boolean ownsClaims(JsonNode live) {
    return NewStatefulSet.deletesClaims(live)
        || kube.list(Kind.PERSISTENT_VOLUME_CLAIM, statefulSet.namespace()).stream()
            .flatMap(claim -> Fields.objects(claim, "metadata", "ownerReferences").stream())
            .anyMatch(owner -> Json.text(owner, "uid").equals(Json.uid(live)));
  }

  /** The controller then takes the StatefulSet from the claims' owners. */
  private void release(JsonNode live) {
    if (NewStatefulSet.deletesClaims(live)) {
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
   * --server-side}. Otherwise their next change would be in conflict with this command. If the API
   * server does not take that, they have to take the fields over, and nothing else is wrong.
   */
  private void returnFields(JsonNode live, JsonNode saved) {
    JsonNode managers = Json.at(saved, "metadata", "managedFields");
    if (managers.isEmpty()) {
      return;
    }
    ObjectNode patch = Json.object();
    patch
        .putObject("metadata")
        .put("resourceVersion", Json.text(live, "metadata", "resourceVersion"))
        .set("managedFields", managers.deepCopy());
    try {
      kube.patch(statefulSet, patch);
    } catch (ApiRefusal e) {
      if (mayWorkLater(e)) {
        throw e;
      }
    }
  }
}
