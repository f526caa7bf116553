package io.setkeeper.mongodb.connection;

import com.mongodb.MongoCredential;
import com.mongodb.MongoSecurityException;
import io.setkeeper.core.state.MemberKeys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The key file with which the set's mongods log in to each other. They do so as the user {@code
 * __system} of the database local. No volume holds that user, so a mongod knows it before there is
 * any other user (source: internal_auth.cpp). It may do everything.
 */
public final class KeyFile {
  private static final String USER = "__system";
  private static final String DATABASE = "local";

  private KeyFile() {}

  /**
   * The credentials for each key in the file, of which there is at least one. A key is changed by a
   * file with the old and the new one, and a mongod may know only one of them.
   *
   * @throws IllegalArgumentException if the file can't be read or holds no key
   */
  public static List<Credentials> readCredentials(Path file) {
    try {
      List<String> keys = MemberKeys.parse(Files.readString(file)).keys();
      if (keys.isEmpty()) {
        throw new IllegalArgumentException(file + " holds no key: it must be mongod's --keyFile");
      }
      return keys.stream().map(KeyFile::credentials).toList();
    } catch (IOException e) {
      throw new IllegalArgumentException(file + " can't be read: " + e.getMessage(), e);
    }
  }

  /** The credentials for a key. */
  static Credentials credentials(String key) {
    return new Credentials(USER, key, DATABASE, Optional.empty());
  }

  /** A failed authentication with a reason of its own, in place of the server's answer. */
  static MongoSecurityException unusable(String why) {
    return new MongoSecurityException(
        MongoCredential.createCredential(USER, DATABASE, new char[0]), why);
  }

  /** A failed authentication on a mongod that only accepts the key file. */
  static MongoSecurityException missing(MongoSecurityException authFailure) {
    return new MongoSecurityException(
        authFailure.getCredential(),
        "it is in no set and does not know the sidecar's user, so the sidecar can't check whether"
            + " it is empty; give every sidecar the mongods' key file (SETKEEPER_KEY_FILE), or"
            + " empty the volume if it has data of another set",
        authFailure);
  }

  /** The failure of a mongod that accepts none of the keys. */
  static final class Rejected extends MongoSecurityException {
    private static final long serialVersionUID = 1L;

    Rejected(String why) {
      super(MongoCredential.createCredential(USER, DATABASE, new char[0]), why);
    }
  }
}
