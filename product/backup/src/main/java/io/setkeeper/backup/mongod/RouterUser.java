package io.setkeeper.backup.mongod;

import com.mongodb.WriteConcern;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoCollection;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Base64;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.bson.BsonDocument;

/**
 * The only user of a temporary cluster. A router does not accept the members' key from a client,
 * because that belongs to the database {@code local}.
 */
final class RouterUser {
  static final String NAME = "setkeeper-restore";

  /** The fewest that SCRAM allows. The password is random. */
  private static final int ITERATIONS = 4096;

  private static final int SALT_BYTES = 28;
  private static final String HMAC = "HmacSHA256";

  private RouterUser() {}

  /**
   * Replaces all users. It writes the document itself, because a server without SCRAM refuses
   * {@code createUser}.
   */
  static void replaceAll(MongoClient configServer, String password) {
    MongoCollection<BsonDocument> users =
        configServer
            .getDatabase("admin")
            .getCollection("system.users", BsonDocument.class)
            .withWriteConcern(WriteConcern.MAJORITY);
    users.deleteMany(new BsonDocument());
    users.insertOne(
        BsonDocument.parse(
            """
            {_id: 'admin.%1$s', user: '%1$s', db: 'admin', roles: [{role: 'root', db: 'admin'}],
             credentials: {'SCRAM-SHA-256': %2$s}}
            """
                .formatted(NAME, scram(password))));
  }

  /** The stored form of a password, as in RFC 5802. */
  private static String scram(String password) {
    byte[] salt = new byte[SALT_BYTES];
    new SecureRandom().nextBytes(salt);
    try {
      byte[] salted =
          SecretKeyFactory.getInstance("PBKDF2With" + HMAC)
              .generateSecret(new PBEKeySpec(password.toCharArray(), salt, ITERATIONS, 256))
              .getEncoded();
      Mac mac = Mac.getInstance(HMAC);
      mac.init(new SecretKeySpec(salted, HMAC));
      byte[] clientKey = mac.doFinal("Client Key".getBytes(StandardCharsets.US_ASCII));
      byte[] serverKey = mac.doFinal("Server Key".getBytes(StandardCharsets.US_ASCII));
      Base64.Encoder base64 = Base64.getEncoder();
      return "{iterationCount: %d, salt: '%s', storedKey: '%s', serverKey: '%s'}"
          .formatted(
              ITERATIONS,
              base64.encodeToString(salt),
              base64.encodeToString(MessageDigest.getInstance("SHA-256").digest(clientKey)),
              base64.encodeToString(serverKey));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }
}
