package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.CertificateRotation;
import io.setkeeper.core.plan.CertificateState;
import io.setkeeper.core.plan.CertificateState.Trust;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.core.plan.Next;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.SecretRotation;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.cluster.SimulatedCluster;
import io.setkeeper.simulator.mark.ExpectedMarks;
import java.util.List;
import java.util.Set;

/** The task of {@code setkeeper rotate certificates} with a certificate of another CA. */
record CaChange(SimulatedCluster cluster, MemberAccess access) implements Task<CertificateStep> {
  private static final String FORMER = MemberAccess.Files.FIRST.issuer();
  private static final String NEW = "new";

  @Override
  public OperationKind kind() {
    return OperationKind.CA_ROTATION;
  }

  @Override
  public List<CertificateStep> left(SetState set) {
    return CertificateRotation.steps(
        new CertificateState(
            trust(),
            CertificateRotation.isTrustRead(access.template().caMark(), caHash(), trust()),
            access.files().issuer().equals(NEW),
            cluster.nodes().pods().stream()
                .allMatch(pod -> access.readBy(pod).issuer().equals(NEW)),
            false));
  }

  @Override
  public Next<CertificateStep> next(SetState set, List<CertificateStep> left) {
    return SecretRotation.next(set, left);
  }

  @Override
  public Write write(CertificateStep step) {
    MemberAccess.Files read = access.files();
    String mark = CertificateRotation.mark(caHash(), read.issuer());
    return switch (step) {
      case ADD_CA -> access.write(read.issuer(), Set.of(FORMER, NEW));
      case WRITE_CERTIFICATE ->
          access
              .write(NEW, read.trusted())
              .and(() -> cluster.marks().reached(ExpectedMarks.CA_CHANGED));
      case REMOVE_FORMER_CA -> access.write(read.issuer(), Set.of(NEW));
      case REPLACE_PODS -> access.replacePods(it -> it.withCaMark(mark));
      case LOAD -> throw new IllegalStateException("no sidecar loads a certificate of another CA");
    };
  }

  private Trust trust() {
    return Trust.of(
        access.files().trusted().contains(NEW), access.files().trusted().contains(FORMER));
  }

  /** The names of the CAs stand for the hash of their file. */
  private String caHash() {
    return String.join("+", access.files().trusted().stream().sorted().toList());
  }
}
