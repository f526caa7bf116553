package io.setkeeper.glusterfs.provisioner;

/** What a StorageClass says about the login at the volume service. */
sealed interface Credentials {
  /** No login. */
  record None() implements Credentials {}

  /** A user and the key that signs the requests. */
  record Key(String user, String key) implements Credentials {
    /** Hides the key. */
    @Override
    public String toString() {
      return "Key[user=" + user + "]";
    }
  }

  /** A user whose key is in a Secret. */
  record InSecret(String user, String namespace, String name) implements Credentials {}
}
