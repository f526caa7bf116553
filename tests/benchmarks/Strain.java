import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import java.util.LongSummaryStatistics;
import java.util.NoSuchElementException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.bson.Document;

/**
 * What an action costs a replica set. Lag and memory are sampled four times a second.
 *
 * @param seconds the duration of the action
 * @param stall the longest time without an acknowledged write, in seconds
 * @param lag the most by which a member was behind another, as the primary sees it, in seconds
 * @param memory the most resident memory of a process and its children, in MiB
 */
record Strain(double seconds, double stall, double lag, double memory) {
  static Strain during(String uri, Writer writer, ProcessHandle process, Harness.Deed deed)
      throws Exception {
    try (MongoClient client = MongoClients.create(uri);
        var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      long begun = System.nanoTime();
      Future<Double> seconds = threads.submit(() -> Harness.seconds(deed));
      double lag = 0;
      double memory = 0;
      while (!seconds.isDone()) {
        lag = Math.max(lag, lag(client));
        memory = Math.max(memory, rss(process) + process.children().mapToDouble(Strain::rss).sum());
        Thread.sleep(250);
      }
      return new Strain(seconds.get(), writer.stall(begun).length(), lag, memory);
    }
  }

  private static double lag(MongoClient client) {
    LongSummaryStatistics applied =
        client
            .getDatabase("admin")
            .runCommand(new Document("replSetGetStatus", 1))
            .getList("members", Document.class)
            .stream()
            .mapToLong(member -> member.getDate("lastAppliedWallTime").getTime())
            .summaryStatistics();
    return (applied.getMax() - applied.getMin()) / 1e3;
  }

  private static double rss(ProcessHandle process) {
    try {
      return NodeProcesses.rss(process.pid());
    } catch (NoSuchElementException ended) {
      return 0;
    }
  }
}
