package io.setkeeper.engine.certificate;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of an {@link CertificateIssuance}. */
public enum IssuanceReason implements StepReason.Code {
  CREATE("kind name"),
  CREATED("kind name"),
  AWAIT("secret"),
  NOT_READY("kind name message"),
  NOT_SEEN("kind name"),
  SECRET_EXISTS("secret"),
  RENEW("years"),
  GIVE_CA("command"),
  CA_NAME_TAKEN("secret"),
  CA_UNUSABLE("secret fault"),
  CERTIFICATE_EXISTS("name"),
  SECRET_TAKEN("secret"),
  NO_CERT_MANAGER(""),
  NO_ISSUER("kind name"),
  PUBLIC_ISSUER("kind name"),
  OTHER_ISSUER("name issuer");

  private final String facts;

  IssuanceReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
