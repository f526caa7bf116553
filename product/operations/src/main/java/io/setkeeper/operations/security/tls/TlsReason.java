package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of {@link TlsOperation}. */
public enum TlsReason implements StepReason.Code {
  // What the operation finds, plans and does
  STATE("mode"),
  STEP("pods mode minutes meaning"),
  STEPS_BEGIN_HEALTHY(""),
  SECRET_NOT_CHECKED("secret cause"),
  REPLACING("mode"),
  REACHED("mode meaning"),
  NOBODY_USES_TLS(""),
  MEMBERS_ACCEPT_TLS(""),
  MEMBERS_USE_TLS(""),
  CLIENTS_NEED_TLS(""),
  REQUIRE_NEXT(""),
  CLIENTS_NEED_CERTIFICATES(""),
  RUN_AGAIN_OR_RETURN(""),

  // What blocks the operation
  STAND_IN(""),
  OTHER_SECRET_IN_USE("secret"),
  OTHER_FILES_IN_USE(""),
  HAS_CERTIFICATE(""),
  NO_SECRET_NAMED(""),
  NO_SECRET("secret certificate ca"),
  NO_CA_KEY("secret key keys"),
  NO_CERTIFICATE_KEY("secret key keys"),
  NO_FILES(""),
  POD_CANT_USE_SECRET("secret faults"),
  LOG_NOT_READABLE("cause"),
  LOG_WITHOUT_CONNECTIONS("pod"),
  CANT_BEGIN("mode obstacle"),

  // The obstacles of a step
  FAULTY_SECRET("secret fault"),
  VOLUME_NAME_TAKEN(""),
  MEMBER_CERTIFICATES(""),
  USERS_HAVE_NO_CERTIFICATES(""),
  PLAIN_USERS("secrets"),
  USERS_KEEP_TLS(""),
  USERS_NEED_CA(""),
  HORIZONS(""),
  PLAIN_SHELL("call container"),
  PLAIN_CLIENTS("clients"),
  CLIENTS_CHECKED_LATER(""),

  // The steps to make by hand
  OPTIONS_ELSEWHERE("place"),
  IN_IMAGE(""),
  IN_UNKNOWN_PLACE(""),
  MANUAL_STEP("number mongod clients variables"),
  MANUAL_SECRET("secret"),
  MANUAL_VOLUME("volume"),

  // The parts of a manifest, and the values of the chart
  SIDECAR(""),
  SIDECAR_AND_BACKUPS(""),
  VARIABLES("ca certificate"),
  PRESENT_VARIABLES(""),
  NO_VARIABLES(""),
  VOLUME("name secret mongodFolder clients clientFolder"),
  PRESENT_VOLUMES("");

  private final String facts;

  TlsReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
