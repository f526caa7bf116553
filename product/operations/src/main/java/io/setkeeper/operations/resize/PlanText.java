package io.setkeeper.operations.resize;

import io.setkeeper.core.plan.ResizeStep;
import io.setkeeper.operations.ReplacementTime;
import java.time.Duration;
import java.util.Optional;

/**
 * The words for the steps of a change of volumes. Pure.
 *
 * @param restart how long the replacement of a pod takes, about ({@link ReplacementTime})
 * @param sync the initial sync of a member; empty if its size is not known
 */
record PlanText(MemberVolumes volumes, Duration restart, Optional<InitialSync> sync) {
  /** What a step does. */
  String of(ResizeStep step) {
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) ->
          "Grow the volume of %s from %s to %s, while its member goes on"
              .formatted(
                  volumes.pod(ordinal),
                  volumes.claim(ordinal).map(WantedVolume::requested).orElseThrow(),
                  volumes.wanted().size());
      case ResizeStep.ReplaceStatefulSet() ->
          "Replace the StatefulSet by one whose new volumes have %s, because Kubernetes lets nobody change that field. The pods stay"
              .formatted(volumes.wanted());
      case ResizeStep.TakeVote(int ordinal) ->
          "Take the vote of %s. From then on, no acknowledged write counts on its copy%s"
              .formatted(
                  volumes.pod(ordinal), isPrimary(ordinal) ? "; the primary hands over first" : "");
      case ResizeStep.RenewVolume(int ordinal) ->
          "Delete the volume and the pod of %s, so that both are made anew. %s"
              .formatted(
                  volumes.pod(ordinal),
                  sync.map(it -> "The member copies its data from the others: about " + time(it))
                      .orElse("The member copies its data from the others"));
      case ResizeStep.ReturnVote(int ordinal) ->
          "Give %s its vote back, when it is caught up".formatted(volumes.pod(ordinal));
    };
  }

  private String time(InitialSync it) {
    return Times.words(it.time().plus(restart));
  }

  private boolean isPrimary(int ordinal) {
    return volumes.renewing().stream()
        .anyMatch(volume -> volume.ordinal() == ordinal && volume.primary());
  }
}
