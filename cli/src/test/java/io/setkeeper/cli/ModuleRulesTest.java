package io.setkeeper.cli;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toUnmodifiableSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.setkeeper.core.diagnostic.Diagnostic;
import io.setkeeper.core.diagnostic.DiagnosticCode;
import io.setkeeper.core.join.Situation;
import io.setkeeper.core.plan.OperationKind;
import io.setkeeper.core.plan.OperationMarks;
import io.setkeeper.core.reconcile.SiteRules;
import io.setkeeper.core.state.Join;
import io.setkeeper.engine.OperationGuard;
import io.setkeeper.engine.progress.OperationProgress;
import io.setkeeper.kubernetes.StateConfigMaps;
import io.setkeeper.manifests.pod.PodEditor;
import io.setkeeper.mongodb.connection.DirectClient;
import io.setkeeper.operations.inventory.OperationInventory;
import io.setkeeper.remote.cluster.Kube;
import io.setkeeper.remote.cluster.SituationReader;
import io.setkeeper.restore.DeploymentInventory;
import io.setkeeper.restore.UnfinishedRestore;
import io.setkeeper.system.Poll;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * The dependencies between the modules, as docs/contributing/architecture.md draws them. No others
 * are allowed.
 */
class ModuleRulesTest {
  private static final String BASE = "io.setkeeper.";
  private static final Pattern MODULE = Pattern.compile("<module>(.+)</module>");
  private static final Pattern OUR_ARTIFACT = Pattern.compile("<artifactId>setkeeper-(\\w+)<");
  private static final List<String> EVERYWHERE = List.of("java.", "org.jspecify.annotations.");

  /** The identifiers that keep a word which the glossary replaces, and the files that may. */
  private static final Map<String, String> KEPT_NAMES =
      Map.of(
          // Names that are stored, printed, or given on a command line
          "AWAY|PROOF|LOGIN|CLAIM_UIDS|claimUids",
          ".*",
          "DATA_FOLDER|CLUSTER_RIGHTS|SHARED_CLAIM|SIDECAR_LOGIN",
          ".*",
          "claim|spareClaim",
          ".*/restore/inplace/.*",
          "CLAIM_DELETED|SWITCH_LOGIN|KEEPS_THE_SCALED_AWAY",
          ".*/simulator/.*",
          // The verbs of the Kubernetes API
          "verbs?|VERBS|getVerbs",
          ".*/(kubernetes|manifests|restore|api|testkit|Audit|MaintenanceManifestsTest)\\b.*",
          // The claims of a JWT
          "claims?|getStringClaim",
          ".*/glusterfs/.*(Token|VolumeServiceClientTest).*");

  /** The classes that may search for a phrase which Setkeeper itself writes. */
  private static final Set<String> MESSAGE_READERS =
      Set.of(
          // Texts that released images store or send, and that therefore can't change
          "BackupFaults",
          "BackupProcedure",
          "CollectionRestoreProcedure",
          "ContainerProblems",
          "OperationMarks",
          "Reason",
          "RepositoryProcedure",
          "RestoreLogs",
          "RestoreWatch",
          "Staging",
          "StartedRecovery",
          "Verification",
          "VolumeServiceClient",
          // They only change the advice or the start of a message
          "Checks",
          "DirectRepositoryReader",
          // The texts of other programs, whose words also occur in our messages
          "CommandFailure",
          "Failures",
          "MountProbe",
          "PvcProblems",
          "RecoveryLog",
          "Restic",
          "ResticErrors",
          "RestoringPod",
          "VolumeCreation");

  /** The allowed dependencies of each module: modules by name, libraries by package. */
  private static final Map<String, List<String>> ALLOWED =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("core", List.of()),
              Map.entry("history", List.of("io.setkeeper.core.")),
              Map.entry("system", List.of("org.zeroturnaround.exec.")),
              Map.entry(
                  "testkit",
                  List.of(
                      "org.junit.",
                      "org.opentest4j.",
                      "tools.jackson.",
                      "org.awaitility.",
                      "org.bouncycastle.",
                      "com.mongodb.",
                      "org.bson.",
                      "com.sun.net.httpserver.",
                      "javax.")),
              Map.entry(
                  "manifests",
                  List.of(
                      "io.setkeeper.core.",
                      "tools.jackson.",
                      "com.fasterxml.jackson.annotation.",
                      "org.snakeyaml.engine.")),
              Map.entry(
                  "mongodb",
                  List.of(
                      "io.setkeeper.core.",
                      "com.mongodb.",
                      "org.bson.",
                      "javax.net.",
                      "javax.crypto.",
                      "javax.security.",
                      "org.slf4j.")),
              Map.entry(
                  "repository",
                  List.of(
                      "javax.crypto.",
                      "io.setkeeper.system.",
                      "io.setkeeper.core.",
                      "io.setkeeper.mongodb.",
                      "com.mongodb.",
                      "org.bson.",
                      "org.slf4j.")),
              Map.entry(
                  "backup",
                  List.of(
                      "io.setkeeper.system.",
                      "io.setkeeper.core.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.repository.",
                      "com.mongodb.",
                      "org.bson.",
                      "javax.crypto.",
                      "org.slf4j.")),
              Map.entry(
                  "observe",
                  List.of(
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.kubernetes.",
                      "io.fabric8.kubernetes.client.",
                      "tools.jackson.")),
              Map.entry(
                  "kubernetes",
                  List.of(
                      "io.setkeeper.history.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.fabric8.",
                      "tools.jackson.",
                      "org.slf4j.")),
              Map.entry(
                  "keeper",
                  List.of(
                      "io.setkeeper.history.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.kubernetes.",
                      "io.setkeeper.observe.",
                      "io.fabric8.kubernetes.client.",
                      "com.sun.net.httpserver.",
                      "io.micrometer.",
                      "tools.jackson.databind.",
                      "org.slf4j.")),
              Map.entry("simulator", List.of("io.setkeeper.core.")),
              Map.entry(
                  "standin",
                  List.of(
                      "io.setkeeper.system.",
                      "de.bwaldvogel.mongo.",
                      "org.apache.ratis.",
                      "io.netty.",
                      "org.bson.",
                      "org.slf4j.")),
              Map.entry("proxy", List.of("io.setkeeper.system.", "org.bson.", "org.slf4j.")),
              Map.entry(
                  "sandbox",
                  List.of(
                      "io.setkeeper.core.diagnostic.",
                      "io.setkeeper.system.",
                      "io.setkeeper.manifests.",
                      "org.eclipse.jetty.",
                      "tools.jackson.",
                      "com.fasterxml.jackson.annotation.",
                      "io.fabric8.zjsonpatch.",
                      "org.bouncycastle.",
                      "javax.net.",
                      "javax.crypto.",
                      "javax.security.",
                      "org.slf4j.")),
              Map.entry(
                  "glusterfs",
                  List.of(
                      "io.setkeeper.system.",
                      "io.fabric8.",
                      "tools.jackson.",
                      "com.nimbusds.",
                      "com.sun.net.httpserver.",
                      "io.grpc.",
                      "io.netty.",
                      "com.google.protobuf.",
                      "com.google.common.util.concurrent.",
                      "javax.xml.",
                      "org.w3c.dom.",
                      "org.xml.sax.",
                      "org.slf4j.")),
              Map.entry(
                  "remote",
                  List.of(
                      "io.setkeeper.system.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.kubernetes.",
                      "io.setkeeper.observe.",
                      "io.setkeeper.proxy.",
                      "io.fabric8.",
                      "javax.net.",
                      "tools.jackson.",
                      "org.slf4j.")),
              Map.entry(
                  "status",
                  List.of(
                      "io.setkeeper.history.",
                      "io.setkeeper.system.",
                      "io.setkeeper.proxy.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.kubernetes.",
                      "io.setkeeper.observe.",
                      "io.setkeeper.repository.",
                      "io.setkeeper.remote.",
                      "com.fasterxml.jackson.annotation.",
                      "tools.jackson.")),
              Map.entry("engine", operationsOn()),
              Map.entry("authoring", operationsOn("engine")),
              Map.entry("operations", operationsOn("history", "engine", "authoring")),
              Map.entry("restore", operationsOn("engine", "authoring", "operations")),
              Map.entry("rehearsal", driversOnRestore()),
              Map.entry("undo", driversOnRestore()),
              Map.entry(
                  "maintenance",
                  List.of(
                      "io.setkeeper.manifests.model.ApiException",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.remote.",
                      "io.setkeeper.engine.",
                      "io.setkeeper.operations.")),
              Map.entry(
                  "web",
                  List.of(
                      "io.setkeeper.system.",
                      "io.setkeeper.history.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.proxy.",
                      "io.setkeeper.repository.",
                      "io.setkeeper.remote.",
                      "io.setkeeper.status.",
                      "io.setkeeper.engine.",
                      "io.setkeeper.operations.",
                      "io.setkeeper.restore.",
                      "org.eclipse.jetty.",
                      "tools.jackson.")),
              Map.entry(
                  "server",
                  List.of(
                      "io.setkeeper.web.",
                      "io.setkeeper.system.",
                      "io.setkeeper.keeper.",
                      "io.setkeeper.core.",
                      "io.setkeeper.manifests.",
                      "io.setkeeper.mongodb.",
                      "io.setkeeper.kubernetes.exit.",
                      "io.setkeeper.repository.",
                      "io.setkeeper.proxy.",
                      "io.setkeeper.glusterfs.",
                      "io.setkeeper.remote.",
                      "io.setkeeper.status.",
                      "io.setkeeper.engine.",
                      "io.setkeeper.operations.",
                      "io.setkeeper.restore.",
                      "io.setkeeper.authoring.",
                      "io.setkeeper.sandbox.",
                      "io.setkeeper.standin.",
                      "tools.jackson.",
                      "com.mongodb.",
                      "org.bson.",
                      "org.apache.commons.compress.",
                      "org.slf4j.")),
              Map.entry("cli", List.of("io.setkeeper.", "picocli.", "tools.jackson."))));

  private static final JavaClasses OURS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .importPackages("io.setkeeper");

  /** The dependencies that the four modules of the operations share, and these modules. */
  private static List<String> driversOnRestore() {
    return Stream.concat(
            operationsOn("system", "engine", "authoring", "operations", "restore").stream(),
            Stream.of("com.mongodb.", "org.bson."))
        .toList();
  }

  private static List<String> operationsOn(String... modules) {
    return Stream.concat(
            Stream.of(modules).map(it -> BASE + it + "."),
            Stream.of(
                "io.setkeeper.core.",
                "io.setkeeper.manifests.",
                "io.setkeeper.mongodb.",
                "io.setkeeper.kubernetes.",
                "io.setkeeper.observe.",
                "io.setkeeper.repository.",
                "io.setkeeper.remote.",
                "io.setkeeper.status.",
                "io.fabric8.",
                "org.bouncycastle.",
                "javax.security.",
                "com.fasterxml.jackson.annotation.",
                "tools.jackson.",
                "org.slf4j."))
        .toList();
  }

  @TestFactory
  Stream<DynamicTest> aModuleHasOnlyItsAllowedDependencies() {
    return ALLOWED.entrySet().stream()
        .map(module ->
            DynamicTest.dynamicTest(
                module.getKey(), () -> check(module.getKey(), module.getValue())));
  }

  private static void check(String module, List<String> allowed) {
    List<String> prefixes =
        Stream.of(EVERYWHERE, allowed, List.of(BASE + module + ".")).flatMap(List::stream).toList();
    classes()
        .that()
        .resideInAPackage(BASE + module + "..")
        .should()
        .onlyDependOnClassesThat(
            DescribedPredicate.describe(
                "are in " + prefixes, used -> isAllowed(used, module, prefixes)))
        .check(OURS);
  }

  private static boolean isAllowed(JavaClass used, String module, List<String> prefixes) {
    String name = used.getBaseComponentType().getName();
    return used.getBaseComponentType().isPrimitive()
        || used.getPackageName().equals(BASE + module)
        || prefixes.stream().anyMatch(name::startsWith);
  }

  /**
   * On JDK 25.0.3, {@link Object#wait} sometimes pins a virtual thread to its carrier. With as many
   * such threads as cores, no other virtual thread runs, and the process stops answering. The
   * classes of {@code java.util.concurrent} release the carrier.
   */
  @Test
  void noThreadWaitsOnAMonitor() {
    noClasses()
        .should()
        .callMethodWhere(
            DescribedPredicate.describe(
                "the method waits on a monitor",
                call -> Set.of("wait", "timedWait").contains(call.getName())))
        .check(OURS);
  }

  /**
   * The front end loops, sleeps and prints, and gives an operation its credentials and its clock.
   */
  @Test
  void anOperationLeavesWaitingPrintingAndTheProcessToItsCaller() {
    Set<String> forbidden =
        Set.of(
            "java.lang.Thread.sleep",
            "java.lang.System.out",
            "java.lang.System.err",
            "java.lang.System.getenv",
            "java.lang.System.nanoTime",
            "java.lang.System.currentTimeMillis",
            "java.time.Instant.now",
            "java.time.InstantSource.system",
            "java.time.Clock.systemUTC",
            "io.setkeeper.remote.Environment.ofProcess");
    noClasses()
        .that()
        .resideInAnyPackage(
            BASE + "engine..", BASE + "authoring..", BASE + "operations..", BASE + "restore..")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "the target is one of " + forbidden,
                access ->
                    forbidden.contains(access.getTargetOwner().getName() + "." + access.getName())))
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(Poll.class)
        .check(OURS);
  }

  /** The directory of a module decides, so no line in the table above can allow it. */
  @Test
  void theProductUsesNothingOutsideItsDirectory() throws IOException {
    List<String> product = productModules();
    String[] packages = product.stream().map(module -> BASE + module + "..").toArray(String[]::new);

    assertThat(ALLOWED).containsKeys(product.toArray(String[]::new));
    noClasses()
        .that()
        .resideInAnyPackage(packages)
        .should()
        .dependOnClassesThat(resideInAPackage(BASE + ".").and(resideOutsideOfPackages(packages)))
        .check(OURS);
    for (String module : product) {
      assertThat(modulesInPom(module))
          .as("the modules in the pom.xml of " + module)
          .isSubsetOf(Stream.concat(product.stream(), Stream.of("testkit")).toList());
    }
  }

  /** A program is a module with a main method. Code that others need belongs in a library. */
  @Test
  void noModuleOfTheProductDependsOnAProgram() throws IOException {
    Set<String> programs =
        OURS.stream()
            .filter(type -> type.tryGetMethod("main", String[].class).isPresent())
            .map(ModuleRulesTest::module)
            .collect(toUnmodifiableSet());

    assertThat(programs).contains("keeper", "backup");
    for (String module : productModules()) {
      assertThat(modulesInPom(module))
          .as("the dependencies of " + module)
          .filteredOn(it -> !it.equals(module) && !it.equals("testkit"))
          .doesNotContainAnyElementsOf(programs);
    }
  }

  /**
   * Everything else uses PodTemplate, PodEditor and PodReferences. The sandbox's cluster is no such
   * client: it implements Kubernetes.
   */
  @Test
  void onlyTheEditorKnowsTheLayoutOfAPodTemplate() throws IOException {
    Pattern layout =
        Pattern.compile("spec/template|[\"/](template|volumeMounts|initContainers)[\"/]");
    List<String> found = new ArrayList<>();
    for (String module :
        Stream.concat(
                productModules().stream().map("product/"::concat),
                Stream.of("cli", "sandbox/server"))
            .toList()) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          String source = Files.readString(file);
          if (layout.matcher(source).find()
              || (source.contains("PodPaths") && !module.equals("product/manifests"))) {
            found.add(file.getFileName().toString());
          }
        }
      }
    }
    assertThat(found).containsExactlyInAnyOrder("PodEditor.java", "PodPaths.java");
  }

  /** A sentence or a YAML template may contain a key. GlusterFS does not depend on core. */
  @Test
  void annotationAndLabelKeysAreDefinedOnce() throws IOException {
    Pattern key = Pattern.compile("\"([\\w.-]+\\.(?:io|sh)/(?!v\\d)[\\w.%=-]*)\"");
    Map<String, Set<Path>> definitions = new TreeMap<>();
    List<String> modules = new ArrayList<>(List.of("cli"));
    productModules().forEach(it -> modules.add("product/" + it));
    modules.remove("product/glusterfs");
    for (String module : modules) {
      try (Stream<Path> files = Files.walk(Path.of("..", module, "src/main/java"))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          for (var match : key.matcher(Files.readString(file)).results().toList()) {
            definitions.computeIfAbsent(match.group(1), _ -> new TreeSet<>()).add(file);
          }
        }
      }
    }

    assertThat(definitions).containsKeys("setkeeper.io/paused", "app.kubernetes.io/name");
    assertThat(definitions.entrySet())
        .filteredOn(it -> it.getValue().size() > 1)
        .as("A key that several classes use belongs in core's package keys")
        .isEmpty();
    assertThat(definitions.entrySet())
        .filteredOn(it -> it.getKey().contains("setkeeper.io/"))
        .as("Setkeeper's own keys belong in Annotations or Labels")
        .flatMap(Map.Entry::getValue)
        .allMatch(it -> it.toString().contains("/core/keys/"));
  }

  /** {@code TlsApi} has no objects and no routes: it records how a client connects. */
  @Test
  void testsHaveOneFakeApiServer() throws IOException {
    Pattern server = Pattern.compile("Https?Server\\.create\\(");
    Pattern api = Pattern.compile("/api/v1|/apis/|/namespaces/|API server");
    Pattern mock = Pattern.compile("import io\\.fabric8\\.\\S*mock|implements\\s+HttpClient\\b");
    List<String> found = new ArrayList<>();
    try (Stream<Path> roots =
        Files.find(
            Path.of(".."),
            3,
            (path, _) ->
                path.endsWith("src") && path.resolveSibling("pom.xml").toFile().exists())) {
      for (Path root : roots.toList()) {
        try (Stream<Path> files = Files.walk(root)) {
          for (Path file :
              files.filter(it -> it.toString().matches(".*/(src/test|tests)/.*\\.java")).toList()) {
            String source = Files.readString(file);
            if (mock.matcher(source).find()
                || (server.matcher(source).find() && api.matcher(source).find())) {
              found.add(file.getFileName().toString());
            }
          }
        }
      }
    }
    assertThat(found)
        .as("Use FakeApi of testkit")
        .containsExactlyInAnyOrder("FakeApi.java", "TlsApi.java");
  }

  @Test
  void onlyTheInventoryFindsUnfinishedOperations() {
    noClasses()
        .that()
        .resideOutsideOfPackage(BASE + "operations.inventory")
        .and()
        .haveSimpleNameNotEndingWith("Progress")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(".*(Upgrade|Rotation|Resize|Replace)Progress")
        .check(OURS);
  }

  @Test
  void statusTheWebUiMaintenanceAndTheAlertReadTheInventory() {
    assertThat(callers(DeploymentInventory.class, "read"))
        .contains("StatusCommand", "DetailReader");
    assertThat(callers(UnfinishedRestore.class, "of")).containsOnly("DeploymentInventory");
    // They query no member. The inventory has the situation in its snapshot.
    assertThat(callers(SituationReader.class, "read"))
        .containsOnly("OperationGuard", "Scaling", "ClientUri");
    assertThat(callers(OperationInventory.class, "blocking")).contains("MaintainedSet");
    assertThat(callers(OperationMarks.class, "alerting")).contains("StateMapper");
    assertThat(callers(OperationProgress.class, "of"))
        .allMatch(it ->
            it.matches(".*Progress|(Cluster|Repository)Change|OperationInventory|DrainProcedure"));
  }

  /** One stores the flag, and one corrects it. All other classes ask the situation. */
  @Test
  void fewClassesReadWhetherAJoinIsAStandby() {
    assertThat(
            Stream.of(Join.class, Join.Request.class)
                .flatMap(it -> OURS.get(it).getMethod("standby").getAccessesToSelf().stream())
                .map(it -> it.getOriginOwner().getName())
                .filter(it -> !it.contains("Builder") && !it.contains(".simulator.")))
        .containsOnly(
            StateConfigMaps.class.getName(), Situation.class.getName(), SiteRules.class.getName());
  }

  private static List<String> callers(Class<?> type, String method) {
    return OURS.get(type).getAccessesToSelf().stream()
        .filter(it -> it.getName().equals(method))
        .map(it -> it.getOriginOwner().getSimpleName())
        .toList();
  }

  @Test
  void operationsRecordTheirProgressWithAnAnnotationPatch() throws IOException {
    Pattern byHand = Pattern.compile("(with\\(\\s*patch[^;]*|putObject\\()\"annotations\"");
    List<String> found = new ArrayList<>();
    for (Path file : sources()) {
      if (file.toString().matches(".*/(engine|operations)/src/main/.*")
          && byHand.matcher(Files.readString(file)).find()) {
        found.add(file.getFileName().toString());
      }
    }

    assertThat(found).containsExactly("AnnotationPatch.java");
  }

  @Test
  void onlyTheGuardAndTheInventoryInterpretTheTableOfOperations() {
    classes()
        .that()
        .belongToAnyOf(OperationKind.Conflict.class)
        .should()
        .onlyHaveDependentClassesThat()
        .belongToAnyOf(OperationKind.class, OperationGuard.class, OperationProgress.class)
        .check(OURS);
  }

  @Test
  void noRecordButDiagnosticHasARemedy() {
    assertThat(
            OURS.stream()
                .filter(JavaClass::isRecord)
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getName().matches(".*[rR]emed(y|ies)"))
                .map(field -> field.getOwner().getName()))
        .containsExactly(Diagnostic.class.getName());
  }

  @Test
  void onlyReadersOfReleasedFormatsSearchForOurOwnMessages() throws IOException {
    Map<String, String> sources = new TreeMap<>();
    for (Path file : sources()) {
      if (file.toString().matches("\\.\\./(cli|product/\\w+)/src/main/.*")) {
        sources.merge(
            file.getFileName().toString().replace(".java", ""),
            Files.readString(file),
            String::concat);
      }
    }
    Map<String, Set<String>> searches = MessageSearches.in(sources);

    assertThat(searches).containsKey("BackupFaults");
    assertThat(searches.entrySet())
        .filteredOn(it -> !MESSAGE_READERS.contains(it.getKey()))
        .as("Pass a value, such as a DiagnosticCode, instead of searching a message")
        .isEmpty();
  }

  @Test
  void everyEnumOfDiagnosticCodesIsInTheReference() {
    assertThat(OURS.get(DiagnosticCode.class).getAllSubclasses())
        .extracting(JavaClass::getName)
        .hasSameElementsAs(
            DiagnosticsReferenceTest.codes().map(it -> it.getClass().getName()).toList());
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching(BASE + "(**)").should().beFreeOfCycles().check(OURS);
  }

  /**
   * The glossary has the terms: authentication, permissions, restore test, PVC, directory and so
   * on.
   */
  @Test
  void noTypeIsNamedWithASubstituteForAnEstablishedTerm() {
    noClasses()
        .that()
        .areTopLevelClasses()
        .should()
        .haveNameMatching(
            ".*(Login|Rights|Proof|Claim|Folder|HandOver|UnderWay|Stretch|Story|Order)s?([A-Z]\\w*)?")
        .check(OURS);
  }

  @Test
  void noIdentifierHasASubstituteForAnEstablishedTerm() throws IOException {
    Pattern substitute =
        Pattern.compile(
            "\\b(logins?|rights|proofs?|(un)?prove[sd]?|claims?|folders?|hand(s|ed|ing)? ?overs?"
                + "|under ?way|stretch(es)?|story|stories|anew|verbs?|away|go(es)? on)\\b");
    // The terms of Kubernetes, JWT, SCRAM and Docker
    Pattern established =
        Pattern.compile(
            "volume claim|claim (template|name|ref)|jwt claims|client proof|docker login");
    List<String> found = new ArrayList<>();
    for (Path file : sources()) {
      String path = file.toString();
      Identifiers.in(Files.readString(file))
          .filter(it ->
              substitute.matcher(established.matcher(Identifiers.words(it)).replaceAll("")).find())
          .filter(it ->
              KEPT_NAMES.entrySet().stream()
                  .noneMatch(kept -> it.matches(kept.getKey()) && path.matches(kept.getValue())))
          .forEach(it -> found.add(file.getFileName() + ": " + it));
    }
    assertThat(found).as("Use the terms of docs/reference/glossary.md").isEmpty();
  }

  /** Each exception has the same role in several processes. */
  @Test
  void typesOfTheProductAndTheCliHaveDistinctNames() throws IOException {
    List<String> product = productModules();

    assertThat(
            OURS.stream()
                .filter(type -> product.contains(module(type)) || module(type).equals("cli"))
                .filter(type -> type.isTopLevelClass() && !type.getPackageName().endsWith(".grpc"))
                .collect(groupingBy(JavaClass::getSimpleName, counting()))
                .entrySet())
        .filteredOn(it -> it.getValue() > 1)
        .extracting(it -> it.getKey())
        .isSubsetOf("package-info", "Main", "Events", "UnusableSettings");
  }

  /** The table above keeps the drivers out of the CLI, and picocli out of every other module. */
  @Test
  void theCliDoesNotWriteToKubernetes() {
    Set<String> reads = Set.of("open", "close", "find", "list", "logs", "followLog");
    noClasses()
        .that()
        .resideInAPackage(BASE + "cli..")
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "the target is a method of Kube other than " + reads,
                it ->
                    it.getTargetOwner().isEquivalentTo(Kube.class)
                        && !reads.contains(it.getName())))
        .orShould()
        .dependOnClassesThat()
        .resideInAPackage(BASE + "kubernetes..")
        .check(OURS);
  }

  @Test
  void theCliSendsNoCommandsToMongoDbAndEditsNoPods() {
    noClasses()
        .that()
        .resideInAPackage(BASE + "cli..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(BASE + "mongodb", BASE + "server.seed")
        .orShould()
        .dependOnClassesThat()
        .belongToAnyOf(PodEditor.class, DirectClient.class)
        .check(OURS);
  }

  /** The Java files of all modules, with their tests. */
  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    Matcher modules = MODULE.matcher(Files.readString(Path.of("../pom.xml")));
    while (modules.find()) {
      try (Stream<Path> files = Files.walk(Path.of("..", modules.group(1), "src"))) {
        files.filter(it -> it.toString().endsWith(".java")).forEach(sources::add);
      }
    }
    assertThat(sources).isNotEmpty();
    return sources;
  }

  private static String module(JavaClass type) {
    return type.getPackageName().substring(BASE.length()).split("\\.", 2)[0];
  }

  private static List<String> productModules() throws IOException {
    try (Stream<Path> modules = Files.list(Path.of("../product"))) {
      return modules.map(module -> module.getFileName().toString()).toList();
    }
  }

  private static List<String> modulesInPom(String module) throws IOException {
    return OUR_ARTIFACT
        .matcher(Files.readString(Path.of("../product", module, "pom.xml")))
        .results()
        .map(artifact -> artifact.group(1))
        .toList();
  }

  @Test
  void everyModuleHasARule() {
    Set<String> modules = OURS.stream().map(ModuleRulesTest::module).collect(toUnmodifiableSet());

    assertThat(ALLOWED.keySet()).isEqualTo(modules);
  }
}
