package io.setkeeper.rehearsal;

import io.setkeeper.authoring.checklist.Nodes;
import io.setkeeper.core.keys.Labels;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.core.quorum.SinglePoint;
import io.setkeeper.core.state.Plural;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.PodObject;
import io.setkeeper.manifests.pod.PlaceholderPod;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.status.risk.Risks;
import io.setkeeper.system.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The steps that test where a copy's pods run, and who can reach them. */
record PlacementSteps(RunningCopy copy) {
  private static final int PLACES = 3;
  private static final int ATTEMPTS = 6;
  private static final int NO_CONNECTION = 42;
  private static final Duration PROBE_LIFETIME = Duration.ofMinutes(15);

  /** A rejected connection may get no answer at all. A policy takes a moment to admit a new pod. */
  private static final String CONNECT =
      "for ((i = 0; i < $2; i++)); do read -r -t 2 < <(: 2>/dev/null <\"/dev/tcp/$0/$1\" && echo) && exit; sleep 1; done; exit "
          + NO_CONNECTION;

  StepReport spreading() throws InterruptedException {
    if (copy.isLocal()) {
      return StepReport.notPossible("a sandbox is one machine", "");
    }
    List<StepReport> reports = new ArrayList<>();
    Optional<Nodes> nodes = copy.kube().listIfAllowed(Kind.NODE, "").map(Nodes::new);
    for (MongoSet set : copy.deployment().replicaSets()) {
      JsonNode pod = PodTemplate.of(copy.statefulSet(set)).spec();
      reports.add(
          spreading(
              set.replicas(),
              copy.healthyStatus(set).status().risks(),
              nodes.map(it -> it.accepting(pod))));
    }
    return Collections.min(
        reports,
        Comparator.comparing((StepReport it) -> !it.hasFailed())
            .thenComparing(StepReport::hasPassed));
  }

  /**
   * Judges one set. It fails only if the Kubernetes cluster could have done better. Pure.
   *
   * @param nodes those on which its pods may run; empty if they can't be listed
   */
  static StepReport spreading(int members, Risks risks, Optional<Nodes> nodes) {
    if (members < PLACES) {
      return StepReport.notPossible(
          "a set of %s survives the loss of no node".formatted(Plural.of(members, "member")),
          "Run three members");
    }
    for (Risks.Risk risk : risks.known()) {
      SinglePoint.Kind kind = risk.point().kind();
      if (kind == SinglePoint.Kind.DRAIN) {
        continue;
      }
      if (kind == SinglePoint.Kind.ZONE && nodes.isEmpty()) {
        return StepReport.notPossible(
            risk.cause() + ". It is unknown whether there are other zones", "Allow list on nodes");
      }
      Optional<Nodes> tooFew =
          nodes.filter(
              it -> (kind == SinglePoint.Kind.NODE ? it.all().size() : it.zones()) < PLACES);
      return tooFew.isPresent()
          ? StepReport.notPossible(
              "the members can use only " + tooFew.get(), "Add nodes, in three zones")
          : StepReport.failed(
              risk.cause(),
              "Make room in each zone, and require separate nodes and zones: docs/deploy/scheduling.md");
    }
    return risks.withoutZone().isEmpty()
        ? StepReport.passed("the set survives the loss of any node or zone")
        : StepReport.notPossible(
            "the members are on separate nodes, but their zones are unknown",
            "Give the nodes the label " + WellKnownKeys.ZONE);
  }

  /** A second pod, which the policy admits, shows that nothing else blocks the connection. */
  StepReport networkPolicy() throws InterruptedException {
    if (copy.isLocal()) {
      return StepReport.notPossible("a sandbox does not enforce NetworkPolicies", "");
    }
    MongoSet set = copy.deployment().servers();
    String target =
        set.pods(copy.kube()).stream()
            .flatMap(it -> new PodObject(it).ip().stream())
            .findFirst()
            .orElseThrow(set::gone);
    Ref admitted = copy.place().ref(Kind.POD, copy.place().name() + "-admitted");
    Ref rejected = copy.place().ref(Kind.POD, copy.place().name() + "-rejected");
    try {
      start(admitted, copy.place().mark(probe(set, admitted, target)));
      start(rejected, probe(set, rejected, target));
      return networkPolicy(connects(admitted), connects(rejected), otherPolicies());
    } catch (ApiException e) {
      return StepReport.notPossible(
          "the test's pods can't be created: " + e.getMessage(),
          "Allow two small pods beside the copy");
    } finally {
      List.of(admitted, rejected).forEach(this::deleteProbe);
    }
  }

  /** Judges the two connections. Pure. */
  static StepReport networkPolicy(
      boolean admittedConnects, boolean rejectedConnects, List<String> otherPolicies) {
    if (rejectedConnects) {
      String connected = "a pod that should be rejected has connected";
      return otherPolicies.isEmpty()
          ? StepReport.notPossible(
              "this cluster does not enforce NetworkPolicies: " + connected,
              "Use a network plugin that does. Until then, any pod can reach the members")
          : StepReport.notPossible(
              connected,
              "Check whether %s admits it, and whether the network plugin enforces NetworkPolicies"
                  .formatted(String.join(" or ", otherPolicies)));
    }
    return admittedConnects
        ? StepReport.passed("enforced: one pod was rejected, and one admitted")
        : StepReport.notPossible(
            "even a pod that it admits can't connect",
            "Check the egress rules of the copy's namespace");
  }

  private List<String> otherPolicies() {
    return copy.kube().list(Kind.NETWORK_POLICY, copy.place().namespace()).stream()
        .filter(it -> !copy.place().owns(it))
        .map(it -> "networkpolicy/" + Json.name(it))
        .toList();
  }

  private ObjectNode probe(MongoSet set, Ref ref, String target) {
    return new PlaceholderPod(copy.statefulSet(set), WellKnownKeys.HOSTNAME, PROBE_LIFETIME)
        .running(
            ref.name(),
            List.of(
                "bash",
                "-c",
                CONNECT,
                target,
                String.valueOf(set.port()),
                String.valueOf(ATTEMPTS)));
  }

  private void start(Ref ref, ObjectNode pod) {
    deleteProbe(ref);
    copy.kube().create(ref, pod);
  }

  private void deleteProbe(Ref ref) {
    copy.kube()
        .find(ref)
        .filter(it -> Meta.labels(it).containsKey(Labels.PLACEHOLDER_OF))
        .ifPresent(it -> copy.kube().deleteNow(ref, it));
  }

  private boolean connects(Ref ref) throws InterruptedException {
    Supplier<Optional<PodObject>> finished =
        () -> copy.kube().find(ref).map(PodObject::new).filter(PodObject::hasEnded);
    var _ = Poll.of(Duration.ofMillis(500), copy.timeout()).until(() -> finished.get().isPresent());
    int code =
        finished.get().stream()
            .flatMap(it -> it.containerStatuses().stream())
            .map(it -> Fields.number(it, -1, "state", "terminated", "exitCode"))
            .findFirst()
            .orElse(-1);
    if (code != 0 && code != NO_CONNECTION) {
      throw new StepReport.Reached(
          StepReport.notPossible(
              "%s has not run".formatted(ref),
              "It needs room on a node, and bash in mongod's image"));
    }
    return code == 0;
  }
}
