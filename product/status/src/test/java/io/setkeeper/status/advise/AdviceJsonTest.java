package io.setkeeper.status.advise;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.status.advise.query.SlowLog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdviceJsonTest {
  @Test
  void theFieldsHaveTheirDocumentedNamesUnitsAndOrder() {
    var slow =
        new Advice.SlowOperation(
            "a.b",
            "find",
            "{}",
            2,
            Duration.ofMillis(1500),
            3,
            4,
            5,
            "COLLSCAN",
            List.of("app"),
            List.of("db-0"));
    var period = new SlowLog.Period(Instant.EPOCH, Instant.ofEpochMilli(1500));

    assertThat(
            AdviceJson.of(
                new Advice("db", List.of(), List.of(slow), period, List.of(), List.of("n"))))
        .hasToString(
            """
            {"target":"db","period":{"from":"1970-01-01T00:00:00Z","to":"1970-01-01T00:00:01.500Z"},\
            "findings":[],"slowOperations":[{"namespace":"a.b","operation":"find","shape":"{}",\
            "count":2,"totalMillis":1500,"docsExamined":3,"keysExamined":4,"returned":5,\
            "plan":"COLLSCAN","applications":["app"],"members":["db-0"]}],"unread":[],"notes":["n"]}\
            """);
  }
}
