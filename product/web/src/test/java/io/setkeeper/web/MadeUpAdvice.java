package io.setkeeper.web;

import io.setkeeper.mongodb.vitals.ServerLoad;
import io.setkeeper.status.advise.Advice;
import io.setkeeper.status.advise.AdviceCode;
import io.setkeeper.status.advise.query.SlowLog;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** The advice and the load of a slow set that no cluster has. */
public final class MadeUpAdvice {
  public static final String APPLICATION = "<img src=x>checkout";

  /** Parts of it look like credentials. */
  public static final String COMMAND =
      "MONGODB_PASSWORD=\"$(cat admin)\" setkeeper connect orders -n shop -- mongosh --eval"
          + " 'db.getSiblingDB(\"shop\").orders.createIndex({\"token\": \"hashed\"})'";

  public static final Advice SLOW =
      new Advice(
          "statefulset/orders",
          List.of(
              new Advice.Finding(
                  AdviceCode.INDEX_MISSING.warning(
                      "412 operations of %s examined 82 million documents of shop.orders"
                          .formatted(APPLICATION),
                      "Create an index of about 12 MiB"),
                  List.of(COMMAND)),
              new Advice.Finding(
                  AdviceCode.LIMIT_CACHE.warning(
                      "orders-1 reads 85 MiB a second into its cache of 256 MiB",
                      "Give mongod more memory. More members won't help"),
                  List.of())),
          List.of(
              new Advice.SlowOperation(
                  "shop.orders",
                  "find",
                  "{token: ?}",
                  412,
                  Duration.ofSeconds(138),
                  82_400_000,
                  0,
                  412,
                  "COLLSCAN",
                  List.of(APPLICATION),
                  List.of("orders-1"))),
          new SlowLog.Period(MadeUpSet.NOW.minusSeconds(2400), MadeUpSet.NOW),
          List.of(),
          List.of());

  private MadeUpAdvice() {}

  /** A set's answer in a later step of ten seconds, each with 1,200 more reads a second. */
  public static ObjectNode withLoad(ObjectNode answer, int step) {
    LoadRates rates = new LoadRates();
    var at = MadeUpSet.NOW.plusSeconds(10L * step);
    var _ = rates.point(at.minusSeconds(10), () -> Map.of("orders-1", counters(0, 0, 0)));
    answer
        .withObject("detail")
        .set(
            "load",
            rates
                .point(at, () -> Map.of("orders-1", counters(12_000L * step, 90_000_000, 3000)))
                .orElseThrow());
    return answer;
  }

  /** Each write has taken 2 ms. */
  static ServerLoad counters(long reads, long readMicros, long writes) {
    return new ServerLoad(
        0,
        0,
        Map.of(),
        Map.of(
            "reads", new ServerLoad.Latency(reads, readMicros),
            "writes", new ServerLoad.Latency(writes, writes * 2000)),
        Optional.empty());
  }
}
