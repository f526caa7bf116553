package io.setkeeper.repository.log;

import io.setkeeper.repository.BackupFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonNull;
import org.bson.BsonValue;

/**
 * The field {@code o} of an update's oplog entry: the new document, or {@code {$v: 2, diff}}. Pure.
 *
 * <p>A diff of a document has the sections {@code d}, {@code u} and {@code i} with the deleted,
 * updated and appended fields, and {@code sNAME} with the diff of a field. A diff of an array has
 * {@code a}, its new length {@code l}, and {@code uINDEX} or {@code sINDEX} for each element.
 */
public final class UpdateDiff {
  /** What {@link #fields} returns for a replacement, whose entry does not say what differs. */
  public static final String WHOLE_DOCUMENT = "(whole document)";

  private static final String DIFF = "diff";
  private static final String IS_ARRAY = "a";

  private UpdateDiff() {}

  /** The dotted paths that an update changes. An array is one value. */
  static List<String> fields(BsonDocument update) {
    if (isReplacement(update)) {
      return List.of(WHOLE_DOCUMENT);
    }
    List<String> paths = new ArrayList<>();
    addFields(update.getDocument(DIFF, new BsonDocument()), "", paths);
    return List.copyOf(paths);
  }

  private static void addFields(BsonDocument diff, String prefix, List<String> paths) {
    diff.forEach((section, value) -> {
      if (!value.isDocument()) {
        return;
      }
      if (!section.startsWith("s")) {
        value.asDocument().keySet().forEach(it -> paths.add(prefix + it));
      } else if (value.asDocument().containsKey(IS_ARRAY)) {
        paths.add(prefix + section.substring(1));
      } else {
        addFields(value.asDocument(), prefix + section.substring(1) + ".", paths);
      }
    });
  }

  private static boolean isReplacement(BsonDocument update) {
    return update.containsKey("_id");
  }

  /**
   * The document after an update. It shares the unchanged values with the old one.
   *
   * @throws BackupFailure if the entry has another format
   */
  public static BsonDocument apply(BsonDocument update, BsonDocument old) {
    if (isReplacement(update)) {
      return update;
    }
    if (!update.isDocument(DIFF)) {
      throw unknownFormat();
    }
    return toDocument(update.getDocument(DIFF), old);
  }

  /** A diff that does not fit was applied before, and a later write has replaced the value. */
  private static BsonValue toValue(BsonDocument diff, BsonValue old) {
    if (diff.containsKey(IS_ARRAY)) {
      return old.isArray() ? toArray(diff, old.asArray()) : old;
    }
    return old.isDocument() ? toDocument(diff, old.asDocument()) : old;
  }

  private static BsonDocument toDocument(BsonDocument diff, BsonDocument old) {
    BsonDocument changed = new BsonDocument();
    changed.putAll(old);
    for (Map.Entry<String, BsonValue> section : diff.entrySet()) {
      BsonDocument fields = section.getValue().asDocument();
      switch (section.getKey().charAt(0)) {
        case 'd' -> changed.keySet().removeAll(fields.keySet());
        case 'u' -> changed.putAll(fields);
        case 'i' -> {
          changed.keySet().removeAll(fields.keySet());
          changed.putAll(fields);
        }
        case 's' ->
            changed.computeIfPresent(section.getKey().substring(1), (_, it) -> toValue(fields, it));
        default -> throw unknownFormat();
      }
    }
    return changed;
  }

  private static BsonArray toArray(BsonDocument diff, BsonArray old) {
    List<BsonValue> changed = new ArrayList<>(old);
    for (Map.Entry<String, BsonValue> section : diff.entrySet()) {
      char kind = section.getKey().charAt(0);
      if (kind == 'l') {
        int length = section.getValue().asNumber().intValue();
        pad(changed, length);
        changed.subList(length, changed.size()).clear();
      } else if (kind != 'a') {
        int index = Integer.parseInt(section.getKey().substring(1));
        pad(changed, index + 1);
        BsonValue value = section.getValue();
        changed.set(index, kind == 'u' ? value : toValue(value.asDocument(), changed.get(index)));
      }
    }
    return new BsonArray(changed);
  }

  private static void pad(List<BsonValue> array, int length) {
    while (array.size() < length) {
      array.add(BsonNull.VALUE);
    }
  }

  private static BackupFailure unknownFormat() {
    return new BackupFailure("an update in the oplog has a format that this version can't read");
  }
}
