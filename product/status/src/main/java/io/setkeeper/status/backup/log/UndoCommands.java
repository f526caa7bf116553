package io.setkeeper.status.backup.log;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.MongoshCommand;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.repository.log.OplogEvent;
import io.setkeeper.repository.log.OplogEvent.EventType;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The commands that bring back what an event has removed. Pure.
 *
 * @param ref the deployment, as commands take it
 * @param options those that name its place, with a space before each
 */
record UndoCommands(String ref, String options, Mode mode) {
  /** Where the deployment is. */
  enum Mode {
    KUBERNETES,
    SANDBOX,
    /** Only its repository is known, so there may be no set to bring a collection back into. */
    REPOSITORY
  }

  /**
   * The command for an event.
   *
   * @param namespace the event's, or the one collection of a dropped database that the user wants
   * @param timeSeries those of a dropped database, which {@code --collection} would refuse
   */
  String of(OplogEvent event, String namespace, List<String> timeSeries) {
    String target = event.before().argument();
    if (mode == Mode.REPOSITORY) {
      return "setkeeper restore %s --to %s%s".formatted(ref, target, options);
    }
    String restore = restore(namespace, target);
    String beside =
        restore
            + " --as "
            + ShellWord.of(namespace + "_before_" + event.time().getEpochSecond())
            + options;
    String read = "setkeeper at %s %s%s".formatted(target, ref, options);
    if ((event.type() != EventType.DROP_DATABASE && event.collection().equals("*"))
        || !EventText.isPrintable(namespace + timeSeries)) {
      return read;
    }
    if (event.type() == EventType.DELETE && event.detail().equals(OplogEvent.CAPPED)) {
      return beside;
    }
    return switch (event.type()) {
      // A client has usually created the collection again, and --missing works in either case.
      case DROP, DROP_DATABASE, DROP_VIEW, RENAME, DELETE ->
          restore
              + " --missing"
              + timeSeries.stream()
                  .map(it -> " --exclude " + ShellWord.of(it))
                  .collect(Collectors.joining())
              + options
              // The files come last, so that no client finds one without its chunks.
              + event
                  .gridFsFiles()
                  .map(it -> " && " + restore(it, target) + " --missing" + options)
                  .orElse("");
      case UPDATE, REPLACE -> beside;
      case DROP_INDEX ->
          event.collection().startsWith("system.") || !Json.parse(event.detail()).has("key")
              ? read
              : createIndex(event);
      case DROP_TIME_SERIES, DELETE_BUCKETS, COORDINATOR -> read;
    };
  }

  private String restore(String namespace, String target) {
    return "setkeeper restore %s --collection %s --to %s"
        .formatted(ref, ShellWord.of(namespace), target);
  }

  /** A restore with {@code --missing} would also bring back the documents deleted since. */
  private String createIndex(OplogEvent event) {
    return MongoshCommand.of(IndexScript.of(event), ref, options, "", mode == Mode.SANDBOX);
  }
}
