package io.setkeeper.glusterfs.service;

import io.setkeeper.glusterfs.gluster.Gluster;
import io.setkeeper.glusterfs.gluster.GlusterFailure;
import io.setkeeper.glusterfs.gluster.Peer;
import io.setkeeper.glusterfs.volume.Pool;
import io.setkeeper.glusterfs.volume.Volume;
import io.setkeeper.glusterfs.volume.VolumeLabels;
import io.setkeeper.glusterfs.volume.VolumeRequest;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The requests of heketi's API that Kubernetes makes. Questions are answered at once. Changes
 * become a {@link QueuedOperation}.
 */
record Api(
    Gluster gluster,
    PoolReader reader,
    Operations operations,
    VolumeCreation creation,
    Removal removal,
    int copies) {
  /**
   * Answers a request.
   *
   * @param path such as {@code /volumes/ID}
   * @throws RefusedRequest if it can't be fulfilled as it is
   * @throws GlusterFailure if Gluster does not answer
   */
  Reply answer(String method, String path, String body)
      throws RefusedRequest, GlusterFailure, InterruptedException {
    String[] parts = path.substring(1).split("/", -1);
    String id = parts.length > 1 ? parts[1] : "";
    return switch (method + " " + form(parts)) {
      case "POST /volumes" -> create(RequestReader.volume(body, copies));
      case "GET /volumes" -> Reply.json(Answers.volumes(reader.read()));
      case "GET /volumes/ID" -> volume(id);
      case "DELETE /volumes/ID" -> delete(id);
      case "POST /volumes/ID/expand" -> expand(id, RequestReader.growth(body));
      case "GET /queue/ID" -> queue(id);
      case "GET /clusters" -> Reply.json(Answers.clusters());
      case "GET /clusters/ID" -> cluster(id);
      case "GET /nodes/ID" -> node(id);
      default ->
          throw new RefusedRequest(
              HttpURLConnection.HTTP_NOT_FOUND,
              "This service has no %s %s. It offers what Kubernetes needs of heketi's API"
                  .formatted(method, path));
    };
  }

  /** The path with {@code ID} in place of the id. */
  private static String form(String[] parts) {
    String rest =
        parts.length > 2 ? "/" + String.join("/", List.of(parts).subList(2, parts.length)) : "";
    return "/" + parts[0] + (parts.length > 1 ? "/ID" : "") + rest;
  }

  /**
   * A repeated request gets the volume that exists. Without a name, nothing tells a repetition from
   * another PVC's request.
   */
  private Reply create(VolumeRequest request)
      throws RefusedRequest, GlusterFailure, InterruptedException {
    if (request.name().isPresent()) {
      String name = request.name().get();
      Pool pool = reader.read();
      Optional<Volume> existing = pool.named(name);
      if (existing.isPresent()) {
        if (existing.get().fulfils(request)) {
          return Reply.accepted(new QueuedOperation.Create(existing.get().id()));
        }
        throw RefusedRequest.conflict(request, existing.get().size(), existing.get().gid());
      }
      if (pool.isForeign(name)) {
        throw new RefusedRequest(
            HttpURLConnection.HTTP_CONFLICT,
            "The pool has a volume %s that this service has not created".formatted(name));
      }
    }
    String id = UUID.randomUUID().toString().replace("-", "");
    return Reply.accepted(
        operations.create(
            new QueuedOperation.Create(id), request, () -> creation.create(id, request)));
  }

  private Reply volume(String id) throws RefusedRequest, GlusterFailure, InterruptedException {
    Pool pool = reader.read();
    return Reply.json(
        Answers.volume(pool.volume(id).orElseThrow(RefusedRequest::idNotFound), pool));
  }

  private Reply delete(String id) throws RefusedRequest, GlusterFailure, InterruptedException {
    if (!reader.read().has(id)) {
      throw RefusedRequest.idNotFound();
    }
    QueuedOperation deletion = new QueuedOperation.Delete(id);
    operations.start(deletion, () -> removal.delete(id));
    return Reply.accepted(deletion);
  }

  /** Volumes share the disks below them, so that only the size in the books grows. */
  private Reply expand(String id, int growth)
      throws RefusedRequest, GlusterFailure, InterruptedException {
    Volume volume = reader.read().volume(id).orElseThrow(RefusedRequest::idNotFound);
    int size;
    try {
      size = Math.addExact(volume.size(), growth);
    } catch (ArithmeticException e) {
      throw RefusedRequest.badRequest("No volume can grow by %d GiB".formatted(growth));
    }
    QueuedOperation expansion = new QueuedOperation.Expand(id, size);
    operations.start(expansion, () -> gluster.set(volume.name(), VolumeLabels.size(size)));
    return Reply.accepted(expansion);
  }

  /**
   * How far an operation is. If it has ended, Gluster shows whether it was done, so the answer is
   * right after a restart too. An operation that was cut short is an error, and Kubernetes makes
   * its request again. It must not be "not found", which counts as done for a deletion.
   */
  private Reply queue(String id) throws RefusedRequest, InterruptedException {
    QueuedOperation operation =
        QueuedOperation.parse(id)
            .orElseThrow(
                () -> new RefusedRequest(HttpURLConnection.HTTP_NOT_FOUND, "No operation " + id));
    return switch (operations.progress(operation)) {
      case Operations.Progress.Pending() -> Reply.pending();
      case Operations.Progress.Failed(String reason) ->
          throw new RefusedRequest(HttpURLConnection.HTTP_INTERNAL_ERROR, reason);
      case Operations.Progress.Ended() -> outcome(operation);
    };
  }

  private Reply outcome(QueuedOperation operation) throws RefusedRequest, InterruptedException {
    Pool pool;
    try {
      pool = reader.read();
    } catch (GlusterFailure unknown) {
      return Reply.pending(); // an error would make the client forget a volume that may exist
    }
    Optional<Volume> volume = pool.volume(operation.volume());
    boolean done =
        switch (operation) {
          case QueuedOperation.Create _ -> volume.isPresent();
          case QueuedOperation.Delete(String id) -> !pool.has(id);
          case QueuedOperation.Expand(_, int size) ->
              volume.filter(v -> v.size() >= size).isPresent();
        };
    if (!done) {
      throw new RefusedRequest(
          HttpURLConnection.HTTP_INTERNAL_ERROR,
          operation + " was interrupted by a restart of the service: repeat the request");
    }
    return operation instanceof QueuedOperation.Delete
        ? Reply.noContent()
        : Reply.seeVolume(operation.volume());
  }

  private Reply cluster(String id) throws RefusedRequest, GlusterFailure, InterruptedException {
    if (!id.equals(Answers.CLUSTER)) {
      throw RefusedRequest.idNotFound();
    }
    return Reply.json(Answers.cluster(reader.read()));
  }

  private Reply node(String id) throws RefusedRequest, GlusterFailure, InterruptedException {
    Peer peer =
        reader.peers().stream()
            .filter(one -> one.id().equals(id))
            .findFirst()
            .orElseThrow(RefusedRequest::idNotFound);
    try {
      return Reply.json(Answers.node(peer, InetAddress.getByName(peer.host()).getHostAddress()));
    } catch (UnknownHostException e) {
      throw new RefusedRequest(
          HttpURLConnection.HTTP_INTERNAL_ERROR,
          "The pool's machine %s has no address: add it to /etc/hosts".formatted(peer.host()));
    }
  }
}
