package io.setkeeper.simulator.plan;

import io.setkeeper.core.plan.CertificateRotation;
import io.setkeeper.core.plan.CertificateState;
import io.setkeeper.core.plan.CertificateState.Trust;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.core.plan.SetState;
import io.setkeeper.simulator.mark.ExpectedMarks;
import io.setkeeper.simulator.run.SimulatedCluster;
import java.util.List;
import java.util.Set;

/** The task of {@code setkeeper rotate certificates} with a certificate of another CA. */
record CaChange(SimulatedCluster cluster, MemberAccess access) implements Task<CertificateStep> {
  private static final String FORMER = MemberAccess.Files.FIRST.issuer();
  private static final String NEW = "new";

  @Override
  public List<CertificateStep> left(SetState set) {
    return CertificateRotation.steps(
        new CertificateState(
            trust(),
            access.template().mark().equals(trust().name()),
            access.files().issuer().equals(NEW),
            cluster.nodes().pods().stream()
                .allMatch(pod -> access.readBy(pod).issuer().equals(NEW)),
            false));
  }

  @Override
  public void begin(CertificateStep step) {
    switch (step) {
      case ADD_CA -> write(access.files().issuer(), Set.of(FORMER, NEW));
      case WRITE_CERTIFICATE -> {
        write(NEW, access.files().trusted());
        cluster.marks().reached(ExpectedMarks.CA_CHANGED);
      }
      case REMOVE_FORMER_CA -> write(access.files().issuer(), Set.of(NEW));
      case REPLACE_PODS -> access.replacePods(trust().name());
      case LOAD -> throw new IllegalStateException("no sidecar loads a certificate of another CA");
    }
  }

  private Trust trust() {
    Set<String> trusted = access.files().trusted();
    return !trusted.contains(NEW) ? Trust.FORMER : trusted.size() > 1 ? Trust.BOTH : Trust.NEW;
  }

  private void write(String issuer, Set<String> trusted) {
    access.write(new MemberAccess.Files(access.files().keys(), issuer, trusted));
  }
}
