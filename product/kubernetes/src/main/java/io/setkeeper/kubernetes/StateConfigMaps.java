package io.setkeeper.kubernetes;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.PersistedState;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The mapping between a set's persisted state and its ConfigMap. The ConfigMap has no owner, so it
 * outlives the StatefulSet.
 */
public final class StateConfigMaps {
  private static final String STATE = "state";
  private static final String INITIATING = "initiating";
  private static final String INITIATED = "initiated";
  private static final String POD = "pod";
  private static final String POD_UID = "podUid";
  private static final String CLAIM_UIDS = "claimUids";
  private static final String REPLICA_SET_ID = "replicaSetId";
  private static final String HIGHEST_ID = "highestId";

  /**
   * The first of the reserved {@code _id}s, and the term/version of the config that they are
   * reserved for.
   */
  private static final String SET_APART_FROM = "setApartFrom";

  private static final String SET_APART_FOR = "setApartFor";

  private static final Pattern CONFIG = Pattern.compile("(-?[0-9]{1,18})/([0-9]{1,18})");

  /** The version of the newest config that a majority was known to have. */
  private static final String CONFIGS_FROM = "configsFrom";

  /** The pods whose mongods may exit, or have exited and are not back yet. */
  private static final String DEPARTURES = "departures";

  /** The recovery orders, one per line. */
  private static final String ORDERS = "orders";

  /** The phase of a migration. The other keys of a migration exist only with this one. */
  private static final String JOIN = "join";

  private static final String JOIN_SEEDS = "joinSeeds";

  /** The source's voters, each as {@code HOST:PORT=PRIORITY} or {@code HOST:PORT=arbiter}. */
  private static final String JOIN_VOTERS = "joinVoters";

  private static final String ARBITER = "arbiter";
  private static final String JOIN_ADDED = "joinAdded";
  private static final String JOIN_REMOVALS = "joinRemovals";
  private static final String JOIN_STANDBY = "joinStandby";
  private static final String HAS_SITES = "hasSites";

  private StateConfigMaps() {}

  public static PersistedState read(JsonNode configMap) {
    String version = Json.text(configMap, "metadata", "resourceVersion");
    String state = data(configMap, STATE);
    return switch (state) {
      case INITIATING -> initiating(configMap, version);
      case INITIATED -> initiated(configMap, version);
      default ->
          broken(
              configMap,
              "%s is '%s', neither %s nor %s".formatted(STATE, state, INITIATING, INITIATED));
    };
  }

  private static PersistedState initiating(JsonNode configMap, String version) {
    String pod = data(configMap, POD);
    String uid = data(configMap, POD_UID);
    return pod.isEmpty() || uid.isEmpty()
        ? broken(configMap, POD + " or " + POD_UID + " is missing")
        : new PersistedState.Initiating(version, pod, uid, list(configMap, CLAIM_UIDS));
  }

  private static PersistedState initiated(JsonNode configMap, String version) {
    String highest = data(configMap, HIGHEST_ID);
    String id = data(configMap, REPLICA_SET_ID);
    if (id.isEmpty()) {
      return broken(configMap, REPLICA_SET_ID + " is missing");
    }
    Optional<Join> join;
    try {
      join = data(configMap, JOIN).isEmpty() ? Optional.empty() : Optional.of(join(configMap));
    } catch (IllegalArgumentException e) {
      return broken(
          configMap,
          "a key that starts with %s can't be read (%s)".formatted(JOIN, e.getMessage()));
    }
    return isId(highest)
        ? new PersistedState.Initiated(
            version,
            id,
            Integer.parseInt(highest),
            reserved(configMap),
            orders(configMap),
            oldestVersion(configMap),
            Set.copyOf(list(configMap, DEPARTURES)),
            join,
            Boolean.parseBoolean(data(configMap, HAS_SITES)))
        : broken(configMap, "%s is '%s', not a number".formatted(HIGHEST_ID, highest));
  }

  private static Join join(JsonNode configMap) {
    String phase = data(configMap, JOIN);
    return new Join(
        Join.Phase.parse(phase)
            .orElseThrow(() -> new IllegalArgumentException("unknown phase '" + phase + "'")),
        list(configMap, JOIN_SEEDS).stream().map(HostPort::parse).toList(),
        list(configMap, JOIN_VOTERS).stream().map(StateConfigMaps::voter).toList(),
        list(configMap, JOIN_ADDED).stream().map(Integer::valueOf).collect(Collectors.toSet()),
        list(configMap, JOIN_REMOVALS).stream().mapToInt(Integer::parseInt).sum(),
        Boolean.parseBoolean(data(configMap, JOIN_STANDBY)));
  }

  private static Join.Voter voter(String text) {
    int equals = text.indexOf('=');
    String value = text.substring(equals + 1);
    boolean arbiter = value.equals(ARBITER);
    return new Join.Voter(
        HostPort.parse(text.substring(0, Math.max(0, equals))),
        arbiter ? 0 : Double.parseDouble(value),
        arbiter);
  }

  private static Map<String, String> joinData(Join join) {
    return Map.of(
        JOIN, join.phase().text(),
        JOIN_SEEDS, commaSeparated(join.seeds().stream()),
        JOIN_VOTERS,
            commaSeparated(
                join.voters().stream()
                    .map(it ->
                        it.host()
                            + "="
                            + (it.arbiter() ? ARBITER : Double.toString(it.priority())))),
        JOIN_ADDED, commaSeparated(join.added().stream().sorted()),
        JOIN_REMOVALS, Integer.toString(join.removals()));
  }

  private static String commaSeparated(Stream<?> values) {
    return values.map(Object::toString).collect(Collectors.joining(","));
  }

  /** The reserved {@code _id}s. Empty if they can't be read: they count as used then. */
  private static Optional<PersistedState.SetApart> reserved(JsonNode configMap) {
    String from = data(configMap, SET_APART_FROM);
    Matcher config = CONFIG.matcher(data(configMap, SET_APART_FOR));
    return isId(from) && config.matches()
        ? Optional.of(
            new PersistedState.SetApart(
                Integer.parseInt(from),
                new ConfigVersion(
                    Long.parseLong(config.group(1)), Long.parseLong(config.group(2)))))
        : Optional.empty();
  }

  /** 0 if it can't be read: the next sidecar whose mongod is primary writes it again. */
  private static long oldestVersion(JsonNode configMap) {
    String version = data(configMap, CONFIGS_FROM);
    return version.matches("[0-9]{1,18}") ? Long.parseLong(version) : 0;
  }

  private static boolean isId(String text) {
    return text.matches("[0-9]{1,10}") && Long.parseLong(text) <= Integer.MAX_VALUE;
  }

  private static List<String> list(JsonNode configMap, String key) {
    return Stream.of(data(configMap, key).split(",", -1)).filter(it -> !it.isEmpty()).toList();
  }

  private static List<String> orders(JsonNode configMap) {
    return data(configMap, ORDERS).lines().filter(line -> !line.isBlank()).toList();
  }

  private static PersistedState broken(JsonNode configMap, String what) {
    return new PersistedState.Unknown(
        "the state ConfigMap %s is invalid: %s; repair it, or delete it if the set was never"
                .formatted(Json.name(configMap), what)
            + " initiated");
  }

  /**
   * The ConfigMap that stores a state.
   *
   * @param replaced the resourceVersion that it replaces; empty to create it
   */
  static ObjectNode write(SetScope scope, PersistedState record, Optional<String> replaced) {
    ObjectNode configMap =
        Meta.create(
            Kind.CONFIG_MAP.apiVersion(),
            Kind.CONFIG_MAP.kind(),
            scope.namespace(),
            scope.recordName());
    ObjectNode metadata = Json.with(configMap, "metadata");
    metadata.putObject("labels").put(WellKnownKeys.MANAGED_BY, "setkeeper");
    // The pods refer to it, and each restart changes it. Reloader would restart them forever.
    ObjectNode annotations =
        metadata.putObject("annotations").put(WellKnownKeys.RELOADER_IGNORE, "true");
    replaced.ifPresent(it -> {
      metadata.put("resourceVersion", it);
      annotations.put(Annotations.REPLACES, it);
    });
    ObjectNode data = configMap.putObject("data");
    new TreeMap<>(data(record)).forEach(data::put);
    return configMap;
  }

  private static Map<String, String> data(PersistedState record) {
    return switch (record) {
      case PersistedState.Initiating(String version, String pod, String uid, List<String> pvcs) ->
          Map.of(STATE, INITIATING, POD, pod, POD_UID, uid, CLAIM_UIDS, String.join(",", pvcs));
      case PersistedState.Initiated initiated -> initiated(initiated);
      case PersistedState.Unknown unknown -> throw notARecord(unknown);
      case PersistedState.None none -> throw notARecord(none);
    };
  }

  private static Map<String, String> initiated(PersistedState.Initiated record) {
    Map<String, String> data = new TreeMap<>();
    data.put(STATE, INITIATED);
    data.put(REPLICA_SET_ID, record.replicaSetId());
    data.put(HIGHEST_ID, Integer.toString(record.highestId()));
    data.put(ORDERS, String.join("\n", record.orders()));
    if (record.oldestVersion() > 0) {
      data.put(CONFIGS_FROM, Long.toString(record.oldestVersion()));
    }
    if (record.hasSites()) {
      data.put(HAS_SITES, "true");
    }
    if (!record.departures().isEmpty()) {
      data.put(DEPARTURES, String.join(",", new TreeSet<>(record.departures())));
    }
    record
        .reserved()
        .ifPresent(ids -> {
          data.put(SET_APART_FROM, Integer.toString(ids.firstId()));
          data.put(SET_APART_FOR, "%d/%d".formatted(ids.base().term(), ids.base().version()));
        });
    record.join().map(StateConfigMaps::joinData).ifPresent(data::putAll);
    record.join().filter(Join::standby).ifPresent(_ -> data.put(JOIN_STANDBY, "true"));
    return data;
  }

  private static IllegalArgumentException notARecord(PersistedState record) {
    return new IllegalArgumentException("a state that can't be stored: " + record);
  }

  private static String data(JsonNode configMap, String key) {
    return Json.text(configMap, "data", key);
  }
}
