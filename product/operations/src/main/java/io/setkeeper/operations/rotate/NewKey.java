package io.setkeeper.operations.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Base64;

/** The new key of a set's members. */
final class NewKey {
  /** As many random bytes as MongoDB's manual takes. They become 1008 characters of 1024. */
  private static final int BYTES = 756;

  /** A mongod accepts 6 characters. These can be guessed by whoever can connect. */
  private static final int SHORTEST = 32;

  private static final int LONGEST = 1024;
  private static final String MAKE_ONE = "Make one: openssl rand -base64 756 > FILE";

  private NewKey() {}

  static String random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /**
   * Reads a key that the user has made.
   *
   * @throws Refusal if no mongod would start with it, or if it is easy to guess
   */
  static String read(Path file) {
    String text;
    try {
      text = Files.readString(file);
    } catch (IOException e) {
      throw new Refusal("The key file %s can't be read: %s".formatted(file, e), MAKE_ONE);
    }
    MemberKeys keys = MemberKeys.parse(text);
    if (keys.keys().size() != 1 || !keys.newest().matches("[A-Za-z0-9+/=]+")) {
      throw new Refusal(
          "%s is no key: it must have one key, of letters, digits, +, / and =".formatted(file),
          MAKE_ONE);
    }
    int length = keys.newest().length();
    if (length < SHORTEST || length > LONGEST) {
      throw new Refusal(
          "The key in %s has %d characters instead of %d to %d"
              .formatted(file, length, SHORTEST, LONGEST),
          MAKE_ONE);
    }
    return keys.newest();
  }
}
