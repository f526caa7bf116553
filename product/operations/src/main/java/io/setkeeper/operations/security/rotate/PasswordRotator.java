package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.PasswordRotation;
import io.setkeeper.core.plan.PasswordStep;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.AnnotationPatch;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.status.problem.RemedyCommands;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** A rotation of the sidecars' password. */
final class PasswordRotator implements Rotator<PasswordEntry.Read, PasswordStep> {
  private final PasswordEntry password;
  private final Optional<String> wanted;
  private final RotationMembers members;
  private final RollingRestart pods;
  private final InstantSource clock;
  private Predicate<String> isDue = _ -> false;
  private boolean hasStored;

  /**
   * @param wanted the new password; empty for a random one
   */
  PasswordRotator(
      PasswordEntry password,
      Optional<String> wanted,
      RotationMembers members,
      StatefulSetPatches patches,
      InstantSource clock) {
    this.password = password;
    this.wanted = wanted;
    this.members = members;
    this.pods = new RollingRestart(patches, Annotations.PASSWORD_MARK);
    this.clock = clock;
  }

  @Override
  public PasswordEntry.Read read(ObservedSet set) {
    return password.read();
  }

  @Override
  public Lockstep<PasswordStep> order() {
    return PasswordRotation.ORDER;
  }

  @Override
  public boolean shutsOthersOut(List<PasswordStep> left) {
    return false;
  }

  @Override
  public boolean hasBegun(PasswordEntry.Read now, ObservedSet set) {
    // No password is due yet, so only an earlier rotation has steps left.
    return pods.isInProgress(set)
        || now.next().isPresent()
        || (!left(now, set).isEmpty() && !PasswordEntry.isNewer(set.statefulSet(), now.mark()));
  }

  @Override
  public Start start(PasswordEntry.Read now, ObservedSet set) {
    boolean hasBegun = hasBegun(now, set);
    isDue = SecretRotation.isDue(wanted, hasBegun, now.present());
    return hasBegun
        ? new Start(true, List.of(RotationReason.PASSWORD_BEGUN.with()), Optional.empty())
        : new Start(
            false,
            List.of(),
            Optional.of(RotationReason.PASSWORD_IN_USE.with())
                .filter(_ -> left(now, set).isEmpty()));
  }

  @Override
  public List<PasswordStep> left(PasswordEntry.Read now, ObservedSet set) {
    if (set.isRouter()) {
      return List.of(); // routers have no sidecar
    }
    boolean areStartedWithIt = now.mark().isEmpty() || now.mark().equals(pods.mark(set));
    return PasswordRotation.steps(now.present(), now.next(), areStartedWithIt, isDue);
  }

  @Override
  public Next<PasswordStep> next(SetState set, List<PasswordStep> left) {
    return PasswordRotation.next(set, left, hasStored);
  }

  @Override
  public StepReason describe(PasswordStep step, ObservedSet set) {
    return switch (step) {
      case STORE_NEXT -> RotationReason.STORE_PASSWORD.with(secret());
      case CHANGE_USER -> RotationReason.CHANGE_USER.with(password.user(), secret());
      case REPLACE_PODS -> RollingRestart.describe(set);
    };
  }

  @Override
  public List<StepReason> obstacles(
      PasswordEntry.Read now, PodTemplate template, SecretConsumers others) {
    return SecretOwner.obstacle(now.secret(), RotationReason.PASSWORD_BY_HAND.with()).stream()
        .toList();
  }

  @Override
  public List<StepReason> notes(List<PasswordStep> left, SecretConsumers others) {
    List<String> sharing = others.of(password.entry());
    return sharing.isEmpty() ? List.of() : List.of(RotationReason.PASSWORD_SHARED.with(sharing));
  }

  @Override
  public Optional<StepReason> siteNote(
      List<PasswordStep> left, ObservedSet set, RemedyCommands commands) {
    return Optional.of(
        SiteReason.COPY_PASSWORD.with(
            commands.copyToStandby(secret(), password.entry().key())
                + "\n  "
                + commands.restartStandby(set.name())));
  }

  @Override
  public StepResult apply(PasswordStep step, PasswordEntry.Read now, ObservedSet set) {
    return switch (step) {
      case STORE_NEXT -> {
        now.secret().write(password.nextKey(), wanted.orElseGet(RandomSecrets::password));
        hasStored = true;
        yield new StepResult.Applied(
            RotationReason.PASSWORD_STORED.with(secret(), password.nextKey()));
      }
      case CHANGE_USER -> changeUser(now.secret(), set, now.next().orElseThrow());
      case REPLACE_PODS -> {
        pods.replace(set, now.mark());
        yield new StepResult.Applied(RotationReason.PODS_GET_PASSWORD.with());
      }
    };
  }

  private StepResult changeUser(ObservedSecret stored, ObservedSet set, String next) {
    return switch (members.changePassword(set, password.with(next))) {
      case Outcome.Done _ -> {
        stored.write(
            Map.of(password.entry().key(), Optional.of(next), password.nextKey(), Optional.empty()),
            AnnotationPatch.set(
                Annotations.PASSWORD_MARK,
                clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()));
        yield new StepResult.Applied(RotationReason.USER_CHANGED.with(password.user(), secret()));
      }
      case Outcome.Refused(String why, _) ->
          StepResult.Blocked.refused(
              RotationReason.USER_REFUSED.with(
                  password.user(), password.source(), why, password.nextKey(), secret()));
      case Outcome.Stale(String why) ->
          new StepResult.Waiting(RotationReason.PRIMARY_BUSY.with(why));
      case Outcome.Unknown _ -> new StepResult.Waiting(RotationReason.USER_UNCONFIRMED.with());
    };
  }

  private String secret() {
    return password.entry().secret();
  }

  @Override
  public StepReason reached() {
    return RotationReason.PASSWORD_ROTATED.with(password.user());
  }

  @Override
  public List<SecretEntry> entries() {
    return List.of(password.entry());
  }
}
