package io.setkeeper.restore.repository;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.network.Ipv6Options;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.ShellWord;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.restore.common.LeakedCredentials;
import io.setkeeper.restore.common.LeakedCredentials.Part;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The builder of all that the pods of a lost replica set need. It reads and creates nothing. Used
 * once.
 */
public final class SetRebuilder {
  private final LostSet lost;
  private final Options options;
  private final ObjectNode statefulSet;
  private final String name;
  private final String owner;
  private final PodEntries pod;
  private final SecretsAndConfigMaps contents;
  private final SandboxPodAdapter sandbox;

  /**
   * What the user's command adds.
   *
   * @param isLocal whether the set is restored into a sandbox
   * @param ipv6 whether the pods' first or only address is IPv6
   * @param caller the command's variables, which may have credentials
   * @param hosts the names of a restored set's members, for a certificate
   * @param hasOwnIdentity whether the user has prepared a ServiceAccount that opens the repository
   */
  public record Options(
      boolean isLocal,
      boolean ipv6,
      Overrides differences,
      RepositorySecret repository,
      Environment caller,
      Function<MongoSet, List<String>> hosts,
      Instant now,
      RestoreRequest.BackupMode backups,
      boolean hasOwnIdentity) {
    /** The options for pods with the original's ServiceAccount. */
    public Options(
        boolean isLocal,
        boolean ipv6,
        Overrides differences,
        RepositorySecret repository,
        Environment caller,
        Function<MongoSet, List<String>> hosts,
        Instant now,
        RestoreRequest.BackupMode backups) {
      this(isLocal, ipv6, differences, repository, caller, hosts, now, backups, false);
    }
  }

  /** The sets of a cluster share their contents, which are named after that owner. */
  SetRebuilder(LostSet lost, Options options, SecretsAndConfigMaps contents, String owner) {
    this.owner = owner;
    this.lost = lost;
    this.options = options;
    this.statefulSet = lost.statefulSet().deepCopy();
    this.name = Json.name(statefulSet);
    this.pod = new PodEntries(PodEditor.of(statefulSet).spec());
    this.contents = contents;
    this.sandbox = new SandboxPodAdapter(owner, pod, contents);
  }

  /**
   * Makes the objects.
   *
   * @throws CommandException if the pods need something that can't be made, with its name
   */
  RebuiltSet build() {
    Container sidecar =
        template().sidecars().stream().findFirst().orElseThrow(() -> unfit("has no sidecar"));
    Optional<Entry> config = fillConfigFile();
    Optional<Entry> password =
        new CredentialsGenerator(lost.variables(), options.caller().variables())
            .fill(sidecar, contents);
    Map<String, String> variables = contents.variables(sidecar.tree());
    List<AccessFile> files =
        Stream.concat(AccessFile.of(member()), AccessFile.of(sidecar, variables)).toList();
    List<String> leftOut = new ArrayList<>();
    if (options.isLocal()) {
      sandbox.mountAsVolume(files);
      config.ifPresent(
          it -> sandbox.mountAsVolume(member().container(), configPath().orElse(""), it));
    }
    KeyGenerator made = new KeyGenerator(pod, contents, files);
    List<Part> replaced = new ArrayList<>();
    if (made.fillKey()) {
      replaced.add(Part.KEY_FILE);
    }
    password.ifPresent(_ -> replaced.add(Part.SIDECAR_PASSWORD));
    Optional<String> subject =
        CredentialsGenerator.first(variables, CredentialsGenerator.USER)
            .filter(_ -> CredentialsGenerator.isByCertificate(variables));
    Optional<Entry> authority =
        made.fillTls(owner, options.now(), options.hosts().apply(set()), subject);
    authority.ifPresent(_ -> replaced.add(Part.CA));
    List<Entry> needed = new ArrayList<>(made.entries());
    config.ifPresent(needed::add);
    if (options.isLocal()) {
      leftOut.addAll(sandbox.reduceTo(member().container(), sidecar));
    }
    ObjectNode restoring = backupContainer();
    // No credential of an isolated repository may stay, and the intruder knows the old repository.
    boolean isIsolated = options.repository().receivedBefore().isPresent();
    Optional<ObjectNode> backup =
        Optional.of(restoring.deepCopy())
            .filter(_ -> options.backups() != RestoreRequest.BackupMode.OFF && !isIsolated);
    Optional<String> storedKeys =
        backup.flatMap(it -> new BackupAccess(it, owner, pod, contents).restore(sidecar, options));
    String credentials = options.repository().giveTo(restoring, sidecar, name, pod, contents);
    options.differences().applyTo(statefulSet, options.isLocal());
    if (options.ipv6()) {
      listenWithIpv6();
    }
    leftOut.addAll(leaveOutUnprovided());
    pod.editor()
        .removeUnmountedVolumes(volume ->
            backup.stream()
                .flatMap(it -> Container.of(it).volumeNames())
                .noneMatch(volume::equals));
    pod.containers().forEach(container -> needed.addAll(pod.neededBy(container)));
    checkAvailable(needed);
    Map<String, String> variablesForAuth = new HashMap<>(variables);
    variablesForAuth.keySet().retainAll(SidecarContract.ACCESS);
    files.forEach(file -> variablesForAuth.remove(file.name()));
    RebuiltObjects objects = new RebuiltObjects(lost, statefulSet, contents);
    if (options.isLocal()) {
      objects.undeclareLost();
    }
    List<Manifest> around = objects.around(backup);
    return new RebuiltSet(
        new Original(
            set(), statefulSet, around, Optional.of(credentials), objects.related(around), backup),
        new RebuiltSet.Notes(
            leftOut,
            inSecret(password),
            inSecret(authority),
            objects.lostUsers(),
            storedKeys,
            objects.generatesPolicy(),
            replaced,
            Optional.of(leaked(replaced, objects.lostUsers())).filter(_ -> isIsolated)),
        variablesForAuth,
        made.textsOf(sidecar));
  }

  /** The user's manifests will also need the Secrets with the backup container's files. */
  private LeakedCredentials leaked(List<Part> replaced, List<String> users) {
    if (options.backups() == RestoreRequest.BackupMode.OFF) {
      return new LeakedCredentials(replaced, users, List.of(), List.of());
    }
    LeakedCredentials old = LeakedCredentials.of(lost.statefulSet());
    PodTemplate template = PodTemplate.of(lost.statefulSet());
    Container backup = template.backup().orElseThrow();
    List<String> secrets = new ArrayList<>(old.backupSecrets());
    for (String variable : PodEditor.env(backup.tree()).names()) {
      backup
          .variable(variable)
          .filter(_ -> variable.matches("\\w+"))
          .flatMap(path -> SecretEntry.ofFile(template.spec(), backup, path))
          .filter(it -> !pod.refersTo(Kind.SECRET.kind(), it.secret()))
          .ifPresent(it ->
              secrets.add(
                  "%s --from-file=%s=\"${NEW_%s:?}\""
                      .formatted(ShellWord.of(it.secret()), ShellWord.of(it.key()), variable)));
    }
    return new LeakedCredentials(replaced, users, secrets, old.inManifests());
  }

  /** The lost cluster may have had only IPv4. */
  private void listenWithIpv6() {
    ObjectNode container = (ObjectNode) member().container().tree();
    new Ipv6Options(member())
        .edited(template())
        .ifPresent(edited -> container.setAll((ObjectNode) edited));
  }

  private PodTemplate template() {
    return new PodTemplate(pod.pod(), contents.configMaps());
  }

  private MongodSpec member() {
    return template().member().orElseThrow(() -> unfit("has no mongod --replSet"));
  }

  private MongoSet set() {
    return MongoSet.of(statefulSet, template()).orElseThrow(() -> unfit("has no mongod --replSet"));
  }

  private CommandException unfit(String what) {
    return new CommandException(
        "statefulset/%s %s".formatted(name, what),
        "Name manifests that have one: -f FILE|DIR; setkeeper modernize --backup REPOSITORY writes"
            + " them");
  }

  private Optional<String> configPath() {
    return member().value("--config");
  }

  /** Makes mongod's config file if it is lost, and returns its entry as far as that is known. */
  private Optional<Entry> fillConfigFile() {
    Optional<Entry> entry =
        member().options().stream()
            .map(MongodOption::origin)
            .flatMap(it -> it instanceof Origin.ConfigFile file ? Stream.of(file) : Stream.empty())
            .map(file -> new Entry(Kind.CONFIG_MAP, file.configMap(), file.key()))
            .findFirst()
            .or(() -> configPath().flatMap(path -> pod.ofFile(member().container(), path)));
    if (entry.isEmpty() && configPath().isPresent() && options.isLocal()) {
      entry = Optional.of(new Entry(Kind.CONFIG_MAP, name + "-mongod", "mongod.conf"));
      sandbox.mountAsVolume(member().container(), configPath().get(), entry.get());
    }
    entry
        .filter(it -> it.kind() == Kind.CONFIG_MAP && !lost.mongodOptions().isEmpty())
        .ifPresent(it -> contents.offer(it, lost.configFile(member())));
    return entry;
  }

  /** A sandbox has the program itself. On a cluster, the pod must bring it. */
  private ObjectNode backupContainer() {
    if (options.isLocal()) {
      var _ =
          BackupContainer.addForSandbox(
              statefulSet, Json.namespace(statefulSet), contents.configMaps(), Map.of());
    }
    return BackupContainer.in(statefulSet)
        .filter(container -> options.isLocal() || !container.path("command").isEmpty())
        .orElseThrow(() -> unfit("has no backup container that can run on Kubernetes"));
  }

  /** Leaves out the containers that no member needs and that can't start, such as an exporter. */
  private List<String> leaveOutUnprovided() {
    JsonNode mongod = member().container().tree();
    List<String> names =
        template().containers().stream()
            .filter(it -> !it.tree().equals(mongod) && !it.isSidecar() && !it.isBackup())
            .filter(it -> !pod.neededBy(it.tree()).stream().allMatch(contents::has))
            .map(Container::name)
            .toList();
    pod.editor().containers().remove(names::contains);
    return names;
  }

  private void checkAvailable(List<Entry> needed) {
    List<String> lacking =
        needed.stream()
            .filter(entry -> !contents.has(entry))
            .map(entry -> contents.has(entry.whole()) ? entry : entry.whole())
            .map(Entry::toString)
            .distinct()
            .toList();
    if (!lacking.isEmpty()) {
      throw new CommandException(
          "The pods of statefulset/%s need objects that are not stored in the repository: %s"
              .formatted(name, String.join(", ", lacking)),
          "Name files with these objects: -f FILE|DIR");
    }
  }

  private static Optional<SecretEntry> inSecret(Optional<Entry> entry) {
    return entry
        .filter(it -> it.kind() == Kind.SECRET)
        .map(it -> new SecretEntry(it.object(), it.key()));
  }
}
