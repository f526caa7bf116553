package io.setkeeper.status.backup;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.restic.RepositoryVariables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The way from this machine to the repository of a StatefulSet on a cluster. */
public record ClusterRepository(Kube kube, JsonNode statefulSet) {
  private static final List<String> CREDENTIALS =
      List.of(
          "AWS_SECRET_ACCESS_KEY",
          "AZURE_ACCOUNT_KEY",
          "AZURE_ACCOUNT_SAS",
          "B2_ACCOUNT_KEY",
          "OS_PASSWORD");

  /**
   * The repository with the password and the credentials from the container's Secrets. No variable
   * is taken that makes restic run a program or read a file of this machine.
   *
   * @throws CommandException if this machine can't open it with them
   */
  public DirectRepositoryReader open(Environment here) throws InterruptedException {
    Map<String, String> theirs = variables();
    RepositoryAddress address =
        new RepositoryAddress(theirs.getOrDefault(BackupDirectory.ADDRESS, ""));
    boolean hasCredentials =
        address.text().startsWith("rest:") || CREDENTIALS.stream().anyMatch(theirs::containsKey);
    if (!address.isReachedByResticAlone() || !hasCredentials) {
      throw new CommandException("Only the pods can open the repository", "");
    }
    theirs
        .keySet()
        .removeIf(name ->
            !name.equals("RESTIC_PASSWORD")
                && (!address.uses(name, false) || RepositoryAddress.namesFile(name)));
    Map<String, String> all = new HashMap<>(here.variables());
    all.keySet()
        .removeIf(name -> name.startsWith("RESTIC_PASSWORD") || name.equals("AWS_SESSION_TOKEN"));
    all.putAll(theirs);
    return new DirectRepositoryReader(address.text(), new Environment(all));
  }

  /**
   * Lists the repository for a caller that can use the pods' reports instead.
   *
   * @throws CommandException if this machine can't read it, and at once if it can't connect
   */
  public StoredSets listIfReachable(Environment here) throws InterruptedException {
    Map<String, String> all = new HashMap<>(here.variables());
    all.put(RepositoryVariables.HAS_FALLBACK, "true");
    return open(new Environment(all)).list();
  }

  /** The repository's password; empty if the container has it from a file or a command. */
  public Optional<String> password() {
    return Optional.ofNullable(variables().get("RESTIC_PASSWORD"));
  }

  private Map<String, String> variables() {
    ObjectNode container = BackupContainer.in(statefulSet).orElseGet(Json::object);
    return ContainerVariables.of(container, this::find).values(Map.of(), _ -> Optional.empty());
  }

  private Optional<ObjectNode> find(Kind kind, String name) {
    try {
      return kube.find(Ref.to(kind, Json.namespace(statefulSet), name));
    } catch (ApiException e) {
      if (kind != Kind.SECRET) {
        return Optional.empty(); // the Secrets may have all that is needed
      }
      throw new CommandException(
          "The Secret of the repository can't be read: " + e.getMessage(), "");
    }
  }
}
