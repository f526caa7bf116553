package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.KeyRotation;
import io.setkeeper.core.plan.KeyStep;
import io.setkeeper.core.plan.Lockstep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OtherSite;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.SiteReason;
import io.setkeeper.engine.StatefulSetPatches;
import io.setkeeper.engine.StepResult;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.observe.PeerRequirement;
import io.setkeeper.status.problem.RemedyCommands;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A rotation of the key by which the members log in to each other. */
final class KeyRotator implements Rotator<KeyFileEntry.Read, KeyStep> {
  private final KeyFileEntry file;
  private final Optional<String> wanted;
  private final RollingRestart pods;
  private Predicate<String> isDue = _ -> false;
  private boolean hasAdded;

  /**
   * @param wanted the new key; empty for a random one
   */
  KeyRotator(KeyFileEntry file, Optional<String> wanted, StatefulSetPatches patches) {
    this.file = file;
    this.wanted = wanted;
    this.pods = new RollingRestart(patches, Annotations.KEY_FILE_MARK);
  }

  @Override
  public KeyFileEntry.Read read(ObservedSet set) {
    return file.read();
  }

  @Override
  public Lockstep<KeyStep> order() {
    return KeyRotation.ORDER;
  }

  @Override
  public boolean shutsOthersOut(List<KeyStep> left) {
    return left.contains(KeyStep.REMOVE_FORMER_KEY);
  }

  @Override
  public boolean hasBegun(KeyFileEntry.Read now, ObservedSet set) {
    // No key is due yet, so only an earlier rotation has steps left.
    return pods.isInProgress(set) || !left(now, set).isEmpty();
  }

  @Override
  public Start start(KeyFileEntry.Read now, ObservedSet set) {
    boolean hasBegun = hasBegun(now, set);
    if (set.isStandby() && !hasBegun && wanted.isEmpty()) {
      throw new BlockedException(SiteReason.BEGIN_ON_ACTIVE.with("key", "rotate key-file"));
    }
    isDue = SecretRotation.isDue(wanted, hasBegun, now.keys().newest());
    return hasBegun
        ? new Start(true, List.of(RotationReason.KEY_BEGUN.with()), Optional.empty())
        : new Start(
            false,
            List.of(),
            Optional.of(RotationReason.KEY_IN_USE.with()).filter(_ -> left(now, set).isEmpty()));
  }

  @Override
  public List<KeyStep> left(KeyFileEntry.Read now, ObservedSet set) {
    return KeyRotation.steps(now.keys(), pods.mark(set), isDue);
  }

  @Override
  public Next<KeyStep> next(SetState set, List<KeyStep> left) {
    return KeyRotation.next(set, left, hasAdded);
  }

  @Override
  public StepReason describe(KeyStep step, ObservedSet set) {
    return switch (step) {
      case ADD_KEY -> RotationReason.ADD_KEY.with(file.entry().secret());
      case REPLACE_PODS -> RollingRestart.describe(set);
      case REMOVE_FORMER_KEY -> RotationReason.REMOVE_KEY.with(file.entry().secret());
    };
  }

  @Override
  public List<StepReason> obstacles(
      KeyFileEntry.Read now, PodTemplate template, SecretConsumers others) {
    List<StepReason> found = new ArrayList<>();
    SecretOwner.obstacle(now.secret(), RotationReason.KEY_BY_HAND.with()).ifPresent(found::add);
    List<String> sharing = others.asKeyFile(file.entry());
    if (!sharing.isEmpty()) {
      found.add(RotationReason.KEY_SHARED.with(sharing));
    }
    if (others.cluster().isEmpty()
        && template.member().filter(it -> it.has("--shardsvr", "--configsvr")).isPresent()) {
      found.add(RotationReason.SHARDED.with());
    }
    return found;
  }

  @Override
  public Optional<StepReason> siteNote(
      List<KeyStep> left, ObservedSet set, RemedyCommands commands) {
    return Optional.of(SiteReason.KEY_ON_BOTH.with()).filter(_ -> shutsOthersOut(left));
  }

  /** The sites always share a key: {@code ab|a → ab|ab → ab|b → b|b}. */
  @Override
  public void checkOtherSite(
      KeyStep step,
      KeyFileEntry.Read now,
      ObservedSet set,
      OtherSite other,
      RemedyCommands commands) {
    if (step == KeyStep.REMOVE_FORMER_KEY) {
      String print = commands.secret(file.entry().secret(), file.entry().key());
      other.require(
          set,
          PeerRequirement.key(now.keys().newest()),
          it -> SiteReason.KEY_MISSING.with(it, print));
    }
  }

  @Override
  public StepResult apply(KeyStep step, KeyFileEntry.Read now, ObservedSet set) {
    return new StepResult.Applied(
        switch (step) {
          case ADD_KEY -> {
            write(
                now,
                new MemberKeys(
                    List.of(now.keys().newest(), wanted.orElseGet(RandomSecrets::memberKey))));
            hasAdded = true;
            yield RotationReason.KEY_ADDED.with(now.secret().name());
          }
          case REMOVE_FORMER_KEY -> {
            write(now, MemberKeys.of(now.keys().newest()));
            yield RotationReason.KEY_REMOVED.with(now.secret().name());
          }
          case REPLACE_PODS -> {
            pods.replace(set, KeyRotation.mark(now.keys()));
            yield now.keys().keys().size() > 1
                ? RotationReason.PODS_GET_BOTH_KEYS.with()
                : RotationReason.PODS_GET_NEW_KEY.with();
          }
        });
  }

  private void write(KeyFileEntry.Read now, MemberKeys keys) {
    now.secret().write(file.entry().key(), keys.text());
  }

  @Override
  public StepReason reached() {
    return RotationReason.KEY_ROTATED.with();
  }

  @Override
  public List<SecretEntry> entries() {
    return List.of(file.entry());
  }
}
