package io.setkeeper.operations.restore;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/** The plan that restores a replica set alone. */
final class SetPlan implements RestorePlan {
  private final Kube kube;
  private final RestoreSource source;
  private final RestoreRequest request;
  private final ZoneId zone;
  private Optional<Original> original = Optional.empty();

  SetPlan(Kube kube, RestoreSource source, RestoreRequest request, ZoneId zone) {
    this.kube = kube;
    this.source = source;
    this.request = request;
    this.zone = zone;
  }

  @Override
  public List<StepReason> check() throws InterruptedException {
    original = Optional.of(source.read());
    RestoreChecks checks = new RestoreChecks(kube, source.set(), original.get(), request);
    checks.checkNotSharded();
    return checks.pass();
  }

  @Override
  public Optional<Chosen> choose(Instant asked, Instant now) throws InterruptedException {
    RestoreWindows windows = new RestoreWindows(source.archive(), asked, now, zone);
    Optional<StepReason> whichSet = windows.whichSet(request);
    return windows
        .choose(request.to())
        .map(
            point ->
                RestoreManifests.of(source.set(), original.orElseThrow(), request, point, zone))
        .map(
            objects -> new RestoredPart(kube, source.set(), objects, request, source.credentials()))
        .map(part -> new Chosen(whichSet, List.of(part)));
  }

  @Override
  public MongoSet subject() {
    return source.set();
  }
}
