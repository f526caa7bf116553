package io.setkeeper.backup.collection;

import com.mongodb.MongoCommandException;
import com.mongodb.MongoException;
import io.setkeeper.core.state.Plural;
import io.setkeeper.repository.BackupFailure;
import io.setkeeper.repository.FailureReason;
import io.setkeeper.repository.collection.CatalogReader;
import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.collection.LiveDeployment;
import io.setkeeper.repository.collection.WorkerProtocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonString;
import org.bson.BsonValue;

/**
 * The copier of collections from restored data into the running deployment.
 *
 * <p>Why no live data is lost: it updates and deletes no document, drops only its own temporary
 * collection, and renames without {@code dropTarget}. It adds no TTL index to an existing
 * collection, and inserts nothing into an existing capped one.
 *
 * <p>A run can be killed and repeated. The checkpoint has the finished collections, and the UUID of
 * the temporary one from before its rename. A target with that UUID is finished, too.
 */
record CollectionCopier(
    CatalogReader restored,
    LiveDeployment live,
    CollectionSelection selection,
    CollectionName temporary,
    Checkpoint checkpoint,
    Consumer<String> out) {
  private static final int NAMESPACE_NOT_FOUND = 26;
  private static final int NAMESPACE_EXISTS = 48;
  private static final int WIRE_VERSION_5_0 = 13;
  private static final int NAMES_SHOWN = 20;
  private static final String PENDING = "pendingIdentity";

  /**
   * Copies the selected collections. It checks all of them before the first write.
   *
   * @throws BackupFailure if one is refused
   */
  CopyReport run() throws InterruptedException {
    List<CollectionInfo> sources = select();
    check(sources);
    CopyReport all = new CopyReport(0, false, List.of());
    try {
      dropTemporary();
      for (CollectionInfo source : sources) {
        Optional<CopyReport> earlier = finished(source);
        CopyReport report = earlier.isPresent() ? earlier.get() : copy(source);
        checkpoint.write(key(source), report.toDocument());
        report.lines().forEach(out);
        all = all.and(report);
      }
    } catch (BackupFailure | MongoException e) {
      dropTemporary();
      throw e;
    }
    List<String> notes = sources.stream().flatMap(it -> gridFsNote(it).stream()).toList();
    notes.forEach(out);
    return all.and(new CopyReport(0, false, notes));
  }

  private Optional<String> gridFsNote(CollectionInfo source) {
    return source
        .gridFsPartner()
        .filter(it -> !selection.selects(it.collection()))
        .map(it ->
            "%s has only a part of each GridFS file. The files are complete once %s is restored to the same time"
                .formatted(source.name(), it));
  }

  private List<CollectionInfo> select() {
    CollectionName wanted = selection.source();
    List<String> names = restored.names(wanted.database());
    List<CollectionInfo> selected =
        names.stream()
            .filter(selection::selects)
            .flatMap(it -> restored.find(wanted.sibling(it)).stream())
            .sorted(Comparator.comparing(CollectionInfo::isView))
            .toList();
    if (selected.isEmpty()) {
      throw new BackupFailure(
          "%s matches no collection at the target time. %s"
              .formatted(
                  wanted,
                  names.isEmpty()
                      ? "The databases were: " + shortened(restored.databases())
                      : "The database had: " + shortened(names)));
    }
    return selected;
  }

  private static String shortened(List<String> names) {
    return names.stream()
        .limit(NAMES_SHOWN)
        .collect(Collectors.joining(", ", "", names.size() > NAMES_SHOWN ? ", ..." : ""));
  }

  private void check(List<CollectionInfo> sources) throws InterruptedException {
    List<String> obstacles = new ArrayList<>();
    boolean isWildcard = selection.source().isWildcard();
    for (CollectionInfo source : sources) {
      CollectionName target = target(source);
      if (source.isView() && !isWildcard && !target.database().equals(source.name().database())) {
        obstacles.add(
            source.name()
                + " is a view, which reads only its own database. Choose a name in that database with --as");
      } else if (finished(source).isEmpty()) {
        source
            .obstacle(target, live.find(target), selection.onlyMissing())
            .map(it -> TargetCheck.orExclude(it, selection, source.name()))
            .ifPresent(obstacles::add);
      }
    }
    if (!obstacles.isEmpty()) {
      throw new BackupFailure(String.join(". ", obstacles));
    }
  }

  private Optional<CopyReport> finished(CollectionInfo source) throws InterruptedException {
    Optional<BsonDocument> saved = checkpoint.read(key(source));
    Optional<BsonValue> pending = saved.map(it -> it.get(PENDING));
    return pending.isEmpty()
            || pending.equals(live.find(target(source)).map(CollectionInfo::identity))
        ? saved.map(CopyReport::of)
        : Optional.empty();
  }

  private CopyReport copy(CollectionInfo source) throws InterruptedException {
    CollectionName target = target(source);
    if (live.find(target).isEmpty()) {
      if (source.isView()) {
        createView(source);
      } else {
        createCollection(source);
      }
      Optional<CopyReport> created = finished(source);
      if (created.isPresent()) {
        return created.get();
      }
      dropTemporary();
    }
    // An application may have created the target since the first check.
    check(List.of(source));
    return insertMissing(source, existing(target));
  }

  private void createView(CollectionInfo source) throws InterruptedException {
    CopyReport report = new CopyReport(0, false, List.of(target(source) + ": restored the view"));
    checkpoint.write(key(source), report.toDocument().append(PENDING, source.identity()));
    create(target(source), source.options());
  }

  /** A copy under another name exists for comparison, so its documents must not expire. */
  private void createCollection(CollectionInfo original) throws InterruptedException {
    CollectionName target = target(original);
    boolean omitsExpiry = original.expires() && !target.equals(original.name());
    CollectionInfo source = omitsExpiry ? original.withoutExpiry(!canAddTtl()) : original;
    out.accept("Copying %s into the temporary collection %s".formatted(source.name(), temporary));
    BsonDocument options = source.options().clone();
    // Nothing may expire before the documents are counted.
    Optional<BsonValue> expiry = Optional.ofNullable(options.remove(CollectionInfo.TTL));
    List<String> lines = new ArrayList<>();
    BsonDocument raised =
        source.isCapped()
            ? source.exceededLimits(restored.usage(source.name()))
            : new BsonDocument();
    if (!raised.isEmpty()) {
      options.putAll(raised);
      lines.add(
          "Warning: the capped collection %s exceeded its limits at the target time, so %s has the higher limits %s. To change them, use collMod"
              .formatted(source.name(), target, raised.toJson()));
    }
    create(temporary, options);
    if (source.sharding().isPresent()) {
      shard(source, source.sharding().get());
    }
    BsonValue identity = existing(temporary).identity();
    DocumentCopy.Counts counts =
        new DocumentCopy(restored, source, live, temporary, false).run(out);
    lines.addAll(omissions(counts, target));
    long count = live.retry(it -> it.documents(temporary).countDocuments());
    if (count + counts.rejected().values().stream().mapToLong(it -> it).sum() != counts.read()) {
      throw new BackupFailure(
          "%s had %d documents, but its copy has %d, so it was discarded. Make sure that no client writes to %s, and try again"
              .formatted(source.name(), counts.read(), count, temporary));
    }
    enableShardKeyTtl(source);
    List<BsonDocument> indexes = source.indexesMissingIn(existing(temporary));
    if (!indexes.isEmpty()) {
      out.accept(
          "%s: building the indexes %s"
              .formatted(
                  target, shortened(indexes.stream().map(CollectionCopier::nameOf).toList())));
      live.buildIndexes(temporary, indexes);
    }
    if (expiry.isPresent()) {
      live.write(
          temporary.database(),
          command("collMod", temporary).append(CollectionInfo.TTL, expiry.get()));
    }
    if (!existing(temporary).identity().equals(identity)) {
      throw dropped(temporary);
    }
    lines.addFirst(target + ": restored " + Plural.of(count, "document") + WorkerProtocol.RENAMED);
    if (omitsExpiry) {
      original.expiryCommands(target).forEach(it -> lines.add(expiryNote(target, it)));
    } else if (source.expires()) {
      lines.add(expiryWarning(target));
    }
    checkpoint.write(
        key(source),
        new CopyReport(count, !counts.rejected().isEmpty(), lines)
            .toDocument()
            .append(PENDING, identity));
    BsonDocument rename =
        new BsonDocument("renameCollection", new BsonString(temporary.toString()))
            .append("to", new BsonString(target.toString()))
            .append("dropTarget", BsonBoolean.FALSE);
    live.write("admin", rename, Set.of(NAMESPACE_EXISTS, NAMESPACE_NOT_FOUND));
  }

  /** Whether {@code collMod} can make an existing index a TTL index. */
  private boolean canAddTtl() throws InterruptedException {
    BsonDocument hello = live.retry(_ -> live.send("admin", BsonDocument.parse("{hello: 1}")));
    return hello.getNumber("maxWireVersion").intValue() > WIRE_VERSION_5_0;
  }

  private void create(CollectionName name, BsonDocument options) throws InterruptedException {
    BsonDocument create = command("create", name);
    create.putAll(options);
    // Old versions stored these, and later ones reject them.
    create.keySet().removeAll(Set.of("autoIndexId", "flags"));
    live.write(name.database(), create, Set.of(NAMESPACE_EXISTS));
  }

  /**
   * The shard key's indexes come first, or MongoDB would create one with its own name and options.
   */
  private void shard(CollectionInfo source, BsonDocument sharding) throws InterruptedException {
    BsonDocument key = sharding.getDocument("key");
    List<String> fields = List.copyOf(key.keySet());
    List<BsonDocument> indexes =
        source.indexes().stream()
            .filter(it ->
                it.getDocument("key").keySet().stream()
                    .limit(fields.size())
                    .toList()
                    .equals(fields))
            .map(BsonDocument::clone)
            .toList();
    indexes.forEach(it -> it.replace(CollectionInfo.TTL, CollectionInfo.LONGEST_TTL));
    if (!indexes.isEmpty()) {
      live.buildIndexes(temporary, indexes);
    }
    live.write("admin", new BsonDocument("enableSharding", new BsonString(temporary.database())));
    live.write(
        "admin",
        new BsonDocument("shardCollection", new BsonString(temporary.toString()))
            .append("key", key)
            .append("unique", sharding.getBoolean("unique", BsonBoolean.FALSE))
            .append("collation", simpleCollation()));
  }

  /** Sets the TTLs that {@link #shard} has postponed until the documents are counted. */
  private void enableShardKeyTtl(CollectionInfo source) throws InterruptedException {
    List<String> built =
        existing(temporary).indexes().stream().map(CollectionCopier::nameOf).toList();
    for (BsonDocument index : source.indexes()) {
      if (index.containsKey(CollectionInfo.TTL) && built.contains(nameOf(index))) {
        BsonDocument change = index.clone();
        change.keySet().retainAll(Set.of("name", CollectionInfo.TTL));
        live.write(temporary.database(), command("collMod", temporary).append("index", change));
      }
    }
  }

  /** Unique indexes come first: restored documents that violate one would prevent its build. */
  private CopyReport insertMissing(CollectionInfo source, CollectionInfo target)
      throws InterruptedException {
    CollectionName name = target.name();
    List<String> lines = new ArrayList<>();
    List<String> differences = source.differences(target);
    if (!differences.isEmpty()) {
      lines.add(
          "Warning: %s keeps its current options, which differ from those at the target time: %s"
              .formatted(name, String.join(", ", differences)));
    }
    if (source.isView()) {
      lines.addFirst(name + ": the view exists");
      return new CopyReport(0, false, lines);
    }
    List<BsonDocument> indexes = source.indexesMissingIn(target);
    Predicate<BsonDocument> isUnique = it -> it.containsKey("unique");
    boolean hasIndexes = addIndexes(name, indexes.stream().filter(isUnique).toList(), lines);
    out.accept("Inserting the documents that are missing from " + name);
    DocumentCopy.Counts counts = new DocumentCopy(restored, source, live, name, true).run(out);
    hasIndexes &= addIndexes(name, indexes.stream().filter(isUnique.negate()).toList(), lines);
    if (!existing(name).identity().equals(target.identity())) {
      throw dropped(name);
    }
    lines.addFirst(
        "%s: inserted %s, of %d at the target time"
            .formatted(name, Plural.of(counts.inserted(), "missing document"), counts.read()));
    lines.addAll(omissions(counts, name));
    if (target.expires()) {
      lines.add(expiryWarning(name));
    }
    return new CopyReport(counts.inserted(), !hasIndexes || !counts.rejected().isEmpty(), lines);
  }

  /** The warnings about the documents of the target time that the target still lacks. */
  private static List<String> omissions(DocumentCopy.Counts counts, CollectionName target) {
    String compare =
        "To compare the documents, restore the collection under another name with --as";
    List<String> lines = new ArrayList<>();
    if (counts.differing() > 0) {
      lines.add(
          "Warning: %s keeps %s whose contents differ from those at the target time, because a restore overwrites nothing. %s"
              .formatted(target, Plural.of(counts.differing(), "document"), compare));
    }
    counts
        .rejected()
        .forEach((index, count) ->
            lines.add(
                "Warning: %s of %s rejected %s. %s"
                    .formatted(
                        index.isEmpty() ? "a unique index" : "the unique index " + index,
                        target,
                        Plural.of(count, "document"),
                        index.equals(DocumentCopy.ID_INDEX)
                            ? "Documents with the same _id were on different shards. Distribute the collection as it was, with sh.splitAt() and sh.moveChunk(), then restore it again with --missing"
                            : compare)));
    return lines;
  }

  /** Builds indexes on a live collection, and returns false if it rejected one. */
  private boolean addIndexes(CollectionName target, List<BsonDocument> indexes, List<String> lines)
      throws InterruptedException {
    boolean accepted = true;
    for (BsonDocument index : indexes) {
      String warning =
          "Warning: the index %s of %s was not restored, because ".formatted(nameOf(index), target);
      String definition = ". Its definition was " + index.toJson();
      if (index.containsKey(CollectionInfo.TTL)) {
        lines.add(warning + "a TTL index could delete current documents" + definition);
        continue;
      }
      out.accept("%s: building the index %s".formatted(target, nameOf(index)));
      try {
        live.buildIndexes(target, List.of(index));
        lines.add("%s: restored the index %s".formatted(target, nameOf(index)));
      } catch (MongoCommandException e) {
        lines.add(warning + FailureReason.of(e) + definition);
        accepted = false;
      }
    }
    return accepted;
  }

  private void dropTemporary() throws InterruptedException {
    if (live.find(temporary).isPresent()) {
      live.write(temporary.database(), command("drop", temporary), Set.of(NAMESPACE_NOT_FOUND));
    }
  }

  private CollectionInfo existing(CollectionName name) throws InterruptedException {
    return live.find(name).orElseThrow(() -> dropped(name));
  }

  private static BackupFailure dropped(CollectionName name) {
    return new BackupFailure(
        name
            + " was dropped or replaced during the restore. Stop the client that did this, and try again");
  }

  private CollectionName target(CollectionInfo source) {
    return selection.targetOf(source.name());
  }

  private String key(CollectionInfo source) {
    return key(source.name(), target(source));
  }

  /** The checkpoint's key for the copy of one collection. */
  static String key(CollectionName source, CollectionName target) {
    return source + "\0" + target;
  }

  private static String expiryWarning(CollectionName name) {
    return "Warning: the TTL of %s deletes restored documents that have expired. To keep those, restore the collection under a new name with --as"
        .formatted(name);
  }

  private static String expiryNote(CollectionName name, BsonDocument command) {
    return "%s: the TTL is omitted, so no document expires. To set it, run in mongosh: db.getSiblingDB(\"%s\").runCommand(%s)"
        .formatted(name, name.database(), command.toJson());
  }

  private static String nameOf(BsonDocument index) {
    return index.getString("name").getValue();
  }

  private static BsonDocument simpleCollation() {
    return new BsonDocument("locale", new BsonString("simple"));
  }

  private static BsonDocument command(String command, CollectionName name) {
    return new BsonDocument(command, new BsonString(name.collection()));
  }
}
