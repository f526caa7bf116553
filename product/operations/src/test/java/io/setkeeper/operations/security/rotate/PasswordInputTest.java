package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.operations.security.user.UserPasswordRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PasswordInputTest {
  private static String read(String text) {
    return new SecretInput("input", text).asPassword();
  }

  @Test
  void aLineBreakAtTheEndDoesNotCount() {
    assertThat(read("battery staple\n")).isEqualTo("battery staple");
  }

  @Test
  void anEmptyLineIsRefused() {
    assertThat(Reasons.blocking(() -> read("\n")))
        .isEqualTo(RotationReason.PASSWORD_BLANK.with("input"));
  }

  @Test
  void twoLinesAreRefused() {
    assertThat(Reasons.blocking(() -> read("battery\nstaple")))
        .isEqualTo(RotationReason.PASSWORD_UNPRINTABLE.with("input"));
  }

  @Test
  void aRequestDoesNotPrintItsPassword() {
    UserPasswordRequest request =
        new UserPasswordRequest(
            "ann", Optional.of(new SecretInput("input", "staple")), false, false);

    assertThat(request.toString()).contains("input").doesNotContain("staple");
  }
}
