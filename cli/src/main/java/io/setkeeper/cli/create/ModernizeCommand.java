package io.setkeeper.cli.create;

import io.setkeeper.authoring.checklist.PrometheusOperator;
import io.setkeeper.authoring.create.LiveChecks;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.files.Kustomization;
import io.setkeeper.authoring.files.SourceFile;
import io.setkeeper.authoring.files.SourceReader;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.state.ExternalAccess;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.model.ModernizeOptions;
import io.setkeeper.manifests.modernize.Joined;
import io.setkeeper.manifests.modernize.Modernizer;
import io.setkeeper.manifests.modernize.Note;
import io.setkeeper.manifests.modernize.ObjectChange;
import io.setkeeper.manifests.modernize.Report;
import io.setkeeper.manifests.modernize.Result;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.rule.Rule;
import io.setkeeper.remote.CommandException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper modernize}. */
@Command(
    name = "modernize",
    description = {
      "Updates the manifests of a MongoDB replica set for current Kubernetes versions, and replaces"
          + " the old sidecar with Setkeeper. Everything else stays as it is, comments included.",
      "Writes the result to standard output, and each change with its reason to standard error."
    },
    exitCodeList = {
      "0:success, even if nothing had to be changed",
      "1:success, but the result has errors that only you can correct",
      "2:failed; nothing was written"
    })
public final class ModernizeCommand implements Callable<Integer> {

  @Mixin private Streams streams = new Streams();
  @Mixin private RuleOptions rules = new RuleOptions();
  @Mixin private AdditionOptions additions = new AdditionOptions();
  @Mixin private MonitoringOptions monitoring = new MonitoringOptions();

  @Parameters(
      arity = "1..*",
      paramLabel = "FILE|DIR|-",
      description =
          "The manifests: files, directories of YAML and JSON files, or - for standard input.")
  private List<String> paths = List.of();

  @Option(
      names = {"-o", "--output-dir"},
      paramLabel = "DIR",
      description =
          "Writes the files to this directory, under the same names. None of them may exist yet.")
  private Optional<Path> directory = Optional.empty();

  @Option(names = "--in-place", description = "Overwrites the files themselves.")
  private boolean inPlace;

  @Option(
      names = "--report",
      paramLabel = "text|full|json",
      description =
          "The report on standard error: a summary, each change with its reason, or everything as"
              + " JSON.")
  private Report.Format report = Report.Format.text;

  @Override
  public Integer call() {
    checkOptions();
    Map<Boolean, List<SourceFile>> read =
        SourceReader.read(paths).stream()
            .collect(Collectors.partitioningBy(file -> Kustomization.is(file.path())));
    List<SourceFile> manifests = read.getOrDefault(false, List.of());
    ModernizeOptions options = rules.options(false);
    List<Rule> requested = additions.rules(keptSecrets(manifests, options));
    Result result =
        Modernizer.modernize(
            manifests.stream().map(SourceFile::source).toList(), options, requested);
    if (options.network().external().flatMap(ExternalAccess::pattern).isPresent()) {
      rules
          .liveChecks(result.files(), options.namespace())
          .ifPresent(LiveChecks::requireProtectedPods);
    }
    List<Diagnostic> warnings = rules.warnings(result.files(), options.namespace());
    List<Source> added = monitoringFiles(result.files(), options.namespace());
    List<Note> written =
        new ArrayList<>(
            write(manifests, read.getOrDefault(true, List.of()), result.files(), added));
    rules
        .identitySetup(result.files(), options.namespace())
        .map(it ->
            it
                + "restic prefers keys, so remove any from the backups' Secret before the pods restart.")
        .ifPresent(it -> written.add(new Note(String.join(" ", paths), "--backup-identity", it)));
    PrintWriter err = streams.err();
    Report.lines(withAdditions(result, added, written, warnings), report).forEach(err::println);
    return result.findings().stream().anyMatch(Diagnostic::isError) ? ExitCode.FAULTY : ExitCode.OK;
  }

  /** They are read only if a request must be compared with them. */
  private Bundle keptSecrets(List<SourceFile> manifests, ModernizeOptions options) {
    boolean areNeeded = additions.hasUser() || options.backup().isPresent();
    List<String> files = areNeeded ? ManifestDirectory.unreadSecrets(paths, manifests) : List.of();
    return SourceReader.objects(SourceReader.read(files), options.namespace());
  }

  /** The new files for monitoring, at the paths to which they are to be written. */
  private List<Source> monitoringFiles(List<Source> files, String namespace) {
    if (!monitoring.isEnabled()) {
      return List.of();
    }
    List<Source> added =
        monitoring
            .request(
                rules.kubeContext().map(PrometheusOperator::read).orElse(PrometheusOperator.NONE))
            .filesFor(Source.bundle(files, namespace))
            .stream()
            .map(it -> new Source(target(Path.of(it.name())).toString(), it.text()))
            .toList();
    for (Source file : added) {
      if ((inPlace || directory.isPresent()) && Files.exists(Path.of(file.name()))) {
        throw new CommandException(
            "--monitoring would overwrite " + file.name(),
            "Name it among the manifests if it has this set's monitoring, or else rename it");
      }
    }
    return added;
  }

  private Path target(Path file) {
    return directory.map(it -> it.resolve(String.valueOf(file.getFileName()))).orElse(file);
  }

  /**
   * Writes the result, and returns notes on it.
   *
   * @param others the kustomizations beside the manifests. They stay as they are, and are no
   *     objects that kubectl could apply.
   * @param added new files
   */
  private List<Note> write(
      List<SourceFile> manifests, List<SourceFile> others, List<Source> texts, List<Source> added) {
    List<Note> notes = new ArrayList<>();
    if (inPlace || directory.isPresent()) {
      notes.addAll(
          ManifestDirectory.save(
              Stream.concat(manifests.stream(), others.stream()).toList(),
              Stream.concat(texts.stream(), others.stream().map(SourceFile::source)).toList(),
              directory));
    } else {
      refuseNewSecrets(manifests, texts);
      streams.print(Joined.of(Stream.concat(texts.stream(), added.stream()).toList()));
      return notes;
    }
    for (Source file : added) {
      var _ = new ManifestDirectory(Path.of("")).add(file);
      if (!others.isEmpty()) {
        notes.add(new Note(file.name(), "new file", "add it to the kustomization's resources"));
      }
    }
    return notes;
  }

  /** The standard output may be a file that is committed. */
  private static void refuseNewSecrets(List<SourceFile> manifests, List<Source> texts) {
    for (int i = 0; i < texts.size(); i++) {
      if (!ManifestDirectory.newSecrets(manifests.get(i).source(), texts.get(i)).isEmpty()) {
        throw new CommandException(
            "--backup and --user make a password, which is not printed with the manifests",
            "Name files, and add --in-place or -o DIR. The password then goes into a file that Git ignores");
      }
    }
  }

  /** The result with the added files, the notes on those written, and further warnings. */
  private static Result withAdditions(
      Result result, List<Source> added, List<Note> written, List<Diagnostic> warnings) {
    return new Result(
        result.files(),
        Stream.concat(
                result.changes().stream(),
                added.stream()
                    .flatMap(it -> ObjectChange.ofNewFile(it, "requested with --monitoring")))
            .toList(),
        Stream.concat(result.notes().stream(), written.stream()).toList(),
        Stream.concat(result.findings().stream(), warnings.stream()).toList());
  }

  private void checkOptions() {
    if (inPlace && directory.isPresent()) {
      throw new CommandException(
          "--in-place and --output-dir can't be combined", "Use only one of them");
    }
    if (paths.contains("-") && (inPlace || directory.isPresent())) {
      throw new CommandException(
          "Standard input can't be combined with --in-place or --output-dir",
          "Omit these options, or name files");
    }
    rules.check();
    monitoring.check();
  }
}
