package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.BackupIdentity;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.remote.Environment;
import io.setkeeper.repository.restic.Repository;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.DirectRepositoryReader;
import io.setkeeper.status.backup.RepositoryAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The way of the restoring container to the repository. It takes the address, the password and the
 * credentials with which the user's command has just read the repository.
 *
 * @param variables restic's variables with their values
 * @param files restic's variables that name a file, with its content
 * @param receivedBefore the cutoff, if the repository is an isolated one
 */
public record RepositorySecret(
    Map<String, String> variables, Map<String, String> files, Optional<Long> receivedBefore) {
  /** What follows the set's name in the name of the Secret. */
  static final String SUFFIX = "-restore-repository";

  private static final String AWS_FILE = "AWS_SHARED_CREDENTIALS_FILE";
  private static final String AWS_TOKEN = "AWS_SESSION_TOKEN";
  private static final List<String> AWS_KEYS =
      List.of("AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", AWS_TOKEN);
  private static final Set<String> EXPIRING =
      Set.of(AWS_TOKEN, "GOOGLE_ACCESS_TOKEN", "AZURE_ACCOUNT_SAS");

  private static final String DIRECTORY = "/etc/setkeeper-repository";

  /** The variables that name a file with keys, and all that are of no use without that file. */
  private static final Map<String, String> KEY_FILES =
      Map.of(
          "AWS_SHARED_CREDENTIALS_FILE", "AWS_(SHARED_CREDENTIALS_FILE|PROFILE)",
          "GOOGLE_APPLICATION_CREDENTIALS", "GOOGLE_APPLICATION_CREDENTIALS");

  private static final String KEYS =
      "AWS_(ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN)|RESTIC_AWS_.*"
          + "|AZURE_(ACCOUNT_(KEY|SAS)|CLIENT_SECRET)|GOOGLE_(APPLICATION_CREDENTIALS|ACCESS_TOKEN)"
          + "|B2_ACCOUNT_.*|RESTIC_REST_.*|(OS|ST)_.*(PASSWORD|KEY|SECRET|TOKEN)";

  /** The way to an ordinary repository. */
  public RepositorySecret(Map<String, String> variables, Map<String, String> files) {
    this(variables, files, Optional.empty());
  }

  /** What the pods need to read a repository as this command does. */
  public static RepositorySecret of(
      DirectRepositoryReader repository,
      RepositoryAddress address,
      boolean isLocal,
      StoredChoice choice) {
    return new RepositorySecret(
        repository.variablesFor(address, isLocal),
        repository.filesFor(address, isLocal),
        choice.receivedBefore());
  }

  /** The same with only the address and the keys, which needs no password. */
  public static RepositorySecret keysIn(Environment environment, RepositoryAddress address) {
    Map<String, String> variables = new TreeMap<>(environment.variables());
    variables
        .keySet()
        .removeIf(it -> !isKey(it) || !address.uses(it, false) || RepositoryAddress.namesFile(it));
    variables.put(RepositoryVariables.ADDRESS, address.text());
    return new RepositorySecret(variables, Map.of());
  }

  String address() {
    return variables.getOrDefault(RepositoryVariables.ADDRESS, "");
  }

  static boolean hasPassword(String address) {
    return !new RepositoryAddress(address).toString().equals(address);
  }

  /** Whether the keys are of a kind that is valid only for a limited time. */
  public boolean expires() {
    return EXPIRING.stream().anyMatch(it -> !variables.getOrDefault(it, "").isBlank());
  }

  /**
   * The same with empty keys, so that restic uses the pod's cloud identity. The pods still refer to
   * them, so {@link StorageKeyRenewal} can fill them in.
   */
  RepositorySecret withEmptyKeys() {
    Map<String, String> empty = new TreeMap<>(variables);
    empty.replaceAll((name, value) -> isKey(name) ? "" : value);
    return new RepositorySecret(empty, withoutKeys().files(), receivedBefore);
  }

  /** The entries of the Secret that have keys, in each form in which a pod may read them. */
  Map<String, String> keyEntries() {
    Map<String, String> entries = new TreeMap<>(variables);
    entries.putAll(files);
    entries.keySet().removeIf(it -> !isKey(it));
    if (entries.containsKey(AWS_KEYS.getFirst())) {
      entries.put(AWS_FILE, awsProfile());
    }
    return entries;
  }

  private String awsProfile() {
    return AWS_KEYS.stream()
        .map(it -> it.toLowerCase(Locale.ROOT) + " = " + variables.getOrDefault(it, "") + "\n")
        .collect(Collectors.joining("", "[default]\n", ""));
  }

  /** Whether a container's cloud identity is one for this kind of storage. */
  boolean isOpenedByIdentityOf(Container backup) {
    return BackupIdentity.storage(backup).filter(address()::startsWith).isPresent();
  }

  /** The values of the storage's keys. */
  public List<String> keys() {
    return Stream.of(variables, files)
        .flatMap(it -> it.entrySet().stream())
        .filter(it -> isKey(it.getKey()) && !it.getValue().isBlank())
        .map(it -> it.getValue().strip())
        .toList();
  }

  /** Whether a variable has a key of the storage. */
  static boolean isKey(String variable) {
    return variable.matches(KEYS);
  }

  /** The same without what restic would prefer to a cloud identity. */
  public RepositorySecret withoutKeys() {
    Map<String, String> keptVariables = new TreeMap<>(variables);
    Map<String, String> keptFiles = new TreeMap<>(files);
    keptVariables.keySet().removeIf(it -> it.matches(KEYS));
    keptFiles.keySet().removeIf(it -> it.matches(KEYS));
    return new RepositorySecret(keptVariables, keptFiles, receivedBefore);
  }

  /**
   * Gives the container this Secret in place of the original's. The references are optional, so the
   * pods still start when it is deleted after the restore.
   *
   * @param sidecar shares the variables and files for authentication and TLS with the container
   * @return the Secret's name
   */
  String giveTo(
      ObjectNode container,
      Container sidecar,
      String name,
      PodEntries pod,
      SecretsAndConfigMaps contents) {
    // An earlier restore into the same namespace may have left one with other credentials.
    Entry secret = unusedSecret(name + SUFFIX, contents);
    PodEditor.env(container)
        .removeIf(it -> !PodEntries.ofVariable(it).stream().allMatch(contents::has));
    dropLostFiles(container, pod, contents);
    useIn(container, List.of(sidecar), secret, pod, contents);
    return secret.object();
  }

  /** Makes the Secret, and lets the container read no repository but this one. */
  void useIn(
      ObjectNode container,
      List<Container> sidecars,
      Entry secret,
      PodEntries pod,
      SecretsAndConfigMaps contents) {
    ArrayNode sources = container.putArray("envFrom");
    sidecars.stream().limit(1).forEach(it -> sources.addAll(Fields.objects(it.tree(), "envFrom")));
    PodEditor.NamedList env = PodEditor.env(container);
    env.remove(
        it -> it.startsWith("RESTIC_") || variables.containsKey(it) || files.containsKey(it));
    Set<String> asVariables = new TreeSet<>(variables.keySet());
    Set<String> asFiles = new TreeSet<>(files.keySet());
    if (variables.containsKey(AWS_TOKEN)) {
      // A running restic sees renewed keys only in a file, and would prefer variables to that.
      env.remove(it -> it.equals(AWS_FILE) || it.equals("AWS_PROFILE"));
      asVariables.removeIf(
          it -> AWS_KEYS.contains(it) || it.equals(AWS_FILE) || it.equals("AWS_PROFILE"));
      asFiles.add(AWS_FILE);
      contents.offer(secret.with(AWS_FILE), awsProfile());
    } else if (variables.containsKey(AWS_KEYS.getFirst())) {
      env.remove(AWS_TOKEN::equals);
      asVariables.add(AWS_TOKEN); // renewed keys may have one
    }
    variables.forEach((key, value) -> contents.offer(secret.with(key), value));
    files.forEach((key, content) -> contents.offer(secret.with(key), content));
    for (String key : asVariables) {
      ObjectNode variable = PodEditor.secretVariable(key, secret.object(), key);
      Json.with(variable, "valueFrom", "secretKeyRef").put("optional", true);
      env.add(variable);
    }
    // A restore would fall back to the second repository, in which anything can be forged.
    receivedBefore.ifPresent(cutoff ->
        env.remove(it -> it.startsWith(RepositoryVariables.SECOND))
            .put(PodEditor.variable(Repository.RECEIVED_BEFORE, cutoff.toString())));
    mountFiles(container, pod, BackupContainer.RESTORE_FILES, secret, asFiles);
  }

  /** Mounts a file from a Secret for each of these variables. */
  static void mountFiles(
      ObjectNode container, PodEntries pod, String name, Entry secret, Set<String> variables) {
    if (variables.isEmpty()) {
      return;
    }
    ObjectNode volume = PodEditor.secretVolume(name, secret.object(), Optional.empty());
    ArrayNode items = Json.with(volume, "secret").put("optional", true).putArray("items");
    for (String key : new TreeSet<>(variables)) {
      items.addObject().put("key", key).put("path", key);
      PodEditor.env(container).add(PodEditor.variable(key, DIRECTORY + "/" + key));
    }
    pod.editor().volumes().put(volume);
    PodEditor.mounts(container)
        .removeIf(it -> Json.text(it, "mountPath").equals(DIRECTORY))
        .add(PodEditor.readOnlyMount(name, DIRECTORY));
  }

  static Entry unusedSecret(String name, SecretsAndConfigMaps contents) {
    Entry secret = new Entry(Kind.SECRET, name, "");
    for (int n = 2; contents.isGiven(secret); n++) {
      secret = new Entry(Kind.SECRET, name + "-" + n, "");
    }
    return secret;
  }

  /** A variable that names a lost file with keys would hide that the container has none. */
  static void dropLostFiles(ObjectNode container, PodEntries pod, SecretsAndConfigMaps contents) {
    Container backup = Container.of(container);
    Predicate<Entry> isLost = it -> it.kind() != Kind.PERSISTENT_VOLUME_CLAIM && !contents.has(it);
    List<ObjectNode> lost =
        backup.mounts().stream()
            .filter(it -> pod.ofVolume(Json.text(it, "name")).anyMatch(isLost))
            .toList();
    PodEditor.mounts(container).removeIf(lost::contains);
    KEY_FILES.forEach((variable, together) -> {
      String file = backup.variable(variable).orElse("");
      if (lost.stream().anyMatch(it -> file.startsWith(Json.text(it, "mountPath")))) {
        PodEditor.env(container).remove(it -> it.matches(together));
      }
    });
  }

  /** Only the names, because the values are secrets. */
  @Override
  public String toString() {
    return "RepositorySecret" + variables.keySet() + files.keySet();
  }
}
