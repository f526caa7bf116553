package io.setkeeper.manifests.model;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.Durations;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** The annotations of a StatefulSet that declare an {@link OplogSpec}. */
public record OplogAnnotations(Map<String, String> values) {
  public static final OplogAnnotations NONE = new OplogAnnotations(Map.of());

  /**
   * mongod forgets its retention when it stops, and deletes entries as soon as it has started. Only
   * this option takes effect before that.
   */
  public static final String RETENTION_OPTION = "--oplogMinRetentionHours";

  private static final long MAX_MEBIBYTES = 1L << 30;

  public OplogAnnotations {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
  }

  public static OplogAnnotations of(JsonNode statefulSet) {
    Map<String, String> values = Fields.strings(statefulSet, "metadata", "annotations");
    values.keySet().removeIf(it -> !it.startsWith(Annotations.OPLOG_PREFIX));
    return new OplogAnnotations(values);
  }

  public static OplogAnnotations of(OplogSpec spec) {
    Map<String, String> values = new TreeMap<>();
    spec.mebibytes().ifPresent(it -> values.put(Annotations.OPLOG_SIZE, sizeText(it)));
    spec.minRetention()
        .ifPresent(it -> values.put(Annotations.OPLOG_RETENTION, it.toHours() + "h"));
    return new OplogAnnotations(values);
  }

  /** A size as the annotation has it. */
  public static String sizeText(long mebibytes) {
    return mebibytes % 1024 == 0 ? mebibytes / 1024 + "Gi" : mebibytes + "Mi";
  }

  /** The settings. An invalid value counts as absent, and {@link #errors} reports it. */
  public OplogSpec spec() {
    return new OplogSpec(
        size(values.getOrDefault(Annotations.OPLOG_SIZE, "")),
        retention(values.getOrDefault(Annotations.OPLOG_RETENTION, "")));
  }

  /** A message for each annotation that is unknown or invalid. */
  public List<String> errors() {
    return values.entrySet().stream()
        .flatMap(it ->
            error(it.getKey(), it.getValue())
                .map(why -> "the annotation %s=%s %s".formatted(it.getKey(), it.getValue(), why))
                .stream())
        .toList();
  }

  /** What is wrong with an annotation, such as "is not a size". */
  public static Optional<String> error(String key, String value) {
    return switch (key) {
      case Annotations.OPLOG_SIZE ->
          Optional.of("is not a size from 990Mi to 1Pi").filter(_ -> size(value).isEmpty());
      case Annotations.OPLOG_RETENTION ->
          Optional.of("is not a number of hours or days, such as 72h or 3d")
              .filter(_ -> retention(value).isEmpty());
      default -> Optional.of("is neither size nor min-retention");
    };
  }

  /**
   * The option that a mongod lacks to start with the declared retention. Empty also if its options
   * are unknown.
   */
  public Optional<String> missingOption(MongodSpec mongod) {
    Optional<MongodOption> present = mongod.option(RETENTION_OPTION);
    if (!mongod.gaps().isEmpty() || present.filter(it -> !it.known()).isPresent()) {
      return Optional.empty();
    }
    return spec()
        .minRetention()
        .map(Duration::toHours)
        .filter(hours -> !present.map(MongodOption::value).orElse("0").matches(hours + "(\\.0*)?"))
        .map(hours -> RETENTION_OPTION + "=" + hours);
  }

  private static Optional<Long> size(String text) {
    return Quantity.parse(text)
        .map(it -> it.bytes() >> 20)
        .filter(it -> it >= OplogSpec.MIN_MEBIBYTES && it <= MAX_MEBIBYTES);
  }

  private static Optional<Duration> retention(String text) {
    return Durations.parse(text).filter(_ -> text.matches("\\d{1,5}[hd]"));
  }
}
