package io.setkeeper.remote.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.setkeeper.kubernetes.ApiErrors;
import io.setkeeper.kubernetes.ApiRequests;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.http.Tunnel;
import io.setkeeper.remote.kubeconfig.ApiConnection;
import io.setkeeper.remote.kubeconfig.ApiOutage;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A client of the API server that a kubeconfig names. It throws the server's errors as {@link
 * ApiException}.
 */
public final class Kube implements AutoCloseable {
  /** The name under which the API server records a patch. Flux leaves its fields alone. */
  public static final String FIELD_MANAGER = "setkeeper";

  private static final int NOT_FOUND = 404;

  private final ApiConnection connection;
  private final KubernetesClient client;
  private final ApiRequests api;
  private final Optional<ResponseCache> cache;
  private final SecretFiles secretFiles;

  /** A client with an open connection, which is closed with it. */
  Kube(ApiConnection connection) {
    this(connection, Optional.empty(), new SecretFiles());
  }

  private Kube(ApiConnection connection, Optional<ResponseCache> cache, SecretFiles secretFiles) {
    this.secretFiles = secretFiles;
    this.cache = cache;
    this.connection = connection;
    this.client = connection.client();
    this.api = new ApiRequests(client, this::refusal);
  }

  /** Opens a client of a file's current context, without a proxy. It sends no request yet. */
  public static Kube open(Path kubeconfig) {
    return KubeContext.read(Optional.of(kubeconfig), Optional.empty(), new Environment(Map.of()))
        .open();
  }

  /**
   * A client on the same connection that reads each object and list only once. It is for a single
   * reading that changes nothing, not even the returned objects. Do not close it.
   */
  public Kube caching() {
    return new Kube(connection, Optional.of(new ResponseCache()), secretFiles);
  }

  /** The copies of Secrets that this client has read. They are deleted when it is closed. */
  SecretFiles secretFiles() {
    return secretFiles;
  }

  /** Whether the API server says that the user may not forward the ports of a pod. */
  public boolean deniesPortForward(Ref pod) {
    return Stream.of("get", "create").anyMatch(action -> deniesPortForward(pod, action));
  }

  private boolean deniesPortForward(Ref pod, String action) {
    return denies(
        Json.object()
            .put("namespace", pod.namespace())
            .put("name", pod.name())
            .put("verb", action)
            .put("resource", "pods")
            .put("subresource", "portforward"));
  }

  /** Whether the API server says that the user may not create StorageClasses. */
  public boolean deniesNewStorageClass() {
    return denies(
        Json.object()
            .put("verb", "create")
            .put("group", "storage.k8s.io")
            .put("resource", "storageclasses"));
  }

  private boolean denies(ObjectNode attributes) {
    String version = "authorization.k8s.io/v1";
    ObjectNode review =
        Json.object().put("apiVersion", version).put("kind", "SelfSubjectAccessReview");
    Json.with(review, "spec").set("resourceAttributes", attributes);
    try {
      String answer =
          api.send("/apis/" + version + "/selfsubjectaccessreviews", "POST", review.toString());
      return !Json.at(Json.parse(answer), "status", "allowed").asBoolean(true);
    } catch (ApiException unsupported) {
      return false;
    }
  }

  /** fabric8's client, for requests that this class does not offer. */
  public KubernetesClient client() {
    return client;
  }

  /** How this client treats an API server that is unavailable. By default, a request fails. */
  public ApiOutage outage() {
    return connection.outage();
  }

  /** The version of Kubernetes, such as {@code 1.34}. */
  public String version() {
    JsonNode version = Json.parse(api.call(() -> client.raw("/version", "GET", null)));
    return Json.text(version, "major") + "." + Json.text(version, "minor");
  }

  /** The object, if it exists. */
  public Optional<ObjectNode> find(Ref ref) {
    return cache.isPresent() ? cache.get().find(ref, () -> findAt(ref.path())) : findAt(ref.path());
  }

  /** The time at which the API server answers a request for an object, if it tells. */
  public Optional<Instant> serverTime(Ref ref) {
    return api.time(ref.type(), ref.namespace(), ref.name());
  }

  /** The object at a path, for a kind that {@link Kind} does not have. */
  public Optional<ObjectNode> findAt(String path) {
    return api.get(path).map(Json::parse);
  }

  /** Creates an object of such a kind. */
  public void createAt(String collection, JsonNode object) {
    api.send(collection, "POST", object.toString());
  }

  /**
   * Sends a request that the user may lack the permission for. Any other error is thrown, so that a
   * failure of the API server is not taken for a missing object.
   *
   * @return empty if the request is forbidden
   */
  public static <T> Optional<T> ifAllowed(Supplier<T> request) {
    try {
      return Optional.of(request.get());
    } catch (ApiException e) {
      if (e.isForbidden()) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Reads an object; empty if it does not exist, or if the user lacks the permission. */
  public Optional<ObjectNode> findIfAllowed(Ref ref) {
    return ifAllowed(() -> find(ref)).flatMap(it -> it);
  }

  /** Does the same for an object that belongs to no namespace. */
  public Optional<JsonNode> findIfAllowed(Kind kind, String name) {
    return findIfAllowed(Ref.to(kind, "", name)).map(JsonNode.class::cast);
  }

  /** The objects of a kind in a namespace, sorted by name. */
  public List<JsonNode> list(Kind type, String namespace) {
    return items(Ref.to(type, namespace, "").collection());
  }

  /** Those of them that match a label selector. */
  public List<JsonNode> list(Kind type, String namespace, String selector) {
    return items(
        Ref.to(type, namespace, "").collection() + "?labelSelector=" + Ref.encoded(selector));
  }

  private List<JsonNode> items(String collection) {
    return cache.isPresent()
        ? cache.get().read(collection, () -> fetch(collection))
        : fetch(collection);
  }

  private List<JsonNode> fetch(String collection) {
    return api.list(collection).stream()
        .map(JsonNode.class::cast)
        .sorted(Comparator.comparing(Json::name))
        .toList();
  }

  /** The same; empty if the user lacks the permission. */
  public Optional<List<JsonNode>> listIfAllowed(Kind type, String namespace) {
    return ifAllowed(() -> list(type, namespace));
  }

  /** Creates an object. */
  public void create(Ref ref, JsonNode object) {
    api.send(ref.collection(), "POST", object.toString());
  }

  /**
   * Checks that the server would create an object, in a dry run that stores nothing. As for
   * kubectl, the server refuses unknown fields. Otherwise it would silently drop them.
   */
  public void askToCreate(Ref ref, JsonNode object) {
    api.send(ref.collection() + "?dryRun=All&fieldValidation=Strict", "POST", object.toString());
  }

  /** Asks whether the server would accept a patch, and changes nothing. */
  public void askToPatch(Ref ref, JsonNode patch) {
    PatchContext dryRun = PatchContext.of(PatchType.STRATEGIC_MERGE);
    dryRun.setDryRun(List.of("All"));
    patch(ref, patch, dryRun);
  }

  /** An empty patch that the server refuses once the object has changed since it was read. */
  public static ObjectNode patchOf(JsonNode seen) {
    ObjectNode patch = Json.object();
    Json.with(patch, "metadata")
        .put("resourceVersion", Json.text(seen, "metadata", "resourceVersion"));
    return patch;
  }

  /**
   * Changes an object by a strategic merge patch. If the patch has a {@code resourceVersion}, the
   * server refuses it once the object has another one (409).
   */
  public void patch(Ref ref, JsonNode patch) {
    patch(ref, patch, PatchContext.of(PatchType.STRATEGIC_MERGE));
  }

  private void patch(Ref ref, JsonNode patch, PatchContext merge) {
    var type = ApiRequests.definition(ref.type(), ref.apiVersion().replaceFirst("^.*/", ""));
    merge.setFieldManager(FIELD_MANAGER);
    api.call(() ->
        client
            .genericKubernetesResources(type)
            .inNamespace(ref.namespace())
            .withName(ref.name())
            .patch(merge, patch.toString()));
  }

  /** Deletes an object. Its controller may take a while to finish this. */
  public void delete(Ref ref) {
    api.send(ref.path(), "DELETE", "{}");
  }

  /**
   * Deletes an object, if it is still the one that was read: a successor of the same name stays.
   */
  public void delete(Ref ref, JsonNode seen) {
    api.delete(ref.path(), seen);
  }

  /** Does the same, and accepts that the object is gone or has a successor. */
  public void deleteIfSame(String path, JsonNode seen) {
    api.deleteIfSame(path, seen);
  }

  /**
   * Deletes an object without those that it owns, if it is unchanged since it was read. A
   * StatefulSet leaves its pods behind, and they keep running.
   */
  public void deleteAlone(Ref ref, JsonNode seen) {
    ObjectNode options = ApiRequests.deleteOptions(seen).put("propagationPolicy", "Orphan");
    Json.with(options, "preconditions")
        .put("resourceVersion", Json.text(seen, "metadata", "resourceVersion"));
    api.send(ref.path(), "DELETE", options.toString());
  }

  /** Deletes a pod without a grace period. Its processes are killed. */
  public void deleteNow(Ref pod) {
    api.send(pod.path(), "DELETE", "{\"gracePeriodSeconds\":0}");
  }

  /** Does the same, if the pod is still the one that was read. */
  public void deleteNow(Ref pod, JsonNode seen) {
    ObjectNode options = ApiRequests.deleteOptions(seen).put("gracePeriodSeconds", 0);
    api.send(pod.path(), "DELETE", options.toString());
  }

  /**
   * Sets the number of replicas, whatever else changes in the object meanwhile. The controller
   * updates the object's status all the time, and that must not make this request fail, so the
   * request names no {@code resourceVersion}. It does name the {@code uid}: an object that was
   * created again is a different one.
   */
  public void scale(Ref ref, int replicas) {
    String path = ref.path() + "/scale";
    ObjectNode scale =
        api.get(path)
            .map(Json::parse)
            .orElseThrow(() -> new ApiException(NOT_FOUND, ref + " not found"));
    scale.withObjectProperty("metadata").remove("resourceVersion");
    scale.withObjectProperty("spec").put("replicas", replicas);
    api.send(path, "PUT", scale.toString());
  }

  /** The last lines of a container's log. */
  public String lastLines(Ref pod, String container, int lines) {
    return api.get(
            "%s/log?container=%s&tailLines=%d".formatted(pod.path(), Ref.encoded(container), lines))
        .orElse("");
  }

  /** The log of a container so far. */
  public String logs(Ref pod, String container) {
    return api.get(pod.path() + "/log?container=" + Ref.encoded(container)).orElse("");
  }

  /**
   * Reads a container's log as a stream.
   *
   * @param previous whether to read that of the container's previous run
   * @param since empty for the whole log; a sandbox accepts nothing else
   */
  public <T> T readLog(
      Ref pod,
      String container,
      boolean previous,
      Optional<Instant> since,
      ApiRequests.BodyReader<T> reader) {
    String from = since.map(it -> "&sinceTime=" + it.truncatedTo(ChronoUnit.SECONDS)).orElse("");
    return api.stream(
        "%s/log?container=%s&previous=%s%s"
            .formatted(pod.path(), Ref.encoded(container), previous, from),
        reader);
  }

  /** Runs a command in a container, and returns why it has failed; empty if it has succeeded. */
  public Optional<String> exec(Ref pod, String container, Duration timeout, String... command)
      throws InterruptedException {
    return exec(pod, container, timeout, OutputStream.nullOutputStream(), command);
  }

  /** Does the same, and writes the command's output to a stream. */
  public Optional<String> exec(
      Ref pod, String container, Duration timeout, OutputStream out, String... command)
      throws InterruptedException {
    try (ExecWatch run =
        client
            .pods()
            .inNamespace(pod.namespace())
            .withName(pod.name())
            .inContainer(container)
            .writingOutput(out)
            .writingError(OutputStream.nullOutputStream())
            .exec(command)) {
      Integer code = run.exitCode().get(timeout.toSeconds(), TimeUnit.SECONDS);
      return Optional.of("the command exited with " + code)
          .filter(_ -> !Integer.valueOf(0).equals(code));
    } catch (TimeoutException e) {
      return Optional.of("the command did not finish within %d s".formatted(timeout.toSeconds()));
    } catch (KubernetesClientException | ExecutionException e) {
      return Optional.of("the API server did not run the command: " + e.getMessage());
    }
  }

  /** Passes on each line of a container's log, until the container exits. */
  public void followLog(Ref ref, String container, Consumer<String> out) {
    try (LogWatch watch =
            client
                .pods()
                .inNamespace(ref.namespace())
                .withName(ref.name())
                .inContainer(container)
                .watchLog();
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(watch.getOutput(), StandardCharsets.UTF_8))) {
      lines.lines().forEach(out);
    } catch (KubernetesClientException e) {
      throw ApiErrors.of(e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Converts an exception of fabric8. If a credential plugin or a proxy is the reason, the message
   * names it.
   */
  private RuntimeException refusal(KubernetesClientException e) {
    for (Throwable cause = e; cause != null; cause = cause.getCause()) {
      if (cause instanceof CommandException refusal) {
        return refusal;
      }
    }
    ApiException refusal = ApiErrors.of(e);
    return connection
        .tunnel()
        .flatMap(Tunnel::failure)
        .filter(reason -> refusal.isUnanswered())
        .map(reason -> new ApiException(0, reason))
        .orElse(refusal);
  }

  @Override
  public void close() {
    try (secretFiles) {
      connection.close();
    }
  }
}
