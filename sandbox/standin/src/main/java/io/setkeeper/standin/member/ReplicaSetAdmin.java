package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.store.Fields;
import java.util.Optional;

/** The replSet* commands. */
public final class ReplicaSetAdmin {
  private final Member member;
  private final HeartbeatHandler beats;
  private final Initiation initiation;
  private final Reconfiguration reconfiguration;
  private final Switchover switchover;

  /** Creates the commands of this member. */
  public ReplicaSetAdmin(Member member) {
    this.member = member;
    this.beats = new HeartbeatHandler(member, member.peers());
    this.initiation = new Initiation(member);
    this.reconfiguration = new Reconfiguration(member);
    this.switchover = new Switchover(member);
  }

  /** Returns the reply, or empty if the command is not one of these. */
  public Optional<Document> answer(String name, String database, Document command)
      throws InterruptedException {
    if (!name.startsWith("replset")) {
      return Optional.empty();
    }
    if (!database.equals("admin")) {
      return Optional.of(
          MongoError.UNAUTHORIZED.reply(name + " may only be run against the admin database."));
    }
    return Optional.ofNullable(
        switch (name) {
          case "replsetgetstatus" -> Replies.status(member.state(), Member.now());
          case "replsetgetconfig" ->
              Replies.config(member.state(), Fields.isTrue(command, "commitmentStatus"));
          case "replsetheartbeat" -> beats.answer(command);
          case "replsetinitiate" -> initiation.run(command);
          case "replsetreconfig" -> reconfiguration.run(command);
          case "replsetstepdown" -> switchover.stepDown(command);
          case "replsetstepup" -> switchover.stepUp(command);
          case "replsetfreeze" -> switchover.freeze(command);
          default -> null;
        });
  }
}
