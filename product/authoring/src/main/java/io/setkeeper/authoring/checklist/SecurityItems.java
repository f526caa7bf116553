package io.setkeeper.authoring.checklist;

import io.setkeeper.authoring.create.AdmissionPolicy;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.users.UserAnnotations;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.PodSelector;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.status.problem.StatusCode;
import io.setkeeper.status.risk.MissingSafeguards;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The items of the checklist about security. Pure. */
record SecurityItems(DeclaredDeployment of, DeclaredSet set) {
  Verdict authentication() {
    return safeguard(
        StatusCode.AUTHENTICATION_DISABLED,
        StatusCode.AUTHENTICATION_OPTIONAL,
        StatusCode.AUTHENTICATION_UNKNOWN);
  }

  Verdict tls() {
    return safeguard(StatusCode.TLS_DISABLED, StatusCode.TLS_OPTIONAL, StatusCode.TLS_UNKNOWN);
  }

  private Verdict safeguard(StatusCode... codes) {
    return new MissingSafeguards(
            List.of(set.template()),
            of.commands().arguments() + of.commands().updating(),
            MissingSafeguards.Installation.MANIFESTS)
        .find(Optional::empty).stream()
            .filter(it -> it.is(codes))
            .findFirst()
            .map(it ->
                it.remedy().isEmpty()
                    ? Verdict.unknown("the manifests do not show all options of mongod")
                    : Verdict.unmet(it.cause(), of.onceApplied(it.remedy())))
            .orElse(Verdict.met("required"));
  }

  Verdict renewal() {
    if (set.member().tlsMode() == TlsMode.DISABLED) {
      return Verdict.unknown("there is no TLS");
    }
    Set<String> mounted =
        new PodReferences(set.pod())
            .all()
            .map(PodReferences.Reference::name)
            .collect(Collectors.toSet());
    if (of.declared("Certificate")
        .anyMatch(it -> mounted.contains(Json.text(it.tree(), "spec", "secretName")))) {
      return Verdict.met("by cert-manager");
    }
    String secret = of.name() + "-ca";
    if (!of.survey().authorities().getOrDefault(of.name(), false)
        && of.declared("Secret").noneMatch(it -> it.name().equals(secret))) {
      return Verdict.unknown(
          of.isApplied(set)
              ? "found neither a Certificate of cert-manager nor the Secret " + secret
              : "not applied yet");
    }
    return MaintenanceAnnotations.isScheduled(set.item().tree())
        ? Verdict.met("by the maintenance CronJob")
        : Verdict.unmet(
            "nothing renews the certificate",
            of.commands().edit("--maintenance", "maintenance.enabled=true"));
  }

  /** In a sharded cluster, the config servers declare the users. */
  static Verdict user(DeclaredDeployment of) {
    return of.sets().stream()
        .map(it -> UserAnnotations.of(Fields.strings(it.item().tree(), "metadata", "annotations")))
        .flatMap(it -> it.secrets(Principal.Kind.USER).stream())
        .reduce("%s, %s"::formatted)
        .map(Verdict::met)
        .orElse(
            Verdict.unmet(
                "no user is declared for the application",
                of.commands().edit("--user %s-app".formatted(of.name()), "users")));
  }

  Verdict networkPolicy() {
    return of.objects("NetworkPolicy").anyMatch(it -> PodSelector.policyAppliesTo(it, set.labels()))
        ? Verdict.met("if the network plugin enforces it")
        : Verdict.unmet(
            "all pods of the cluster can reach these",
            "Add one: docs/deploy/networking.md#networkpolicy");
  }

  static Verdict admissionPolicy(DeclaredDeployment of) {
    return switch (of.survey().policy()) {
      case ENFORCED -> Verdict.met("");
      case MISSING ->
          Verdict.unmet(
                  "the sidecar's token can change the images and labels of its pods",
                  AdmissionPolicy.command(of.commands().cluster()))
              .as(CheckCode.ADMISSION_POLICY);
      case UNSUPPORTED -> Verdict.unknown("it needs Kubernetes 1.30 or later");
      case UNKNOWN -> Verdict.unknown("admission policies can't be read");
    };
  }
}
