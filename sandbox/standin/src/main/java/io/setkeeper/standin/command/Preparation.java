package io.setkeeper.standin.command;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.setkeeper.standin.store.Bson;
import io.setkeeper.standin.store.Fields;
import io.setkeeper.standin.store.ObjectIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * The conversion of a write command into log entries. Ids and times are fixed, so that an entry has
 * the same effect on every member. A large command is split into parts that fit into an entry.
 */
final class Preparation {
  private static final int PART_BYTES = 2 << 20;

  /**
   * The part of a command that fits into one log entry.
   *
   * @param command the command to execute
   * @param ids one id for each statement, for a document that an upsert creates
   * @param first the index of the part's first statement in the whole command
   */
  record Part(Document command, List<ObjectId> ids, int first) {}

  private Preparation() {}

  static List<Part> parts(String name, Document command, Instant now) {
    return switch (name) {
      case "insert" -> split(command, "documents", now);
      case "update" -> split(command, "updates", now);
      case "delete" -> split(command, "deletes", now);
      case "findandmodify" -> {
        var fixed = command.clone();
        if (fixed.containsKey("update")) {
          fixed.put("update", update(fixed.get("update"), now));
        }
        yield List.of(new Part(fixed, List.of(ObjectIds.create()), 0));
      }
      default -> List.of(new Part(command, List.of(), 0));
    };
  }

  private static List<Part> split(Document command, String key, Instant now) {
    var statements = Fields.documents(command, key);
    var parts = new ArrayList<Part>();
    var batch = new ArrayList<Document>();
    int first = 0;
    int bytes = 0;
    for (var statement : statements) {
      var fixed = fix(key, statement, now);
      int size = statements.size() == 1 ? 0 : Bson.encode(fixed).length;
      if (!batch.isEmpty() && bytes + size > PART_BYTES) {
        parts.add(part(command, key, batch, first));
        first += batch.size();
        batch = new ArrayList<>();
        bytes = 0;
      }
      batch.add(fixed);
      bytes += size;
    }
    parts.add(part(command, key, batch, first));
    return parts;
  }

  private static Part part(Document command, String key, List<Document> batch, int first) {
    var part = command.clone();
    part.put(key, batch);
    var ids =
        key.equals("updates")
            ? batch.stream().map(_ -> ObjectIds.create()).toList()
            : List.<ObjectId>of();
    return new Part(part, ids, first);
  }

  private static Document fix(String key, Document statement, Instant now) {
    return switch (key) {
      case "documents" -> withId(statement);
      case "updates" -> {
        var fixed = statement.clone();
        fixed.put("u", update(Fields.need(statement, "u", Object.class), now));
        refuseCollation(statement);
        yield fixed;
      }
      default -> {
        refuseCollation(statement);
        yield statement;
      }
    };
  }

  private static void refuseCollation(Document statement) {
    if (statement.containsKey("collation")) {
      throw Unsupported.error("collations");
    }
  }

  private static Document withId(Document document) {
    if (document.containsKey("_id")) {
      return document;
    }
    return new Document("_id", ObjectIds.create()).appendAll(document);
  }

  /** Replaces {@code $currentDate} in an update with the current time. */
  private static Document update(Object update, Instant now) {
    if (!(update instanceof Document operators)) {
      throw Unsupported.error("updates by a pipeline");
    }
    if (!(operators.get("$currentDate") instanceof Document dates)) {
      return operators;
    }
    var fixed = operators.clone();
    fixed.remove("$currentDate");
    var set = new Document();
    Fields.find(operators, "$set", Document.class).ifPresent(set::putAll);
    dates.forEach((field, type) -> set.put(field, current(type, now)));
    fixed.put("$set", set);
    return fixed;
  }

  private static Object current(Object type, Instant now) {
    boolean timestamp =
        type instanceof Document kind
            && "timestamp".equals(String.valueOf(kind.get("$type")).toLowerCase(Locale.ROOT));
    return timestamp ? new BsonTimestamp(now, 1) : now;
  }
}
