package io.setkeeper.standin.command;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.member.Member;
import io.setkeeper.standin.raft.RaftInterrupted;
import io.setkeeper.standin.replset.DefaultConcerns;
import io.setkeeper.standin.replset.MongoError;
import io.setkeeper.standin.replset.ReplicaSetState;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.replset.ServerReplies;
import io.setkeeper.standin.store.LogEntry;
import java.util.concurrent.ExecutionException;

/**
 * The commands getDefaultRWConcern and setDefaultRWConcern. A new default is written to the log
 * like any other write.
 */
record Defaults(Member member) {

  Document get() {
    var defaults = member.store().defaults();
    return switch (member.state()) {
      case ReplicaSetState.Uninitiated state -> Replies.refused(state, Replies.NOT_YET_INITIALIZED);
      case ReplicaSetState.Removed state -> defaults.reply(state.config(), Member.now());
      case ReplicaSetState.Member state -> defaults.reply(state.config(), Member.now());
    };
  }

  Document set(Document command) throws InterruptedException {
    if (!(member.state() instanceof ReplicaSetState.Member state) || !member.isWritable()) {
      return member.refuse(ServerReplies.NOT_WRITABLE);
    }
    var refusal = DefaultConcerns.refusal(command);
    if (refusal.isPresent()) {
      return Replies.refused(state, refusal.get());
    }
    var before = member.store().applied().opTime().ts();
    var next = DefaultConcerns.after(command, before, Member.now());
    try {
      var stored = next.toStoredDocument().orElseThrow();
      var _ = member.submit(new LogEntry.Defaults(Member.now(), stored)).get();
      return next.reply(state.config(), Member.now());
    } catch (ExecutionException e) {
      return e.getCause() instanceof RaftInterrupted
          ? member.refuse(ServerReplies.STEPPED_DOWN)
          : MongoError.INTERNAL_ERROR.reply(String.valueOf(e.getCause()));
    }
  }
}
