package io.setkeeper.repository.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.ClientSession;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Updates;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.bson.BsonArray;
import org.bson.BsonDocument;
import org.bson.BsonInt32;
import org.bson.BsonNull;
import org.bson.BsonString;
import org.bson.BsonValue;
import org.bson.conversions.Bson;
import org.jspecify.annotations.Nullable;

/**
 * A random accident among random writes, before and during its undo, which may be killed.
 *
 * <p>The model is a second collection without the accident. If the application changes a path of
 * the real one, the model gets that path's new value. In the end, the two must be equal.
 */
final class UndoScenario {
  private static final int DOCUMENTS = 30;
  private static final List<String> PATHS = List.of("a", "b", "c", "sub.x", "sub.y", "sub.in.z");

  /** Values that a query takes for equal. */
  private static final List<List<BsonValue>> ALIKE =
      BsonArray.parse(
              """
              [[1, 1.0, NumberLong(1), NumberDecimal('1')], ['paid', 'PAID', 'Paid'], [null], [true],
               [[1, 2], [1, NumberLong(2)], [1.0, 2]], [[{k: [1, 'a']}], [{k: [1.0, 'a']}], [{k: [1, 'A']}]],
               [[]], [[null]], [{$date: 5}], [{$binary: {base64: 'AQI=', subType: '00'}}], [/x/i], ['$a'],
               [Timestamp(7, 1)], [NaN], [['%s', 'long', 3, 4]]]
              """
                  .formatted("x".repeat(200)))
          .stream()
          .map(it -> it.asArray().getValues())
          .toList();

  private final UndoFixture shop;
  private final Random random;
  private final Map<BsonValue, BsonDocument> model = new HashMap<>();
  private final List<BsonValue> ids = new ArrayList<>();
  private EventType type = EventType.UPDATE;

  private static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  UndoScenario(UndoFixture shop, long seed) {
    this.shop = shop;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  void run() throws IOException, InterruptedException {
    String collation = random.nextBoolean() ? ", collation: {locale: 'en', strength: 2}" : "";
    shop.database.runCommand(BsonDocument.parse("{create: 'orders'%s}".formatted(collation)));
    type = pick(List.of(EventType.UPDATE, EventType.UPDATE, EventType.DELETE, EventType.INSERT));
    for (int i = 0; i < DOCUMENTS; i++) {
      ids.add(i % 3 == 0 ? new BsonString("id" + i) : new BsonInt32(i));
    }
    List<BsonDocument> first =
        ids.stream().skip(type == EventType.INSERT ? 20 : 0).map(this::document).toList();
    shop.orders.insertMany(first);
    first.forEach(it -> model.put(it.get("_id"), it.clone()));

    EventId event = shop.accident(type, this::accident);
    write(25);
    int killedAt = random.nextInt(4);
    AtomicInteger rounds = new AtomicInteger();
    shop.beforeWrite =
        () -> {
          if (rounds.incrementAndGet() == killedAt) {
            throw new Killed();
          }
          ids.stream()
              .filter(_ -> rounds.get() <= 3 && random.nextInt(3) == 0)
              .forEach(it -> write(it, false));
        };
    try {
      var _ = shop.undo(event, UndoScope.ALL, () -> write(10));
    } catch (Killed _) {
      write(5);
      var _ = shop.undo(event);
    }

    for (BsonValue id : ids) {
      assertThat(shop.orders.find(Filters.eq(id)).first())
          .as(event.toString())
          .isEqualTo(model.get(id));
    }
  }

  private void accident() {
    Bson some = Filters.in("_id", ids.subList(0, 20));
    boolean isTransaction = random.nextInt(3) == 0;
    try (ClientSession session = shop.application.startSession()) {
      if (isTransaction) {
        session.startTransaction();
      }
      if (type == EventType.DELETE) {
        shop.orders.deleteMany(session, some);
      } else if (type == EventType.INSERT) {
        shop.orders.insertMany(session, ids.stream().limit(20).map(this::document).toList());
      } else if (isTransaction && random.nextBoolean()) {
        ids.forEach(it ->
            shop.orders.replaceOne(
                session, Filters.eq(it), document(it).append("c", new BsonString("wrong"))));
      } else {
        shop.orders.updateMany(
            session,
            some,
            Updates.combine(
                Updates.set("a", "wrong"),
                Updates.set(pick(List.of("b", "sub.x")), value()),
                Updates.unset(pick(List.of("c", "sub.y", "sub.in.z")))));
      }
      if (isTransaction) {
        session.commitTransaction();
      }
    }
  }

  private void write(int count) {
    for (int i = 0; i < count; i++) {
      write(pick(ids), true);
    }
  }

  /**
   * One write of the application, to the real collection and to the model.
   *
   * @param mayReturn whether a second write may restore the value. Only the oplog shows that, so it
   *     is not noticed between a decision and its write.
   */
  private void write(BsonValue id, boolean mayReturn) {
    BsonDocument before = shop.orders.find(Filters.eq(id)).first();
    String path = pick(PATHS);
    if (before == null) {
      shop.orders.insertOne(document(id));
    } else if (random.nextInt(10) == 0) {
      shop.orders.deleteOne(Filters.eq(id));
    } else {
      BsonValue old = at(before, path);
      Bson update = update(path, old);
      if (shop.orders.updateOne(Filters.eq(id), update).getModifiedCount() == 0) {
        return;
      }
      if (old != null && mayReturn && random.nextInt(3) == 0) {
        shop.orders.updateOne(Filters.eq(id), Updates.set(path, old));
      }
    }
    BsonDocument after = shop.orders.find(Filters.eq(id)).first();
    if (after == null) {
      model.remove(id);
    } else if (before == null || !model.containsKey(id)) {
      model.put(id, after);
    } else {
      put(Objects.requireNonNull(model.get(id)), path, at(after, path));
    }
  }

  private Bson update(String path, @Nullable BsonValue old) {
    int choice = random.nextInt(6);
    if (choice == 0) {
      return Updates.unset(path);
    }
    if (choice == 1 && old != null && old.isArray()) {
      return pick(
          List.of(Updates.push(path, 5), Updates.popLast(path), Updates.set(path + ".6", 1)));
    }
    List<BsonValue> alike =
        old instanceof BsonString text && text.getValue().equals("wrong")
            ? List.of(new BsonString("WRONG"))
            : ALIKE.stream()
                .filter(it -> old != null && it.contains(old))
                .findAny()
                .orElse(List.of(BsonNull.VALUE));
    return Updates.set(path, choice < 5 ? pick(alike) : value());
  }

  private BsonDocument document(BsonValue id) {
    BsonDocument document =
        new BsonDocument("_id", id).append("sub", new BsonDocument("in", new BsonDocument()));
    PATHS.stream().filter(_ -> random.nextInt(5) > 0).forEach(it -> put(document, it, value()));
    return document.append("padding", new BsonString("x".repeat(300)));
  }

  private static BsonDocument parent(BsonDocument document, String path) {
    int dot = path.indexOf('.');
    return dot < 0
        ? document
        : parent(document.getDocument(path.substring(0, dot)), path.substring(dot + 1));
  }

  private static @Nullable BsonValue at(BsonDocument document, String path) {
    return parent(document, path).get(path.substring(path.lastIndexOf('.') + 1));
  }

  private static void put(BsonDocument document, String path, @Nullable BsonValue value) {
    parent(document, path).compute(path.substring(path.lastIndexOf('.') + 1), (_, _) -> value);
  }

  private BsonValue value() {
    return pick(pick(random.nextBoolean() ? ALIKE.subList(0, 6) : ALIKE));
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
