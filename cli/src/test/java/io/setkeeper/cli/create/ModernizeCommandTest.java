package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.cli.option.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The files that {@code modernize} reads and writes. */
class ModernizeCommandTest {
  private static final String NAME = "statefulset-mongo.yaml";
  private static final String WEB =
      "apiVersion: apps/v1beta1\nkind: StatefulSet\nmetadata: {name: web}\n";
  private StringWriter out = new StringWriter();
  private StringWriter err = new StringWriter();
  @TempDir private Path directory = Path.of("");
  private Path recipe = Path.of("");

  @BeforeEach
  void theRecipe() throws IOException {
    recipe = Files.createDirectories(directory.resolve("recipe"));
    try (Stream<Path> files = Files.list(Path.of("../examples/mongo"))) {
      for (Path file : files.toList()) {
        Files.copy(file, recipe.resolve(file.getFileName()));
      }
    }
  }

  private int run(String... args) {
    out = new StringWriter();
    err = new StringWriter();
    List<String> all =
        new ArrayList<>(List.of("modernize", "--sidecar-image", "setkeeper/keeper:1.0"));
    all.addAll(List.of(args));
    return Main.run(
        all.toArray(String[]::new), new PrintWriter(out, true), new PrintWriter(err, true));
  }

  private void refused(String... args) {
    assertThat(run(args)).isEqualTo(ExitCode.WRONG);
    assertThat(out.toString()).isEmpty();
    assertThat(err.toString()).doesNotContain("\tat ", "bug in setkeeper");
  }

  @Test
  void theResultIsPrintedAndTheFilesStay() throws IOException {
    String before = Files.readString(recipe.resolve(NAME));
    assertThat(run(recipe.toString(), "--report", "full")).isZero();
    assertThat(out.toString()).contains("apiVersion: apps/v1\nkind: StatefulSet");
    assertThat(err.toString()).contains(NAME + ": StatefulSet mongo: mongod without --smallfiles");
    assertThat(Files.readString(recipe.resolve(NAME))).isEqualTo(before);
  }

  @Test
  void theOptionsForTheNetworkReachMongodAndThePolicy() {
    assertThat(run(recipe.toString(), "--ipv6", "--allow-port", "9216,4143")).isZero();
    assertThat(out.toString()).contains("--ipv6", "- port: 9216", "- port: 4143");

    refused(recipe.toString(), "--allow-port", "70000");
    assertThat(err.toString()).contains("--allow-port: 70000 is not a port");
  }

  @Test
  void ordinaryChangesAreASummaryAndAWarningStandsOut() {
    assertThat(run(recipe.toString())).isZero();
    assertThat(err.toString())
        .contains("StatefulSet mongo in ", NAME + ": 22 changes\n", "Added: ServiceAccount")
        .containsPattern("(?m)^WARNING .*storageclass-fast.yaml: StorageClass fast: from")
        .doesNotContain("--smallfiles");
  }

  @Test
  void errorsThatOnlyThePersonCanCorrectAreTheExitCode() throws IOException {
    String set = Files.readString(recipe.resolve(NAME));
    Path shared =
        Files.writeString(
            recipe.resolve(NAME),
            set.substring(0, set.indexOf("  volumeClaimTemplates"))
                + "      volumes:\n"
                + "      - name: mongo-persistent-storage\n"
                + "        persistentVolumeClaim: {claimName: all}\n");
    assertThat(run(shared.toString())).isEqualTo(ExitCode.FAULTY);
    assertThat(err.toString()).containsPattern("(?m)^ERROR .*only one mongod can use it");
    assertThat(out.toString()).contains("kind: StatefulSet");
  }

  @Test
  void filesOfTheSameNamesAreWrittenIntoADirectory() {
    Path target = directory.resolve("new/manifests");
    assertThat(run(recipe.toString(), "-o", target.toString(), "--storage-class", "ssd")).isZero();
    assertThat(target.resolve(NAME)).content().contains("storageClassName: ssd");
    assertThat(target.resolve("storageclass-fast.yaml")).doesNotExist();
    assertThat(out.toString()).isEmpty();
  }

  @Test
  void anExistingFileIsNotOverwritten() throws IOException {
    Path target = Files.createDirectories(directory.resolve("new"));
    Files.writeString(target.resolve(NAME), "mine");
    refused(recipe.toString(), "-o", target.toString());
    assertThat(err.toString()).contains(NAME + " already exists");
    assertThat(target).isDirectoryNotContaining(file -> !file.endsWith(NAME));
  }

  @Test
  void inPlaceASecondRunReportsNothingToChange() throws IOException {
    assertThat(run(recipe.toString(), "--in-place")).isZero();
    String once = Files.readString(recipe.resolve(NAME));
    assertThat(run(recipe.toString(), "--in-place")).isZero();
    assertThat(err.toString()).contains("Nothing to change");
    assertThat(Files.readString(recipe.resolve(NAME))).isEqualTo(once).contains("apps/v1\n");
    assertThat(recipe).isDirectoryNotContaining("glob:**.new");
  }

  @Test
  void inPlaceAFileThatBecomesEmptyIsDeleted() {
    assertThat(run(recipe.toString(), "--in-place", "--storage-class", "ssd")).isZero();
    assertThat(recipe.resolve("storageclass-fast.yaml")).doesNotExist();
  }

  @Test
  void oneUnreadableFileLeavesAllFilesUnchanged() throws IOException {
    String before = Files.readString(recipe.resolve(NAME));
    Files.writeString(recipe.resolve("z.yaml"), "a: [\n");
    refused(recipe.toString(), "--in-place");
    assertThat(err.toString()).contains("z.yaml can't be read: line 2");
    assertThat(Files.readString(recipe.resolve(NAME))).isEqualTo(before);
  }

  @Test
  void filesWithoutASetAreRefusedAndNothingIsWritten() throws IOException {
    Path web = Files.writeString(directory.resolve("web.yaml"), WEB);
    refused(web.toString(), "-o", directory.resolve("new").toString());
    assertThat(err.toString()).contains("There is no StatefulSet of a MongoDB", web.toString());
    assertThat(directory.resolve("new")).doesNotExist();

    refused(web.toString(), "--in-place");
    assertThat(web).content().isEqualTo(WEB);
  }

  @Test
  void aFileThatIsNotTextIsRefusedByItsName() throws IOException {
    Path picture = Files.write(directory.resolve("p.yaml"), new byte[] {'P', 0, (byte) 0xe4, 1, 2});
    refused(recipe.toString(), picture.toString(), "--in-place");
    assertThat(err.toString()).contains(picture + " is not UTF-8 text");
    assertThat(recipe.resolve(NAME)).content().contains("v1beta1");
  }

  @Test
  void inPlaceAFileKeepsItsEncoding() throws IOException {
    for (String charset : new String[] {"UTF-16", "UTF-8"}) {
      Path file = recipe.resolve(NAME);
      String text = "# für uns\n" + Files.readString(Path.of("../examples/mongo", NAME));
      Files.write(file, text.replace("\n", "\r\n").getBytes(Charset.forName(charset)));
      assertThat(run(file.toString(), "--in-place")).isZero();
      assertThat(Files.readString(file, Charset.forName(charset)))
          .startsWith("# für uns\r\n")
          .contains("apiVersion: apps/v1\r\n");
    }
  }

  @Test
  void filesWithByteOrderMarksArePrintedAsOneTextWithoutThem() throws IOException {
    for (Path file : List.of(recipe.resolve(NAME), recipe.resolve("mongo-headless-service.yaml"))) {
      Files.writeString(file, "\uFEFF" + Files.readString(file));
    }
    assertThat(run(recipe.toString())).isZero();
    assertThat(out.toString()).contains("kind: StatefulSet").doesNotContain("\uFEFF");
  }

  @Test
  void aKustomizationIsCopiedButNotPrinted() throws IOException {
    Files.writeString(recipe.resolve("kustomization.yaml"), "resources: [%s]\n".formatted(NAME));
    assertThat(run(recipe.toString())).isZero();
    assertThat(out.toString()).doesNotContain("resources: [" + NAME);
    assertThat(run(recipe.toString(), "-o", directory.resolve("new").toString())).isZero();
    assertThat(directory.resolve("new/kustomization.yaml")).content().contains(NAME);
  }

  @Test
  void aBrokenLinkIsRefusedByItsName() throws IOException {
    Path link =
        Files.createSymbolicLink(directory.resolve("link.yaml"), directory.resolve("gone.yaml"));
    refused(recipe.toString(), link.toString(), "--in-place");
    assertThat(err.toString()).contains(link.toString());
  }

  @Test
  void changesAreReportedAsJson() {
    assertThat(run(recipe.toString(), "--report", "json")).isZero();
    var report = JsonMapper.shared().readTree(err.toString());
    assertThat(report.propertyNames()).containsExactly("changes", "notes", "findings");
    assertThat(report.path("changes").size()).isGreaterThan(15);
    assertThat(report.at("/changes/0").propertyNames())
        .containsExactly("file", "object", "change", "why");
    assertThat(report.at("/notes/0").propertyNames()).containsExactly("file", "object", "note");
  }

  @Test
  void conflictingOptionsAreRefused() {
    String files = recipe.toString();
    refused(files, "--in-place", "-o", directory.toString());
    refused("-", "--in-place");
    refused(files, "--kubernetes", "1.30", "--context", "prod");
    refused(files, "--kubernetes", "1.19");
    refused(files, "--kubernetes", "new");
    refused(files, "--storage-class", "My Class");
    refused(directory.resolve("nowhere").toString());
    refused();
  }
}
