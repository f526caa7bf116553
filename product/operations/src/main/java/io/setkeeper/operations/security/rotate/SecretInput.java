package io.setkeeper.operations.security.rotate;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.engine.BlockedException;

/**
 * A key, a password or a certificate from the user.
 *
 * @param source where it is from, such as the name of a file
 * @param text never printed, and never a fact of a reason
 */
public record SecretInput(String source, String text) {
  /** A mongod accepts 6 characters. These can be guessed by whoever can connect. */
  private static final int SHORTEST_KEY = 32;

  private static final int LONGEST_KEY = 1024;

  /**
   * The key in a key file of the user's.
   *
   * @throws BlockedException if no mongod would start with it, or if it is easy to guess
   */
  String asKey() {
    MemberKeys keys = MemberKeys.parse(text);
    if (keys.keys().size() != 1 || !keys.newest().matches("[A-Za-z0-9+/=]+")) {
      throw new BlockedException(RotationReason.NOT_A_KEY.with(source));
    }
    int length = keys.newest().length();
    if (length < SHORTEST_KEY || length > LONGEST_KEY) {
      throw new BlockedException(
          RotationReason.KEY_LENGTH.with(source, length, SHORTEST_KEY, LONGEST_KEY));
    }
    return keys.newest();
  }

  /**
   * A password of the user's. A line break at its end does not count.
   *
   * @throws BlockedException if it can't be a password
   */
  public String asPassword() {
    String password = text.replaceFirst("\\R$", "");
    if (password.isBlank()) {
      throw new BlockedException(RotationReason.PASSWORD_BLANK.with(source));
    }
    if (password.chars().anyMatch(Character::isISOControl)) {
      throw new BlockedException(RotationReason.PASSWORD_UNPRINTABLE.with(source));
    }
    return password;
  }

  /** The source only. */
  @Override
  public String toString() {
    return source;
  }
}
