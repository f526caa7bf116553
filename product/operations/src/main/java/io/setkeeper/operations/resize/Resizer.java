package io.setkeeper.operations.resize;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.Resize;
import io.setkeeper.core.plan.ResizeStep;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.SetClient;
import io.setkeeper.remote.Refusal;
import io.setkeeper.status.SetStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A change of the volumes of a set's members.
 *
 * @param anew whether the members move onto new volumes, or else the volumes grow
 * @param patience how long to wait for a set that does not get on
 */
record Resizer(SetClient changed, WantedVolume wanted, boolean anew, Duration patience)
    implements Change {

  /** Reads the volumes. */
  MemberVolumes volumes(ObservedSet set) {
    return new MemberVolumes(
        set,
        wanted,
        changed.kube().list(Kind.PERSISTENT_VOLUME_CLAIM, changed.set().namespace()).stream()
            .collect(toUnmodifiableMap(Json::name, Function.identity())));
  }

  /** The steps that are left. Pure. */
  List<ResizeStep> left(MemberVolumes volumes) {
    boolean fits = wanted.isIn(volumes.set().statefulSet());
    return anew
        ? Resize.renewing(fits, volumes.renewing())
        : Resize.growing(fits, volumes.growing());
  }

  /** A volume also grows while the set is not healthy: a full one may be the reason. */
  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    MemberVolumes volumes = volumes(set);
    List<ResizeStep> left = left(volumes);
    if (!left.isEmpty() && left.getFirst() instanceof ResizeStep.GrowVolume(int ordinal)) {
      return Optional.of(new VolumeGrowth(changed, wanted).proceed(volumes, ordinal));
    }
    return switch (Next.of(set.forPlan(), left)) {
      case Next.Finished<ResizeStep> _ -> Optional.empty();
      case Next.Refuse<ResizeStep> _, Next.DeletePod<ResizeStep> _ -> throw new IllegalStateException();
      case Next.Halt<ResizeStep>(StepReason why) ->
          throw Refusal.notHealthy("The change has stopped: " + why, remedy(set));
      case Next.Wait<ResizeStep>(StepReason why) ->
          Optional.of(revived(volumes).orElse(words(set, "" + why)));
      case Next.Do<ResizeStep>(ResizeStep step) -> Optional.of(begin(step, volumes));
    };
  }

  private Optional<String> revived(MemberVolumes volumes) {
    return volumes.renewing().stream()
        .flatMap(volume -> renewal().revive(volumes, volume.ordinal()).stream())
        .findFirst();
  }

  private String begin(ResizeStep step, MemberVolumes volumes) throws InterruptedException {
    return switch (step) {
      case ResizeStep.GrowVolume(int ordinal) ->
          new VolumeGrowth(changed, wanted).proceed(volumes, ordinal);
      case ResizeStep.ReplaceStatefulSet() -> {
        new StatefulSetRecreation(changed.kube(), changed.statefulSet(), wanted, patience).run();
        yield "Replaced %s by one whose new volumes have %s. Its pods stay"
            .formatted(changed.statefulSet(), wanted);
      }
      case ResizeStep.TakeVote(int ordinal) -> {
        check(volumes, ordinal);
        yield renewal().takeVote(volumes, ordinal);
      }
      case ResizeStep.RenewVolume(int ordinal) -> {
        check(volumes, ordinal);
        yield renewal().renew(volumes, ordinal);
      }
      case ResizeStep.ReturnVote(int ordinal) -> renewal().returnVote(volumes, ordinal);
    };
  }

  /** Somebody may have changed the votes since the command began. */
  private static void check(MemberVolumes volumes, int ordinal) {
    new Votes(volumes)
        .obstacleTo(ordinal)
        .ifPresent(
            obstacle -> {
              throw obstacle;
            });
  }

  private VolumeRenewal renewal() {
    return new VolumeRenewal(changed.patches(), wanted);
  }

  /**
   * What the set waits for. An initial sync may take hours, and nothing tells how far it is. So the
   * text has the time that it has taken, and changes before the patience is over.
   */
  private String words(ObservedSet set, String why) {
    return set.status().members().stream()
        .filter(member -> member.state().equals(MemberState.STARTUP2.name()))
        .flatMap(member -> member.pod().stream())
        .findFirst()
        .map(pod -> "  %s copies its data from the others%s".formatted(pod, since(pod)))
        .orElse("  " + why);
  }

  private String since(String pod) {
    return changed.pods().stream()
        .filter(object -> Json.name(object).equals(pod))
        .map(object -> Instant.parse(Json.text(object, "metadata", "creationTimestamp")))
        .map(created -> Times.soFar(Duration.between(created, Instant.now()), patience))
        .map(", for %s by now"::formatted)
        .findFirst()
        .orElse("");
  }

  @Override
  public String remedy(ObservedSet set) {
    SetStatus status = set.status();
    String cause = status.healthy() ? "" : "Read more: setkeeper status. ";
    return cause + RUN_AGAIN;
  }
}
