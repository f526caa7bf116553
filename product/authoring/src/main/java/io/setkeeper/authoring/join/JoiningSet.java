package io.setkeeper.authoring.join;

import io.setkeeper.authoring.create.JoinSettings;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.plan.TlsMode;
import io.setkeeper.core.state.ReplicaSetConfig;
import io.setkeeper.core.users.Principal;
import io.setkeeper.engine.RandomSecrets;
import io.setkeeper.engine.certificate.CertificateSource;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Quantity;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.OplogAnnotations;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.survey.ServerSurvey;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.node.ObjectNode;

/** Fits the request for a new set to the source that it joins. */
public final class JoiningSet {
  private static final String SIDECAR_USER = "setkeeper";

  private final JoinRequest request;
  private final JoinSource source;
  private final NewSet set;
  private final JoinSource.Server server;
  private final ServerSurvey survey;
  private final ReplicaSetConfig config;
  private final InheritedSettings inherited;
  private final JoinSetup setup;

  private JoiningSet(JoinRequest request, JoinSource source, NewSet set) {
    this.request = request;
    this.source = source;
    this.set = set;
    server = source.server().orElseThrow();
    survey = server.survey();
    config = survey.replication().orElseThrow().config();
    setup = JoinSetup.of(request, source, set);
    inherited = new InheritedSettings(request, source, set, setup);
  }

  /**
   * Reads the source, without changing it, and returns the set that can join it.
   *
   * @param cluster the options that name the context, with a space before each
   * @throws CommandException with all obstacles
   */
  public static NewSet read(
      JoinRequest request, NewSet set, Optional<KubeContext> context, String cluster, Instant now) {
    if (set.sharding().isPresent()) {
      throw JoinSetup.refusalOfShards(request);
    }
    Optional<Kube> kube =
        request
            .context()
            .map(it ->
                KubeContext.read(
                    context.flatMap(KubeContext::file), Optional.of(it), request.environment()))
            .or(() -> context)
            .map(KubeContext::open);
    try {
      return fit(
          request, JoinSourceReader.read(request, kube, set.namespace(), now), set, cluster, now);
    } catch (ApiException e) {
      throw new CommandException(
          "Can't read %s: %s".formatted(request.address(), e.getMessage()),
          "In its namespace, you need to get the workload, Secrets and ConfigMaps, to list pods, Services, PVCs and NetworkPolicies, and to port-forward");
    } finally {
      kube.ifPresent(Kube::close);
    }
  }

  /** The part without I/O. */
  static NewSet fit(
      JoinRequest request, JoinSource source, NewSet set, String cluster, Instant now) {
    List<Diagnostic> obstacles =
        JoinChecks.obstacles(request, source, set, request.sourceCluster(cluster), now);
    List<Diagnostic> blocking =
        obstacles.stream().filter(it -> it.isError() || !request.acceptsRisks()).toList();
    if (!blocking.isEmpty()) {
      throw refusal(request, blocking);
    }
    return new JoiningSet(request, source, set).fitted(obstacles, cluster);
  }

  private NewSet fitted(List<Diagnostic> risks, String cluster) {
    JoinNetwork network = new JoinNetwork(set, source.inSameCluster(request), config);
    List<String> notes = new ArrayList<>();
    risks.forEach(it -> notes.add("You accepted a risk of the source: " + it.cause() + "."));
    List<ObjectNode> policies = setup.policies(network);
    notes.addAll(networkNotes(policies, cluster));
    NewSet.Members members = members();
    notes.addAll(
        setup.notes(members.image(), certificates(), declarations(), declaresUser(), cluster));
    notes.addAll(inherited.notes());
    memoryNote().ifPresent(notes::add);
    JoinSettings join =
        new JoinSettings(
            config.setName(),
            annotations(),
            server
                .keys()
                .map(it ->
                    new JoinSettings.Authentication(
                        survey.options().authMode(), it, sidecarUser(), declaresUser())),
            survey.options().tlsMode(),
            !survey.options().requiresClientCertificates(),
            network.peers(request.networks()),
            policies,
            declarations(),
            inherited.notes(),
            notes);
    return new NewSet(
        set.name(),
        set.domain(),
        members,
        set.user(),
        certificates(),
        set.pullSecrets(),
        set.options().withOplog(OplogAnnotations.of(inherited.oplog())),
        set.sharding(),
        Optional.of(join));
  }

  private Map<String, String> annotations() {
    Map<String, String> annotations = new HashMap<>(inherited.memberAnnotations());
    annotations.put(
        Annotations.JOIN_SEEDS,
        config.members().stream()
            .filter(it -> !it.arbiterOnly())
            .map(it -> it.host().toString())
            .collect(Collectors.joining(",")));
    config.replicaSetId().ifPresent(it -> annotations.put(Annotations.JOIN_ID, it));
    annotations.putAll(setup.annotations());
    return annotations;
  }

  private Map<Principal.Kind, List<ObjectNode>> declarations() {
    boolean sharesNamespace =
        source
            .inSameCluster(request)
            .filter(it -> it.address().namespace().equals(set.namespace()))
            .isPresent();
    return source
        .workload()
        .flatMap(SetkeeperSource::of)
        .map(it -> it.declarations(set, sharesNamespace))
        .orElseGet(Map::of);
  }

  private NewSet.Members members() {
    NewSet.Members asked = set.members();

    return new NewSet.Members(
        asked.replicas(),
        request.hasImage()
            ? asked.image()
            : setup.image(survey.version().replaceFirst("[^\\d.].*", "")),
        inherited.storage(),
        asked.cpu(),
        asked.memory(),
        asked.platform());
  }

  private CertificateSource certificates() {
    if (server.tls().isEmpty()
        || survey.options().tlsMode() == TlsMode.DISABLED
        || set.certificates() instanceof CertificateSource.Issuer) {
      return set.certificates();
    }
    SourceTls tls = server.tls().get();
    return source.certificate().isPresent()
        ? new CertificateSource.Given(source.certificate().get(), tls.trusted())
        : new CertificateSource.ExistingCa(tls.authority().orElseThrow(), tls.trusted());
  }

  /**
   * The sidecar never changes the password of an existing user, so it needs that password or a free
   * name.
   */
  private Credentials sidecarUser() {
    String free =
        IntStream.iterate(1, it -> it + 1)
            .mapToObj(it -> it == 1 ? SIDECAR_USER : SIDECAR_USER + "-" + it)
            .filter(it -> !survey.users().contains(it + "@admin"))
            .findFirst()
            .orElseThrow();
    return source
        .workload()
        .flatMap(SourceWorkload::sidecarUser)
        .filter(Credentials::canBeCreated)
        .orElseGet(() -> Credentials.of(free, RandomSecrets.password()));
  }

  /** A connection Secret has no client certificate. */
  private boolean declaresUser() {
    return setup.mayAddUser()
        && !declarations().containsKey(Principal.Kind.USER)
        && !source.hasUser(set.user())
        && !survey.options().requiresClientCertificates();
  }

  private List<String> networkNotes(List<ObjectNode> policies, String cluster) {
    List<String> notes = new ArrayList<>();
    if (config.members().stream().anyMatch(it -> JoinNetwork.isLoopback(it.host().host()))) {
      notes.add(
          "The source's members have loopback addresses, so only a sandbox can join them: use setkeeper up -f instead of kubectl.");
    }
    if (!policies.isEmpty()) {
      notes.add(
          "The source's NetworkPolicies may block the new members, so %s adds policies for its pods."
              .formatted(request.purpose().policyFile()));
    }
    notes.add(
        "Clients must reach the new members. Allow each other namespace that has clients:\n  kubectl label namespace %s setkeeper.io/client=true%s"
            .formatted(
                setup
                    .clientWorkload()
                    .map(it -> it.address().namespace())
                    .filter(it -> !it.equals(set.namespace()))
                    .orElse("NAMESPACE"),
                cluster));
    return notes;
  }

  private Optional<String> memoryNote() {
    return source
        .workload()
        .flatMap(
            it -> Quantity.parse(Json.text(it.container().tree(), "resources", "limits", "memory")))
        .filter(it -> it.compareTo(set.members().memory()) > 0)
        .map(it ->
            "The source's mongod has %s of memory, and the new ones only %s: see --memory."
                .formatted(it, set.members().memory()));
  }

  /** One error that lists all obstacles. */
  private static CommandException refusal(JoinRequest request, List<Diagnostic> obstacles) {
    String all = obstacles.stream().map(JoiningSet::text).collect(Collectors.joining("\n"));
    return new CommandException(
        "Can't %s %s. Nothing was written or changed.\n\n%s"
            .formatted(request.purpose().action(), request.address(), all),
        "See " + request.purpose().docs());
  }

  private static String text(Diagnostic obstacle) {
    String override = obstacle.isError() ? "" : "  To accept this risk, add --join-anyway.\n";
    return "- %s.\n%s%s  %s\n"
        .formatted(obstacle.cause(), obstacle.remedy().indent(2), override, obstacle.code().line());
  }
}
