package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ErrorLog;
import java.io.IOException;
import tools.jackson.databind.node.ObjectNode;

/** The failures that the web UI shows. */
final class FailureJson {
  private FailureJson() {}

  /** The refusal itself, or one that names the stack trace of a bug. */
  static CommandException explained(RuntimeException thrown) {
    if (thrown instanceof CommandException refusal) {
      return refusal;
    }
    String what = "This is a bug in setkeeper: " + thrown.getClass().getName();
    try {
      return new CommandException(
          what, "The stack trace is in " + ErrorLog.write(thrown, Environment.ofProcess()));
    } catch (IOException | CommandException unwritable) {
      return new CommandException(
          what, "Its stack trace can't be saved: " + unwritable.getMessage());
    }
  }

  static ObjectNode json(CommandException refusal) {
    return Json.object()
        .put("cause", refusal.what())
        .set("remedy", RemedyStep.json(RemedyStep.of(refusal.remedy())));
  }
}
