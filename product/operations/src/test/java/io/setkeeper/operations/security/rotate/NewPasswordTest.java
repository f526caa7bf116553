package io.setkeeper.operations.security.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

class NewPasswordTest {
  private static String read(String text) {
    return NewPassword.of(new RotationRequest.Content("input", text));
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
    RotationRequest request =
        new RotationRequest.Password(Optional.of(new RotationRequest.Content("input", "staple")));

    assertThat(request.toString()).contains("input").doesNotContain("staple");
  }
}
