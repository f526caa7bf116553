package io.setkeeper.web;

import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.engine.wording.Wording;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.operations.inventory.UnfinishedOperation;
import io.setkeeper.remote.CommandException;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.restore.UnfinishedRestore;
import io.setkeeper.status.migration.MigrationStatus;
import io.setkeeper.status.overview.SetRow;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The responses of the web UI's API. Pure. */
public record WebJson(Instant now, boolean isSandbox) {
  private static final Comparator<ObjectNode> NEEDIEST_FIRST =
      Comparator.comparing(WebJson::condition)
          .thenComparing(it -> Json.text(it, "namespace"))
          .thenComparing(it -> Json.text(it, it.has("cluster") ? "cluster" : "statefulSet"));

  private static SetRow.Condition condition(ObjectNode entry) {
    return SetRow.Condition.valueOf(Json.text(entry, "condition").toUpperCase(Locale.ROOT));
  }

  /**
   * The list of sets.
   *
   * @param contexts all that the user can choose
   * @param places the chosen ones
   */
  public ObjectNode sets(List<String> contexts, List<SetList.Known> places) {
    ObjectNode json = answer();
    contexts.stream().sorted().forEach(json.putArray("contexts")::add);
    json.putArray("places").addAll(places.stream().map(WebJson::runtime).toList());
    json.putArray("sets")
        .addAll(places.stream().flatMap(this::entries).sorted(NEEDIEST_FIRST).toList());

    return json;
  }

  /** An entry for each deployment. That of a sharded cluster contains its sets. */
  private Stream<ObjectNode> entries(SetList.Known known) {
    List<SetRow> single = new ArrayList<>(known.rows());
    known.clusters().forEach(it -> single.removeAll(it.sets()));
    return Stream.concat(
            single.stream().map(it -> it.json(now)),
            known.clusters().stream().map(it -> it.json(now)))
        .map(it -> it.put("place", known.runtime()));
  }

  private static ObjectNode runtime(SetList.Known known) {
    ObjectNode json =
        Json.object().put("name", known.runtime()).put("isReading", known.isReading());
    known.failure().ifPresent(it -> json.set("failure", FailureJson.json(it)));
    return json.set("note", RemedyStep.json(RemedyStep.of(known.note())));
  }

  /** A reading of a set, with its operations. */
  public static ObjectNode detail(SetDetail detail, DeploymentInventory inventory) {
    ObjectNode json = with(detail.json(), inventory.operations().stream());
    detail
        .members()
        .flatMap(it -> it.state().status().migration())
        .filter(it -> it.stage() != MigrationStatus.Stage.FINISHED)
        .ifPresent(it -> addOperation(json, it.title(), List.of(), it.next()));
    return withRestores(json, inventory.restores());
  }

  /** The same for a sharded cluster. The operations of a part are on that part's page. */
  public static ObjectNode detail(ClusterDetail detail, DeploymentInventory inventory) {
    Stream<UnfinishedOperation> own =
        inventory.operations().stream().filter(it -> it.words().cluster().isPresent());
    return withRestores(with(detail.json(), own), inventory.restores());
  }

  private static ObjectNode with(ObjectNode json, Stream<UnfinishedOperation> operations) {
    json.putArray("operations")
        .addAll(operations.map(it -> operation(it.progress(), it.words())).toList());
    return json;
  }

  /** Adds restores to the operations of a reading. */
  public static ObjectNode withRestores(ObjectNode detail, List<UnfinishedRestore> restores) {
    restores.forEach(it -> addOperation(detail, it.title(), it.progress(), it.advice()));
    return detail;
  }

  private static void addOperation(
      ObjectNode detail, String title, List<String> progress, List<String> advice) {
    ObjectNode json = Json.list(detail, "operations").addObject().put("title", title);
    ArrayNode steps = json.putArray("steps");
    progress.forEach(it -> steps.addObject().put("what", it).put("state", "current"));
    json.set("notes", RemedyStep.json(RemedyStep.of(String.join("\n", advice))));
  }

  private static ObjectNode operation(OperationProgress operation, Wording words) {
    ObjectNode json = Json.object().put("title", words.of(operation.what()));
    ArrayNode steps = json.putArray("steps");
    for (OperationProgress.Step step : operation.steps()) {
      steps
          .addObject()
          .put("what", words.of(step.what()))
          .put("state", step.state().name().toLowerCase(Locale.ROOT));
    }
    List<RemedyStep> notes = new ArrayList<>();
    operation.waitsFor().ifPresent(it -> notes.addAll(RemedyStep.of(words.of(it))));
    operation
        .command()
        .ifPresent(it ->
            notes.add(new RemedyStep("If no command is running, continue with:", words.of(it))));
    operation.note().ifPresent(it -> notes.addAll(RemedyStep.of(words.of(it))));
    return json.set("notes", RemedyStep.json(notes));
  }

  /** One set or sharded cluster: its last reading, and why there is no newer one. */
  public ObjectNode set(Optional<ObjectNode> detail, Optional<CommandException> failure) {
    ObjectNode json = answer();
    detail.ifPresent(it -> json.set("detail", it));
    failure.ifPresent(it -> json.set("failure", FailureJson.json(it)));
    return json;
  }

  /** The fields that every response has. */
  public ObjectNode answer() {
    return Json.object().put("now", now.getEpochSecond()).put("isSandbox", isSandbox);
  }
}
