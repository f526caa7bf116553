package io.setkeeper.standin.replset;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import java.time.Instant;

/**
 * What a process knows about itself, whether or not it belongs to a set.
 *
 * @param setName from {@code --replSet}
 * @param processId a new id for each start of the process
 * @param topologyCounter increases whenever hello shows something new; an awaitable hello waits for
 *     that
 * @param started when the process started
 */
public record Node(String setName, ObjectId processId, long topologyCounter, Instant started) {

  /** Returns the same node after a change that hello shows. */
  public Node changed() {
    return new Node(setName, processId, topologyCounter + 1, started);
  }

  /** {@code topologyVersion} in hello and in errors that mean a change of primary. */
  public Document topologyVersion() {
    return new Document("processId", processId).append("counter", topologyCounter);
  }
}
