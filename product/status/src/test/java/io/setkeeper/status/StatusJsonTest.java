package io.setkeeper.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.kubernetes.exit.ExitReason;
import io.setkeeper.mongodb.backup.BackupReport;
import io.setkeeper.mongodb.backup.EarlierSet;
import io.setkeeper.mongodb.backup.Window;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class StatusJsonTest {
  @Test
  void theFieldsAreThoseThatScriptsRelyOn() {
    SetStatus status =
        new SetStatus(
            "rs0",
            true,
            List.of(),
            Optional.of("mongo-0"),
            Optional.of(new ConfigVersion(1, 5)),
            List.of(
                new SetStatus.MemberStatus(
                    0,
                    "mongo-0.m:27017",
                    Optional.of("mongo-0"),
                    "PRIMARY",
                    1,
                    1,
                    1,
                    OptionalLong.of(0))),
            new SetStatus.SidecarStatus(Optional.of("mongo-0"), "Nothing to do", "all well"),
            List.of(new SetStatus.PodProcess("mongo-0", "mongo", 42, OptionalLong.of(130), 0)),
            new MongodVersion(List.of("8.0.4"), false),
            List.of(),
            Optional.empty());

    assertThat(StatusJson.of(status).toString())
        .isEqualTo(
            "{\"set\":\"rs0\",\"healthy\":true,\"issues\":[],\"primary\":\"mongo-0\",\"config\":{\"version\":5,\"term\":1},"
                + "\"members\":[{\"id\":0,\"host\":\"mongo-0.m:27017\",\"pod\":\"mongo-0\",\"state\":\"PRIMARY\","
                + "\"votes\":1,\"priority\":1.0,\"health\":1,\"lagSeconds\":0}],\"keeper\":{\"writer\":\"mongo-0\",\"decision\":\"Nothing"
                + " to do\",\"reason\":\"all well\"},"
                + "\"processes\":[{\"pod\":\"mongo-0\",\"container\":\"mongo\",\"pid\":42,\"rssMiB\":130,\"restarts\":0}],"
                + "\"mongodb\":{\"versions\":[\"8.0.4\"],\"standIn\":false},\"problems\":[],"
                + "\"risks\":{\"singlePoints\":[],\"zoneUnknown\":[]},\"open\":[]}");
  }

  @Test
  void theBackupsOfEarlierReplicaSetsAreListed() {
    List<EarlierSet> earlier = List.of(new EarlierSet("65aa", new Window(3, 9)));
    BackupReport report =
        new BackupReport(Instant.EPOCH, List.of(), Optional.empty(), Optional.empty(), "")
            .withEarlier(earlier);
    SetStatus status =
        SetStatus.unknown("rs0").withBackup(Optional.of(new BackupStatus(report, "")));

    assertThat(StatusJson.of(status).at("/backup/earlier"))
        .hasToString("[{\"id\":\"65aa\",\"from\":3,\"to\":9}]");
  }

  @Test
  void unknownValuesAreNull() {
    SetStatus status =
        new SetStatus(
            "rs0",
            false,
            List.of(new SetStatus.Issue("mongo-0", "is DOWN")),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            new SetStatus.SidecarStatus(Optional.empty(), "", ""),
            List.of(),
            MongodVersion.UNKNOWN,
            List.of(),
            Optional.empty());

    assertThat(StatusJson.of(status).toString())
        .contains(
            "\"issues\":[\"mongo-0 is DOWN\"]",
            "\"primary\":null",
            "\"config\":{\"version\":null,\"term\":null}",
            "\"writer\":null");
  }

  @Test
  void aProblemHasItsCauseItsRemedyAndTheLogsLastLines() {
    Diagnostic crash =
        ExitReason.OTHER
            .error("pod/mongo-0", "it ends", "Correct it")
            .inContainer("mongo")
            .withLog(List.of("why"))
            .untilSolved();

    assertThat(
            StatusJson.of(SetStatus.unknown("rs0").withProblems(List.of(crash))).path("problems"))
        .hasToString(
            "[{\"code\":\"exit-other\",\"severity\":\"error\",\"object\":\"pod/mongo-0\",\"container\":\"mongo\",\"cause\":\"it ends\","
                + "\"remedy\":\"Correct it\",\"log\":[\"why\"]}]");
  }
}
