package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.model.ApiException;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.ShardedCluster;
import io.setkeeper.status.Routing;
import io.setkeeper.status.StatusReader;
import io.setkeeper.status.overview.ClusterRow;
import io.setkeeper.status.overview.Overview;
import io.setkeeper.status.overview.ReaderCache;
import io.setkeeper.status.overview.SetRow;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import tools.jackson.databind.JsonNode;

/** The sets of one site. Each is read by itself, and has a row before it has answered. */
public final class SetList implements AutoCloseable {
  /** Each reading opens a port-forward to each member. */
  private static final int AT_ONCE = 8;

  /** A reading that takes longer continues, but leaves its slot to the next set. */
  private static final long SLOT_SECONDS = 2;

  /**
   * What is known of a site now.
   *
   * @param note why the list may lack sets; empty if it has all
   */
  public record Known(
      String runtime,
      boolean isReading,
      Optional<CommandException> failure,
      String note,
      List<SetRow> rows,
      List<ClusterRow> clusters) {}

  private record Listing(List<JsonNode> statefulSets, List<ShardedCluster> clusters, String note) {
    static Listing of(Overview at, List<JsonNode> statefulSets, String note) {
      return new Listing(statefulSets, at.clusters(statefulSets), note);
    }
  }

  private final Site site;
  private final Semaphore slots = new Semaphore(AT_ONCE, true);
  private final Feeds<Site, Listing> listings;
  private final Feeds<Ref, Optional<SetRow>> rows;
  private final Feeds<Query.Name, Optional<Routing>> routings;

  SetList(Site site, Site.Pace pace) {
    this.site = site;
    this.listings = new Feeds<>(pace.list(), Site.Pace.IDLE, _ -> () -> site.with(this::list));
    this.rows = new Feeds<>(pace.row(), Site.Pace.IDLE, ref -> () -> read(ref));
    this.routings = new Feeds<>(pace.row(), Site.Pace.IDLE, name -> () -> routing(name));
  }

  Known look() {
    Feeds.Latest<Listing> latest = listings.look(site);
    Listing listing =
        latest
            .value()
            .filter(_ -> latest.failure().isEmpty())
            .orElse(new Listing(List.of(), List.of(), ""));
    List<SetRow> sets = listing.statefulSets().stream().flatMap(it -> row(it).stream()).toList();
    return new Known(
        site.name(),
        latest.isUnread() || listing.statefulSets().stream().anyMatch(this::mayGetRow),
        latest.failure(),
        listing.note(),
        sets,
        listing.clusters().stream().map(it -> clusterRow(it, sets)).toList());
  }

  private ClusterRow clusterRow(ShardedCluster cluster, List<SetRow> sets) {
    Feeds.Latest<Optional<Routing>> latest = routings.look(Query.Name.of(cluster));
    return ClusterRow.of(cluster, latest.value().flatMap(it -> it), latest.failure(), sets);
  }

  private Optional<Routing> routing(Query.Name name) {
    return listings.look(site).value().stream()
        .flatMap(it -> it.clusters().stream())
        .filter(it -> Query.Name.of(it).equals(name))
        .findFirst()
        .map(cluster -> site.with(at -> at.routing(cluster)));
  }

  private Optional<SetRow> row(JsonNode statefulSet) {
    Feeds.Latest<Optional<SetRow>> latest = rows.look(ref(statefulSet));
    return latest
        .value()
        .orElseGet(() -> SetRow.unread(statefulSet))
        .map(row -> latest.failure().map(row::failed).orElse(row));
  }

  /** Only its reading shows a set whose name is in a ConfigMap. */
  private boolean mayGetRow(JsonNode statefulSet) {
    return rows.look(ref(statefulSet)).isUnread() && SetRow.unread(statefulSet).isEmpty();
  }

  private static Ref ref(JsonNode statefulSet) {
    return Ref.to(Kind.STATEFUL_SET, Json.namespace(statefulSet), Json.name(statefulSet));
  }

  private Listing list(Overview at) {
    try {
      return Listing.of(
          at,
          at.kube().list(Kind.STATEFUL_SET, site.namespace().orElse("")),
          site.namespace().map("This list has only the namespace %s."::formatted).orElse(""));
    } catch (ApiException e) {
      if (!e.isForbidden()
          || site.namespace().isPresent()
          || !(at.runtime() instanceof KubernetesTarget cluster)) {
        throw e;
      }
      return listOwn(at, cluster.context());
    }
  }

  private static Listing listOwn(Overview at, KubeContext context) {
    String other = "setkeeper ui -n NAMESPACE" + context.options();
    try {
      return Listing.of(
          at,
          at.kube().list(Kind.STATEFUL_SET, context.namespace()),
          ("You lack permission to list all namespaces, so this list has only %s. For another"
                  + " one: %s")
              .formatted(context.namespace(), other));
    } catch (ApiException e) {
      throw new CommandException(
          at.runtime().refusal(e, at.permissions()).what(),
          "Specify a namespace whose StatefulSets you may list: " + other);
    }
  }

  private Optional<SetRow> read(Ref ref) throws InterruptedException {
    slots.acquire();
    CompletableFuture<Boolean> slot = new CompletableFuture<>();
    var _ = slot.completeOnTimeout(false, SLOT_SECONDS, TimeUnit.SECONDS).thenRun(slots::release);
    try {
      return listings.look(site).value().stream()
          .flatMap(it -> it.statefulSets().stream())
          .filter(it -> ref(it).equals(ref))
          .findFirst()
          .flatMap(statefulSet -> site.with(at -> read(at, statefulSet)));
    } finally {
      slot.complete(true);
    }
  }

  private static Optional<SetRow> read(Overview at, JsonNode statefulSet) {
    try (ReaderCache<StatusReader> connections = new ReaderCache<>()) {
      return at.row(statefulSet, connections);
    }
  }

  @Override
  public void close() {
    routings.close();
    rows.close();
    listings.close();
  }
}
