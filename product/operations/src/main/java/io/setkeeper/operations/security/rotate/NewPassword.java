package io.setkeeper.operations.security.rotate;

import io.setkeeper.engine.BlockedException;

/** The new password of the sidecars' user. */
final class NewPassword {

  private NewPassword() {}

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
