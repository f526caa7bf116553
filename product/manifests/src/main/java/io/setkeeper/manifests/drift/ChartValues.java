package io.setkeeper.manifests.drift;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PvcStorageClasses;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupSecrets;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.sharding.ClusterParts;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.text.Patch;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The copy of an {@link Aspect} from a live StatefulSet to the values of Setkeeper's chart. */
public record ChartValues(Patch patch, JsonNode statefulSet, LiveNamespace live) {
  /** The annotation in which the chart records its values. */
  public static final String APPLIED = Annotations.APPLIED_VALUES;

  private static final List<String> TOP_LEVEL_KEYS =
      List.of(
          """
          affinity auth backup clusterDomain commonAnnotations commonLabels confirm
          disruptionBudget enabled external fullnameOverride global ignoreGlobal imagePullSecrets ipFamilies join
          keeper labels maintenance memberNames mongod monitoring nameOverride networkPolicy nodeSelector oplog podAnnotations
          podLabels podManagementPolicy podSecurityContext primaryService priorityClassName
          replicaSet replicas roles secureDefaults service serviceAccount sharding statefulSet storage
          terminationGracePeriodSeconds tls tolerations users withoutCluster zones
          """
              .strip()
              .split("\\s+", -1));

  /**
   * Whether the chart knows all top-level keys of a document. A parent chart's values have others.
   */
  public static boolean accepts(JsonNode document) {
    return TOP_LEVEL_KEYS.containsAll(document.propertyNames());
  }

  /** The Helm release of an object; empty if it has none. */
  public static Optional<String> release(JsonNode object) {
    return Fields.optional(object, "metadata", "annotations", WellKnownKeys.HELM_RELEASE);
  }

  /** Whether Setkeeper's chart has made a StatefulSet. */
  public static boolean isOfChart(JsonNode statefulSet) {
    return Json.has(statefulSet, "metadata", "annotations", APPLIED);
  }

  /** Adds the values of an aspect to the patch. */
  public void copy(Aspect aspect) {
    PodTemplate pod = PodTemplate.of(statefulSet);
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    Optional<ClusterRole> role = set.cluster().flatMap(_ -> pod.role());
    String section = role.map(ChartValues::section).orElse("");
    switch (aspect) {
      case REPLICAS -> set(section + "/replicas", set.replicas());
      case VERSION -> pod.server().ifPresent(it -> set("/mongod/image", it.container().image()));
      case STORAGE -> set.claimTemplates().forEach(it -> storage(section, it));
      case TLS -> pod.server().ifPresent(it -> tls(pod, it));
      case AUTHENTICATION -> pod.server().ifPresent(it -> authentication(pod, it));
      case SHARDING -> role.ifPresent(_ -> set("/sharding/converted", true));
      case JOIN -> join();
      case REPOSITORIES ->
          BackupContainer.in(statefulSet)
              .ifPresent(_ -> repositories(BackupSecrets.of(statefulSet)));
      case KEY_FILE, PASSWORD, CERTIFICATES, USER_PASSWORDS -> {}
    }
  }

  /**
   * Gives the StatefulSet, the config servers, a value of its own where it would otherwise inherit
   * a different one from the shards.
   */
  public void keepApartFromShards(Aspect aspect) {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    String section = section(ClusterRole.CONFIG);
    int inherited = Math.min(ClusterParts.CONFIG_SERVERS, patch.result().path("replicas").asInt(0));
    if (aspect == Aspect.REPLICAS && set.replicas() > 0 && set.replicas() != inherited) {
      copy(aspect);
    }
    if (aspect == Aspect.STORAGE) {
      set.claimTemplates().stream()
          .map(it -> PvcStorageClasses.of(it).orElse(""))
          .filter(it -> !it.equals(Json.text(patch.result(), "storage", "className")))
          .forEach(it -> set(section + "/storage/className", it));
    }
  }

  /**
   * Omits the StatefulSet, a drained shard. Returns false for a converted set, which has no number.
   */
  public boolean omit() {
    StatefulSetObject set = new StatefulSetObject(statefulSet);
    OptionalInt number = StatefulSetObject.ordinal(set.name(), set.cluster().orElse("") + "-shard");
    IntStream omitted =
        patch.result().at("/sharding/omit").valueStream().mapToInt(it -> it.asInt(-1));
    number.ifPresent(it ->
        set("/sharding/omit", IntStream.concat(omitted, IntStream.of(it)).distinct().toArray()));
    return number.isPresent();
  }

  private static String section(ClusterRole role) {
    return switch (role) {
      case CONFIG -> "/sharding/configServers";
      case ROUTER -> "/sharding/routers";
      case SHARD -> "";
    };
  }

  /** Removes the values of a finished migration, except for peers that may be clients. */
  private void join() {
    if (JoinObjects.areGoneFrom(statefulSet)) {
      boolean keepsPeers =
          !patch.result().at("/join/from").valueStream().allMatch(JoinObjects::selectsPods);
      patch.refresh("/join", key -> !(keepsPeers && key.equals("from")), Json.object());
    }
  }

  private void repositories(BackupSecrets secrets) {
    repository("/backup", secrets.first());
    repository("/backup/second", secrets.second());
  }

  private void repository(String section, List<String> secrets) {
    set(section + "/secret", secrets.isEmpty() ? "" : secrets.getFirst());
    set(section + "/passwordSecret", secrets.size() < 2 ? "" : secrets.getLast());
  }

  private void storage(String section, JsonNode pvc) {
    String volume = section + "/storage";
    set(volume + "/size", Json.text(pvc, "spec", "resources", "requests", "storage"));
    setUnlessDefault(volume + "/className", PvcStorageClasses.of(pvc).orElse(""), "");
  }

  private void tls(PodTemplate pod, MongodSpec mongod) {
    dropArguments(PodFeature.TLS, mongod);
    boolean hasIssuer =
        isOfChart(statefulSet) && Json.parse(Meta.annotation(statefulSet, APPLIED)).has("issuer");
    Optional<SecretEntry> certificate = pod.serverFile("--tlsCertificateKeyFile");
    if (!hasIssuer
        || certificate.flatMap(it -> annotation(it, WellKnownKeys.CERTIFICATE_NAME)).isEmpty()) {
      secret("/tls", certificate);
      if (hasIssuer) {
        set("/tls/certManager", false);
        set("/tls/issuer", "");
        set("/tls/clusterIssuer", "");
      }
    }
    if (certificate.isPresent()) {
      set("/tls/mode", mongod.tlsMode().toString());
      set(
          "/tls/clientsWithoutCertificates",
          mongod.has("--tlsAllowConnectionsWithoutCertificates"));
      setUnlessDefault("/tls/certificate", certificate.get().key(), TlsSecret.CERTIFICATE);
      pod.serverFile("--tlsCAFile")
          .ifPresent(it -> setUnlessDefault("/tls/ca", it.key(), TlsSecret.CA));
    }
  }

  private void authentication(PodTemplate pod, MongodSpec mongod) {
    dropArguments(PodFeature.AUTHENTICATION, mongod);
    secret("/auth", pod.serverFile("--keyFile"));
    if (mongod.requiresAuth()) {
      set("/auth/mode", mongod.authMode().name().toLowerCase(Locale.ROOT));
    }
  }

  /** Naming a Secret that the chart has generated would take it out of the release. */
  private void secret(String section, Optional<SecretEntry> entry) {
    boolean isGenerated =
        entry.flatMap(it -> annotation(it, Annotations.CHART_GENERATED)).isPresent();
    String name = entry.map(SecretEntry::secret).orElse("");
    if (name.isEmpty() || !patch.result().at(section + "/secret").asString("").equals(name)) {
      set(section + "/secret", isGenerated ? "" : name);
      set(section + "/generate", isGenerated);
    }
  }

  private Optional<String> annotation(SecretEntry entry, String key) {
    return live.find(Kind.SECRET, entry.secret())
        .flatMap(it -> Fields.optional(it, "metadata", "annotations", key));
  }

  /** Removes the options of a feature from {@code mongod.args} that mongod no longer has. */
  private void dropArguments(PodFeature feature, MongodSpec mongod) {
    JsonPointer at = JsonPointer.compile("/mongod/args");
    List<JsonNode> kept = new ArrayList<>();
    boolean isGone = false;
    for (JsonNode word : patch.result().at(at)) {
      String flag = word.asString("").replaceFirst("=.*", "");
      if (flag.startsWith("-")) {
        isGone = feature.options().matcher(flag).find() && !mongod.has(flag);
      }
      if (!isGone) {
        kept.add(word);
      }
    }
    if (patch.result().at(at).isArray()) {
      patch.set(at, (JsonNode) Json.array().addAll(kept));
    }
  }

  private void setUnlessDefault(String path, String value, String byDefault) {
    if (!value.equals(byDefault) || patch.result().at(path).isString()) {
      set(path, value);
    }
  }

  private void set(String path, Object value) {
    patch.set(JsonPointer.compile(path), Json.MAPPER.<JsonNode>valueToTree(value));
  }
}
