package io.setkeeper.mongodb;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.mongodb.internal.authentication.SaslPrep;
import io.setkeeper.core.users.Declaration;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Replies;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bson.BsonDocument;

/**
 * The comparison of passwords with the keys that mongod stores (RFC 5802). A trial authentication
 * would fill mongod's log with failures. A key takes 15,000 rounds, so each user's last result is
 * kept.
 */
public final class PasswordCheck {
  private final Map<String, Result> bySecret = new HashMap<>();

  private record Result(Declaration.User user, BsonDocument credentials, boolean matches) {
    @Override
    public String toString() {
      return user.toString();
    }
  }

  /** Whether SCRAM allows the characters of a password (RFC 4013). */
  public static boolean isAllowed(String password) {
    try {
      return !SaslPrep.saslPrepStored(password).isEmpty();
    } catch (IllegalArgumentException prohibited) {
      return false;
    }
  }

  /** Whether a user with these stored credentials has the declared password. */
  boolean matches(Declaration.User user, BsonDocument credentials) {
    Result last = bySecret.get(user.secret());
    if (last == null || !last.user().equals(user) || !last.credentials().equals(credentials)) {
      last =
          new Result(
              user, credentials, compare(user.principal().name(), user.password(), credentials));
      bySecret.put(user.secret(), last);
    }
    return last.matches();
  }

  /** Whether the user of this document accepts the credentials. */
  public static boolean accepts(BsonDocument user, Credentials given) {
    return given.isCertificate()
        || (isAllowed(given.password())
            && compare(given.user(), given.password(), Replies.section(user, "credentials")));
  }

  private static boolean compare(String user, String password, BsonDocument credentials) {
    try {
      if (credentials.get("SCRAM-SHA-256") instanceof BsonDocument stored) {
        return derives("SHA-256", SaslPrep.saslPrepStored(password), stored);
      }
      byte[] digestInput = (user + ":mongo:" + password).getBytes(UTF_8);
      return credentials.get("SCRAM-SHA-1") instanceof BsonDocument stored
          && derives(
              "SHA-1",
              HexFormat.of().formatHex(MessageDigest.getInstance("MD5").digest(digestInput)),
              stored);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("the Java runtime lacks an algorithm of SCRAM", e);
    }
  }

  private static boolean derives(String hash, String password, BsonDocument stored)
      throws GeneralSecurityException {
    MessageDigest digest = MessageDigest.getInstance(hash);
    String hmac = "Hmac" + hash.replace("-", "");
    PBEKeySpec spec =
        new PBEKeySpec(
            password.toCharArray(),
            bytes(stored, "salt"),
            stored.getNumber("iterationCount").intValue(),
            digest.getDigestLength() * Byte.SIZE);
    byte[] salted =
        SecretKeyFactory.getInstance("PBKDF2With" + hmac).generateSecret(spec).getEncoded();
    Mac mac = Mac.getInstance(hmac);
    mac.init(new SecretKeySpec(salted, hmac));
    return MessageDigest.isEqual(
        digest.digest(mac.doFinal("Client Key".getBytes(UTF_8))), bytes(stored, "storedKey"));
  }

  private static byte[] bytes(BsonDocument stored, String field) {
    return Base64.getDecoder().decode(stored.getString(field).getValue());
  }
}
