package io.setkeeper.server.up;

import io.setkeeper.authoring.create.JoinPurpose;
import io.setkeeper.authoring.create.JoinSettings;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.Platform;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.authoring.join.JoinRequest;
import io.setkeeper.authoring.join.JoiningSet;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.Manifest;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.server.Dist;
import io.setkeeper.server.RecordedMongod;
import io.setkeeper.server.StateDirectory;
import io.setkeeper.server.manifest.FixedPorts;
import io.setkeeper.server.manifest.Manifests;
import io.setkeeper.server.manifest.SetManifest;
import io.setkeeper.server.mongod.MongodProgram;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets a sandbox join a replica set on this machine, to rehearse a migration or a standby. The
 * source can't resolve the pods' names, so the members are named by their proxies, on fixed ports.
 */
public final class SandboxJoin {
  private static final String NAME = "mongo";

  private SandboxJoin() {}

  /**
   * Reads the source, and returns the files that {@code create --join} would write.
   *
   * @throws CommandException with all obstacles
   */
  public static List<SourceFile> files(
      JoinRequest request,
      Optional<ActiveSandbox> active,
      Dist dist,
      Optional<String> database,
      Consumer<String> notes)
      throws InterruptedException {
    if (active.isPresent()) {
      active.get().nameMembers(notes);
    } else if (!(request.address() instanceof JoinAddress.Uri uri)
        || !uri.hosts().stream().allMatch(HostPort::isLoopback)) {
      throw notLocal(request.address() + " is not a loopback address");
    }
    Quantity size = Quantity.parse("2Gi").orElseThrow();
    NewSet asked =
        new NewSet(
            active.map(it -> it.set().name()).orElse(NAME),
            NewSet.DEFAULT_DOMAIN,
            new NewSet.Members(
                active.map(it -> it.set().replicas()).orElse(3),
                KnownImages.DEFAULT_MONGOD,
                size,
                "500m",
                size,
                Platform.DEFAULT),
            new NewSet.User(NAME + "-app", database.orElse(NAME), "readWrite"),
            new CertificateSource.OwnCa(),
            List.of(),
            new ModernizeOptions(
                dist.sidecarImage(),
                false,
                Optional.empty(),
                Optional.empty(),
                Manifests.DEFAULT_NAMESPACE),
            Optional.empty());
    NewSet set =
        JoiningSet.read(
            request,
            asked,
            active.map(ActiveSandbox::context),
            active.map(it -> it.context().options()).orElse(""),
            Instant.now());
    if (!JoinSettings.isLocal(set.join().orElseThrow().annotations())) {
      throw notLocal("The members of %s have no loopback addresses".formatted(request.address()));
    }
    set.join().orElseThrow().inheritanceNotes().forEach(notes);
    SetFiles files = SetFiles.of(set, Instant.now());
    return Stream.concat(
            files.manifests().stream(),
            Stream.of(new Source("secrets.yaml", files.secrets())).filter(_ -> files.hasSecrets()))
        .map(it -> SourceFile.made(it.name(), it.text()))
        .toList();
  }

  private static CommandException notLocal(String fact) {
    return new CommandException(
        fact + ", and a sandbox joins only a replica set on this machine",
        "Rehearse with a copy whose members are named 127.0.0.1:PORT. For a Kubernetes cluster, use setkeeper create --join");
  }

  /** Why a set in the files joins its source; empty if none does. */
  static Optional<JoinPurpose> purpose(List<Manifest> manifests) {
    return SetManifest.in(manifests).stream()
        .filter(SandboxJoin::joins)
        .map(it -> JoinPurpose.of(annotations(it)))
        .findFirst();
  }

  private static boolean joins(SetManifest set) {
    return JoinSettings.isLocal(annotations(set));
  }

  private static Map<String, String> annotations(SetManifest set) {
    return Fields.strings(set.manifest().object(), "metadata", "annotations");
  }

  /**
   * Gives the members of each new set that joins a source their ports and names.
   *
   * @throws CommandException if the sandbox has an ordinary set of that name
   */
  static void nameMembers(
      List<Manifest> manifests, Kube kube, StateDirectory state, PortReservation ports) {
    for (SetManifest set : SetManifest.in(manifests)) {
      if (joins(set)
          && set.existing(kube)
              .filter(it -> Meta.annotation(it, Annotations.MEMBER_NAMES).isEmpty())
              .isPresent()) {
        throw set.existsWithout(JoinPurpose.of(annotations(set)).option());
      }
      if (joins(set) && set.existing(kube).isEmpty()) {
        requireSameVersion(set, RecordedMongod.running(state));
        nameByPorts(set.manifest().object(), set.set(), ports.firstOrFree(), true);
      }
    }
  }

  /**
   * Adds the annotations that fix the ports of a set's proxies, and name its members by them.
   *
   * @param renames false to put the names only into the next certificate
   */
  static void nameByPorts(ObjectNode statefulSet, MongoSet set, int first, boolean renames) {
    Json.with(statefulSet, "metadata", "annotations")
        .put(FixedPorts.ANNOTATION, Integer.toString(first))
        .put(
            Annotations.MEMBER_NAMES,
            (renames ? "" : "standby:")
                + "127.0.0.1:{%d+ordinal}".formatted(first - set.firstOrdinal()));
  }

  private static void requireSameVersion(SetManifest set, MongodProgram program) {
    Optional<MongoVersion> source = ImageVersion.inTag(set.mongod().container().image());
    String remedy =
        "Use the source's version in a new sandbox: --mongod %s --state DIR"
            .formatted(source.map(Object::toString).orElse("VERSION"));
    if (!(program instanceof MongodProgram.Native(var _, String version))) {
      throw new CommandException(
          "Joining a replica set needs a real mongod, and this sandbox has the stand-in", remedy);
    }
    if (source.isPresent() && !source.equals(MongoVersion.parse(version))) {
      throw new CommandException(
          "The source runs MongoDB %s, and this sandbox %s".formatted(source.get(), version),
          remedy);
    }
  }
}
