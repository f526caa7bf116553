package io.setkeeper.manifests.sharding;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.ServiceAccountToken;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.template.MongodOption;
import io.setkeeper.manifests.template.MongodSpec;
import io.setkeeper.manifests.template.Origin;
import io.setkeeper.manifests.template.PodTemplate;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes that turn a copy of the model's pod into a router. Only the files for authentication
 * and TLS stay, with the init containers that prepare them.
 *
 * <p>A mongos opens no port until it reaches the config servers, so it has no liveness probe. After
 * SIGTERM it serves its clients for 15 more seconds.
 *
 * @param configDb the value of {@code --configdb}
 */
record RouterPod(ClusterParts parts, String configDb) {
  private static final int GRACE_SECONDS = 30;

  /** The annotations of a pod that name containers, ports or volumes which a router lacks. */
  private static final Pattern OF_MEMBERS =
      Pattern.compile(
          "prometheus\\.io/.*|container\\.apparmor\\..*|.*/default-(logs-)?container|.*-volumes");

  ObjectNode fill(ObjectNode part) {
    PodEditor editor = PodEditor.of(part);
    ObjectNode pod = editor.spec();
    MongodSpec mongod = parts.mongodIn(pod);
    List<MongodOption> options = RouterOptions.of(mongod);
    ObjectNode mongos = container(mongod, options);
    PodEditor.mounts(mongos).set(mounts(pod, mongod, options)).omitIfEmpty();
    editor.containers().set(List.of(mongos));
    keepWhatIsMounted(editor, Container.of(mongos));
    pod.put("terminationGracePeriodSeconds", GRACE_SECONDS)
        .put(ServiceAccountToken.AUTOMOUNT, false)
        .remove("readinessGates");
    Json.with(part, "spec").put("podManagementPolicy", "Parallel");
    ObjectNode metadata = Json.with(editor.template(), "metadata");
    ObjectNode annotations = Json.with(metadata, "annotations");
    if (annotations
        .remove(annotations.propertyNames().stream().filter(OF_MEMBERS.asMatchPredicate()).toList())
        .isEmpty()) {
      metadata.remove("annotations");
    }
    return part;
  }

  private ObjectNode container(MongodSpec mongod, List<MongodOption> options) {
    ObjectNode model = (ObjectNode) mongod.container().tree();
    ObjectNode mongos =
        Json.object().put("name", "mongos").put("image", mongod.container().image());
    // The entry point of the official image leaves the user root before it starts the program.
    boolean usesEntryPoint =
        mongod.usesEntryPoint() && KnownImages.isOfficial(mongod.container().image());
    ArrayNode words = mongos.putArray(usesEntryPoint ? "args" : "command");
    List.of(
            "mongos",
            "--configdb",
            configDb,
            "--port",
            Integer.toString(mongod.port()),
            "--bind_ip_all")
        .forEach(words::add);
    for (MongodOption option : options) {
      option.arguments().forEach(words::add);
      if (!option.known()) {
        if (!(option.origin() instanceof Origin.Item)) {
          throw parts.hiddenOptions("a script computes " + option.flag());
        }
        mongos.setAll(model.deepCopy().retain("env", "envFrom"));
      }
    }
    mongos.putArray("ports").addObject().put("name", "mongodb").put("containerPort", mongod.port());
    ObjectNode probe = mongos.putObject("readinessProbe");
    probe.putObject("tcpSocket").put("port", mongod.port());
    probe.put("periodSeconds", 2).put("timeoutSeconds", 5);
    mongos.setAll(
        model
            .deepCopy()
            .retain("imagePullPolicy", "securityContext", "resources", "terminationMessagePolicy"));
    mongod
        .container()
        .variable(MongodSpec.TUNABLES)
        .ifPresent(it -> PodEditor.env(mongos).put(PodEditor.variable(MongodSpec.TUNABLES, it)));
    // mongos ignores it. The commands build the routers' names from it.
    String domain = new StatefulSetObject(parts.model()).domain();
    PodEditor.env(mongos).add(PodEditor.variable("KUBERNETES_CLUSTER_DOMAIN", domain));
    SmallParts.capResources(mongos);
    return mongos;
  }

  /** The mounts with the files that the options name, and the one for the Unix socket. */
  private List<JsonNode> mounts(JsonNode pod, MongodSpec mongod, List<MongodOption> options) {
    Set<JsonNode> mounts = new LinkedHashSet<>();
    for (MongodOption option : options.stream().filter(it -> it.flag().endsWith("File")).toList()) {
      Optional<MongodSpec.Mount> mount =
          mongod.mount(pod, option.value()).filter(it -> !it.volume().isMissingNode());
      if (mount.isEmpty() || !mongod.mayFind(pod, option.value())) {
        throw parts.unusable(
            "a router would not have the file %s of %s".formatted(option.value(), option.flag()),
            "Mount it from a Secret, or let an init container copy it from there into an emptyDir");
      }
      mounts.add(mount.get().mount());
    }
    mongod
        .mount(pod, "/tmp")
        .filter(it -> it.volume().has("emptyDir"))
        .ifPresent(it -> mounts.add(it.mount()));
    return List.copyOf(mounts);
  }

  /** Keeps the init containers that fill a volume of the mongos, and the volumes of both. */
  private static void keepWhatIsMounted(PodEditor editor, Container mongos) {
    PodTemplate pod = editor.pod();
    // An init container may also prepare the data's PVC. It gets an emptyDir instead.
    Function<String, ObjectNode> volume = name -> pod.volume(name).orElse(PodEditor.emptyDir(name));
    List<String> filled =
        mongos.volumeNames().filter(name -> volume.apply(name).has("emptyDir")).toList();
    List<JsonNode> preparing =
        pod.initContainers().stream()
            .filter(it -> !it.isSidecar() && !it.isBackup())
            .filter(it -> it.volumeNames().anyMatch(filled::contains))
            .map(Container::tree)
            .toList();
    editor.initContainers().set(preparing).omitIfEmpty();
    Stream<String> mounted = pod.allContainers().stream().flatMap(Container::volumeNames);
    editor.volumes().set(mounted.distinct().map(volume).toList()).omitIfEmpty();
  }

  /**
   * The options of a mongod that its routers need too: those for authentication, TLS and the
   * network.
   */
  private static final class RouterOptions {
    private static final Pattern SHARED =
        Pattern.compile(
            "--(keyFile|clusterAuthMode|transitionToAuth|ipv6|networkMessageCompressors|(tls|ssl)\\w+)");
    private static final Pattern PARAMETER =
        Pattern.compile(
            "(authenticationMechanisms|enableLocalhostAuthBypass|(tls|openssl|ocsp)\\w+)=.*");
    private static final Pattern TLS_ENTRY = Pattern.compile("net\\.(tls|ssl)\\.(\\w)(\\w+)");

    /** The options for a command line. Each is there once, although a config file may repeat it. */
    static List<MongodOption> of(MongodSpec mongod) {
      Map<String, MongodOption> options = new LinkedHashMap<>();
      for (MongodOption option : mongod.options().stream().map(RouterOptions::asFlag).toList()) {
        Matcher parameter = PARAMETER.matcher(option.value());
        if (SHARED.matcher(option.flag()).matches()) {
          options.putIfAbsent(option.flag(), option);
        } else if (option.flag().equals("--setParameter") && parameter.matches()) {
          options.putIfAbsent(parameter.group(1), option);
        }
      }
      return List.copyOf(options.values());
    }

    /** The entry {@code net.tls.clusterFile} is the flag {@code --tlsClusterFile}. */
    private static MongodOption asFlag(MongodOption option) {
      Matcher entry = TLS_ENTRY.matcher(option.flag());
      return entry.matches()
          ? new MongodOption(
              "--" + entry.group(1) + entry.group(2).toUpperCase(Locale.ROOT) + entry.group(3),
              option.value(),
              option.known(),
              option.origin(),
              option.words())
          : option;
    }
  }
}
