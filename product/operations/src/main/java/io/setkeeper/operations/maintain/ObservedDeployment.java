package io.setkeeper.operations.maintain;

import io.setkeeper.core.maintenance.MaintenanceState;
import io.setkeeper.core.maintenance.MaintenanceState.Certificate;
import io.setkeeper.core.maintenance.MaintenanceState.Server;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.mongodb.tls.CertificateView;
import io.setkeeper.operations.maintain.MaintenanceReader.Served;
import io.setkeeper.operations.security.certificate.SelfIssuedCertificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * What one pass of a maintenance run has read. Pure.
 *
 * @param first the StatefulSet of the replica set, or of the config servers
 * @param servers the members and routers; only those of a deployment with its own certificate
 * @param isComplete whether everything could be read
 */
record ObservedDeployment(
    JsonNode first,
    Optional<SelfIssuedCertificate> certificate,
    List<MaintainedSet> sets,
    List<Served> servers,
    boolean isComplete) {
  MaintenanceState state() {
    return new MaintenanceState(
        certificate.map(this::state),
        sets.stream().map(MaintainedSet::state).toList(),
        isComplete
            && sets.stream().allMatch(MaintainedSet::isSteady)
            && servers.stream()
                .map(it -> new PodObject(it.pod()))
                .allMatch(it -> it.isReady() && !it.isTerminating()));
  }

  /** While the CA is being replaced, the rotation decides when a pod gets the new certificate. */
  private Certificate state(SelfIssuedCertificate own) {
    CertificateView view = own.view();
    Optional<Instant> caUntil = own.caUntil();
    List<Server> outdated =
        servers.stream()
            .filter(it -> caUntil.isPresent() && !Json.terminating(it.pod()) && !isPaused(it.pod()))
            .flatMap(it ->
                it
                    .certificate()
                    .filter(served ->
                        served.subject().equals(view.subject())
                            && served.until().isBefore(view.until()))
                    .map(served -> new Server(Json.name(it.pod()), served.until()))
                    .stream())
            .toList();
    return new Certificate(
        Json.name(first),
        MaintainedSet.isPaused(first),
        view.from().plus(CertificateAuthority.EARLIER),
        MaintenanceAnnotations.policy(first)
            .renewalTime(view.from(), view.until())
            .truncatedTo(ChronoUnit.SECONDS),
        view.until(),
        caUntil,
        outdated);
  }

  private boolean isPaused(JsonNode pod) {
    return sets.stream()
        .map(MaintainedSet::set)
        .anyMatch(it -> it.view().owns(pod) && MaintainedSet.isPaused(it.statefulSet()));
  }

  MaintainedSet set(String name) {
    return sets.stream().filter(it -> it.set().name().equals(name)).findFirst().orElseThrow();
  }

  JsonNode pod(String name) {
    return Stream.concat(
            servers.stream().map(Served::pod),
            sets.stream().flatMap(it -> it.set().podObjects().stream()))
        .filter(it -> Json.name(it).equals(name))
        .findFirst()
        .orElseThrow();
  }
}
