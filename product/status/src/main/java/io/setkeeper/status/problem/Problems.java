package io.setkeeper.status.problem;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.manifests.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The relations between the problems of a deployment, and their output. Pure. */
public final class Problems {
  private Problems() {}

  /** The problems that no other one explains, each once and in the given order. */
  public static List<Diagnostic> rootCauses(Stream<Diagnostic> problems) {
    List<Diagnostic> all = problems.distinct().toList();
    return all.stream()
        .filter(effect -> all.stream().noneMatch(it -> explains(it, effect)))
        .toList();
  }

  private static boolean explains(Diagnostic cause, Diagnostic effect) {
    boolean isSameObject = cause.object().equals(effect.object());
    return switch (effect.code()) {
      case StatusCode.PROBE_FAILED -> isSameObject && !cause.is(StatusCode.PROBE_FAILED);
      case ExitReason.CERTIFICATE -> isOfTlsSecret(cause);
      // A crash on the full volume says more than its free space.
      case StatusCode.DISK_FULL -> isSameObject && cause.is(ExitReason.DISK_FULL);
      case StatusCode.CONTAINER_CANNOT_RUN, StatusCode.POD_NOT_CREATED ->
          cause.is(StatusCode.DEPENDENCY_MISSING) && lacks(effect, cause.object());
      case StatusCode.SHARDS_UNKNOWN ->
          cause.is(
              StatusCode.CONFIG_PRIMARY_MISSING,
              StatusCode.PASSWORD_REJECTED,
              StatusCode.UNREADABLE);
      default -> false;
    };
  }

  /** Whether the message of Kubernetes in a problem says that an object or its key is missing. */
  private static boolean lacks(Diagnostic problem, String object) {
    String[] kindAndName = object.split("/", 2);
    String message =
        "(?i)%1$s \"%2$s\" not found|find key \\S+ in %1$s (\\S+/)?%2$s$"
            .formatted(kindAndName[0], Pattern.quote(kindAndName[1]));
    return Pattern.compile(message).matcher(problem.cause()).find();
  }

  /** The problems that make a set unhealthy although its members work, in a few words each. */
  public static Stream<String> impairments(List<Diagnostic> problems) {
    return problems.stream()
        .filter(it ->
            it.is(
                StatusCode.PASSWORD_REJECTED,
                StatusCode.SIDECAR_ROLE_MISSING,
                StatusCode.USER_LOST,
                StatusCode.JOB_STRANDED))
        .map(it -> it.object() + ": " + it.cause());
  }

  /** Whether a problem is about the certificate or the CA in a Secret. */
  public static boolean isOfTlsSecret(Diagnostic problem) {
    return problem.is(
        StatusCode.CERTIFICATE_UNUSABLE, StatusCode.CERTIFICATE_EXPIRED, StatusCode.CA_MISMATCH);
  }

  /** One problem for each cause, which then begins with all objects that have it. */
  public static List<Diagnostic> grouped(List<Diagnostic> problems) {
    return problems.stream()
        .collect(Collectors.groupingBy(Diagnostic::cause, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(Problems::merged)
        .toList();
  }

  private static Diagnostic merged(List<Diagnostic> alike) {
    String objects = alike.stream().map(Diagnostic::object).collect(Collectors.joining(", "));
    Diagnostic first = alike.getFirst();
    String remedy =
        first.is(StatusCode.STOPPED, StatusCode.IN_PLACE_SWITCH)
            ? alike.stream().map(Diagnostic::remedy).collect(Collectors.joining("\n"))
            : first.remedy();
    return first.withCause(objects + ": " + first.cause()).withRemedy(remedy);
  }

  /** The text for a terminal. */
  public static List<String> lines(List<Diagnostic> problems) {
    return grouped(problems).stream().flatMap(it -> it.lines().stream()).toList();
  }

  /** A problem or a warning in the JSON output of {@code status} and {@code explain}. */
  public static ObjectNode json(Diagnostic diagnostic) {
    ObjectNode json =
        Json.object()
            .put("code", diagnostic.code().label())
            .put("severity", diagnostic.severity().toString())
            .put("object", diagnostic.object().isEmpty() ? null : diagnostic.object())
            .put("container", diagnostic.container().orElse(null))
            .put("cause", diagnostic.cause())
            .put("remedy", diagnostic.remedy());
    diagnostic.log().forEach(json.putArray("log")::add);
    return json;
  }
}
