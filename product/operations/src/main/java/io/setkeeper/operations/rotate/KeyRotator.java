package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.KeyRotation;
import io.setkeeper.core.plan.KeyStep;
import io.setkeeper.core.plan.UnfinishedPlans;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.PlannedChange;
import io.setkeeper.remote.Refusal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** A rotation of the key by which the members log in to each other. */
final class KeyRotator implements Change {
  /** The annotation of the pods with the mark of their key file. */
  static final String MARK = UnfinishedPlans.KEY_FILE;

  private final KeyFileEntry file;
  private final Predicate<String> isDue;
  private final Supplier<String> newKey;
  private final Replacer pods;
  private boolean added;

  /**
   * @param isDue whether a key is to be replaced
   * @param newKey makes the key that replaces it
   */
  KeyRotator(KeyFileEntry file, Predicate<String> isDue, Supplier<String> newKey, Replacer pods) {
    this.file = file;
    this.isDue = isDue;
    this.newKey = newKey;
    this.pods = pods;
  }

  /** The steps that are left. */
  static List<KeyStep> left(MemberKeys keys, ObservedSet set, Predicate<String> isDue) {
    return KeyRotation.steps(keys, Replacer.mark(set, MARK), isDue);
  }

  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    Optional<String> stuck = pods.stuck().replaceIfOutdated(set);
    return stuck.isPresent() ? stuck : new Round(file.read()).proceed(set);
  }

  @Override
  public String remedy(ObservedSet set) {
    return RUN_AGAIN;
  }

  /** One look at the key file, and the step that follows from it. */
  private final class Round implements PlannedChange<KeyStep> {
    private final KeyFileEntry.Read now;

    Round(KeyFileEntry.Read now) {
      this.now = now;
    }

    @Override
    public List<KeyStep> left(ObservedSet set) {
      return KeyRotator.left(now.keys(), set, isDue);
    }

    @Override
    public String begin(KeyStep step, ObservedSet set) {
      return switch (step) {
        case ADD_KEY -> {
          if (added) {
            throw new Refusal(
                "Somebody else has rotated the key at the same time, to another one",
                "The members use that one. To replace it, run the same command again");
          }
          write(new MemberKeys(List.of(now.keys().newest(), newKey.get())));
          added = true;
          yield "Wrote a new key into Secret %s, after the present one"
              .formatted(now.secret().name());
        }
        case REMOVE_FORMER_KEY -> {
          write(MemberKeys.of(now.keys().newest()));
          yield "Removed the former key from Secret " + now.secret().name();
        }
        case REPLACE_PODS -> {
          pods.replace(set, MARK, KeyRotation.mark(now.keys()));
          yield now.keys().keys().size() > 1
              ? "Replacing the pods, one by one, so that each member accepts both keys"
              : "Replacing the pods, one by one, so that each member accepts only the new key";
        }
      };
    }

    private void write(MemberKeys keys) {
      now.secret().write(Map.of(file.entry().key(), Optional.of(keys.text())), Map.of());
    }

    @Override
    public String remedy(ObservedSet set) {
      return KeyRotator.this.remedy(set);
    }
  }
}
