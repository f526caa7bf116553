package io.setkeeper.e2e.history;

import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/**
 * The program of the clients. They write and read until the standard input ends. Then it reads all
 * lists. It prints a line for each {@link Event}.
 *
 * <p>Writers and readers are different clients, so that a read that waits for a majority does not
 * keep a writer with {@code w: 1} from writing.
 */
public final class Workload {
  private static final int WRITERS = 4;
  private static final int READERS = 2;
  private static final int KEYS = 4;
  private static final int LONGEST_PAUSE_MILLIS = 200;

  /**
   * The time until the clients take new lists. Reads stay short, and a transaction that lost its
   * client does not block the others for the minute in which it holds its locks.
   */
  private static final Duration LIFE_OF_A_LIST = Duration.ofSeconds(10);

  private final String uri;
  private final WriteConcern concern;
  private final long start = System.nanoTime();
  private final AtomicLong numbers = new AtomicLong();
  private final CountDownLatch stop = new CountDownLatch(1);

  private Workload(String uri, WriteConcern concern) {
    this.uri = uri;
    this.concern = concern;
  }

  /**
   * Returns the command line of this program.
   *
   * @param w the write concern: {@code majority} or a number
   */
  public static List<String> command(String uri, String w, long seed) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-cp",
        System.getProperty("java.class.path"),
        "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
        // A replaced pod has another IP.
        "-Dsun.net.inetaddr.ttl=1",
        "-Dsun.net.inetaddr.negative.ttl=0",
        Workload.class.getName(),
        uri,
        w,
        Long.toString(seed));
  }

  /** Runs the clients, with the arguments of {@link #command}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    WriteConcern concern =
        args[1].equals("majority")
            ? WriteConcern.MAJORITY
            : new WriteConcern(Integer.parseInt(args[1]));
    new Workload(args[0], concern).run(new Random(Long.parseLong(args[2])));
  }

  private void run(Random seeds) throws IOException, InterruptedException {
    try (Client client = new Client(uri, concern)) {
      persistently().untilAsserted(client::awaitMajority);
    }
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < WRITERS + READERS; i++) {
      BiConsumer<Client, Random> step = i < WRITERS ? this::write : this::read;
      Random random = new Random(seeds.nextLong());
      clients.add(
          Thread.ofPlatform()
              .daemon()
              .uncaughtExceptionHandler(Workload::crash)
              .start(() -> repeat(step, random)));
    }
    System.in.transferTo(OutputStream.nullOutputStream());
    stop.countDown();
    for (Thread client : clients) {
      client.join();
    }
    try (Client client = new Client(uri, concern)) {
      print(persistently().until(client::readAll, Objects::nonNull));
    }
  }

  private void repeat(BiConsumer<Client, Random> step, Random random) {
    try (Client client = new Client(uri, concern)) {
      while (!stop.await(random.nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS)) {
        step.accept(client, random);
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A third of the writes are transactions, and the client aborts a tenth of these. */
  private void write(Client client, Random random) {
    long number = numbers.incrementAndGet();
    List<String> keys = keys(random);
    print(
        random.nextInt(3) > 0
            ? client.append(number, keys.getFirst())
            : client.transact(number, keys.subList(0, 2), random.nextInt(10) > 0));
  }

  private void read(Client client, Random random) {
    List<String> keys = keys(random);
    try {
      print(
          switch (random.nextInt(3)) {
            case 0 -> client.read(keys.getFirst(), ReadPreference.primaryPreferred());
            case 1 -> client.read(keys.getFirst(), ReadPreference.secondaryPreferred());
            default -> client.readTogether(keys);
          });
    } catch (MongoException e) {
      // A read without an answer promises nothing.
    }
  }

  /** Returns the keys of the lists that are in use now, shuffled. */
  private List<String> keys(Random random) {
    long generation = (System.nanoTime() - start) / LIFE_OF_A_LIST.toNanos();
    List<String> keys =
        new ArrayList<>(IntStream.range(0, KEYS).mapToObj(i -> generation + "-" + i).toList());
    Collections.shuffle(keys, random);
    return keys;
  }

  private static ConditionFactory persistently() {
    return await("an answer of a majority")
        .atMost(Duration.ofMinutes(5))
        .ignoreExceptionsInstanceOf(MongoException.class);
  }

  private static void print(Event event) {
    System.out.println(event.json());
  }

  /** A history that lacks a write of one client can't be judged. */
  private static void crash(Thread client, Throwable bug) {
    System.err.println(client.getName() + " has ended:");
    bug.printStackTrace(System.err);
    Runtime.getRuntime().halt(1);
  }
}
