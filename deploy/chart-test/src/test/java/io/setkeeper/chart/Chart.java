package io.setkeeper.chart;

import com.marcnuri.helm.DryRun;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.InstallCommand;
import com.marcnuri.helm.TemplateCommand;
import com.marcnuri.helm.UpgradeCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/** The chart, rendered without a cluster. */
final class Chart {
  static final Path DIRECTORY = Path.of("../chart");
  static final String MANIFEST = "MANIFEST:";

  private Chart() {}

  /**
   * Renders the chart, without the defaults of a new set unless the values ask for them.
   *
   * @param release the name of the release
   * @param kubernetes the version of the cluster
   * @param values the values in the form {@code key=value}, as for {@code helm --set}
   * @return the objects by kind and name
   * @throws IllegalStateException Helm refuses
   */
  static Map<String, ObjectNode> render(String release, String kubernetes, String... values) {
    TemplateCommand command =
        new Helm(DIRECTORY)
            .template()
            .withName(release)
            .withNamespace("default")
            .withKubeVersion(kubernetes)
            .set("secureDefaults", false);
    pairs(values).forEach(pair -> command.set(pair.getFirst(), pair.getLast()));
    return Documents.objects(command.call());
  }

  /** Renders the chart with a values file, in which a number can be a string. */
  static Map<String, ObjectNode> render(Path values) {
    return Documents.objects(
        new Helm(DIRECTORY)
            .template()
            .withName("mongo")
            .withKubeVersion("1.31.0")
            .withValuesFile(values)
            .set("secureDefaults", false)
            .call());
  }

  /**
   * Returns the text that `helm install` prints at the end, for the release {@code mongo} in the
   * namespace {@code shop}.
   */
  static String notes(String... values) {
    InstallCommand command = install();
    pairs(values).forEach(pair -> command.set(pair.getFirst(), pair.getLast()));
    return notes(command);
  }

  /** The same with a values file. */
  static String notes(Path values) {
    return notes(install().withValuesFile(values));
  }

  private static String notes(InstallCommand command) {
    String printed = command.call().getOutput();
    return printed.substring(printed.lastIndexOf("NOTES:"));
  }

  /** Copies the chart. The library prints only the notes, so these get the templates' objects. */
  private static Path printingCopy(List<String> templates) throws IOException {
    Path copy = Path.of("target/printing-chart");
    try (Stream<Path> files = Files.walk(DIRECTORY)) {
      for (Path file : files.toList()) {
        Path to = copy.resolve(DIRECTORY.relativize(file));
        if (!Files.isDirectory(to)) {
          Files.copy(file, to, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    Files.writeString(
        copy.resolve("templates/NOTES.txt"),
        templates.stream()
            .map("{{ include (print .Template.BasePath \"/%s\") . }}"::formatted)
            .collect(Collectors.joining("\n", MANIFEST, "")),
        StandardOpenOption.APPEND);
    return copy;
  }

  /**
   * Returns the notes of `helm upgrade` for the release of a cluster, then {@link #MANIFEST} and
   * the StatefulSet, the NetworkPolicy, the objects of the restore test and the generated Secrets.
   */
  static String upgrade(Cluster cluster, String... values) throws IOException {
    return upgrade(
        cluster,
        List.of("statefulset.yaml", "network-policy.yaml", "restore-test.yaml", "secrets.yaml"),
        values);
  }

  /** Returns the text of all objects that `helm upgrade` would apply. */
  static String manifest(Cluster cluster, String... values) throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY.resolve("templates"))) {
      List<String> templates =
          files
              .map(it -> it.getFileName().toString())
              .filter(it -> it.endsWith(".yaml"))
              .sorted()
              .toList();
      return upgrade(cluster, templates, values).split(MANIFEST, 2)[1];
    }
  }

  private static String upgrade(Cluster cluster, List<String> templates, String... values)
      throws IOException {
    UpgradeCommand command =
        new Helm(printingCopy(templates))
            .upgrade()
            .dryRun()
            .withDryRunOption(DryRun.SERVER)
            .disableOpenApiValidation()
            .withKubeConfigContents(cluster.kubeconfig())
            .withName("mongo")
            .withNamespace("shop");
    pairs(values).forEach(pair -> command.set(pair.getFirst(), pair.getLast()));
    return command.call().getOutput();
  }

  private static InstallCommand install() {
    return new Helm(DIRECTORY)
        .install()
        .clientOnly()
        .dryRun()
        .debug()
        .withName("mongo")
        .withNamespace("shop")
        .withKubeVersion("1.31.0")
        .set("secureDefaults", false);
  }

  private static List<List<String>> pairs(String... values) {
    return Arrays.stream(values)
        .map(value ->
            List.of(
                value.substring(0, value.indexOf('=')), value.substring(value.indexOf('=') + 1)))
        .toList();
  }
}
