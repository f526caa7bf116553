package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Seen;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Cli;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import io.setkeeper.testkit.Shell;
import io.setkeeper.testkit.TempDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The reference set in one of {@link TwoClusters}, with its owner's terminal and manifests. */
record Site(String name, TwoClusters.Cluster cluster, ReferenceSet shop, Terminal terminal) {
  static final String NAMESPACE = "two-clusters";

  /**
   * Opens a site, whose set need not exist yet. Its files are in a subdirectory of {@code state}.
   */
  static Site open(String name, TwoClusters.Cluster cluster, Path state, Journal journal)
      throws IOException {
    Path directory = Files.createDirectories(state.resolve(name));
    Cli cli = Cli.launcher().with(Map.of("KUBECONFIG", cluster.target().kubeconfig().toString()));
    String kubectl =
        "kubectl() { '%s/e2e/cluster' kubectl --kubeconfig \"$KUBECONFIG\" \"$@\"; }\n"
            .formatted(Checkout.ROOT);
    return new Site(
        name,
        cluster,
        ReferenceSet.of(TestSet.existing(cluster.target(), NAMESPACE, "shop")),
        new Terminal(
            new Shell(cli, directory), NAMESPACE, it -> kubectl + journal.logged(name, it)));
  }

  TestSet set() {
    return shop.members();
  }

  /** The pattern of the members' routable names. */
  String memberNames() {
    return cluster.address() + ":{30400+ordinal}";
  }

  /** The command line of {@code setkeeper} for this site. */
  String command(String words) {
    return "setkeeper %s -n %s --context %s".formatted(words, NAMESPACE, cluster.context());
  }

  /** Runs {@code setkeeper} on this site. It must succeed. */
  String setkeeper(String words) {
    return terminal.type(command(words));
  }

  /** Runs {@code setkeeper} on this site, and returns its refusal. */
  String refused(String words) {
    Run run = terminal.run(command(words));
    assertThat(run.exitCode()).as("%s", run).isEqualTo(2);
    return run.all();
  }

  /**
   * Runs {@code create}, and installs the set with the commands that it prints. Returns its output.
   */
  String create(Bucket bucket, String mongodImage, String options) throws IOException {
    Path files = terminal.shell().directory().resolve("shop");
    if (Files.exists(files)) {
      new TempDirectory(files).close();
    }
    set().deleteNamespace();
    String said = setkeeper(creation(bucket, mongodImage, options));
    Path secrets = files.resolve("private/secrets.yaml");
    bucket.addKeysTo(secrets);
    assertThat(secrets).content().contains("AWS_ACCESS_KEY_ID: 'writer'");
    terminal.type(Printed.command(said, "kubectl create namespace"));
    terminal.type("kubectl label namespace shop pod-security.kubernetes.io/enforce=restricted");
    terminal.type(Printed.command(said, "kubectl create -f"));
    terminal.type(Printed.command(said, "kubectl apply -f shop"));
    Installation.applyPolicy(terminal, said, cluster.target());
    return said;
  }

  /** The words of {@code create} for the reference set, with this site's own repository. */
  String creation(Bucket bucket, String mongodImage, String options) {
    return "create shop --sidecar-image %s --mongodb-image %s --cpu 50m --backup %s/%s %s"
        .formatted(
            cluster.target().keeperImage(), mongodImage, bucket.addressInCluster(), name, options);
  }

  void awaitHealthy() {
    shop.awaitRollouts();
    setkeeper("status shop --wait --timeout 10m");
  }

  /** Checks the manifests and applies them again, which must not change the pods. */
  void applyAgain() {
    List<String> declared = shop.declared();
    assertThat(setkeeper("check shop")).contains("No faults found");
    terminal.type("kubectl apply -f shop");
    assertThat(shop.declared()).as("replicas and pod templates after an apply").isEqualTo(declared);
  }

  /** The status as text, healthy or not. */
  String status() {
    return terminal.run(command("status shop")).all();
  }

  /** Waits until the status prints a command for this site that begins with these words. */
  String awaitRemedy(String start) {
    String status =
        TestSet.patiently("a status with " + start).until(this::status, it -> it.contains(start));
    return Printed.command(status, start, NAMESPACE);
  }

  /** Logs the status, the pods, and the last lines of all containers except the mongods. */
  void logState() {
    var _ =
        terminal.run(
            command("status shop")
                + """
                 || true
                kubectl get pods -n shop
                for pod in $(kubectl get pods -o name -n shop); do
                  kubectl logs "$pod" --all-containers --prefix --tail 25 -n shop | grep -vF '/mongo]' || true
                done\
                """);
  }

  /** Waits until the status has this role of the site, and this state of the standby. */
  void awaitStandby(String role, String state) {
    terminal
        .shell()
        .setkeeper()
        .at("-n", NAMESPACE, "--context", cluster.context())
        .awaitStatus(json -> {
          JsonNode standby = JsonMapper.shared().readTree(json).path("standby");
          return standby.path("role").asString("").equals(role)
              && standby.path("state").asString("").equals(state);
        });
  }

  /** Waits until this site has the primary and all votes, among this many healthy members. */
  void awaitAllVotes(int members) {
    TestSet.patiently("the primary and all votes in " + name)
        .pollInterval(Duration.ofSeconds(3))
        .until(
            set()::now,
            now ->
                now.filter(it -> it.isWhole(members) && it.voters() == 3)
                    .filter(it -> it.members().stream().allMatch(this::votesOnlyHere))
                    .isPresent());
  }

  private boolean votesOnlyHere(Seen.Member member) {
    return (member.votes() > 0) == member.host().startsWith(cluster.address() + ":");
  }

  /** Starts a pod with this site's connection Secret that tries to write one document. */
  void startWrite(String id) {
    new ApplicationPod(set()).start(id, ApplicationPod.documented(), List.of("once", id));
  }

  /** Waits for the write of {@link #startWrite}, and returns when it was acknowledged. */
  Instant awaitWrite(String id) {
    return Instant.ofEpochMilli(Long.parseLong(new ApplicationPod(set()).awaitLog(id).getLast()));
  }

  /** Deletes the clients and Jobs that an earlier run has left. */
  void deleteClients() {
    terminal.type(
        "kubectl delete jobs --all -n shop\nkubectl delete pods -l '!statefulset.kubernetes.io/pod-name' -n shop");
  }

  /** The IDs of the application's documents on one member. */
  Set<String> storedOn(String pod) {
    return set()
        .mongods()
        .database(set().pod(pod), "shop")
        .getCollection("visits")
        .distinct("_id", String.class)
        .into(new HashSet<>());
  }
}
