package io.setkeeper.repository.restic;

import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.mongodb.backup.Topology;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.history.CopyPlan;
import io.setkeeper.repository.history.Description;
import io.setkeeper.repository.history.Listing;
import io.setkeeper.repository.history.StoredSet;
import io.setkeeper.repository.isolated.ReceivedBackups;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bson.BsonArray;
import org.bson.BsonDocument;

/**
 * The StatefulSets in a repository, with their descriptions.
 *
 * <p>A description is a snapshot of format 2 with one file. It has none of the tags by which a
 * process of format 1 knows a snapshot, so such a process ignores it. The same holds for the {@link
 * Topology} of a sharded cluster.
 */
public record Inventory(Repository repository) {
  private static final String FILE = "statefulset.json";
  private static final String DESCRIPTION = "description=";
  private static final String TOPOLOGY = "topology=";
  private static final String TOPOLOGY_FILE = "topology.json";
  private static final String RELEASE = "release=";
  private static final Pattern PARTS = Pattern.compile("(\\d{1,18})\\.(\\d{1,18})\\.(\\w+)");

  /** A forged description or topology can have any size. */
  private static final int LARGEST_FILE = 32 << 20;

  /** Lists all StatefulSets, by name. */
  public List<StoredSet> list() throws InterruptedException {
    return repository.read(
        List.of("snapshots", "--json"),
        json -> parse(json, (_, tags) -> repository.isListed(tags)));
  }

  /** Lists all StatefulSets, with what is known of them if the repository is an isolated one. */
  public ReceivedBackups received() throws InterruptedException {
    return received(false);
  }

  /**
   * The same for a pull.
   *
   * @param withContents whether to keep the tags of every snapshot, which can be millions in a
   *     repository that refuses deletions
   */
  public ReceivedBackups received(boolean withContents) throws InterruptedException {
    return repository.read(
        List.of("snapshots", "--json"),
        json -> {
          Map<String, Long> receipts = new HashMap<>();
          List<String> states = new ArrayList<>();
          BiPredicate<BsonDocument, List<String>> isListed =
              (snapshot, tags) -> {
                Snapshots.receipt(tags).ifPresent(it -> receipts.put(id(snapshot), it));
                tags.stream().filter(it -> it.startsWith(PullRecords.STATE)).forEach(states::add);
                return repository.isListed(tags);
              };
          CopyPlan.Side side =
              withContents
                  ? side(json, isListed)
                  : new CopyPlan.Side(parse(json, isListed), Map.of());
          return new ReceivedBackups(side, receipts, PullRecords.state(states));
        });
  }

  /** Lists some StatefulSets, for a comparison with another repository. */
  public CopyPlan.Side side(List<String> statefulSets) throws InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("snapshots", "--json"));
    statefulSets.forEach(of -> arguments.addAll(List.of("--tag", Snapshots.of(of))));
    return repository.read(arguments, json -> side(json, (_, _) -> true));
  }

  static CopyPlan.Side side(InputStream json, BiPredicate<BsonDocument, List<String>> isListed)
      throws IOException {
    Map<String, CopyPlan.Content> contents = new HashMap<>();
    List<StoredSet> sets =
        parse(
            json,
            (snapshot, tags) -> {
              boolean isWanted = isListed.test(snapshot, tags);
              if (isWanted && !Snapshots.tag(tags, Snapshots.of("")).isEmpty()) {
                contents.put(id(snapshot), content(tags));
              }
              return isWanted;
            });
    return new CopyPlan.Side(sets, contents);
  }

  private static CopyPlan.Content content(List<String> tags) {
    List<String> own = tags.stream().filter(it -> !it.startsWith(Snapshots.RECEIVED)).toList();
    return new CopyPlan.Content(String.join(",", own), Snapshots.bytes(tags));
  }

  /** Reads the content of a description. */
  public String read(Description description) throws InterruptedException {
    return dump(description.id(), FILE);
  }

  /** Reads the newest topology of config servers; empty for any other set. */
  public Optional<Topology> topology(StoredSet stored) throws InterruptedException {
    return stored.topologies().isEmpty()
        ? Optional.empty()
        : Optional.of(
            Topology.read(BsonDocument.parse(dump(stored.topologies().getLast(), TOPOLOGY_FILE))));
  }

  /** Saves a topology. The directory must be empty. */
  public void saveTopology(Path directory, String set, Topology topology)
      throws InterruptedException {
    write(directory, TOPOLOGY_FILE, topology.document().toJson());
    var _ = repository.save(directory, set, TOPOLOGY + Instant.now().toEpochMilli());
  }

  private String dump(String id, String file) throws InterruptedException {
    return repository.read(
        List.of("dump", id, "/" + file),
        in -> {
          byte[] bytes = in.readNBytes(LARGEST_FILE);
          if (in.read() >= 0) {
            throw new BackupFailure("the file %s is too large".formatted(file));
          }
          return new String(bytes, StandardCharsets.UTF_8);
        });
  }

  /**
   * Saves a description.
   *
   * @param directory an empty directory
   * @param unsaved the description without a name
   */
  public Description save(Path directory, Description unsaved, String content)
      throws InterruptedException {
    write(directory, FILE, content);
    return new Description(
        repository.save(directory, unsaved.set(), tags(unsaved)),
        unsaved.set(),
        unsaved.since(),
        unsaved.saved(),
        unsaved.digest(),
        unsaved.release());
  }

  private static void write(Path directory, String file, String content) {
    try {
      Files.writeString(directory.resolve(file), content);
    } catch (IOException e) {
      throw new BackupFailure("the directory %s can't be used: %s".formatted(directory, e), e);
    }
  }

  static String tags(Description it) {
    return "%s%d.%d.%s%s"
        .formatted(
            DESCRIPTION,
            it.since(),
            it.saved(),
            it.digest(),
            it.release().map(release -> "," + RELEASE + release).orElse(""));
  }

  /**
   * Reads restic's list of snapshots. Those of other programs don't count.
   *
   * @param isListed sees every snapshot, and its tags
   */
  static List<StoredSet> parse(InputStream json, BiPredicate<BsonDocument, List<String>> isListed)
      throws IOException {
    Map<String, Found> found = new TreeMap<>();
    JsonObjects.read(
        json,
        snapshot -> {
          List<String> tags = Snapshots.tagsOf(snapshot);
          String of = Snapshots.tag(tags, Snapshots.of(""));
          if (isListed.test(snapshot, tags) && !of.isEmpty()) {
            Found its = found.computeIfAbsent(of, _ -> new Found());
            // A restore with a cutoff needs the segments that were replaced after it.
            Snapshots.receipt(tags).ifPresent(_ -> its.listing().keepAllReplaced());
            Snapshots.add(snapshot, its.listing());
            description(snapshot).ifPresent(its.descriptions()::add);
            // Sorted by the number. One with the same time must not hide another.
            tag(snapshot, TOPOLOGY)
                .map(time -> "%20s %s".formatted(time, id(snapshot)))
                .ifPresent(order -> its.topologies().put(order, id(snapshot)));
          }
        });
    return found.entrySet().stream()
        .map(it ->
            new StoredSet(
                it.getKey(),
                it.getValue().listing().backups(),
                it.getValue().descriptions(),
                List.copyOf(it.getValue().topologies().values())))
        .toList();
  }

  private record Found(
      Listing listing, List<Description> descriptions, SortedMap<String, String> topologies) {
    Found() {
      this(new Listing(), new ArrayList<>(), new TreeMap<>());
    }
  }

  static String id(BsonDocument snapshot) {
    return snapshot.getString("id").getValue();
  }

  private static Optional<Description> description(BsonDocument snapshot) {
    return tag(snapshot, DESCRIPTION)
        .map(PARTS::matcher)
        .filter(Matcher::matches)
        .map(parts ->
            new Description(
                id(snapshot),
                tag(snapshot, "set=").orElse(""),
                Long.parseLong(parts.group(1)),
                Long.parseLong(parts.group(2)),
                parts.group(3),
                tag(snapshot, RELEASE).flatMap(MongoVersion::parse)));
  }

  private static Optional<String> tag(BsonDocument snapshot, String name) {
    return snapshot.getArray("tags", new BsonArray()).stream()
        .map(tag -> tag.asString().getValue())
        .filter(tag -> tag.startsWith(name))
        .map(tag -> tag.substring(name.length()))
        .findFirst();
  }
}
