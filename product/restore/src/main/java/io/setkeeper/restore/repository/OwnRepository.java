package io.setkeeper.restore.repository;

import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.SidecarSecrets;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.BackupVariables;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/** The repository of a running set, with the password and the keys from the set's Secrets. */
public record OwnRepository(RepositoryAddress address, RepositorySecret secret) {
  private static final String OF_RESTIC = "RESTIC_(REPOSITORY|PASSWORD).*";

  /**
   * Reads the Secrets.
   *
   * @throws CommandException if the set has no backups, or if its Secrets can't be read
   */
  public static OwnRepository read(Kube kube, MongoSet set) {
    ObjectNode statefulSet = kube.find(set.ref()).orElseThrow(set::gone);
    ObjectNode container =
        BackupContainer.in(statefulSet)
            .orElseThrow(() ->
                new CommandException(
                    "statefulset/%s has no backups".formatted(set.name()),
                    "Enable them: docs/backup/configure.md"));
    ContainerVariables.Sources sources = SidecarSecrets.readable(kube, set.namespace());
    Map<String, String> all = new HashMap<>(BackupVariables.of(container, sources).values());
    all.values().removeIf(ContainerVariables.UNKNOWN::equals);
    PodEntries pod = new PodEntries(PodEditor.of(statefulSet).spec());
    Function<String, Optional<String>> file =
        variable ->
            Optional.ofNullable(all.get(variable))
                .flatMap(path -> pod.ofFile(Container.of(container), path))
                .flatMap(entry -> entry.value(sources));
    Function<String, Optional<String>> value =
        variable ->
            file.apply(variable + "_FILE")
                .map(String::strip)
                .or(() -> Optional.ofNullable(all.get(variable)));
    RepositoryAddress address =
        new RepositoryAddress(
            value.apply(RepositoryVariables.ADDRESS).orElseThrow(() -> unreadable(set, "address")));
    Map<String, String> variables = new HashMap<>();
    Map<String, String> files = new HashMap<>();
    all.forEach((name, text) -> {
      if (address.uses(name, false) && RepositoryAddress.namesFile(name)) {
        file.apply(name).ifPresent(it -> files.put(name, it));
      } else if (address.uses(name, false)) {
        variables.put(name, text);
      }
    });
    Optional<String> password = value.apply(RepositoryVariables.PASSWORD);
    // A sandbox's directory contains its password.
    if (password.isEmpty() && address.directory().isEmpty()) {
      throw unreadable(set, "password");
    }
    password.ifPresent(it -> variables.put(RepositoryVariables.PASSWORD, it));
    return new OwnRepository(address, new RepositorySecret(variables, files));
  }

  private static CommandException unreadable(MongoSet set, String what) {
    return new CommandException(
        "The repository's %s can't be read from the Secrets of statefulset/%s"
            .formatted(what, set.name()),
        "Get permission to read them; or name the repository: --from REPOSITORY");
  }

  /** The same repository without the set's keys, which may also be in the address. */
  public OwnRepository withoutKeys() {
    return new OwnRepository(
        new RepositoryAddress(address.text().replaceFirst("(?<=://)[^/@]*:.*@", "")),
        secret.withoutKeys());
  }

  /**
   * The variables with which a command opens it. The command's own keys count only if the set has
   * none, as with a cloud identity.
   *
   * @param directory gets the files that the variables name
   */
  public Environment environment(Environment command, PrivateDirectory directory) {
    Map<String, String> all = new HashMap<>(command.variables());
    boolean hasKeys = !secret.keys().isEmpty();
    all.keySet().removeIf(it -> it.matches(OF_RESTIC) || (hasKeys && RepositorySecret.isKey(it)));
    all.putAll(secret.variables());
    if (!hasKeys && all.containsKey("AZURE_CLIENT_SECRET")) {
      // The command's secret belongs to its own principal, and not to the set's identity.
      Map<String, String> principal = new HashMap<>(command.variables());
      principal.keySet().retainAll(List.of("AZURE_CLIENT_ID", "AZURE_TENANT_ID"));
      all.putAll(principal);
    }
    secret.files().forEach((name, text) -> all.put(name, directory.write(name, text).toString()));
    return new Environment(all);
  }
}
