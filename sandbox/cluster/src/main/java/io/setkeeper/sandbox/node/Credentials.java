package io.setkeeper.sandbox.node;

/** The credentials with which a pod's service account accesses the API server. */
public interface Credentials {
  /** The service account's bearer token. */
  String token(String namespace, String serviceAccount);

  /** The API server's CA certificate in PEM. */
  String certificate();
}
