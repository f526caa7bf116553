package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.setkeeper.fixture.Target;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Needs;
import io.setkeeper.testkit.Run;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The life of a Helm release whose set is also changed outside Helm, while a client writes. The
 * sidecar's image has a name of the user's choice.
 */
@Tag("cluster")
@Needs({Need.HELM_3, Need.HELM_4})
@ClusterNeeds(ClusterNeeds.Thing.NODE)
class HelmReleaseIT {
  @Test
  void aReleaseIsInstalledUpgradedRolledBackAndTested() {
    Target target = Target.fromProperties();
    try (TestSet set = TestSet.in(target, "helm", "mongo")) {
      HelmRelease release = new HelmRelease(set, Need.HELM_4);
      release
          .chart(
              "install",
              "--set=secureDefaults=false",
              "--set=replicas=1,storage.size=1Gi,storage.className=" + target.storageClass(),
              "--set=mongod.image=%s,keeper.image=%s"
                  .formatted(target.mongodImage(), target.keeperImage()))
          .succeeded();
      set.awaitWhole(1, 1);
      List<String> pods = set.uids();

      release.upgrade("commonLabels.team=shop").succeeded();
      assertThat(set.statefulSet().get().getMetadata().getLabels()).containsEntry("team", "shop");
      release.helm().ok("rollback", "mongo", "1");

      assertThat(set.statefulSet().get().getMetadata().getLabels()).doesNotContainKey("team");
      assertThat(release.helm().ok("test", "mongo", "--logs")).contains("All members are ready");
      assertThat(set.uids()).isEqualTo(pods);
    }
  }

  @ParameterizedTest
  @Tag("long")
  @EnumSource(names = {"HELM_3", "HELM_4"})
  @Execution(ExecutionMode.CONCURRENT)
  @ClusterNeeds(ClusterNeeds.Thing.RELEASES)
  void noUpgradeAndNoRollbackUndoesAChangeOfTheSet(Need program) throws Exception {
    Target target = Target.fromProperties();
    List<String> images = target.releaseImages().reversed();
    String name = program.program().getFileName().toString();
    try (TestSet set = TestSet.in(target, name, "mongo")) {
      HelmRelease release = new HelmRelease(set, program);
      release
          .chart(
              "install",
              "--set=secureDefaults=false",
              "--set=replicas=3,storage.size=1Gi,storage.className=" + growingClass(set),
              "--set=mongod.image=%s,keeper.image=%s".formatted(images.get(1), renamedSidecar(set)))
          .succeeded();
      set.awaitWhole(3, 3);
      Scenario.underAWriter(set, "a release of " + name, () -> life(release, images.getFirst()));
    }
  }

  private static void life(HelmRelease release, String image) {
    TestSet set = release.set();
    release.kubectl("scale statefulset/mongo --replicas=4");
    TestSet.patiently("four members").until(() -> set.seen().isWhole(4));
    set.awaitReady(4);
    Map<String, Integer> members = set.ids();

    assertThat(release.upgrade("commonLabels.team=shop").succeeded().out())
        .contains("REVISION: 2", "The set was scaled to 4 and stays so");

    Cli setkeeper = set.cli();
    setkeeper.ok("upgrade", "--to", image.replaceFirst(".*:", ""), "--finish");
    setkeeper.ok("resize", "--storage", "2Gi");
    List<String> pods = set.uids();

    assertThat(refused(release.upgrade("commonLabels.team=sales")))
        .contains("set mongod.image=" + image, "set storage.size=2Gi");
    assertThat(release.upgrade("storage.size=2Gi,mongod.image=" + image).succeeded().out())
        .contains("REVISION: 3");

    String refusal = refused(release.helm().run("rollback", "mongo", "1"));
    assertThat(refusal)
        .contains("the set has 4, and the revision 3", "the MongoDB version", "from 2Gi to 1Gi");
    release.kubectl(refusal.replaceFirst("(?s).*kubectl (delete .*pending-rollback).*", "$1"));

    release.upgrade("commonLabels.team=sales").succeeded();
    release.helm().ok("rollback", "mongo", "3");
    assertThat(set.statefulSet().get().getMetadata().getLabels()).containsEntry("team", "shop");
    assertThat(release.helm().ok("test", "mongo", "--logs")).contains("All members are ready");

    // A member that was removed would have come back with another _id.
    assertThat(set.ids()).isEqualTo(members);
    assertThat(set.uids()).isEqualTo(pods);

    release.upgrade("replicas=4").succeeded();
    (release.program() == Need.HELM_4
            ? release.chart("upgrade", "--reuse-values", "--set=replicas=3", "--force-conflicts")
            : release.upgrade("replicas=3"))
        .succeeded();
    set.awaitWhole(3, 3);
  }

  private static String refused(Run run) {
    assertThat(run.exitCode()).as("%s", run).isNotZero();
    return run.all();
  }

  /** Gives the sidecar's image another name on the node, and returns it. */
  private static String renamedSidecar(TestSet set) {
    String name = "localhost/acme/%s-helper:1".formatted(set.namespace());
    String script = set.target().checkout().resolve("e2e/cluster").toString();
    new Cli(() -> new ProcessBuilder(script, "node", "exec", "ctr"), List.of(), Run.SHORT)
        .ok(
            "-n=k8s.io",
            "images",
            "tag",
            "--force",
            "docker.io/" + set.target().keeperImage(),
            name);
    return name;
  }

  /** Writes a StorageClass whose volumes can grow, and returns its name. */
  private static String growingClass(TestSet set) {
    String name = "e2e-" + set.namespace();
    var classes = set.client().storage().v1().storageClasses();
    var growing =
        new StorageClassBuilder(classes.withName(set.target().storageClass()).get())
            .withNewMetadata()
            .withName(name)
            .endMetadata()
            .withAllowVolumeExpansion(true);
    var _ = classes.resource(growing.build()).serverSideApply();
    return name;
  }
}
