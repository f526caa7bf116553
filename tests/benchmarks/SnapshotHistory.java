import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.engines.AESEngine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The snapshots of a set with a long history. restic needs half a second for each, so they are
 * written directly, as its design document describes them. All have the files of one real snapshot.
 */
final class SnapshotHistory {
  private static final long HOUR = 3600;
  private static final long DAY = 24 * HOUR;

  private final Random random = new Random();
  private final JsonNode key;
  private final JsonNode tree;

  /** A file for the repository's directory {@code snapshots}. */
  record File(String id, byte[] bytes) {}

  /** Takes the output of {@code restic cat masterkey} and of {@code restic snapshots --json}. */
  SnapshotHistory(String masterKey, String snapshots) {
    key = JsonMapper.shared().readTree(masterKey);
    tree = JsonMapper.shared().readTree(snapshots).path(0).path("tree");
  }

  /** The tags of each snapshot. The source has deleted the saves that a later one replaces. */
  static List<String> tags(long now, int days, int older, boolean isIsolated) {
    List<String> all = new ArrayList<>();
    for (long day = now - days * DAY; day < now; day += DAY) {
      all.add(tagsOf("copy=1.%d.1".formatted(day + 60), day, isIsolated));
      all.add(tagsOf("description=1.%d.abc".formatted(day), day, isIsolated));
      for (long hour = day; hour < day + DAY; hour += HOUR) {
        for (long end = hour + (isIsolated ? 600 : HOUR); end <= hour + HOUR; end += 600) {
          String work = ",work=1000" + ".1800".repeat(16);
          all.add(tagsOf("oplog=1.%d.1-1.%d.1".formatted(hour, end) + work, end - 600, isIsolated));
        }
      }
    }
    for (int month = 1; month <= older; month++) {
      long day = now - days * DAY - month * 22 * DAY;
      all.add(tagsOf("copy=1.%d.1".formatted(day + 60), day, true));
      all.add(tagsOf("oplog=1.%d.1-1.%d.1".formatted(day, day + HOUR), day, true));
    }
    return all;
  }

  private static String tagsOf(String what, long received, boolean isIsolated) {
    return "of=shop/shop,set=6b06ee4c1e690628ad44c896,%s,bytes=1000000%s"
        .formatted(what, isIsolated ? ",received=" + received : "");
  }

  File file(String tags) throws Exception {
    String json =
        "{\"time\":\"%s\",\"tree\":%s,\"paths\":[\"/work\"],\"hostname\":\"shop/shop\",\"tags\":[\"%s\"]}"
            .formatted(Instant.now(), tree, tags.replace(",", "\",\""));
    byte[] file = encrypt(json.getBytes(StandardCharsets.UTF_8));
    return new File(
        HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(file)), file);
  }

  private byte[] encrypt(byte[] plain) throws Exception {
    byte[] nonce = new byte[16];
    random.nextBytes(nonce);
    Cipher aes = Cipher.getInstance("AES/CTR/NoPadding");
    aes.init(
        Cipher.ENCRYPT_MODE,
        new SecretKeySpec(bytes(key.path("encrypt")), "AES"),
        new IvParameterSpec(nonce));
    byte[] text = aes.doFinal(plain);
    byte[] macKey =
        ByteBuffer.allocate(32).put(bytes(key.at("/mac/r"))).put(bytes(key.at("/mac/k"))).array();
    Poly1305 mac = new Poly1305(AESEngine.newInstance());
    mac.init(new ParametersWithIV(new KeyParameter(macKey), nonce));
    mac.update(text, 0, text.length);
    byte[] file = ByteBuffer.allocate(text.length + 32).put(nonce).put(text).array();
    mac.doFinal(file, text.length + 16);
    return file;
  }

  private static byte[] bytes(JsonNode base64) {
    return Base64.getDecoder().decode(base64.asString());
  }
}
