package io.setkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.fixture.Node;
import io.setkeeper.fixture.TestSet;
import io.setkeeper.testkit.Checkout;
import io.setkeeper.testkit.Need;
import io.setkeeper.testkit.Printed;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.bson.Document;

/** A replica set that Setkeeper does not manage, with authentication and without TLS. */
sealed interface MigrationSource extends AutoCloseable {
  String KEY = "TheKeyOfTheOldMembers";
  String PASSWORD = "old-password";
  Path FILES = Checkout.ROOT.resolve("tests/e2e/src/test/resources/migration");

  /** The source with this name, for a new set. It is not started yet. */
  static MigrationSource named(String name, TestSet set, Terminal terminal) {
    return switch (name) {
      case "bitnami" -> new Bitnami(set, terminal);
      case "machines" -> new Machines(set, terminal);
      default -> throw new IllegalArgumentException("there is no source " + name);
    };
  }

  /** The new set. */
  TestSet set();

  /** The addresses of the members that have data. */
  List<String> hosts();

  /** Starts the mongods, and initiates their set. */
  void start(String image) throws IOException;

  /** The documented {@code create} command for this source. */
  String createCommand();

  /** Kills a member's mongod with SIGKILL. It stays down. */
  void kill(String host) throws IOException;

  /** Starts a killed member again. */
  void restart(String host);

  /** Removes the installation as the output of {@code migrate --finish} says. */
  void remove(String instructions);

  @Override
  default void close() {}

  /** The connection string of the user {@code root}. */
  default String uri() {
    return "mongodb://root:%s@%s/shop?replicaSet=rs0&authSource=admin"
        .formatted(PASSWORD, String.join(",", hosts()));
  }

  /** Runs a command on the primary, which may be a new member. */
  default Document run(String command) {
    return run(String.join(",", hosts()) + "/local?replicaSet=rs0", command);
  }

  private Document run(String address, String command) {
    return Document.parse(
        Run.ok(
            node()
                .inside(
                    List.of(
                        Need.PYMONGO.program().toString(),
                        FILES.resolve("command.py").toString(),
                        "mongodb://__system:%s@%s".formatted(KEY, address),
                        Document.parse(command).toJson()))));
  }

  /** Initiates the set with these members, and creates the user {@code root}. */
  default void initiate(String members) {
    run(
        hosts().getFirst() + "/local?directConnection=true",
        "{replSetInitiate: {_id: 'rs0', members: [%s]}}".formatted(members));
    run("{createUser: 'root', pwd: '%s', roles: ['root']}".formatted(PASSWORD));
  }

  default Node node() {
    return set().target().node().orElseThrow();
  }

  /** A Helm release in the shape of Bitnami's chart, in the namespace of the new set. */
  record Bitnami(TestSet set, Terminal terminal) implements MigrationSource {
    @Override
    public List<String> hosts() {
      return List.of(host("mongodb", 0), host("mongodb", 1));
    }

    private String host(String statefulSet, int ordinal) {
      return "%1$s-%2$d.%1$s-headless.%3$s.svc.cluster.local:27017"
          .formatted(statefulSet, ordinal, set.namespace());
    }

    @Override
    public void start(String image) {
      terminal.type("kubectl create configmap may-start -n shop");
      terminal.type(
          "helm install mongodb '%s' -n shop --wait --set image=%s,key=%s,password=%s"
              .formatted(FILES.resolve("chart"), image, KEY, PASSWORD));
      initiate(
          "{_id: 0, host: '%s', priority: 5}, {_id: 1, host: '%s'}, {_id: 2, host: '%s', arbiterOnly: true}"
              .formatted(hosts().getFirst(), hosts().getLast(), host("mongodb-arbiter", 0)));
      run("{setDefaultRWConcern: 1, defaultWriteConcern: {w: 'majority'}}");
    }

    @Override
    public String createCommand() {
      return new Page("docs/deploy/migrate.md")
          .command("setkeeper create shop .*--join \\S*statefulset/")
          .replaceFirst("--join \\S+", "--join statefulset/mongodb");
    }

    @Override
    public void kill(String host) {
      set.client().configMaps().inNamespace(set.namespace()).withName("may-start").delete();
      node().killContainer(set.pod(podOf(host)), "mongodb");
    }

    /** A new pod does not wait for the kubelet's back-off. */
    @Override
    public void restart(String host) {
      terminal.type("kubectl delete pod -n shop --now " + podOf(host));
      terminal.type("kubectl create configmap may-start -n shop");
    }

    private static String podOf(String host) {
      return host.substring(0, host.indexOf('.'));
    }

    @Override
    public void remove(String instructions) {
      for (String start : List.of("kubectl scale", "helm uninstall", "kubectl delete pvc")) {
        terminal.type(Printed.command(instructions, start));
      }
      TestSet.patiently("the removal of the release")
          .until(() ->
              !terminal
                  .type("kubectl get statefulsets,pods,pvc -n shop -o name")
                  .contains("mongodb"));
    }
  }

  /**
   * Three mongods on {@code e2e/cluster host}, which reaches the new members only through node
   * ports.
   */
  record Machines(TestSet set, Terminal terminal) implements MigrationSource {
    private static final String MEMBER_NAMES = "10.246.0.1:{30050+ordinal}";

    @Override
    public List<String> hosts() {
      return List.of("10.246.0.11:27017", "10.246.0.11:27018", "10.246.0.11:27019");
    }

    @Override
    public void start(String image) throws IOException {
      host("up");
      Files.setPosixFilePermissions(
          Files.writeString(keyFile(), KEY + "\n"), PosixFilePermissions.fromString("r--------"));
      for (String host : hosts()) {
        Files.createDirectory(data(host));
        restart(host);
      }
      initiate(
          "{_id: 0, host: '%s'}, {_id: 1, host: '%s'}, {_id: 2, host: '%s'}"
              .formatted(hosts().toArray()));
    }

    @Override
    public String createCommand() {
      return new Page("docs/deploy/member-names.md")
          .command("setkeeper create shop .*--join '?mongodb://")
          .replaceFirst("--join \\S+", "--join mongodb://" + String.join(",", hosts()))
          .replaceFirst("--join-key-from \\S+", "--join-key-from " + keyFile().getFileName())
          .replaceFirst("--member-names \\S+", "--member-names '%s'".formatted(MEMBER_NAMES));
    }

    @Override
    public void kill(String host) throws IOException {
      host(
          "exec",
          "sh",
          "-c",
          "kill -KILL "
              + Long.parseLong(Files.readString(data(host).resolve("mongod.lock")).strip()));
    }

    @Override
    public void restart(String host) {
      host(
          "exec",
          Need.FORMER_MONGOD.program().toString(),
          "--replSet=rs0",
          "--bind_ip_all",
          "--nounixsocket",
          "--port=" + portOf(host),
          "--keyFile=" + keyFile(),
          "--dbpath=" + data(host),
          "--logpath=" + data(host).resolve("log"),
          "--logappend",
          "--fork");
    }

    /** The members get their names in the Kubernetes cluster before the host's network goes. */
    @Override
    public void remove(String instructions) {
      assertThat(instructions).contains("Stop the old mongods");
      terminal.type(
          new Page("docs/deploy/member-names.md")
              .block("sh", "--member-names none")
              .replaceFirst("standby:[^']+", "standby:" + MEMBER_NAMES));
      TestSet.patiently("the names in the Kubernetes cluster")
          .until(() -> set.seen().members().stream().allMatch(it -> it.pod().startsWith("shop-")));
      close();
    }

    @Override
    public void close() {
      host("down");
    }

    private Path keyFile() {
      return terminal.shell().directory().resolve("keyfile");
    }

    private Path data(String host) {
      return terminal.shell().directory().resolve("mongod-" + portOf(host));
    }

    private static String portOf(String host) {
      return host.substring(host.indexOf(':') + 1);
    }

    private void host(String... arguments) {
      Run.ok(
          Stream.concat(Stream.of(node().script().toString(), "host"), Stream.of(arguments))
              .toList());
    }
  }
}
