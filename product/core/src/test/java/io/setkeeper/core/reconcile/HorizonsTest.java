package io.setkeeper.core.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.core.decision.Action;
import io.setkeeper.core.decision.Decision;
import io.setkeeper.core.decision.Policy;
import io.setkeeper.core.keys.Annotations;
import io.setkeeper.core.loop.DryRun;
import io.setkeeper.core.state.AnnotationSpec;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.core.state.HostPort;
import io.setkeeper.core.state.Member;
import io.setkeeper.core.state.Pod;
import io.setkeeper.core.state.Protection;
import io.setkeeper.core.state.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HorizonsTest {
  private static final String PATTERN = "m-{ordinal}.example.org";
  private static final String TWO = "office=" + PATTERN + ";vpn=db.example.net:{30000+ordinal}";
  private static final Protection SAFE = new Protection(true, true, Set.of("*.example.org"));
  private static final Protection OPEN = new Protection(false, false, Set.of());

  private final List<String> asked = new ArrayList<>();

  private static AnnotationSpec external(String value) {
    return AnnotationSpec.NONE.withExternal(Optional.of(ExternalAccess.parse(value)));
  }

  private static Map<String, HostPort> addresses(String value, int ordinal) {
    return ExternalAccess.parse(value).patterns(Set.of()).entrySet().stream()
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, it -> it.getValue().address(ordinal).orElseThrow()));
  }

  /** Three members that have these horizons, without the annotation. */
  private static Scene having(String value) {
    Scene scene = new Scene().replicas(3).highestId(2);
    for (int i = 0; i < 3; i++) {
      scene.pod(i).member(Member.voter(i, Scene.host(i)).withHorizons(addresses(value, i)));
    }
    return scene;
  }

  private static Scene growing(String value) {
    return having(value).replicas(4).pod(3).empty(3);
  }

  private Decision decide(Scene scene, Function<Pod, Optional<Protection>> answers) {
    Snapshot snapshot =
        Horizons.withProtections(
            scene.snapshot(),
            pod -> {
              asked.add(pod.name());
              return answers.apply(pod);
            });
    return DryRun.of(snapshot, Policy.of("rs0"), Scene.NOW).decision();
  }

  private List<Member> members(Scene scene, Protection all) {
    Decision decision = decide(scene, _ -> Optional.of(all));
    if (decision instanceof Decision.Act(Action.Reconfig reconfig, var _)) {
      return reconfig.to().members();
    }
    throw new AssertionError(decision);
  }

  private String refusal(Scene scene, Function<Pod, Optional<Protection>> answers) {
    Decision decision = decide(scene, answers);
    assertThat(decision).isInstanceOf(Decision.Converged.class).matches(Horizons::isRefusal);
    return decision.reason().why();
  }

  private static void assertHave(List<Member> members, int size, String value) {
    assertThat(members)
        .hasSize(size)
        .allSatisfy(it -> assertThat(it.horizons()).isEqualTo(addresses(value, it.id())));
  }

  @Test
  void allMembersGetTheirAddressesInOneReconfigAndNoArbiterIsAsked() {
    assertHave(
        members(
            Scene.wholeSetOf(2).arbiter(2).highestId(2).replicas(3).annotations(external(PATTERN)),
            SAFE),
        3,
        PATTERN);
    assertThat(asked).containsExactly("mongo-0", "mongo-1");
  }

  @Test
  void aPatternWithoutANameIsForTheOnlyHorizonAndAnIdleSidecarAsksNobody() {
    assertThat(
            decide(
                    having("public=" + PATTERN).annotations(external(PATTERN)),
                    _ -> Optional.empty())
                .reason()
                .what())
        .isEqualTo("Nothing to do");
    assertThat(asked).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "false, true, *.example.org, setkeeper auth on --require",
    "true, false, '', setkeeper tls on",
    "true, true, *.org, lacks the name m-1.example.org"
  })
  void oneUnprotectedMemberIsEnoughForARefusalThatLeavesTheSetWhole(
      boolean requiresAuth, boolean tls, String name, String remedy) {
    Protection weak = new Protection(requiresAuth, tls, Set.of(name));
    assertThat(
            refusal(
                having("none").annotations(external(PATTERN)),
                pod -> Optional.of(pod.ordinal() == 1 ? weak : SAFE)))
        .contains("mongo-1", remedy);
    assertThat(asked).containsExactly("mongo-0", "mongo-1");
  }

  @Test
  void aSilentMongodIsNotTakenForProtected() {
    Decision decision =
        decide(having("none").annotations(external(PATTERN)), _ -> Optional.empty());
    assertThat(decision.reason().why()).contains("mongo-0 has not reported");
    assertThat(Horizons.isRefusal(decision)).isFalse();
  }

  @Test
  void aSetWhoseHorizonsAreRefusedStillGrows() {
    assertHave(members(growing("none").annotations(external(PATTERN)), OPEN), 4, "none");
    assertHave(
        members(
            growing(TWO)
                .annotations(external("office=" + PATTERN + ";vpn=none;new=n{ordinal}.org")),
            OPEN),
        4,
        "office=" + PATTERN);
  }

  @Test
  void aNewMemberGetsAllHorizonsInTheReconfigThatAddsIt() {
    assertHave(members(growing(TWO).annotations(external(TWO)), OPEN), 4, TWO);
  }

  @Test
  void aNewArbiterGetsThemToo() {
    List<Member> members =
        members(
            growing(TWO)
                .writeConcernSet()
                .annotations(Asked.arbiter(3).withExternal(external(TWO).external())),
            SAFE);
    assertThat(members.getLast())
        .isEqualTo(Member.arbiter(3, Scene.host(3)).withHorizons(addresses(TWO, 3)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "a=db0-{ordinal}.eu1.org:27017;b=db.org:{31000+ordinal}",
        "a=db{1+ordinal}.org:{27017+ordinal}"
      })
  void withoutTheAnnotationTheReasonGivesIt(String value) {
    Expect.refuses(growing(value), "setkeeper.io/external='" + value + "'");
  }

  @Test
  void addressesWithoutAPatternAreGivenAsAList() {
    Expect.refuses(
        growing("a=x.org,y.org,z.org"),
        "setkeeper.io/external=a=x.org:27017,y.org:27017,z.org:27017,");
  }

  @Test
  void aPodWithoutAnAddressHoldsNoOtherBack() {
    String list = "w.org,x.org,y.org,z.org";
    assertHave(
        members(growing(list).replicas(5).pod(4).empty(4).annotations(external(list)), SAFE),
        4,
        list);
  }

  @Test
  void onlyTheWordNoneRemovesHorizons() {
    Expect.rests(having(TWO));
    Expect.rests(having(TWO).annotations(external("office=" + PATTERN)));
    Expect.refuses(
        having(TWO).annotations(Asked.unreadable(Annotations.EXTERNAL)), Annotations.EXTERNAL);
    Expect.looksAgain(having(TWO).annotations(external("none")).cached());
    assertHave(
        members(having(TWO).annotations(external("vpn=none")), OPEN), 3, "office=" + PATTERN);
    assertHave(members(having(TWO).annotations(external("none")), OPEN), 3, "none");
  }

  @Test
  void otherRulesKeepTheHorizons() {
    assertHave(members(having(TWO).annotations(Asked.priority(1, 2)), SAFE), 3, TWO);
    Member member = having(TWO).config().members().getFirst();
    assertThat(Recovery.Survivor.electable(member.withHost(Scene.host(7))).horizons())
        .isEqualTo(member.horizons());
  }

  @Test
  void aRecoveryThatAddsItsSurvivorLeavesNoMemberWithOtherHorizons() {
    Scene scene = growing(TWO);
    var survivor =
        new Recovery.Survivor(
            scene.snapshot().pod(3).orElseThrow(), scene.config(), Optional.empty(), Scene.HEAD);
    assertHave(survivor.configWithout(List.of(), 2).members(), 4, "none");
  }

  @Test
  void aHostInTwoHorizonsIsRefused() {
    assertThat(
            refusal(
                having("a=" + PATTERN).annotations(external("b=" + PATTERN + ":443")),
                _ -> Optional.of(SAFE)))
        .contains("m-0.example.org twice", "NAME=none");
  }

  @Test
  void aMemberThatIsNoPodKeepsItsAddressAndGetsNone() {
    Member machine = Member.newcomer(9, HostPort.parse("vm.corp"));
    assertThat(
            refusal(
                having("none").member(machine).highestId(9).annotations(external(PATTERN)),
                _ -> Optional.of(SAFE)))
        .contains("vm.corp:27017 is not a pod");
    Member named = machine.withHorizons(Map.of("external", HostPort.parse("vm.example.org")));
    assertThat(
            members(
                having("old-{ordinal}.org")
                    .member(named)
                    .highestId(9)
                    .annotations(external(PATTERN)),
                SAFE))
        .contains(named);
  }

  @Test
  void anAddressThatAnotherMemberHasIsNotGivenToANewOne() {
    Member stale =
        Member.newcomer(9, HostPort.parse("10.0.0.9")).withHorizons(addresses(PATTERN, 3));
    Expect.refuses(
        growing(PATTERN).member(stale).highestId(9).annotations(external(PATTERN)),
        "remove-members=10.0.0.9:27017");
  }
}
