package io.setkeeper.status.explain;

import io.setkeeper.core.quorum.Quorum;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.PeerView;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.UserStatus;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.status.UserOutput;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The JSON output of {@code explain}. Its fields are a contract with scripts. Unknown values are
 * null.
 */
public final class ExplainJson {
  private ExplainJson() {}

  /** The object for an explanation. */
  public static ObjectNode of(SetExplanation explained) {
    ObjectNode json = Json.object();
    json.put("set", explained.setName());
    json.put("namespace", explained.namespace());
    json.put("place", explained.runtime());
    json.put("at", explained.at().toString());
    ObjectNode statefulSet = json.putObject("statefulSet");
    statefulSet.put("name", explained.statefulSet());
    statefulSet.put("paused", explained.paused());
    statefulSet.put("state", StateText.of(explained.snapshot().statefulSet()));
    json.put("record", StateText.of(explained.snapshot().record()));
    json.put("lease", StateText.of(explained.snapshot().lease(), explained.at()));
    ArrayNode pods = json.putArray("pods");
    explained.snapshot().pods().forEach(pod -> put(pods.addObject(), explained, pod));
    config(json, explained);
    ArrayNode wanted = json.putArray("wanted");
    explained
        .explanation()
        .endState()
        .ifPresent(end ->
            end.members()
                .forEach(
                    member -> put(wanted.addObject(), member.member()).put("why", member.why())));
    explained.explanation().toTheEnd().forEach(json.putArray("toTheEnd")::add);
    List<UserStatus> users = UserStatus.of(explained.snapshot().users());
    if (!users.isEmpty()) {
      json.set("users", UserOutput.json(users));
    }
    next(json.putObject("next"), explained);
    return json;
  }

  private static void put(ObjectNode json, SetExplanation explained, Pod pod) {
    json.put("name", pod.name());
    json.put("state", StateText.of(pod));
    json.put("address", pod.address().orElse(null));
    json.put("answer", StateText.of(explained.snapshot().mongod(pod.name())));
  }

  private static void config(ObjectNode json, SetExplanation explained) {
    Optional<ReplicaSetConfig> config = explained.config();
    if (config.isEmpty()) {
      json.putNull("config");
      return;
    }
    ObjectNode node = json.putObject("config");
    node.put("term", config.get().version().term());
    node.put("version", config.get().version().version());
    ArrayNode members = node.putArray("members");
    for (Member member : config.get().members()) {
      ObjectNode written = put(members.addObject(), member);
      written.put("pod", explained.pod(member).map(Pod::name).orElse(null));
      written.put("namedByAddress", explained.isNamedByAddress(member));
      written.put(
          "state",
          explained
              .seen()
              .flatMap(in -> in.peer(member.id()))
              .filter(PeerView::healthy)
              .map(peer -> peer.state().name())
              .orElse(null));
    }
  }

  private static ObjectNode put(ObjectNode json, Member member) {
    return json.put("id", member.id())
        .put("host", member.host().toString())
        .put("votes", member.votes())
        .put("priority", member.priority());
  }

  private static void next(ObjectNode json, SetExplanation explained) {
    json.put("keeper", explained.sidecar().orElse(null));
    json.put("kind", explained.explanation().decision().kind());
    json.put("what", explained.reason().what());
    json.put("why", explained.reason().why());
    json.put("rule", explained.reason().rule());
    explained.explanation().diff().forEach(json.putArray("diff")::add);
    json.set("quorumBefore", explained.before().map(ExplainJson::quorum).orElse(null));
    json.set(
        "quorumAfter",
        explained.after().or(explained::before).map(ExplainJson::quorum).orElse(null));
  }

  /** The object for a quorum. */
  public static ObjectNode quorum(Quorum quorum) {
    return Json.object()
        .put("voters", quorum.voters())
        .put("healthy", quorum.healthy())
        .put("majority", quorum.majority());
  }
}
