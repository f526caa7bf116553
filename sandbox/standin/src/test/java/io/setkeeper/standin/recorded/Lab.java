package io.setkeeper.standin.recorded;

import java.io.IOException;

/** The stand-ins of a replay, one for each member of the recording. */
interface Lab extends AutoCloseable {

  /** Starts a member. If it ran before, it gets the same directory. */
  void start(String node) throws IOException;

  /** Sends SIGTERM to a member. It continues its shutdown until it is killed. */
  void terminate(String node);

  /** Kills a member. It can't send or save anything. */
  void kill(String node);

  /** Empties the directory of a member that is not running. */
  void wipe(String node) throws IOException;

  /** A client for a member. */
  Client client(String node);

  @Override
  void close();
}
