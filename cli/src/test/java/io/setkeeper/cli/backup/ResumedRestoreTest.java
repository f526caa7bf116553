package io.setkeeper.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.cli.Main;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.json.Meta;
import io.setkeeper.manifests.model.Kind;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.remote.Environment;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.KubeContext;
import io.setkeeper.remote.cluster.KubernetesTarget;
import io.setkeeper.remote.cluster.MongoDeployment;
import io.setkeeper.remote.cluster.MongoSet;
import io.setkeeper.remote.cluster.Ref;
import io.setkeeper.remote.cluster.RuntimeTarget;
import io.setkeeper.restore.UnfinishedRestore;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.restore.state.RestoreStore;
import io.setkeeper.status.problem.InPlaceSwitch;
import io.setkeeper.testkit.FakeApi;
import io.setkeeper.web.WebJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/**
 * Restores whose commands stop early, with a fake API server that stores objects. For the cluster,
 * a command whose requests are all rejected from some moment on is the same as a killed one.
 */
class ResumedRestoreTest {
  private static final String INTO = "restore --to latest --into mine";
  private static final String RUNNING = "{'running': {}}";
  private static final String DONE = "{'terminated': {'exitCode': 0}}";

  private final FakeApi api = new FakeApi().storing();
  private final Path kubeconfig;
  private final Kube kube;
  private final List<String> before;
  private String output = "";

  ResumedRestoreTest(@TempDir Path directory) throws IOException {
    kubeconfig = api.kubeconfig(directory);
    kube = Kube.open(kubeconfig);
    kube.create(Ref.to(Kind.STATEFUL_SET, "shop", "mongo"), Json.parse(RestoreCommandTest.SET));
    create(Kind.SERVICE, "shop", "mongo");
    create(Kind.NAMESPACE, "", "mine");
    create(Kind.PERSISTENT_VOLUME_CLAIM, "mine", "uploads");
    before = api.stored();
  }

  @AfterEach
  void close() {
    kube.close();
    api.close();
  }

  private void create(Kind kind, String namespace, String name) {
    kube.create(
        Ref.to(kind, namespace, name),
        Meta.create(kind.apiVersion(), kind.kind(), namespace, name));
  }

  private void createPod(String state) {
    String pod =
        "{'metadata': {'name': 'mongo-0', 'namespace': 'mine'}, 'status': {'initContainerStatuses': [{'name': 'restore', 'state': %s}]}}"
            .formatted(state);
    kube.create(Ref.to(Kind.POD, "mine", "mongo-0"), Json.parse(pod.replace('\'', '"')));
  }

  private int run(String command) {
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text, true);
    String all =
        command.contains("--kubeconfig") ? command : command + " --kubeconfig " + kubeconfig;
    int code = Main.run(all.split(" ", -1), writer, writer);
    output = text.toString();
    return code;
  }

  /** Runs a command until it has made some writes, and returns whether it has started its pods. */
  private boolean runUntilKilled(String command, int writes) {
    AtomicInteger left = new AtomicInteger(writes);
    AtomicBoolean hasStarted = new AtomicBoolean();
    AtomicInteger reads = new AtomicInteger();
    var _ =
        api.reacting((request, body) -> {
          if (left.get() <= 0 || (hasStarted.get() && reads.incrementAndGet() > 1)) {
            api.failNext(401);
          } else if (!request.startsWith("GET") && !request.contains("dryRun")) {
            left.decrementAndGet();
            hasStarted.compareAndSet(false, body.contains("-started"));
          }
        });
    assertThat(run(command)).as(() -> output).isEqualTo(2);
    var _ = api.reacting((_, _) -> {});
    return hasStarted.get();
  }

  private void start(String command) {
    assertThat(runUntilKilled(command, Integer.MAX_VALUE)).as(output).isTrue();
  }

  /** The command in the last output that follows a text. */
  private String printed(String text) {
    assertThat(output).contains(text + ": setkeeper ");
    return output
        .substring(output.indexOf(text + ": setkeeper "))
        .lines()
        .findFirst()
        .orElseThrow()
        .replaceFirst(".*: setkeeper ", "");
  }

  @ParameterizedTest
  @ValueSource(strings = {INTO, "at 2026-12-17T14:03:07Z"})
  void afterAKillAtAnyWriteTheSameCommandContinuesAndAbortLeavesWhatWasThereBefore(String command) {
    int writes = 0;
    boolean hasStarted;
    do {
      hasStarted = runUntilKilled(command, ++writes);

      start(command);
      assertThat(api.stored()).filteredOn(it -> it.contains("/statefulsets/")).hasSize(2);

      assertThat(run("restore --abort")).as(() -> output).isZero();
      assertThat(api.stored()).as("after %d writes", writes).isEqualTo(before);
    } while (!hasStarted);
    assertThat(writes).isGreaterThan(4);
  }

  @Test
  void latestIsResumedWithThePrintedCommandEvenIfTheOriginalIsGone() {
    start("restore --to latest --replicas 5");
    kube.delete(Ref.to(Kind.STATEFUL_SET, "shop", "mongo"));
    List<String> objects = api.stored();

    start(printed("To resume it"));

    assertThat(output).startsWith("Resuming the restore");
    assertThat(api.stored()).isEqualTo(objects);
  }

  @Test
  void aRestoreFromARepositoryIsResumedWithoutOpeningItAndItsPasswordIsNotCompared() {
    start(INTO);
    RestoreState state = new RestoreStore(kube).in("mine").getFirst();
    ObjectNode map = kube.find(state.ref()).orElseThrow();
    String json = Json.text(map, "data", "restore.json");
    Json.with(map, "data")
        .put(
            "restore.json",
            json.replace("\"--into\"", "\"--from\",\"/missing/rest:http://host/\",\"--into\""));
    kube.patch(state.ref(), map);

    start(INTO + " --from /missing/rest:http://ann:sesame@host/");

    assertThat(output).startsWith("Resuming the restore").doesNotContain("sesame");
  }

  @Test
  void onlyANewRestoreRefusesAFilledOutputDirectory(@TempDir Path directory) throws IOException {
    String command = INTO + " --backups off --output-dir " + directory;
    start(command);
    Files.writeString(directory.resolve("statefulset.yaml"), "");

    start(command);
    assertThat(output).startsWith("Resuming the restore");
    assertThat(run(command + " --abort")).as(() -> output).isZero();

    assertThat(run(command)).isEqualTo(2);
    assertThat(output).contains("is not empty");
  }

  @Test
  void aHalfWrittenOutputDirectoryIsCompletedButNoFileIsOverwritten(@TempDir Path path)
      throws IOException {
    ManifestDirectory directory = new ManifestDirectory(path);
    SetFiles files = new SetFiles(List.of(new Source("set.yaml", "set")), "keys", List.of());
    directory.complete(files);
    Files.delete(path.resolve("set.yaml"));

    directory.complete(files);
    assertThat(path.resolve("set.yaml")).hasContent("set");

    Files.writeString(directory.secrets(), "mine");
    assertThatThrownBy(() -> directory.complete(files)).hasMessageContaining("other content");
    assertThat(directory.secrets()).hasContent("mine");
  }

  @Test
  void theStatusOfASetThatASwitchHasStoppedAdvisesTheRestoreInsteadOfScaling() {
    kube.patch(
        Ref.to(Kind.STATEFUL_SET, "shop", "mongo"), Json.parse("{\"spec\": {\"replicas\": 0}}"));
    Ref state = Ref.to(Kind.CONFIG_MAP, "shop", "setkeeper-restore-in-place-mongo");
    ObjectNode map = Meta.create("v1", "ConfigMap", "shop", state.name());
    Json.with(map, "data").put(InPlaceSwitch.KEY, "previous");
    kube.create(state, map);

    assertThat(run("status")).isOne();
    assertThat(output)
        .contains("restore statefulset/mongo --in-place --back")
        .doesNotContain("setkeeper scale");
  }

  @Test
  void otherOptionsAreRefusedAndLeaveTheRestoreAlone() {
    start(INTO);
    List<String> objects = api.stored();

    assertThat(run(INTO + " --storage 5Gi")).isEqualTo(2);

    assertThat(output).contains("has an unfinished restore from another command", "--abort");
    assertThat(api.stored()).isEqualTo(objects);
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "mine"})
  void theStatusOfBothSetsShowsTheProgressAndTheCommands(String namespace) {
    start(INTO);
    createPod(RUNNING);
    var _ = api.with("GET /api/v1/namespaces/mine/pods/mongo-0/log", "Fetched 3 of 9 GB\n");

    var _ = run("status -n " + namespace);

    assertThat(output).contains("Unfinished restore to", "mongo-0: Fetched 3 of 9 GB");
    assertThat(printed("continue with"))
        .startsWith("restore statefulset/mongo --to latest --into mine -n shop");
    assertThat(run(printed("To remove it") + " --dry-run")).isZero();
    assertThat(output).contains("Delete ", "statefulset/mongo").doesNotContain("uploads");
  }

  @ParameterizedTest
  @CsvSource({
    "PodInitializing, the container restore is waiting",
    "ErrImagePull, Waiting for the image of container restore: cause",
    "CreateContainerConfigError, Waiting for container restore to start"
  })
  void theStatusSaysWhatAPodWaitsFor(String reason, String line) {
    start(INTO);
    createPod("{'waiting': {'reason': '%s', 'message': 'cause'}}".formatted(reason));

    var _ = run("status");

    assertThat(output).contains("mongo-0: " + line);
  }

  @Test
  void theWebUiShowsARestoreAsAnOperationWithCommandsToCopy() {
    start(INTO);
    createPod(DONE);
    RuntimeTarget runtime =
        new KubernetesTarget(
            KubeContext.read(Optional.of(kubeconfig), Optional.empty(), Environment.ofProcess()));
    MongoDeployment original =
        new MongoDeployment.ReplicaSet(kube, runtime, MongoSet.in(kube, "shop").getFirst());

    ObjectNode detail = WebJson.withRestores(Json.object(), UnfinishedRestore.of(original));

    assertThat(detail.at("/operations/0/steps/0/what").asString())
        .isEqualTo("mongo-0: the data is restored");
    assertThat(detail.findValuesAsString("command"))
        .containsExactly(
            "setkeeper " + printed("To resume it"), "setkeeper " + printed("To remove it"));
  }

  @Test
  void aSetWithItsDataIsDeletedOnlyAfterAConfirmation() {
    start(INTO);
    create(Kind.PERSISTENT_VOLUME_CLAIM, "mine", "data-mongo-0");
    createPod(DONE);
    List<String> objects = api.stored();

    assertThat(run("restore --abort")).isEqualTo(2);
    assertThat(output).contains("applications may have written");
    assertThat(api.stored()).isEqualTo(objects);

    kube.delete(Ref.to(Kind.POD, "mine", "mongo-0"));
    create(Kind.CONFIG_MAP, "mine", "mongo-setkeeper");
    assertThat(run("restore --abort")).isEqualTo(2);
    assertThat(run(printed("these writes"))).isZero();
    assertThat(api.stored()).isEqualTo(before);
  }

  @Test
  void aStatefulSetFromTheUsersManifestsIsNeverDeleted() {
    start(INTO);
    create(Kind.PERSISTENT_VOLUME_CLAIM, "mine", "data-mongo-0");
    kube.delete(Ref.to(Kind.STATEFUL_SET, "mine", "mongo"));
    create(Kind.STATEFUL_SET, "mine", "mongo");
    List<String> objects =
        api.stored().stream().filter(it -> !it.contains("setkeeper-restore-")).toList();

    assertThat(run("restore --abort --yes")).isZero();

    assertThat(output).contains("is kept");
    assertThat(api.stored()).isEqualTo(objects);
  }

  @Test
  void anAbortThatIsKilledAfterTheStatefulSetIsFinishedByTheNextOne() {
    start(INTO);
    create(Kind.PERSISTENT_VOLUME_CLAIM, "mine", "data-mongo-0");
    var _ = runUntilKilled("restore --abort", 1);

    assertThat(run(INTO)).isEqualTo(2);
    assertThat(output).contains("statefulset.apps/mongo in namespace mine was deleted");

    assertThat(run(printed("To remove it"))).isZero();
    assertThat(api.stored()).isEqualTo(before);
  }

  @Test
  void abortAsksWhichOfSeveralRestoresIsMeant() {
    start(INTO);
    start("at latest");

    assertThat(run("restore --abort")).isEqualTo(2);
    assertThat(output).contains("--abort --into mine", "--abort --into mongo-at-latest");
  }

  @Test
  void aFailedRestorePrintsThePodsLogAndDeletesWhatItCreated() {
    String pods = "GET /api/v1/namespaces/mine/pods";
    String failed =
        """
        {"items": [{"metadata": {"name": "mongo-0", "namespace": "mine"}, "status": {"initContainerStatuses": [
          {"name": "restore", "state": {"terminated": {"exitCode": 1, "message": "no space"}}}]}}]}\
        """;
    var _ =
        api.with(pods + "/mongo-0/log", "Fetching\nno space\n")
            .reacting((request, _) -> {
              if (request.matches("(POST|DELETE) .*/statefulsets.*")) {
                var _ = api.with(pods, request.startsWith("POST") ? failed : "{}");
              }
            });

    assertThat(run(INTO)).isEqualTo(2);

    assertThat(output)
        .containsSubsequence(
            "statefulset.apps/mongo created", "Fetching", "The restore failed: no space")
        .doesNotContain("resume");
    assertThat(api.stored()).isEqualTo(before);
  }
}
