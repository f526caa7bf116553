package io.setkeeper.glusterfs.token;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** The tokens are made here as heketi's client makes them, without the library that reads them. */
class TokenCheckTest {
  private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");
  private static final String PATH = "/volumes";

  private final TokenCheck check = new TokenCheck("short");

  @Test
  void aTokenOfTheRightKeyIsAccepted() throws Exception {
    assertThat(fault(token("short", "HS256", "admin", PATH, NOW))).isEmpty();
  }

  @Test
  void everyOtherTokenIsRefusedWithItsReason() throws Exception {
    assertThat(fault(token("other", "HS256", "admin", PATH, NOW)).orElse(""))
        .contains("restuserkey");
    assertThat(fault(token("short", "none", "admin", PATH, NOW)).orElse("")).isNotEmpty();
    assertThat(fault(token("short", "HS256", "", PATH, NOW)).orElse("")).contains("restuser ");
    assertThat(fault(token("short", "HS256", "admin", "/volumes/1", NOW)).orElse(""))
        .contains("another request");
    assertThat(
            fault(token("short", "HS256", "admin", PATH, NOW.minus(Duration.ofHours(1))))
                .orElse(""))
        .contains("clocks");
    assertThat(
            fault(token("short", "HS256", "admin", PATH, NOW.plus(Duration.ofHours(1)))).orElse(""))
        .contains("clocks");
    assertThat(fault("bearer x").orElse("")).contains("can't be read");
    assertThat(check.fault(Optional.empty(), "POST", PATH, NOW).orElse("")).contains("no token");
  }

  private Optional<String> fault(String header) {
    return check.fault(Optional.of(header), "POST", PATH, NOW);
  }

  static String token(String key, String algorithm, String user, String path, Instant issued)
      throws Exception {
    String head = "{\"alg\":\"%s\",\"typ\":\"JWT\"}".formatted(algorithm);
    String claims =
        "{\"exp\":%d,\"iat\":%d,\"iss\":\"%s\",\"qsh\":\"%s\"}"
            .formatted(
                issued.plusSeconds(300).getEpochSecond(),
                issued.getEpochSecond(),
                user,
                RequestToken.hash("POST", path));
    String signed =
        base64(head.getBytes(StandardCharsets.UTF_8))
            + "."
            + base64(claims.getBytes(StandardCharsets.UTF_8));
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
    return "bearer " + signed + "." + base64(mac.doFinal(signed.getBytes(StandardCharsets.UTF_8)));
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
