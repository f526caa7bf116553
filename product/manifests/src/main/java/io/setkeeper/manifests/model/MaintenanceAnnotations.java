package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.maintenance.MaintenancePolicy;
import io.setkeeper.core.state.Durations;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * The annotations of a StatefulSet that hold its maintenance policy, and the result of the last
 * run.
 */
public final class MaintenanceAnnotations {

  public static final String MAX_STORAGE = Annotations.MAINTAIN_PREFIX + "max-storage";
  public static final String EXPANSION_INTERVAL =
      Annotations.MAINTAIN_PREFIX + "expansion-interval";
  public static final String REBUILD = Annotations.MAINTAIN_PREFIX + "rebuild";
  public static final String SPREAD = Annotations.MAINTAIN_PREFIX + "spread";
  public static final String CERTIFICATE_LIFETIME =
      Annotations.MAINTAIN_PREFIX + "certificate-lifetime";

  /** A copy of the CronJob's schedule. It tells the sidecars that runs are expected. */
  public static final String SCHEDULE = Annotations.MAINTAIN_PREFIX + "schedule";

  /** The prefix of what the runs write. No manifest has it, so applying one leaves it alone. */
  public static final String STATUS = "status." + Annotations.MAINTAIN_PREFIX;

  public static final String LAST_RUN = STATUS + "last-run";
  public static final String FAILURE = STATUS + "failure";

  /** On a PVC: when its last expansion was requested. */
  public static final String EXPANDED_AT = STATUS + "expanded-at";

  /** The kubelet and the sidecar need up to two minutes to load a renewed certificate. */
  private static final Duration SHORTEST_LIFETIME = Duration.ofMinutes(5);

  private static final Duration LONGEST = Duration.ofDays(3_650);

  private MaintenanceAnnotations() {}

  /** The policy. An invalid value counts as absent, and {@link #errors} reports it. */
  public static MaintenancePolicy policy(JsonNode statefulSet) {
    MaintenancePolicy usual = MaintenancePolicy.DEFAULT;
    return new MaintenancePolicy(
        size(Meta.annotation(statefulSet, MAX_STORAGE)),
        duration(Meta.annotation(statefulSet, EXPANSION_INTERVAL), Duration.ZERO)
            .orElse(usual.expansionInterval()),
        Meta.annotation(statefulSet, REBUILD).equals("true"),
        Meta.annotation(statefulSet, SPREAD).equals("true"),
        duration(Meta.annotation(statefulSet, CERTIFICATE_LIFETIME), SHORTEST_LIFETIME)
            .orElse(usual.certificateLifetime()));
  }

  /** A message for each annotation of the policy that is unknown or invalid. */
  public static List<String> errors(JsonNode statefulSet) {
    return Fields.strings(statefulSet, "metadata", "annotations").entrySet().stream()
        .filter(it -> it.getKey().startsWith(Annotations.MAINTAIN_PREFIX))
        .flatMap(it ->
            error(it.getKey(), it.getValue())
                .map(why -> "%s=%s %s".formatted(it.getKey(), it.getValue(), why))
                .stream())
        .sorted()
        .toList();
  }

  /** What is wrong with an annotation of the policy, such as "is not true or false". */
  public static Optional<String> error(String key, String value) {
    return switch (key) {
      case MAX_STORAGE -> unless(size(value).isPresent(), "is not a size, such as 500Gi");
      case EXPANSION_INTERVAL ->
          unless(duration(value, Duration.ZERO).isPresent(), "is not a duration, such as 6h");
      case CERTIFICATE_LIFETIME ->
          unless(
              duration(value, SHORTEST_LIFETIME).isPresent(), "is not a duration from 5m to 3650d");
      case REBUILD, SPREAD -> unless(value.matches("true|false"), "is not true or false");
      case SCHEDULE ->
          unless(CronSchedule.isValid(value), "is not a cron schedule, such as '0 * * * *'");
      default ->
          Optional.of(
              "is none of max-storage, expansion-interval, rebuild, spread, certificate-lifetime and schedule");
    };
  }

  /** Whether a CronJob is expected to maintain the set. */
  public static boolean isScheduled(JsonNode statefulSet) {
    return !Meta.annotation(statefulSet, SCHEDULE).isEmpty();
  }

  public static Optional<Instant> lastRun(JsonNode statefulSet) {
    return time(Meta.annotation(statefulSet, LAST_RUN));
  }

  /** Why the last run failed; empty if it did not. */
  public static Optional<String> failure(JsonNode statefulSet) {
    return Optional.of(Meta.annotation(statefulSet, FAILURE)).filter(it -> !it.isEmpty());
  }

  /** Parses a time that a run has written; empty if the text is none. */
  public static Optional<Instant> time(String text) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** A number without a unit would mean bytes, which nobody intends. */
  private static OptionalLong size(String text) {
    return Quantity.parse(text).stream()
        .mapToLong(Quantity::bytes)
        .filter(it -> it >= 1 << 20)
        .findFirst();
  }

  private static Optional<Duration> duration(String text, Duration shortest) {
    return Durations.parse(text)
        .filter(it -> it.compareTo(shortest) >= 0 && it.compareTo(LONGEST) <= 0);
  }

  private static Optional<String> unless(boolean isValid, String error) {
    return isValid ? Optional.empty() : Optional.of(error);
  }

  /** The syntax of a CronJob's schedule. */
  private static final class CronSchedule {
    private static final String MACRO = "@(hourly|daily|midnight|weekly|monthly|yearly|annually)";

    /** The values of the minute, the hour, the day, the month and the weekday. */
    private static final List<String> VALUES =
        List.of(
            "[0-5]?\\d",
            "[01]?\\d|2[0-3]",
            "0?[1-9]|[12]\\d|3[01]",
            "(?i)0?[1-9]|1[0-2]|jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec",
            "(?i)0?[0-6]|sun|mon|tue|wed|thu|fri|sat");

    private CronSchedule() {}

    static boolean isValid(String schedule) {
      String fields =
          VALUES.stream()
              .map("([*?]|(%1$s)(-(%1$s))?)(/[1-9]\\d*)?"::formatted)
              .map("%1$s(,%1$s)*"::formatted)
              .collect(Collectors.joining(" +"));
      return schedule.matches(MACRO) || schedule.strip().matches(fields);
    }
  }
}
