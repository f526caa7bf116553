package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.PasswordRotation;
import io.setkeeper.core.plan.PasswordStep;
import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.mongodb.Credentials;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.PlannedChange;
import io.setkeeper.remote.Refusal;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A rotation of the sidecars' password. */
final class PasswordRotator implements Change {
  private final PasswordEntry password;
  private final Predicate<String> isDue;
  private final Supplier<String> newPassword;
  private final BiFunction<ObservedSet, Credentials, Outcome> changeUser;
  private final Replacer pods;
  private final InstantSource clock;
  private boolean stored;

  /**
   * @param isDue whether a password is to be replaced
   * @param newPassword makes the one that replaces it
   * @param changeUser gives the user a password, on the primary
   */
  PasswordRotator(
      PasswordEntry password,
      Predicate<String> isDue,
      Supplier<String> newPassword,
      BiFunction<ObservedSet, Credentials, Outcome> changeUser,
      Replacer pods,
      InstantSource clock) {
    this.password = password;
    this.isDue = isDue;
    this.newPassword = newPassword;
    this.changeUser = changeUser;
    this.pods = pods;
    this.clock = clock;
  }

  /** The steps that are left. */
  static List<PasswordStep> left(PasswordEntry.Read now, ObservedSet set, Predicate<String> isDue) {
    boolean areStartedWithIt =
        now.mark().isEmpty() || now.mark().equals(Replacer.mark(set, PasswordEntry.MARK));
    return PasswordRotation.steps(now.present(), now.next(), areStartedWithIt, isDue);
  }

  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    Optional<String> stuck = pods.stuck().replaceIfOutdated(set);
    return stuck.isPresent() ? stuck : new Round(password.read()).proceed(set);
  }

  @Override
  public String remedy(ObservedSet set) {
    return RUN_AGAIN;
  }

  /** One look at the Secret, and the step that follows from it. */
  private final class Round implements PlannedChange<PasswordStep> {
    private final PasswordEntry.Read now;

    Round(PasswordEntry.Read now) {
      this.now = now;
    }

    @Override
    public List<PasswordStep> left(ObservedSet set) {
      return PasswordRotator.left(now, set, isDue);
    }

    @Override
    public String begin(PasswordStep step, ObservedSet set) {
      return switch (step) {
        case STORE_NEXT -> {
          store();
          yield "Wrote the next password into Secret %s (%s)"
              .formatted(now.secret().name(), password.nextKey());
        }
        case CHANGE_USER -> changeUser(set, now.next().orElseThrow());
        case REPLACE_PODS -> {
          pods.replace(set, PasswordEntry.MARK, now.mark());
          yield "Replacing the pods, one by one, so that each sidecar reads the new password";
        }
      };
    }

    private void store() {
      if (stored) {
        throw new Refusal(
            "Somebody else has rotated the password at the same time, to another one",
            "The sidecars use that one. To replace it, run the same command again");
      }
      now.secret().write(Map.of(password.nextKey(), Optional.of(newPassword.get())), Map.of());
      stored = true;
    }

    private String changeUser(ObservedSet set, String next) {
      return switch (changeUser.apply(set, password.with(next))) {
        case Outcome.Done _ -> {
          now.secret()
              .write(
                  Map.of(
                      password.entry().key(),
                      Optional.of(next),
                      password.nextKey(),
                      Optional.empty()),
                  Map.of(
                      PasswordEntry.MARK,
                      clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()));
          yield "Gave the user %s the new password, and made it the present one in Secret %s"
              .formatted(password.user(), now.secret().name());
        }
        case Outcome.Refused(String why) ->
            throw new Refusal(
                "The password of %s@%s can't be changed: %s"
                    .formatted(password.user(), password.source(), why),
                "Nothing has changed but the entry %s of Secret %s, with which the same command goes on"
                    .formatted(password.nextKey(), now.secret().name()));
        case Outcome.Stale(String why) -> "  " + why;
        case Outcome.Unknown(String why) -> "  " + why;
      };
    }

    @Override
    public String remedy(ObservedSet set) {
      return PasswordRotator.this.remedy(set);
    }
  }
}
