package io.setkeeper.web;

import io.setkeeper.manifests.json.Json;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.Ref;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The requests of the web UI. Only for a sandbox is there one that changes something. */
public final class WebApi implements AutoCloseable {
  /** The actions with which a user tries out failures in a sandbox. */
  public interface Playground {
    ObjectNode state(Ref set, Instant now);

    /** Carries out an action, and returns a sentence on what follows. */
    String act(Query query);

    void close();
  }

  private record Shown(
      Site site,
      SetList list,
      Feeds<Query.Name, ObjectNode> details,
      Feeds<Query.Name, ObjectNode> clusters,
      Analyses advice,
      Analyses accidents) {
    Shown(Site site, Site.Pace pace) {
      this(
          site,
          new SetList(site, pace),
          new Feeds<>(pace.detail(), Site.Pace.IDLE, name -> new DetailReader(site, name)),
          new Feeds<>(pace.list(), Site.Pace.IDLE, name -> new DetailReader(site, name)),
          new Analyses(
              Analyses.Kind.ADVICE,
              (name, since) -> new DetailReader(site, name).advise(since),
              Site.Pace.LONGEST_ANALYSIS),
          new Analyses(
              Analyses.Kind.ACCIDENTS,
              (name, since) -> new DetailReader(site, name).findAccidents(since),
              Site.Pace.LONGEST_ANALYSIS));
    }
  }

  private final List<Shown> runtimes;
  private final Optional<Playground> playground;

  private WebApi(List<Site> sites, Site.Pace pace, Optional<Playground> playground) {
    this.runtimes = sites.stream().map(site -> new Shown(site, pace)).toList();
    this.playground = playground;
  }

  public static WebApi ofSandbox(Site sandbox, Playground playground) {
    return new WebApi(List.of(sandbox), Site.Pace.SANDBOX, Optional.of(playground));
  }

  /** The web UI begins with the first context, and reads another only when the user chooses it. */
  public static WebApi ofClusters(List<Site> contexts) {
    return new WebApi(contexts, Site.Pace.CLUSTER, Optional.empty());
  }

  /** The routes for {@link WebServer}. */
  public Map<String, Function<Query, JsonNode>> routes() {
    Map<String, Function<Query, JsonNode>> routes = new HashMap<>();
    routes.put("GET api/sets", this::sets);
    routes.put(
        "GET api/set", query -> detail(runtime(query).details().look(query.deployment(false))));
    routes.put(
        "GET api/cluster", query -> detail(runtime(query).clusters().look(query.deployment(true))));
    routes.put("GET api/advice", query -> analysis(runtime(query).advice(), query));
    routes.put("GET api/accidents", query -> analysis(runtime(query).accidents(), query));
    playground.ifPresent(it -> {
      routes.put("GET api/playground", query -> it.state(query.statefulSet(), Instant.now()));
      routes.put("POST api/playground", query -> Json.object().put("outcome", it.act(query)));
    });
    return routes;
  }

  private JsonNode sets(Query query) {
    List<Shown> chosen = query.find("all").isPresent() ? runtimes : List.of(runtime(query));
    return json().sets(names(), chosen.stream().map(it -> it.list().look()).toList());
  }

  private static JsonNode analysis(Analyses analyses, Query query) {
    Query.Name name = query.deployment(query.get("of").equals("cluster"));
    return analyses.look(name, query.find("since"));
  }

  private JsonNode detail(Feeds.Latest<ObjectNode> latest) {
    return json().set(latest.value(), latest.failure());
  }

  private Shown runtime(Query query) {
    String name = query.find("place").orElse(names().getFirst());
    return runtimes.stream()
        .filter(it -> it.site().name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new CommandException(
                "The web UI has no context '%s'".formatted(name),
                "It has: " + String.join(", ", names())));
  }

  private List<String> names() {
    return runtimes.stream().map(it -> it.site().name()).toList();
  }

  private WebJson json() {
    return new WebJson(Instant.now(), playground.isPresent());
  }

  @Override
  public void close() {
    playground.ifPresent(Playground::close);
    for (Shown runtime : runtimes) {
      runtime.advice().close();
      runtime.accidents().close();
      runtime.details().close();
      runtime.clusters().close();
      runtime.list().close();
      runtime.site().close();
    }
  }
}
