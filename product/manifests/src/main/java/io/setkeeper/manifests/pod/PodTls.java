package io.setkeeper.manifests.pod;

import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.plan.TlsUse;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ActiveTlsSecret;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.template.SecretEntry;
import io.setkeeper.manifests.template.SidecarContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * TLS in a pod: the server's options, the certificate's volume, and the variables of the sidecar
 * and the backup process. Names and order are the chart's, as in {@link PodAuthentication}.
 *
 * @param secret the Secret with the server's files; empty if it has none, or has them from
 *     elsewhere
 * @param anyClient whether clients need no certificate
 */
public record PodTls(TlsUse use, Optional<TlsSecret> secret, boolean anyClient) {
  public static final String VOLUME = "tls";
  public static final String SERVER_DIRECTORY = "/etc/mongod/tls";
  public static final String CLIENT_DIRECTORY = "/etc/setkeeper/tls";

  private static final String ANY_CLIENT = "--tlsAllowConnectionsWithoutCertificates";
  private static final Set<String> MODE =
      Set.of("--tlsMode", "--sslMode", "--tlsOnNormalPorts", "--sslOnNormalPorts");
  private static final Set<String> FILES =
      Set.of("--tlsCertificateKeyFile", "--sslPEMKeyFile", "--tlsCAFile", "--sslCAFile");
  private static final Set<String> PRECEDING_OPTIONS =
      Set.of("--bind_ip", "--bind_ip_all", "--keyFile", "--transitionToAuth");

  /** Reads it from a pod or a template. A router has no sidecar that could differ from it. */
  public static PodTls of(PodTemplate pod) {
    Optional<MongodSpec> server = pod.server();
    TlsMode mode = server.map(MongodSpec::tlsMode).orElse(TlsMode.DISABLED);
    boolean sidecars =
        pod.sidecars().stream()
            .findFirst()
            .map(PodTls::isEnabled)
            .orElseGet(() -> pod.member().isEmpty() && mode.connectsWithTls());
    return new PodTls(
        new TlsUse(mode, sidecars),
        server.flatMap(it -> secretOf(pod, it)),
        server
            .filter(it -> it.has(ANY_CLIENT, "--sslAllowConnectionsWithoutCertificates"))
            .isPresent());
  }

  private static boolean isEnabled(Container client) {
    return client.variable(SidecarContract.TLS_ENABLED).filter("true"::equals).isPresent();
  }

  private static Optional<TlsSecret> secretOf(PodTemplate pod, MongodSpec server) {
    Optional<SecretEntry> ca =
        server.value("--tlsCAFile", "--sslCAFile").flatMap(path -> entry(pod, server, path));
    return server
        .value("--tlsCertificateKeyFile", "--sslPEMKeyFile")
        .flatMap(path -> entry(pod, server, path))
        .filter(it -> ca.isPresent() && ca.get().secret().equals(it.secret()))
        .map(it -> new TlsSecret(it.secret(), it.key(), ca.orElseThrow().key()));
  }

  private static Optional<SecretEntry> entry(PodTemplate pod, MongodSpec server, String path) {
    return pod.mount(server.container(), path)
        .flatMap(
            it -> wholeSecret(it.volume()).map(name -> new SecretEntry(name, it.inVolume(path))));
  }

  /** The Secret of a volume that has each of its keys as a file of the same name. */
  private static Optional<String> wholeSecret(JsonNode volume) {
    return Fields.optional(volume, "secret", "secretName")
        .filter(_ -> !Json.has(volume, "secret", "items"))
        .or(() -> ActiveTlsSecret.ofVolume(volume).map(ActiveTlsSecret::issued));
  }

  /** Whether all containers mount the whole of a Secret, so that they see the same changes. */
  public static boolean mountsWhole(PodTemplate pod, String secret) {
    return pod.allContainers().stream()
        .flatMap(it -> it.mounts().stream())
        .allMatch(mount ->
            pod.volume(Json.text(mount, "name")).stream()
                .filter(volume -> new PodReferences(volume).contains("Secret", secret))
                .allMatch(
                    volume -> wholeSecret(volume).isPresent() && !Json.has(mount, "subPath")));
  }

  /**
   * Adds the {@link ActiveTlsSecret} to each volume with the server's Secret, if {@link
   * #mountsWhole}.
   */
  public static void mountActiveSecret(PodEditor editor) {
    PodTemplate pod = editor.pod();
    ActiveTlsSecret active = new ActiveTlsSecret(of(pod).secret().orElseThrow().name());
    for (ObjectNode volume : pod.volumes()) {
      if (Json.text(volume, "secret", "secretName").equals(active.issued())) {
        ObjectNode source = volume.remove("secret").asObject();
        volume
            .putObject("projected")
            .set("sources", active.sources())
            .setAll(source.retain("defaultMode"));
      }
    }
  }

  /** Whether the server's options can be written in the StatefulSet. */
  public boolean canEdit(PodTemplate pod) {
    return setOptions(PodEditor.ofCopy(pod), of(pod));
  }

  /** The patch of a template, if {@link #canEdit}; empty if there is nothing to change. */
  public Optional<ObjectNode> patch(PodTemplate pod) {
    PodEditor editor = PodEditor.ofCopy(pod);
    if (pod.member().isPresent() ? !pod.sidecars().isEmpty() : pod.router().isPresent()) {
      applyTo(editor);
    }
    return Optional.of(editor.patch()).filter(it -> !it.path("spec").isEmpty());
  }

  /** Applies it to a pod, if {@link #canEdit}. Without a Secret, the pod keeps its files. */
  public void applyTo(PodEditor editor) {
    PodTemplate pod = editor.pod();
    PodTls before = of(pod);
    if (!setOptions(editor, before)) {
      throw new IllegalArgumentException("the server's options can't be edited");
    }
    boolean needsVolume = setMount(pod, pod.server().orElseThrow().container(), SERVER_DIRECTORY);
    for (Container client : pod.clients()) {
      if (!(use.sidecars() && isEnabled(client) && before.secret.equals(secret))) {
        setVariables(client, directory(pod, client).orElse(CLIENT_DIRECTORY));
      }
      needsVolume |= setMount(pod, client, CLIENT_DIRECTORY);
    }
    if (use.mode() == TlsMode.DISABLED) {
      editor.removeUnmountedVolumes(VOLUME::equals);
    } else if (needsVolume) {
      // mongod and the sidecar run as different users.
      ObjectNode volume =
          PodEditor.secretVolume(VOLUME, secret.orElseThrow().name(), Optional.of(0444));
      boolean hasActive =
          pod.volume(VOLUME)
              .flatMap(ActiveTlsSecret::ofVolume)
              .map(ActiveTlsSecret::issued)
              .equals(secret.map(TlsSecret::name));
      if (!hasActive && !pod.volumes().contains(volume)) {
        editor.volumes().remove(VOLUME::equals).addBefore(BackupContainer.PROGRAM::equals, volume);
      }
    }
  }

  /** The server's options for files in this directory, each as its words. */
  public List<List<String>> options(String directory) {
    List<List<String>> options = new ArrayList<>();
    options.add(List.of("--tlsMode", use.mode().toString()));
    if (secret.isPresent()) {
      options.add(List.of("--tlsCertificateKeyFile", directory + "/" + secret.get().certificate()));
      options.add(List.of("--tlsCAFile", directory + "/" + secret.get().ca()));
    }
    if (anyClient) {
      options.add(List.of(ANY_CLIENT));
    }
    return options;
  }

  /** Other TLS options stay. Disabling TLS removes them all, because mongod would refuse them. */
  private boolean setOptions(PodEditor editor, PodTls before) {
    MongodSpec server = editor.pod().server().orElseThrow();
    boolean hasMode = server.tlsMode() == use.mode();
    if (use.mode() == TlsMode.DISABLED) {
      return (hasMode && FILES.stream().noneMatch(server::has))
          || editor.replaceOptions(it -> it.matches("--(tls|ssl).*"), List.of(), PRECEDING_OPTIONS);
    }
    PodTls added = new PodTls(use, secret, anyClient && !before.anyClient);
    return (hasMode && !added.anyClient && secret.or(before::secret).equals(before.secret))
        || editor.replaceOptions(
            flag -> MODE.contains(flag) || (secret.isPresent() && FILES.contains(flag)),
            added.options(directory(editor.pod(), server.container()).orElse(SERVER_DIRECTORY)),
            PRECEDING_OPTIONS);
  }

  private void setVariables(Container client, String directory) {
    PodEditor.NamedList env = PodEditor.env(client.tree());
    env.remove(SidecarContract.TLS_ENABLED::contains).remove(SidecarContract.TLS_FILES::contains);
    if (use.sidecars() && secret.isPresent()) {
      env.addAfter(
          PodAuthentication.PRECEDING_VARIABLES,
          List.of(
              PodEditor.variable(SidecarContract.TLS_ENABLED.getFirst(), "true"),
              PodEditor.variable("MONGO_TLS_CA", directory + "/" + secret.get().ca()),
              PodEditor.variable("MONGO_TLS_CERT", directory + "/" + secret.get().certificate())));
    }
  }

  /** Adds or removes a container's mount. Returns whether it was added. */
  private boolean setMount(PodTemplate pod, Container container, String directory) {
    PodEditor.NamedList mounts = PodEditor.mounts(container.tree());
    if (use.mode() == TlsMode.DISABLED) {
      mounts.removeIf(
          it -> Set.of(SERVER_DIRECTORY, CLIENT_DIRECTORY).contains(Json.text(it, "mountPath")));
    } else if (secret.isPresent() && directory(pod, container).isEmpty()) {
      mounts.removeIf(it -> Json.text(it, "mountPath").equals(directory));
      mounts.addBefore(BackupContainer.PROGRAM::equals, PodEditor.readOnlyMount(VOLUME, directory));
      return true;
    }
    return false;
  }

  /** The directory in which a container has the Secret's files; empty if it has none yet. */
  private Optional<String> directory(PodTemplate pod, Container container) {
    Optional<String> name = secret.map(TlsSecret::name);
    return container.mounts().stream()
        .filter(it -> name.isPresent() && !Json.has(it, "subPath"))
        .filter(it -> pod.volume(Json.text(it, "name")).flatMap(PodTls::wholeSecret).equals(name))
        .map(it -> Json.text(it, "mountPath").replaceFirst("/$", ""))
        .findFirst();
  }
}
