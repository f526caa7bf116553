package io.setkeeper.core.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.plan.CertificateState.Trust;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * A set whose members show each other the certificate that they have read when they started. After
 * each event, it checks that all trust each other.
 */
final class CertifiedSet {
  static final String NEW = "new";
  private static final String FORMER = "former";

  /**
   * The files of a mongod.
   *
   * @param certificate the name of its CA
   */
  record Files(String certificate, Trust trust) {
    private boolean trusts(Files other) {
      return switch (trust) {
        case FORMER -> other.certificate().equals(FORMER);
        case BOTH -> true;
        case NEW -> other.certificate().equals(NEW);
      };
    }
  }

  private final Random random;
  private final List<Files> members;
  private Files files = new Files(FORMER, Trust.FORMER);
  private Files started = files;

  CertifiedSet(Random random, int size) {
    this.random = random;
    this.members = new ArrayList<>(Collections.nCopies(size, files));
  }

  List<Files> members() {
    return members;
  }

  /** Carries out the steps that are left, one at a time, until there are none. */
  void rotate() {
    List<CertificateStep> left = CertificateRotation.steps(state());
    while (!left.isEmpty()) {
      carryOut(left.getFirst());
      while (random.nextInt(3) == 0) {
        start(random.nextInt(members.size()));
      }
      left = CertificateRotation.steps(state());
    }
  }

  private CertificateState state() {
    return new CertificateState(
        files.trust(),
        started.trust() == files.trust(),
        files.certificate().equals(NEW),
        members.stream().allMatch(member -> member.certificate().equals(NEW)),
        false);
  }

  private void carryOut(CertificateStep step) {
    switch (step) {
      case ADD_CA -> files = new Files(files.certificate(), Trust.BOTH);
      case WRITE_CERTIFICATE -> files = new Files(NEW, files.trust());
      case REMOVE_FORMER_CA -> files = new Files(files.certificate(), Trust.NEW);
      case LOAD -> throw new AssertionError("Nobody loads the certificate of another CA");
      case REPLACE_PODS -> {
        started = files;
        List<Integer> order = new ArrayList<>(IntStream.range(0, members.size()).boxed().toList());
        Collections.shuffle(order, random);
        order.forEach(this::start);
      }
    }
  }

  private void start(int member) {
    members.set(member, files);
    for (Files one : members) {
      assertThat(members).allMatch(one::trusts);
    }
  }
}
