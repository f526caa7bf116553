package io.setkeeper.manifests.drift;

/** A group of fields that a command changes in a Kubernetes cluster, and that manifests declare. */
public enum Aspect {
  REPLICAS,
  VERSION,
  STORAGE,
  TLS,
  AUTHENTICATION,
  SHARDING,
  JOIN,
  REPOSITORIES,
  KEY_FILE,
  PASSWORD,
  CERTIFICATES,
  USER_PASSWORDS;

  /** Whether the fields are mainly those of Secrets. They are never printed. */
  public boolean isSecret() {
    return switch (this) {
      case KEY_FILE, PASSWORD, CERTIFICATES, USER_PASSWORDS -> true;
      case REPLICAS, VERSION, STORAGE, TLS, AUTHENTICATION, SHARDING, JOIN, REPOSITORIES -> false;
    };
  }
}
