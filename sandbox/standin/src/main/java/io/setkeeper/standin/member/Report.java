package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.BsonTimestamp;
import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.raft.LogEnd;
import io.setkeeper.standin.replset.MemberState;
import io.setkeeper.standin.replset.OpTime;
import io.setkeeper.standin.store.Fields;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;

/**
 * A member's report on itself. It is part of each heartbeat and of each answer to one.
 *
 * @param node the id of its copy of the data
 * @param set the set that it belongs to; empty before it has a config
 * @param host its "name:port" in its config, or empty
 * @param version the version of its config; -2 if it has none
 * @param configTerm the term of its config
 * @param state its state
 * @param written the optime of the last entry in its log, committed or not
 * @param writtenAt when that entry was written
 * @param logEnd the end of its Raft log, which also has Raft's own entries
 * @param term its election term
 * @param committed the last log index that it knows to be committed
 * @param applied the last log index that it has applied
 * @param invited whether its Raft listener is ready, so that it can be added to the group
 * @param leaving whether its process is shutting down
 * @param hasData whether it holds user data
 * @param syncSource the member that it syncs from, or empty
 * @param electionTime when it was elected, if it is primary
 */
record Report(
    String node,
    String set,
    String host,
    int version,
    long configTerm,
    MemberState state,
    OpTime written,
    Instant writtenAt,
    LogEnd logEnd,
    long term,
    long committed,
    long applied,
    boolean invited,
    boolean leaving,
    boolean hasData,
    String syncSource,
    Optional<BsonTimestamp> electionTime) {

  Document toDocument() {
    var document =
        new Document("node", node)
            .append("replicaSetId", set)
            .append("host", host)
            .append("v", version)
            .append("configTerm", configTerm)
            .append("state", state.number())
            .append("ts", written.ts())
            .append("t", written.term())
            .append("wallTime", writtenAt)
            .append("logTerm", logEnd.term())
            .append("logIndex", logEnd.index())
            .append("term", term)
            .append("committed", committed)
            .append("applied", applied)
            .append("invited", invited)
            .append("leaving", leaving)
            .append("hasData", hasData)
            .append("syncSource", syncSource);
    electionTime.ifPresent(time -> document.append("electionTime", time));
    return document;
  }

  static Report fromDocument(Document document) {
    return new Report(
        Fields.text(document, "node"),
        Fields.text(document, "replicaSetId"),
        Fields.text(document, "host"),
        (int) Fields.number(document, "v"),
        Fields.number(document, "configTerm"),
        state((int) Fields.number(document, "state")),
        new OpTime(Fields.need(document, "ts", BsonTimestamp.class), Fields.number(document, "t")),
        Fields.need(document, "wallTime", Instant.class),
        new LogEnd(Fields.number(document, "logTerm"), Fields.number(document, "logIndex")),
        Fields.number(document, "term"),
        Fields.number(document, "committed"),
        Fields.number(document, "applied"),
        Fields.isTrue(document, "invited"),
        Fields.isTrue(document, "leaving"),
        Fields.isTrue(document, "hasData"),
        Fields.text(document, "syncSource"),
        Fields.find(document, "electionTime", BsonTimestamp.class));
  }

  private static MemberState state(int number) {
    return Arrays.stream(MemberState.values())
        .filter(state -> state.number() == number)
        .findFirst()
        .orElse(MemberState.UNKNOWN);
  }
}
