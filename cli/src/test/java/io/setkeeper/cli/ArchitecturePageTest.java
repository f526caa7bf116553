package io.setkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.setkeeper.core.decision.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that the lists of features and of writers in architecture.md fit the code. */
class ArchitecturePageTest {
  private static final Path PAGE = Path.of("../docs/contributing/architecture.md");
  private static final String BASE = "io.setkeeper.";
  private static final Pattern NAME = Pattern.compile("`([\\w.*]+)`");

  /** The methods that send a change to mongod or Kubernetes, beside those with an outcome. */
  private static final Pattern SENDS_A_CHANGE =
      Pattern.compile(
          "Commands\\.(execute|await)|NamespacedApi\\.(create|replace|merge)"
              + "|ApiRequests\\.(send|delete\\w*)|Mongods\\.endBackupLock|SeedRequests\\.reply");

  /** The classes that only pass a method on to a writer. */
  private static final Pattern WIRING =
      Pattern.compile("\\w+Wiring|Sidecar|Sidecar(Report|Vitals)Access");

  /** The writers that get a method from the wiring. */
  private static final Map<String, String> WIRED =
      Map.ofEntries(
          Map.entry("CheckpointStore.exchange", "CheckpointStore"),
          Map.entry("Events.onPod", "EventRecorder"),
          Map.entry("Events.onStatefulSet", "EventRecorder"),
          Map.entry("HistoryStore.update", "HistoryWriter"),
          Map.entry("Mongods.addUser", "UserCreation"),
          Map.entry("Mongods.endBackupLock", "BackupLockRelease"),
          Map.entry("Mongods.ensureUser", "UserCreation"),
          Map.entry("Mongods.rotateCertificates", "CertificateRenewal"),
          Map.entry("OwnPod.publishBackup", "BackupReports"),
          Map.entry("OwnPod.publishDiskGrowth", "VitalsMonitor"),
          Map.entry("OwnPod.publishReport", "MemberReporter"),
          Map.entry("OwnPod.publishRollbacks", "RollbackReporter"),
          Map.entry("OwnPod.publishUsers", "UserReporter"),
          Map.entry("ShardReport.write", "ClusterReporter"),
          Map.entry("VolumeSnapshots.take", "VolumeSnapshots"));

  @Test
  void everyPackageBelongsToAFeature() throws IOException {
    List<String> listed = namesIn("## Features");

    assertThat(types().stream().map(ArchitecturePageTest::packageOf).distinct())
        .contains("core.reconcile", "cli.backup")
        .filteredOn(it -> listed.stream().noneMatch(name -> covers(name, it)))
        .as("the packages to add to the table of features")
        .isEmpty();
  }

  @Test
  void theFeaturesNameOnlyPackagesAndClassesThatExist() throws IOException {
    List<String> types = types();

    assertThat(namesIn("## Features"))
        .filteredOn(name -> !types.contains(name))
        .filteredOn(name -> types.stream().noneMatch(it -> covers(name, packageOf(it))))
        .isEmpty();
  }

  @Test
  void everyClassOfTheSidecarThatWritesIsListed() throws IOException {
    assertThat(writers())
        .contains("StartupFence", "UserCreation")
        .as("the writers in architecture.md. For a method of the wiring, also add a line to WIRED")
        .isSubsetOf(namesIn("### Writers beside the loop"));
  }

  @Test
  void theListedWritersExist() throws IOException {
    assertThat(namesIn("### Writers beside the loop"))
        .filteredOn(it -> Character.isUpperCase(it.charAt(0)))
        .isSubsetOf(types().stream().map(it -> it.replaceAll(".*\\.", "")).toList());
  }

  /** The classes of the sidecar whose calls of the clients lead to a change. */
  private static Set<String> writers() {
    JavaClasses classes =
        new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages(
                BASE + "keeper", BASE + "kubernetes", BASE + "mongodb", BASE + "observe");
    List<JavaCodeUnit> changes = new ArrayList<>();
    classes.stream()
        .filter(type -> !isOfTheSidecar(type))
        .flatMap(type -> type.getCodeUnits().stream())
        .filter(ArchitecturePageTest::sendsAChange)
        .forEach(changes::add);
    Set<String> writers = new TreeSet<>();
    for (int i = 0; i < changes.size(); i++) {
      String method = name(changes.get(i));
      for (JavaAccess<?> call : changes.get(i).getAccessesToSelf()) {
        if (isOfTheSidecar(call.getOriginOwner())) {
          String caller = call.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", "");
          writers.add(
              WIRING.matcher(caller).matches() ? WIRED.getOrDefault(method, method) : caller);
        } else if (!changes.contains(call.getOrigin())) {
          changes.add(call.getOrigin());
        }
      }
    }
    return writers;
  }

  private static boolean sendsAChange(JavaCodeUnit method) {
    return SENDS_A_CHANGE.matcher(name(method)).matches()
        || method.getReturnType().getAllInvolvedRawTypes().stream()
            .anyMatch(it -> it.isEquivalentTo(Outcome.class));
  }

  private static String name(JavaCodeUnit method) {
    return method.getOwner().getSimpleName() + "." + method.getName();
  }

  private static boolean isOfTheSidecar(JavaClass type) {
    return type.getName().startsWith(BASE + "keeper.");
  }

  private static boolean covers(String name, String packageName) {
    return name.endsWith(".*")
        ? (packageName + ".").startsWith(name.replace("*", ""))
        : packageName.equals(name);
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.'));
  }

  /** The names in backticks between a heading and the next one. */
  private static List<String> namesIn(String heading) throws IOException {
    String section = Files.readString(PAGE).split("\n" + heading + "\n", 2)[1].split("\n#", 2)[0];
    return NAME.matcher(section).results().map(it -> it.group(1)).toList();
  }

  /** The top-level types of the product and the CLI, such as {@code core.plan.Upgrade}. */
  private static List<String> types() throws IOException {
    List<String> types = new ArrayList<>();
    try (Stream<Path> product = Files.list(Path.of("../product"))) {
      for (Path module : Stream.concat(product, Stream.of(Path.of("."))).toList()) {
        Path root = module.resolve("src/main/java/io/setkeeper");
        try (Stream<Path> files = Files.walk(root)) {
          files
              .map(it -> root.relativize(it).toString())
              .filter(it -> it.endsWith(".java"))
              .forEach(it -> types.add(it.replace(".java", "").replace('/', '.')));
        }
      }
    }
    return types;
  }
}
