package io.setkeeper.status.problem;

import io.setkeeper.core.state.DataFault;
import io.setkeeper.manifests.json.Json;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * A reason why a set does not become healthy.
 *
 * @param object the object that has the problem, as kubectl names it: {@code pod/mongo-0}
 * @param container the container whose log says more; empty if none does
 * @param cause one sentence, without the object's name
 * @param remedy one sentence, or several in a line each
 * @param log the lines of the container's log that matter most
 * @param lasting whether it stays until a person changes something
 * @param fault the evidence that only a new volume solves it
 */
public record Problem(
    String object,
    Optional<String> container,
    String cause,
    String remedy,
    List<String> log,
    boolean lasting,
    Topic topic,
    Optional<DataFault> fault) {

  /** The kinds of problem that can explain others, or follow from them. */
  public enum Topic {
    /** A StatefulSet is scaled to zero. */
    STOPPED,
    /** A certificate is expired or unusable. */
    CERTIFICATE,
    /** The volume of a mongod is full. */
    DISK_FULL,
    /** A running container fails a probe. */
    PROBE,
    OTHER
  }

  public Problem {
    log = List.copyOf(log);
  }

  /** A problem that stands by itself. */
  public Problem(
      String object,
      Optional<String> container,
      String cause,
      String remedy,
      List<String> log,
      boolean lasting) {
    this(object, container, cause, remedy, log, lasting, Topic.OTHER, Optional.empty());
  }

  /** A problem that waiting may solve. */
  public static Problem of(String object, String cause, String remedy) {
    return new Problem(object, Optional.empty(), cause, remedy, List.of(), false);
  }

  /** The same problem, with the container whose log says more. */
  Problem in(String which) {
    return new Problem(object, Optional.of(which), cause, remedy, log, lasting, topic, fault);
  }

  /** The same problem, which stays until a person changes something. */
  Problem untilSolved() {
    return new Problem(object, container, cause, remedy, log, true, topic, fault);
  }

  /** The same problem, with lines of the container's log. */
  Problem with(List<String> lines) {
    return new Problem(object, container, cause, remedy, lines, lasting, topic, fault);
  }

  /** The same problem, with the evidence against the member's data. */
  Problem with(DataFault found) {
    return new Problem(object, container, cause, remedy, log, lasting, topic, Optional.of(found));
  }

  /** The same problem, with its topic. */
  public Problem about(Topic which) {
    return new Problem(object, container, cause, remedy, log, lasting, which, fault);
  }

  /** The problem in the JSON output of {@code status} and {@code explain}. */
  public ObjectNode json() {
    ObjectNode json = Json.object().put("object", object).put("container", container.orElse(null));
    log.forEach(json.put("cause", cause).put("remedy", remedy).putArray("log")::add);
    return json;
  }
}
