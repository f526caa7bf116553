package io.setkeeper.operations.writeback;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.GitFiles;
import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.authoring.files.SourceWriter;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.manifests.UnusableManifest;
import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.drift.Drift;
import io.setkeeper.manifests.drift.JoinObjects;
import io.setkeeper.manifests.drift.LiveNamespace;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.StatefulSetObject;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.manifests.text.Edit;
import io.setkeeper.manifests.text.ObjectText;
import io.setkeeper.manifests.text.ParsedFile;
import io.setkeeper.manifests.text.Patch;
import io.setkeeper.remote.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;

/**
 * The manifests and the Helm values in the files that a user names, while they are being edited.
 */
public final class ManifestFiles {
  private final List<SourceFile> sources;
  private final String namespace;
  private final List<ParsedFile> files;
  private final Set<String> withheld = new LinkedHashSet<>();

  private ManifestFiles(List<SourceFile> read, String namespace) {
    this.sources = read.stream().filter(it -> !Kustomization.is(it.path())).toList();
    this.namespace = namespace;
    this.files = new ArrayList<>(sources.stream().map(ManifestFiles::parse).toList());
  }

  /**
   * Reads files for an edit.
   *
   * @param withSecrets whether a directory includes the Secrets that {@code create} has written
   */
  public static ManifestFiles read(List<String> paths, String namespace, boolean withSecrets) {
    if (paths.contains("-")) {
      throw new CommandException("Standard input can't be edited", "Specify a file or a directory");
    }
    List<SourceFile> read = new ArrayList<>(SourceReader.read(paths));
    if (withSecrets) {
      read.addAll(SourceReader.read(ManifestDirectory.unreadSecrets(paths, read)));
    }
    return new ManifestFiles(read, namespace);
  }

  private static ParsedFile parse(SourceFile file) {
    return ParsedFile.of(file.source().name(), file.source().text());
  }

  /** The Kubernetes objects, with all edits so far. */
  public Bundle objects() {
    return new Bundle(
        files.stream().map(it -> isValues(it) ? ParsedFile.of(it.name(), "") : it).toList(),
        namespace);
  }

  /** The documents that may be the values of a chart. */
  private List<Item> values() {
    return IntStream.range(0, files.size())
        .filter(i -> isValues(files.get(i)))
        .mapToObj(i -> new Item(files.get(i).name(), i, files.get(i).objects().getFirst()))
        .toList();
  }

  private static boolean isValues(ParsedFile file) {
    return file.trees().size() == 1
        && file.trees().stream()
            .allMatch(it -> it.isObject() && !it.has("kind") && !it.has("apiVersion"));
  }

  /** Copies an aspect of a live StatefulSet and its Secrets to their manifests. */
  public void copy(Aspect aspect, JsonNode statefulSet, LiveNamespace live) {
    Drift.of(aspect, objects(), statefulSet, live).stream()
        .filter(Drift::isWritable)
        .filter(it -> !breaksBase(it) && !leaks(it))
        .forEach(it -> apply(it.item(), it.patch()));
    if (aspect == Aspect.JOIN) {
      JoinObjects.obsolete(objects(), statefulSet).forEach(this::remove);
    }
  }

  /** Whether a change would put new credentials into Git. It is then noted for {@link #write}. */
  private boolean leaks(Drift drift) {
    Item item = drift.item();
    if (!item.is("Secret")
        || !drift.patch().changes()
        || !GitFiles.wouldAdd(sources.get(item.fileIndex()))) {
      return false;
    }
    withheld.add(
        "Did not update %s, because Git does not ignore %s. Remove the Secret from that file, or an apply undoes the change"
            .formatted(item, item.file()));
    return true;
  }

  /** Whether a document is only a part of a StatefulSet, as in a Kustomize overlay. */
  public static boolean isPatch(Item item) {
    return item.is("StatefulSet")
        && !Json.has(item.tree(), "spec", "selector")
        && !Json.has(item.tree(), "spec", "serviceName");
  }

  /**
   * In a patch, a list with only the options of one feature would replace mongod's command line.
   */
  private static boolean breaksBase(Drift drift) {
    return List.of(Aspect.TLS, Aspect.AUTHENTICATION, Aspect.SHARDING).contains(drift.aspect())
        && isPatch(drift.item())
        && PodTemplate.of(drift.item().tree()).member().isEmpty();
  }

  void apply(Item item, Patch patch) {
    if (patch.changes()) {
      files.set(
          item.fileIndex(),
          files.get(item.fileIndex()).replace(item.text(), edited(item, patch.edits())));
    }
  }

  void remove(Item item) {
    files.set(item.fileIndex(), files.get(item.fileIndex()).remove(item.text()));
  }

  /** Refuses a file in which the fields of a patch can't be changed. */
  void requireEditable(Item item, Patch patch) {
    SourceWriter.requireWritable(sources.get(item.fileIndex()));
    var _ = edited(item, patch.trialEdits());
  }

  private ObjectText edited(Item item, List<Edit.Within> edits) {
    try {
      return files.get(item.fileIndex()).edit(item.text(), edits);
    } catch (UnusableManifest e) {
      throw new CommandException(
          e.what(), "Write that part with one entry per line and without YAML anchors");
    }
  }

  /** Writes all changed files or none, and returns a line about each. An empty file is deleted. */
  public List<String> write() {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      ParsedFile file = files.get(i);
      if (!file.text().equals(sources.get(i).source().text())) {
        file.check(parse(sources.get(i)));
        SourceWriter.requireWritable(sources.get(i));
        lines.add((file.text().isEmpty() ? "Deleted " : "Updated ") + file.name());
      }
    }
    SourceWriter.replace(
        sources, files.stream().map(it -> new Source(it.name(), it.text())).toList());
    lines.addAll(withheld);
    return lines;
  }

  /**
   * The values of a set. Empty if the files have its manifest, or if it is a drained shard that has
   * been removed from them.
   *
   * @throws CommandException if no document declares it, or several that are not patches
   */
  Optional<Item> valuesOf(JsonNode set, List<String> paths) {
    List<Item> manifests = Drift.manifests(objects(), set);
    List<Item> found =
        manifests.isEmpty()
            ? values().stream()
                .filter(it -> ChartValues.accepts(it.tree()))
                .filter(it -> describes(it, set))
                .toList()
            : manifests;
    String name = "StatefulSet %s of namespace '%s'".formatted(Json.name(set), Json.namespace(set));
    if (found.stream().filter(it -> !isPatch(it)).count() > 1) {
      throw new CommandException(
          "More than one document may declare %s: %s"
              .formatted(name, found.stream().map(Item::file).collect(Collectors.joining(", "))),
          "Name only the file to edit with -f");
    }
    if (found.isEmpty() && !isRemoved(set)) {
      throw new CommandException(
          "%s is not in %s".formatted(name, String.join(", ", paths)),
          "Name %s with -f, or omit -f to have the change printed"
              .formatted(
                  ChartValues.isOfChart(set)
                      ? "the values file of its Helm release (not that of a parent chart)"
                      : Kustomization.around(paths).isEmpty()
                          ? "its manifest"
                          : "the base that has its manifest"));
    }
    return found.stream().findFirst().filter(_ -> manifests.isEmpty());
  }

  /** Argo CD renders the chart without a cluster, so only the values show which chart it is. */
  private static boolean describes(Item values, JsonNode set) {
    return ChartValues.isOfChart(set)
        || (ChartValues.release(set).isEmpty()
            && Json.has(values.tree(), "keeper", "image")
            && Json.has(values.tree(), "mongod", "image"));
  }

  private boolean isRemoved(JsonNode set) {
    return Meta.annotation(set, Annotations.DRAIN).equals("true")
        && objects()
            .sets()
            .anyMatch(it -> it.cluster().equals(new StatefulSetObject(set).cluster()));
  }
}
