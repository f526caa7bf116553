package io.setkeeper.cli.create;

import io.setkeeper.authoring.checklist.Checklist;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.GitFiles;
import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.FormatOption;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.cli.option.TargetOptions;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.check.Checks;
import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.check.PrivilegeCheck;
import io.setkeeper.manifests.check.Scope;
import io.setkeeper.manifests.check.UnsafeVersionCheck;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.KubernetesVersion;
import io.setkeeper.manifests.modernize.Requirements;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.operations.writeback.LiveComparison;
import io.setkeeper.operations.writeback.ManifestFiles;
import io.setkeeper.remote.CommandException;
import io.setkeeper.remote.cluster.KubeSession;
import io.setkeeper.server.manifest.Manifests;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** {@code setkeeper check}. */
@Command(
    name = "check",
    description = {
      "Checks manifests for problems that would keep a replica set from forming or staying"
          + " available. Prints each problem and how to fix it.",
      "With --context, it also reports what applying them would undo or break in that Kubernetes cluster, and goes through the production checklist. Unmet items are warnings."
    },
    exitCodeList = {
      "0:no errors; there may be warnings",
      "1:there are errors",
      "2:the files can't be read, or have no replica set"
    })
public final class CheckCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR|-",
      description =
          "The manifests: files, directories of YAML and JSON files, or - for standard input.")
  private List<String> paths = List.of();

  @Mixin private FormatOption format = new FormatOption();

  @Option(
      names = "--kubernetes",
      paramLabel = "VERSION",
      description = "The Kubernetes version. By default, the newest.")
  private Optional<String> kubernetes = Optional.empty();

  @Mixin private TargetOptions runtime = new TargetOptions();

  @Option(
      names = "--fix",
      description =
          "With --context: first copies the live replicas, image, volume size, TLS, authentication and rotated credentials into the files. The Kubernetes cluster is not changed.")
  private boolean fixes;

  @Option(
      names = "--all-items",
      description =
          "With --context and -o json: also lists the items of the checklist that are met or unknown.")
  private boolean listsAll;

  private List<Diagnostic> inGit = List.of();

  @Override
  public Integer call() throws InterruptedException {
    if (runtime.isNamed() || (fixes && runtime.isCluster())) {
      return runtime.with(LiveComparison.PERMISSIONS, this::compare);
    }
    if (fixes) {
      throw new CommandException(
          "--fix needs a Kubernetes cluster to copy from", "Add --context CONTEXT");
    }
    Bundle objects = read(runtime.givenNamespace().orElse(Manifests.DEFAULT_NAMESPACE));
    UnsafeVersionCheck versions = UnsafeVersionCheck.withoutContext(today(), fileOptions(paths));
    return report(findings(objects, versions.findings(objects), Set.of()), List.of());
  }

  private int compare(KubeSession at) {
    LiveComparison live = new LiveComparison(at, paths);
    if (fixes) {
      live.fix().forEach(streams.err()::println);
    }
    Bundle objects = read(at.namespace());
    List<Diagnostic> found = new ArrayList<>(live.findings(objects));
    if (!at.runtime().isLocal()) {
      found.addAll(
          new UnsafeVersionCheck(today(), it -> at.runtime().options(it) + fileOptions(paths))
              .findings(objects));
    }
    List<Diagnostic> all = findings(objects, found, live.storageClasses(objects));
    return report(
        all,
        at.runtime().isLocal()
            ? List.of()
            : Checklist.read(at, objects, paths, all, Instant.now()));
  }

  private static LocalDate today() {
    return VersionTable.today(Instant.now());
  }

  /** The options with which another command edits these files, quoted for a shell. */
  static String fileOptions(List<String> paths) {
    return paths.stream()
        .filter(it -> !it.equals("-"))
        .map(it -> it.matches("[\\w./+-]+") ? it : "'" + it.replace("'", "'\\''") + "'")
        .map(" -f "::concat)
        .collect(Collectors.joining());
  }

  private Bundle read(String namespace) {
    List<SourceFile> files = SourceReader.read(paths);
    Bundle objects = SourceReader.objects(files, namespace);
    for (String directory : Kustomization.around(paths)) {
      String remedy = "Check its result: " + Kustomization.checkCommand(directory);
      if (objects.items("StatefulSet").allMatch(ManifestFiles::isPatch)
          && paths.stream().map(Path::of).anyMatch(Path.of(directory)::equals)) {
        throw new CommandException(
            "The kustomization in %s has no complete StatefulSet among its own files"
                .formatted(directory),
            remedy);
      }
      streams.err().println("Only the files are checked, without the kustomization. " + remedy);
    }
    Requirements.checkSets(objects);
    List<SourceFile> kept =
        SourceReader.read(
            ManifestDirectory.unreadSecrets(paths, files).stream()
                .filter(it -> GitFiles.wouldAdd(Path.of(it)))
                .toList());
    inGit =
        Stream.concat(
                GitFiles.findings(files, objects).stream(),
                GitFiles.findings(kept, SourceReader.objects(kept, namespace)).stream())
            .toList();
    return objects;
  }

  private List<Diagnostic> findings(
      Bundle objects, List<Diagnostic> others, Set<String> storageClasses) {
    Scope files =
        new Scope(objects, Set.of(), kubernetes.map(KubernetesVersion::parse), storageClasses);
    return Stream.of(others, Checks.run(files), PrivilegeCheck.findings(objects), inGit)
        .flatMap(List::stream)
        .sorted(Comparator.comparing(Diagnostic::severity))
        .toList();
  }

  private int report(List<Diagnostic> all, List<Checklist> checklists) {
    List<Diagnostic> findings =
        all.stream().filter(it -> checklists.stream().noneMatch(list -> list.covers(it))).toList();
    if (format.isJson()) {
      ArrayNode entries = JsonNodeFactory.instance.arrayNode();
      findings.forEach(finding -> entries.add(FindingText.json(finding)));
      checklists.forEach(it -> entries.addAll(it.json(listsAll)));
      streams.println(entries.toPrettyString());
    } else {
      if (findings.isEmpty()) {
        streams.println("No faults found");
      }
      findings.stream().flatMap(f -> FindingText.lines(f).stream()).forEach(streams::println);
      checklists.forEach(it -> streams.println("\n" + String.join("\n", it.lines())));
    }
    return findings.stream().anyMatch(Diagnostic::isError) ? ExitCode.FAULTY : ExitCode.OK;
  }
}
