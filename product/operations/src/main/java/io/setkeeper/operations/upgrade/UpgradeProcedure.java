package io.setkeeper.operations.upgrade;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.Upgrade;
import io.setkeeper.core.plan.UpgradePlanReason;
import io.setkeeper.core.plan.UpgradeStep;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationReason;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.Plan;
import io.setkeeper.engine.SetProcedure;
import io.setkeeper.engine.SideEffects;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StepResult;
import io.setkeeper.engine.standby.SiteProgress;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.version.ImagePublisher;
import io.setkeeper.observe.PeerRequirement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The procedure that carries out an {@link Upgrade}. */
final class UpgradeProcedure implements SetProcedure {
  private final UpgradeClient client;
  private final UpgradeRequest request;
  private final OtherSite otherSite;
  private Optional<TargetVersion> target;
  private boolean isChecked;

  UpgradeProcedure(UpgradeClient client, UpgradeRequest request) {
    this(client, request, OtherSite.throughSidecars(client.patches().kube()));
  }

  UpgradeProcedure(UpgradeClient client, UpgradeRequest request, OtherSite otherSite) {
    this.otherSite = otherSite;
    this.client = client;
    this.request = request;
    this.target = request.target();
  }

  @Override
  public ObservedSet read() {
    return client.reader().get();
  }

  @Override
  public Plan plan(ObservedSet set) {
    check(set);
    Compatibility now = versions(set);
    List<UpgradeStep> left = upgrade(set).left(set.forPlan());
    List<Lockstep.Turn<UpgradeStep>> turns = turns(left);
    List<StepReason> state = new ArrayList<>();
    state.add(UpgradeReason.PRESENT_RELEASE.with(now.release(), now.features()));
    state.addAll(targetWarnings(turns, List.of(set)));
    List<StepReason> closing =
        new ArrayList<>(client.images().announcement(images(turns, List.of(set))));
    if (left.isEmpty()) {
      closing.add(OperationReason.NOTHING_TO_DO.with());
    }
    closing.add(UpgradeReason.STOPS_AT_FAILURE.with());
    return new Plan(state, describe(turns, List.of(set)), List.of(), List.of(), closing);
  }

  private static List<Lockstep.Turn<UpgradeStep>> turns(List<UpgradeStep> left) {
    return left.stream().map(it -> new Lockstep.Turn<>(0, it)).toList();
  }

  /** The warnings belong to a plan's state, which is printed before any change. */
  List<StepReason> targetWarnings(List<Lockstep.Turn<UpgradeStep>> left, List<ObservedSet> parts) {
    List<ImageCheck.Wanted> images = images(left, parts);
    if (images.isEmpty()) {
      return List.of();
    }
    TargetVersion to = target(parts.getFirst());
    List<StepReason> found = new ArrayList<>(client.unsafe().warnings(to.version(), parts));
    ImageCheck.Wanted last = images.getLast();
    if (to.image().isEmpty()) {
      if (ImageName.isPinned(last.set().image()) && !ImageName.isPinned(last.image())) {
        found.add(UpgradeReason.DIGEST_DROPPED.with(last.set().image(), last.image()));
      }
      ImagePublisher.of(last.image())
          .gap(to.version())
          .ifPresent(it -> found.add(UpgradeReason.UNPUBLISHED_IMAGE.with(last.image(), it)));
    }
    return List.copyOf(found);
  }

  /** Each image follows from the one before it, as it will when the steps are made. */
  List<ImageCheck.Wanted> images(List<Lockstep.Turn<UpgradeStep>> left, List<ObservedSet> parts) {
    List<ImageCheck.Wanted> images = new ArrayList<>();
    Map<String, String> latest = new HashMap<>();
    for (Lockstep.Turn<UpgradeStep> turn : left) {
      if (turn.step() instanceof UpgradeStep.ReplacePods(MongoVersion by)) {
        ObservedSet set = parts.get(turn.part());
        String image = target(set).image(by, latest.getOrDefault(set.name(), set.image()));
        latest.put(set.name(), image);
        images.add(new ImageCheck.Wanted(set, image));
      }
    }
    return images;
  }

  List<Plan.Step> describe(List<Lockstep.Turn<UpgradeStep>> left, List<ObservedSet> parts) {
    List<Plan.Step> steps = new ArrayList<>();
    Iterator<ImageCheck.Wanted> images = images(left, parts).iterator();
    for (Lockstep.Turn<UpgradeStep> turn : left) {
      ObservedSet set = parts.get(turn.part());
      switch (turn.step()) {
        case UpgradeStep.ReplacePods(MongoVersion by) ->
            steps.add(describe(by, images.next().image(), set));
        case UpgradeStep.RaiseFeatures(MongoVersion to) ->
            steps.add(new Plan.Step(UpgradeReason.WILL_RAISE_FEATURES.with(to)));
      }
    }
    return steps;
  }

  private Plan.Step describe(MongoVersion by, String image, ObservedSet set) {
    UpgradeChecks checks = client.preconditions().apply(set);
    return new Plan.Step(
        set.about(UpgradeReason.WILL_REPLACE_PODS.with(set.pods(), image, set.rollOutTime())),
        checks.obstacles(by).stream().map(set::about).toList(),
        Stream.concat(
                Upgrade.delays(set.forPlan(), by).stream(), warnings(checks, by, image).stream())
            .toList());
  }

  private List<StepReason> warnings(UpgradeChecks checks, MongoVersion by, String image) {
    List<StepReason> found = new ArrayList<>(checks.warnings(by));
    if (target(checks.set()).named(by).isEmpty()) {
      checks.guess(image).ifPresent(found::add);
    }
    return found;
  }

  @Override
  public List<StepReason> begin(ObservedSet set) {
    // During a rollout, the primary may step down after the plan was read. The steps wait for that.
    if (!isChecked || set.primary().isPresent()) {
      check(set);
    }
    client.images().deleteLeftovers(List.of(set));
    return List.of();
  }

  private void check(ObservedSet set) {
    if (set.status().mongodb().standIn()) {
      throw new BlockedException(UpgradeReason.STAND_IN.with());
    }
    SiteProgress.require(OperationKind.UPGRADE, set);
    if (set.anyPrimary().isEmpty()) {
      StepReason why = UpgradeReason.NO_PRIMARY.with(set.status().obstacle());
      throw BlockedException.unhealthy(why);
    }
    BlockedException.throwIfPresent(upgrade(set).refusal(set.forPlan()));
    checkWay(set);
    for (UpgradeStep step : upgrade(set).left(set.forPlan())) {
      if (!isChecked && step instanceof UpgradeStep.RaiseFeatures(MongoVersion to)) {
        checkRaise(set, to);
      }
    }
    isChecked = true;
  }

  /** The primary's sidecar checks the standby again before it raises the FCV. */
  private void checkRaise(ObservedSet set, MongoVersion to) {
    if (set.isStandby()) {
      throw new BlockedException(SiteReason.RAISE_ON_ACTIVE.with(to));
    }
    otherSite.require(
        set, PeerRequirement.version(to), it -> SiteReason.STANDBY_NOT_UPGRADED.with(it, to));
  }

  /** Refuses an image for a release that the set will not run. */
  void checkWay(ObservedSet set) {
    MongoVersion running = versions(set).release();
    Optional<MongoVersion> unused = target(set).offTheWay(running);
    if (unused.isPresent()) {
      List<String> way =
          running.upgradePathTo(target(set).release()).stream()
              .map(MongoVersion::toString)
              .toList();
      throw new BlockedException(UpgradeReason.NOT_ON_THE_WAY.with(unused.get(), running, way));
    }
  }

  @Override
  public List<StepReason> sideEffects(ObservedSet set) {
    boolean restarts =
        set.versions().isPresent()
            && upgrade(set).left(set.forPlan()).stream()
                .anyMatch(UpgradeStep.ReplacePods.class::isInstance);
    return restarts ? SideEffects.ofRestarts(List.of(set)) : List.of();
  }

  @Override
  public StepResult step(ObservedSet set) {
    Upgrade upgrade = upgrade(set);
    SetState state = set.forPlan();
    List<UpgradeStep> left = upgrade.left(state);
    return carryOut(
        upgrade.next(state, left),
        set,
        client.patches(),
        step ->
            client
                .images()
                .step(images(turns(left), List.of(set)))
                .orElseGet(() -> apply(step, set)),
        () -> List.of(outcome(set)));
  }

  private StepResult apply(UpgradeStep step, ObservedSet set) {
    return switch (step) {
      case UpgradeStep.ReplacePods(MongoVersion by) -> replacePods(by, set);
      case UpgradeStep.RaiseFeatures(MongoVersion to) -> {
        client
            .patches()
            .annotate(set, AnnotationPatch.set(Annotations.COMPATIBILITY, to.toString()));
        yield new StepResult.Applied(UpgradeReason.RAISING_FEATURES.with(to));
      }
    };
  }

  StepResult replacePods(MongoVersion by, ObservedSet set) {
    String image = target(set).image(by, set.image());
    if (image.equals(set.image())) {
      return StepResult.Blocked.refused(
          UpgradeReason.WRONG_IMAGE.with(image, versions(set).release(), by));
    }
    UpgradeChecks checks = client.preconditions().apply(set);
    List<StepReason> obstacles = checks.obstacles(by);
    if (!obstacles.isEmpty()) {
      return StepResult.Blocked.before(obstacles, it -> UpgradeReason.CANT_REPLACE.with(by, it));
    }
    request.provide().accept(by, target(set));
    AnnotationPatch notes = UpgradeAnnotations.of(set);
    boolean hasEarlierRequest =
        set.annotation(Annotations.COMPATIBILITY)
            .flatMap(MongoVersion::parse)
            .filter(it -> it.compareTo(by) < 0)
            .isPresent();
    if (set.view().cluster().isPresent() || (set.sites().isPresent() && hasEarlierRequest)) {
      // An earlier request would contradict the next FCV, which mongos or the other site may set.
      notes = notes.and(AnnotationPatch.remove(Annotations.COMPATIBILITY));
    }
    client.patches().replacePods(set, set.imagePatch(image), notes);
    return new StepResult.Applied(
        UpgradeReason.REPLACING_PODS.with(image), warnings(checks, by, image));
  }

  private StepReason outcome(ObservedSet set) {
    Compatibility now = versions(set);
    if (now.isAt(now.release())) {
      return UpgradeReason.FINISHED.with(now.release());
    }
    if (set.isStandby()) {
      return SiteReason.STANDBY_UPGRADED.with(now.release());
    }
    return now.sharded()
        ? UpgradeReason.UNFINISHED_SHARD.with(now.release(), now.raiseThroughMongos())
        : UpgradeReason.UNFINISHED.with(now.release());
  }

  /** The way back gives the pods the former image, and removes its note only in the end. */
  @Override
  public int progress(ObservedSet set) {
    Optional<String> present = Optional.of(set.image());
    boolean isBack = UpgradeAnnotations.image(set).equals(present);
    // An image without a version is noted with one, and that may be the wanted image itself.
    return isBack && !target(set).exactImage(set.image()).equals(present) ? 0 : 1;
  }

  @Override
  public List<StepReason> advice(ObservedSet set) {
    if (set.forPlan().rollOut().isEmpty()
        && set.annotation(Annotations.COMPATIBILITY).isPresent()) {
      return List.of(UpgradeReason.SIDECAR_RAISES.with(Annotations.COMPATIBILITY));
    }
    StepReason again = OperationReason.RUN_AGAIN.with();
    return List.of(
        UpgradeAnnotations.image(set).isPresent() ? UpgradeReason.OR_RETURN.with(again) : again);
  }

  private Upgrade upgrade(ObservedSet set) {
    return new Upgrade(
        target(set).release(),
        request.finish(),
        target(set).exactImage(set.image()).filter(it -> !it.equals(set.image())).isPresent(),
        set.annotation(Annotations.COMPATIBILITY),
        set.status().keeper().decision());
  }

  /** If the user names no target, it is the release that runs at the first read. */
  private TargetVersion target(ObservedSet set) {
    if (target.isEmpty()) {
      MongoVersion release = versions(set).release();
      target =
          Optional.of(new TargetVersion(release, release.toString(), Optional.of(set.image())));
    }
    return target.orElseThrow();
  }

  static Compatibility versions(ObservedSet set) {
    return set.versions()
        .orElseThrow(() -> new BlockedException(UpgradePlanReason.RELEASE_UNKNOWN.with()));
  }

  @Override
  public boolean abort() {
    client.images().close();
    return true;
  }

  @Override
  public void close() {
    client.closer().run();
  }
}
