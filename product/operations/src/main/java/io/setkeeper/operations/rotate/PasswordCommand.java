package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.PasswordStep;
import io.setkeeper.core.reconcile.Outcome;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.Credentials;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.OldRollOutChecks;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What {@code setkeeper rotate password} does with one set, and what it tells.
 *
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record PasswordCommand(RotationTarget target, Duration patience, Consumer<String> out) {
  /**
   * Replaces the sidecars' password.
   *
   * @param wanted the new password; empty to make one
   */
  public void rotate(Optional<String> wanted, boolean dryRun) throws InterruptedException {
    PodTemplate template = target.template();
    PasswordEntry password = PasswordEntry.of(target.kube(), target.namespace(), template);
    MongodAccess given = Access.at(target.place(), target.set(), Environment.ofProcess());
    // The sidecars' own user gets another password meanwhile.
    Optional<Credentials> login =
        given.credentials().filter(it -> !it.user().equals(password.user()));
    Optional<KeyFileEntry> file =
        login.isPresent()
            ? Optional.empty()
            : Optional.of(KeyFileEntry.of(target.kube(), target.namespace(), template));
    try (MemberTlsCredentials tls =
            MemberTlsCredentials.of(target, template, new MongodAccess(login, given.tls()));
        RotationClient members =
            new RotationClient(
                target,
                () ->
                    new MongodAccess(
                        login.or(() -> file.map(it -> it.read().login())), tls.now()))) {
      ObservedSet now = members.look();
      RotationTarget.checkReal(now);
      PasswordEntry.Read read = password.read();
      boolean hasBegun =
          members.isEnding(now, PasswordEntry.MARK)
              || !PasswordRotator.left(read, now, _ -> false).isEmpty();
      Predicate<String> isDue = RotationTarget.isDue(wanted, hasBegun, read.present());
      List<PasswordStep> steps = PasswordRotator.left(read, now, isDue);
      if (steps.isEmpty() && !hasBegun) {
        out.accept("There is nothing to do: the sidecars use this password already");
        return;
      }
      if (hasBegun) {
        out.accept("A rotation of the password has begun already. This command finishes it");
      }
      PlanText plan = plan(steps, members, now, template, read.secret(), password);
      if (dryRun) {
        plan.tell(out);
        return;
      }
      plan.check(out);
      target.checkHealthy(
          now,
          hasBegun,
          file.map(KeyFileEntry::whenUnhealthy).orElse(RotationTarget.WHEN_UNHEALTHY));
      new OldRunner(members::look, Pace.of(patience), out)
          .run(
              new PasswordRotator(
                  password,
                  isDue,
                  () -> wanted.orElseGet(NewPassword::random),
                  (set, next) -> changeUser(members, set, next),
                  members.replacer(),
                  InstantSource.system()));
      out.accept("The sidecars log in as %s with the new password".formatted(password.user()));
      out.accept(target.kept(password.entry()));
    }
  }

  private static Outcome changeUser(RotationClient members, ObservedSet set, Credentials next) {
    return set.snapshot()
        .selfPod()
        .flatMap(
            primary ->
                members
                    .now()
                    .observer()
                    .send(
                        primary,
                        (mongods, at) ->
                            Optional.of(mongods.changePassword(at, next))
                                .filter(outcome -> !(outcome instanceof Outcome.Unknown))))
        .orElseGet(() -> new Outcome.Unknown("The primary has not confirmed the new password"));
  }

  private PlanText plan(
      List<PasswordStep> steps,
      RotationClient members,
      ObservedSet now,
      PodTemplate template,
      SetSecret stored,
      PasswordEntry password) {
    List<String> obstacles = new ArrayList<>(OldRollOutChecks.obstacles(now, template));
    SecretOwner.obstacle(stored, PasswordEntry.BY_HAND).ifPresent(obstacles::add);
    List<String> notes = new ArrayList<>(members.now().oldWarnings(now));
    List<String> readers = target.otherReaders().of(password.entry());
    if (!readers.isEmpty()) {
      notes.add(
          "%s use this password, too, and can't log in with the former one: restart them as soon as the user has the new one"
              .formatted(String.join(", ", readers)));
    }
    String secret = password.entry().secret();
    return new PlanText(
        steps.stream()
            .map(
                step ->
                    switch (step) {
                      case STORE_NEXT ->
                          "Write the next password into Secret %s, beside the present one"
                              .formatted(secret);
                      case CHANGE_USER ->
                          "Give the user %s the next password, and make it the present one in Secret %s. The sidecars go on with the key file"
                              .formatted(password.user(), secret);
                      case REPLACE_PODS -> members.replacement(now);
                    })
            .toList(),
        obstacles,
        notes);
  }
}
