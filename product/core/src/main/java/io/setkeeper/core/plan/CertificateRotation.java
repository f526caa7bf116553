package io.setkeeper.core.plan;

import java.util.ArrayList;
import java.util.List;

/**
 * The plan of a rotation of the certificate that the members show to each other and to clients.
 *
 * <p>The members get it one by one, so each must trust both certificates before the first one has
 * the new one. With the same CA, that is so. With another CA, the pods are replaced three times:
 *
 * <pre>
 *   CA's file   certificate   members: certificate/CAs
 *   a           a             {0:a/a  1:a/a  2:a/a}
 *   a b         a             {0:a/a  1:a/a  2:a/ab} → {0:a/ab 1:a/ab 2:a/ab}
 *   a b         b             {0:a/ab 1:a/ab 2:b/ab} → {0:b/ab 1:b/ab 2:b/ab}
 *   b           b             {0:b/ab 1:b/ab 2:b/b}  → {0:b/b  1:b/b  2:b/b}
 * </pre>
 */
public final class CertificateRotation {
  /**
   * The order in a sharded cluster. The routers are replaced while the mongods load a certificate:
   * all trust both by then.
   */
  public static final Lockstep<CertificateStep> ORDER =
      new Lockstep<>(List.of(CertificateStep.REPLACE_PODS::equals, CertificateStep.LOAD::equals));

  private CertificateRotation() {}

  /** The mark of pods that are started with the files that have these hashes. */
  public static String mark(String ca, String certificate) {
    return ca + "." + certificate;
  }

  /** The hash of the CA's file in a mark. */
  public static String caOf(String mark) {
    return mark.replaceFirst("\\..*", "");
  }

  /**
   * Whether the pods were started with the present CA's file. Pods without a mark are older than
   * any rotation, so they have read the file only if no CA has to be added or removed.
   *
   * @param mark the mark of the pods; empty if they have none
   * @param ca the hash of the CA's file
   */
  public static boolean isTrustRead(String mark, String ca, CertificateState.Trust trust) {
    return mark.isEmpty() ? trust == CertificateState.Trust.NEW : mark.startsWith(mark(ca, ""));
  }

  /** The steps that are left until the set has the new certificate, and trusts its CA alone. */
  public static List<CertificateStep> steps(CertificateState now) {
    List<CertificateStep> steps = new ArrayList<>(toTrustBoth(now));
    CertificateStep load =
        now.loadsByItself() ? CertificateStep.LOAD : CertificateStep.REPLACE_PODS;
    if (!now.isWritten()) {
      steps.add(CertificateStep.WRITE_CERTIFICATE);
    }
    if (!now.isServed()) {
      steps.add(load);
    }
    if (now.trust() != CertificateState.Trust.NEW) {
      steps.add(CertificateStep.REMOVE_FORMER_CA);
      steps.add(CertificateStep.REPLACE_PODS);
    }
    return List.copyOf(steps);
  }

  /** The steps that are left until every member trusts the new CA, too. */
  public static List<CertificateStep> toTrustBoth(CertificateState now) {
    if (now.trust() == CertificateState.Trust.FORMER) {
      return List.of(CertificateStep.ADD_CA, CertificateStep.REPLACE_PODS);
    }
    return now.isTrustRead() ? List.of() : List.of(CertificateStep.REPLACE_PODS);
  }
}
