package io.setkeeper.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.stall.StallTimeout;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.CompatibilityRequest;
import io.setkeeper.core.state.ConfigVersion;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Join;
import io.setkeeper.core.state.MemberSpec;
import io.setkeeper.core.state.MongoVersion;
import io.setkeeper.core.state.RecoveryRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AnnotationReaderTest {
  private static final String MEMBER = "setkeeper.io/member-2";
  private static final String COMPATIBILITY = "setkeeper.io/feature-compatibility-version";

  @Test
  void aConfigServerIsNeitherAnArbiterNorDelayed() {
    Map<String, String> members =
        Map.of(
            "setkeeper.io/member-0",
            "{\"priority\": 2}",
            "setkeeper.io/member-1",
            "{\"arbiter\": true}",
            "setkeeper.io/member-2",
            "{\"delay\": 60}");

    assertThat(AnnotationReader.read(members, () -> true).faults())
        .extracting(AnnotationSpec.Fault::annotation)
        .containsExactly("setkeeper.io/member-1", "setkeeper.io/member-2");
  }

  @Test
  void theMembersForAnInitialSyncAreAListOfOrdinals() {
    String key = "backup.setkeeper.io/initial-sync";
    assertThat(AnnotationReader.read(Map.of(key, "0, 12")).initialSync()).containsOnly("0", "12");
    assertThat(AnnotationReader.read(Map.of(key, "mongo-1")).isUnderstood(key)).isFalse();
  }

  @Test
  void aMemberWithACondemnedPvcHasNoVoteWhateverItsOwnAnnotationSays() {
    AnnotationSpec read =
        AnnotationReader.read(
            Map.of(
                "setkeeper.io/member-2", "{\"votes\": 1, \"priority\": 5}",
                "resize.setkeeper.io/former-member-2", "none",
                "resize.setkeeper.io/condemned-pvcs-2", "uid"));

    assertThat(read.member(2).votes()).hasValue(0);
    assertThat(read.member(2).priority()).isEmpty();
  }

  @Test
  void aCondemnedPvcTakesNoVoteAfterTheHoldHasEnded() {
    assertThat(AnnotationReader.read(Map.of("resize.setkeeper.io/condemned-pvcs-2", "uid")))
        .isEqualTo(AnnotationSpec.NONE);
  }

  @Test
  void withoutAnnotationsNothingIsSet() {
    assertThat(AnnotationReader.read(Map.of())).isEqualTo(AnnotationSpec.NONE);
  }

  @Test
  void theStallTimeoutIsATimeOrOff() {
    assertThat(stallTimeout("1m30s").stallTimeout())
        .isEqualTo(new StallTimeout(Optional.of(Duration.ofSeconds(90)), true));
    assertThat(stallTimeout("off"))
        .isEqualTo(AnnotationSpec.NONE.withStallTimeout(StallTimeout.OFF));
  }

  @Test
  void withAnInvalidStallTimeoutStallsAreOnlyReported() {
    assertThat(List.of("2s", "11m", "20", "false", ""))
        .map(AnnotationReaderTest::stallTimeout)
        .allSatisfy(it -> {
          assertThat(it.stallTimeout()).isEqualTo(StallTimeout.OFF);
          assertThat(it.faults()).singleElement().asString().contains("3s to 10m");
        });
  }

  private static AnnotationSpec stallTimeout(String text) {
    return AnnotationReader.read(Map.of("failover.setkeeper.io/stall-timeout", text));
  }

  @Test
  void otherAnnotationsAreIgnored() {
    assertThat(
            AnnotationReader.read(Map.of("kubectl.kubernetes.io/last-applied-configuration", "{}")))
        .isEqualTo(AnnotationSpec.NONE);
  }

  @Test
  void aMembersSettingsAreReadAsTheyAreWritten() {
    AnnotationSpec spec =
        AnnotationReader.read(
            Map.of(MEMBER, "{\"priority\": 2.5, \"votes\": 1, \"tags\": {\"use\": \"reports\"}}"));
    assertThat(spec.faults()).isEmpty();
    assertThat(spec.member(2))
        .isEqualTo(
            new MemberSpec(
                OptionalInt.of(1),
                OptionalDouble.of(2.5),
                Optional.empty(),
                OptionalLong.empty(),
                false,
                Map.of("use", "reports")));
  }

  @Test
  void theFeatureCompatibilityVersionIsAVersionOrATime() {
    assertThat(compatibility("8.0"))
        .isEqualTo(new CompatibilityRequest.Exactly(new MongoVersion(8, 0)));
    assertThat(compatibility("after 24h"))
        .isEqualTo(new CompatibilityRequest.After(Duration.ofDays(1)));
    assertThat(AnnotationReader.read(Map.of(COMPATIBILITY, "8")).faults())
        .singleElement()
        .satisfies(fault -> assertThat(fault.why()).contains("'8' is not a version such as 8.0"));
  }

  @Test
  void theElectionTimeoutIsThreeToTenWholeSeconds() {
    String key = "setkeeper.io/election-timeout";
    assertThat(AnnotationReader.read(Map.of(key, "3s")).electionTimeout())
        .contains(Duration.ofSeconds(3));
    assertThat(AnnotationReader.read(Map.of(key, " 10s")).electionTimeout())
        .contains(Duration.ofSeconds(10));
    for (String wrong : new String[] {"2s", "11s", "4", "4000", "3.5s", ""}) {
      assertThat(AnnotationReader.read(Map.of(key, wrong)).faults())
          .singleElement()
          .satisfies(fault -> assertThat(fault.why()).contains("is not a time from 3s to 10s"));
    }
  }

  private static CompatibilityRequest compatibility(String text) {
    return AnnotationReader.read(Map.of(COMPATIBILITY, text)).compatibility();
  }

  @Test
  void aMissingSettingIsNotSet() {
    assertThat(AnnotationReader.read(Map.of(MEMBER, "{}")).member(2)).isEqualTo(MemberSpec.NONE);
  }

  @Test
  void aHiddenDelayedMemberHasPriorityZeroByDefault() {
    assertThat(member("{\"hidden\": true, \"delay\": 3600}"))
        .isEqualTo(
            new MemberSpec(
                OptionalInt.empty(),
                OptionalDouble.of(0),
                Optional.of(true),
                OptionalLong.of(3600),
                false,
                Map.of()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{\"votes\": 0}",
        "{\"hidden\": true}",
        "{\"delay\": 1}",
        "{\"arbiter\": true}",
        "{\"votes\": 0, \"priority\": 0}"
      })
  void aMemberThatCanNeverBeElectedHasPriorityZero(String json) {
    assertThat(member(json).priority()).hasValue(0);
  }

  @Test
  void anArbiterIsRead() {
    assertThat(member("{\"arbiter\": true}").arbiter()).isTrue();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"priority": 1001}            | "priority" is 1001; write a number from 0 to 1000
          {"priority": -1}              | "priority" is -1; write a number from 0 to 1000
          {"priority": "high"}          | "priority" is "high"; write a number from 0 to 1000
          {"votes": 2}                  | "votes" is 2; write 0 or 1
          {"votes": true}               | "votes" is true; write 0 or 1
          {"votes": 0.5}                | "votes" is 0.5; write 0 or 1
          {"votes": null}               | "votes" is null; write 0 or 1
          {"hidden": "yes"}             | "hidden" is "yes"; write true or false
          {"arbiter": 1}                | "arbiter" is 1; write true or false
          {"delay": -5}                 | "delay" is -5; write whole seconds from 0 to 31622400
          {"delay": 1.5}                | "delay" is 1.5; write whole seconds from 0 to 31622400
          {"delay": 31622401}           | "delay" is 31622401; write whole seconds from 0 to 31622400
          {"delay": "1h"}               | "delay" is "1h"; write whole seconds from 0 to 31622400
          {"tags": ["a"]}               | "tags" is ["a"]; write an object of strings, such as {"use": "reports"}
          {"tags": {"n": 1}}            | "tags.n" is 1; write a string in quotes
          {"prio": 1}                   | there is no field "prio"; there are arbiter, delay, hidden, priority, tags, votes
          {"votes": 0, "priority": 1}   | "votes": 0 and a "priority" over 0 exclude each other; leave one of them out
          {"hidden": true, "priority": 2} | "hidden": true and a "priority" over 0 exclude each other; leave one of them out
          {"delay": 9, "priority": 2}   | "delay": 9 and a "priority" over 0 exclude each other; leave one of them out
          {"arbiter": true, "priority": 1} | "arbiter": true and a "priority" over 0 exclude each other; leave one of them out
          {"arbiter": true, "votes": 0} | an arbiter can't have "votes": 0: it is there to vote; leave it out
          {"arbiter": true, "delay": 5} | an arbiter can't have "delay": it holds no data; leave it out
          {"arbiter": true, "tags": {"a": "b"}} | an arbiter can't have "tags": it holds no data; leave it out
          7                             | it is not a JSON object; write for example {"priority": 2, "tags": {"use": "reports"}}
          []                            | it is not a JSON object; write for example {"priority": 2, "tags": {"use": "reports"}}
          """)
  void aFaultIsReportedWithItsPlaceAndRemedy(String json, String why) {
    AnnotationSpec spec = AnnotationReader.read(Map.of(MEMBER, json));
    assertThat(spec.faults()).containsExactly(new AnnotationSpec.Fault(MEMBER, why));
    assertThat(spec.isKnown(2)).isFalse();
    assertThat(spec.members()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "{", "{priority: 1}", "{\"votes\": 1} {}", "{\"votes\":1,\"votes\":0}"})
  void brokenJsonIsReportedWithoutTheNameOfAnException(String json) {
    AnnotationSpec spec = AnnotationReader.read(Map.of(MEMBER, json));
    assertThat(spec.isKnown(2)).isFalse();
    assertThat(spec.faults())
        .singleElement()
        .extracting(AnnotationSpec.Fault::why)
        .asString()
        .contains("JSON")
        .contains("write for example")
        .doesNotContain("tools.jackson", "Exception");
  }

  @Test
  void aFaultInOneMembersSettingsLeavesTheOthersKnown() {
    AnnotationSpec spec =
        AnnotationReader.read(
            Map.of(MEMBER, "{\"votes\": 7}", "setkeeper.io/member-0", "{\"priority\": 3}"));
    assertThat(spec.isKnown(0)).isTrue();
    assertThat(spec.member(0).priority()).hasValue(3);
  }

  @Test
  void allFaultsOfAMemberAreNamedAtOnce() {
    assertThat(AnnotationReader.read(Map.of(MEMBER, "{\"votes\": 7, \"delay\": -1}")).faults())
        .hasSize(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "", "01", "-1", "2 ", "mongo-2"})
  void anAnnotationWithoutAnOrdinalIsAFault(String ordinal) {
    String key = "setkeeper.io/member-" + ordinal;
    AnnotationSpec spec = AnnotationReader.read(Map.of(key, "{}"));
    assertThat(spec.faults())
        .containsExactly(
            new AnnotationSpec.Fault(
                key,
                "'%s' is not the ordinal of a pod; write setkeeper.io/member-0 for the first pod"
                    .formatted(ordinal)));
  }

  @ParameterizedTest
  @CsvSource({"true, true", "false, false", "' true ', true"})
  void aPauseIsRead(String text, boolean paused) {
    AnnotationSpec spec = AnnotationReader.read(Map.of("setkeeper.io/paused", text));
    assertThat(spec.paused()).isEqualTo(paused);
    assertThat(spec.faults()).isEmpty();
  }

  @Test
  void anInvalidPausePauses() {
    AnnotationSpec spec = AnnotationReader.read(Map.of("setkeeper.io/paused", "yes"));
    assertThat(spec.paused()).isTrue();
    assertThat(spec.faults())
        .extracting(AnnotationSpec.Fault::annotation)
        .containsExactly("setkeeper.io/paused");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "51", "three", "", "-1", "3.0"})
  void anInvalidSizeIsUnknown(String size) {
    AnnotationSpec spec = AnnotationReader.read(Map.of("setkeeper.io/size", size));
    assertThat(spec.sizeIsKnown()).isFalse();
    assertThat(spec.size()).isEmpty();
  }

  @Test
  void aRecoveryOrderIsRead() {
    assertThat(
            AnnotationReader.read(
                    Map.of("setkeeper.io/recover-from", "mongo-2@3/17 without mongo-0, mongo-1"))
                .recoverFrom())
        .contains(
            new RecoveryRequest(
                "mongo-2", new ConfigVersion(3, 17), List.of("mongo-0", "mongo-1")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "mongo-2", "mongo-2@3 without mongo-0", "mongo-2@3/17 without ,"})
  void anIncompleteRecoveryOrderIsAFault(String order) {
    AnnotationSpec spec = AnnotationReader.read(Map.of("setkeeper.io/recover-from", order));
    assertThat(spec.recoverFrom()).isEmpty();
    assertThat(spec.faults())
        .extracting(AnnotationSpec.Fault::annotation)
        .containsExactly("setkeeper.io/recover-from");
  }

  @Test
  void aFreshStartNamesTheSetToGiveUp() {
    assertThat(
            AnnotationReader.read(Map.of("setkeeper.io/start-afresh", " 6b03c22a14e4d20dd11d7ab4 "))
                .startAfresh())
        .contains("6b03c22a14e4d20dd11d7ab4");
    assertThat(AnnotationReader.read(Map.of("setkeeper.io/start-afresh", " ")).faults()).hasSize(1);
  }

  @Test
  void membersWithoutAPodAreRemovedByHost() {
    assertThat(
            AnnotationReader.read(
                    Map.of("setkeeper.io/remove-members", "db9.example.com:27018, arbiter.example"))
                .removals())
        .containsExactlyInAnyOrder(
            new HostPort("db9.example.com", 27018), new HostPort("arbiter.example", 27017));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a:27017,", "a:port", "a:0", "a b", ":27017"})
  void anInvalidListOfRemovalsRemovesNobody(String list) {
    AnnotationSpec spec = AnnotationReader.read(Map.of("setkeeper.io/remove-members", list));
    assertThat(spec.removals()).isEmpty();
    assertThat(spec.faults())
        .singleElement()
        .extracting(AnnotationSpec.Fault::why)
        .asString()
        .endsWith("; write HOST:PORT[,HOST:PORT...] as the config has them");
  }

  @Test
  void aMistypedAnnotationIsAFault() {
    assertThat(AnnotationReader.read(Map.of("setkeeper.io/pausd", "true")).faults())
        .singleElement()
        .satisfies(fault -> {
          assertThat(fault.annotation()).isEqualTo("setkeeper.io/pausd");
          assertThat(fault.why()).contains("setkeeper.io/paused", "setkeeper.io/member-N");
        });
  }

  @Test
  void faultsAreSortedWhateverTheOrderOfTheAnnotations() {
    Map<String, String> annotations = new HashMap<>();
    for (int i = 9; i >= 0; i--) {
      annotations.put("setkeeper.io/member-" + i, "{");
    }
    assertThat(AnnotationReader.read(annotations).faults())
        .extracting(AnnotationSpec.Fault::annotation)
        .isSorted();
  }

  private static MemberSpec member(String json) {
    AnnotationSpec spec = AnnotationReader.read(Map.of(MEMBER, json));
    assertThat(spec.faults()).isEmpty();
    return spec.member(2);
  }

  @Test
  void aRequestToJoinIsRead() {
    assertThat(AnnotationReader.read(Map.of("setkeeper.io/size", "replicas")))
        .isEqualTo(AnnotationSpec.NONE);
    assertThat(
            AnnotationReader.read(
                    Map.of(
                        "join.setkeeper.io/seeds",
                        "b:1, a",
                        "join.setkeeper.io/phase",
                        "take-over",
                        "join.setkeeper.io/retry",
                        "7"))
                .join())
        .isEqualTo(
            new Join.Request(
                List.of(new HostPort("b", 1), new HostPort("a", 27017)),
                Optional.empty(),
                Optional.of(Join.Phase.TAKE_OVER),
                OptionalInt.of(7)));
    assertThat(AnnotationReader.read(Map.of("join.setkeeper.io/phase", "finished")).faults())
        .hasSize(1);
  }

  @Test
  void invalidSeedsStillMeanToJoinAndShowNoPassword() {
    for (String seeds : List.of("", "a:x", "mongodb://root:secret,1@a:1")) {
      AnnotationSpec read = AnnotationReader.read(Map.of("join.setkeeper.io/seeds", seeds));
      assertThat(read.joins()).isTrue();
      assertThat(read.faults()).singleElement().asString().doesNotContain("secret");
    }
  }
}
