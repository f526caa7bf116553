package io.setkeeper.cli.backup;

import io.setkeeper.cli.option.SetOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.remote.CommandException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code setkeeper restore}. */
@Command(
    name = "restore",
    description = {
      "Restores the data as of a point in time into a new replica set. The original set is"
          + " unchanged. The last line of output is the new connection string.",
      "The replica set must have backups: setkeeper up --backup DIR; or on a cluster: setkeeper"
          + " modernize --backup REPOSITORY.",
      "A sharded cluster is restored as a whole, with the shards that it had at the target time.",
      "With --in-place, it replaces the data of the original, and keeps the previous volumes.",
      "With --from, it reads that repository. A new set then needs nothing else but its password.",
      "With --collection, it copies collections back into the running set instead.",
      "If the terminal or the connection is lost, the restore continues in the cluster, and the same command resumes it."
    },
    exitCodeList = {
      "0:the new replica set is healthy, or the collections are restored",
      "1:the data is restored, but the replica set was not healthy in time; or with --missing, some documents or indexes were rejected",
      "2:failed; the message says why"
    })
public final class RestoreCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();
  @Mixin private SetOption set = new SetOption();
  @Mixin private RestoreOptions options = new RestoreOptions();
  @Mixin private CollectionRestore collections = new CollectionRestore();

  @Mixin private InPlaceRestore inPlace = new InPlaceRestore();
  @Mixin private PermanentSetOptions permanent = new PermanentSetOptions();

  @Option(names = "--to", paramLabel = "TIME", description = RestoreOptions.TIME)
  private Optional<String> to = Optional.empty();

  @Option(
      names = "--replicas",
      paramLabel = "N",
      description =
          "The number of members. The default is the old set's, or 3 if that is scaled to 0.")
  private Optional<Integer> replicas = Optional.empty();

  @Option(
      names = "--timeout",
      paramLabel = "TIME",
      description =
          "How long to wait for the other members once the data is restored. The default is 1h.")
  private Duration timeout = Duration.ofHours(1);

  @Option(
      names = "--yes",
      description = "Confirms a step that replaces or deletes data which applications may use.")
  private boolean yes;

  @Option(
      names = "--abort",
      description =
          "Removes an unfinished restore with all that it has created. If there are several, add --into.")
  private boolean abort;

  @Override
  public Integer call() throws InterruptedException {
    RestoreArguments arguments =
        new RestoreArguments(streams, set, options, permanent, to, replicas, timeout, yes);
    List<RestoreMode> chosen =
        Stream.of(collections, inPlace).filter(it -> it.chosenBy().isPresent()).toList();
    chosen.forEach(mode -> permanent.refuseWith(mode.chosenBy().orElseThrow()));
    if (chosen.size() > 1) {
      List<String> names = chosen.stream().flatMap(it -> it.chosenBy().stream()).toList();
      throw new CommandException(
          String.join(" and ", names) + " can't be combined", "Use only one of them");
    }
    if (abort) {
      return new RestoreAbort(arguments, chosen).run();
    }
    return chosen.isEmpty() ? NewSetRestore.run(arguments) : chosen.getFirst().run(arguments);
  }
}
