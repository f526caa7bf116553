package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import de.bwaldvogel.mongo.bson.ObjectId;
import io.setkeeper.standin.raft.RaftSettings.Peer;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.store.Fields;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;

/**
 * The Raft group that the members of a config belong to.
 *
 * @param id the group's id. The first group of a set has the set's own id. A forced config that
 *     could not go through the previous group's log starts a group with a new id.
 * @param founders the group's first voters, on a member that was one of them; empty on a member
 *     that is invited into the group
 */
record Group(UUID id, List<Peer> founders) {

  /** The first group of a set. */
  static Group first(ReplicaSetConfig config, List<Peer> founders) {
    return new Group(idOf(config.settings().replicaSetId().orElseThrow()), founders);
  }

  private static UUID idOf(ObjectId replicaSetId) {
    var bytes = ByteBuffer.allocate(16).put(replicaSetId.toByteArray()).flip().limit(16);
    return new UUID(bytes.getLong(0), bytes.getLong(8));
  }

  /** A new group that starts with one member and its data. */
  static Group begunBy(Peer peer) {
    return new Group(UUID.randomUUID(), List.of(peer));
  }

  /**
   * The group as another member records it: with its founders if that member is one of them,
   * otherwise only with the id.
   */
  Group asSeenBy(String node) {
    boolean founder = founders.stream().anyMatch(peer -> peer.id().equals(node));
    return founder ? this : new Group(id, List.of());
  }

  /** The name of the directory that holds the group's log. */
  String directory(ReplicaSetConfig config) {
    return id.equals(first(config, List.of()).id()) ? "raft" : "raft-" + id;
  }

  void addTo(Document document) {
    document
        .append("group", id.toString())
        .append(
            "founders",
            founders.stream()
                .map(peer ->
                    new Document("id", peer.id())
                        .append("address", peer.address())
                        .append("priority", peer.priority()))
                .toList());
  }

  /**
   * Reads what {@link #addTo} wrote beside this config. If the document names no group, returns the
   * set's first group.
   */
  static Group in(Document document, ReplicaSetConfig config) {
    var first = first(config, founders(document));
    return Fields.find(document, "group", String.class)
        .map(id -> new Group(UUID.fromString(id), first.founders()))
        .orElse(first);
  }

  private static List<Peer> founders(Document document) {
    return Fields.documents(document, "founders").stream()
        .map(peer ->
            new Peer(
                Fields.text(peer, "id"),
                Fields.text(peer, "address"),
                (int) Fields.number(peer, "priority")))
        .toList();
  }
}
