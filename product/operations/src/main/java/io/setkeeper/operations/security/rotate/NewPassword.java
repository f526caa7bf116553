package io.setkeeper.operations.security.rotate;

import io.setkeeper.operations.BlockedException;
import java.security.SecureRandom;
import java.util.Base64;

/** The new password of the sidecars' user. */
public final class NewPassword {
  /** They become 32 letters, digits, - and _, which a connection string can have as they are. */
  private static final int BYTES = 24;

  private NewPassword() {}

  public static String random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().encodeToString(bytes);
  }

  /**
   * A password of the user's. A line break at its end does not count.
   *
   * @throws BlockedException if it can't be a password
   */
  static String of(RotationRequest.Content given) {
    String password = given.text().replaceFirst("\\R$", "");
    if (password.isBlank()) {
      throw new BlockedException(RotationReason.PASSWORD_BLANK.with(given.source()));
    }
    if (password.chars().anyMatch(Character::isISOControl)) {
      throw new BlockedException(RotationReason.PASSWORD_UNPRINTABLE.with(given.source()));
    }
    return password;
  }
}
