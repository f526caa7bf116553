package io.setkeeper.status.backup.log;

import io.setkeeper.remote.ShellWord;
import io.setkeeper.repository.log.EventId;
import io.setkeeper.repository.log.OplogEvent;
import java.util.Optional;

/**
 * The commands that undo events. Pure.
 *
 * @param ref the deployment, as commands take it
 * @param options those that name its place, with a space before each
 * @param isRunning false if only its repository is known, so there may be no set to change
 */
record UndoCommands(String ref, String options, boolean isRunning) {
  /**
   * The command for an event.
   *
   * @param id empty if the name of its collection is no valid argument
   */
  String of(OplogEvent event, Optional<EventId> id) {
    String target = event.before().argument();
    if (!isRunning) {
      return "setkeeper restore %s --to %s%s".formatted(ref, target, options);
    }
    return id.map(
            it -> "setkeeper undo %s %s%s".formatted(ShellWord.of(it.toString()), ref, options))
        .orElseGet(() -> "setkeeper at %s %s%s".formatted(target, ref, options));
  }
}
