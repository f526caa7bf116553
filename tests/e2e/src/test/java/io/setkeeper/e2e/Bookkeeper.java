package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.client.MongoDatabase;
import com.mongodb.client.model.Filters;
import com.mongodb.client.model.Sorts;
import io.setkeeper.fixture.TestSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * An application pod that increments one counter with retryable writes and another in transactions,
 * and follows the transactions in a change stream. It logs every number that it gets. A lost write
 * repeats a number, and a doubled one skips a number.
 */
record Bookkeeper(TestSet set, String name) {
  private static final List<String> KINDS = List.of("write", "transaction", "event");

  /** A line of the log. For an event, {@code millis} is the time since its transaction. */
  private record Entry(Instant time, long millis, String kind, int number) {
    static Entry parse(String line) {
      String[] words = line.split(" ", -1);
      return new Entry(
          Instant.ofEpochMilli(Long.parseLong(words[0])),
          Long.parseLong(words[1]),
          words[2],
          Integer.parseInt(words[3]));
    }
  }

  /** Starts the pod with the entry {@code uri} of a Secret. */
  void start(String secret) {
    new ApplicationPod(set)
        .start(
            name,
            ApplicationPod.documented().replace("shop-app-connection", secret),
            List.of("book", name));
    TestSet.patiently("the start of " + name)
        .until(() -> !set.pod(name).getStatus().getPhase().equals("Pending"));
    awaitProgress();
  }

  /** Waits for a new number of each kind. No number so far may be missing or repeated. */
  void awaitProgress() {
    Instant now = Instant.now();
    for (String kind : KINDS) {
      List<Entry> entries =
          TestSet.patiently("the next %s of %s".formatted(kind, name))
              .until(
                  () -> entries(kind),
                  all ->
                      all.stream().anyMatch(it -> it.time().minusMillis(it.millis()).isAfter(now)));
      assertConsecutive(kind, entries.stream().map(Entry::number).toList());
    }
  }

  /** The longest wait of each kind since a time, as text. */
  String stallsSince(Instant time) {
    return KINDS.stream()
        .map(kind ->
            "%s %d ms"
                .formatted(
                    kind,
                    entries(kind).stream()
                        .filter(it -> it.time().isAfter(time))
                        .mapToLong(Entry::millis)
                        .max()
                        .orElseThrow()))
        .collect(Collectors.joining(", "));
  }

  /** Stops the pod, and checks that a database has each of its transactions once. */
  void stop(MongoDatabase database) {
    awaitProgress();
    int committed = entries("transaction").size();
    set.delete(name);
    TestSet.patiently("the deletion of " + name).until(() -> set.findPod(name).isEmpty());
    List<Integer> stored =
        database
            .getCollection("bookings")
            .find(Filters.eq("writer", name))
            .sort(Sorts.ascending("number"))
            .map(it -> it.getInteger("number"))
            .into(new ArrayList<>());
    assertThat(stored).hasSizeGreaterThanOrEqualTo(committed);
    assertConsecutive("stored booking", stored);
  }

  private void assertConsecutive(String kind, List<Integer> numbers) {
    assertThat(IntStream.range(0, numbers.size()).filter(i -> numbers.get(i) != i + 1).findFirst())
        .as("the index of the first lost or doubled %s of %s", kind, name)
        .isEmpty();
  }

  private List<Entry> entries(String kind) {
    String log = set.client().pods().inNamespace(set.namespace()).withName(name).getLog();
    assertThat(log.lines().filter(line -> !line.matches("\\d+ \\d+ \\w+ \\d+")))
        .as("the errors of %s", name)
        .isEmpty();
    return log.lines().map(Entry::parse).filter(it -> it.kind().equals(kind)).toList();
  }
}
