package io.setkeeper.restore.state;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.Ref;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * The reader and writer of {@link RestoreState}s and of the objects that they own. Every write but
 * {@link #replace} can be repeated.
 *
 * <p>If a restore works in another namespace than the original's, that gets a duplicate of the
 * ConfigMap, by which {@code status} finds the restore. The user may lack the permission for that,
 * or for any write but a creation. So the duplicate is optional, and a milestone is a ConfigMap of
 * its own.
 */
public record RestoreStore(Kube kube) {
  private static final String STARTED = "started";
  private static final String FINISHED = "finished";

  /** The unfinished restores from or into a namespace, as far as the user may read them. */
  public List<RestoreState> in(String namespace) {
    return Kube.ifAllowed(() -> RestoreState.STORE.list(kube, namespace)).stream()
        .flatMap(List::stream)
        .flatMap(map -> RestoreState.of(map).stream())
        .flatMap(seen -> Kube.ifAllowed(() -> reread(seen)).orElse(Optional.of(seen)).stream())
        .distinct()
        .toList();
  }

  /** The same in all namespaces. */
  public List<RestoreState> everywhere() {
    return in("");
  }

  /** The unfinished restores of which a deployment is the original or the result. */
  public List<RestoreState> of(MongoDeployment deployment) {

    return in(deployment.namespace()).stream()
        .filter(it -> it.source().equals(deployment.ref()))
        .toList();
  }

  /** The current state of a restore; empty if it is finished or aborted. */
  public Optional<RestoreState> reread(RestoreState state) {
    return kube.find(state.ref())
        .flatMap(RestoreState::of)
        .filter(it -> it.namespace().equals(state.namespace()))
        .filter(_ -> kube.find(milestone(state, FINISHED)).isEmpty())
        .filter(_ ->
            kube.findIfAllowed(Kind.NAMESPACE, state.namespace())
                .filter(Json::terminating)
                .isEmpty());
  }

  /** Stores a new restore. Its namespace must exist. */
  public void begin(RestoreState state) {
    var _ = create(state, state.ref(), state.toConfigMap(state.namespace()));
    String original = state.sourceNamespace();
    if (!original.equals(state.namespace())) {
      ObjectNode duplicate = state.toConfigMap(original);
      // Kubernetes then deletes the duplicate with the restored set's namespace.
      kube.findIfAllowed(Kind.NAMESPACE, state.namespace())
          .map(owner -> Meta.reference(owner, false).put("blockOwnerDeletion", false))
          .ifPresent(it -> Json.list(Json.with(duplicate, "metadata"), "ownerReferences").add(it));
      try {
        var _ = Kube.ifAllowed(() -> create(state, state.refIn(original), duplicate));
      } catch (ApiException e) {
        // The original's namespace may be lost.
        if (!e.isNotFound()) {
          throw e;
        }
      }
    }
  }

  /** Stores changed details or objects. This needs the permission to patch ConfigMaps. */
  public void update(RestoreState state) {
    kube.patch(state.ref(), state.toConfigMap(state.namespace()).retain("data"));
  }

  /**
   * Stores a state by compare-and-set, for a restore whose ID is not unique. A repetition fails.
   *
   * @param seen the ConfigMap as it was read; empty if there was none
   * @param data further keys, for readers that don't parse the state
   */
  public void replace(Optional<ObjectNode> seen, RestoreState state, Map<String, String> data) {
    ObjectNode map = state.toConfigMap(state.namespace());
    data.forEach(Json.with(map, "data")::put);
    RestoreState.STORE.save(kube, seen, map);
  }

  /**
   * Creates an object for a restore, unless one of its name exists.
   *
   * @return whether the object belongs to the restore; false if it was there before
   */
  public boolean create(RestoreState state, Ref ref, ObjectNode object) {
    try {
      kube.create(ref, state.marked(object));
      return true;
    } catch (ApiException e) {
      if (!e.isConflict()) {
        throw e;
      }
      return state.owns(kube.find(ref).orElseThrow(() -> e));
    }
  }

  /** Records that all objects were created. One that is missing afterwards was deleted. */
  public void markStarted(RestoreState state) {
    var _ = mark(state, STARTED);
  }

  public boolean hasStarted(RestoreState state) {
    return kube.find(milestone(state, STARTED)).isPresent();
  }

  /** Deletes those of {@link RestoreState#objects} that the restore owns, the last one first. */
  public void deleteObjects(RestoreState state) {
    String own = "/namespaces/" + state.namespace() + "/";
    for (String path :
        state.objects().reversed().stream().filter(it -> it.contains(own)).toList()) {
      kube.findAt(path).filter(state::owns).ifPresent(it -> kube.deleteIfSame(path, it));
    }
  }

  /** Forgets a restore that is finished or aborted. Nothing can resume or abort it afterwards. */
  public void finish(RestoreState state) {
    if (!delete(state.ref())) {
      var _ = Kube.ifAllowed(() -> mark(state, FINISHED));
    }
    var _ = delete(milestone(state, STARTED));
    var _ = delete(state.refIn(state.sourceNamespace()));
  }

  private boolean mark(RestoreState state, String name) {
    Ref ref = milestone(state, name);
    ObjectNode map = Meta.create("v1", Kind.CONFIG_MAP.kind(), ref.namespace(), ref.name());
    return create(state, ref, map);
  }

  private static Ref milestone(RestoreState state, String name) {
    return Ref.to(Kind.CONFIG_MAP, state.namespace(), state.ref().name() + "-" + name);
  }

  /** Returns whether the object is gone. */
  private boolean delete(Ref ref) {
    return Kube.ifAllowed(
            () -> {
              kube.find(ref).ifPresent(it -> kube.deleteIfSame(ref.path(), it));
              return ref;
            })
        .isPresent();
  }
}
