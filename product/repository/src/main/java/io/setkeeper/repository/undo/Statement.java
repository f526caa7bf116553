package io.setkeeper.repository.undo;

import io.setkeeper.repository.collection.CollectionInfo;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.bson.BsonArray;
import org.bson.BsonBoolean;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.RawBsonDocument;
import org.bson.codecs.BsonDocumentCodec;

/**
 * The write that reverts some paths of one document. Pure.
 *
 * <p>Why it loses no concurrent write: MongoDB applies it only if each path still has the wrong
 * value, or if the document is still missing. A query compares numbers by value, and strings by the
 * collection's collation. So the condition also compares the types, and a hash of the bytes. The
 * simple collation would do for strings, but can't use the index of such a collection.
 *
 * @param type an insert, update or delete
 * @param item the element of that command's array
 */
record Statement(EventType type, RawBsonDocument item) {
  /** An expression may be nested 200 deep. Below this level, only the values are compared. */
  private static final int DEEPEST = 40;

  private static final BsonDocumentCodec CODEC = new BsonDocumentCodec();

  /**
   * The statement for some of a verdict's pending paths.
   *
   * @param into the running collection
   */
  static Statement of(DocumentVerdict verdict, List<FieldPath> paths, CollectionInfo into) {
    if (verdict.current().isEmpty()) {
      return of(EventType.INSERT, verdict.target().orElseThrow().asDocument());
    }
    if (verdict.target().isEmpty()) {
      BsonDocument filter = filter(verdict.current(), paths, into);
      return of(EventType.DELETE, new BsonDocument("q", filter).append("limit", new BsonInt32(1)));
    }
    // MongoDB appends new fields in the order of their names.
    Optional<BsonValue> result = verdict.current();
    for (FieldPath path :
        paths.stream().sorted(Comparator.comparing(FieldPath::toString)).toList()) {
      result = path.copy(verdict.target(), result);
    }
    Set<FieldPath> written = new LinkedHashSet<>();
    for (FieldPath path : paths) {
      written.add(ordered(addressable(path), result, verdict.target()));
    }
    List<FieldPath> outermost =
        written.stream()
            .filter(
                it -> written.stream().noneMatch(other -> !other.equals(it) && it.isWithin(other)))
            .toList();
    for (FieldPath path : outermost) {
      if (path.has(path.in(result), verdict.target())) {
        result = path.copy(verdict.target(), result);
      }
    }
    return of(
        EventType.UPDATE,
        new BsonDocument("q", filter(verdict.current(), outermost, into))
            .append("u", update(outermost, result)));
  }

  private static Statement of(EventType type, BsonDocument item) {
    return new Statement(
        type, item instanceof RawBsonDocument raw ? raw : new RawBsonDocument(item, CODEC));
  }

  /** An update can't name a field with a dot or a dollar sign, so it writes the parent. */
  private static FieldPath addressable(FieldPath path) {
    return new FieldPath(
        path.names().stream()
            .takeWhile(it -> !it.isEmpty() && !it.startsWith("$") && !it.contains("."))
            .toList());
  }

  /**
   * The order of a subdocument's fields matters to queries. To restore it, the whole is written.
   */
  private static FieldPath ordered(
      FieldPath path, Optional<BsonValue> result, Optional<BsonValue> target) {
    for (int length = 1; length < path.names().size(); length++) {
      FieldPath parent = path.prefix(length);
      if (!names(parent.in(result)).equals(names(parent.in(target)))
          && parent.has(parent.in(result), target)) {
        return parent;
      }
    }
    return path;
  }

  private static List<String> names(Optional<BsonValue> document) {
    return List.copyOf(document.orElseThrow().asDocument().keySet());
  }

  private static BsonValue update(List<FieldPath> paths, Optional<BsonValue> result) {
    if (paths.contains(FieldPath.ROOT)) {
      return array(operator("$replaceWith", operator("$literal", result.orElseThrow())));
    }
    BsonDocument update = new BsonDocument();
    for (FieldPath path : paths) {
      Optional<BsonValue> value = path.in(result);
      update
          .computeIfAbsent(value.isPresent() ? "$set" : "$unset", _ -> new BsonDocument())
          .asDocument()
          .put(path.toString(), value.orElse(BsonBoolean.TRUE));
    }
    return update;
  }

  private static BsonDocument filter(
      Optional<BsonValue> current, List<FieldPath> paths, CollectionInfo into) {
    BsonDocument filter = new BsonDocument();
    for (String field :
        Stream.concat(Stream.of("_id"), into.shardKeyWithoutId().stream()).toList()) {
      filter.put(
          field, operator("$eq", FieldPath.dotted(field).in(current).orElse(BsonNull.VALUE)));
    }
    boolean isCollated = into.options().containsKey("collation");
    BsonArray conditions = new BsonArray();
    for (FieldPath path : paths) {
      int length = path.names().size();
      if (length > 1) {
        conditions.add(hasType(reference(path.prefix(length - 1)), "object"));
      }
      Optional<BsonValue> wrong = path.in(current);
      conditions.add(
          wrong.isPresent()
              ? isSame(reference(path), wrong.get(), isCollated)
              : hasType(reference(path), "missing"));
    }
    return filter.append("$expr", operator("$and", conditions));
  }

  private static BsonValue isSame(BsonValue actual, BsonValue wrong, boolean isCollated) {
    int depth = Math.min(depth(wrong), DEEPEST);
    BsonValue comparison =
        operator(
            "$eq",
            array(
                identity(actual, depth, isCollated),
                identity(new BsonString("$$wrong"), depth, isCollated)));
    return operator(
        "$let",
        new BsonDocument("vars", operator("wrong", operator("$literal", wrong)))
            .append("in", comparison));
  }

  private static BsonValue identity(BsonValue value, int depth, boolean isCollated) {
    BsonArray parts = array(value, types(value, depth));
    if (isCollated) {
      parts.add(operator("$toHashedIndexKey", value));
    }
    return parts;
  }

  /** The expression for the types of a value, and of the values within it. */
  private static BsonValue types(BsonValue value, int depth) {
    if (depth == 0) {
      return operator("$type", value);
    }
    // MongoDB 8.3 evaluates both branches of a condition on a constant, so neither may fail.
    BsonValue object =
        operator("$cond", array(hasType(value, "object"), value, new BsonDocument()));
    BsonValue fields = map(operator("$objectToArray", object), new BsonString("$$this.v"));
    BsonValue elements = operator("$cond", array(hasType(value, "array"), value, new BsonArray()));
    BsonValue children = operator("$concatArrays", array(fields, elements));
    return array(types(value, 0), map(children, types(new BsonString("$$this"), depth - 1)));
  }

  private static int depth(BsonValue value) {
    if (!value.isDocument() && !value.isArray()) {
      return 0;
    }
    Collection<BsonValue> children =
        value.isArray() ? value.asArray() : value.asDocument().values();
    return 1 + children.stream().mapToInt(Statement::depth).max().orElse(0);
  }

  private static BsonValue reference(FieldPath path) {
    return new BsonString(path.equals(FieldPath.ROOT) ? "$$ROOT" : "$" + path);
  }

  private static BsonValue hasType(BsonValue value, String type) {
    return operator("$eq", array(operator("$type", value), new BsonString(type)));
  }

  private static BsonValue map(BsonValue input, BsonValue each) {
    return operator("$map", new BsonDocument("input", input).append("in", each));
  }

  private static BsonDocument operator(String name, BsonValue argument) {
    return new BsonDocument(name, argument);
  }

  private static BsonArray array(BsonValue... values) {
    return new BsonArray(List.of(values));
  }

  int bytes() {
    return item.getByteBuffer().remaining();
  }
}
