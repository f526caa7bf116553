package io.setkeeper.cli.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.setkeeper.cli.Main;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.Environment;
import io.setkeeper.restore.state.RestoreState;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The command with a fake API server. */
class RestoreCommandTest {
  private static final String CORE = "/api/v1/namespaces/mine";
  private static final String SETS = "/apis/apps/v1/namespaces/mine/statefulsets";
  static final String SET =
      """
      {"metadata": {"name": "mongo", "namespace": "shop"},
       "spec": {"serviceName": "mongo", "volumeClaimTemplates": [{"metadata": {"name": "data"}}],
         "template": {"spec": {"containers": [
           {"name": "mongo", "image": "mongo", "command": ["mongod", "--replSet", "rs0"],
            "volumeMounts": [{"name": "data", "mountPath": "/data/db"}]},
           {"name": "backup", "image": "mongo", "command": ["java"],
            "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "shop/mongo"}]}]}}}}\
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @AutoClose private final FakeApi api;
  private final Path kubeconfig;

  RestoreCommandTest(@TempDir Path directory) throws IOException {
    api =
        new FakeApi()
            .with("GET /apis/apps/v1/namespaces/shop/statefulsets", "{\"items\": [" + SET + "]}")
            .with("GET /apis/apps/v1/namespaces/shop/statefulsets/mongo", SET)
            .with("GET " + CORE, "{}")
            .with("POST " + SETS, SET);
    kubeconfig = api.kubeconfig(directory);
  }

  private int run(String command) {
    String[] arguments =
        Stream.concat(
                Stream.of(command.split(" ", -1)), Stream.of("--kubeconfig", kubeconfig.toString()))
            .toArray(String[]::new);
    return Main.run(arguments, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  @ParameterizedTest
  @CsvSource({"restore --to, 4. Wait until all members", "at, 4. Serve the restored data"})
  void aDryRunPrintsTheStepsAndOnlyReads(String command, String last) {
    assertThat(run(command + " latest --into mine --dry-run")).isZero();
    assertThat(out.toString())
        .containsSubsequence(
            "1. Use the existing namespace/mine",
            "2. Create ",
            "statefulset.apps/mongo",
            "3. Restore the data as of the latest",
            last);
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
  }

  @Test
  void aDryRunRefusesWhatTheRestoreWouldRefuse() {
    var _ = api.with("GET " + SETS + "/mongo", SET);

    assertThat(run("restore --to latest --into mine --dry-run")).isEqualTo(2);
    assertThat(err.toString()).contains("The namespace mine already has a replica set mongo");
  }

  @Test
  void abortFindsAnInPlaceRestoreByItsTargetTime() {
    RestoreState state =
        new RestoreState(
            "in-place-mongo",
            RestoreState.Mode.IN_PLACE,
            "shop",
            "statefulset/mongo",
            "shop",
            Instant.EPOCH,
            List.of("restore", "--in-place"),
            List.of(),
            Map.of(RestoreState.TARGET, "before:9,2"));

    assertThat(RestoreAbort.hasTarget(state, "before:9,2")).isTrue();
    assertThat(RestoreAbort.hasTarget(state, "latest")).isFalse();
  }

  @Test
  void anInPlaceRestoreIsRefusedBeforeAnyChangeWithoutPermissionForVolumes() {
    String review = "POST /apis/authorization.k8s.io/v1/selfsubjectaccessreviews";
    var _ =
        api.reacting((_, body) ->
            api.with(
                review,
                "{\"status\": {\"allowed\": %s}}".formatted(!body.contains("persistentvolumes"))));

    assertThat(run("restore --in-place --to latest --yes")).isEqualTo(2);

    assertThat(err.toString())
        .contains("lack: get on persistentvolumes, patch on persistentvolumes");
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET") || it.startsWith(review));
  }

  @ParameterizedTest
  @CsvSource({
    "--back, --back needs --in-place",
    "--to latest --save-to lost, --save-to needs --in-place",
    "--in-place, no in-place restore to resume",
    "--in-place --back, there are no previous volumes",
    "--in-place --finish --to latest, Use only one of them",
    "--in-place --from /backups, --from needs --to",
    "--in-place --to latest --ttl off, takes no --ttl",
    "--to latest --ttl never, --ttl can't be",
    "--to latest --keep-storage-keys, --keep-storage-keys needs --from",
    "--in-place --to latest --received-before 14:00, --received-before needs --from",
    "--in-place --to latest --backup-image mine, --backup-image needs --from",
    "--in-place --to latest --from /backups --received-before latest, time before the intruder",
    "--in-place --to latest --into mine, --in-place and --into"
  })
  void aMistakenInPlaceRestoreIsRefused(String options, String message) {
    assertThat(run("restore " + options)).isEqualTo(2);

    assertThat(err.toString()).contains(message);
  }

  @Test
  void whatIsNoTimeIsRefusedWithAnExample() {
    RestoredSetOptions none =
        new RestoredSetOptions(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    assertThatThrownBy(() -> none.request("yesterday", false, new Environment(Map.of())))
        .isInstanceOf(CommandException.class)
        .hasMessageContainingAll("'yesterday' is not a time", "2026-12-17 14:03:07");
  }

  @ParameterizedTest
  @CsvSource({
    "--keep, --keep needs --into",
    "--output-dir x, --output-dir needs --keep",
    "--upgrade-image mongo:8.0, need --upgrade-to",
    "--upgrade-to eight, is not a MongoDB version",
    "--upgrade-to 8.0 --upgrade-image mongo:7.0, names MongoDB 7.0",
    "--scrub missing.js, The script missing.js can't be read",
    "--keep --into a --service-account b, must have no cloud identity",
    "--into mine, The repository's address can't be read from the Secrets of statefulset/mongo"
  })
  void aRehearsalThatCannotBeginChangesNothing(String options, String cause) {
    assertThat(run("rehearse " + options)).isEqualTo(2);

    assertThat(err.toString()).contains(cause);
    assertThat(api.requests()).allMatch(it -> it.startsWith("GET"));
  }
}
