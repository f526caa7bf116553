package io.setkeeper.e2e;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.setkeeper.testkit.Run;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A certificate authority for a single test, made with the JDK's keytool.
 *
 * @param store the key store
 */
record Authority(Path store) {
  private static final String ITSELF = "authority";
  private static final char[] PASSWORD = "changeit".toCharArray();

  static Authority in(Path folder) {
    Authority authority = new Authority(folder.resolve("authority.p12"));
    authority.generate(ITSELF, "authority " + UUID.randomUUID(), "-ext", "bc=ca:true");
    return authority;
  }

  /** Returns the authority's certificate. */
  String pem() {
    try {
      return pem("CERTIFICATE", keys().getCertificate(ITSELF).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns a key and a certificate for a host name, in the form that mongod reads. */
  String issue(String name) {
    return issue(name, "-0d");
  }

  /** Returns the same with a certificate that has expired. */
  String issueExpired(String name) {
    return issue(name, "-1y");
  }

  /**
   * Returns the options for the JVM of a client that trusts the authority and has a certificate of
   * it.
   */
  List<String> clientOptions() throws IOException, GeneralSecurityException {
    String alias = UUID.randomUUID().toString();
    generate(alias, "client", "-signer", ITSELF);
    KeyStore keys = keys();
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    own.setCertificateEntry(ITSELF, keys.getCertificate(ITSELF));
    own.setKeyEntry(alias, keys.getKey(alias, PASSWORD), PASSWORD, keys.getCertificateChain(alias));
    Path file = store.resolveSibling(alias + ".p12");
    try (OutputStream out = Files.newOutputStream(file)) {
      own.store(out, PASSWORD);
    }
    return Stream.of("-Djavax.net.ssl.keyStore", "-Djavax.net.ssl.trustStore")
        .flatMap(
            option -> Stream.of(option + "=" + file, option + "Password=" + new String(PASSWORD)))
        .toList();
  }

  private String issue(String name, String start) {
    String alias = UUID.randomUUID().toString();
    generate(alias, "member", "-signer", ITSELF, "-startdate", start, "-ext", "san=dns:" + name);
    try {
      KeyStore keys = keys();
      return pem("PRIVATE KEY", keys.getKey(alias, PASSWORD).getEncoded())
          + pem("CERTIFICATE", keys.getCertificate(alias).getEncoded());
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  private void generate(String alias, String subject, String... more) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-alias",
                alias,
                "-keyalg",
                "RSA",
                "-dname",
                "CN=" + subject,
                "-storetype",
                "PKCS12",
                "-keystore",
                store.toString(),
                "-storepass",
                new String(PASSWORD)));
    command.addAll(List.of(more));
    String ignored = Run.ok(command);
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
    return "-----BEGIN %s-----%n%s%n-----END %s-----%n"
        .formatted(
            kind, Base64.getMimeEncoder(64, "\n".getBytes(US_ASCII)).encodeToString(content), kind);
  }
}
