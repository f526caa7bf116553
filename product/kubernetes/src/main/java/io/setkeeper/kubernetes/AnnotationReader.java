package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.AddressPattern;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.Durations;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.RecoveryRequest;
import io.setkeeper.core.state.SiteRequest;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.model.StatefulSetObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The reader of Setkeeper's annotations on the StatefulSet. */
public final class AnnotationReader {
  private static final Set<String> KNOWN =
      Set.of(
          Annotations.PAUSED,
          Annotations.SIZE,
          Annotations.RECOVER_FROM,
          Annotations.START_AFRESH,
          Annotations.REMOVE_MEMBERS,
          Annotations.COMPATIBILITY,
          Annotations.USERS,
          Annotations.ROLES,
          Annotations.DROP_USERS,
          Annotations.DROP_ROLES,
          Annotations.DRAIN,
          Annotations.DIRECT_CLIENTS,
          Annotations.CLUSTER_HOLD,
          Annotations.EXTERNAL,
          Annotations.ELECTION_TIMEOUT);

  /** A time as in {@code after 24h}. */
  private static final Pattern AFTER = Pattern.compile("after +(\\d{1,4})([mhd])");

  private final Map<String, String> annotations;
  private final BooleanSupplier configServers;
  private final List<AnnotationSpec.Fault> faults = new ArrayList<>();

  private AnnotationReader(Map<String, String> annotations, BooleanSupplier configServers) {
    this.configServers = configServers;

    // Sorted by name, so that the faults have the same order in every pass.
    this.annotations = new TreeMap<>(annotations);
  }

  /** Reads the annotations. Invalid ones are listed as faults. */
  public static AnnotationSpec read(Map<String, String> annotations) {
    return read(annotations, () -> false);
  }

  /** As above, for a set that may be config servers. MongoDB allows them fewer settings. */
  static AnnotationSpec read(Map<String, String> annotations, BooleanSupplier configServers) {
    return new AnnotationReader(annotations, configServers).read();
  }

  private AnnotationSpec read() {
    boolean paused = paused();
    OptionalInt size = size();
    Map<Integer, MemberSpec> members = members();
    Optional<RecoveryRequest> recoverFrom = recoverFrom();
    Optional<String> startAfresh = startAfresh();
    Set<HostPort> removals = Set.copyOf(hosts(Annotations.REMOVE_MEMBERS));
    CompatibilityRequest compatibility = compatibility();
    Optional<Duration> electionTimeout = electionTimeout();
    Optional<ExternalAccess> external = external();
    Join.Request join = join();
    Optional<AddressPattern> memberNames = memberNames();
    StallTimeout stallTimeout = stallTimeout();
    Set<String> initialSync = initialSync();
    clusterOrders();
    unknownNames();
    return new AnnotationSpec(
        paused,
        size,
        members,
        recoverFrom,
        startAfresh,
        removals,
        compatibility,
        electionTimeout,
        external,
        join,
        memberNames,
        stallTimeout,
        initialSync,
        condemned(),
        faults);
  }

  /** An older CLI ends the hold, and leaves this annotation. Then it no longer counts. */
  private Set<Integer> condemned() {
    String key = Annotations.CONDEMNED_PVCS;
    String prefix = key.substring(0, key.length() - "-".length());
    return annotations.keySet().stream()
        .flatMap(it -> StatefulSetObject.ordinal(it, prefix).stream().boxed())
        .filter(it -> annotations.containsKey(Annotations.HELD_MEMBER + it))
        .collect(Collectors.toSet());
  }

  private Set<String> initialSync() {
    String text = annotations.getOrDefault(Annotations.INITIAL_SYNC, "").strip();
    List<String> words = List.of(text.split(" *, *", -1));
    if (words.stream().allMatch(it -> it.matches("all|0|[1-9][0-9]*"))) {
      return Set.copyOf(words);
    }
    if (!text.isEmpty()) {
      fault(Annotations.INITIAL_SYNC, "'" + text + "' is not a list of ordinals; write 0,2 or all");
    }
    return Set.of();
  }

  private boolean paused() {
    String text = annotations.getOrDefault(Annotations.PAUSED, "false").strip();
    if (!text.equals("true") && !text.equals("false")) {
      fault(
          Annotations.PAUSED,
          "'" + text + "' is not true or false; the sidecars change nothing until it is false");
    }
    return !text.equals("false");
  }

  private void clusterOrders() {
    for (String key : List.of(Annotations.DRAIN, Annotations.DIRECT_CLIENTS)) {
      text(key)
          .filter(text -> !text.matches("true|false"))
          .ifPresent(text -> fault(key, "'" + text + "' is not true or false; write one of them"));
    }
  }

  private OptionalInt size() {
    Optional<String> text =
        text(Annotations.SIZE).filter(it -> !it.equals(Annotations.SIZE_OF_REPLICAS));
    if (text.isEmpty()) {
      return OptionalInt.empty();
    }
    if (text.get().matches("[1-9]|[1-4][0-9]|50")) {
      return OptionalInt.of(Integer.parseInt(text.get()));
    }
    fault(Annotations.SIZE, "'" + text.get() + "' is not a number from 1 to 50; write one");
    return OptionalInt.empty();
  }

  private Map<Integer, MemberSpec> members() {
    Map<Integer, MemberSpec> members = new HashMap<>();
    for (String key : annotations.keySet()) {
      OptionalInt ordinal = key.startsWith(Annotations.MEMBER) ? ordinal(key) : OptionalInt.empty();
      if (ordinal.isPresent()) {
        MemberSpecReader member = MemberSpecReader.read(annotations.get(key));
        member.faults().forEach(why -> fault(key, why));
        if (member.settings().filter(it -> it.arbiter() || it.delaySecs().orElse(0) > 0).isPresent()
            && configServers.getAsBoolean()) {
          fault(key, "a config server can't be an arbiter or delayed; remove that setting");
        } else {
          member.settings().ifPresent(settings -> members.put(ordinal.getAsInt(), settings));
        }
      }
    }
    return members;
  }

  private OptionalInt ordinal(String key) {
    OptionalInt ordinal =
        StatefulSetObject.ordinal(
            key, Annotations.MEMBER.substring(0, Annotations.MEMBER.length() - "-".length()));
    if (ordinal.isEmpty()) {
      fault(
          key,
          "'%s' is not the ordinal of a pod; write %s0 for the first pod"
              .formatted(key.substring(Annotations.MEMBER.length()), Annotations.MEMBER));
    }
    return ordinal;
  }

  private Optional<RecoveryRequest> recoverFrom() {
    try {
      return text(Annotations.RECOVER_FROM).map(RecoveryRequest::parse);
    } catch (IllegalArgumentException e) {
      fault(Annotations.RECOVER_FROM, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<ExternalAccess> external() {
    try {
      return text(Annotations.EXTERNAL).map(ExternalAccess::parse);
    } catch (IllegalArgumentException e) {
      fault(Annotations.EXTERNAL, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<AddressPattern> memberNames() {
    try {
      return text(Annotations.MEMBER_NAMES).map(RoutableNames::parse).flatMap(RoutableNames::inUse);
    } catch (IllegalArgumentException e) {
      fault(Annotations.MEMBER_NAMES, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<String> startAfresh() {
    Optional<String> text = text(Annotations.START_AFRESH);
    if (text.filter(String::isEmpty).isPresent()) {
      fault(
          Annotations.START_AFRESH,
          "it is empty; write the identity of the set to give up, as the sidecar's log prints it");
    }
    return text.filter(identity -> !identity.isEmpty());
  }

  private Join.Request join() {
    return new Join.Request(
        hosts(Annotations.JOIN_SEEDS),
        matching(
            Annotations.JOIN_ID,
            "[0-9a-f]{24}",
            "the 24 hexadecimal digits of rs.conf().settings.replicaSetId"),
        matching(
                Annotations.JOIN_PHASE,
                "follow|announce|take-over|finish|leave",
                "follow, announce, take-over, finish or leave")
            .flatMap(Join.Phase::parse),
        matching(Annotations.JOIN_RETRY, "[0-9]{1,9}", "the number that the sidecar's log prints")
            .stream()
            .mapToInt(Integer::parseInt)
            .findFirst(),
        matching(Annotations.JOIN_STANDBY, "true|false", "true or false")
            .map(Boolean::valueOf)
            .orElse(false),
        matching(Annotations.SITE_REQUEST, SiteRequest.PATTERN, "switch@VERSION or remove@VERSION")
            .map(SiteRequest::parse),
        matching(Annotations.STANDBY_RELAY, "true|false", "true or false")
            .map(Boolean::valueOf)
            .orElse(false));
  }

  private Optional<String> matching(String annotation, String pattern, String expected) {
    Optional<String> text = text(annotation);
    text.filter(it -> !it.matches(pattern))
        .ifPresent(it -> fault(annotation, "'%s' is invalid; write %s".formatted(it, expected)));
    return text.filter(it -> it.matches(pattern));
  }

  private List<HostPort> hosts(String annotation) {
    Optional<String> text = text(annotation);
    List<HostPort> hosts = new ArrayList<>();
    for (String host : text.map(t -> t.split(",", -1)).orElse(new String[0])) {
      try {
        if (text.orElse("").contains("/") || host.contains("@")) {
          // It is not quoted, because it may have a password.
          throw new IllegalArgumentException("it looks like a connection string");
        }
        if (!host.strip().matches("\\S+")) {
          throw new IllegalArgumentException("no host and port: '" + host + "'");
        }
        hosts.add(HostPort.parse(host.strip()));
      } catch (IllegalArgumentException e) {
        fault(
            annotation, e.getMessage() + "; write HOST:PORT[,HOST:PORT...] as the config has them");
        // One invalid entry makes the whole list invalid: which members it means is not guessed.
        return List.of();
      }
    }
    return List.copyOf(hosts);
  }

  private CompatibilityRequest compatibility() {
    Optional<String> text = text(Annotations.COMPATIBILITY);
    if (text.isEmpty()) {
      return new CompatibilityRequest.Unasked();
    }
    Matcher after = AFTER.matcher(text.get());
    if (after.matches()) {
      long number = Long.parseLong(after.group(1));
      return new CompatibilityRequest.After(
          switch (after.group(2)) {
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
          });
    }
    Optional<MongoVersion> version =
        Optional.of(text.get()).filter(t -> t.matches("\\d+\\.\\d+")).flatMap(MongoVersion::parse);
    if (version.isEmpty()) {
      fault(
          Annotations.COMPATIBILITY,
          "'%s' is not a version such as 8.0, or a time such as 'after 24h' (m, h or d)"
              .formatted(text.get()));
    }
    return version
        .<CompatibilityRequest>map(CompatibilityRequest.Exactly::new)
        .orElseGet(CompatibilityRequest.Unasked::new);
  }

  private Optional<Duration> electionTimeout() {
    Optional<String> text = text(Annotations.ELECTION_TIMEOUT);
    Optional<Duration> timeout =
        text.filter(t -> t.matches("([3-9]|10)s")).map(t -> Duration.parse("PT" + t));
    if (text.isPresent() && timeout.isEmpty()) {
      fault(
          Annotations.ELECTION_TIMEOUT,
          "'%s' is not a time from 3s to 10s; write whole seconds, such as 5s"
              .formatted(text.get()));
    }
    return timeout;
  }

  /** An invalid value may be a mistyped {@code off}. */
  private StallTimeout stallTimeout() {
    Optional<String> text = text(Annotations.STALL_TIMEOUT);
    Optional<Duration> timeout =
        text.flatMap(Durations::parse)
            .filter(it ->
                it.compareTo(StallTimeout.SHORTEST) >= 0
                    && it.compareTo(StallTimeout.LONGEST) <= 0);
    if (text.isEmpty() || timeout.isPresent()) {
      return new StallTimeout(timeout, true);
    }
    if (!text.get().equals("off")) {
      fault(
          Annotations.STALL_TIMEOUT,
          "'%s' is not a time from 3s to 10m, or off; write a time such as 20s, or \"off\" in quotes"
              .formatted(text.get()));
    }
    return StallTimeout.OFF;
  }

  /**
   * Reports names that Setkeeper does not know, so that a mistyped annotation does not seem to be
   * accepted.
   */
  private void unknownNames() {
    annotations.keySet().stream()
        .filter(key -> key.startsWith(Annotations.PREFIX))
        .filter(key -> !KNOWN.contains(key) && !key.startsWith(Annotations.MEMBER))
        .forEach(key ->
            fault(
                key,
                "Setkeeper has no annotation with this name; it has %s and %sN"
                    .formatted(
                        String.join(", ", KNOWN.stream().sorted().toList()), Annotations.MEMBER)));
  }

  private Optional<String> text(String annotation) {
    return Optional.ofNullable(annotations.get(annotation)).map(String::strip);
  }

  private void fault(String annotation, String why) {
    faults.add(new AnnotationSpec.Fault(annotation, why));
  }
}
