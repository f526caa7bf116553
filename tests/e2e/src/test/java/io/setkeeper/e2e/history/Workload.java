package io.setkeeper.e2e.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.mongodb.MongoException;
import com.mongodb.ReadPreference;
import com.mongodb.WriteConcern;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;

/**
 * The program of the clients. They write, read and follow a change stream until the standard input
 * ends. Then it reads all lists. It prints a line for each {@link Event}.
 *
 * <p>Each line of input is {@link #NEW_STREAM}, or a {@link Binding} with which all clients connect
 * again. The first line is a binding.
 *
 * <p>Writers and readers are different clients, so that a read that waits for a majority does not
 * keep a writer with {@code w: 1} from writing.
 */
public final class Workload {
  /** The line that makes the consumer of the change stream discard its resume token. */
  public static final String NEW_STREAM = "new-stream";

  private static final int WRITERS = 4;
  private static final int READERS = 2;
  private static final int KEYS = 4;
  private static final int LONGEST_PAUSE_MILLIS = 400;

  /**
   * The time until the clients take new lists. Reads stay short, and a transaction that lost its
   * client does not block the others for the minute in which it holds its locks.
   */
  private static final Duration LIFE_OF_A_LIST = Duration.ofSeconds(10);

  private final WriteConcern concern;
  private final long start = System.nanoTime();
  private final AtomicLong numbers = new AtomicLong();
  private final CountDownLatch stop = new CountDownLatch(1);
  private volatile Binding binding;

  private Workload(Binding binding, WriteConcern concern) {
    this.binding = binding;
    this.concern = concern;
  }

  /**
   * Returns the command line of this program.
   *
   * @param w the write concern: {@code majority} or a number
   */
  public static List<String> command(String w, long seed) {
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
        w,
        Long.toString(seed));
  }

  /** Runs the clients, with the arguments of {@link #command}. */
  public static void main(String[] args) throws IOException, InterruptedException {
    WriteConcern concern =
        args[0].equals("majority")
            ? WriteConcern.MAJORITY
            : new WriteConcern(Integer.parseInt(args[0]));
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      new Workload(Binding.parse(Objects.requireNonNull(input.readLine())), concern)
          .run(input, new Random(Long.parseLong(args[1])));
    }
  }

  private void run(BufferedReader input, Random seeds) throws IOException, InterruptedException {
    try (Client client = new Client(binding, concern)) {
      persistently().untilAsserted(client::awaitMajority);
    }
    Follower follower = new Follower(Workload::print);
    Thread following = start(() -> repeat(follower::step, follower::isDone));
    List<Thread> clients = new ArrayList<>();
    for (int i = 0; i < WRITERS + READERS; i++) {
      BiConsumer<Client, Random> step = i < WRITERS ? this::write : this::read;
      Random random = new Random(seeds.nextLong());
      clients.add(
          start(() -> repeat(it -> step.accept(it, random), () -> stopsAfterPause(random))));
    }
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      if (line.equals(NEW_STREAM)) {
        follower.discardToken();
      } else {
        binding = Binding.parse(line);
      }
    }
    stop.countDown();
    for (Thread client : clients) {
      client.join();
    }
    follower.stopAtTheNextBarrier();
    try (Client client = new Client(binding, concern)) {
      Event end = persistently().until(client::readAll, Objects::nonNull);
      // If the stream does not get there, the checker reports what it has missed.
      var _ = following.join(Duration.ofMinutes(1));
      print(end);
    }
  }

  private static Thread start(Runnable client) {
    return Thread.ofPlatform().daemon().uncaughtExceptionHandler(Workload::crash).start(client);
  }

  private void repeat(Consumer<Client> step, BooleanSupplier isDone) {
    while (!isDone.getAsBoolean()) {
      Binding used = binding;
      try (Client client = new Client(used, concern)) {
        do {
          step.accept(client);
        } while (used.equals(binding) && !isDone.getAsBoolean());
      }
    }
  }

  private boolean stopsAfterPause(Random random) {
    try {
      return stop.await(random.nextInt(LONGEST_PAUSE_MILLIS), TimeUnit.MILLISECONDS);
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
