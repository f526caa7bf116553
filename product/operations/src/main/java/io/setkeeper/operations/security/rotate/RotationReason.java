package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.plan.StepReason;

/** The reason codes of a rotation. No fact is a key, a password or a certificate. */
public enum RotationReason implements StepReason.Code {
  // Every rotation
  STAND_IN(""),
  NO_SECRET("secret"),
  NO_ENTRY("secret entry"),
  SECRET_OWNED("owner secret byHand"),
  SECRET_IMMUTABLE("secret"),
  CANT_BEGIN("obstacle"),
  NEEDS_HEALTH(""),
  NEEDS_HEALTH_AND_KEY("entry secret"),
  REPLACE_PODS("pods time"),
  AWAIT_PODS(""),
  EACH_STEP_WAITS(""),
  UPDATE_SECRET("entry secret command"),

  // The key file
  NOT_A_KEY("source"),
  KEY_LENGTH("source length shortest longest"),
  NO_KEY_FILE(""),
  KEY_FILE_FROM_ELSEWHERE("path container byHand"),
  KEY_COUNT("entry secret keys"),
  KEY_BY_HAND(""),
  KEY_SHARED("pods"),
  SHARDED(""),
  KEY_IN_USE(""),
  KEY_BEGUN(""),
  ADD_KEY("secret"),
  REMOVE_KEY("secret"),
  KEY_ADDED("secret"),
  KEY_REMOVED("secret"),
  PODS_GET_BOTH_KEYS(""),
  PODS_GET_NEW_KEY(""),
  KEY_ROTATED(""),

  // The password
  PASSWORD_BLANK("source"),
  PASSWORD_UNPRINTABLE("source"),
  NO_SIDECAR(""),
  ONLY_PASSWORD("container"),
  PASSWORD_IN_STATEFUL_SET("container"),
  PASSWORD_UNKNOWN("container"),
  NO_PASSWORD("container"),
  NO_USER("container"),
  PASSWORD_BY_HAND(""),
  PASSWORD_SHARED("pods"),
  PASSWORD_IN_USE(""),
  PASSWORD_BEGUN(""),
  STORE_PASSWORD("secret"),
  CHANGE_USER("user secret"),
  PASSWORD_STORED("secret entry"),
  USER_CHANGED("user secret"),
  USER_REFUSED("user database answer entry secret"),
  PRIMARY_BUSY("answer"),
  USER_UNCONFIRMED(""),
  PODS_GET_PASSWORD(""),
  PASSWORD_ROTATED("user"),

  // The certificates
  NO_NEW_CERTIFICATE(""),
  CERTIFICATE_UNUSABLE("fault"),
  NOT_PEM("fault"),
  CERTIFICATE_FAULTY("source faults"),
  OTHER_SUBJECT("source subject former"),
  NO_CERTIFICATE(""),
  NO_CA_FILE(""),
  FILE_FROM_ELSEWHERE("path container byHand"),
  CERTIFICATE_BY_HAND(""),
  CERTIFICATE_SHARED("pods"),
  OUTSIDE_NAMES_LOST("hosts"),
  CLIENTS_NEED_CA(""),
  CERTIFICATES_IN_USE(""),
  ADD_CA("secret"),
  WRITE_CERTIFICATE("secret"),
  AWAIT_LOAD(""),
  REMOVE_CA("secret"),
  CA_ADDED("secret"),
  CERTIFICATE_WRITTEN("secret"),
  LOADING("loaded mongods"),
  CA_REMOVED("secret"),
  PODS_GET_FILES(""),
  CA_TRUSTED(""),
  CERTIFICATE_ROTATED("until");

  private final String facts;

  RotationReason(String facts) {
    this.facts = facts;
  }

  @Override
  public String facts() {
    return facts;
  }
}
