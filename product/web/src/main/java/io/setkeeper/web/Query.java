package io.setkeeper.web;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import java.util.Map;
import java.util.Optional;

/** The parameters of a request. A missing or wrong one is a {@link CommandException}. */
public record Query(Map<String, String> parameters) {
  private static final String REMEDY = "Choose the set in the list of all sets";

  /** The name of a StatefulSet, or of a sharded cluster. */
  record Name(String namespace, String name, boolean isCluster) {
    static Name of(ShardedCluster cluster) {
      return new Name(cluster.namespace(), cluster.name(), true);
    }
  }

  public Optional<String> find(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  public String get(String name) {
    return find(name).orElseThrow(() -> new CommandException("The address has no " + name, REMEDY));
  }

  public Ref statefulSet() {
    return Ref.to(Kind.STATEFUL_SET, objectName("namespace"), objectName("name"));
  }

  Name deployment(boolean isCluster) {
    return new Name(
        objectName("namespace"), isCluster ? get("name") : objectName("name"), isCluster);
  }

  private String objectName(String parameter) {
    String name = get(parameter);
    if (!name.matches("[a-z0-9][a-z0-9.-]{0,252}")) {
      throw new CommandException(
          "'%s' is not a valid %s in Kubernetes".formatted(name, parameter), REMEDY);
    }
    return name;
  }
}
