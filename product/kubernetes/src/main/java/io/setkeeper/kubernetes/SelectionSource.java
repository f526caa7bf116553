package io.setkeeper.kubernetes;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.api.model.ListMeta;
import io.fabric8.kubernetes.api.model.ListOptions;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.dsl.internal.AbstractWatchManager;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.DefaultSharedIndexInformer;
import io.fabric8.kubernetes.client.informers.impl.ListerWatcher;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/**
 * The list and the watch of an informer that holds only the objects of a {@link Selection}. The
 * client's own informer holds everything that has the labels. An object never changes its name, so
 * the events of other names can be dropped.
 *
 * @param labelled the client's own list and watch of everything that has the labels
 */
record SelectionSource(
    Selection selection, Lister lister, ListerWatcher<GenericKubernetesResource, ?> labelled)
    implements ListerWatcher<GenericKubernetesResource, GenericKubernetesResourceList> {
  private static final Executor THREADS = Thread::startVirtualThread;

  /** An informer that has not started yet. */
  SharedIndexInformer<GenericKubernetesResource> informer() {
    return new DefaultSharedIndexInformer<>(GenericKubernetesResource.class, this, 0, THREADS);
  }

  /** Returns all pages as one. */
  @Override
  public CompletableFuture<GenericKubernetesResourceList> submitList(ListOptions options) {
    return CompletableFuture.supplyAsync(this::list, THREADS);
  }

  private GenericKubernetesResourceList list() {
    ListPage all = lister.list(selection);
    GenericKubernetesResourceList list = new GenericKubernetesResourceList();
    list.setMetadata(new ListMeta());
    list.getMetadata().setResourceVersion(all.resourceVersion());
    list.setItems(all.items().stream().map(TreeStore::wrap).toList());
    return list;
  }

  @Override
  public CompletableFuture<AbstractWatchManager<GenericKubernetesResource>> submitWatch(
      ListOptions options, Watcher<GenericKubernetesResource> watcher) {
    return labelled.submitWatch(options, new Filter(selection.names(), watcher));
  }

  @Override
  public Long getLimit() {
    return Lister.PAGE;
  }

  @Override
  public int getWatchReconnectInterval() {
    return labelled.getWatchReconnectInterval();
  }

  @Override
  public String getApiEndpointPath() {
    return labelled.getApiEndpointPath();
  }

  @Override
  public Config getConfig() {
    return labelled.getConfig();
  }

  private record Filter(Predicate<String> names, Watcher<GenericKubernetesResource> next)
      implements Watcher<GenericKubernetesResource> {
    @Override
    public void eventReceived(Action action, GenericKubernetesResource object) {
      boolean passes =
          switch (action) {
            case ADDED, MODIFIED, DELETED -> names.test(object.getMetadata().getName());
            case BOOKMARK, ERROR -> true;
          };
      if (passes) {
        next.eventReceived(action, object);
      }
    }

    @Override
    public boolean reconnecting() {
      return next.reconnecting();
    }

    @Override
    public void onClose() {
      next.onClose();
    }

    @Override
    public void onClose(WatcherException cause) {
      next.onClose(cause);
    }
  }
}
