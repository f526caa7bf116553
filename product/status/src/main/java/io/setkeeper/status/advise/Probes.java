package io.setkeeper.status.advise;

import com.mongodb.MongoException;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.Pod;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.mongodb.connection.ErrorCodes;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.vitals.WorkloadProbe;
import io.setkeeper.remote.cluster.SetReader;
import io.setkeeper.status.problem.StatusCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import org.bson.BsonDocument;
import tools.jackson.databind.JsonNode;

/** The requests to the servers of one StatefulSet, and what they could not read. Thread-safe. */
final class Probes {
  private final SetReader reader;
  private final String remedy;
  private final Map<String, Diagnostic> unread = new ConcurrentSkipListMap<>();
  private final Set<String> notes = new ConcurrentSkipListSet<>();

  Probes(SetReader reader, Remedies remedies) {
    this.reader = reader;
    this.remedy =
        "Try again, or see why: "
            + remedies.setkeeper("status statefulset/" + remedies.statefulSet());
  }

  /**
   * Sends a request; empty if it fails.
   *
   * @param what its subject, such as "the counters". Only the first failure of each is kept
   */
  <T> Optional<T> ask(Pod pod, String what, Function<WorkloadProbe, T> request) {
    List<MongoException> failures = new ArrayList<>();
    Optional<T> answer =
        reader.send(
            pod,
            (mongods, at) -> {
              try {
                return Optional.of(request.apply(mongods.workload(at)));
              } catch (MongoException e) {
                failures.add(e);
                return Optional.empty();
              }
            });
    MongoException e = failures.isEmpty() ? null : failures.getFirst();
    if (answer.isEmpty() && e != null && e.getCode() == ErrorCodes.UNAUTHORIZED) {
      missed(
          pod.name(),
          what,
          "not authorized",
          "Authenticate as a user with these roles: docs/operate/slow-queries.md#permissions");
    } else if (answer.isEmpty() && (e == null || e.getCode() != ErrorCodes.NAMESPACE_NOT_FOUND)) {
      missed(pod.name(), what, e == null ? "it can't be reached" : Failures.words(e));
    }
    return answer;
  }

  Optional<JsonNode> one(Pod pod, String what, Function<WorkloadProbe, BsonDocument> request) {
    return ask(pod, what, request).map(it -> Json.parse(it.toJson()));
  }

  List<JsonNode> many(Pod pod, String what, Function<WorkloadProbe, List<BsonDocument>> request) {
    return ask(pod, what, request).orElse(List.of()).stream()
        .<JsonNode>map(it -> Json.parse(it.toJson()))
        .toList();
  }

  void missed(String pod, String what, String why) {
    missed(pod, what, why, remedy);
  }

  void missed(String pod, String what, String why, String remedy) {
    String cause = "%s of %s: %s".formatted(what, pod, why);
    unread.putIfAbsent(
        pod + " " + what, StatusCode.UNREADABLE.warning("pod/" + pod, cause, remedy));
  }

  void note(String note) {
    notes.add(note);
  }

  List<Diagnostic> unread() {
    return List.copyOf(unread.values());
  }

  List<String> notes() {
    return List.copyOf(notes);
  }
}
