package io.setkeeper.junit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("replaces the standard error")
@Tag("long")
class StandInIT {
  @MongoReplicaSet(members = 1, mongod = "standin", database = "warned")
  private interface Plain {}

  @MongoReplicaSet(members = 1, mongod = "standin", auth = true)
  private interface WithAuth {}

  @Test
  void theStandInComesWithAWarning() {
    PrintStream usual = System.err;
    ByteArrayOutputStream printed = new ByteArrayOutputStream();
    System.setErr(new PrintStream(printed, true, UTF_8));
    try {
      assertThat(ReplicaSet.of(Plain.class).isStandIn()).isTrue();
    } finally {
      System.setErr(usual);
    }

    assertThat(printed.toString(UTF_8)).contains("WARNING", "do NOT run on MongoDB");
  }

  @Test
  void whatTheStandInLacksIsRefused() {
    assertThatThrownBy(() -> ReplicaSet.of(WithAuth.class))
        .hasMessageContaining("--auth needs a real mongod");
  }
}
