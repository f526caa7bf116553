package io.setkeeper.cli.ui;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.Refusal;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests of the page. Only for a sandbox is there one that changes something. */
public final class PageApi implements AutoCloseable {
  private record Shown(
      Site site,
      SetList list,
      Feeds<Ref, ObjectNode> details,
      Feeds<ClusterSource.Name, ObjectNode> clusters) {
    Shown(Site site, Pace pace) {
      this(
          site,
          new SetList(site, pace),
          new Feeds<>(pace.detail(), Pace.IDLE, ref -> new DetailSource(site, ref)),
          new Feeds<>(pace.list(), Pace.IDLE, name -> new ClusterSource(site, name)));
    }
  }

  private final List<Shown> places;
  private final Optional<Playground> playground;

  private PageApi(List<Site> sites, Pace pace, Optional<Playground> playground) {
    this.places = sites.stream().map(site -> new Shown(site, pace)).toList();
    this.playground = playground;
  }

  public static PageApi ofSandbox(Site sandbox) {
    return new PageApi(List.of(sandbox), Pace.SANDBOX, Optional.of(new Playground(sandbox)));
  }

  /** The page begins with the first context, and reads another only when the user chooses it. */
  public static PageApi ofClusters(List<Site> contexts) {
    return new PageApi(contexts, Pace.CLUSTER, Optional.empty());
  }

  /** The routes for {@link PageServer}. */
  public Map<String, Function<Query, JsonNode>> routes() {
    Map<String, Function<Query, JsonNode>> routes = new HashMap<>();
    routes.put("GET api/sets", this::sets);
    routes.put("GET api/set", this::set);
    routes.put("GET api/cluster", this::cluster);
    playground.ifPresent(
        it -> {
          routes.put("GET api/playground", query -> it.state(query.statefulSet(), json()));
          routes.put("POST api/playground", query -> Json.object().put("outcome", it.act(query)));
        });
    return routes;
  }

  private JsonNode sets(Query query) {
    List<Shown> chosen = query.find("all").isPresent() ? places : List.of(place(query));
    return json().sets(names(), chosen.stream().map(it -> it.list().look()).toList());
  }

  private JsonNode set(Query query) {
    Feeds.Latest<ObjectNode> latest = place(query).details().look(query.statefulSet());
    return json().set(latest.value(), latest.failure());
  }

  private JsonNode cluster(Query query) {
    Feeds.Latest<ObjectNode> latest = place(query).clusters().look(query.cluster());
    return json().set(latest.value(), latest.failure());
  }

  private Shown place(Query query) {
    String name = query.find("place").orElse(names().getFirst());
    return places.stream()
        .filter(it -> it.site().name().equals(name))
        .findFirst()
        .orElseThrow(
            () ->
                new Refusal(
                    "The web UI has no context '%s'".formatted(name),
                    "It has: " + String.join(", ", names())));
  }

  private List<String> names() {
    return places.stream().map(it -> it.site().name()).toList();
  }

  private PageJson json() {
    return new PageJson(Instant.now(), playground.isPresent());
  }

  @Override
  public void close() {
    playground.ifPresent(Playground::close);
    for (Shown place : places) {
      place.details().close();
      place.clusters().close();
      place.list().close();
      place.site().close();
    }
  }
}
