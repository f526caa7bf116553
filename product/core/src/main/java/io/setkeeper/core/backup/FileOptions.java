package io.setkeeper.core.backup;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The options of a member that decide which files its mongod creates. A mongod that prepares files
 * for the member needs them too, because a collection keeps the options that it was created with.
 *
 * @param isComplete whether an absent option has mongod's default. Otherwise it is unknown.
 */
public record FileOptions(Map<Option, String> values, boolean isComplete) {
  public static final FileOptions UNKNOWN = new FileOptions(Map.of(), false);

  private static final String COMPLETE = "complete";

  /** An option, with its name on the command line and its entry in a config file. */
  public enum Option {
    COMPRESSOR(
        "--wiredTigerCollectionBlockCompressor",
        "storage.wiredTiger.collectionConfig.blockCompressor"),
    COLLECTION_CONFIG(
        "--wiredTigerCollectionConfigString", "storage.wiredTiger.collectionConfig.configString"),
    PREFIX_COMPRESSION(
        "--wiredTigerIndexPrefixCompression", "storage.wiredTiger.indexConfig.prefixCompression"),
    INDEX_CONFIG("--wiredTigerIndexConfigString", "storage.wiredTiger.indexConfig.configString"),
    JOURNAL_COMPRESSOR(
        "--wiredTigerJournalCompressor", "storage.wiredTiger.engineConfig.journalCompressor"),
    ZSTD_LEVEL(
        "--zstdDefaultCompressionLevel", "storage.wiredTiger.engineConfig.zstdCompressionLevel"),
    DIRECTORY_PER_DB("--directoryperdb", "storage.directoryPerDB"),
    DIRECTORY_FOR_INDEXES(
        "--wiredTigerDirectoryForIndexes", "storage.wiredTiger.engineConfig.directoryForIndexes"),
    ENCRYPTION("--enableEncryption", "security.enableEncryption"),
    ENGINE("--storageEngine", "storage.engine"),
    OPLOG_SIZE("--oplogSize", "replication.oplogSizeMB"),
    /** The size in MiB that the StatefulSet's annotation declares. mongod has no such option. */
    DECLARED_OPLOG_SIZE("declaredOplogSize", "declaredOplogSize");

    private final String flag;
    private final String entry;

    Option(String flag, String entry) {
      this.flag = flag;
      this.entry = entry;
    }

    public String flag() {
      return flag;
    }

    public String entry() {
      return entry;
    }
  }

  public FileOptions {
    values = Map.copyOf(values);
  }

  /** Looks each option up. A switch may have an empty value. */
  public static FileOptions of(Function<Option, Optional<String>> lookup, boolean isComplete) {
    Map<Option, String> values = new EnumMap<>(Option.class);
    for (Option option : Option.values()) {
      lookup.apply(option).ifPresent(it -> values.put(option, it.replaceAll("\\R", " ").strip()));
    }
    return new FileOptions(values, isComplete);
  }

  /** Parses {@link #text}. It ignores the lines that a later version may add. */
  public static FileOptions parse(String text) {
    return of(
        option ->
            text.lines()
                .filter(it -> it.startsWith(option.flag() + "="))
                .map(it -> it.substring(option.flag().length() + 1))
                .findFirst(),
        text.lines().anyMatch(COMPLETE::equals));
  }

  /** The form in which another process gets the options: a line for each. */
  public String text() {
    return Stream.concat(Stream.of(COMPLETE).filter(_ -> isComplete), words(Option.values()))
        .collect(Collectors.joining("\n"));
  }

  public Optional<String> value(Option option) {
    return Optional.ofNullable(values.get(option));
  }

  /** Takes the options that are unknown here from another source. */
  public FileOptions or(FileOptions other) {
    return isComplete ? this : of(it -> value(it).or(() -> other.value(it)), other.isComplete);
  }

  /**
   * The arguments for a mongod that writes the member's files. It does not get the engine's config
   * string, which can load libraries, and sizes the cache for another container.
   */
  public List<String> arguments() {
    return words(
            Option.COMPRESSOR,
            Option.COLLECTION_CONFIG,
            Option.PREFIX_COMPRESSION,
            Option.INDEX_CONFIG,
            Option.JOURNAL_COMPRESSOR,
            Option.ZSTD_LEVEL)
        .filter(it -> !it.endsWith("="))
        .toList();
  }

  /** The option that puts the files into subdirectories, which no base backup has. */
  public Optional<String> layout() {
    return enabled(Option.DIRECTORY_PER_DB).or(() -> enabled(Option.DIRECTORY_FOR_INDEXES));
  }

  /** The option with which a mongod can't open the files of a base backup. */
  public Optional<String> incompatible() {
    return layout()
        .or(() -> enabled(Option.ENCRYPTION))
        .or(() -> words(Option.ENGINE).filter(it -> !it.endsWith("=wiredTiger")).findFirst());
  }

  private Optional<String> enabled(Option option) {
    return value(option).filter(it -> !it.equals("false")).map(_ -> option.flag());
  }

  private Stream<String> words(Option... options) {
    return Stream.of(options).filter(values::containsKey).map(it -> it.flag + "=" + values.get(it));
  }
}
