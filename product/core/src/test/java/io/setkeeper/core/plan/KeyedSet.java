package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.state.MemberKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A set whose members log in to each other with the keys that they have read when they started.
 * After each event, it checks that all can.
 */
final class KeyedSet {
  private final Random random;

  /** The key file of each member's mongod. */
  private final List<MemberKeys> members;

  /**
   * What each member's sidecar reads. The kubelet updates it later than the Secret, or never if it
   * is mounted by a subPath.
   */
  private final List<MemberKeys> sidecars;

  private MemberKeys file = MemberKeys.of("key0");
  private String mark = "";
  private int made;

  KeyedSet(Random random, int size) {
    this.random = random;
    this.members = new ArrayList<>(Collections.nCopies(size, file));
    this.sidecars = new ArrayList<>(members);
  }

  MemberKeys file() {
    return file;
  }

  List<MemberKeys> members() {
    return members;
  }

  /** Carries out the steps that are left, one at a time, until there are none. */
  void rotate(Predicate<String> isDue) {
    List<KeyStep> left = KeyRotation.steps(file, mark, isDue);
    while (!left.isEmpty()) {
      carryOut(left.getFirst());
      restartSome();
      left = KeyRotation.steps(file, mark, isDue);
    }
  }

  private void carryOut(KeyStep step) {
    switch (step) {
      case ADD_KEY -> file = new MemberKeys(List.of(file.newest(), "key" + ++made));
      case REMOVE_FORMER_KEY -> file = MemberKeys.of(file.newest());
      case REPLACE_PODS -> {
        mark = KeyRotation.mark(file);
        List<Integer> order = new ArrayList<>(IntStream.range(0, members.size()).boxed().toList());
        Collections.shuffle(order, random);
        order.forEach(this::start);
      }
    }
    checkAuthentication();
  }

  private void restartSome() {
    while (random.nextInt(3) == 0) {
      start(random.nextInt(members.size()));
    }
    if (random.nextBoolean()) {
      sidecars.set(random.nextInt(members.size()), file);
    }
    checkAuthentication();
  }

  private void start(int member) {
    members.set(member, file);
    sidecars.set(member, file);
    checkAuthentication();
  }

  private void checkAuthentication() {
    for (MemberKeys member : members) {
      assertThat(members).as("members").allMatch(member::fit);
      assertThat(sidecars).as("sidecars").allMatch(member::fit);
    }
  }
}
