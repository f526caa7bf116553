package io.setkeeper.server.mongod;

import io.setkeeper.remote.CommandException;
import java.nio.file.Path;

/** The program that runs as mongod. */
public sealed interface MongodProgram {
  /** The stand-in of this build. */
  record StandIn() implements MongodProgram {
    @Override
    public String toString() {
      return STANDIN;
    }
  }

  /**
   * A real mongod.
   *
   * @param binary an absolute path
   * @param version as the binary reports it: {@code 8.0.4}
   */
  record Native(Path binary, String version) implements MongodProgram {
    /** The description for people. */
    String described() {
      return "mongod " + version + " at " + binary;
    }

    @Override
    public String toString() {
      return binary.toString();
    }
  }

  /** The stand-in's name on the command line and in the sandbox's state. */
  String STANDIN = "standin";

  /**
   * Reads what {@code toString} has returned.
   *
   * @throws CommandException if a binary does not start
   */
  static MongodProgram parse(String text) {
    return text.equals(STANDIN) ? new StandIn() : MongodBinary.check(Path.of(text));
  }
}
