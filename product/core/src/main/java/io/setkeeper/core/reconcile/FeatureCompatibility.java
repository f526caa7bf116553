package io.setkeeper.core.reconcile;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.KubectlCommands;
import io.setkeeper.core.decision.Reason;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.core.state.MongodContainer;
import io.setkeeper.core.state.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The rule that raises the featureCompatibilityVersion (FCV) after an upgrade, if an annotation
 * asks for it.
 *
 * <p>The FCV is in the data, and every member replicates it. A mongod of the former release ends
 * when it receives the new FCV, and does not start on such data again (manual:
 * command/setFeatureCompatibilityVersion). So raising it is the point of no return of an upgrade:
 *
 * <pre>
 *   {0* 1 2} run 6.0, and the FCV is 5.0    → the FCV is 6.0
 *   {0* 1} run 6.0, 2 still runs 5.0        → wait, or 2 would end for good
 * </pre>
 *
 * <p>That all members are healthy does not show which release they run. Two pods whose containers
 * have the same image do run the same one. So the FCV is raised only if each member is a pod with
 * the primary's image, and none of them terminates. This is read from the API server itself,
 * because a cache may still have the pods from before a rolling update.
 *
 * <p>The members of a standby must each report the release in this pass. A site that is missing
 * since a promotion counts too: with the former release it could not connect, and would never learn
 * that it has lost its role. The set stays converged meanwhile, so a lost standby blocks nothing
 * else.
 *
 * <p>A sharded cluster has one FCV, which mongos sets when every process runs the new release. A
 * shard or a config server also accepts the command directly, and then the writes of a mongos of
 * the former release hang (measured). The sidecar sees only its own set, so it refuses the request.
 *
 * <p>The sidecar never lowers the FCV: mongod may have to drop data for that.
 */
record FeatureCompatibility(PrimaryView view, Compatibility now) {
  private static final String RULE = "feature-compatibility";

  /** What to do about a request for the FCV. Only asked when the set is whole. */
  static Optional<Decision> ordered(PrimaryView view, Instant time) {
    return view.own()
        .compatibility()
        .flatMap(now ->
            new FeatureCompatibility(view, now)
                .decide(view.wanted().annotations().compatibility(), time));
  }

  /** How a person can raise the FCV, if it is that of a former release. */
  static Optional<Decision> advice(PrimaryView view) {
    return view.own()
        .compatibility()
        .filter(now -> !now.isAt(now.release()))
        .filter(now -> now.features().compareTo(now.release()) <= 0)
        .filter(now ->
            !(view.wanted().annotations().compatibility() instanceof CompatibilityRequest.After))
        .map(now -> new FeatureCompatibility(view, now).advice());
  }

  private Optional<Decision> decide(CompatibilityRequest order, Instant time) {
    return switch (order) {
      case CompatibilityRequest.Unasked unasked -> Optional.empty();
      case CompatibilityRequest.Exactly(MongoVersion wanted) when now.isAt(wanted) ->
          Optional.empty();
      case CompatibilityRequest.Exactly exactly when now.sharded() ->
          Optional.of(refuseInCluster());
      case CompatibilityRequest.Exactly(MongoVersion wanted) when wanted.equals(now.release()) ->
          Optional.of(raise());
      case CompatibilityRequest.Exactly(MongoVersion wanted)
          when wanted.compareTo(now.release()) > 0 ->
          Optional.of(
              rests("%s asks for %s".formatted(Annotations.COMPATIBILITY, wanted), early()));
      case CompatibilityRequest.Exactly(MongoVersion wanted) -> Optional.of(refuse(wanted));
      case CompatibilityRequest.After after when now.isAt(now.release()) -> Optional.empty();
      case CompatibilityRequest.After after when now.sharded() -> Optional.of(refuseInCluster());
      case CompatibilityRequest.After(var duration) ->
          view.snapshot().pods().stream()
                  .flatMap(pod -> pod.mongod().stream())
                  .allMatch(mongod -> !mongod.since().plus(duration).isAfter(time))
              ? Optional.of(raise())
              : Optional.empty();
    };
  }

  private String early() {
    return "the members run MongoDB %s; the sidecar raises the version when they are upgraded"
        .formatted(now.release());
  }

  private Decision raise() {
    String what = "%s the feature compatibility version %s".formatted("%s", now.release());
    if (view.sites().filter(it -> !runRelease(it.other())).isPresent()) {
      return rests(
          "the feature compatibility version waits for the standby",
          "it is set when all members of the standby report MongoDB " + now.release());
    }
    Optional<String> obstacle = obstacle();
    if (obstacle.isPresent()) {
      return new Decision.Wait(Reason.of(RULE, what.formatted("Waiting to set"), obstacle.get()));
    }
    Reason reason =
        Reason.of(
            RULE,
            what.formatted("Setting"),
            "%s asks for it, and all members run MongoDB %s"
                .formatted(Annotations.COMPATIBILITY, now.release()));
    return view.wanted().fresh()
        ? new Decision.Act(new Action.RaiseCompatibility(now.release()), reason)
        : new Decision.ReadAgain(reason);
  }

  private boolean runRelease(List<Member> standby) {
    return !standby.isEmpty()
        && standby.stream()
            .allMatch(it ->
                view.snapshot().sources().get(it.host()) instanceof Mongod.InSet in
                    && in.compatibility()
                        .filter(its -> its.release().opens(now.release()))
                        .isPresent());
  }

  /** Why some member may run another release than the primary. */
  private Optional<String> obstacle() {
    Optional<String> image = image(view.snapshot().selfPod());
    if (image.isEmpty()) {
      return Optional.of("the image of the primary's container is not known");
    }
    for (Member member : view.config().without(view::isOfOtherSite).members()) {
      Optional<Pod> pod = view.snapshot().pod(member.host());
      if (pod.isEmpty()) {
        return Optional.of(
            ("%s is not a pod of this StatefulSet, so its MongoDB version is not known; when it"
                    + " runs %s, too, run on the primary: %s")
                .formatted(member.host(), now.release(), now.raiseCommand()));
      }
      if (pod.get().terminating()) {
        return Optional.of("%s is terminating".formatted(pod.get().name()));
      }
      if (!image(pod).equals(image)) {
        return Optional.of(
            ("%s runs a different image than %s, so its MongoDB version may differ; if their tag"
                    + " moves, as mongo:8.0 does, give all pods one version, such as mongo:8.0.4")
                .formatted(pod.get().name(), view.snapshot().self()));
      }
    }
    return Optional.empty();
  }

  private static Optional<String> image(Optional<Pod> pod) {
    return pod.flatMap(Pod::mongod).map(MongodContainer::image);
  }

  private Decision advice() {
    return rests(
        "the feature compatibility version is still " + now.features(),
        ("the members run MongoDB %s; until you raise the version, you can downgrade to %s, but"
                + " not upgrade to the next major version; to raise it: %s")
            .formatted(now.release(), now.features(), how()));
  }

  private String how() {
    if (now.sharded()) {
      return "a new shard gets it when it is added; otherwise, " + now.raiseThroughMongos();
    }
    return view.otherMembers().stream().allMatch(view::isOfOtherSite)
        ? KubectlCommands.annotate(
            view.wanted(), Annotations.COMPATIBILITY, now.release().toString())
        : "when all members run %s, run on the primary: %s"
            .formatted(now.release(), now.raiseCommand());
  }

  private static Decision rests(String but, String why) {
    return new Decision.Converged(Reason.of(RULE, "Nothing to do, but " + but, why));
  }

  private Decision refuse(MongoVersion wanted) {
    return new Decision.Refuse(
        Reason.of(
            RULE,
            "Not setting the feature compatibility version " + wanted,
            "the members run MongoDB %s, and the version is %s; the sidecar never lowers it, because mongod may have to drop data for that; remove the annotation %s, or set it to %s"
                .formatted(
                    now.release(), now.features(), Annotations.COMPATIBILITY, now.release())));
  }

  private Decision refuseInCluster() {
    return new Decision.Refuse(
        Reason.of(
            RULE,
            "Not setting the feature compatibility version",
            "the set belongs to a sharded cluster, which has one version for all its sets; remove the annotation %s; %s"
                .formatted(Annotations.COMPATIBILITY, now.raiseThroughMongos())));
  }
}
