package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.engine.BlockedException;

/** The new key of a set's members. */
final class NewKey {

  /** A mongod accepts 6 characters. These can be guessed by whoever can connect. */
  private static final int SHORTEST = 32;

  private static final int LONGEST = 1024;

  private NewKey() {}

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
