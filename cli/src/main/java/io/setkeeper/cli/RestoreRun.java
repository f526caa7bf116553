package io.setkeeper.cli;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.mongodb.MongodAccess;
import io.setkeeper.operations.restore.Restore;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Access;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.server.ShutdownSignal;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A restore of which nothing stays if it fails or is broken off. */
final class RestoreRun {
  private final Kube kube;
  private final Restore restore;

  /** The namespace that this restore has created. Another one may have the same name. */
  private volatile Optional<ObjectNode> namespace = Optional.empty();

  RestoreRun(Kube kube, Restore restore) {
    this.kube = kube;
    this.restore = restore;
  }

  /**
   * Login and TLS for the restored members. They have the certificates of the original's, whose
   * host names differ.
   */
  static MongodAccess access(SetOption.Opened original) {
    return Access.at(original.place(), original.set(), Environment.ofProcess()).onLoopback();
  }

  /** Restores the data, and returns the restored set. */
  MongoSet run() throws InterruptedException {
    boolean restored = false;
    try (ShutdownSignal.Action _ = ShutdownSignal.then("undo", this::delete)) {
      MongoSet created = restore.run(it -> namespace = Optional.of(it));
      restored = true;
      return created;
    } finally {
      if (!restored && !ShutdownSignal.received()) {
        delete();
      }
    }
  }

  /** Deletes the restored set with its data. */
  void delete() {
    namespace.ifPresent(
        own -> {
          Ref ref = Ref.to(Kind.NAMESPACE, "", Json.name(own));
          if (kube.find(ref).filter(it -> Json.uid(it).equals(Json.uid(own))).isPresent()) {
            kube.delete(ref, own);
          }
        });
  }
}
