package io.setkeeper.mongodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Outcome;
import org.junit.jupiter.api.Test;

/** Tests of rotateCertificates, with the answers of MongoDB 4.4 and 5.0. */
class RotateCertificatesCommandTest {
  private static Outcome refusedWith(int code, String message) {
    return RotateCertificatesCommand.rotate(
        new Script().error("rotateCertificates", code, message));
  }

  @Test
  void mongodReadsItsFilesAgain() {
    assertThat(
            RotateCertificatesCommand.rotate(new Script().reply("rotateCertificates", "{ok: 1}")))
        .isEqualTo(new Outcome.Done());
  }

  @Test
  void aReleaseWithoutTheCommandIsNamed() {
    assertThat(refusedWith(59, "no such command: rotateCertificates"))
        .isEqualTo(
            new Outcome.Refused("MongoDB reads new certificates without a restart from 5.0 on"));
  }

  @Test
  void filesThatMongodCantUseAreRefused() {
    assertThat(refusedWith(140, "Can not set up PEM key file."))
        .isEqualTo(new Outcome.Refused("140 Name: Can not set up PEM key file."));
  }
}
