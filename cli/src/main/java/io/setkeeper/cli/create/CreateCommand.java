package io.setkeeper.cli.create;

import io.setkeeper.authoring.checklist.Checklist;
import io.setkeeper.authoring.checklist.ChecklistItem;
import io.setkeeper.authoring.checklist.ClusterDefaults;
import io.setkeeper.authoring.checklist.ClusterSurvey;
import io.setkeeper.authoring.checklist.PrometheusOperator;
import io.setkeeper.authoring.create.JoinValues;
import io.setkeeper.authoring.create.ManifestDirectory;
import io.setkeeper.authoring.create.Monitoring;
import io.setkeeper.authoring.create.NewSet;
import io.setkeeper.authoring.create.NextSteps;
import io.setkeeper.authoring.create.SetFiles;
import io.setkeeper.authoring.join.JoinAddress;
import io.setkeeper.authoring.join.JoinRequest;
import io.setkeeper.authoring.join.JoiningSet;
import io.setkeeper.cli.option.CertificateOptions;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.cli.option.Streams;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.manifests.CheckCode;
import io.setkeeper.manifests.check.FindingText;
import io.setkeeper.manifests.check.UnsafeVersionCheck;
import io.setkeeper.manifests.model.Bundle;
import io.setkeeper.manifests.modernize.Source;
import io.setkeeper.manifests.rule.RequestedUser;
import io.setkeeper.manifests.template.KnownImages;
import io.setkeeper.manifests.version.VersionTable;
import io.setkeeper.remote.CommandException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code setkeeper create}. */
@Command(
    name = "create",
    description = {
      "Writes the manifests of a new replica set or sharded cluster for production: with"
          + " authentication, TLS, and a user for your application.",
      "It does not change any cluster. The Secrets are written to a separate file, which Git"
          + " ignores.",
      "With --context, it chooses the StorageClass, spreading, volume growth and monitoring with which the set meets the production checklist there. Options take precedence."
    },
    exitCodeList = {"0:the files are written", "2:failed; nothing was written"})
public final class CreateCommand implements Callable<Integer> {
  /** A label of each pod has the name and 11 more characters, and may have 63. */
  private static final String NAME = "[a-z]([-a-z0-9]{0,50}[a-z0-9])?";

  static final String LABEL = "[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?";
  static final String SUBDOMAIN = LABEL + "(\\." + LABEL + ")*";

  /** The items of the checklist that depend on the cluster, and that the next steps leave out. */
  private static final Set<ChecklistItem> OF_CLUSTER =
      Set.of(
          ChecklistItem.SPREADING,
          ChecklistItem.ROOM,
          ChecklistItem.STORAGE_CLASS,
          ChecklistItem.VOLUME_GROWTH,
          ChecklistItem.BACKUP_SPACE,
          ChecklistItem.MONITORING);

  @Mixin private Streams streams = new Streams();

  @Parameters(
      paramLabel = "NAME",
      description =
          "The name of the StatefulSet, of its Service and of the replica set; or of the sharded cluster.")
  private String name = "";

  @Option(
      names = {"-o", "--output-dir"},
      paramLabel = "DIR",
      description = "The directory for the files. None of them may exist yet. The default is NAME.")
  private Optional<Path> output = Optional.empty();

  @Option(
      names = "--database",
      paramLabel = "DATABASE",
      description = "The application's database. The default is NAME.")
  private Optional<String> database = Optional.empty();

  @Option(
      names = "--user",
      paramLabel = "USER",
      description = "The application's user. The default is NAME-app.")
  private Optional<String> user = Optional.empty();

  @Option(
      names = "--roles",
      paramLabel = "ROLES",
      description =
          "Its roles, such as dbOwner,read@reports. The default is readWrite, and with --shards"
              + " also enableSharding.")
  private Optional<String> roles = Optional.empty();

  @Option(
      names = "--image-pull-secret",
      paramLabel = "SECRET",
      description = "A Secret for a private registry. It can be repeated.")
  private List<String> pullSecrets = List.of();

  @Option(
      names = "--cluster-domain",
      paramLabel = "DOMAIN",
      description = "The cluster's domain. The default is " + NewSet.DEFAULT_DOMAIN + ".")
  private String domain = NewSet.DEFAULT_DOMAIN;

  @Mixin private MemberOptions members = new MemberOptions();
  @Mixin private CertificateOptions certificates = new CertificateOptions();
  @Mixin private MonitoringOptions monitoring = new MonitoringOptions();
  @Mixin private RuleOptions rules = new RuleOptions();

  @Mixin private JoinOptions join = new JoinOptions();

  @Option(
      names = "--join-context",
      paramLabel = "CONTEXT",
      description = "The source's context, if it runs in another Kubernetes cluster.")
  private Optional<String> sourceContext = Optional.empty();

  @Option(
      names = "--chart-values",
      description = "With --join or --standby-of, writes Helm values instead of manifests.")
  private boolean writesValues;

  @Override
  public Integer call() {
    NewSet asked = request();
    Optional<JoinRequest> source =
        join.request(
            asked.namespace(),
            sourceContext,
            it -> JoinAddress.parseActiveSite(it, asked.namespace()));
    if (writesValues) {
      join.given().forEach(JoinValues::requireSupported);
    }
    if (output.filter(path -> path.toString().matches("-|yaml|json|")).isPresent()) {
      throw new CommandException(
          "--output-dir names a directory, because the Secrets need a file of their own",
          "Name one, such as ./" + name);
    }
    ManifestDirectory directory = new ManifestDirectory(output.orElseGet(() -> Path.of(name)));
    monitoring.check();
    NewSet fitted =
        source
            .map(it ->
                JoiningSet.read(it, asked, rules.kubeContext(), rules.cluster(), Instant.now()))
            .orElse(asked);
    Optional<ClusterSurvey> survey =
        rules
            .kubeContext()
            .filter(_ -> !writesValues)
            .map(it -> ClusterSurvey.read(it, asked.namespace(), Instant.now()));
    ClusterDefaults decided =
        survey.map(it -> ClusterDefaults.of(fitted, it)).orElse(ClusterDefaults.none(fitted));
    NewSet set = decided.set();
    PrometheusOperator operator =
        survey.map(ClusterSurvey::prometheus).orElse(PrometheusOperator.NONE);
    Optional<Monitoring> monitored =
        monitoring.isEnabled() || (monitoring.isOpen() && operator.isInstalled())
            ? Optional.of(monitoring.request(operator))
            : Optional.empty();
    SetFiles own = SetFiles.of(set, Instant.now());
    SetFiles files =
        own.with(decided.files())
            .with(monitored.map(it -> it.filesFor(objects(set, own))).orElse(List.of()));
    List<Diagnostic> faults =
        files.findings().stream().filter(it -> !it.is(CheckCode.UNPINNED_IMAGE)).toList();
    if (!faults.isEmpty()) {
      Diagnostic first = faults.getFirst();
      throw new CommandException(
          "With these options, %s has a fault: %s".formatted(first.object(), first.cause()),
          first.remedy());
    }
    requireFreeNames(set, files);
    List<Diagnostic> warnings = new ArrayList<>(rules.warnings(files.manifests(), set.namespace()));
    warnings.addAll(unsafeVersion(set, files));
    warnings.addAll(files.findings());
    List<Checklist> checklists =
        survey
            .map(it ->
                Checklist.of(
                    objects(set, files),
                    List.copyOf(warnings),
                    List.of(directory.path().toString()),
                    rules.cluster(),
                    _ -> it))
            .orElse(List.of());
    if (writesValues) {
      JoinValues values = new JoinValues(set, set.join().orElseThrow());
      SetFiles written = values.files(Instant.now());
      directory.write(written);
      streams.print(new NextSteps(set, directory, rules.cluster()).text(written, values));
    } else {
      directory.write(files);
      printDecisions(decided, monitored.filter(_ -> monitoring.isOpen()));
      streams.print(new NextSteps(set, directory, rules.cluster()).text(files));
      monitored
          .filter(_ -> operator.namespace().isEmpty())
          .map(Monitoring::notes)
          .ifPresent(streams::print);
    }
    rules
        .identitySetup(files.manifests(), set.namespace())
        .ifPresent(it -> streams.print("\n" + it));
    printWarnings(warnings, checklists);
    return ExitCode.OK;
  }

  private void printDecisions(ClusterDefaults decided, Optional<Monitoring> monitored) {
    List<String> lines = new ArrayList<>(decided.decisions());
    monitored.ifPresent(it -> lines.add(it.options() + ": the Prometheus Operator is installed"));
    if (!lines.isEmpty()) {
      streams.println("Chosen for this cluster. To choose otherwise, pass the option:");
      lines.forEach(it -> streams.println("  " + it));
      streams.println("");
    }
  }

  private void printWarnings(List<Diagnostic> warnings, List<Checklist> checklists) {
    warnings.stream()
        .filter(it -> checklists.stream().noneMatch(list -> list.covers(it)))
        .forEach(it -> FindingText.lines(it).forEach(streams.err()::println));
    List<String> unmet = checklists.stream().flatMap(it -> it.unmet(OF_CLUSTER).stream()).toList();
    if (!unmet.isEmpty()) {
      streams.err().println("\nOn this cluster, the set does not meet the production checklist:");
      unmet.forEach(streams.err()::println);
    }
  }

  private static Bundle objects(NewSet set, SetFiles files) {
    return Source.bundle(files.manifests(), set.namespace());
  }

  private static List<Diagnostic> unsafeVersion(NewSet set, SetFiles files) {
    String remedy =
        "Unless you need this version, create the set again with --mongodb-image %s"
            .formatted(KnownImages.DEFAULT_MONGOD);
    return UnsafeVersionCheck.withoutContext(VersionTable.today(Instant.now()), "")
        .findings(objects(set, files))
        .stream()
        .map(it -> it.withRemedy(remedy))
        .toList();
  }

  private NewSet request() {
    require("NAME", name, NAME, "up to 52 lower-case letters, digits and '-', with a letter first");
    require("--cluster-domain", domain, SUBDOMAIN, "a domain such as " + NewSet.DEFAULT_DOMAIN);
    checkPullSecrets(pullSecrets);
    rules.check();
    Optional<NewSet.Sharding> sharding = members.sharding(name);
    NewSet set =
        new NewSet(
            name,
            domain,
            members.members(rules.kubeContext()),
            user(roles.orElse(RequestedUser.defaultRoles(sharding.isPresent()))),
            certificates.source(),
            pullSecrets,
            rules.options(true),
            sharding);
    require("--namespace", set.namespace(), LABEL, "up to 63 lower-case letters, digits and '-'");
    if (KnownImages.isMongod(set.options().image())) {
      throw new CommandException(
          "--sidecar-image names the sidecar's image, and %s is MongoDB's"
              .formatted(set.options().image()),
          "Use --mongodb-image " + set.options().image());
    }
    if (set.options()
        .backup()
        .filter(it -> !it.repository().matches("(?!local:)[a-z0-9]+:.+"))
        .isPresent()) {
      throw new CommandException(
          "--backup names a directory, which the pods don't have",
          "Name storage outside the cluster, such as s3:https://s3.example.org/" + name);
    }
    if (set.options().backup().isPresent()
        && set.members().replicas() < 3
        && !set.options().pausesWrites()) {
      throw new CommandException(
          "--backup needs three members, because a base backup locks one of them",
          "Use --replicas 3, or add --backup-pause-writes to let each base backup briefly pause the writes");
    }
    return set;
  }

  private void requireFreeNames(NewSet set, SetFiles files) {
    List<Source> all = new ArrayList<>(files.manifests());
    all.add(new Source("secrets.yaml", files.secrets()));
    String remedy =
        "Choose another name: setkeeper create %s-db --database %s"
            .formatted(name, set.user().database());
    rules.liveChecks(all, set.namespace()).ifPresent(checks -> checks.requireFreeNames(remedy));
  }

  private NewSet.User user(String granted) {
    String own = database.orElse(name);
    checkDatabase(own);
    checkRoles(granted);
    return new NewSet.User(user.orElse(name + "-app"), own, granted);
  }

  static void checkPullSecrets(List<String> names) {
    names.forEach(it -> require("--image-pull-secret", it, SUBDOMAIN, "the name of a Secret"));
  }

  static void checkDatabase(String own) {
    if (List.of("admin", "config", "local").contains(own.toLowerCase(Locale.ROOT))) {
      throw new CommandException(
          "The database %s is reserved by MongoDB".formatted(own),
          "Specify another one for the application: --database DATABASE");
    }
  }

  static void checkRoles(String granted) {
    require("--roles", granted, ".*\\w.*", "at least one role, such as readWrite");
  }

  static void require(String option, String value, String pattern, String allowed) {
    if (!value.matches(pattern)) {
      throw new CommandException("%s can't be '%s'".formatted(option, value), "Use " + allowed);
    }
  }
}
