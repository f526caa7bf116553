package io.setkeeper.manifests.modernize;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Lines that end as on Unix, on Windows or on an old Mac, also in one file. */
class LineEndsTest {
  private static final String SET =
      """
      # the set
      apiVersion: apps/v1beta1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - name: mongo
              image: mongo:7.0
              command:
              - sh
              - -c
              - |
                mongod --smallfiles --replSet rs0
                echo ended
      """;

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r"})
  void newLinesEndLikeTheOthers(String end) {
    String text = Runs.text(SET.replace("\n", end));
    assertThat(text.replace(end, "\n")).isEqualTo(Runs.text(SET));
    assertThat(text.replace(end, "")).doesNotContain("\n", "\r");
  }

  @Test
  void ofMixedLineEndsEachUnchangedLineKeepsItsOwn() {
    String mixed =
        SET.replace("set\n", "set\r\n")
            .replace("db}\n", "db}\r")
            .replace("ended\n", "ended\r\n")
            .replace("rs0\n", "rs0\r");
    String text = Runs.text(mixed);
    assertThat(text)
        .contains("# the set\r\n")
        .contains("metadata: {name: db}\r")
        .contains(" --bind_ip_all --replSet rs0\r          echo ended\r\n");
    assertThat(text.replaceAll("\r\n?", "\n")).isEqualTo(Runs.text(SET));
  }
}
