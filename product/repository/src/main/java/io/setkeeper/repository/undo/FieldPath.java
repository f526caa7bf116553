package io.setkeeper.repository.undo;

import io.setkeeper.repository.log.UpdateDiff;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.bson.BsonDocument;
import org.bson.BsonValue;

/**
 * The place of a value in a document. It does not lead into arrays. A name may contain dots. Pure.
 *
 * <p>A value is empty if it is missing. That includes a whole document that does not exist.
 */
record FieldPath(List<String> names) {
  /** The whole document. */
  static final FieldPath ROOT = new FieldPath(List.of());

  /**
   * The paths at which two versions of a document differ. An array is one value, and so is a
   * subdocument that only one of them has. The order of fields outside arrays does not count.
   */
  static List<FieldPath> differences(Optional<BsonValue> one, Optional<BsonValue> other) {
    List<FieldPath> found = new ArrayList<>();
    if (one.isPresent() && other.isPresent()) {
      ROOT.compare(one.get(), other.get(), found);
    } else if (one.isPresent() || other.isPresent()) {
      found.add(ROOT);
    }
    return found;
  }

  private void compare(BsonValue one, BsonValue other, List<FieldPath> found) {
    if (!one.isDocument() || !other.isDocument()) {
      if (!isSame(one, other)) {
        found.add(this);
      }
      return;
    }
    Map<String, BsonValue> rest = new LinkedHashMap<>(other.asDocument());
    one.asDocument()
        .forEach((name, value) -> {
          BsonValue counterpart = rest.remove(name);
          if (counterpart == null) {
            found.add(child(name));
          } else if (!isSame(value, counterpart)) {
            child(name).compare(value, counterpart, found);
          }
        });
    rest.keySet().forEach(it -> found.add(child(it)));
  }

  /** Whether two values have the same types, contents and order of fields. */
  static boolean isSame(BsonValue one, BsonValue other) {
    if (one.isDocument() && other.isDocument()) {
      return List.copyOf(one.asDocument().keySet()).equals(List.copyOf(other.asDocument().keySet()))
          && areSame(one.asDocument().values(), other.asDocument().values());
    }
    if (one.isArray() && other.isArray()) {
      return areSame(one.asArray(), other.asArray());
    }
    return one.equals(other);
  }

  private static boolean areSame(Collection<BsonValue> one, Collection<BsonValue> other) {
    Iterator<BsonValue> others = other.iterator();
    return one.size() == other.size() && one.stream().allMatch(it -> isSame(it, others.next()));
  }

  /** The path of a field in a shard key or in an oplog entry's key, whose names have no dots. */
  static FieldPath dotted(String path) {
    return new FieldPath(List.of(path.split("\\.", -1)));
  }

  private FieldPath child(String name) {
    return new FieldPath(Stream.concat(names.stream(), Stream.of(name)).toList());
  }

  /** The path of its first names. */
  FieldPath prefix(int length) {
    return new FieldPath(names.subList(0, length));
  }

  /** Whether it is the other path, or leads to a value within that one. */
  boolean isWithin(FieldPath other) {
    return names.size() >= other.names.size() && prefix(other.names.size()).equals(other);
  }

  boolean overlaps(FieldPath other) {
    return isWithin(other) || other.isWithin(this);
  }

  /** Its value in a document. */
  Optional<BsonValue> in(Optional<BsonValue> document) {
    Optional<BsonValue> value = document;
    for (String name : names) {
      value = value.filter(BsonValue::isDocument).map(it -> it.asDocument().get(name));
    }
    return value;
  }

  /** Whether a document has a value here, apart from the order of its fields. */
  boolean has(Optional<BsonValue> value, Optional<BsonValue> document) {
    return differences(value, in(document)).isEmpty();
  }

  /** A copy of a document that has the value of another one here. It must have the parent. */
  Optional<BsonValue> copy(Optional<BsonValue> from, Optional<BsonValue> into) {
    return with(into, 0, in(from));
  }

  private Optional<BsonValue> with(Optional<BsonValue> old, int depth, Optional<BsonValue> value) {
    if (depth == names.size()) {
      return value;
    }
    BsonDocument changed = new BsonDocument();
    changed.putAll(old.orElseThrow().asDocument());
    String name = names.get(depth);
    with(Optional.ofNullable(changed.get(name)), depth + 1, value)
        .ifPresentOrElse(it -> changed.put(name, it), () -> changed.remove(name));
    return Optional.of(changed);
  }

  @Override
  public String toString() {
    return names.isEmpty() ? UpdateDiff.WHOLE_DOCUMENT : String.join(".", names);
  }
}
