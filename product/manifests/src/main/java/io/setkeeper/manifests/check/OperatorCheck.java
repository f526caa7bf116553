package io.setkeeper.manifests.check;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.WellKnownKeys;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.DeclaredSet;
import io.setkeeper.manifests.model.Item;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The check for a StatefulSet that an operator maintains, and would change back. */
public final class OperatorCheck implements Check {
  private static final Set<String> OWNERS =
      Set.of(
          "MongoDBCommunity",
          "MongoDB",
          "PerconaServerMongoDB",
          "PerconaServerMongoDBCluster",
          "Cluster",
          "Component",
          "InstanceSet");

  /** What a person can do about it. */
  public static String remedy(Item statefulSet) {
    return "Change the custom resource of that operator instead. For the steps to leave the operator, run "
        + UnmanagedSets.joinCommand(statefulSet);
  }

  @Override
  public Stream<Diagnostic> findings(DeclaredSet set, Scope scope) {
    return operator(set.item().tree()).stream()
        .map(operator ->
            CheckCode.OPERATOR.error(
                set.item(),
                ("it belongs to %s, which reverts changes to it and manages the replica set"
                        + " itself")
                    .formatted(operator),
                remedy(set.item())));
  }

  /** The operator that a StatefulSet belongs to. */
  public static Optional<String> operator(JsonNode statefulSet) {
    Map<String, String> labels = Fields.strings(statefulSet, "metadata", "labels");
    return Meta.owners(statefulSet).stream()
        .filter(owner -> OWNERS.contains(Json.text(owner, "kind")))
        .map(owner -> "%s %s".formatted(Json.text(owner, "kind"), Json.text(owner, "name")))
        .findFirst()
        .or(() ->
            Optional.ofNullable(labels.get(WellKnownKeys.MANAGED_BY))
                .filter(manager -> manager.contains("operator")));
  }
}
