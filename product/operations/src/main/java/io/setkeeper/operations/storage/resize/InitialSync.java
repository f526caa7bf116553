package io.setkeeper.operations.storage.resize;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.MemberState;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Pvcs;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.mongodb.StoredData;
import io.setkeeper.status.MemberSync;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The estimate of an initial sync, by which a member gets its data onto a new volume. Pure.
 *
 * @param data what the primary has
 * @param seed whether the member is seeded instead, for which the oplog may be short
 */
public record InitialSync(StoredData data, SeedForecast seed) {

  /** The time of a sync that is in progress is reported in such steps. */
  private static final int REPORTED_MINUTES = 5;

  /** The estimate for the members with these ordinals. */
  public static InitialSync of(StoredData data, ObservedSet set, IntStream ordinals, Instant now) {
    return new InitialSync(
        data,
        SeedForecast.of(set.statefulSet(), set.podObjects(), ordinals, Optional.of(data), now));
  }

  /** The time for one member. */
  public Duration time() {
    return data.initialSyncTime();
  }

  /** The size of the largest of some claim templates. */
  public static Quantity largest(List<? extends JsonNode> templates) {
    return Pvcs.largestRequest(templates).orElse(Quantity.NONE);
  }

  /** What keeps a member from getting its data onto a volume of this size. */
  public List<StepReason> obstacles(Quantity size) {
    List<StepReason> found = new ArrayList<>();
    if (!data.fitsInto(size.bytes())) {
      found.add(VolumeReason.VOLUME_TOO_SMALL.with(Quantity.of(data.bytes()), size));
    }
    if (seed.time().isEmpty()
        && data.oplogWindow().isPositive()
        && data.oplogWindow().compareTo(time()) < 0) {
      found.add(
          VolumeReason.OPLOG_TOO_SHORT.with(data.oplogWindow(), time(), Quantity.of(data.bytes())));
    }
    return List.copyOf(found);
  }

  Stream<StepReason> estimate() {
    Stream<StepReason> copy =
        Stream.of(VolumeReason.SYNC_ESTIMATE.with(Quantity.of(data.bytes()), time()));
    return Stream.concat(seed.note().stream(), copy.filter(_ -> seed.time().isEmpty()));
  }

  /** The wait for a member that is being seeded, or catches up after that; empty if none does. */
  public static Optional<StepResult> seeding(ObservedSet set) {
    return set.status().syncs().stream()
        .filter(MemberSync::isFromBackup)
        .findFirst()
        .map(it -> new StepResult.Waiting(VolumeReason.SEEDING.with(it.text()), true));
  }

  /** The wait for a member that is getting its data; empty if none is. */
  public static Optional<StepResult> inProgress(ObservedSet set, Instant now) {
    return set.status().members().stream()
        .filter(member -> member.state().equals(MemberState.STARTUP2.name()))
        .flatMap(member -> member.pod().stream())
        .flatMap(name -> set.pod(name).stream())
        .findFirst()
        .map(pod -> explained(set, Json.name(pod), Duration.between(Meta.created(pod), now)))
        .or(() -> seeding(set));
  }

  private static StepResult explained(ObservedSet set, String pod, Duration soFar) {
    for (MemberSync sync : set.status().syncs()) {
      if (sync.pod().equals(pod) && !sync.isFromBackup()) {
        return waitFor(pod, soFar)
            .map(it -> VolumeReason.NOT_SEEDED.with(it, sync.report().detail()));
      }
    }
    return waitFor(pod, soFar);
  }

  /** A sync may take hours, and nothing shows how far it is. So the wait has no bound. */
  public static StepResult waitFor(String pod, Duration soFar) {
    long minutes = soFar.toMinutes() / REPORTED_MINUTES * REPORTED_MINUTES;
    return new StepResult.Waiting(
        minutes > 0
            ? VolumeReason.SYNCING_FOR.with(pod, Duration.ofMinutes(minutes))
            : VolumeReason.SYNCING.with(pod),
        true);
  }
}
