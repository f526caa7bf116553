package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.KubernetesPermissions;
import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Since;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.repository.log.LogQuery;
import io.setkeeper.repository.report.ReportText;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.StoredSets;
import io.setkeeper.status.backup.log.BackupLog;
import io.setkeeper.status.backup.log.EventFilter;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper backup log}. */
@Command(
    name = "log",
    description = {
      "Searches the archived oplog for drops, renames, dropped indexes, and bursts of deletes or"
          + " updates. It lists each with its changed fields, and the command that undoes"
          + " it. It prints no values, and changes no data.",
      "Without --from, a pod searches, also in the writes that are not archived yet. "
          + KubernetesPermissions.WHICH_CLUSTER_TO_READ
    })
public final class BackupLogCommand implements Callable<Integer> {
  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();

  @Option(
      names = "--since",
      paramLabel = "AGE|TIME",
      description =
          "The start of the search: 90m, 2d, 22:00 or '2026-12-17 22:00'. The default is 24h.")
  private String since = "24h";

  @Option(
      names = "--collection",
      paramLabel = "NAME",
      description = "Lists only what concerns this collection, such as shop.orders, or 'shop.*'.")
  private Optional<String> collection = Optional.empty();

  @Option(
      names = "--min-documents",
      paramLabel = "N",
      description = "The smallest deleteMany or updateMany to list. The default is 10 documents.")
  private int minimum = 10;

  @Option(names = "--all", description = "Also lists routine bursts, such as those of a TTL index.")
  private boolean all;

  @Option(names = "--inserts", description = "Also lists mass inserts.")
  private boolean inserts;

  @Option(names = "--from", paramLabel = "REPOSITORY", description = FromOption.REPOSITORY)
  private Optional<String> from = Optional.empty();

  @Mixin private ReceivedBeforeOption receivedBefore = new ReceivedBeforeOption();
  @Mixin private FormatOption format = new FormatOption();

  @Override
  public Integer call() throws InterruptedException {
    Instant start = Since.of(since, Instant.now(), ZoneId.systemDefault());
    EventFilter filter = new EventFilter(new LogQuery(start, minimum, inserts), collection, all);
    Optional<Instant> cutoff = receivedBefore.with(from);
    if (from.isEmpty()) {
      return set.readingAny(
          KubernetesPermissions.TO_SEARCH_THE_OPLOG,
          it -> print(BackupLog.of(it, filter, streams.environment(), streams.err()::println)));
    }
    DirectRepositoryReader repository =
        new DirectRepositoryReader(from.get(), streams.environment(), cutoff);
    StoredSets meant = repository.list().only(set.runtime().givenNamespace(), set.named());
    return print(BackupLog.of(repository, meant, set.runtime().givenOptions(), filter));
  }

  private int print(BackupLog log) throws InterruptedException {
    if (format.isJson()) {
      streams.println(log.json().toPrettyString());
    } else {
      log.print(new ReportText(Instant.now(), ZoneId.systemDefault()), streams::println);
    }
    log.errors().forEach(it -> streams.err().println("Warning: " + it));
    return log.errors().isEmpty() ? ExitCode.OK : ExitCode.NOT_HEALTHY;
  }
}
