package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.operations.BlockedException;
import java.security.SecureRandom;
import java.util.Base64;

/** The new key of a set's members. */
public final class NewKey {
  /** As many random bytes as MongoDB's manual takes. They become 1008 characters of 1024. */
  private static final int BYTES = 756;

  /** A mongod accepts 6 characters. These can be guessed by whoever can connect. */
  private static final int SHORTEST = 32;

  private static final int LONGEST = 1024;

  private NewKey() {}

  public static String random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }

  /**
   * The key in a key file of the user's.
   *
   * @throws BlockedException if no mongod would start with it, or if it is easy to guess
   */
  static String of(RotationRequest.Content file) {
    MemberKeys keys = MemberKeys.parse(file.text());
    if (keys.keys().size() != 1 || !keys.newest().matches("[A-Za-z0-9+/=]+")) {
      throw new BlockedException(RotationReason.NOT_A_KEY.with(file.source()));
    }
    int length = keys.newest().length();
    if (length < SHORTEST || length > LONGEST) {
      throw new BlockedException(
          RotationReason.KEY_LENGTH.with(file.source(), length, SHORTEST, LONGEST));
    }
    return keys.newest();
  }
}
