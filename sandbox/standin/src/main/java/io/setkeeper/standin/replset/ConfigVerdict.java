package io.setkeeper.standin.replset;

/** The result of checking a requested config. */
public sealed interface ConfigVerdict {

  /** The config may be installed, in this normalized form. */
  record Accepted(ReplicaSetConfig config) implements ConfigVerdict {}

  /** The config is refused; the reply says why. */
  record Refused(Refusal refusal) implements ConfigVerdict {}
}
