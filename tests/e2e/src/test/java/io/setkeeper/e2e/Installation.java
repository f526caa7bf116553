package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Target;
import io.setkeeper.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The files from which the owner installs the reference set, and which stay in Git. They differ
 * from the documented ones only in images, scheduling and the StorageClass, and have the test's
 * bucket.
 */
sealed interface Installation {
  Page DISASTER = new Page("docs/backup/disaster-recovery.md");
  long OPLOG_MEBIBYTES = 1100;
  String SCHEDULING =
      """
      nodeSelector: {e2e.setkeeper/worker: "true"}
      tolerations: [{key: e2e.setkeeper/worker, operator: Exists}]
      """;

  /** Writes the files, and installs them into an empty namespace. */
  void install(Target target) throws IOException;

  /** Checks the files against the running set, and applies them again. */
  void applyAgain();

  /**
   * These sets' backups work on the node's disk, of which check warns once the volumes are large.
   */
  private static void hasNoFaults(String checked) {
    String expected = "to the node's disk";
    assertThat(checked).containsAnyOf("No faults found", expected);
    assertThat(checked.lines().filter(it -> it.matches("(WARNING|ERROR) .*")))
        .allMatch(it -> it.contains(expected));
  }

  /** The value of {@code -f} with which a command edits the files. */
  String files();

  /** Applies the files to a restored set. */
  void takeOver();

  /** Types the printed command for the admission policy, where Kubernetes has such policies. */
  static void applyPolicy(Terminal terminal, String said, Target target) {
    if (target.minorVersion() >= 30) {
      terminal.type(Printed.command(said, "setkeeper admission-policy"));
    }
  }

  /**
   * The output of {@code setkeeper create}.
   *
   * @param options further options of that command
   * @param mongodOptions options that the owner adds to mongod in the manifest
   */
  record Created(Terminal terminal, Bucket bucket, String options, List<String> mongodOptions)
      implements Installation {
    private static final Page README = new Page("README.md");

    Created(Terminal terminal, Bucket bucket, String options) {
      this(terminal, bucket, options, List.of());
    }

    @Override
    public void install(Target target) throws IOException {
      install(target, UnaryOperator.identity());
    }

    /** Does the same with an edit of each manifest. */
    void install(Target target, UnaryOperator<String> edit) throws IOException {
      String create = "setkeeper create shop";
      assertThat(new Page("README.zh-CN.md").block("sh", create))
          .isEqualTo(README.block("sh", create));
      // The pods get their nodes only afterwards, so nothing is chosen for the cluster.
      String said = write(terminal, README.command(create).replace(" --context prod", ""), target);
      assertThat(said).contains(ApplicationPod.documented().indent(2));
      try (var manifests =
          Files.newDirectoryStream(terminal.shell().directory().resolve(files()), "*.yaml")) {
        for (Path file : manifests) {
          Files.writeString(file, edit.apply(Files.readString(file)));
        }
      }
      terminal.type(README.command("kubectl create -f"));
      terminal.type(README.command("kubectl apply -f shop"));
      applyPolicy(terminal, said, target);
    }

    /** Types a documented {@code create} command, adapts its files, and returns its output. */
    String write(Terminal where, String command, Target target) throws IOException {
      String said =
          where.type(
              command.replaceAll(" --(sidecar-image|backup) \\S+", "")
                  + " --sidecar-image %s --mongodb-image %s --cpu 50m --backup %s %s"
                      .formatted(
                          target.keeperImage(),
                          target.mongodImage(),
                          bucket.addressInCluster(),
                          options));
      Path directory = terminal.shell().directory().resolve(files());
      bucket.addKeysTo(directory.resolve("private/secrets.yaml"));
      try (var manifests = Files.newDirectoryStream(directory, "*.yaml")) {
        for (Path file : manifests) {
          Files.writeString(
              file,
              Files.readString(file)
                  .replaceAll("(?m)^ {6}containers:", SCHEDULING.indent(6) + "$0")
                  .replaceAll("(?m)^ {10}containers:", SCHEDULING.indent(10) + "$0")
                  .replaceFirst(
                      "(?m)^( +- )\"?--replSet",
                      mongodOptions.stream()
                              .map(it -> "$1" + it + "\n")
                              .collect(Collectors.joining())
                          + "$0"));
        }
      }
      return said;
    }

    @Override
    public void applyAgain() {
      assertThat(
              terminal.type(
                  new Page("docs/deploy/gitops.md").command("setkeeper check shop .*--context")))
          .satisfies(Installation::hasNoFaults);
      assertThat(terminal.type(README.command("kubectl apply -f shop")))
          .doesNotContain("secret/shop-auth", "secret/shop-tls");
    }

    @Override
    public String files() {
      return "shop";
    }

    @Override
    public void takeOver() {
      terminal.type(DISASTER.command("kubectl apply -f shop$"));
    }
  }

  /** A release of the Helm chart with its defaults for a new set. */
  record Chart(Terminal terminal, Bucket bucket) implements Installation {
    private static final Page HELM = new Page("docs/deploy/helm.md");

    @Override
    public void install(Target target) throws IOException {
      String values =
          """
          mongod:
            image: %s
            resources:
              requests: {cpu: 50m, memory: 2Gi}
              limits: {memory: 2Gi}
          keeper:
            image: %s
          backup:
            secret: shop-backup
            workVolume: {size: none}
          """
              .formatted(target.mongodImage(), target.keeperImage());
      Files.writeString(
          terminal.shell().directory().resolve(files()),
          values
              + SCHEDULING
              + "storage: {className: %s}\noplog: {size: %dMi}\n"
                  .formatted(DiskFault.STORAGE_CLASS, OPLOG_MEBIBYTES));
      createSecrets();
      applyPolicy(terminal, terminal.type(HELM.command("helm install shop")), target);
    }

    @Override
    public void applyAgain() {
      terminal.type(HELM.command("helm upgrade shop .*-f values.yaml$"));
      assertThat(
              terminal.type(
                  "helm get manifest shop -n shop >rendered.yaml\nsetkeeper check rendered.yaml -n shop --context prod"))
          .satisfies(Installation::hasNoFaults);
    }

    @Override
    public String files() {
      return "values.yaml";
    }

    private void createSecrets() {
      terminal.type(
          "kubectl create secret generic shop-backup -n shop"
              + bucket.forWriting().entrySet().stream()
                  .map(entry -> " --from-literal=" + entry)
                  .collect(Collectors.joining()));
    }

    @Override
    public void takeOver() {
      terminal.type(DISASTER.command("helm install"));
    }
  }
}
