package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A writer of Events (v1) on the set's objects, which {@code kubectl describe} shows. A repeated
 * Event is counted, not written again. The name of an Event is derived from its object and its
 * text, so a restarted sidecar finds it, and so do the other sidecars.
 *
 * <p>A call takes as long as the API server does, so call it from a thread of its own. No method
 * throws for an error of the API server. If Events can't be written at all, that is logged once.
 */
public final class Events {
  private static final Logger log = LoggerFactory.getLogger(Events.class);
  private static final String COMPONENT = "setkeeper";

  /** The API server's limit (source: pkg/apis/core/validation/events.go). */
  private static final int LONGEST_MESSAGE = 1024;

  private final NamespacedApi api;
  private final String pod;
  private final InstantSource clock;
  private final Set<String> loggedFailures = ConcurrentHashMap.newKeySet();

  /** The type of an Event. */
  public enum Type {
    NORMAL("Normal"),
    WARNING("Warning");

    private final String word;

    Type(String word) {
      this.word = word;
    }
  }

  /**
   * @param pod the sidecar's own pod
   */
  public Events(KubernetesClient client, String namespace, String pod, InstantSource clock) {
    this.api = new NamespacedApi(client, namespace);
    this.pod = pod;
    this.clock = clock;
  }

  /**
   * Writes an Event on a StatefulSet.
   *
   * @param rule the rule that made the decision; {@code initiate-once} becomes the reason {@code
   *     InitiateOnce}
   * @param message what was decided, and why
   */
  public Outcome onStatefulSet(String name, Type type, String rule, String message) {
    return write(Kind.STATEFUL_SET, name, type, rule, message);
  }

  /** Writes an Event on a pod. */
  public Outcome onPod(String name, Type type, String rule, String message) {
    return write(Kind.POD, name, type, rule, message);
  }

  private Outcome write(Kind kind, String about, Type type, String rule, String message) {
    String reason = reason(rule);
    String text =
        message.length() > LONGEST_MESSAGE ? message.substring(0, LONGEST_MESSAGE) : message;
    String name =
        "%s.%08x".formatted(about, String.join("\n", kind.name(), reason, text).hashCode());
    try {
      Optional<ObjectNode> before = api.get(Kind.EVENT, name);
      if (before.isPresent()) {
        again(name, before.get());
      } else {
        createOrCount(name, event(kind, about, name, type, reason, text));
      }
      return new Outcome.Done();
    } catch (ApiException e) {
      if (loggedFailures.add(e.getMessage())) {
        log.warn("Can't write an Event: {}", e.getMessage());
      }
      return e.outcome();
    }
  }

  /**
   * Creates the Event. If another sidecar creates the same one at the same moment, counts it
   * instead.
   */
  private void createOrCount(String name, ObjectNode event) throws ApiException {
    try {
      api.create(Kind.EVENT, event);
    } catch (ApiException e) {
      if (!e.isConflict()) {
        throw e;
      }
      again(name, api.get(Kind.EVENT, name).orElseThrow(() -> e));
    }
  }

  private void again(String name, ObjectNode before) throws ApiException {
    int count = Fields.number(before, 1, "count") + 1;
    api.merge(Kind.EVENT, name, Map.of("count", count, "lastTimestamp", now()));
  }

  private ObjectNode event(
      Kind kind, String about, String name, Type type, String reason, String message)
      throws ApiException {
    ObjectNode event =
        Meta.create(Kind.EVENT.apiVersion(), Kind.EVENT.kind(), api.namespace(), name);
    event.set("involvedObject", reference(kind, about));
    event.put("type", type.word).put("reason", reason).put("message", message);
    event.put("firstTimestamp", now()).put("lastTimestamp", now()).put("count", 1);
    event.putObject("source").put("component", COMPONENT);
    event.put("reportingComponent", COMPONENT).put("reportingInstance", pod);
    return event;
  }

  /**
   * A reference to the object. Without the UID, {@code kubectl describe} does not find the Event.
   */
  private ObjectNode reference(Kind kind, String name) throws ApiException {
    ObjectNode reference =
        Json.object().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
    reference.put("namespace", api.namespace()).put("name", name);
    api.get(kind, name).ifPresent(object -> reference.put("uid", Json.uid(object)));
    return reference;
  }

  private String now() {
    Instant now = clock.instant();
    return now.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /** The reason for a rule: {@code newcomers-without-vote} becomes {@code NewcomersWithoutVote}. */
  private static String reason(String rule) {
    return Stream.of(rule.split("-", 0))
        .filter(word -> !word.isEmpty())
        .map(word -> word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1))
        .collect(Collectors.joining());
  }
}
