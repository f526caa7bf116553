package io.setkeeper.operations.rotate;

import io.setkeeper.mongodb.CertificateView;
import io.setkeeper.remote.Refusal;

/**
 * What a certificate must have to replace that of the members, beside what each certificate of a
 * member must have. Pure.
 *
 * @param file the certificate's file, for messages
 * @param former the present certificate
 */
record CertificateRules(String file, CertificateView former) {
  /**
   * Checks the new certificate.
   *
   * @throws Refusal if the other members would not accept it
   */
  void check(CertificateView next) {
    if (!next.subject().equals(former.subject())) {
      throw new Refusal(
          "The certificate in %s has the subject '%s' instead of '%s'"
              .formatted(file, next.subject(), former.subject()),
          "Members recognize each other by it: have the certificate issued with the same one");
    }
  }
}
