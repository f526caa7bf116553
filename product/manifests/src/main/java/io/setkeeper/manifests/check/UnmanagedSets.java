package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Spelling;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The replica sets that a sidecar can't take over as they are: those that the scripts of Bitnami's
 * image start, and those whose members are in more than one StatefulSet.
 *
 * <p>Many separate sets have the name {@code rs0}. So a StatefulSet counts as a part of another
 * one's set only if it also shows that it joins a set, as an arbiter does.
 */
public final class UnmanagedSets {
  private static final String SET_NAME = "MONGODB_REPLICA_SET_NAME";
  private static final Set<String> JOINING_MODES = Set.of("arbiter", "hidden", "secondary");
  private static final Pattern JOINING_NAME = Pattern.compile("(.*-)?(arb|arbiter|hidden)");

  /** A StatefulSet that runs mongod. */
  private record Group(Item item, Container mongod, Optional<String> set, boolean hasSidecar) {
    boolean joins() {
      return !hasSidecar
          && (mongod.variable(MongodSpec.BITNAMI).filter(JOINING_MODES::contains).isPresent()
              || JOINING_NAME.matcher(item.name()).matches());
    }
  }

  private final List<Diagnostic> findings = new ArrayList<>();
  private final Set<Item> parts = new HashSet<>();

  /** Searches objects whose variables are written out. */
  public UnmanagedSets(Bundle objects) {
    List<Group> groups =
        objects.items("StatefulSet").flatMap(item -> group(item, objects).stream()).toList();
    for (Group group : groups) {
      Optional<Group> main = group.joins() ? joined(group, groups, objects) : Optional.empty();
      if (main.isPresent()) {
        parts.add(group.item());
        findings.add(split(main.get(), group));
      } else if (hasScripts(group.mongod())
          && (group.joins() || DeclaredSet.of(group.item(), objects).isEmpty())) {
        parts.add(group.item());
        findings.add(scripted(group));
      }
    }
  }

  /**
   * The command that migrates a workload which can't be adopted. It omits a name that a shell would
   * interpret.
   */
  public static String joinCommand(Item workload) {
    String namespace = Json.namespace(workload.tree());
    String source =
        workload.is("StatefulSet") || workload.is("Deployment")
            ? (namespace.isEmpty() ? "" : namespace + "/")
                + workload.kind().toLowerCase(Locale.ROOT)
                + "/"
                + workload.name()
            : "mongodb://HOST:PORT";
    return "setkeeper create NAME --join %s --context CONTEXT"
        .formatted(source.matches("[-\\w./:]+") ? source : "SOURCE");
  }

  /** A sentence with that command, to append to another remedy. */
  public static String orJoin(Item workload) {
    return ". If it already runs, you can migrate it instead: " + joinCommand(workload);
  }

  /** What keeps a sidecar from each of these sets. */
  public List<Diagnostic> findings() {
    return List.copyOf(findings);
  }

  /** Whether these findings say all about a StatefulSet, so that no other check applies to it. */
  boolean covers(Item statefulSet) {
    return parts.contains(statefulSet);
  }

  /** The official image ignores the variable, which it may get from a shared ConfigMap. */
  private static boolean hasScripts(Container mongod) {
    return mongod.hasVariable(SET_NAME) && !KnownImages.isOfficial(mongod.image());
  }

  private static Optional<Group> group(Item item, Bundle objects) {
    return DeclaredSet.of(item, objects)
        .map(set ->
            new Group(
                item,
                set.mongod(),
                set.member().setName().or(() -> set.mongod().variable(SET_NAME)),
                set.keeper().isPresent()))
        .or(() ->
            PodTemplate.of(item.tree()).containers().stream()
                .filter(it -> KnownImages.isMongod(it.image()) && hasScripts(it))
                .findFirst()
                .map(it -> new Group(item, it, it.variable(SET_NAME), false)));
  }

  /** The StatefulSet whose set a group joins. Of several, it is the one with the closest name. */
  private static Optional<Group> joined(Group part, List<Group> groups, Bundle objects) {
    return groups.stream()
        .filter(other -> !other.joins() && objects.together(other.item(), part.item()))
        .filter(other -> other.set().isPresent() && other.set().equals(part.set()))
        .min(
            Comparator.comparingInt(
                other -> Spelling.distance(other.item().name(), part.item().name())));
  }

  private static Diagnostic split(Group main, Group part) {
    return CheckCode.SPLIT_SET.error(
        main.item(),
        "its replica set has more members in %s, and the sidecar maintains those of one StatefulSet only"
            .formatted(part.item()),
        "Give %s an odd number of replicas. Then remove the other members with rs.remove, and delete %s"
                .formatted(main.item(), part.item())
            + orJoin(main.item()));
  }

  private static Diagnostic scripted(Group group) {
    return CheckCode.SECOND_INITIATOR.error(
        group.item(),
        "the scripts of image %s start mongod and form the replica set, and a sidecar would work against them"
            .formatted(group.mongod().image()),
        "Use the official image, mongo, with the command mongod --replSet NAME: the sidecar forms the set"
            + orJoin(group.item()));
  }
}
