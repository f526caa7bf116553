package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.KeyStep;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.OldRunner;
import io.setkeeper.operations.Pace;
import io.setkeeper.operations.OldRollOutChecks;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * What {@code setkeeper rotate key-file} does with one set, and what it tells.
 *
 * @param patience how long to wait for a set that does not get on
 * @param out receives lines for the user
 */
public record KeyFileCommand(RotationTarget target, Duration patience, Consumer<String> out) {
  /**
   * Replaces the key by which the members log in to each other.
   *
   * @param own a file with the new key; empty to make one
   */
  public void rotate(Optional<Path> own, boolean dryRun) throws InterruptedException {
    Optional<String> wanted = own.map(NewKey::read);
    PodTemplate template = target.template();
    KeyFileEntry file = KeyFileEntry.of(target.kube(), target.namespace(), template);
    MongodAccess given =
        new MongodAccess(
            Optional.empty(),
            Access.at(target.place(), target.set(), Environment.ofProcess()).tls());
    try (MemberTlsCredentials tls = MemberTlsCredentials.of(target, template, given);
        RotationClient members =
            new RotationClient(
                target, () -> new MongodAccess(Optional.of(file.read().login()), tls.now()))) {
      ObservedSet now = members.look();
      RotationTarget.checkReal(now);
      KeyFileEntry.Read read = file.read();
      boolean hasBegun =
          members.isEnding(now, KeyRotator.MARK)
              || !KeyRotator.left(read.keys(), now, _ -> false).isEmpty();
      Predicate<String> isDue = RotationTarget.isDue(wanted, hasBegun, read.keys().newest());
      List<KeyStep> steps = KeyRotator.left(read.keys(), now, isDue);
      if (steps.isEmpty() && !hasBegun) {
        out.accept("There is nothing to do: the members use this key already");
        return;
      }
      if (hasBegun) {
        out.accept("A rotation of the key has begun already. This command finishes it");
      }
      PlanText plan = plan(steps, members, now, template, read.secret(), file.entry());
      if (dryRun) {
        plan.tell(out);
        return;
      }
      plan.check(out);
      target.checkHealthy(now, hasBegun, file.whenUnhealthy());
      new OldRunner(members::look, Pace.of(patience), out)
          .run(
              new KeyRotator(
                  file, isDue, () -> wanted.orElseGet(NewKey::random), members.replacer()));
      out.accept(
          "The members of %s log in to each other with the new key"
              .formatted(target.set().setName()));
      out.accept(target.kept(file.entry()));
    }
  }

  private PlanText plan(
      List<KeyStep> steps,
      RotationClient members,
      ObservedSet now,
      PodTemplate template,
      SetSecret secret,
      SecretEntry entry) {
    List<String> obstacles = new ArrayList<>(OldRollOutChecks.obstacles(now, template));
    SecretOwner.obstacle(secret, KeyFileEntry.BY_HAND).ifPresent(obstacles::add);
    List<String> sharing = target.otherReaders().asKeyFile(entry);
    if (!sharing.isEmpty()) {
      obstacles.add(
          "%s use the same key file, and would lose the connection: give this set a Secret of its own, or rotate the key of all of them by hand"
              .formatted(String.join(", ", sharing)));
    }
    if (template.member().filter(it -> it.has("--shardsvr", "--configsvr")).isPresent()) {
      obstacles.add(
          "the set belongs to a sharded cluster, whose sets and mongos share the key: rotate it for all of them at once, by hand (docs/day-two.md, Rotate the key file)");
    }
    return new PlanText(
        steps.stream()
            .map(
                step ->
                    switch (step) {
                      case ADD_KEY ->
                          "Write a new key into Secret %s, after the present one"
                              .formatted(entry.secret());
                      case REPLACE_PODS -> members.replacement(now);
                      case REMOVE_FORMER_KEY ->
                          "Remove the former key from Secret " + entry.secret();
                    })
            .toList(),
        obstacles,
        members.now().oldWarnings(now));
  }
}
