package io.setkeeper.cli.create;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.manifests.json.Json;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckCommandTest {
  private static final Path MANIFESTS = Path.of("../deploy/manifests");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path directory = Path.of("");
  private String set = "";

  @BeforeEach
  void readTheSet() throws IOException {
    set = Files.readString(MANIFESTS.resolve("statefulset.yaml"));
  }

  private int check(String... args) {
    String[] all = new String[args.length + 1];
    all[0] = "check";
    System.arraycopy(args, 0, all, 1, args.length);
    return Main.run(all, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  private String saved(String text, String charset) throws IOException {
    return Files.write(directory.resolve("set.yaml"), text.getBytes(Charset.forName(charset)))
        .toString();
  }

  @Test
  void ourOwnManifestsHaveNoErrors() {
    assertThat(check(MANIFESTS.toString())).as(out.toString()).isEqualTo(ExitCode.OK);
  }

  @Test
  void anErrorIsPrintedWithItsRemedyAndIsTheExitCode() throws IOException {
    String faulty = set.replaceFirst("role: mongo", "role: other");
    assertThat(faulty).isNotEqualTo(set);

    assertThat(check(saved(faulty, "UTF-8"), "-o", "json")).isEqualTo(ExitCode.FAULTY);
    assertThat(Json.MAPPER.readTree(out.toString()))
        .anySatisfy(finding -> {
          assertThat(Json.text(finding, "check")).isEqualTo("selector");
          assertThat(Json.text(finding, "remedy")).isNotEmpty();
        });
  }

  @Test
  void aFileThatIsNotUtf8IsRefused() throws IOException {
    assertThat(check(saved("# für uns\n" + set, "windows-1252"))).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("set.yaml is not UTF-8 text", "save it as UTF-8");
  }

  @Test
  void filesWithoutAReplicaSetAreRefused() throws IOException {
    String service = "{apiVersion: v1, kind: Service, metadata: {name: web}}";
    assertThat(check(saved(service, "UTF-8"))).isEqualTo(ExitCode.WRONG);
  }
}
