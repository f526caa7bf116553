package io.setkeeper.keeper;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.setkeeper.core.decision.Outcome;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.keeper.settings.SidecarSettings;
import io.setkeeper.kubernetes.SecretCache;
import io.setkeeper.kubernetes.ServerPods;
import io.setkeeper.kubernetes.SetScope;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.users.SecretData;
import io.setkeeper.mongodb.tls.CaTransition;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsFiles;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.mongodb.tls.TrustProbe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The thread that carries out the {@link CaTransition} of a set with an {@link ActiveTlsSecret}.
 * Every sidecar runs it, because an expired certificate leaves no primary; in a sharded cluster,
 * those of the config servers do. A write names the version of the Secret that it was decided on.
 *
 * <p>It also runs while the set is paused, as the issuer does. Otherwise a pod that restarts after
 * a long pause would get an expired certificate.
 */
final class ActiveTlsWriter {
  private static final Logger log = LoggerFactory.getLogger(ActiveTlsWriter.class);
  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** How long a step may be blocked before each warning. Kubelets need a minute or two. */
  private static final Duration PATIENCE = Duration.ofMinutes(15);

  private final SecretCache secrets;
  private final ServerPods pods;
  private final String host;
  private final Supplier<Optional<ObjectNode>> statefulSet;
  private final Predicate<Predicate<HostPort>> holdsForOtherSite;
  private final Consumer<EventRecorder.Note> events;
  private final InstantSource clock;
  private Instant nextWarning;

  ActiveTlsWriter(
      KubernetesClient client,
      SetScope scope,
      String pod,
      Supplier<Optional<ObjectNode>> statefulSet,
      Predicate<Predicate<HostPort>> holdsForOtherSite,
      Consumer<EventRecorder.Note> events,
      InstantSource clock) {
    this.secrets = new SecretCache(client, scope.namespace(), () -> {});
    this.pods = new ServerPods(client, scope);
    this.host = scope.host(pod).host();
    this.statefulSet = statefulSet;
    this.holdsForOtherSite = holdsForOtherSite;
    this.events = events;
    this.clock = clock;
    this.nextWarning = clock.instant().plus(PATIENCE);
  }

  /** Reads the sidecar's CA file; empty unless the StatefulSet has an active Secret. */
  static Optional<String> mountedCas(Optional<ObjectNode> statefulSet, SidecarSettings settings) {
    Optional<Path> file =
        secretOf(statefulSet).flatMap(_ -> settings.access().tls()).flatMap(TlsSettings::ca);
    try {
      return file.isPresent() ? Optional.of(Files.readString(file.get())) : Optional.empty();
    } catch (IOException beingReplaced) {
      return Optional.empty();
    }
  }

  private static Optional<ActiveTlsSecret> secretOf(Optional<ObjectNode> statefulSet) {
    return statefulSet.map(PodTemplate::of).flatMap(ActiveTlsSecret::of);
  }

  /**
   * Starts the thread, which runs until it is interrupted.
   *
   * @param guard waits or throws while the sidecar must do nothing
   */
  Thread start(Runnable guard) {
    return Thread.ofVirtual().name("active-tls").start(() -> run(guard));
  }

  private void run(Runnable guard) {
    try (secrets) {
      while (true) {
        Thread.sleep(INTERVAL);
        guard.run();
        Optional<ObjectNode> set = statefulSet.get();
        secretOf(set)
            .filter(_ -> !isShard(set.orElseThrow()))
            .ifPresentOrElse(it -> check(it, set.orElseThrow()), () -> secrets.keepOnly(List.of()));
      }
    } catch (InterruptedException | CancellationException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isShard(JsonNode set) {
    return new StatefulSetObject(set).cluster().isPresent()
        && PodTemplate.of(set).role().equals(Optional.of(ClusterRole.SHARD));
  }

  private void check(ActiveTlsSecret secret, JsonNode set) {
    Optional<String> obstacle;
    try {
      obstacle = step(secret, set);
    } catch (IOException | RuntimeException e) {
      obstacle = Optional.of(String.valueOf(e.getMessage()));
    }
    Instant now = clock.instant();
    if (obstacle.isEmpty() || now.isAfter(nextWarning)) {
      nextWarning = now.plus(PATIENCE);
      obstacle.ifPresent(why ->
          report(
              true,
              "certificate-not-activated",
              "Secret %s can't follow Secret %s, because %s"
                  .formatted(secret.name(), secret.issued(), why)));
    }
  }

  /** Takes the step that is due. Returns what prevents it. */
  private Optional<String> step(ActiveTlsSecret secret, JsonNode set) throws IOException {
    ObjectNode active = read(secret.name());
    ObjectNode issued = read(secret.issued());
    CaTransition transition =
        new CaTransition(
            files(issued), files(active), Meta.annotation(active, Annotations.TLS_SWITCH_AT), host);
    return switch (transition.next(peer -> probe(set, peer), clock.instant())) {
      case CaTransition.Rest _ -> Optional.empty();
      case CaTransition.Blocked(String why) -> Optional.of(why);
      case CaTransition.Write write when disconnectsOtherSite(write, transition) ->
          Optional.of(
              "the other site is unreachable, or does not have the new CA yet. Give the issuers of both sites the same CA");
      case CaTransition.Write write -> {
        // A late watch must not undo the step of another sidecar.
        secrets.invalidate(secret.issued());
        yield read(secret.issued()).equals(issued) ? write(secret, write) : Optional.empty();
      }
    };
  }

  /** A lost site must not let this site's certificate expire. */
  private boolean disconnectsOtherSite(CaTransition.Write write, CaTransition transition) {
    boolean needsIt =
        write.change() == CaTransition.Change.DROP_OLD_CA
            || (write.change() == CaTransition.Change.USE_NEW_CA
                && !transition.isUrgent(clock.instant()));
    return needsIt && !holdsForOtherSite.test(it -> TrustProbe.connects(it, write.files()));
  }

  private ObjectNode read(String name) throws IOException {
    return secrets
        .get(name)
        .orElseThrow(() ->
            new IOException("Secret %s does not exist. Apply the manifests again".formatted(name)));
  }

  private static TlsFiles files(JsonNode secret) {
    Function<String, CertificateText> entry =
        key -> new CertificateText(key, new SecretData(secret).text(key).orElse(""));
    return new TlsFiles(entry.apply(TlsSecret.CERTIFICATE), entry.apply(TlsSecret.CA));
  }

  private Map<String, Boolean> probe(JsonNode set, TlsFiles peer) {
    Map<String, Boolean> answers = new HashMap<>();
    pods.addresses(set)
        .forEach((pod, address) ->
            answers.put(pod, address.filter(it -> TrustProbe.connects(it, peer)).isPresent()));
    return answers;
  }

  private Optional<String> write(ActiveTlsSecret secret, CaTransition.Write write) {
    CertificateText certificate = write.files().certificate();
    ObjectNode metadata = Json.object();
    metadata
        .putObject("annotations")
        .put(Annotations.TLS_SWITCH_AT, write.switchAt().map(Instant::toString).orElse(null));
    Map<String, String> data =
        Map.of(
            TlsSecret.CERTIFICATE,
            certificate.text(),
            TlsSecret.CA,
            write.files().ca().text(),
            "tls.crt",
            certificate.withoutKey().text(),
            "tls.key",
            certificate.keyText());
    Outcome outcome = secrets.write(secret.name(), metadata, data, Set.of());
    if (outcome instanceof Outcome.Done) {
      announce(secret, write);
    }
    return outcome instanceof Outcome.Refused(String why, _) ? Optional.of(why) : Optional.empty();
  }

  private void announce(ActiveTlsSecret secret, CaTransition.Write write) {
    switch (write.change()) {
      case COPY ->
          log.info("Copied the certificate from Secret {} to {}", secret.issued(), secret.name());
      case TRUST_NEW_CA ->
          report(
              true,
              "new-ca-trusted",
              "Secret %s has a new CA. Members and connection Secrets get both CAs. Restart clients that read ca.crt only once before %s, when the members switch to the new CA"
                  .formatted(secret.issued(), write.switchAt().orElseThrow()));
      case USE_NEW_CA ->
          report(false, "new-ca-in-use", "The members switch to the certificate from the new CA");
      case DROP_OLD_CA ->
          report(false, "old-ca-removed", "No member uses the old CA, so it is no longer trusted");
    }
  }

  private void report(boolean isWarning, String rule, String text) {
    if (isWarning) {
      log.warn("{}", text);
    } else {
      log.info("{}", text);
    }
    events.accept(new EventRecorder.Note(isWarning, rule, text));
  }
}
