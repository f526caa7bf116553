package io.setkeeper.restore.repository;

import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SidecarContract;
import io.setkeeper.manifests.users.UserObjects;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.restore.common.Original;
import io.setkeeper.restore.common.RestoreReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The key file, certificates and password of a temporary set, in place of the original's. Used for
 * one set or sharded cluster, whose parts share them.
 *
 * <p>A Secret with one of these is not copied, because its other entries may be credentials too. It
 * is made again, with only the entries that the pods name. The restore gives the sidecar's user the
 * new password.
 */
public final class NewCredentials {
  private static final Pattern PASSWORD = Pattern.compile("(?i).*MONGO.*PASS(WORD)?");
  private static final String VARIABLE = "[A-Z][A-Z0-9_]*";

  private final String password = RandomSecrets.password();
  private final SecretsAndConfigMaps old;
  private final Set<Entry> replaced;
  private final SecretsAndConfigMaps contents;
  private final List<String> hosts;
  private final Instant now;

  /**
   * Finds the credentials of all parts.
   *
   * @param hosts the names for the certificate
   */
  public NewCredentials(List<Original> parts, List<String> hosts, Instant now) {
    List<Manifest> objects = parts.stream().flatMap(it -> it.around().stream()).toList();
    this.hosts = hosts;
    this.now = now;
    this.old = SecretsAndConfigMaps.of(objects);
    this.replaced =
        parts.stream().flatMap(this::credentials).map(Entry::whole).collect(Collectors.toSet());
    this.contents = SecretsAndConfigMaps.of(objects.stream().filter(this::isKept).toList());
  }

  private boolean isKept(Manifest object) {
    return !replaced.contains(new Entry(object.ref().type(), object.ref().name(), ""));
  }

  private Stream<Entry> credentials(Original part) {
    PodTemplate template = part.template();
    PodEntries pod = new PodEntries(template.spec().asObject());
    List<Entry> found = new ArrayList<>();
    files(template).forEach(it -> pod.ofFile(it.container(), it.path()).ifPresent(found::add));
    for (Container container : template.allContainers()) {
      container.env().stream()
          .filter(it -> isPassword(Json.text(it, "name")))
          .forEach(it -> PodEntries.ofVariable(it).ifPresent(found::add));
      PodEntries.allSources(container.tree()).stream()
          .filter(it -> old.values(it).keySet().stream().anyMatch(NewCredentials::isPassword))
          .forEach(found::add);
    }
    ActiveTlsSecret.of(template).ifPresent(it -> found.add(new Entry(Kind.SECRET, it.name(), "")));
    part.around().stream()
        .filter(it -> it.ref().type() == Kind.SECRET)
        .filter(it -> Json.text(it.object(), "type").equals(UserObjects.CONNECTION_TYPE))
        .forEach(it -> found.add(new Entry(Kind.SECRET, it.ref().name(), "")));
    return found.stream();
  }

  private static boolean isPassword(String variable) {
    return PASSWORD.matcher(variable).matches();
  }

  private List<AccessFile> files(PodTemplate template) {
    return Stream.concat(
            AccessFile.of(template.server().orElseThrow()),
            template.clients().stream().flatMap(it -> AccessFile.of(it, old.variables(it.tree()))))
        .toList();
  }

  /**
   * A part with the new credentials. It lacks the containers that need the original's, such as an
   * exporter.
   *
   * @throws BlockedException if its pods would keep the original's key file or certificate
   */
  public Original giveTo(Original part) {
    ObjectNode statefulSet = part.statefulSet().deepCopy();
    PodTemplate template = new Original(part.set(), statefulSet, part.around()).template();
    PodEntries pod = new PodEntries(PodEditor.of(statefulSet).spec());
    List<AccessFile> files = files(template);
    AccessFile.of(template.server().orElseThrow()).forEach(it -> checkReplaced(it, pod, part));

    KeyGenerator generator = new KeyGenerator(pod, contents, files);
    var _ = generator.fillKey();
    var _ = generator.fillTls(Original.owner(statefulSet), now, hosts, subject(template));
    leaveOutOtherClients(template, pod);
    pod.containers().forEach(this::fillVariables);
    generator.entries().forEach(it -> fill(it, false));
    for (Container client : template.clients()) {
      // A variable may name a file, such as the repository's CA.
      old.variables(client.tree()).values().stream()
          .filter(it -> it.startsWith("/"))
          .forEach(path -> pod.ofFile(client, path).ifPresent(it -> fill(it, false)));
    }
    PodEntries.required(pod.pod()).filter(this::isMissing).forEach(this::carryOver);

    Stream<Manifest> made =
        contents.made().stream()
            .map(it -> Original.manifest(Kind.named(Meta.kind(it)).orElseThrow(), it))
            .filter(it -> pod.refersTo(it.ref().type().kind(), it.ref().name()));
    List<Manifest> around =
        Stream.concat(part.around().stream().filter(it -> isKept(it) && isNeeded(it, pod)), made)
            .toList();
    return new Original(part.set(), statefulSet, around, part.credentials());
  }

  private static boolean isNeeded(Manifest object, PodEntries pod) {
    return object.ref().type() != Kind.SECRET
        || pod.refersTo(Kind.SECRET.kind(), object.ref().name());
  }

  /** An init container may join the certificate and its key. See {@link KeyGenerator#fillTls}. */
  private void checkReplaced(AccessFile file, PodEntries pod, Original part) {
    boolean isJoined = replaced.stream().anyMatch(it -> old.has(it.with(CertificateSecrets.KEY)));
    boolean isSecret =
        file.use() == AccessFile.Use.KEY_FILE || (file.use() == AccessFile.Use.MEMBER && !isJoined);
    if (isSecret && pod.ofFile(file.container(), file.path()).isEmpty()) {
      throw new BlockedException(RestoreReason.SHARED_KEY.with(part.set().name(), file.path()));
    }
  }

  /** The subject of the sidecar's certificate, if it authenticates with that. */
  private Optional<String> subject(PodTemplate template) {
    return template.clients().stream()
        .map(it -> old.variables(it.tree()))
        .filter(CredentialsGenerator::isByCertificate)
        .flatMap(it -> CredentialsGenerator.first(it, CredentialsGenerator.USER).stream())
        .findFirst();
  }

  private void leaveOutOtherClients(PodTemplate template, PodEntries pod) {
    List<String> needed =
        Stream.concat(
                Stream.of(template.server().orElseThrow().container()), template.clients().stream())
            .map(Container::name)
            .toList();
    new PodEditor.NamedList(pod.pod(), "containers")
        .removeIf(it ->
            !needed.contains(Json.text(it, "name"))
                && pod.neededBy(it).stream().map(Entry::whole).anyMatch(replaced::contains));
    pod.editor()
        .removeUnmountedVolumes(
            it -> pod.ofVolume(it).anyMatch(entry -> entry.kind() == Kind.SECRET));
  }

  private void fillVariables(ObjectNode container) {
    for (ObjectNode variable : Container.of(container).env()) {
      boolean isPassword = isPassword(Json.text(variable, "name"));
      if (isPassword && Json.text(variable, "value").matches("(?s)(?!\\$\\().+")) {
        variable.put("value", password);
      }
      PodEntries.ofVariable(variable).ifPresent(it -> fill(it, isPassword));
    }
    for (Entry source : PodEntries.allSources(container)) {
      old.values(source).keySet().stream()
          .filter(it -> it.matches(VARIABLE))
          .forEach(it -> fill(source.with(it), isPassword(it)));
    }
  }

  private void fill(Entry entry, boolean isPassword) {
    if (isMissing(entry) && old.has(entry)) {
      if (isPassword) {
        contents.offer(entry, password);
      } else {
        carryOver(entry);
      }
    }
  }

  private boolean isMissing(Entry entry) {
    return replaced.contains(entry.whole()) && (entry.key().isEmpty() || !contents.has(entry));
  }

  /** A ConfigMap keeps all its other files. A Secret keeps only an entry that a pod names. */
  private void carryOver(Entry entry) {
    contents.offer(entry.whole(), "");
    old.values(entry)
        .forEach((key, value) -> {
          if (entry.kind() == Kind.CONFIG_MAP || key.equals(entry.key())) {
            contents.offer(entry.with(key), value.contains("PRIVATE KEY") ? "" : value);
          }
        });
  }

  /**
   * Authentication and TLS as a temporary set's restoring container has them.
   *
   * @param sources the objects in the set's namespace
   * @param directory gets the files
   */
  public static MongodAccess access(
      JsonNode statefulSet,
      Container restoring,
      ContainerVariables.Sources sources,
      PrivateDirectory directory) {
    PodEntries pod = new PodEntries(PodEditor.ofCopy(statefulSet).spec());
    Map<String, String> variables =
        new HashMap<>(
            ContainerVariables.of(restoring.tree(), sources)
                .values(Map.of(), _ -> Optional.empty()));
    variables.keySet().retainAll(SidecarContract.ACCESS);
    for (AccessFile file : AccessFile.of(restoring, variables).toList()) {
      variables.remove(file.name());
      pod.ofFile(restoring, file.path())
          .filter(_ -> file.isForTls() && file.use() != AccessFile.Use.REVOKED)
          .flatMap(it -> it.value(sources))
          .ifPresent(it -> variables.put(file.name(), directory.write(file.name(), it).toString()));
    }
    // A sidecar may rely on the system's CAs, and none of them has issued the new certificate.
    if (!variables.containsKey("MONGO_TLS_CA")) {
      variables.put("MONGO_SSL_ALLOW_INVALID_CERTIFICATES", "true");
    }
    return Access.of(new Environment(variables));
  }
}
