package io.setkeeper.status.advise;

import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import java.time.Instant;
import java.util.function.Function;

/** The reader of the advice about a deployment. */
public final class AdviceReader {
  private AdviceReader() {}

  /**
   * Reads all members, which takes a few seconds, and closes its connections.
   *
   * @param access the credentials and TLS settings for each replica set
   * @param since the start of the period
   */
  public static Advice read(
      MongoDeployment deployment, Function<MongoSet, MongodAccess> access, Instant since) {
    throw new CommandException("This build can't advise yet", "Try a later one");
  }
}
