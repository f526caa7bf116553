package io.setkeeper.repository.log;

import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.repository.restic.Inventory;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryKeys;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.bson.BSONException;
import org.bson.BsonArray;
import org.bson.BsonBinary;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/**
 * A request to a backup process to add or remove a password of a repository. Only the pods are sure
 * to reach the storage. It uses the port and the answers of {@link LogProtocol}.
 *
 * <p>It is signed with the pod's password, so it lets nobody read the backups who could not before.
 *
 * @param isSecond whether it is about the second repository
 * @param users for a removal, the only StatefulSets that may be writing to the repository, as
 *     {@code namespace/name}; empty to skip that check
 */
public record KeyRequest(Action action, boolean isSecond, String password, List<String> users) {
  /** The start of the failure if other StatefulSets write to the repository. Their names follow. */
  public static final String SHARED = "the repository is shared with ";

  /** The names are part of the protocol. */
  public enum Action {
    ADD,
    REMOVE
  }

  /** The line of the request, for a pod whose first repository has this password. */
  public String line(String ofPod) {
    String body =
        new BsonDocument("action", new BsonString(action.name()))
            .append("second", BsonBoolean.valueOf(isSecond))
            .append("password", new BsonString(password))
            .append("users", new BsonArray(users.stream().map(BsonString::new).toList()))
            .toJson();
    return new BsonDocument("key", new BsonString(body))
        .append("signature", new BsonBinary(signature(body, ofPod)))
        .toJson();
  }

  /** Parses a line; empty unless it is such a request, and is signed with this password. */
  public static Optional<KeyRequest> parse(String line, String ofPod) {
    try {
      BsonDocument signed = BsonDocument.parse(line);
      String body = signed.getString("key").getValue();
      if (ofPod.isBlank()
          || !MessageDigest.isEqual(
              signature(body, ofPod), signed.getBinary("signature").getData())) {
        return Optional.empty();
      }
      BsonDocument it = BsonDocument.parse(body);
      return Optional.of(
          new KeyRequest(
              Action.valueOf(it.getString("action").getValue()),
              it.getBoolean("second").getValue(),
              it.getString("password").getValue(),
              it.getArray("users").stream().map(of -> of.asString().getValue()).toList()));
    } catch (JsonParseException | BSONException | IllegalArgumentException other) {
      return Optional.empty();
    }
  }

  private static byte[] signature(String body, String key) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key.strip().getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
      return mac.doFinal(body.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /**
   * Carries the request out.
   *
   * @param directory that of restic's cache
   */
  public void run(RepositoryVariables ofPod, Path directory) throws InterruptedException {
    RepositoryVariables variables =
        isSecond
            ? ofPod
                .second()
                .orElseThrow(
                    () -> new BackupFailure("the pod was started without a second repository"))
            : ofPod;
    RepositoryKeys keys = new RepositoryKeys(variables, directory);
    if (action == Action.ADD) {
      keys.add(password);
      return;
    }
    long lately = Instant.now().minus(ReportText.SILENCE).getEpochSecond();
    List<String> others =
        new Inventory(new Repository(variables.all(), "", directory).withoutLocks())
            .list().stream()
                .filter(it ->
                    it.backups().segments().stream()
                        .anyMatch(segment -> segment.to().seconds() > lately))
                .map(StoredSet::of)
                .filter(of -> !users.isEmpty() && !users.contains(of))
                .toList();
    if (!others.isEmpty()) {
      throw new BackupFailure(SHARED + String.join(", ", others));
    }
    keys.remove(password);
  }

  /** Without the password. */
  @Override
  public String toString() {
    return "KeyRequest " + action;
  }
}
