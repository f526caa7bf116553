package io.setkeeper.operations.security.tls;

import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.StepReason;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.RollOutChecks;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.pod.TlsSecret;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What must hold before a step. Pure.
 *
 * @param faults what is wrong with the files in the Secret
 * @param sparesClients whether a client without TLS keeps the set from requiring it
 */
record TlsChecks(TlsGoal goal, List<String> faults, boolean sparesClients) {
  private static final Pattern SHELL_WITH_TLS = Pattern.compile("--tls|--ssl|[?&](tls|ssl)=true");

  /** Whether the step to this mode depends on the clients that are connected. */
  boolean dependsOnClients(TlsMode next) {
    return sparesClients && next == TlsMode.REQUIRE;
  }

  /**
   * What is in the way of the pods with this mode.
   *
   * @param plainClients the clients without TLS on which the step depends
   */
  List<StepReason> obstacles(
      ObservedSet set, PodTemplate template, TlsMode next, List<String> plainClients) {
    List<StepReason> found = new ArrayList<>(RollOutChecks.obstacles(set, template));
    if (next != TlsMode.DISABLED) {
      faults.forEach(fault -> found.add(TlsReason.FAULTY_SECRET.with(secretName(), fault)));
      if (isVolumeNameTaken(template)) {
        found.add(TlsReason.VOLUME_NAME_TAKEN.with());
      }
    }
    if (!next.connectsWithTls() && usesMemberCertificates(template)) {
      found.add(TlsReason.MEMBER_CERTIFICATES.with());
    }
    if (goal.mode() == TlsMode.DISABLED && set.hasHorizons()) {
      found.add(TlsReason.HORIZONS.with());
    }
    if (changesConnectionSecrets(set, template)
        && !goal.anyClient()
        && !PodTls.of(template).anyClient()) {
      found.add(TlsReason.USERS_HAVE_NO_CERTIFICATES.with());
    }
    if (next == TlsMode.REQUIRE) {
      found.addAll(RollOutChecks.shellsWithout(SHELL_WITH_TLS, template, TlsReason.PLAIN_SHELL));
    }
    if (!plainClients.isEmpty()) {
      found.add(TlsReason.PLAIN_CLIENTS.with(plainClients));
    }
    return List.copyOf(found);
  }

  /** Whether the connection strings of declared users are going to ask for TLS. */
  boolean changesConnectionSecrets(ObservedSet set, PodTemplate template) {
    return set.annotation(Annotations.USERS).isPresent()
        && goal.mode().connectsWithTls()
        && !PodTls.of(template).use().mode().connectsWithTls();
  }

  /** Why a pod that has failed would fail again; empty if nothing is known. */
  Optional<StepReason> faultySecret() {
    return faults.isEmpty()
        ? Optional.empty()
        : Optional.of(TlsReason.POD_CANT_USE_SECRET.with(secretName(), String.join("; ", faults)));
  }

  private String secretName() {
    return goal.secret().map(TlsSecret::name).orElse("");
  }

  private static boolean usesMemberCertificates(PodTemplate template) {
    return template
        .server()
        .flatMap(mongod -> mongod.value("--clusterAuthMode"))
        .filter(mode -> !mode.equals("keyFile"))
        .isPresent();
  }

  /** Whether another volume has the name that this operation, and the chart, give theirs. */
  private boolean isVolumeNameTaken(PodTemplate template) {
    List<String> ours =
        Stream.of(goal.secret(), PodTls.of(template).secret())
            .flatMap(Optional::stream)
            .map(TlsSecret::name)
            .toList();
    return Fields.objects(template.spec(), "volumes").stream()
        .filter(volume -> Json.text(volume, "name").equals(PodTls.VOLUME))
        .anyMatch(volume ->
            !ours.contains(
                ActiveTlsSecret.ofVolume(volume)
                    .map(ActiveTlsSecret::issued)
                    .orElse(Json.text(volume, "secret", "secretName"))));
  }
}
