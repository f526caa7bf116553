package io.setkeeper.chart;

import static org.assertj.core.api.Assertions.assertThat;

import com.mongodb.ConnectionString;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The test of the text that `helm install` prints. It has a connection string that a driver
 * accepts.
 */
class NotesTest {
  private static String line(String notes) {
    return notes
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("mongodb://"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void theConnectionStringNamesEveryMemberAndTheSet() {
    ConnectionString read =
        new ConnectionString(line(Chart.notes("replicas=5", "replicaSet=orders")));
    assertThat(read.getHosts())
        .hasSize(5)
        .startsWith("mongo-0.mongo.shop.svc.cluster.local:27017")
        .endsWith("mongo-4.mongo.shop.svc.cluster.local:27017");
    assertThat(read.getRequiredReplicaSetName()).isEqualTo("orders");
    assertThat(read.getSslEnabled()).isNull();
    assertThat(read.getCredential()).isNull();
  }

  @Test
  void itSaysHowToInstallTheAdmissionPolicy() {
    assertThat(Chart.notes()).contains("\n  setkeeper admission-policy | kubectl apply -f -\n");
  }

  @Test
  void itHasTheClustersDomain() {
    assertThat(line(Chart.notes("clusterDomain=example.org")))
        .contains("mongo-0.mongo.shop.svc.example.org:27017,");
  }

  @Test
  void authenticationAndTlsAreInItWhereTheyAreDemanded() {
    String notes = Chart.notes("auth.secret=users", "tls.secret=certificates");
    ConnectionString read = new ConnectionString(line(notes));
    assertThat(read.getUsername()).isEqualTo("USERNAME");
    assertThat(read.getSslEnabled()).isTrue();
    assertThat(notes).contains("in the Secret users");
  }

  @Test
  void theySayWhoMayConnect() {
    assertThat(Chart.notes()).contains("with the labels setkeeper.io/client=true.");
    assertThat(Chart.notes("networkPolicy.enabled=false")).doesNotContain("may connect");
  }

  @Test
  void aDelayedMemberThatVotesOrLeavesTwoVotersGetsAWarning(@TempDir Path directory)
      throws IOException {
    Path file = directory.resolve("values.yaml");
    String values =
        "{replicas: %d, statefulSet: {annotations: {setkeeper.io/member-2: '{\"delay\": 60%s}'}}}";

    assertThat(Chart.notes(Files.writeString(file, values.formatted(3, ""))))
        .contains("Raise replicas by 1");
    assertThat(Chart.notes(Files.writeString(file, values.formatted(4, ""))))
        .doesNotContain("delay");
    assertThat(Chart.notes(Files.writeString(file, values.formatted(4, ", \"votes\": 1"))))
        .contains("setkeeper.io/member-2 gives a delayed member a vote");
  }
}
