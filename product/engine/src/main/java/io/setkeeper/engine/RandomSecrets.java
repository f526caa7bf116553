package io.setkeeper.engine;

import java.security.SecureRandom;
import java.util.Base64;

/** The generator of passwords and keys. */
public final class RandomSecrets {
  private RandomSecrets() {}

  /** A password of 32 letters, digits, - and _, which needs no escaping in a connection string. */
  public static String password() {
    return Base64.getUrlEncoder().encodeToString(bytes(24));
  }

  /** A key for a key file, of the length that MongoDB's manual uses: 1008 of 1024 characters. */
  public static String memberKey() {
    return Base64.getEncoder().encodeToString(bytes(756));
  }

  private static byte[] bytes(int count) {
    byte[] bytes = new byte[count];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }
}
