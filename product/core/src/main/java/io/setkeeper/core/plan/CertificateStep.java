package io.setkeeper.core.plan;

/** One step of a rotation of the members' certificate. */
public enum CertificateStep {
  /** Writes the new CA into the CA's file, beside the former one. */
  ADD_CA,

  /** Writes the new certificate into its file. */
  WRITE_CERTIFICATE,

  /** Waits until each sidecar has made its mongod read the new certificate. */
  LOAD,

  /** Replaces the pods, one by one, so that their mongods read both files. */
  REPLACE_PODS,

  /** Removes the former CA from the CA's file. */
  REMOVE_FORMER_CA
}
