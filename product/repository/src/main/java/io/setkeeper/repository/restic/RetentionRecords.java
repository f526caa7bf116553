package io.setkeeper.repository.restic;

import io.setkeeper.core.backup.Retention;
import io.setkeeper.repository.BackupFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.bson.BSONException;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.json.JsonParseException;

/**
 * The retentions that have applied to a replica set's backups in a repository. Each is a snapshot
 * of format 7 without the tag {@code of}, so listings of backups, copies and pulls ignore it. There
 * is one for each change of the setting.
 */
public record RetentionRecords(Repository repository) {
  private static final String OWNER = "retention-of=";

  /** A number that grows with each save follows, and then the JSON in base64. */
  private static final String STATE = "retention=";

  /**
   * A saved retention.
   *
   * @param id its name in the repository
   */
  public record Saved(String id, long number, Retention kept) {
    /** The later one. Two processes can save the same number, and then both retentions count. */
    private Saved or(Saved other) {
      return number == other.number ? new Saved(other.id, number, kept.union(other.kept)) : other;
    }
  }

  /** The retention that applies now; empty if none was saved. */
  public Optional<Saved> last(String set) throws InterruptedException {
    List<Saved> all = new ArrayList<>();
    var _ =
        repository
            .withStrictListings()
            .withoutLocks()
            .read(
                List.of("snapshots", "--json", "--tag", owner(set)),
                json -> {
                  JsonObjects.read(json, snapshot -> all.add(parse(snapshot)));
                  return all;
                });
    return all.stream()
        .sorted(Comparator.comparingLong(Saved::number).thenComparing(Saved::id))
        .reduce(Saved::or);
  }

  /** Saves the retention that follows the last one, and returns the one that applies then. */
  public Saved save(String set, Optional<Saved> last, Retention kept) throws InterruptedException {
    long number = last.map(Saved::number).orElse(0L) + 1;
    repository.saveState(
        owner(set) + "," + STATE + number + ".",
        new BsonDocument("keep", new BsonString(kept.toString())));
    return last(set)
        .orElseThrow(() -> new BackupFailure("restic does not list the saved retention"));
  }

  /** Replaces all of a set's records by a new one. */
  public Saved rewrite(String set, Saved last) throws InterruptedException {
    List<String> earlier = repository.idsWith(owner(set));
    Saved saved = save(set, Optional.of(last), last.kept());
    repository.delete(earlier);
    return saved;
  }

  private String owner(String set) {
    return OWNER + repository.of() + "/" + set;
  }

  private static Saved parse(BsonDocument snapshot) {
    String id = Inventory.id(snapshot);
    try {
      String[] parts = Snapshots.tag(Snapshots.tagsOf(snapshot), STATE).split("\\.", 2);
      String json = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8);
      return new Saved(
          id,
          Long.parseLong(parts[0]),
          Retention.parse(BsonDocument.parse(json).getString("keep").getValue()));
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | JsonParseException
        | BSONException e) {
      throw new BackupFailure(
          "the saved retention can't be read. Delete it: restic forget " + id, e);
    }
  }
}
