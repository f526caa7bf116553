package io.setkeeper.remote.cluster;

import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.manifests.model.ContainerVariables;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.settings.AccessSettings;
import java.util.Map;
import java.util.Optional;

/**
 * The credentials that a set has in its Secrets.
 *
 * @param user the sidecar's user
 * @param key the members' own credentials, with the key of their key file
 */
public record SetCredentials(Optional<Credentials> user, Optional<Credentials> key) {
  private static final SetCredentials NONE = new SetCredentials(Optional.empty(), Optional.empty());

  /** Reads the credentials of a set. */
  public static SetCredentials of(Kube kube, MongoSet set) {
    return kube.find(set.ref())
        .map(found ->
            of(
                MongoSet.template(kube, found),
                (kind, name) -> kube.find(Ref.to(kind, set.namespace(), name))))
        .orElse(NONE);
  }

  /** Finds the credentials of a pod template in the Secrets and ConfigMaps of its namespace. */
  public static SetCredentials of(PodTemplate template, ContainerVariables.Sources sources) {
    return new SetCredentials(
        template.sidecars().stream().findFirst().flatMap(sidecar -> userOf(sidecar, sources)),
        template.member().flatMap(mongod -> keyOf(template, mongod, sources)));
  }

  /** The user, or else the key. */
  public Optional<Credentials> preferred() {
    return user.or(() -> key);
  }

  /** The user and password in a container's variables. */
  public static Optional<Credentials> userOf(
      Container sidecar, ContainerVariables.Sources sources) {
    return AccessSettings.credentials(
            ContainerVariables.of(sidecar.tree(), sources).values(Map.of(), _ -> Optional.empty()))
        .filter(credentials -> !credentials.isCertificate());
  }

  private static Optional<Credentials> keyOf(
      PodTemplate template, MongodSpec mongod, ContainerVariables.Sources sources) {
    return fileOf(template, mongod, sources, "--keyFile")
        .filter(_ -> !mongod.value("--clusterAuthMode").equals(Optional.of("x509")))
        .flatMap(text -> MemberKeys.parse(text).keys().stream().findFirst())
        .map(Credentials::ofMembers);
  }

  /** The text of the file that an option of mongod names, if it is from a Secret. */
  static Optional<String> fileOf(
      PodTemplate template,
      MongodSpec mongod,
      ContainerVariables.Sources sources,
      String... flags) {
    return mongod
        .value(flags)
        .flatMap(path -> SecretEntry.ofFile(template.spec(), mongod.container(), path))
        .map(entry ->
            ActiveTlsSecret.of(template)
                .map(active -> active.resolve(entry, it -> !text(it, sources).orElse("").isEmpty()))
                .orElse(entry))
        .flatMap(entry -> text(entry, sources));
  }

  private static Optional<String> text(SecretEntry entry, ContainerVariables.Sources sources) {
    return ContainerVariables.data(
            new ContainerVariables.Source(Kind.SECRET, entry.secret(), false), sources)
        .map(data -> data.getOrDefault(entry.key(), ""));
  }
}
