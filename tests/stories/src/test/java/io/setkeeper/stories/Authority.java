package io.setkeeper.stories;

import static org.assertj.core.api.Assertions.assertThat;

import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;

/**
 * A certificate authority for a story, made with the JDK's keytool.
 *
 * @param store the key store
 */
record Authority(Path store) {
  private static final String ITSELF = "authority";
  private static final char[] PASSWORD = "changeit".toCharArray();

  static Authority in(Path folder, String name) {
    Authority authority = new Authority(folder.resolve(name + ".p12"));
    authority.generate(ITSELF, "-dname", "CN=" + name, "-ext", "bc=ca:true");
    return authority;
  }

  /** The authority's certificate. */
  String pem() {
    try {
      return pem("CERTIFICATE", keys().getCertificate(ITSELF).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** A certificate for host names, with its key, as mongod reads it. */
  String issue(String names, int days) {
    String alias = UUID.randomUUID().toString();
    generate(
        alias,
        "-dname",
        "CN=mongo,O=shop",
        "-signer",
        ITSELF,
        "-validity",
        days + "",
        "-ext",
        "san=dns:" + names);
    try {
      KeyStore keys = keys();
      return pem("PRIVATE KEY", keys.getKey(alias, PASSWORD).getEncoded())
          + pem("CERTIFICATE", keys.getCertificate(alias).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private void generate(String alias, String... more) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                alias,
                "-keyalg",
                "EC",
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                new String(PASSWORD)));
    command.addAll(List.of(more));
    Run made = Run.of(new ProcessBuilder(command).redirectErrorStream(true));
    assertThat(made.exitCode()).as(made.out()).isZero();
  }

  private KeyStore keys() throws GeneralSecurityException {
    try (InputStream in = Files.newInputStream(store)) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(in, PASSWORD);
      return keys;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String pem(String kind, byte[] content) {
    return "-----BEGIN %s-----\n%s\n-----END %s-----\n"
        .formatted(
            kind,
            Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(content),
            kind);
  }
}
