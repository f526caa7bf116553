package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.InProcess;
import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/** Each option of {@code create} and {@code modernize} changes the files, or is refused by name. */
@Tag("long")
class EachOptionIT {
  private static final String BACKUP = "--backup=s3:s3.eu-west-1.amazonaws.com/bucket/shop";
  private static final String CREATE =
      "create shop --issuer=company --sidecar-image=example.org/a/keeper:1";

  /** They say where the files or the facts are, or need a source that runs. */
  private static final String NOT_FOR_FILES =
      "--(help|version|context|kubeconfig|in-place|output-dir|report|join|standby-of)";

  /** A value for each option that takes one. None is a default. */
  private static final String VALUES =
      """
      --allow-port=9216 --backup=s3:s3.example.org/other --backup-ca=storage-ca
      --backup-identity=arn:aws:iam::123456789012:role/shop --backup-image=example.org/b/backup:2
      --backup-keep=30d --backup-snapshots=fast --backup-work-volume=7Gi --certificate-lifetime=200d
      --cluster-domain=example.org --cluster-issuer=other --cpu=3 --database=other
      --expansion-interval=9h --external=db-{ordinal}.example.org:27017 --external-service=NodePort
      --image-pull-secret=registry --issuer=other --join-allow=10.0.0.0/8 --join-ca-from=env:A
      --join-certificate-from=env:A --join-context=other --join-key-from=env:A
      --join-password-from=env:A --join-user=root --kubernetes=1.33 --maintenance-schedule=@daily
      --max-storage=500Gi --member-names=m-{ordinal}.example.org:27017 --memory=6Gi --mongod-env=A=b
      --mongodb-image=7.0.34 --monitoring-label=a=b --monitoring-namespace=metrics --namespace=other
      --oplog-retention=48h --oplog-size=3Gi --replicas=5 --restore-test-volume=77Gi --roles=read
      --routers=4 --set-parameter=notablescan=1 --shards=1 --sidecar-image=example.org/b/keeper:2
      --spread=required --storage=33Gi --storage-class=fast --user=other\
      """;

  @TempDir private Path directory = Path.of("");
  private int runs;

  /**
   * @param set the options of a set that exists, or {@code legacy} for the recipe's files
   * @param holds the options that ask for what the set has anyway, or only give a default
   */
  @ParameterizedTest
  @CsvSource({
    "create, '', --cert-manager --maintenance --no-monitoring",
    "create, " + BACKUP + ", --cert-manager --maintenance --no-monitoring --restore-test-job",
    "modernize, legacy, --no-maintenance --no-monitoring",
    "modernize, '', --namespace --maintenance --no-monitoring",
    "modernize, " + BACKUP + ", --namespace --maintenance --no-monitoring --restore-test-job"
  })
  void noOptionIsIgnored(String command, String set, String holds) throws IOException {
    String base = CREATE + " " + set;
    if (command.equals("modernize")) {
      String files = "../examples/mongo";
      if (!set.equals("legacy")) {
        run(base, directory.resolve("set")).succeeded();
        files = set + " " + directory.resolve("set");
      }
      base = "modernize --sidecar-image=example.org/a/keeper:1 " + files;
    }
    Path usual = directory.resolve("usual");
    run(base, usual).succeeded();
    List<String> ignored = new ArrayList<>();

    for (OptionSpec option : options(command)) {
      String name = option.names()[option.names()[0].length() == 2 ? 1 : 0];
      if (name.matches(NOT_FOR_FILES) || List.of(holds.split(" ", -1)).contains(name)) {
        continue;
      }
      Path output = directory.resolve("run" + runs++);
      Run run = run(base.replaceFirst(" " + name + "=\\S+", "") + " " + word(name, option), output);
      boolean isRefused = run.exitCode() == 2;
      if (isRefused ? !run.err().contains(name) : files(output).equals(files(usual))) {
        ignored.add(name + (isRefused ? ": " + run.err() : ""));
      }
    }

    assertThat(ignored).isEmpty();
  }

  private static List<OptionSpec> options(String command) {
    Object spec = command.equals("create") ? new CreateCommand() : new ModernizeCommand();
    return new CommandLine(spec).getCommandSpec().options();
  }

  private static String word(String name, OptionSpec option) {
    if (option.arity().max() == 0) {
      return name;
    }
    return Stream.of(VALUES.split("\\s+", -1))
        .filter(it -> it.startsWith(name + "="))
        .findFirst()
        .orElseThrow(() -> new AssertionError("Add a value for " + name));
  }

  private static Run run(String words, Path output) {
    return InProcess.run((words + " -o " + output).split(" +", -1));
  }

  /** The files, without their random values and their comments, which may repeat the command. */
  private static Map<Path, String> files(Path output) throws IOException {
    Map<Path, String> texts = new TreeMap<>();
    try (Stream<Path> all = Files.walk(output)) {
      for (Path file : all.filter(it -> it.toString().endsWith(".yaml")).toList()) {
        texts.put(
            output.relativize(file),
            Files.readString(file).replaceAll("(?im)^ *(#|\\w*password: |key: \\S{20}).*", ""));
      }
    }
    return texts;
  }
}
