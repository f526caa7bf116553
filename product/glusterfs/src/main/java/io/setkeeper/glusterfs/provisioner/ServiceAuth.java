package io.setkeeper.glusterfs.provisioner;

/** What a StorageClass says about authentication to the volume service. */
sealed interface ServiceAuth {
  /** No authentication. */
  record None() implements ServiceAuth {}

  /** A user and the key that signs the requests. */
  record Key(String user, String key) implements ServiceAuth {
    /** Hides the key. */
    @Override
    public String toString() {
      return "Key[user=" + user + "]";
    }
  }

  /** A user whose key is in a Secret. */
  record InSecret(String user, String namespace, String name) implements ServiceAuth {}
}
