package io.setkeeper.cli.glusterfs;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.cli.Main;
import io.setkeeper.cli.option.ExitCode;
import io.setkeeper.testkit.ClosedPort;
import io.setkeeper.testkit.FakeApi;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GlusterfsCommandTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  @TempDir private Path directory = Path.of("");

  private int run(String... args) {
    return Main.run(args, new PrintWriter(out, true), new PrintWriter(err, true));
  }

  @Test
  void theListMarksAVolumeWithoutAPersistentVolume() throws IOException {
    try (FakeApi service = service();
        FakeApi cluster = new FakeApi()) {
      cluster.with(
          "GET /api/v1/persistentvolumes",
          """
          {"kind":"PersistentVolumeList","apiVersion":"v1","items":[
           {"metadata":{"name":"pvc-1"},"spec":{"glusterfs":{"path":"vol_a"},
            "claimRef":{"namespace":"shop","name":"data-mongo-0"}}},
           {"metadata":{"name":"pvc-2"},"spec":{"csi":{"volumeHandle":"vol_b"},
            "claimRef":{"namespace":"shop","name":"data-mongo-1"}}}]}
          """);

      int code =
          run(
              "glusterfs",
              "volumes",
              "--resturl",
              url(service),
              "--kubeconfig",
              cluster.kubeconfig(directory).toString());

      assertThat(code).as(err.toString()).isEqualTo(ExitCode.OK);
    }
    List<String> lines = out.toString().lines().toList();
    assertThat(lines).hasSize(4);
    assertThat(lines.get(1))
        .matches("vol_a +100Gi +10\\.0\\.0\\.1 +(\\d+d(\\d+h)?|\\d+y(\\d+d)?) +shop/data-mongo-0");
    assertThat(lines.get(2)).matches("vol_b .* shop/data-mongo-1");
    assertThat(lines.get(3)).startsWith("vol_c ").endsWith(VolumeTable.ORPHAN + "c");
  }

  /** The kubeconfig names the server's address. */
  private String url(FakeApi server) throws IOException {
    Path file = server.kubeconfig(Files.createTempDirectory(directory, "service"));
    return Files.readString(file).replaceAll("(?s).*server: \"([^\"]+)\".*", "$1");
  }

  private static FakeApi service() throws IOException {
    FakeApi service = new FakeApi().with("GET /volumes", "{\"volumes\":[\"a\",\"b\",\"c\"]}");
    for (String id : List.of("a", "b", "c")) {
      service.with(
          "GET /volumes/" + id,
          """
          {"id":"%s","name":"vol_%s","size":100,"gid":2000,"created":"2026-01-02T03:04:05Z",
           "bricks":[{"node":"n","host":"10.0.0.1","path":"/data/vol_%s"}]}
          """
              .formatted(id, id, id));
    }
    return service;
  }

  @Test
  void aServiceThatRefusesIsQuoted() throws IOException {
    try (FakeApi service = new FakeApi()) {
      assertThat(run("glusterfs", "volumes", "--resturl", url(service))).isEqualTo(ExitCode.WRONG);
    }
    assertThat(err.toString()).contains("does not list its volumes: 404").doesNotContain("\tat ");
  }

  @Test
  void aServiceThatCantBeReachedIsNamedOnce() {
    try (ClosedPort port = ClosedPort.reserve()) {
      String url = "http://127.0.0.1:" + port.number();

      assertThat(run("glusterfs", "volumes", "--resturl", url)).isEqualTo(ExitCode.WRONG);
      assertThat(err.toString())
          .contains(url + " can't be reached", "Check --resturl")
          .containsOnlyOnce(url)
          .containsOnlyOnce("volume service");
    }
  }

  @Test
  void heketiIsRefusedWithoutAStackTrace() throws IOException {
    try (FakeApi heketi =
        service().with("GET /volumes/a", "{\"id\":\"a\",\"name\":\"vol_a\",\"size\":1}")) {
      assertThat(run("glusterfs", "volumes", "--resturl", url(heketi))).isEqualTo(ExitCode.WRONG);
    }
    assertThat(err.toString()).contains("is not Setkeeper's", "vol_a").doesNotContain("\tat ");
  }

  @Test
  void aUrlWithoutAHostIsRefused() {
    assertThat(run("glusterfs", "volumes", "--resturl", "10.0.0.1")).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("http://10.0.0.1:8080");
  }

  @Test
  void theHookIsAScript() {
    assertThat(run("glusterfs", "hook")).isEqualTo(ExitCode.OK);
    assertThat(out.toString()).startsWith("#!/bin/sh\n").endsWith("exit 0\n");
  }

  @Test
  void theServiceDoesNotListenOnEveryNetworkWithoutAKey() {
    String[] serve = {
      "glusterfs", "serve", "--listen", "0.0.0.0:0", "--bricks", directory.toString()
    };
    assertThat(run(serve)).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--address ADDRESS");

    assertThat(run(with(serve, "--address", "127.0.0.1"))).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains("--key-file FILE");
  }

  @Test
  void anEmptyKeyFileIsRefused() throws IOException {
    Path key = Files.writeString(directory.resolve("key"), "\n");
    String[] serve = {
      "glusterfs", "serve", "--listen", "127.0.0.1:0", "--bricks", directory.toString()
    };

    assertThat(run(with(serve, "--key-file", key.toString()))).isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains(key + " is empty");
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.1:99999", "10.0.0.1:", "[::1"})
  void aWrongAddressIsNamed(String address) {
    assertThat(run("glusterfs", "serve", "--listen", address, "--bricks", "x"))
        .isEqualTo(ExitCode.WRONG);
    assertThat(err.toString()).contains(address);
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve", "volumes", "hook"})
  void everyCommandHasAHelp(String subcommand) {
    assertThat(run("glusterfs", subcommand, "--help")).isZero();
    assertThat(out.toString()).contains("setkeeper glusterfs " + subcommand);
  }

  private static String[] with(String[] words, String... more) {
    return Stream.of(words, more).flatMap(Arrays::stream).toArray(String[]::new);
  }
}
