package io.setkeeper.authoring.checklist;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.sharding.ClusterRole;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeSession;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The production checklist of one replica set or sharded cluster, on one Kubernetes cluster. */
public final class Checklist {
  private final DeclaredDeployment deployment;
  private final Map<ChecklistItem, Verdict> verdicts = new EnumMap<>(ChecklistItem.class);

  private Checklist(DeclaredDeployment deployment) {
    this.deployment = deployment;
    Stream.of(ChecklistItem.values()).forEach(it -> verdicts.put(it, it.verdict(deployment)));
  }

  /**
   * Reads a cluster, and decides the checklist of each deployment in some files.
   *
   * @param findings those of the other checks, which the items refer to
   */
  public static List<Checklist> read(
      KubeSession at, Bundle files, List<String> paths, List<Diagnostic> findings, Instant now) {
    Kube kube = at.kube().caching();
    List<String> names = files.sets().map(DeclaredSet::deploymentName).distinct().toList();
    Map<String, ClusterSurvey> surveys = new HashMap<>();
    return of(
        files,
        findings,
        paths,
        at.runtime().kubectlOptions(),
        namespace ->
            surveys.computeIfAbsent(namespace, it -> ClusterSurvey.read(kube, it, names, now)));
  }

  /**
   * Decides them from the surveys of their namespaces. Pure.
   *
   * @param cluster the options that name the Kubernetes cluster, with a space before each
   */
  public static List<Checklist> of(
      Bundle files,
      List<Diagnostic> findings,
      List<String> paths,
      String cluster,
      Function<String, ClusterSurvey> surveys) {
    Map<List<String>, List<DeclaredSet>> deployments =
        files
            .setsAndRouters()
            .collect(
                Collectors.groupingBy(
                    it -> List.of(files.namespace(it.item()), it.deploymentName()),
                    LinkedHashMap::new,
                    Collectors.toList()));
    return deployments.values().stream()
        .filter(parts -> !parts.getFirst().is(ClusterRole.ROUTER))
        .map(parts -> {
          String namespace = files.namespace(parts.getFirst().item());
          FixCommands commands = new FixCommands(paths, cluster, namespace, parts.getFirst());
          return new Checklist(
              new DeclaredDeployment(parts, files, findings, surveys.apply(namespace), commands));
        })
        .toList();
  }

  /** Whether an unmet item says the same as a warning, with a better remedy. */
  public boolean covers(Diagnostic finding) {
    return !finding.isError()
        && verdicts.values().stream().anyMatch(it -> finding.is(it.finding().code()))
        && deployment.parts().stream()
            .anyMatch(it -> it.item().toString().equals(finding.object()));
  }

  /** The whole list, for a terminal. */
  public List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(
        "Production checklist of %s in the namespace %s"
            .formatted(deployment.name(), deployment.commands().namespace()));
    lines.addAll(lines(ChecklistItem::isRequired));
    lines.add("Later:");
    lines.addAll(lines(it -> !it.isRequired()));
    lines.add(
        "Required: %d met, %d unmet, %d unknown. For the rest, see docs/deploy/checklist.md"
            .formatted(
                count(Verdict.State.met),
                count(Verdict.State.unmet),
                count(Verdict.State.unknown)));
    return lines;
  }

  /** The lines of those among some items that are unmet. */
  public List<String> unmet(Set<ChecklistItem> items) {
    return lines(it -> items.contains(it) && verdict(it).state() == Verdict.State.unmet);
  }

  private Verdict verdict(ChecklistItem item) {
    return Objects.requireNonNull(verdicts.get(item));
  }

  private long count(Verdict.State state) {
    return verdicts.keySet().stream()
        .filter(it -> it.isRequired() && verdict(it).state() == state)
        .count();
  }

  private List<String> lines(Predicate<ChecklistItem> items) {
    List<String> lines = new ArrayList<>();
    for (ChecklistItem item : verdicts.keySet().stream().filter(items).toList()) {
      Diagnostic it = verdict(item).finding();
      String mark =
          switch (verdict(item).state()) {
            case met -> "met";
            case unmet -> "UNMET";
            case unknown -> "unknown";
          };
      String code = it.is(CheckCode.CHECKLIST) ? "" : " [%s]".formatted(it.code().label());
      lines.add(
          "  %-8s %-20s %s%s".formatted(mark, item.title(), it.cause(), code).stripTrailing());
      it.remedy().lines().map(" ".repeat(13)::concat).forEach(lines::add);
    }
    return lines;
  }

  /** The unmet items, or all, in the form of a finding. Only unmet ones are warnings. */
  public List<ObjectNode> json(boolean listsAll) {
    return verdicts.keySet().stream()
        .filter(it -> listsAll || verdict(it).state() == Verdict.State.unmet)
        .map(it -> json(it, verdict(it)))
        .toList();
  }

  private ObjectNode json(ChecklistItem item, Verdict it) {
    Item first = deployment.parts().getFirst().item();
    return FindingText.json(it.finding().withObject(first.toString()).withFile(first.file()))
        .put("item", item.label())
        .put("state", it.state().name())
        .put("required", item.isRequired());
  }
}
