package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.manifests.drift.Aspect;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Item;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.operations.writeback.LiveSets;
import io.setkeeper.operations.writeback.ManifestFiles;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.system.FileTree;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The output of {@code create --backup}, and a fake API server to which it has been applied. */
public final class AppliedFiles implements AutoCloseable {
  public final FakeApi api = new FakeApi();
  public final Path directory;
  private final Path kubeconfig;
  private final Kube kube;
  private final Map<String, ObjectNode> objects = new TreeMap<>();

  /** Applies a copy of the files that {@link #create} has written, which a class's tests share. */
  public AppliedFiles(Path created, Path temporary) throws IOException {
    directory = temporary.resolve("shop");
    kubeconfig = api.kubeconfig(temporary);
    kube = Kube.open(kubeconfig);
    api.with(
        "GET /apis/storage.k8s.io/v1/storageclasses",
        """
        {"items": [{"metadata": {"name": "standard",
          "annotations": {"storageclass.kubernetes.io/is-default-class": "true"}}}]}
        """);
    FileTree.copy(created, directory);
    for (Item item : ManifestFiles.read(paths(), "shop", true).objects().items()) {
      objects.put(item.toString(), (ObjectNode) item.tree());
      change(item.toString(), _ -> {});
    }
  }

  /** Runs {@code create --backup} into an empty directory. */
  public static void create(Path directory, String... options) {
    Run created =
        plain(
            Stream.concat(
                Stream.of(
                    "create",
                    "shop",
                    "-n",
                    "shop",
                    "--backup",
                    "s3:https://s3.example.com/b",
                    "--sidecar-image=setkeeper/keeper:1",
                    "--mongodb-image=mongo:8.0.123",
                    "--backup-image=setkeeper/backup:1",
                    "-o",
                    directory.toString()),
                Stream.of(options)));
    assertThat(created.exitCode()).as(created.err()).isZero();
  }

  public List<String> paths() {
    return List.of(directory.toString());
  }

  /** Changes a live object, such as "StatefulSet shop". */
  public void change(String name, Consumer<ObjectNode> change) {
    ObjectNode object = Objects.requireNonNull(objects.get(name));
    change.accept(object);
    Ref ref = Ref.of(object, "shop").orElseThrow();
    api.with("GET " + ref.path(), object.toString())
        .with("GET " + ref.path() + "/scale", "{}")
        .with("PUT " + ref.path() + "/scale", "{}")
        .with(
            "GET " + ref.collection(),
            "{\"items\": %s}"
                .formatted(
                    objects.values().stream()
                        .filter(it -> Meta.kind(it).equals(Meta.kind(object)))
                        .toList()));
  }

  /** Replaces a text in the JSON of all live StatefulSets. */
  public void replace(String text, String by) {
    statefulSets()
        .forEach(
            name -> change(name, it -> it.setAll(Json.parse(it.toString().replace(text, by)))));
  }

  /** Makes the StatefulSets those of a release of the chart, and writes its values. */
  public Path asRelease(String values) throws IOException {
    statefulSets()
        .forEach(name ->
            change(
                name,
                it ->
                    Json.with(it, "metadata", "annotations")
                        .put(ChartValues.APPLIED, "{}")
                        .put("meta.helm.sh/release-name", "shop")));
    return Files.writeString(directory.resolveSibling("values.yaml"), values);
  }

  private Stream<String> statefulSets() {
    return objects.keySet().stream().filter(it -> it.startsWith("StatefulSet "));
  }

  /** The StatefulSets whose names begin with a prefix. */
  public LiveSets live(String prefix, Aspect... aspects) {
    RuntimeTarget runtime =
        new KubernetesTarget(
            KubeContext.read(Optional.of(kubeconfig), Optional.of("prod"), Environment.ofProcess()),
            Optional.empty());
    return new LiveSets(
        kube,
        runtime,
        "shop",
        List.of(aspects),
        () ->
            kube.list(Kind.STATEFUL_SET, "shop").stream()
                .filter(it -> Json.name(it).startsWith(prefix))
                .map(ObjectNode.class::cast)
                .toList());
  }

  public String text(String file) throws IOException {
    return Files.readString(directory.resolve(file));
  }

  public void edit(String file, UnaryOperator<String> edit) throws IOException {
    Files.writeString(directory.resolve(file), edit.apply(text(file)));
  }

  public Run check() {
    return run("check", directory.toString());
  }

  public Run run(String... words) {
    return plain(
        Stream.concat(
            Stream.of(words),
            Stream.of("--kubeconfig", kubeconfig.toString(), "--context", "prod")));
  }

  public static Run plain(Stream<String> words) {
    return InProcess.run(words.toList());
  }

  @Override
  public void close() {
    kube.close();
    api.close();
  }
}
