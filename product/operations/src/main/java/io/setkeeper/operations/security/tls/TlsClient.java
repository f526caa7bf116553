package io.setkeeper.operations.security.tls;

import io.setkeeper.core.plan.StepReason;
import io.setkeeper.engine.BlockedException;
import io.setkeeper.engine.ObservedSet;
import io.setkeeper.engine.OperationTarget;
import io.setkeeper.engine.SetClient;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.pod.PodTls;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.mongodb.connection.MongodAccess;
import io.setkeeper.mongodb.tls.TlsSettings;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * The two clients of a set whose members change their use of TLS. It connects to them as a sidecar
 * of the present template does. So it reaches each of them at any time ({@link
 * io.setkeeper.core.plan.TlsTransition}).
 *
 * @param withTls empty if the files for TLS are not known, or not valid
 */
record TlsClient(OperationTarget target, SetClient plain, Optional<SetClient> withTls)
    implements TlsMembers {
  /** More lines than a mongod writes in an hour in which nothing special happens. */
  private static final int LOG_LINES = 20_000;

  /**
   * Opens the clients. The files of the Secret are those of the members, so they come before the
   * user's. The files are read at once, and not again if they are gone later.
   */
  static TlsClient open(OperationTarget target, Optional<TlsSecretFiles> content) {
    MongodAccess user = target.access();
    Function<Optional<TlsSettings>, SetClient> client =
        tls -> target.open(new MongodAccess(user.credentials(), tls, user.keyFile()));
    Function<TlsSettings, SetClient> secured = files -> client.apply(Optional.of(files));
    SetClient plain = client.apply(Optional.empty());
    try {
      return new TlsClient(
          target,
          plain,
          content.map(files -> files.with(secured)).or(() -> user.tls().map(secured)));
    } catch (IllegalArgumentException invalid) {
      return new TlsClient(target, plain, Optional.empty());
    }
  }

  @Override
  public MongoSet set() {
    return target.set();
  }

  @Override
  public ObservedSet read() {
    return client().read();
  }

  @Override
  public PodTemplate template(ObservedSet seen) {
    return plain.template(seen);
  }

  @Override
  public List<StepReason> warnings(ObservedSet seen) {
    return client().warnings(seen);
  }

  @Override
  public List<String> plainClients(ObservedSet seen) {
    try {
      return seen.podObjects().stream()
          .map(pod -> Ref.to(Kind.POD, set().namespace(), Json.name(pod)))
          .flatMap(pod -> plainClientsOf(pod).stream())
          .distinct()
          .sorted()
          .toList();
    } catch (ApiException e) {
      throw new BlockedException(TlsReason.LOG_NOT_READABLE.with(String.valueOf(e.getMessage())));
    }
  }

  private List<String> plainClientsOf(Ref pod) {
    return NonTlsClients.in(target.kube().lastLines(pod, set().container(), LOG_LINES))
        .orElseThrow(
            () -> new BlockedException(TlsReason.LOG_WITHOUT_CONNECTIONS.with(pod.name())));
  }

  private SetClient client() {
    return withTls
        .filter(_ -> PodTls.of(target.template()).use().mode().connectsWithTls())
        .orElse(plain);
  }

  @Override
  public void close() {
    plain.close();
    withTls.ifPresent(SetClient::close);
  }

  /**
   * The clients that are connected to a mongod without TLS. With {@code preferTLS}, mongod logs
   * each such connection, and no command of MongoDB lists them. So this knows as much as the log
   * has.
   */
  static final class NonTlsClients {
    private static final int ACCEPTED = 22943;
    private static final int WITHOUT_TLS = 23838;
    private static final int METADATA = 51800;
    private static final int ENDED = 22944;

    /**
     * How the names begin that Setkeeper's own programs give themselves, such as setkeeper-backup.
     * They find out whether to use TLS.
     */
    private static final String OURS = "setkeeper";

    /** A connection, as far as the log has described it. */
    private record Connection(String host, String application, boolean plain) {
      String described() {
        return application.isEmpty() ? host : "%s (%s)".formatted(host, application);
      }
    }

    private NonTlsClients() {}

    /**
     * The hosts of the clients, with the names that their applications give themselves.
     *
     * @return empty if the log can't tell, because it does not record connections. A log that does
     *     has at least those of the members and of this command.
     */
    static Optional<List<String>> in(String log) {
      List<JsonNode> entries =
          log.lines()
              .filter(it -> it.contains("\"NETWORK\""))
              .flatMap(NonTlsClients::entry)
              .toList();
      if (entries.stream().noneMatch(entry -> Json.number(entry, 0, "id") == ACCEPTED)) {
        return Optional.empty();
      }
      Map<String, Connection> open = new LinkedHashMap<>();
      entries.forEach(entry -> follow(entry, open));
      return Optional.of(
          open.values().stream()
              .filter(it -> it.plain() && !it.application().startsWith(OURS))
              .map(Connection::described)
              .distinct()
              .sorted()
              .toList());
    }

    private static Stream<JsonNode> entry(String line) {
      try {
        return Stream.of(Json.parse(line.substring(Math.max(0, line.indexOf('{')))));
      } catch (JacksonException | ClassCastException cutOff) {
        return Stream.empty();
      }
    }

    /**
     * A connection without TLS counts until the log has its end, also if the log lacks its begin:
     * somebody may have set the parameter {@code quiet} since.
     */
    private static void follow(JsonNode entry, Map<String, Connection> open) {
      String remote = Json.text(entry, "attr", "remote");
      String host = remote.replaceFirst(":[0-9]+$", "");
      switch ((int) Json.number(entry, 0, "id")) {
        case ACCEPTED -> open.put(remote, new Connection(host, "", false));
        case WITHOUT_TLS ->
            open.merge(
                remote,
                new Connection(host, "", true),
                (known, _) -> new Connection(host, known.application(), true));
        case METADATA ->
            open.computeIfPresent(
                remote,
                (_, it) ->
                    new Connection(
                        it.host(),
                        Json.text(entry, "attr", "doc", "application", "name"),
                        it.plain()));
        case ENDED -> open.remove(remote);
        default -> {}
      }
    }
  }
}
