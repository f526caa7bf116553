package io.setkeeper.standin.member;

import de.bwaldvogel.mongo.bson.Document;
import io.setkeeper.standin.replset.ConfigRules;
import io.setkeeper.standin.replset.ConfigVerdict;
import io.setkeeper.standin.replset.InitiateRequest;
import io.setkeeper.standin.replset.MemberConfig;
import io.setkeeper.standin.replset.ReplicaSetConfig;
import io.setkeeper.standin.replset.Replies;
import io.setkeeper.standin.store.Fields;
import io.setkeeper.standin.store.ObjectIds;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The command replSetInitiate. It installs the first config after every member that it names has
 * answered and is empty.
 */
record Initiation(Member member) {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  Document run(Document command) throws InterruptedException {
    var given =
        Fields.find(command, command.keySet().iterator().next(), Document.class)
            .orElseGet(Document::new);
    var setup = member.setup();
    var request =
        new InitiateRequest(given, setup.defaultHost(), member::isSelf, ObjectIds.create());
    return switch (ConfigRules.initiate(member.state(), request)) {
      case ConfigVerdict.Refused(var refusal) -> member.refuse(refusal);
      case ConfigVerdict.Accepted(var config) -> {
        var refused = found(config);
        yield refused.orElseGet(() ->
            given.isEmpty() ? Replies.initiatedWithDefault(setup.defaultHost()) : Replies.ok());
      }
    };
  }

  private Optional<Document> found(ReplicaSetConfig config) throws InterruptedException {
    Map<String, String> nodes = new HashMap<>();
    Map<String, String> failures = new LinkedHashMap<>();
    for (MemberConfig other : config.members()) {
      if (member.isSelf(other.host())) {
        nodes.put(other.host(), member.dbpath().node());
      } else {
        ask(other.host(), nodes, failures);
      }
    }
    var refusal = ConfigRules.quorum(failures);
    if (refusal.isPresent()) {
      return Optional.of(member.refuse(refusal.get()));
    }
    var group = Group.first(config, Grouping.founders(config, nodes));
    member.known().install(config, group, true);
    return Optional.empty();
  }

  private void ask(String host, Map<String, String> nodes, Map<String, String> failures)
      throws InterruptedException {
    var command = new Document("replSetHeartbeat", member.setup().setName()).append("$db", "admin");
    try (var client = PeerClient.connect(host, TIMEOUT, () -> {})) {
      var reply = client.run(command, TIMEOUT);
      var report = Fields.find(reply, "report", Document.class).map(Report::fromDocument);
      if (!Fields.isTrue(reply, "ok") || report.isEmpty()) {
        failures.put(host, String.valueOf(reply.get("errmsg")));
      } else if (report.get().version() != -2 || report.get().hasData()) {
        failures.put(host, "'%s' has data already, cannot initiate set.".formatted(host));
      } else {
        nodes.put(host, report.get().node());
      }
    } catch (IOException e) {
      failures.put(host, String.valueOf(e.getMessage()));
    }
  }
}
