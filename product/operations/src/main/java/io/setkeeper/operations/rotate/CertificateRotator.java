package io.setkeeper.operations.rotate;

import io.setkeeper.core.plan.CertificateRotation;
import io.setkeeper.core.plan.CertificateState;
import io.setkeeper.core.plan.CertificateStep;
import io.setkeeper.core.state.Compatibility;
import io.setkeeper.keeper.CertificateCheck;
import io.setkeeper.mongodb.CertificateText;
import io.setkeeper.mongodb.CertificateView;
import io.setkeeper.operations.Change;
import io.setkeeper.operations.ObservedSet;
import io.setkeeper.operations.PlannedChange;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * A rotation of the members' certificate, and of the CA that they trust.
 *
 * @param ca the CAs that the members are to trust
 * @param certificate the new certificate; empty to trust a CA in addition, and nothing else
 * @param served reads what each mongod shows to new clients; empty for one that does not answer
 */
record CertificateRotator(
    CertificateEntries files,
    CertificateText ca,
    Optional<NewCertificate> certificate,
    Function<ObservedSet, List<Optional<CertificateView>>> served,
    Replacer pods,
    InstantSource clock)
    implements Change {
  /** The annotation of the pods with the hashes of the CA's file and of the certificate. */
  static final String MARK = "rotate.setkeeper.io/certificates";

  private static final String REMEDY =
      "An Event on the pod says why (kubectl describe pod). A restart of the pods loads it, too: kubectl rollout restart";

  /** One look at the files and at the mongods. */
  record Look(CertificateEntries.Read files, CertificateState state, long loaded, int members) {}

  /** Reads how far the set has come. */
  Look look(ObservedSet set) {
    CertificateEntries.Read now = files.read();
    CertificateState.Trust trust =
        !now.ca().contains(ca)
            ? CertificateState.Trust.FORMER
            : ca.contains(now.ca()) ? CertificateState.Trust.NEW : CertificateState.Trust.BOTH;
    String mark = Replacer.mark(set, MARK);
    boolean isTrustRead =
        mark.isEmpty()
            ? trust == CertificateState.Trust.NEW
            : mark.startsWith(now.ca().hash() + ".");
    Optional<CertificateView> next = certificate.map(NewCertificate::view);
    List<Optional<CertificateView>> shown = next.isPresent() ? served.apply(set) : List.of();
    long loaded = shown.stream().filter(it -> isSame(it, next)).count();
    return new Look(
        now,
        new CertificateState(
            trust,
            isTrustRead,
            isSame(Optional.of(now.certificate().view(now.ca())), next),
            loaded == shown.size(),
            shown.stream().filter(it -> !isSame(it, next)).allMatch(it -> loads(set, it, next))),
        loaded,
        shown.size());
  }

  private static boolean isSame(Optional<CertificateView> one, Optional<CertificateView> other) {
    return one.map(CertificateView::fingerprint).equals(other.map(CertificateView::fingerprint));
  }

  /** Whether a sidecar makes its mongod read the new certificate by itself. */
  private boolean loads(
      ObservedSet set, Optional<CertificateView> shown, Optional<CertificateView> next) {
    return files.isSeenBySidecar()
        && set.versions().map(Compatibility::release).filter(it -> it.isSince(5, 0)).isPresent()
        && shown
            .filter(
                it ->
                    CertificateCheck.of(it, next, clock.instant())
                        instanceof CertificateCheck.Renewed)
            .isPresent();
  }

  /** The steps that are left. */
  List<CertificateStep> left(CertificateState now) {
    return certificate.isPresent()
        ? CertificateRotation.steps(now)
        : CertificateRotation.toTrustBoth(now);
  }

  @Override
  public Optional<String> proceed(ObservedSet set) throws InterruptedException {
    Optional<String> stuck = pods.stuck().replaceIfOutdated(set);
    return stuck.isPresent() ? stuck : new Round(this, look(set)).proceed(set);
  }

  @Override
  public String remedy(ObservedSet set) {
    return set.forPlan().rollOut().isPresent() ? RUN_AGAIN : REMEDY;
  }

  /** The step that follows from a look. */
  private record Round(CertificateRotator rotator, Look now)
      implements PlannedChange<CertificateStep> {
    @Override
    public List<CertificateStep> left(ObservedSet set) {
      return rotator.left(now.state());
    }

    @Override
    public String begin(CertificateStep step, ObservedSet set) {
      CertificateEntries.Read read = now.files();
      return switch (step) {
        case ADD_CA -> {
          writeCa(read.ca().with(rotator.ca()));
          yield "Added the new CA to Secret " + read.caSecret().name();
        }
        case WRITE_CERTIFICATE -> {
          read.certificateSecret()
              .write(
                  Map.of(
                      rotator.files().certificate().key(),
                      rotator.certificate().map(it -> it.text().text())),
                  Map.of());
          yield "Wrote the new certificate into Secret " + read.certificateSecret().name();
        }
        case LOAD ->
            "  %d of %d mongods have read the new certificate. This takes about two minutes"
                .formatted(now.loaded(), now.members());
        case REMOVE_FORMER_CA -> {
          writeCa(rotator.ca());
          yield "Removed the former CA from Secret " + read.caSecret().name();
        }
        case REPLACE_PODS -> {
          rotator.pods().replace(set, MARK, read.ca().hash() + "." + read.certificate().hash());
          yield "Replacing the pods, one by one, so that each mongod reads its files";
        }
      };
    }

    private void writeCa(CertificateText text) {
      now.files()
          .caSecret()
          .write(Map.of(rotator.files().ca().key(), Optional.of(text.text())), Map.of());
    }

    @Override
    public String remedy(ObservedSet set) {
      return rotator.remedy(set);
    }
  }
}
