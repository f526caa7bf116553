package io.setkeeper.cli.ui;

import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Ref;
import java.util.Map;
import java.util.Optional;

/** The parameters of a request. A missing or wrong one is a {@link Refusal}. */
public record Query(Map<String, String> parameters) {
  private static final String REMEDY = "Choose the set in the list of all sets";

  public Optional<String> find(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  public String get(String name) {
    return find(name).orElseThrow(() -> new Refusal("The address has no " + name, REMEDY));
  }

  Ref statefulSet() {
    return Ref.to(Kind.STATEFUL_SET, objectName("namespace"), objectName("name"));
  }

  ClusterSource.Name cluster() {
    return new ClusterSource.Name(objectName("namespace"), get("name"));
  }

  private String objectName(String parameter) {
    String name = get(parameter);
    if (!name.matches("[a-z0-9][a-z0-9.-]{0,252}")) {
      throw new Refusal("'%s' is not a valid %s in Kubernetes".formatted(name, parameter), REMEDY);
    }
    return name;
  }
}
