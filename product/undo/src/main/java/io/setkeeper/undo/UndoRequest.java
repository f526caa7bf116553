package io.setkeeper.undo;

import io.setkeeper.operations.storage.rescue.SaveDirectory;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.collection.CollectionName;
import io.setkeeper.repository.collection.CollectionSelection;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent.EventType;
import io.setkeeper.repository.undo.Evidence;
import io.setkeeper.repository.undo.UndoScope;
import io.setkeeper.restore.collection.CollectionRequest;
import io.setkeeper.restore.common.RestoreRequest;
import java.util.List;
import java.util.Optional;

/**
 * A user's request to undo an event. Pure.
 *
 * @param restore the settings of a worker, with the time before the event
 * @param command the arguments that resume the undo
 * @param conflicts where the file of the conflicts goes
 */
public record UndoRequest(
    EventId event,
    UndoScope scope,
    RestoreRequest restore,
    Optional<String> backupImage,
    List<String> command,
    SaveDirectory conflicts,
    boolean isDryRun) {
  /**
   * Checks the options against the event.
   *
   * @throws CommandException if one does not apply to it
   */
  public UndoRequest {
    if (!scope.fields().isEmpty()
        && (event.type() != EventType.UPDATE || event.burst().isEmpty())) {
      throw new CommandException(
          "--field applies only to updates, and not to " + event, "Omit --field");
    }
    boolean hasTime = scope.since().isPresent() || scope.until().isPresent();
    if (hasTime && (event.burst().isEmpty() || Evidence.collections(event).size() > 1)) {
      throw new CommandException(
          "--since and --until can't divide the event " + event, "Omit them");
    }
  }

  /**
   * Parses the name of an event.
   *
   * @throws CommandException if it is none
   */
  public static EventId parse(String text) {
    return EventId.parse(text.strip())
        .orElseThrow(() ->
            new CommandException(
                "'%s' is not the name of an event".formatted(text),
                "Copy the command that setkeeper backup log prints"));
  }

  /** The request for the worker that collects the evidence. */
  CollectionRequest forWorker() {
    List<String> names =
        Evidence.collections(event).stream().map(CollectionName::collection).toList();
    CollectionSelection selection =
        new CollectionSelection(
            event.collection(),
            event.collection(),
            false,
            List.of(),
            Optional.of(new CollectionSelection.Event(event.toString(), names)));
    return new CollectionRequest(selection, restore, backupImage, command);
  }
}
