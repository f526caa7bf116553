package io.setkeeper.standin.recorded;

import de.bwaldvogel.mongo.bson.Document;
import java.util.Optional;

/** One line of a recording. */
sealed interface Line {

  /** A remark on what the scenario does next. */
  record Note(String text) implements Line {}

  /**
   * A command and its answer.
   *
   * @param number the step's number in its scenario
   * @param node the member that received the command, such as "mongo-0"
   * @param database the command's database
   * @param command the command
   * @param answer the whole reply, even if it is an error
   * @param waitingFor the awaited condition, if the step is one of a series of polls
   */
  record Step(
      int number,
      String node,
      String database,
      Document command,
      Document answer,
      Optional<String> waitingFor)
      implements Line {

    /** The command's name. */
    String name() {
      return command.keySet().iterator().next();
    }

    /** Whether the answer is a success. */
    boolean succeeded() {
      return Double.valueOf(1).equals(answer.get("ok"));
    }

    @Override
    public String toString() {
      return number + ": " + node + " " + name();
    }
  }
}
