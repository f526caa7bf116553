package io.setkeeper.backup.mongod;

import io.setkeeper.core.backup.FileOptions;
import io.setkeeper.core.backup.FileOptions.Option;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonString;

/**
 * The settings with which WiredTiger has created the collections and indexes in copied files. They
 * show the {@link FileOptions} of the member that was backed up, which a backup does not record.
 *
 * @param alone the standalone mongod that has the files open
 */
record TableSettings(CloneMongod alone) {
  private static final String COMPRESSOR = "block_compressor";
  private static final String PREFIX_COMPRESSION = "prefix_compression";
  private static final String OWN_SETTINGS = "storageEngine";
  private static final String ID_INDEX = "_id_";
  private static final String PROBE = "setkeeper.probe";

  /** The settings that shape a file, and whose defaults are the same in all versions. */
  private static final List<String> ALWAYS_COMPARED =
      List.of(
          COMPRESSOR, PREFIX_COMPRESSION, "allocation_size", "internal_page_max", "leaf_page_max");

  /** The settings of a collection, and those of each of its indexes by name. */
  private record Tables(Map<String, String> documents, Map<String, Map<String, String>> indexes) {}

  /**
   * What a look at one collection shows.
   *
   * @param hasOtherOplog whether the oplog has another compressor. {@link OplogTrim} writes that of
   *     a base backup with mongod's default.
   */
  record Sample(FileOptions options, boolean hasOtherOplog) {}

  /** The files are not trusted, so only known values become options. */
  Sample sample() {
    Tables typical =
        ordinary().findFirst().map(this::read).orElseGet(() -> read("admin", "system.version"));
    String compressor = typical.documents().getOrDefault(COMPRESSOR, "");
    String prefixes =
        typical.indexes().getOrDefault(ID_INDEX, Map.of()).getOrDefault(PREFIX_COMPRESSION, "");
    Map<Option, String> values =
        new HashMap<>(Map.of(Option.COMPRESSOR, compressor, Option.PREFIX_COMPRESSION, prefixes));
    values.values().removeIf(it -> !it.matches("none|snappy|zlib|zstd|true|false"));
    return new Sample(
        new FileOptions(values, false),
        !compressor.equals(read("local", "oplog.rs").documents().get(COMPRESSOR)));
  }

  /**
   * The first collection or index that an initial sync would create with other settings. A new
   * collection shows which ones, so no default of mongod is assumed here.
   *
   * @param options those that the mongod runs with
   */
  Optional<String> mismatch(FileOptions options) {
    var _ = alone.run("local", new BsonDocument("create", new BsonString(PROBE)));
    Tables probe = read("local", PROBE);
    alone.collection("local", PROBE).drop();
    return ordinary().flatMap(it -> mismatch(it, probe, options).stream()).findFirst();
  }

  private Optional<String> mismatch(Collections.Collection of, Tables probe, FileOptions options) {
    Tables found = read(of);
    Optional<String> documents =
        difference(found.documents(), probe.documents(), options.value(Option.COLLECTION_CONFIG));
    if (documents.isPresent() || optionsOf(of).containsKey("indexOptionDefaults")) {
      return documents.map(it -> of + " " + it);
    }
    Map<String, String> wanted = probe.indexes().getOrDefault(ID_INDEX, Map.of());
    for (Map.Entry<String, Map<String, String>> index : found.indexes().entrySet()) {
      Optional<String> difference =
          difference(index.getValue(), wanted, options.value(Option.INDEX_CONFIG));
      if (difference.isPresent() && !hasOwnSettings(of, index.getKey())) {
        return Optional.of("the index %s of %s %s".formatted(index.getKey(), of, difference.get()));
      }
    }
    return Optional.empty();
  }

  /** Compares the usual settings, and those that the member's config string names. */
  static Optional<String> difference(
      Map<String, String> found, Map<String, String> wanted, Optional<String> configString) {
    Set<String> keys = new LinkedHashSet<>(ALWAYS_COMPARED);
    keys.addAll(parse(configString.orElse("")).keySet());
    return keys.stream()
        .filter(it -> found.containsKey(it) && wanted.containsKey(it))
        .filter(it -> !found.getOrDefault(it, "").equals(wanted.get(it)))
        .findFirst()
        .map(it -> "has %s=%s instead of %s".formatted(it, found.get(it), wanted.get(it)));
  }

  /** The users' collections that get their settings from mongod's options. */
  private Stream<Collections.Collection> ordinary() {
    return Collections.databases(alone.client()).stream()
        .filter(it -> !it.equals("admin") && !it.equals("config"))
        .flatMap(it -> Collections.in(alone.client(), it).stream())
        .filter(it -> it.isStored() && !it.name().startsWith("system."))
        .filter(it -> Stream.of(OWN_SETTINGS, "timeseries").noneMatch(optionsOf(it)::containsKey));
  }

  private static BsonDocument optionsOf(Collections.Collection collection) {
    return collection.info().getDocument("options", new BsonDocument());
  }

  private boolean hasOwnSettings(Collections.Collection of, String index) {
    return alone
        .collection(of.database(), of.name())
        .listIndexes(BsonDocument.class)
        .into(new ArrayList<>())
        .stream()
        .anyMatch(
            it -> it.getString("name").getValue().equals(index) && it.containsKey(OWN_SETTINGS));
  }

  private Tables read(Collections.Collection collection) {
    return read(collection.database(), collection.name());
  }

  private Tables read(String database, String name) {
    BsonDocument stats = alone.run(database, new BsonDocument("collStats", new BsonString(name)));
    Map<String, Map<String, String>> indexes = new HashMap<>();
    stats
        .getDocument("indexDetails", new BsonDocument())
        .forEach((index, details) -> indexes.put(index, settings(details.asDocument())));
    return new Tables(settings(stats.getDocument("wiredTiger", new BsonDocument())), indexes);
  }

  private static Map<String, String> settings(BsonDocument table) {
    return parse(table.getString("creationString", new BsonString("")).getValue());
  }

  /** Parses WiredTiger's {@code a=1,b=(c=2)} without the nested lists. An empty value is none. */
  static Map<String, String> parse(String configString) {
    String flat = configString.replaceAll("\\([^()]*\\)", "");
    if (!flat.equals(configString)) {
      return parse(flat);
    }
    Map<String, String> settings = new HashMap<>();
    for (String setting : flat.replaceAll("[\\s\"]", "").split(",", -1)) {
      String[] parts = setting.split("=", 2);
      if (parts.length == 2) {
        settings.put(parts[0], parts[1].isEmpty() ? "none" : parts[1]);
      }
    }
    return settings;
  }
}
