package io.setkeeper.authoring.join;

import io.setkeeper.core.diagnostic.DiagnosticCode;

/**
 * The codes of the reasons why new members can't join a source. A warning rests on an estimate or a
 * suspicion, so the user may accept it.
 */
public enum JoinCode implements DiagnosticCode {
  ADDRESS("The source's address names no member"),
  AUTHENTICATION("The source's key file or credentials are missing, rejected or unsupported"),
  AUTOMATION("An operator, agent, script or sidecar may revert changes of the config"),
  BACKUP_REPOSITORY("Both sets would use the same backup repository"),
  ENCRYPTION("The source encrypts its data files, and the new members will not"),
  HORIZONS("The old and the new members would not have the same horizons"),
  MEMBER_LIMIT("The replica set would have too many members"),
  NAME_CONFLICT("A name or selector matches both old and new members"),
  NAME_RESOLUTION("Members or clients may not resolve the names of other members"),
  NETWORK_POLICY("The source's NetworkPolicies may block a standby in another Kubernetes cluster"),
  OPLOG("The source's oplog is too short for an initial sync"),
  STANDALONE("The source is not a replica set"),
  STANDBY("The source can't get a standby, or its standby prevents a migration"),
  STORAGE("The new volumes are too small for the source's data"),
  TLS("The TLS settings or certificates of the old and new members are incompatible"),
  UNAVAILABLE("The source or one of its members is unavailable"),
  UNFINISHED_OPERATION("The source has an unfinished operation"),
  UNSUPPORTED("The source is a sharded cluster or a managed service"),
  USERS("The Secret of a declared user or role can't be read"),
  VERSION("The source's MongoDB version is too old, or differs from the new image"),
  WRITE_CONCERN("A write concern of the source prevents the change of members");

  private final String meaning;

  JoinCode(String meaning) {
    this.meaning = meaning;
  }

  @Override
  public String meaning() {
    return meaning;
  }

  @Override
  public String label() {
    return "join-" + DiagnosticCode.super.label();
  }
}
