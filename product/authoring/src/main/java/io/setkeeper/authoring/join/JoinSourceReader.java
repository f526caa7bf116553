package io.setkeeper.authoring.join;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.MemberKeys;
import io.setkeeper.core.state.Mongod;
import io.setkeeper.manifests.json.Fields;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.users.KeyText;
import io.setkeeper.mongodb.Mongods;
import io.setkeeper.mongodb.connection.Credentials;
import io.setkeeper.mongodb.connection.Failures;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.connection.Timeouts;
import io.setkeeper.mongodb.survey.ServerSurvey;
import io.setkeeper.mongodb.survey.SurveyProbe.Role;
import io.setkeeper.mongodb.tls.CertificateText;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Forwards;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.PrivateDirectory;
import io.setkeeper.remote.cluster.SidecarSecrets;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reader of a source. It only reads, and connects only to the hosts or pods that the user
 * named. Over TLS, it sends credentials only to a server whose certificate it has verified.
 */
final class JoinSourceReader {
  /** A server that answers, and the settings with which it does. */
  private record Contact(
      HostPort address, Role role, Optional<SourceTls> tls, Optional<TlsSettings> settings) {}

  /** The result of an attempt to reach a server. */
  private record Attempt(Optional<Contact> contact, Optional<Diagnostic> failure) {}

  private final JoinRequest request;
  private final Optional<SourceWorkload> workload;
  private final Optional<String> password;
  private final Optional<String> key;
  private final Optional<CertificateText> certificate;
  private final List<String> pemTexts = new ArrayList<>();
  private final List<Diagnostic> obstacles = new ArrayList<>();
  private final Instant now;

  private JoinSourceReader(
      JoinRequest request,
      Optional<SourceWorkload> workload,
      SecretReferences references,
      Instant now) {
    this.request = request;
    this.workload = workload;
    this.now = now;
    password =
        request
            .password()
            .map(it -> references.read("--join-password-from", it))
            .or(() -> request.uri().flatMap(JoinAddress.Uri::password));
    key =
        request
            .key()
            .map(it -> requireKey(references.read("--join-key-from", it)))
            .or(() -> workload.flatMap(SourceWorkload::key));
    certificate =
        request.certificate().stream()
            .map(it -> references.read("--join-certificate-from", it) + "\n")
            .reduce(String::concat)
            .map(it -> new CertificateText("--join-certificate-from", it));
    for (String option : List.of("tlsCertificateKeyFile", "tlsCAFile")) {
      request
          .uri()
          .flatMap(it -> it.option(option))
          .ifPresent(it -> pemTexts.add(references.read(option, it)));
    }
    certificate.ifPresent(it -> pemTexts.add(it.text()));
    request.authorities().forEach(it -> pemTexts.add(references.read("--join-ca-from", it)));
    workload.ifPresent(it -> pemTexts.addAll(it.pemTexts()));
  }

  private static String requireKey(String text) {
    Optional<String> fault = KeyText.fault(text);
    if (fault.isPresent()) {
      throw new CommandException(
          "The key of --join-key-from " + fault.get(),
          "Name the file that the source's mongod reads with --keyFile or security.keyFile");
    }
    return text;
  }

  /**
   * Reads a source.
   *
   * @param namespace that of the new StatefulSet
   * @throws CommandException if something that the request names does not exist
   */
  static JoinSource read(JoinRequest request, Optional<Kube> kube, String namespace, Instant now) {
    return switch (request.address()) {
      case JoinAddress.Uri uri ->
          new JoinSourceReader(
                  request,
                  Optional.empty(),
                  new SecretReferences(request.environment(), kube, namespace),
                  now)
              .readUnless(
                  SourceKinds.ofAddress(uri),
                  uri.hosts(),
                  (host, failure) ->
                      "%s does not answer: %s"
                          .formatted(host, failure.why().replace(host + ": ", "")));
      case JoinAddress.Workload address -> {
        Kube api =
            kube.orElseThrow(() ->
                new CommandException(
                    request.purpose().option()
                        + " names a workload, but no Kubernetes cluster is named",
                    "Add --context CONTEXT"));
        SourceWorkload workload = workload(api, address, request.purpose().option());
        try (Forwards forwards = new Forwards(api, address.namespace())) {
          Map<HostPort, String> pods = new LinkedHashMap<>();
          workload.runningPods().stream()
              .map(Json::name)
              .forEach(pod -> pods.put(forwards.to(pod, workload.port()), pod));
          yield new JoinSourceReader(
                  request,
                  Optional.of(workload),
                  new SecretReferences(request.environment(), kube, address.namespace()),
                  now)
              .readUnless(
                  SourceKinds.ofWorkload(workload),
                  List.copyOf(pods.keySet()),
                  (host, failure) -> {
                    String pod = Objects.requireNonNull(pods.get(host));
                    return "Pod %s does not answer %s"
                        .formatted(pod, forwards.failure(pod, failure).why());
                  });
        }
      }
    };
  }

  private static SourceWorkload workload(Kube kube, JoinAddress.Workload address, String option) {
    String namespace = address.namespace();
    ObjectNode object =
        kube.findAt(address.path())
            .orElseThrow(() ->
                new CommandException(
                    "There is no %s %s in namespace %s"
                        .formatted(address.kind(), address.name(), namespace),
                    "Name its namespace, as in %s NAMESPACE/%s/%s. For another Kubernetes cluster, add --join-context. To find it: kubectl get statefulsets,deployments -A"
                        .formatted(option, address.kind(), address.name())));
    boolean isUnmanaged =
        SourceKinds.percona(object)
            .flatMap(it ->
                kube.findAt(
                    "/apis/psmdb.percona.com/v1/namespaces/%s/perconaservermongodbs/%s"
                        .formatted(namespace, it)))
            .filter(it -> Fields.flag(it, "spec", "unmanaged"))
            .isPresent();
    return new SourceWorkload(
        address,
        object,
        Stream.of(Kind.POD, Kind.SERVICE, Kind.NETWORK_POLICY, Kind.PERSISTENT_VOLUME_CLAIM)
            .collect(Collectors.toMap(it -> it, it -> kube.list(it, namespace))),
        SidecarSecrets.readable(kube, namespace),
        isUnmanaged);
  }

  /**
   * Reads the most informative of some servers.
   *
   * @param known an obstacle that makes it pointless to connect
   * @param silence describes a server that does not answer, given the reason
   */
  private JoinSource readUnless(
      Optional<Diagnostic> known,
      List<HostPort> hosts,
      BiFunction<HostPort, Mongod.Unknown, String> silence) {
    if (known.isPresent()) {
      return new JoinSource(workload, Optional.empty(), certificate, List.of(known.get()));
    }
    try (PrivateDirectory files = PrivateDirectory.create()) {
      List<Attempt> attempts =
          hosts.stream()
              .distinct()
              .map(it -> contact(it, files, why -> silence.apply(it, why)))
              .toList();
      Optional<Contact> best =
          attempts.stream()
              .flatMap(it -> it.contact().stream())
              .min(Comparator.comparing(Contact::role));
      if (best.isEmpty()) {
        attempts.stream().flatMap(it -> it.failure().stream()).distinct().forEach(obstacles::add);
      }
      Optional<JoinSource.Server> server = best.flatMap(this::survey);
      return new JoinSource(workload, server, certificate, List.copyOf(obstacles));
    }
  }

  private Attempt contact(
      HostPort host, PrivateDirectory files, Function<Mongod.Unknown, String> silence) {
    Optional<CertificateText> served;
    try (Mongods mongods =
        open(Optional.empty(), Optional.of(TlsSettings.DEFAULT.acceptingAnyServer()))) {
      served = mongods.servedChain(host);
    }
    Optional<SourceTls> tls = served.flatMap(it -> SourceTls.of(it, pemTexts));
    if (served.isPresent() && tls.isEmpty()) {
      return new Attempt(Optional.empty(), Optional.of(JoinChecks.UNKNOWN_CA));
    }
    Optional<TlsSettings> settings =
        tls.map(it -> settings(it, host, files))
            .or(() ->
                request.uri().filter(it -> it.enables("tls", "ssl")).map(_ -> TlsSettings.DEFAULT));
    try (Mongods mongods = open(Optional.empty(), settings)) {
      return new Attempt(
          Optional.of(new Contact(host, mongods.survey(host).role(), tls, settings)),
          Optional.empty());
    } catch (IOException e) {
      var failure = new Mongod.Unknown(String.valueOf(e.getMessage()), false, Failures.access(e));
      String remedy =
          tls.isPresent()
              ? "Use a host name that its certificate has. If it requires a client certificate, add the CA's key with --join-ca-from, or use --join-certificate-from."
              : "Check that it runs, and that this machine can reach it. For pods, use --join [NAMESPACE/]statefulset/NAME, which needs the permission to port-forward.";
      return new Attempt(
          Optional.empty(),
          Optional.of(JoinCode.UNAVAILABLE.error(silence.apply(failure), remedy)));
    }
  }

  /** A forwarded port has no host name to verify: the API server has chosen the pod. */
  private TlsSettings settings(SourceTls tls, HostPort host, PrivateDirectory files) {
    Optional<CertificateText> client =
        tls.authority()
            .map(it -> it.issue("CN=setkeeper", List.of("localhost"), now))
            .or(tls::client);
    return new TlsSettings(
        Optional.of(files.write(host + "-ca.pem", tls.trusted().text())),
        client.map(it -> files.write(host + "-client.pem", it.text())),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        request
            .uri()
            .map(it -> it.enables("tlsAllowInvalidHostnames", "tlsInsecure"))
            .orElse(true));
  }

  private Optional<JoinSource.Server> survey(Contact contact) {
    if (contact.role() == Role.ROUTER) {
      obstacles.add(SourceKinds.SHARDED);
      return Optional.empty();
    }
    try {
      Optional<MemberKeys> keys = acceptedKeys(contact, key);
      Optional<Credentials> credentials = keys.map(it -> Credentials.ofMembers(it.newest()));
      if (credentials.isEmpty() && requiresCredentials(contact)) {
        credentials = user();
        if (credentials.isEmpty() || !accepts(contact, credentials.get())) {
          obstacles.add(JoinChecks.noAccess(contact.role(), key.isPresent(), credentials));
          return Optional.empty();
        }
      }
      try (Mongods mongods = open(credentials, contact.settings())) {
        ServerSurvey survey = mongods.survey(contact.address()).read(contact.role());
        if (key.isEmpty()) {
          // A script may have hidden the path, which mongod has now reported.
          keys =
              acceptedKeys(
                  contact, workload.flatMap(it -> survey.options().keyFile().flatMap(it::file)));
        }
        return Optional.of(
            new JoinSource.Server(contact.address(), contact.role(), survey, keys, contact.tls()));
      }
    } catch (IOException e) {
      obstacles.add(
          JoinCode.UNAVAILABLE.error(
              "It can't be read: " + e.getMessage(),
              "Try again, with its key file (--join-key-from) or a user with the role root (--join-user)."));
      return Optional.empty();
    }
  }

  private static Optional<MemberKeys> acceptedKeys(Contact contact, Optional<String> text)
      throws IOException {
    List<String> accepted = new ArrayList<>();
    for (String one :
        text.filter(it -> KeyText.fault(it).isEmpty())
            .map(it -> MemberKeys.parse(it).keys())
            .orElse(List.of())) {
      if (accepts(contact, Credentials.ofMembers(one))) {
        accepted.add(one);
      }
    }
    return accepted.isEmpty() ? Optional.empty() : Optional.of(new MemberKeys(accepted));
  }

  private static boolean accepts(Contact contact, Credentials credentials) throws IOException {
    try (Mongods mongods = open(Optional.of(credentials), contact.settings())) {
      return mongods.survey(contact.address()).isAuthenticated();
    }
  }

  private static boolean requiresCredentials(Contact contact) {
    try (Mongods mongods = open(Optional.empty(), contact.settings())) {
      return mongods.survey(contact.address()).isUnauthorized();
    }
  }

  private Optional<Credentials> user() {
    Optional<Credentials> found = workload.flatMap(SourceWorkload::administrator);
    Optional<String> named =
        request
            .user()
            .filter(it -> !it.isEmpty())
            .or(() -> request.uri().flatMap(JoinAddress.Uri::user));
    if (named.isEmpty() && password.isEmpty()) {
      return found;
    }
    String name = named.or(() -> found.map(Credentials::user)).orElse("root");
    String database =
        request.uri().flatMap(it -> it.option("authSource")).orElse(Credentials.DEFAULT_SOURCE);
    return password
        .or(() -> request.prompt().apply(name))
        .filter(it -> !it.isEmpty())
        .map(it -> new Credentials(name, it, database, Optional.empty()));
  }

  private static Mongods open(Optional<Credentials> credentials, Optional<TlsSettings> tls) {
    return new Mongods(new MongodAccess(credentials, tls), Timeouts.FAR, HostPort::host, () -> {});
  }
}
