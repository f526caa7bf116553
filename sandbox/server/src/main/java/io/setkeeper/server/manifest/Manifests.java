package io.setkeeper.server.manifest;

import io.setkeeper.authoring.create.JoinSettings;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.engine.certificate.CertificateAuthority;
import io.setkeeper.engine.certificate.CertificateSecrets;
import io.setkeeper.manifests.desired.MaintenanceCronJob;
import io.setkeeper.manifests.desired.RestoreTestCronJob;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.live.LiveObjects;
import io.setkeeper.manifests.live.ServerFields;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.model.MaintenanceAnnotations;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.manifests.pod.BackupContainer;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.manifests.pod.PodReferences;
import io.setkeeper.manifests.template.Container;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.repository.restic.RepositoryVariables;
import io.setkeeper.status.backup.BackupVariables;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tools.jackson.databind.node.ObjectNode;

/**
 * The objects from the user's files, checked and in the order of their creation. What the sandbox
 * can't have is left out, as long as a StatefulSet is left.
 */
public final class Manifests {
  /** The namespace for objects that name none. */
  public static final String DEFAULT_NAMESPACE = "default";

  private static final String REMEDY =
      "It runs mongo images and mongo sidecars (cvallance/mongo-k8s-sidecar, setkeeper): use one of"
          + " those, or a Kubernetes cluster";
  private static final List<String> EXTERNAL_SERVICE_TYPES = List.of("NodePort", "LoadBalancer");
  private static final List<String> EXTERNAL_SERVICE_FIELDS =
      List.of(
          "type",
          "externalTrafficPolicy",
          "healthCheckNodePort",
          "allocateLoadBalancerNodePorts",
          "loadBalancerIP",
          "loadBalancerClass",
          "loadBalancerSourceRanges");

  private final Predicate<Container> runs;
  private final boolean keepsBackups;
  private final Consumer<String> out;
  private final List<Manifest> taken = new ArrayList<>();
  private final List<String> leftOut = new ArrayList<>();
  private Optional<CertificateAuthority> authority = Optional.empty();

  private Manifests(Predicate<Container> runs, boolean keepsBackups, Consumer<String> out) {
    this.runs = runs;
    this.keepsBackups = keepsBackups;
    this.out = out;
  }

  /**
   * Takes the objects from files.
   *
   * @param runs whether the sandbox can run a container
   * @param out receives a line for everything that is not taken as it is
   * @return the objects, with those first that others need, and StatefulSets last
   * @throws CommandException for the first fault
   */
  public static List<Manifest> of(
      List<SourceFile> files, Predicate<Container> runs, Consumer<String> out) {
    return of(files, runs, false, out);
  }

  /** The same, and with {@code keepsBackups} also for repositories on other machines. */
  public static List<Manifest> of(
      List<SourceFile> files,
      Predicate<Container> runs,
      boolean keepsBackups,
      Consumer<String> out) {
    Manifests manifests = new Manifests(runs, keepsBackups, out);
    Bundle bundle = new Bundle(files.stream().map(manifests::parsed).toList(), DEFAULT_NAMESPACE);
    SandboxChecks.run(bundle, out);
    bundle.items().forEach(item -> manifests.add(item, bundle));
    if (!manifests.hasStatefulSet()) {
      Requirements.checkKinds(bundle);
    }
    manifests.reportLeftOut();
    return manifests.taken.stream().sorted(Comparator.comparingInt(Manifests::rank)).toList();
  }

  private ParsedFile parsed(SourceFile file) {
    String name = file.source().name();
    ParsedFile parsed = ParsedFile.of(name, file.source().text());
    if (parsed.objects().isEmpty()) {
      throw new CommandException(
          name + " has no object in it", "Name files with Kubernetes objects");
    }
    parsed.remarks().forEach(remark -> out.accept("%s: %s".formatted(name, remark)));
    return parsed;
  }

  private void add(Item item, Bundle bundle) {
    if (item.name().isEmpty()) {
      throw new CommandException(
          "A %s in %s has no metadata.name".formatted(item.kind(), item.file()), "Give it a name");
    }
    Optional<String> creator = LiveObjects.creator(item, bundle);
    if (creator.isPresent()) {
      out.accept("%s is left out, because %s creates it".formatted(item, creator.get()));
      return;
    }
    if (item.is("PersistentVolume") && !ServerFields.removals(item.tree()).isEmpty()) {
      leftOut.add(item.toString()); // a volume of another cluster
      return;
    }
    if (MaintenanceCronJob.owns(item.tree()) || RestoreTestCronJob.owns(item.tree())) {
      return; // its StatefulSet has the message, or runs the test itself
    }
    if (item.is("CronJob")) {
      leftOut.add(item.toString());
      return;
    }
    Optional<Manifest> issued = IssuedSecret.of(item, bundle, this::authority);
    if (issued.isPresent()) {
      out.accept("%s: the sandbox issues it, in place of cert-manager".formatted(item));
      add(issued.get());
      return;
    }
    Ref.of(item.tree(), DEFAULT_NAMESPACE)
        .ifPresentOrElse(
            ref -> add(new Manifest(item.file(), ref, object(item, bundle))),
            () -> {
              checkVersion(item);
              leftOut.add(item.toString());
            });
  }

  /** The one CA for all Certificates in the files. */
  private CertificateAuthority authority() {
    authority = authority.or(() -> Optional.of(CertificateAuthority.create(Instant.now())));
    return authority.orElseThrow();
  }

  /** Checks that the sandbox does not have the object's kind in another version. */
  private static void checkVersion(Item item) {
    Optional<Kind> type = Kind.named(item.kind());
    if (type.isPresent() && !item.isCustom()) {
      throw new CommandException(
          "The %s in %s has apiVersion %s, which the sandbox does not support"
              .formatted(item, item.file(), item.apiVersion()),
          "Write apiVersion: " + String.join(" or ", type.get().apiVersions()));
    }
  }

  private ObjectNode object(Item item, Bundle bundle) {
    ObjectNode object = (ObjectNode) ServerFields.without(item.tree()).deepCopy();
    if (item.is("PersistentVolumeClaim") && !object.equals(item.tree())) {
      // Its volume is in the cluster from which it was read.
      Json.with(object, "spec").remove("volumeName");
    }
    makeClusterIp(object).ifPresent(out);
    Map<String, String> annotations = Fields.strings(object, "metadata", "annotations");
    if (annotations.containsKey(Annotations.MEMBER_NAMES)) {
      Json.with(object, "metadata", "annotations").remove(Annotations.MEMBER_NAMES);
      out.accept("%s runs without its routable names".formatted(item));
    }
    if (annotations.containsKey(Annotations.JOIN_SEEDS) && !JoinSettings.isLocal(annotations)) {
      Json.with(object, "metadata", "annotations")
          .remove(List.of(Annotations.JOIN_SEEDS, Annotations.JOIN_ID, Annotations.JOIN_STANDBY));
      out.accept(
          "%s starts empty, because a sandbox joins only a source on 127.0.0.1".formatted(item));
    }
    if (MaintenanceAnnotations.isScheduled(object)) {
      Json.with(object, "metadata", "annotations").remove(MaintenanceAnnotations.SCHEDULE);
      out.accept(
          "%s runs without its maintenance CronJob. For one run: setkeeper maintain"
              .formatted(item));
    }
    if (!keepsBackups && hasBackupsElsewhere(item, bundle)) {
      BackupContainer.removeFrom(object);
      out.accept("%s runs without its backups. For local ones: --backup DIR".formatted(item));
    }
    return object;
  }

  /** A Secret that is not in the files may name any repository. */
  private static boolean hasBackupsElsewhere(Item item, Bundle bundle) {
    Optional<ObjectNode> container = BackupContainer.in(item.tree());
    if (container.isEmpty()) {
      return false;
    }
    Map<String, String> variables =
        BackupVariables.of(
                container.get(),
                (kind, name) -> bundle.find(kind.kind(), name, item).map(Item::tree))
            .values();
    return Meta.annotation(item.tree(), Annotations.SANDBOX_BACKUPS).equals("false")
        || !variables.containsKey(RepositoryVariables.ADDRESS)
        || RemoteBackups.areIn(variables);
  }

  /**
   * Takes an object. Containers that the sandbox can't run are left out, such as an exporter. A
   * StatefulSet without any other container is left out as a whole.
   */
  private void add(Manifest manifest) {
    List<Container> containers =
        manifest.ref().type().equals(Kind.STATEFUL_SET)
            ? PodTemplate.of(manifest.object()).containers()
            : List.of();
    List<Container> strange = containers.stream().filter(runs.negate()).toList();
    if (!strange.isEmpty() && strange.size() == containers.size()) {
      String image = strange.getFirst().image();
      leftOut.add("StatefulSet %s (image %s)".formatted(manifest.ref().name(), image));
      return;
    }
    if (!strange.isEmpty() && containers.stream().filter(runs).allMatch(Container::isSidecar)) {
      throw new CommandException(
          "The sandbox can't run the image '%s' of container '%s' (%s in %s)"
              .formatted(
                  strange.getFirst().image(),
                  strange.getFirst().name(),
                  manifest.ref(),
                  manifest.file()),
          REMEDY);
    }
    for (Container container : strange) {
      PodEditor.of(manifest.object()).containers().removeIf(container.tree()::equals);
      leftOut.add(
          "container %s of %s (image %s)"
              .formatted(container.name(), manifest.ref().name(), container.image()));
    }
    taken.add(manifest);
  }

  private boolean hasStatefulSet() {
    return taken.stream().anyMatch(m -> m.ref().type().equals(Kind.STATEFUL_SET));
  }

  private void reportLeftOut() {
    if (leftOut.isEmpty()) {
      return;
    }
    String names = String.join(", ", leftOut);
    if (!hasStatefulSet()) {
      throw new CommandException(
          "The files have no StatefulSet that the sandbox can run, only " + names, REMEDY);
    }
    out.accept("Left out, because the sandbox does not support them: " + names);
  }

  /**
   * An object's rank in the order of creation: namespaces and classes, then what pods read, then
   * Services, then what creates pods.
   */
  private static int rank(Manifest manifest) {
    return switch (manifest.ref().type().kind()) {
      case "Namespace" -> 0;
      case "StorageClass", "PersistentVolume" -> 1;
      case "Service" -> 3;
      case "StatefulSet", "Pod" -> 4;
      default -> 2;
    };
  }

  /**
   * Turns a NodePort or LoadBalancer Service into a ClusterIP one, and says so. Any other object
   * stays as it is.
   */
  private static Optional<String> makeClusterIp(ObjectNode object) {
    String type = Json.text(object, "spec", "type");
    if (!Json.text(object, "kind").equals("Service") || !EXTERNAL_SERVICE_TYPES.contains(type)) {
      return Optional.empty();
    }
    Json.with(object, "spec").remove(EXTERNAL_SERVICE_FIELDS);
    Fields.objects(object, "spec", "ports").forEach(port -> port.remove("nodePort"));
    return Optional.of(
        "Service %s has the type ClusterIP in the sandbox, not %s: to connect, use setkeeper uri"
            .formatted(Json.name(object), type));
  }

  /** The Secret that cert-manager would write for a Certificate. A sandbox has no cert-manager. */
  private static final class IssuedSecret {
    /**
     * The Secret, from the given CA. Empty unless the object is a Certificate whose Secret a
     * replica set mounts and the files lack.
     */
    static Optional<Manifest> of(
        Item item, Bundle bundle, Supplier<CertificateAuthority> authority) {
      String name = Json.text(item.tree(), "spec", "secretName");
      List<String> hosts = Fields.texts(item.tree(), "spec", "dnsNames");
      if (!item.kind().equals("Certificate")
          || !item.apiVersion().startsWith("cert-manager.io/")
          || hosts.isEmpty()
          || bundle.find("Secret", name, item).isPresent()
          || !isMounted(name, item, bundle)) {
        return Optional.empty();
      }
      CertificateAuthority ca = authority.get();
      CertificateText certificate = ca.issue("CN=sandbox", hosts, Instant.now());
      Ref ref = Ref.to(Kind.SECRET, bundle.namespace(item), name);
      ObjectNode secret = Meta.create(ref.apiVersion(), "Secret", ref.namespace(), name);
      ObjectNode data =
          secret
              .putObject("stringData")
              .put(CertificateSecrets.COMBINED, certificate.text())
              .put(CertificateSecrets.TRUSTED, ca.certificate().text());
      CertificateSecrets.apart(certificate).forEach(data::put);
      return Optional.of(new Manifest(item.file(), ref, secret));
    }

    private static boolean isMounted(String secret, Item certificate, Bundle bundle) {
      return bundle
          .sets()
          .filter(set -> bundle.together(set.item(), certificate))
          .anyMatch(set -> new PodReferences(set.pod()).contains("Secret", secret));
    }
  }
}
