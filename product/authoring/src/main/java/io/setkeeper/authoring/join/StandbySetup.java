package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.Principal;
import io.setkeeper.core.vitals.OplogSpec;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.manifests.model.RoutableNames;
import io.setkeeper.manifests.template.ImageName;
import io.setkeeper.manifests.template.ImageVersion;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.remote.ShellWord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/** The setup of a StatefulSet that becomes the standby of a Setkeeper set. */
record StandbySetup(JoinRequest request, JoinSource source, NewSet set) implements JoinSetup {
  @Override
  public Optional<Diagnostic> exclusion(String cluster) {
    if (source.obstacles().contains(SourceKinds.SHARDED)) {
      return Optional.of(StandbyChecks.SHARDED);
    }
    if (StandbyChecks.of(source, cluster).isEmpty()) {
      return Optional.of(StandbyChecks.NOT_SETKEEPER);
    }
    if (source
        .inSameCluster(request)
        .filter(it -> it.address().namespace().equals(set.namespace()))
        .isPresent()) {
      return Optional.of(
          JoinCode.NAME_CONFLICT.error(
              "A standby needs another namespace or Kubernetes cluster, because its Secrets have the same names",
              "Name the standby's with -n and --context, and the source's Kubernetes cluster with --join-context."));
    }

    StandbyChecks checks = checks(cluster);
    return checks
        .role(source.replication())
        .or(() -> source.replication().flatMap(it -> checks.members(it.config())));
  }

  @Override
  public List<Diagnostic> sidecarObstacles(SetkeeperSource managed, String cluster) {
    List<Diagnostic> found = new ArrayList<>();
    managed.unfinishedOperation("Finish that first.", cluster).ifPresent(found::add);
    if (managed.isPaused()) {
      found.add(checks(cluster).paused());
    }
    return found;
  }

  @Override
  public List<Diagnostic> networkObstacles(ReplicaSetConfig config, String cluster) {
    List<Diagnostic> found = new ArrayList<>();
    // A sandbox's standby gets its names when it starts.
    if (!config.members().stream().allMatch(it -> it.host().isLoopback())) {
      boolean hasTls = source.server().flatMap(JoinSource.Server::tls).isPresent();
      found.addAll(
          NameChecks.obstacles(
              request,
              source,
              set,
              config,
              () -> checks(cluster).renaming(request.context().orElseThrow(), hasTls)));
    }
    // The standby's files can't hold a policy for another Kubernetes cluster.
    if (request.context().isPresent()) {
      new JoinNetwork(set, source.workload(), config)
          .remotePolicy()
          .ifPresent(it ->
              found.add(
                  JoinCode.NETWORK_POLICY.warning(
                      "Its NetworkPolicies may block connections to or from another Kubernetes cluster",
                      "Allow them, and add the policy to its manifests. It opens mongod's ports for any address, so limit it with an ipBlock if you can:\n  echo %s | kubectl apply -f -%s"
                          .formatted(ShellWord.of(it.toString()), cluster))));
    }
    return found;
  }

  @Override
  public Diagnostic withoutConfig(StandaloneRestart restart, String cluster) {
    return JoinCode.UNAVAILABLE.error("It is in no replica set", seeStatus(cluster));
  }

  @Override
  public String remedyForUnreachable(HostPort member, String cluster) {
    return seeStatus(cluster);
  }

  private String seeStatus(String cluster) {
    return "For the cause, see:\n  " + checks(cluster).command("status");
  }

  @Override
  public String remedyForWriteConcern() {
    return "Set the default explicitly on the primary";
  }

  /**
   * The active site's image, because another registry may have no other tag. A tag that could bring
   * another release is replaced. Docker Hub has a tag for each version, but a digest stays.
   */
  @Override
  public String image(String version) {
    String image = activeSite().workload().container().image();
    boolean isOtherRelease =
        ImageVersion.of(image)
            .filter(it -> !MongoVersion.parse(version).equals(Optional.of(it)))
            .isPresent();
    if (ImageName.repository(image).equals(ImageName.repository(KnownImages.OFFICIAL))
        && (isOtherRelease || !ImageName.isPinned(image))) {
      return KnownImages.OFFICIAL + ":" + version;
    }
    return ImageVersion.floats(image) || isOtherRelease
        ? ImageName.untagged(image) + ":" + version
        : image;
  }

  @Override
  public Map<String, String> annotations() {
    Map<String, String> annotations = new HashMap<>(activeSite().timeouts());
    annotations.put(Annotations.JOIN_STANDBY, "true");
    return annotations;
  }

  @Override
  public List<ObjectNode> policies(JoinNetwork network) {
    return network.standbyPolicies();
  }

  @Override
  public OplogSpec declaredOplog() {
    return OplogAnnotations.of(activeSite().workload().object()).spec();
  }

  /** The switch says what change streams need, when that matters. */
  @Override
  public Optional<String> oplogNote() {
    return Optional.empty();
  }

  @Override
  public boolean mayAddUser() {
    return false;
  }

  @Override
  public Optional<SourceWorkload> clientWorkload() {
    return source.inSameCluster(request);
  }

  @Override
  public List<String> notes(
      String image,
      CertificateSource certificates,
      Map<Principal.Kind, List<ObjectNode>> declarations,
      boolean declaresUser,
      String cluster) {
    JoinSource.Server server = source.server().orElseThrow();
    ReplicaSetConfig config = server.survey().replication().orElseThrow().config();
    List<String> notes = new ArrayList<>();
    if (request.context().isEmpty()) {
      notes.add(
          "Clients in the standby's namespace must reach the active site too:\n  kubectl label namespace %s setkeeper.io/client=true%s"
              .formatted(set.namespace(), cluster));
    }
    String own =
        set.options()
            .network()
            .memberNames()
            .flatMap(RoutableNames::inUse)
            .map(Object::toString)
            .orElse(
                "%1$s-{ordinal}.%1$s.%2$s.svc.%3$s:27017"
                    .formatted(set.name(), set.namespace(), set.domain()));
    notes.add(
        "The pods and clients of both sites must resolve and reach all these names, because the roles can change:\n  active site: %s\n  standby: %s"
            .formatted(
                config.members().stream()
                    .map(it -> it.host().toString())
                    .collect(Collectors.joining(", ")),
                own));
    List<String> copied = new ArrayList<>();
    server
        .keys()
        .ifPresent(_ -> copied.add(set.authSecret() + ": the key file and the sidecar's user"));
    if (certificates instanceof CertificateSource.ExistingCa) {
      copied.add(
          "%s: the CA with its private key, which issues the standby's own certificate in %s"
              .formatted(set.names().caSecret(), set.names().secret()));
    } else if (certificates instanceof CertificateSource.Issuer(String kind, String name)) {
      notes.add("The %s %s must sign with the active site's CA.".formatted(kind, name));
    }
    declarations.forEach((kind, secrets) ->
        secrets.forEach(it -> copied.add(Json.name(it) + ": a declared " + kind.word())));
    if (!copied.isEmpty()) {
      notes.add(
          "These Secrets were copied from the active site. Make later changes on both sites:\n  "
              + String.join("\n  ", copied));
    }
    activeSite().maintenanceNote(set).ifPresent(notes::add);
    List<String> pullSecrets =
        Fields.objects(activeSite().workload().template().spec(), "imagePullSecrets").stream()
            .map(it -> Json.text(it, "name"))
            .toList();
    if (!pullSecrets.isEmpty() && set.pullSecrets().isEmpty()) {
      notes.add(
          "The active site pulls its images with %s, which was not copied: see --pull-secret."
              .formatted(String.join(" and ", pullSecrets)));
    }
    String active = activeSite().workload().container().image();
    if (!request.hasImage()
        && !image.equals(active)
        && !image.startsWith(KnownImages.OFFICIAL + ":")) {
      notes.add(
          "%s could bring another version than the active site runs, so the standby has %s. If that tag does not exist, pass --mongodb-image."
              .formatted(active, image));
    }
    return notes;
  }

  private StandbyChecks checks(String cluster) {
    return new StandbyChecks(activeSite().workload(), cluster);
  }

  private SetkeeperSource activeSite() {
    return new SetkeeperSource(source.workload().orElseThrow());
  }
}
