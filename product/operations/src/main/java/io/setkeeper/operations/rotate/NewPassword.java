package io.setkeeper.operations.rotate;

import io.setkeeper.remote.Refusal;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/** The new password of the sidecars' user. */
public final class NewPassword {
  /** They become 32 letters, digits, - and _, which a connection string can have as they are. */
  private static final int BYTES = 24;

  private NewPassword() {}

  static String random() {
    byte[] bytes = new byte[BYTES];
    new SecureRandom().nextBytes(bytes);
    return Base64.getUrlEncoder().encodeToString(bytes);
  }

  /**
   * Reads a password of the user's own. A line break at its end does not count.
   *
   * @throws Refusal if it can't be a password
   */
  public static String read(InputStream input) {
    try {
      String password =
          new String(input.readAllBytes(), StandardCharsets.UTF_8).replaceFirst("\\R$", "");
      if (password.isBlank() || password.chars().anyMatch(Character::isISOControl)) {
        throw new Refusal(
            password.isBlank()
                ? "There is no password on standard input"
                : "The password on standard input has line breaks or other control characters",
            "Write it alone: setkeeper rotate password --password-stdin < FILE");
      }
      return password;
    } catch (IOException e) {
      throw new Refusal("Standard input can't be read: " + e, "Write the password there");
    }
  }
}
