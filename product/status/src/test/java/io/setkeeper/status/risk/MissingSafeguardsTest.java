package io.setkeeper.status.risk;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.plan.AuthMode;
import io.setkeeper.manifests.drift.ChartValues;
import io.setkeeper.manifests.json.Json;
import io.setkeeper.manifests.template.ConfigMaps;
import io.setkeeper.manifests.template.PodTemplate;
import io.setkeeper.status.problem.StatusCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class MissingSafeguardsTest {
  private static final String SECURE = "--keyFile /k --tlsMode requireTLS";

  private static PodTemplate pod(String options) {
    ObjectNode spec =
        Json.parse(
            """
            {"containers": [{"name": "mongo", "image": "mongo"},
                            {"name": "backup", "env": [{"name": "SETKEEPER_BACKUP_OF", "value": "a/b"}]}]}
            """);
    Stream.of(("mongod --replSet rs0 " + options).split(" ", -1))
        .forEach(spec.withArray("/containers/0/command")::add);
    return new PodTemplate(spec, ConfigMaps.NONE);
  }

  private static List<Diagnostic> of(PodTemplate... pods) {
    return new MissingSafeguards(
            List.of(pods), "db -n shop", MissingSafeguards.Installation.MANIFESTS)
        .find(Optional::empty);
  }

  @Test
  void oneLineNamesEachLackWithItsCommand() {
    PodTemplate bare = pod("--quiet");
    bare.spec().withArray("/containers").remove(1);

    assertThat(MissingSafeguards.line(of(bare)))
        .contains(
            "Warning: authentication is disabled (setkeeper auth on db -n shop), TLS is disabled (setkeeper tls on db -n shop),"
                + " backups are disabled (setkeeper modernize --backup REPOSITORY)");
  }

  @Test
  void aHelmReleaseGetsItsBackupsFromAValue() {
    PodTemplate bare = pod(SECURE);
    bare.spec().withArray("/containers").remove(1);
    ObjectNode release = Json.object();
    Json.with(release, "metadata", "annotations").put(ChartValues.APPLIED, "{}");

    assertThat(
            MissingSafeguards.line(
                new MissingSafeguards(
                        List.of(bare), "db", MissingSafeguards.Installation.of(release, false))
                    .find(Optional::empty)))
        .contains("Warning: backups are disabled (set the Helm value backup.secret)");
  }

  @Test
  void aProtectedSetHasNoLine() {
    assertThat(MissingSafeguards.line(of(pod(SECURE)))).isEmpty();
  }

  @Test
  void aPodThatIsNotReplacedYetKeepsTheSetOpen() {
    assertThat(of(pod(SECURE), pod("--keyFile /k --transitionToAuth --tlsMode preferTLS")))
        .extracting(Diagnostic::cause)
        .containsExactly("authentication is optional", "TLS is optional");
  }

  @Test
  void whatAnUnseenConfigFileMaySetIsUnknown() {
    assertThat(of(pod("--config /etc/mongod.conf")))
        .hasSize(2)
        .allSatisfy(it ->
            assertThat(MissingSafeguards.json(it).toString())
                .contains("\"state\":\"unknown\"", "\"remedy\":null"));
  }

  @Test
  void aModeFromAVariableIsUnknown() {
    assertThat(MissingSafeguards.line(of(pod("--keyFile /k --tlsMode $(MODE)"))))
        .contains("Note: it is unknown whether TLS is required");
  }

  @Test
  void aMongodReportsTheAuthModeThatItsManifestDoesNotShow() {
    MissingSafeguards hidden =
        new MissingSafeguards(
            List.of(pod("--config /etc/mongod.conf")),
            "db",
            MissingSafeguards.Installation.MANIFESTS);

    assertThat(hidden.find(() -> Optional.of(AuthMode.REQUIRED)))
        .extracting(Diagnostic::code)
        .containsExactly(StatusCode.TLS_UNKNOWN);
  }
}
