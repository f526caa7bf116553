package io.setkeeper.repository.log;

import java.util.Set;
import java.util.regex.Pattern;

/** The parts and kinds of MongoDB's namespaces, {@code database.collection}. */
final class Namespaces {
  static final String VIEWS = "system.views";
  static final String BUCKETS = "system.buckets.";
  private static final Set<String> INTERNAL_DATABASES = Set.of("admin", "config", "local");

  /** MongoDB's own collections, and the temporary ones of its commands and of a restore. */
  private static final Pattern INTERNAL =
      Pattern.compile(
          "system\\.|enxcol_\\.|tmp\\.(agg_out|mr)\\.|tmp\\w{5}\\.(rename|convertToCapped|create)|setkeeper_restore_");

  private Namespaces() {}

  static String database(String namespace) {
    int dot = namespace.indexOf('.');
    return dot < 0 ? namespace : namespace.substring(0, dot);
  }

  static String collection(String namespace) {
    return namespace.substring(namespace.indexOf('.') + 1);
  }

  /** Whether it stores a time series. */
  static boolean hasBuckets(String namespace) {
    return collection(namespace).startsWith(BUCKETS);
  }

  /** The name of a time series' buckets before MongoDB 9.0. */
  static String buckets(String namespace) {
    return collection(namespace).startsWith("system.")
        ? namespace
        : database(namespace) + "." + BUCKETS + collection(namespace);
  }

  /** The name that clients use, which differs for a time series. */
  static String visible(String namespace) {
    return hasBuckets(namespace)
        ? database(namespace) + "." + collection(namespace).substring(BUCKETS.length())
        : namespace;
  }

  static boolean isInternal(String namespace) {
    return INTERNAL_DATABASES.contains(database(namespace))
        || INTERNAL.matcher(collection(visible(namespace))).lookingAt();
  }
}
