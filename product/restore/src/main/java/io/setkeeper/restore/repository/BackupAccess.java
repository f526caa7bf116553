package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.CloudIdentity;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.CommandException;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.restore.common.RestoreRequest;
import io.setkeeper.restore.common.SeparateRepository;
import io.setkeeper.status.backup.BackupDirectory;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The access of a rebuilt set's backups to their repository. Lost Secrets come back under their own
 * names, so that the user's manifests find them, with the credentials of the restore command.
 *
 * @param container the backup container, which is edited in place
 * @param owner the name of the set or sharded cluster
 */
record BackupAccess(
    ObjectNode container, String owner, PodEntries pod, SecretsAndConfigMaps contents) {
  private static final String ADDRESS = BackupDirectory.ADDRESS;
  private static final String PASSWORD = "RESTIC_PASSWORD";

  /** Recreates what is lost, and returns the Secret that has got the command's storage keys. */
  Optional<String> restore(Container sidecar, SetRebuilder.Options options) {
    // The keys of a person often expire within hours, and restic would prefer them to an identity.
    boolean hasOtherAccess =
        options.hasOwnIdentity()
            || options.repository().isOpenedByIdentityOf(Container.of(container))
            || hasGivenKeys();
    RepositorySecret access =
        hasOtherAccess ? options.repository().withoutKeys() : options.repository();
    Map<String, String> missing = new TreeMap<>(access.variables());
    missing.remove(Repository.READ_ONLY);
    String address = missing.getOrDefault(ADDRESS, "");
    if (hasOtherAccess) {
      // Only the region in the address counts, not the role.
      new CloudIdentity.Aws("", "").storageVariables(address).forEach(missing::putIfAbsent);
    }
    // A set that was separated keeps its repository, so its Secret has the parent's address.
    Optional<String> suffix = SeparateRepository.suffixIn(container).filter(address::endsWith);
    String parent = address.substring(0, address.length() - suffix.orElse("").length());
    missing.put(ADDRESS, parent);
    if (suffix.isEmpty()) {
      PodEditor.env(container)
          .removeIf(it ->
              isAddress(it) && !Json.text(it, "value").equals(address) && !it.has("valueFrom"));
    }
    List<Entry> lost =
        PodEntries.sources(container).stream()
            .filter(it -> !contents.isGiven(it) && !PodEntries.sources(sidecar.tree()).contains(it))
            .toList();
    lost.forEach(it -> contents.offer(it, ""));
    restoreReferences(missing, access.files());
    restoreSources(missing, lost);
    // Only the repository that the command has read is known to be free of a running original.
    boolean isUnchecked = !sameAddress(configuredAddress(), parent);
    if (options.backups() != RestoreRequest.BackupMode.SEPARATE && hasSecondRepository()) {
      checkGivenSecrets(isUnchecked, options.repository().variables());
    }
    if (isUnchecked || options.backups() == RestoreRequest.BackupMode.SEPARATE) {
      separate(options.now());
    }
    return secretWithKeysOf(access);
  }

  private boolean hasGivenKeys() {
    return contents.variables(container).keySet().stream()
        .anyMatch(it ->
            RepositorySecret.isKey(it)
                && !givenWith(it).isEmpty()
                && !contents.variables(container).getOrDefault(it, "").isBlank());
  }

  /** It looks at what the backups will really get, wherever the pod template has put it. */
  private Optional<String> secretWithKeysOf(RepositorySecret access) {
    List<String> keys = access.keys();

    Stream<JsonNode> volumes =
        Container.of(container).volumeNames().flatMap(it -> pod.template().volume(it).stream());
    return Stream.concat(Stream.of(container), volumes)
        .flatMap(it -> new PodReferences(it).all())
        .map(Entry::of)
        .filter(it -> !contents.isGiven(it))
        .filter(it ->
            contents.values(it).values().stream()
                .map(String::strip)
                .anyMatch(value ->
                    keys.contains(value)
                        || (RepositorySecret.hasPassword(value)
                            && access.address().startsWith(value))))
        .map(Entry::object)
        .findFirst();
  }

  private boolean hasSecondRepository() {
    return Fields.objects(container, "envFrom").stream()
        .anyMatch(it -> Json.text(it, "prefix").equals(RepositoryVariables.SECOND));
  }

  /**
   * The user's Secrets are never changed, and those of a lost repository would stop the backups.
   */
  private void checkGivenSecrets(boolean hasOtherAddress, Map<String, String> working) {
    String password = working.getOrDefault(PASSWORD, "").strip();
    String omit =
        "Keep a copy, and remove %s from the files of -f and from the namespace. The restore recreates what is missing. ";
    if (hasOtherAddress) {

      throw new CommandException(
          "The backups would go to the repository in %s, which is not the one that you restore from"
              .formatted(givenWith(ADDRESS)),
          omit.formatted(givenWith(ADDRESS, PASSWORD))
              + "If that repository still works, add --backups separate instead. If it is the same one, name it with --repository-in-cluster");
    } else if (!password.isEmpty()
        && !givenWith(PASSWORD).isEmpty()
        && !contents
            .variables(container)
            .getOrDefault(PASSWORD, password)
            .strip()
            .equals(password)) {
      throw new CommandException(
          "The backups would use the password in %s, which is not the one that has opened the repository"
              .formatted(givenWith(PASSWORD)),
          omit.formatted(givenWith(PASSWORD))
              + "If that password works too, set RESTIC_PASSWORD to it instead");
    }
  }

  /** The names of the user's objects from which the container takes any of these variables. */
  private String givenWith(String... names) {
    return Stream.of(names)
        .flatMap(name ->
            Stream.concat(
                PodEntries.sources(container).stream().map(it -> it.with(name)),
                Container.of(container).env().stream()
                    .filter(it -> Json.text(it, "name").equals(name))
                    .flatMap(it -> PodEntries.ofVariable(it).stream())))
        .filter(it -> contents.isGiven(it) && contents.has(it))
        .map(it -> it.whole().toString())
        .distinct()
        .collect(Collectors.joining(" and "));
  }

  private void restoreReferences(Map<String, String> variables, Map<String, String> files) {
    for (ObjectNode variable : Container.of(container).env()) {
      String name = Json.text(variable, "name");
      Optional.ofNullable(variables.get(name))
          .ifPresent(
              value -> PodEntries.ofVariable(variable).ifPresent(it -> contents.offer(it, value)));
    }
    Map<String, String> known = contents.variables(container);
    Map<String, String> unmounted = new TreeMap<>();
    files.forEach((name, content) -> {
      if (known.containsKey(name)) {
        fileOf(name).ifPresent(it -> contents.offer(it, content));
      } else {
        unmounted.put(name, content);
      }
    });
    Set<String> lostFiles =
        known.keySet().stream()
            .filter(name ->
                name.startsWith("RESTIC_")
                    && fileOf(name).filter(it -> !contents.has(it)).isPresent())
            .collect(Collectors.toSet());
    PodEditor.env(container)
        .remove(lostFiles::contains)
        .removeIf(it -> !PodEntries.required(it).allMatch(contents::has));
    RepositorySecret.dropLostFiles(container, pod, contents);
    Entry secret = ownSecret("-backup-files");
    unmounted.forEach((name, content) -> contents.offer(secret.with(name), content));
    RepositorySecret.mountFiles(container, pod, "backup-files", secret, unmounted.keySet());
  }

  private Optional<Entry> fileOf(String variable) {
    return Optional.ofNullable(contents.variables(container).get(variable))
        .flatMap(path -> pod.ofFile(Container.of(container), path));
  }

  /** The command's credentials are not mixed into a Secret of the user's that has the address. */
  private void restoreSources(Map<String, String> missing, List<Entry> lost) {
    ObjectNode intact = withoutRedirection();
    new PodEditor.NamedList(intact, "envFrom")
        .removeIf(it -> PodEntries.required(it).anyMatch(lost::contains));
    Set<String> known = contents.variables(intact).keySet();

    List<Entry> secrets = lost.stream().filter(it -> it.kind() == Kind.SECRET).toList();
    Optional<Entry> password =
        secrets.stream().filter(it -> it.object().endsWith("-password")).findFirst();
    Optional<Entry> storage =
        secrets.stream().filter(it -> !password.equals(Optional.of(it))).findFirst();
    // After a rotation, an intact Secret may still have the previous password.
    if (password.isEmpty()) {
      overridePassword(missing, contents.variables(intact), secrets);
    }
    missing
        .keySet()
        .removeIf(name ->
            known.contains(name + "_FILE")
                || (known.contains(name) && !(name.equals(PASSWORD) && password.isPresent())));
    if (password.isPresent() && missing.containsKey(PASSWORD)) {
      contents.offer(
          password.get().with(PASSWORD), Objects.requireNonNull(missing.remove(PASSWORD)));
      contents.fields(password.get()).put("immutable", true);
    }
    if (storage.isEmpty() && !missing.containsKey(ADDRESS) && !missing.containsKey(PASSWORD)) {
      return;
    }
    Entry secret = storage.orElseGet(() -> addSource("-backup"));
    missing.forEach((name, value) -> contents.offer(secret.with(name), value));
  }

  /** A rotation appends its Secret to the sources, under any name. */
  private void overridePassword(
      Map<String, String> working, Map<String, String> intact, List<Entry> lost) {
    String password = working.get(PASSWORD);
    if (password != null
        && !password.equals(intact.getOrDefault(PASSWORD, password))
        && sameAddress(configuredAddress(), working.getOrDefault(ADDRESS, ""))) {
      lost.reversed().stream()
          .findFirst()
          .ifPresent(it -> contents.offer(it.with(PASSWORD), password));
    }
  }

  /** The redirection replaces a variable with the address, which then moves to a Secret. */
  private void separate(Instant now) {
    if (Container.of(withoutRedirection()).hasVariable(ADDRESS)) {
      String address = configuredAddress();
      contents.offer(addSource("-backup-address").with(ADDRESS), address);
    }
    SeparateRepository.addTo(container, now);
  }

  private String configuredAddress() {
    return contents.variables(withoutRedirection()).getOrDefault(ADDRESS, "");
  }

  private ObjectNode withoutRedirection() {
    ObjectNode copy = container.deepCopy();
    SeparateRepository.removeFrom(copy);
    return copy;
  }

  private Entry addSource(String suffix) {
    Entry secret = ownSecret(suffix);
    Json.list(container, "envFrom").addObject().set("secretRef", PodEditor.named(secret.object()));
    return secret;
  }

  private Entry ownSecret(String suffix) {
    return RepositorySecret.unusedSecret(owner + suffix, contents);
  }

  private static boolean isAddress(JsonNode variable) {
    return Json.text(variable, "name").equals(ADDRESS);
  }

  /** An address in a file is unknown, and can't be redirected. */
  private static boolean sameAddress(String configured, String read) {
    return configured.isEmpty() || normalized(configured).equals(normalized(read));
  }

  private static String normalized(String address) {
    return address
        .strip()
        .replaceFirst("://.*@", "://")
        .replaceFirst("^s3:https://", "s3:")
        .replaceFirst("/+$", "");
  }
}
