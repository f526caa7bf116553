package io.setkeeper.repository.restic;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The texts have the form of restic 0.14's. */
class ResticErrorsTest {
  @Test
  void aDamagedFileIsNamed() {
    String errors =
        "ignoring error for /7.bson: ciphertext verification failed\nFatal: There were 1 errors\n";

    assertThat(ResticErrors.reason(errors, 1))
        .isEqualTo("the file 7.bson can't be restored: ciphertext verification failed");
  }

  @Test
  void wrongOrMissingDataIsDamageButAnUnavailableStorageIsNot() {
    assertThat(
            List.of(
                "decrypting blob 1f failed: ciphertext verification failed",
                "ReadFull(<data/1f>): open /r/data/1f/1f: no such file or directory",
                "ReadFull(<data/1f>): The specified key does not exist.",
                "id 1f not found in repository"))
        .allMatch(ResticErrors::isDamage);
    assertThat(
            List.of(
                "unable to open config file: stat /r/config: no such file or directory",
                "ReadFull(<data/1f>): The specified bucket does not exist",
                "ReadFull(<data/1f>): Access Denied.",
                "ReadFull(<data/1f>): connection refused"))
        .noneMatch(ResticErrors::isDamage);
  }

  @Test
  void aTruncatedPackIsDamageButOneBrokenDownloadIsNot() {
    String current = "Fatal: cannot dump file: ReadFull(<data/e77f0b1e43>): file is too short";
    String attempt = "Load(<data/e77f0b1e43>, 996, 0) returned error, retrying after 1.08s: ";
    String early = attempt + "unexpected EOF\n";
    String refused = attempt + "connection refused\n";

    assertThat(List.of(current, early.repeat(10)))
        .allMatch(it -> ResticErrors.isDamage(ResticErrors.reason(it, 1)));
    assertThat(ResticErrors.isDamage(ResticErrors.reason(early + refused.repeat(9), 1))).isFalse();
  }

  @Test
  void aFullRepositoryHasTheSameReasonEachTime() {
    assertThat(ResticErrors.reason("write /r/locks/5-tmp-9: no space left on device\n", 1))
        .isEqualTo("no space left on device");
  }

  @Test
  void aStackTraceIsLeftOut() {
    assertThat(ResticErrors.reason("permission denied\nruntime.main\n\truntime/proc.go:250\n", 1))
        .isEqualTo("permission denied");
  }

  @Test
  void aPasswordInTheAddressIsLeftOut() {
    String unparsed =
        "Fatal: parsing repository location failed: url.Parse: parse \"http://shop:Xy/z@host/\": invalid port \":Xy\" after host";

    assertThat(ResticErrors.reason(unparsed, 1)).contains("percent-encode").doesNotContain("Xy");
    assertThat(ResticErrors.reason("Fatal: no repository at s3:http://shop:Xy@host/b", 1))
        .isEqualTo("no repository at s3:http://shop:***@host/b");
  }
}
